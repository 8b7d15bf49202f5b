//! Whom a text calls.

use std::collections::BTreeSet;

use papo_chat::{ChatState, channels, handles, preferences};
use papo_markup::{Crowd, MAX_MENTIONS};
use papo_protocol::log::{Entry, Index, Name, NameKind, NameRef};
use papo_protocol::operation::{Mentions, ScheduleFields, SendMessage, SendToChannel, Uncalled};
use papo_protocol::wire::names;
use papo_protocol::{ConversationId, Operation, Record, Refusal};

/// The most mentions that an author is warned of. A pasted log may have hundreds.
const MAX_UNCALLED: usize = 10;

/// Tells whether a user has a client open.
pub type IsOnline<'a> = &'a dyn Fn(Index) -> bool;

/// What a name after an `@` means.
#[derive(PartialEq)]
enum Meant {
    User(Index),
    Handle(Index),
    /// With the word that was written.
    Crowd(Crowd, String),
    /// Several members fit these words.
    Ambiguous(String),
}

/// The conversation of a text.
struct Readers<'a> {
    chat: &'a ChatState,
    of: ConversationId,
    author: Option<Index>,
    is_thread: bool,
}

impl<'a> Readers<'a> {
    /// Returns the text of an operation and its conversation, if the text may mention anybody.
    fn of(chat: &'a ChatState, author: Option<&Name>, operation: &mut Operation) -> Option<(String, Self)> {
        if !operation.may_mention() {
            return None;
        }
        let text = operation.handler_mut().mentions_mut()?.0.as_str()?.to_owned();
        let of = preferences::requested_conversation(chat, operation)?;
        let thread = match &*operation {
            Operation::EditMessage(edit) => edit.thread,
            message => message.extensions()?.reply_to,
        };
        let author = author.and_then(|author| channels::id_of(chat, NameKind::User, author));
        Some((text, Self { chat, of, author, is_thread: thread.is_some() }))
    }

    fn has(&self, user: Index) -> bool {
        match self.of {
            _ if self.chat.accounts.is_removed(user) => false,
            ConversationId::Channel(channel) => self.chat.channels.is_member(user, channel),
            ConversationId::User(other) => user == other,
        }
    }

    fn may_read(&self, user: Index) -> bool {
        match self.of {
            ConversationId::Channel(channel) => self.chat.channels.may_read(Some(user), channel),
            ConversationId::User(other) => user == other,
        }
    }

    /// The channel whose members a [`Crowd`] means, where that works.
    fn crowd(&self) -> Option<Index> {
        let ConversationId::Channel(channel) = self.of else { return None };
        // An edit must not let somebody announce what they may not post.
        let may_post = self.author.is_none_or(|author| channels::may_post(self.chat, author, channel));
        (!self.is_thread && may_post).then_some(channel)
    }

    /// Tells the author whom a handle has not called, unless that would reveal who is in a private channel.
    fn missed_by_handle(&self, handle: Index) -> Vec<Uncalled> {
        let channel = self
            .chat
            .handles
            .channel_of_handle(handle)
            .filter(|it| self.chat.channels.may_read(self.author, *it));
        let members = channel.into_iter().flat_map(|channel| self.chat.channels.members(channel));
        let is_outside = |user: &Index| {
            !self.has(*user)
                && Some(*user) != self.author
                && !self.chat.accounts.is_removed(*user)
                && !self.chat.accounts.is_bot(*user)
        };
        let missed = |user| Uncalled {
            text: format!("@{}", self.chat.accounts.account_name(handle).display),
            user: Some(self.chat.accounts.account_name(user).display),
            ambiguous: false,
        };
        members.filter(is_outside).take(MAX_UNCALLED).map(missed).collect()
    }

