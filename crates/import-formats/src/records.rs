//! Turns a message into Papo's operations, once its people and its conversation have their names there.

use std::collections::{HashMap, HashSet};

use papo_markup::{Crowd, write};
use papo_protocol::log::{Name, NameRef};
use papo_protocol::operation::{Extensions, Pin, React, SendMessage, SendToChannel};
use papo_protocol::wire::limits::{EMOJI_BYTES, MESSAGE_BYTES};
use papo_protocol::wire::names;
use papo_protocol::{MAX_FILES, Operation};

use crate::split::split;
use crate::{File, Message, Notes, PersonId, Role};

/// The longest name of a file. The names of a message's files must fit into its text together.
const FILE_NAME_BYTES: usize = 255;

/// The account that stands for a person.
#[derive(Clone, Debug)]
pub struct Account {
    /// Its name.
    pub name: Name,
    /// What it is in Papo.
    pub role: Role,
}

/// Where the messages of a conversation go.
#[derive(Clone, Debug)]
pub enum Destination {
    /// A channel or a group.
    Channel {
        /// Its name.
        name: Name,
        /// Whether only its members read it.
        is_private: bool,
        /// The keys of their names.
        members: HashSet<String>,
    },
    /// The private messages of two people, or somebody's notes.
    Pair(Name, Name),
}

impl Destination {
    /// The keys `channel` and `dst` of what `author` does there; `None` for a third person in a pair.
    pub fn keys(&self, author: &Name) -> Option<(Option<NameRef>, Option<NameRef>)> {
        match self {
            Self::Channel { name, .. } => Some((Some(name.clone().into()), None)),
            Self::Pair(one, other) if one.key == author.key => Some((None, Some(other.clone().into()))),
            Self::Pair(one, other) => (other.key == author.key).then(|| (None, Some(one.clone().into()))),
        }
    }

    /// How a report names it.
    pub fn label(&self) -> String {
        match self {
            Self::Channel { name, .. } => format!("#{}", name.display),
            Self::Pair(one, other) => format!("{} with {}", one.display, other.display),
        }
    }

    fn is_read_by(&self, Account { name, role }: &Account) -> bool {
        match self {
            Self::Channel { is_private, members, .. } => {
                !is_private && *role != Role::Guest || members.contains(&name.key)
            }
            Self::Pair(one, other) => one.key == name.key || other.key == name.key,
        }
    }
}

/// What one message becomes. The operations lack their indices and file ids, which only the chat knows.
#[derive(Debug)]
pub struct Records {
    /// Who sends the parts.
    pub author: Name,
    /// At least one message, each with its files. Replies, reactions and the pin belong to the first.
    pub parts: Vec<(Operation, Vec<File>)>,
    /// Each with its person, and their account.
    pub reactions: Vec<(PersonId, Name, React)>,
    /// If it was pinned.
    pub pin: Option<Pin>,
}

/// Knows the account of each person; `None` if it was deleted.
#[derive(Debug)]
pub struct Translator<'a> {
    accounts: &'a [Option<Account>],
    by_key: HashMap<&'a str, &'a Account>,
}

impl<'a> Translator<'a> {
    /// The accounts are in the order of [`Contents::people`](crate::Contents::people).
    pub fn new(accounts: &'a [Option<Account>]) -> Self {
        Self { accounts, by_key: accounts.iter().flatten().map(|it| (it.name.key.as_str(), it)).collect() }
    }

