//! Finds the word by which a text names each account that it mentions. The log holds the accounts, but not the words.

use std::collections::{BTreeMap, HashMap};
use std::panic::AssertUnwindSafe;

use papo_markup::Crowd;
use papo_protocol::log::Index;
use papo_protocol::query::{TakeoutMessage, TakeoutPerson};
use papo_protocol::wire::names;
use papo_service::contain_panic;
use serde::{Deserialize, Serialize};

/// What the words after an `@` mean.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Meant {
    Person(Index),
    Handle,
    /// Everybody, or those who were online.
    Crowd,
}

/// The mentions of one text, by the keys of their words.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Mentions(Vec<(String, Meant)>);

impl Mentions {
    /// `holders` has the account that has each name now, by its key.
    pub(crate) fn of(
        message: &TakeoutMessage,
        accounts: &BTreeMap<Index, TakeoutPerson>,
        holders: &HashMap<String, Index>,
    ) -> Self {
        let text = message.present.message.as_deref().unwrap_or_default();
        let called = message.mentioned.iter().flatten().filter_map(|index| accounts.get(index));
        let called: Vec<_> = called.filter(|account| account.listed).collect();
        // A stopped servidor's disk does not say whom a message from before the log's mentions means.
        let is_called = |holder: &Index| match &message.mentioned {
            Some(mentioned) => mentioned.contains(holder),
            None => *holder < message.present.index,
        };
        let find = |word: &str| {
            let key = names::key(word);
            let meant = match holders.get(&key).copied().filter(is_called) {
                Some(holder) => Meant::Person(holder),
                None if Crowd::of(word).is_some() => Meant::Crowd,
                None if message.present.mentions.iter().any(|name| names::key(name) == key) => Meant::Handle,
                None => Meant::Person(only(called.iter().filter(|it| is_also_known_as(it, &key)))?.index),
            };
            Some((key, meant))
        };
        let parse = || papo_markup::all_mentions(text, find);
        let (found, unknown) = contain_panic("markdown", AssertUnwindSafe(parse)).unwrap_or_default();
        let mut mentions = Self(found);
        let renamed = mentions.renamed(message, &unknown).filter(|(_, index)| {
            called.iter().any(|it| it.index == *index && !text.contains(&format!("@{}", it.person.user)))
        });
        mentions.0.extend(renamed.map(|(key, index)| (key, Meant::Person(index))));
        mentions
    }

    /// A display name may have changed since. If one word and one account are left over, that word has called that account.
    fn renamed(&self, message: &TakeoutMessage, unknown: &[String]) -> Option<(String, Index)> {
        let key = names::key(unknown.first()?);
        // `@here` and handles call people who have no word of their own.
        let has_only_people =
            self.0.iter().all(|(key, meant)| *meant != Meant::Handle && Crowd::of(key) != Some(Crowd::Here));
        let left = message.mentioned.iter().flatten().filter(|index| !self.people().any(|it| it == **index));
        let index = *only(left)?;
        (has_only_people && unknown.iter().all(|word| names::key(word) == key)).then_some((key, index))
    }

    pub(crate) fn find(&self, word: &str) -> Option<Meant> {
        let key = names::key(word);
        self.0.iter().find(|(known, _)| *known == key).map(|(_, meant)| *meant)
    }

    pub(crate) fn person(&self, word: &str) -> Option<Index> {
        self.find(word)?.person()
    }

    pub(crate) fn people(&self) -> impl Iterator<Item = Index> {
        self.0.iter().filter_map(|(_, meant)| meant.person())
    }
}

impl Meant {
    const fn person(self) -> Option<Index> {
        if let Self::Person(index) = self { Some(index) } else { None }
    }
}

/// Whether the name or the display name begins with the words of this key.
fn is_also_known_as(TakeoutPerson { person, .. }: &TakeoutPerson, key: &str) -> bool {
    let begins_so = |name: &String| {
        names::key(name).strip_prefix(key).is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
    };
    person.display_name.iter().chain([&person.user]).any(begins_so)
}

fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    items.next().filter(|_| items.next().is_none())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_word_means_whom_the_message_has_called() {
        let people = [
            (1, "msilva", "Marta Silva"),
            (2, "pcosta", "P. Costa"),
            (3, "", ""),
            (20, "marta", "Marta Nunes"),
        ];
        let account = |(index, name, shown): (Index, &str, &str)| {
            let mut account = TakeoutPerson { index, listed: !name.is_empty(), ..TakeoutPerson::default() };
            (account.person.user, account.person.display_name) = (name.to_owned(), Some(shown.to_owned()));
            (index, account)
        };
        let (accounts, holders) =
            (people.map(account).into(), people.map(|it| (it.1.to_owned(), it.0)).into());
        for (text, mentioned, expected) in [
            ("@Marta and @pcosta", Some(vec![1, 2]), vec![1, 2]),
            ("@Marta", Some(vec![]), vec![]),
            // He has changed his display name since.
            ("@Pedro and @Marta", Some(vec![2, 1]), vec![1, 2]),
            ("@Pedro or @Paulo", Some(vec![2]), vec![]),
            ("@nobody @here", Some(vec![2]), vec![]),
            ("`@pcosta` @nobody", Some(vec![2]), vec![]),
            // Her account is deleted, and a newcomer has her name.
            ("@marta", Some(vec![3]), vec![]),
            ("@marta @pcosta", None, vec![2]),
        ] {
            let mut message = TakeoutMessage { mentioned, ..TakeoutMessage::default() };
            (message.present.index, message.present.message) = (10, Some(text.to_owned()));
            let found: Vec<_> = Mentions::of(&message, &accounts, &holders).people().collect();
            assert_eq!(found, expected, "{text}");
        }
    }
}