    /// Warns of a handle that may not reach whom its author means. The result never depends on who is in a channel that they cannot read.
    fn doubt_about_handle(&self, handle: Index, called: &Mentions) -> Option<Uncalled> {
        let (chat, name) = (self.chat, self.chat.accounts.account_name(handle));
        let channel = chat.handles.channel_of_handle(handle)?;
        let is_shown = chat.channels.may_read(self.author, channel);
        let is_other = |user| Some(user) != self.author && !chat.accounts.is_removed(user);
        let is_called = |user| {
            is_shown && chat.channels.is_member(user, channel)
                || called.0.contains(&chat.accounts.account_name(user).into())
        };
        let ambiguous = chat
            .accounts
            .also_known_as(&name)
            .any(|user| is_other(user) && self.has(user) && !chat.accounts.is_bot(user) && !is_called(user));
        let may_call_nobody = !is_shown || !chat.channels.members(channel).any(is_other);
        (ambiguous || may_call_nobody).then(|| Uncalled {
            text: format!("@{}", name.display),
            user: None,
            ambiguous,
        })
    }

    /// The name of an account comes first, because nobody else can take it.
    fn find(&self, spelling: &str) -> Option<Meant> {
        let name = names::refer(spelling).ok()?;
        let account =
            self.chat.accounts.user(&name).and_then(|_| channels::id_of(self.chat, NameKind::User, &name));
        if let Some(user) =
            account.filter(|user| self.author.is_none_or(|author| self.chat.channels.may_see(author, *user)))
        {
            return Some(Meant::User(user));
        }
        if let Some(crowd) = Crowd::of(spelling) {
            return Some(Meant::Crowd(crowd, spelling.to_owned()));
        }
        // Messages from before the log held mentions come without an author, and no handle existed then.
        if let Some(handle) = self.author.and_then(|author| handles::find_handle(self.chat, author, &name)) {
            return Some(Meant::Handle(handle));
        }
        let mut fitting = self.chat.accounts.also_known_as(&name).filter(|user| self.has(*user));
        let first = fitting.next()?;
        Some(if fitting.all(|user| user == first) {
            Meant::User(first)
        } else {
            Meant::Ambiguous(spelling.to_owned())
        })
    }
}

/// Tells [`find_mentions`] whom the `@here` of an edited message has called. It goes on meaning them, whoever is online now.
pub(crate) fn recall_mentions(operation: &mut Operation, target: &Record) {
    let has = |text: Option<&str>, crowd| {
        papo_markup::all_mentions(text.unwrap_or_default(), Crowd::of).0.contains(&crowd)
    };
    if let (Operation::EditMessage(edit), Operation::SendToChannel(message)) = (operation, &target.operation)
        && [edit.message.as_str(), target.text()].into_iter().all(|text| has(text, Crowd::Here))
    {
        edit.mentions = message.extensions.mentions.clone();
        edit.mentions_all.0 = message.extensions.mentions_all.0 && !has(target.text(), Crowd::All);
    }
}

/// Tells [`find_mentions`] which handles an edited message has called that are renamed or removed by now.
///
/// Their names are erased. So the edit keeps them if it keeps a word after an `@` that no other mention of the message explains.
pub(crate) fn recall_former_handles(
    chat: &ChatState,
    author: &Name,
    operation: &mut Operation,
    target: &Entry,
) {
    let Some(message) = target.payload.operation() else { return };
    let mentions = message.extensions().into_iter().flat_map(|extensions| &extensions.mentions.0);
    let ids = mentions.filter_map(|name| if let NameRef::ById(id) = name { Some(*id) } else { None });
    let (former, others): (Vec<_>, Vec<_>) =
        ids.partition(|name| chat.handles.channel_of_former_handle(*name).is_some());
    if former.is_empty() {
        return;
    }
    let Some((text, readers)) = Readers::of(chat, Some(author), operation) else { return };
    let is_explained = |meant: &Meant| match meant {
        // A name that is newer than the message may be that of a former handle, taken again.
        Meant::User(name) | Meant::Handle(name) => *name < target.index && others.contains(name),
        Meant::Crowd(..) | Meant::Ambiguous(_) => true,
    };
    let unexplained = |text: &str| {
        let (_, words) =
            papo_markup::all_mentions(text, |spelling| readers.find(spelling).filter(is_explained));
        words.iter().map(|word| word.to_lowercase()).collect::<BTreeSet<_>>()
    };
    let before = message.text().and_then(|text| text.as_str()).unwrap_or_default();
    if let Operation::EditMessage(edit) = operation
        && !unexplained(before).is_disjoint(&unexplained(&text))
    {
        edit.mentions.0.extend(former.into_iter().map(NameRef::ById));
    }
}

