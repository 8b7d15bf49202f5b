//! Finds the people and channels that the filters of a query name. A channel that the reader may not read has no name.

use papo_protocol::ConversationId;
use papo_protocol::log::{Index, Name};
use papo_protocol::name_search::NameQuery;
use papo_protocol::search::Words;

use crate::search::syntax::{Filter, Key, Term};
use crate::{ChatState, channels};

/// How many words after a filter may belong to its name.
pub(super) const MAX_FURTHER_TERMS: usize = 5;

/// What one filter names: people or channels, ascending.
#[derive(Default)]
pub(super) struct Named {
    pub(super) people: Vec<Index>,
    pub(super) channels: Vec<Index>,
    /// How many terms after the filter are the rest of the name.
    pub(super) further_terms: usize,
}

pub(super) struct Directory<'a> {
    pub(super) chat: &'a ChatState,
    pub(super) reader: Index,
}

impl Directory<'_> {
    pub(super) fn readable(&self) -> impl Iterator<Item = Index> {
        self.chat
            .channels
            .channel_names()
            .listed()
            .filter(|channel| self.chat.channels.may_read(Some(self.reader), *channel))
    }

    /// What each of the terms names.
    pub(super) fn look_up(&self, terms: &[Term<'_>]) -> Vec<Named> {
        let mut named: Vec<_> = terms.iter().map(|_| Named::default()).collect();
        let filters = || (0..terms.len()).filter_map(|at| Wanted::new(terms, at));
        let may_be_channel = |it: &Wanted<'_>| {
            matches!((it.filter.key, it.filter.sigil), (Key::In, None) | (Key::In | Key::To, Some('#')))
        };
        for it in self.channels(filters().filter(may_be_channel).collect()) {
            (named[it.at].channels, named[it.at].further_terms) = (it.ids, it.further_terms);
        }
        let may_be_person = |it: &Wanted<'_>| {
            named[it.at].channels.is_empty() && (it.filter.sigil != Some('#') || !may_be_channel(it))
        };
        for mut it in self.people(filters().filter(may_be_person).collect()) {
            it.ids.sort_unstable();
            (named[it.at].people, named[it.at].further_terms) = (it.ids, it.further_terms);
        }
        // This comes last, so that `in:ana` means Ana even if there is a #ana-birthday.
        let is_open = |it: &Wanted<'_>| {
            may_be_channel(it) && named[it.at].channels.is_empty() && named[it.at].people.is_empty()
        };
        let mut open: Vec<_> = filters().filter(is_open).collect();
        compare(open.iter_mut().collect(), self.channel_names(), Wanted::offer_by_words);
        for it in open {
            (named[it.at].channels, named[it.at].further_terms) = (it.ids, it.further_terms);
        }
        named
    }

    fn channel_names(&self) -> impl Iterator<Item = (Index, &str)> {
        let channels = &self.chat.channels;
        self.readable().flat_map(move |channel| {
            let names =
                [channels.channel_names().display(channel)].into_iter().chain(channels.title(channel));
            names.map(move |name| (channel, name))
        })
    }

    /// Finds the channel with the name, or else those whose names differ only in accents and punctuation. The shortest name
    /// wins, so that `in:#dev ops` searches #dev even if there is a #dev-ops.
    fn channels<'q>(&self, mut wanted: Vec<Wanted<'q>>) -> Vec<Wanted<'q>> {
        let chat = self.chat;
        let is_open =
            |channel: &Index| channels::may_open(chat, self.reader, ConversationId::Channel(*channel));
        for it in &mut wanted {
            it.ids.extend(chat.channels.channel_names().find(&exactly(it.filter.value)).filter(is_open));
        }
        let names = self.channel_names();
        compare(wanted.iter_mut().filter(|it| it.ids.is_empty()).collect(), names, |it, channel, name| {
            if let Some(further) =
                it.readings.iter().position(|typed| Fit::of(name, typed) == Some(Fit::Whole))
            {
                it.offer(channel, further, (MAX_FURTHER_TERMS - further, Fit::Whole));
            }
        });
        wanted
    }

    /// Finds the people whose name or display name has the most of the typed words, and among them those that [`Fit`] best.
    fn people<'q>(&self, mut wanted: Vec<Wanted<'q>>) -> Vec<Wanted<'q>> {
        let chat = self.chat;
        for it in &mut wanted {
            let name = exactly(it.filter.value);
            let account = chat
                .accounts
                .user_names()
                .find_listed(&name)
                .filter(|user| chat.channels.may_look_back(self.reader, *user));
            let is_reader = match name.key.as_str() {
                "me" | "eu" => it.filter.sigil.is_none() || account.is_none(),
                other => other == "mim" && account.is_none(),
            };
            if let Some(user) = is_reader.then_some(self.reader).or(account) {
                it.offer(user, 0, (0, Fit::Account));
                it.only = (is_reader || it.filter.sigil.is_some()).then_some(user);
            }
        }
        let names = chat
            .accounts
            .user_names()
            .listed()
            .filter(|user| chat.channels.may_see(self.reader, *user))
            .flat_map(move |user| {
                let names = [chat.accounts.user_names().display(user)]
                    .into_iter()
                    .chain(chat.accounts.display_name(user));
                names.map(move |name| (user, name))
            });
        let open = wanted.iter_mut().filter(|it| it.ids.is_empty() || it.readings.len() > 1);
        compare(open.collect(), names, |it, user, name| {
            if it.only.is_none_or(|only| only == user) {
                it.offer_by_words(user, name);
            }
        });
        wanted
    }
}