    /// Takes the text, the files and the reactions out of a message. `None` if its author's account was deleted.
    pub fn translate(&self, message: &mut Message, to: &Destination, notes: &mut Notes) -> Option<Records> {
        let account = self.accounts[message.author].as_ref()?;
        let (mut author, mut text) = (&account.name, std::mem::take(&mut message.text));
        let mut bot = account.role == Role::Bot;
        if let (Destination::Pair(one, _), None) = (to, to.keys(author)) {
            let what = "messages of a third party in a conversation of two, now quoted by one of the two";
            notes.changed.add(what, &to.label());
            text = format!("**{}:**\n\n{text}", write::plain(&author.display));
            (author, bot) = (one, false);
        }
        let (channel, dst) = to.keys(author)?;
        let parts = parts(text, &std::mem::take(&mut message.files));
        if parts.len() > 1 {
            notes.changed.add("messages that were split for their length or their many files", &to.label());
        }
        let color = message.color.as_deref().and_then(|color| color.parse().ok());
        let parts = parts.into_iter().map(|(text, files)| {
            let also_to_channel = message.also_to_channel;
            let extensions = Extensions { color, bot, also_to_channel, ..self.mentions(&text, to) };
            let operation = match (channel.clone(), dst.clone().unwrap_or(NameRef::NONE), text.into()) {
                (Some(channel), _, message) => SendToChannel { channel, message, extensions }.into(),
                (None, dst, message) => SendMessage { dst, message, extensions }.into(),
            };
            (operation, files)
        });
        Some(Records {
            author: author.clone(),
            parts: parts.collect(),
            reactions: self.reactions(&std::mem::take(&mut message.reactions), to, notes),
            pin: message.is_pinned.then_some(Pin { channel, dst, ..Pin::new(0, false) }),
        })
    }

    /// Servidores take a restored message's mentions as they come.
    fn mentions(&self, text: &str, to: &Destination) -> Extensions {
        let mut extensions = Extensions::default();
        let find = |word: &str| match self.by_key.get(names::key(word).as_str()) {
            Some(account) => to.is_read_by(account).then_some(Some(&account.name)),
            None => Crowd::of(word).map(|_| None),
        };
        for meant in papo_markup::mentions(text, find) {
            match meant {
                Some(name) => extensions.mentions.0.push(name.clone().into()),
                None => extensions.mentions_all.0 = matches!(to, Destination::Channel { .. }),
            }
        }
        extensions
    }

    fn reactions(
        &self,
        all: &[(PersonId, String)],
        to: &Destination,
        notes: &mut Notes,
    ) -> Vec<(PersonId, Name, React)> {
        let (mut kept, mut different) = (Vec::new(), HashSet::new());
        for (person, emoji) in all {
            let name = self.accounts[*person].as_ref().map(|account| &account.name);
            let fits = (different.len() < React::MAX_EMOJI || different.contains(emoji))
                && kept.len() < React::MAX_REACTIONS
                && emoji.len() <= EMOJI_BYTES;
            match name.and_then(|name| Some((name, to.keys(name)?))) {
                None => notes.left_out.add("reactions of deleted accounts or of third parties", &to.label()),
                Some(_) if !fits => notes.left_out.add("reactions beyond Papo's limits", &to.label()),
                Some((name, (channel, dst))) => {
                    different.insert(emoji);
                    kept.push((*person, name.clone(), React { channel, dst, ..React::new(0, emoji, false) }));
                }
            }
        }
        kept
    }
}

/// The parts do not depend on which files can be had, so that a later run finds the same ones.
fn parts(text: String, files: &[File]) -> Vec<(String, Vec<File>)> {
    let mut parts: Vec<_> = split(text, MESSAGE_BYTES).into_iter().map(|text| (text, Vec::new())).collect();
    for files in files.chunks(MAX_FILES) {
        match parts.last_mut() {
            Some((text, own)) if own.is_empty() && with_missing(text, files).len() <= MESSAGE_BYTES => {
                *own = files.to_vec();
            }
            _ => parts.push((String::new(), files.to_vec())),
        }
    }
    parts
}

/// Names the files whose bytes are missing below a text.
pub fn with_missing<'a>(text: &str, files: impl IntoIterator<Item = &'a File>) -> String {
    let line = |file| format!("📎 {}", papo_markup::shorten(&write::plain(&file_name(file)), 400));
    let lines = files.into_iter().map(line).collect::<Vec<_>>().join("\n");
    let gap = if text.is_empty() || lines.is_empty() { "" } else { "\n\n" };
    format!("{text}{gap}{lines}")
}

/// A name that Papo takes. A long one keeps its ending, which says what it is.
pub fn file_name(file: &File) -> String {
    let name = file.name.trim().replace(char::is_control, "_");
    match name.len() {
        0 => "…".to_owned(),
        1..=FILE_NAME_BYTES => name,
        length => {
            let (head, tail) = (name.floor_char_boundary(200), name.ceil_char_boundary(length - 32));
            format!("{}…{}", &name[..head], &name[tail..])
        }
    }
}