/// Refuses a `mention` of somebody whom the text of its message does not name.
pub(crate) fn require_named(
    chat: &ChatState,
    author: &Name,
    operation: &Operation,
    target: &Record,
) -> Result<(), Refusal> {
    let Operation::MentionNewcomer(mention) = operation else { return Ok(()) };
    // Applying refuses a message that has lost its text.
    if target.text().is_none() {
        return Ok(());
    }
    let (text, readers) =
        Readers::of(chat, Some(author), &mut target.operation.clone()).ok_or(Refusal::Denied)?;
    let (meant, _) = papo_markup::all_mentions(&text, |spelling| readers.find(spelling));
    let user = mention.user.name().and_then(|name| channels::id_of(chat, NameKind::User, name));
    // For a name beyond the limit, the effect of a `mention` would show whether a handle has called that person.
    if meant.len() > MAX_MENTIONS && meant.iter().any(|meant| matches!(meant, Meant::Handle(_))) {
        return Err(Refusal::Denied);
    }
    let names = |meant: &Meant, user| match *meant {
        Meant::User(named) => named == user,
        // The answer must not tell who is in a channel that the author cannot read.
        Meant::Handle(handle) => chat.handles.channel_of_handle(handle).is_some_and(|channel| {
            chat.channels.may_read(readers.author, channel) && chat.channels.is_member(user, channel)
        }),
        Meant::Crowd(..) | Meant::Ambiguous(_) => false,
    };
    if user.is_some_and(|user| meant.iter().any(|meant| names(meant, user))) {
        Ok(())
    } else {
        Err(Refusal::Denied)
    }
}

/// Sets whom the text of an operation mentions: only people who may read it.
pub fn find_mentions(
    chat: &ChatState,
    author: Option<&Name>,
    operation: &mut Operation,
    is_online: IsOnline<'_>,
) {
    let Some((text, readers)) = Readers::of(chat, author, operation) else { return };
    let (meant, _) = papo_markup::all_mentions(&text, |spelling| readers.find(spelling));
    let crowd = |kind| {
        readers.crowd().filter(|_| meant.iter().any(|it| matches!(it, Meant::Crowd(it, _) if *it == kind)))
    };
    let named = meant.iter().filter_map(|meant| match *meant {
        Meant::User(user) => readers.may_read(user).then_some(user),
        Meant::Handle(handle) => Some(handle),
        Meant::Crowd(..) | Meant::Ambiguous(_) => None,
    });
    let mut users: Vec<_> = named.take(MAX_MENTIONS).collect();
    let members = crowd(Crowd::Here).into_iter().flat_map(|channel| chat.channels.members(channel));
    let earlier = if let Operation::EditMessage(edit) = &*operation { &edit.mentions.0[..] } else { &[] };
    let former_handles: Vec<_> =
        earlier.iter().filter(|name| matches!(name, NameRef::ById(_))).cloned().collect();
    let earlier: Vec<_> =
        earlier.iter().filter_map(|user| channels::id_of(chat, NameKind::User, user.name()?)).collect();
    let is_here = |user: &Index| if earlier.is_empty() { is_online(*user) } else { earlier.contains(user) };
    let here = members.filter(|user| is_here(user) && Some(*user) != readers.author && !users.contains(user));
    let here: Vec<_> = here.take(MAX_MENTIONS + 1).collect();
    // More names would not fit into an entry, and calling some of them would be arbitrary.
    let was_crowded = matches!(&*operation, Operation::EditMessage(edit) if edit.mentions_all.0);
    let is_crowded = was_crowded || users.len() + here.len() > MAX_MENTIONS;
    users.extend(here.into_iter().filter(|_| !is_crowded));
    if let Some((_, mentions, all)) = operation.handler_mut().mentions_mut() {
        let names = users.into_iter().map(|user| chat.accounts.account_name(user).into());
        mentions.0 = names.chain(former_handles).take(MAX_MENTIONS).collect();
        all.0 = is_crowded || crowd(Crowd::All).is_some();
    }
}