/// A filter with a name, and its best matches so far.
struct Wanted<'q> {
    /// Its place among the terms.
    at: usize,
    filter: Filter<'q>,
    /// Its value alone, then with the next word, and so on.
    readings: Vec<Reading>,
    /// The account that `@name` is, whatever follows.
    only: Option<Index>,
    ids: Vec<Index>,
    further_terms: usize,
    rank: Option<(usize, Fit)>,
}

impl<'q> Wanted<'q> {
    fn new(terms: &[Term<'q>], at: usize) -> Option<Self> {
        let filter = terms[at]
            .filter
            .filter(|it| matches!(it.key, Key::From | Key::In | Key::With | Key::To | Key::Mentions))?;
        let words = [vec![filter.value], terms[at].continuation(&terms[at + 1..])].concat();
        let readings =
            (0..words.len().min(MAX_FURTHER_TERMS + 1)).map(|last| Reading::of(&words[..=last].join(" ")));
        Some(Self {
            at,
            filter,
            readings: readings.collect(),
            only: None,
            ids: Vec::new(),
            further_terms: 0,
            rank: None,
        })
    }

    /// Offers a name for as many of the typed words as it has.
    fn offer_by_words(&mut self, id: Index, name: &Words) {
        let longest = self.readings.iter().map_while(|typed| Fit::of(name, typed)).enumerate().last();
        if let Some((further, fit)) = longest {
            self.offer(id, further, (further, fit));
        }
    }

    fn offer(&mut self, id: Index, further_terms: usize, rank: (usize, Fit)) {
        if Some(rank) > self.rank {
            (self.ids, self.further_terms, self.rank) = (vec![id], further_terms, Some(rank));
        } else if Some(rank) == self.rank && self.ids.last() != Some(&id) {
            self.ids.push(id);
        }
    }
}

/// Some typed words that may be a name.
struct Reading {
    words: Words,
    query: NameQuery,
}

impl Reading {
    fn of(typed: &str) -> Self {
        Self { words: Words::of(typed), query: NameQuery::new(typed) }
    }
}

/// How well a name has the typed words, from worst to best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    /// In another order.
    Reordered,
    /// Anywhere, in their order.
    Within,
    Beginning,
    Whole,
    Account,
}

impl Fit {
    fn of(name: &Words, typed: &Reading) -> Option<Self> {
        Self::in_order(name, &typed.words).or_else(|| typed.query.is_among(name).then_some(Self::Reordered))
    }

    fn in_order(name: &Words, typed: &Words) -> Option<Self> {
        let (mut words, mut skipped) = (name.iter(), 0);
        for typed in typed.iter() {
            skipped += words.position(|word| word.folded == typed.folded)?;
        }
        Some(match (skipped, words.next()) {
            (0, None) => Self::Whole,
            (0, Some(_)) => Self::Beginning,
            _ => Self::Within,
        })
    }
}

/// Passes on the names that may fit each filter. Writes wait meanwhile, so no name is folded more than once.
fn compare<'q, 'n>(
    mut wanted: Vec<&mut Wanted<'q>>,
    names: impl Iterator<Item = (Index, &'n str)>,
    each: impl Fn(&mut Wanted<'q>, Index, &Words),
) {
    if wanted.is_empty() {
        return;
    }
    for (id, name) in names {
        let mut words = None;
        for it in &mut wanted {
            let Some(first) = it.readings[0].words.get(0).map(|word| word.folded.as_bytes()) else {
                continue;
            };
            // Spares folding nearly all names without accents.
            if !name.is_ascii()
                || name.as_bytes().windows(first.len()).any(|it| it.eq_ignore_ascii_case(first))
            {
                each(it, id, words.get_or_insert_with(|| Words::of(name)));
            }
        }
    }
}

/// The key is right for most names. The others are found by their words.
fn exactly(name: &str) -> Name {
    Name { display: name.to_owned(), key: name.to_lowercase() }
}
