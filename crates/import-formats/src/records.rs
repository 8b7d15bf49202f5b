//! Turns a message into Papo's operations, once its people and its conversation have their names there.

use std::collections::{HashMap, HashSet};

use papo_markup::{AT_SIGNS, Crowd, MAX_MENTIONS, write};
use papo_protocol::log::{Name, NameRef};
use papo_protocol::operation::{Extensions, Pin, React, SendMessage, SendToChannel};
use papo_protocol::wire::limits::{EMOJI_BYTES, MESSAGE_BYTES};
use papo_protocol::wire::names;
use papo_protocol::{MAX_FILES, Operation};

use crate::split::split;
use crate::{File, Message, Notes, Person, PersonId, Role};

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
    /// The accounts that the chat may take an `@word` for, by the key of that word.
    by_word: HashMap<String, Vec<&'a Account>>,
}

impl<'a> Translator<'a> {
    /// The accounts are in the order of the people. `others` has all further accounts of the chat, and may repeat these.
    pub fn new(people: &[Person], accounts: &'a [Option<Account>], others: &'a [Account]) -> Self {
        let shown = people
            .iter()
            .zip(accounts)
            .filter_map(|(person, it)| person.display_name.as_ref().zip(it.as_ref()));
        let named = accounts.iter().flatten().chain(others).map(|account| (&account.name.display, account));
        let mut by_word = HashMap::<_, Vec<_>>::new();
        for (name, account) in named.chain(shown) {
            by_word.entry(names::key(name.split(' ').next().unwrap_or_default())).or_default().push(account);
        }
        Self { accounts, by_word }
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
        let called = message.mentioned.iter().filter_map(|person| self.accounts[*person].as_ref());
        let called: Vec<_> =
            called.filter(|account| to.is_read_by(account)).map(|account| &account.name).collect();
        if called.is_empty() {
            text = self.silenced(text, to);
        }
        let parts = parts(text, &std::mem::take(&mut message.files));
        if parts.len() > 1 {
            notes.changed.add("messages that were split for their length or their many files", &to.label());
        }
        let color = message.color.as_deref().and_then(|color| color.parse().ok());
        let is_whole = parts.len() == 1;
        let parts = parts.into_iter().map(|(text, files)| {
            let also_to_channel = message.also_to_channel;
            let extensions =
                Extensions { color, bot, also_to_channel, ..mentions(&text, &called, is_whole, to) };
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

    /// The chat goes by the names in an imported text that has no mentions. So no `@word` of it may look like one.
    fn silenced(&self, text: String, to: &Destination) -> String {
        let is_name = |word: &str| {
            let mut fitting = self.by_word.get(&names::key(word)).into_iter().flatten();
            Crowd::of(word).is_none() && fitting.any(|account| to.is_read_by(account))
        };
        let (words, _) = papo_markup::all_mentions(&text, |word| is_name(word).then(|| word.to_owned()));
        if words.is_empty() {
            return text;
        }
        let is_kept = |(at, sign): &(usize, &str)| {
            let mut rests = words.iter().filter_map(|word| text[at + sign.len()..].strip_prefix(word));
            rests.all(|rest| rest.starts_with(|c: char| c.is_ascii_alphanumeric()))
        };
        let kept: Vec<_> = text.match_indices(AT_SIGNS).filter(is_kept).map(|(at, _)| at).collect();
        papo_markup::silence(&text, &kept, usize::MAX)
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

/// Servidores take a restored message's mentions as they come. Each part of a split message gets those that it names.
fn mentions(text: &str, called: &[&Name], is_whole: bool, to: &Destination) -> Extensions {
    let find = |word: &str| {
        let key = names::key(word);
        called
            .iter()
            .find(|name| name.key == key)
            .map(|name| Some(*name))
            .or_else(|| Crowd::of(word).map(|_| None))
    };
    let found = papo_markup::mentions(text, find);
    let named = called.iter().filter(|name| is_whole || found.contains(&Some(name)));
    let mut extensions = Extensions::default();
    extensions.mentions.0 = named.take(MAX_MENTIONS).map(|name| (*name).clone().into()).collect();
    extensions.mentions_all.0 = found.contains(&None) && matches!(to, Destination::Channel { .. });
    extensions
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