/// Returns what [`uncalled`] would if a scheduled message were sent now. Nobody gets the answer when it is sent.
pub(crate) fn uncalled_if_sent(chat: &ChatState, author: &Name, keys: &ScheduleFields) -> Vec<Uncalled> {
    let mut message: Operation = match (keys.message.clone(), keys.channel.clone(), keys.dst.clone()) {
        (Some(text), Some(channel), _) => SendToChannel::new(channel, text).into(),
        (Some(text), _, Some(dst)) => SendMessage::new(dst, text).into(),
        _ => return Vec::new(),
    };
    if let Some(extensions) = message.extensions_mut() {
        extensions.reply_to = keys.reply_to;
    }
    // Anybody may be online by then.
    find_mentions(chat, Some(author), &mut message, &|_| true);
    uncalled(chat, author, message)
}

/// Returns the mentions that called nobody, in an operation that [`find_mentions`] has completed.
pub(crate) fn uncalled(chat: &ChatState, author: &Name, mut operation: Operation) -> Vec<Uncalled> {
    let Some((text, readers)) = Readers::of(chat, Some(author), &mut operation) else { return Vec::new() };
    // The retry of an erased message succeeds whatever conversation it names.
    if !readers.author.is_some_and(|author| channels::may_open(chat, author, readers.of)) {
        return Vec::new();
    }
    let Some((_, mentions, all)) = operation.handler_mut().mentions_mut() else { return Vec::new() };
    let (meant, unknown) = papo_markup::all_mentions(&text, |spelling| readers.find(spelling));
    let written = |word: &str| Uncalled { text: format!("@{word}"), ..Uncalled::default() };
    let handles =
        meant.iter().filter_map(|meant| if let Meant::Handle(handle) = meant { Some(*handle) } else { None });
    let outsiders: Vec<_> =
        handles.flat_map(|handle| readers.missed_by_handle(handle)).take(MAX_UNCALLED).collect();
    let missed = meant.into_iter().filter_map(|meant| match meant {
        Meant::Handle(handle) => {
            let name = chat.accounts.account_name(handle);
            if mentions.0.iter().any(|called| called.name() == Some(&name)) {
                readers.doubt_about_handle(handle, mentions)
            } else {
                Some(written(&name.display))
            }
        }
        Meant::User(user) if Some(user) == readers.author => None,
        Meant::User(user) => {
            let name = chat.accounts.account_name(user);
            let is_called =
                readers.has(user) && (all.0 || mentions.0.iter().any(|it| it.name() == Some(&name)));
            let is_outside = !readers.has(user) && !chat.accounts.is_removed(user);
            (!is_called).then(|| Uncalled {
                user: is_outside.then(|| name.display.clone()),
                ..written(&name.display)
            })
        }
        Meant::Crowd(_, word) => {
            (readers.crowd().is_none() || !all.0 && mentions.is_empty()).then(|| written(&word))
        }
        Meant::Ambiguous(words) => Some(Uncalled { ambiguous: true, ..written(&words) }),
    });
    let mut uncalled = Vec::new();
    for mention in missed.chain(unknown.iter().map(|word| written(word))).chain(outsiders) {
        if uncalled.len() < MAX_UNCALLED && !uncalled.contains(&mention) {
            uncalled.push(mention);
        }
    }
    uncalled
}
