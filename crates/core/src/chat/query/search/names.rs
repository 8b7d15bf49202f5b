//! Finds the people and channels that the filters of a query name.

use crate::chat::search::syntax::{Named, Parsed};
use crate::chat::search::{Criteria, Scope, Words};
use crate::chat::{ChatState, ConversationId};
use crate::log::{Index, Name};

/// Returns the filters that name nothing as the error. A channel that the reader may not read is nothing.
pub(super) fn resolve(chat: &ChatState, reader: Index, parsed: Parsed<'_>) -> Result<Criteria, Vec<String>> {
    let Parsed { phrases, authors: from, conversations, times, .. } = parsed;
    let directory = Directory { chat, reader };
    let (mut authors, mut channels, mut partners, mut unknown) =
        (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    for named in from {
        let people = directory.people(named);
        unknown.extend(people.is_empty().then(|| named.typed.to_owned()));
        authors.extend(people);
    }
    for &named in &conversations {
        let found = if named.sigil == Some('@') { Vec::new() } else { directory.channels(named.name) };
        let people =
            if found.is_empty() && named.sigil != Some('#') { directory.people(named) } else { Vec::new() };
        unknown.extend((found.is_empty() && people.is_empty()).then(|| named.typed.to_owned()));
        channels.extend(found);
        partners.extend(people);
    }
    if !unknown.is_empty() {
        return Err(unknown);
    }
    if conversations.is_empty() {
        channels.extend(directory.readable());
    }
    for ids in [&mut authors, &mut channels, &mut partners] {
        ids.sort_unstable();
        ids.dedup();
    }
    let scope = Scope { reader, channels, partners: (!conversations.is_empty()).then_some(partners) };
    Ok(Criteria { phrases, authors, scope, times })
}

struct Directory<'a> {
    chat: &'a ChatState,
    reader: Index,
}

impl Directory<'_> {
    fn readable(&self) -> impl Iterator<Item = Index> {
        self.chat.channels.listed().filter(|channel| self.chat.may_read(Some(self.reader), *channel))
    }

    /// The channel with this name, or else those whose names differ only in accents and punctuation.
    fn channels(&self, name: &str) -> Vec<Index> {
        let chat = self.chat;
        let is_open = |channel: &Index| chat.may_open(self.reader, ConversationId::Channel(*channel));
        if let Some(channel) = chat.channels.find(&exactly(name)).filter(is_open) {
            return vec![channel];
        }
        let typed = Words::of(name);
        let is_meant = |channel: &Index| {
            let mut names = [chat.channels.display(*channel)].into_iter().chain(chat.title(*channel));
            names.any(|name| further_words(name, &typed) == Some(0))
        };
        self.readable().filter(is_meant).collect()
    }

    /// The account with this name, or else the people whose name or display name has these words, or else begins with them.
    fn people(&self, Named { sigil, name, .. }: Named<'_>) -> Vec<Index> {
        let (chat, exact) = (self.chat, exactly(name));
        let account = chat.users.find_listed(&exact);
        if matches!(exact.key.as_str(), "me" | "eu") && (sigil.is_none() || account.is_none()) {
            return vec![self.reader];
        }
        if let Some(account) = account {
            return vec![account];
        }
        let typed = Words::of(name);
        let fitting = chat.users.listed().filter_map(|user| {
            let names = [chat.users.display(user)].into_iter().chain(chat.display_name(user));
            Some((user, names.filter_map(|name| further_words(name, &typed)).min()? == 0))
        });
        let (whole, partial): (Vec<_>, Vec<_>) = fitting.partition(|(_, is_whole)| *is_whole);
        let best = if whole.is_empty() { partial } else { whole };
        best.into_iter().map(|(user, _)| user).collect()
    }
}

/// The key is right for most names. The others are found by their words.
fn exactly(name: &str) -> Name {
    Name { display: name.to_owned(), key: name.to_lowercase() }
}

/// How many words of a name follow the typed ones; `None` if it does not begin with them.
fn further_words(name: &str, typed: &Words) -> Option<usize> {
    // Spares folding nearly all names of a large chat.
    let initial = typed.get(0)?.folded.as_bytes()[0];
    if name.bytes().next().is_some_and(|it| it.is_ascii_alphanumeric() && it.to_ascii_lowercase() != initial)
    {
        return None;
    }
    let name = Words::of(name);
    let mut words = name.iter();
    typed
        .iter()
        .all(|typed| words.next().is_some_and(|word| word.folded == typed.folded))
        .then(|| words.count())
}
