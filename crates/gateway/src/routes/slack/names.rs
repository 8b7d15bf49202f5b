//! The ids by which a program knows people and conversations: Slack's shapes if its token has a prefix, and otherwise names.

use std::collections::HashMap;

use papo_client::query::{ChannelId, FindIds, FoundIds, LastingIds, PAGE_ITEMS, Person, UserId};
use papo_client::{Failure, Refusal};
use papo_protocol::log::{NameKind, NameRef};
use papo_protocol::wire::names;

use super::call::Caller;
use super::error::Error;
use super::ids::Conversation;
use crate::routes::refused::Refused;

/// Stands for the id of a deleted account, which is as erased as its name.
pub(super) const NOBODY: &str = "00000000000";

/// Returns the letter and the lasting id, if a text has the shape of the ids that Papo gives.
pub(super) fn split_id(id: &str) -> Option<(char, &str)> {
    let rest = id.strip_prefix(['U', 'B', 'C', 'D', 'S'])?;
    let has_shape = rest.len() == NOBODY.len()
        && rest.starts_with(|first: char| first.is_ascii_digit())
        && rest.bytes().all(|byte| byte.is_ascii_digit() || byte.is_ascii_uppercase());
    id.chars().next().filter(|_| has_shape).map(|letter| (letter, rest))
}

/// Turns names into the ids of one program.
#[derive(Clone, Default)]
pub(super) struct Names {
    pub(super) has_slack_ids: bool,
    pub(super) known: LastingIds,
    /// The ids of the known accounts by their names. One answer can name everybody.
    accounts: HashMap<String, String>,
}

impl Names {
    pub(super) fn new(has_slack_ids: bool, mut known: LastingIds) -> Self {
        let users = std::mem::take(&mut known.users);
        let mut names = Self { has_slack_ids, known, accounts: HashMap::new() };
        names.learn(users);
        names
    }

    fn learn(&mut self, users: Vec<UserId>) {
        for user in users {
            if !self.accounts.contains_key(&user.user) {
                self.accounts.insert(user.user.clone(), user.id.clone());
                self.known.users.push(user);
            }
        }
    }

    /// Asks for more ids, if the program needs them.
    pub(super) async fn add(
        &mut self,
        caller: &Caller,
        kind: NameKind,
        mut wanted: Vec<String>,
    ) -> Result<(), Refused> {
        if !self.has_slack_ids {
            return Ok(());
        }
        wanted.sort_unstable();
        wanted.dedup();
        for some in in_requests(&wanted) {
            let found = caller.ask(by_names(kind, some)).await?.ids;
            self.known.team = found.team;
            self.learn(found.users);
            self.known.handles.extend(found.handles);
            self.known.channels.extend(found.channels);
        }
        Ok(())
    }

    fn of_account(&self, letter: char, name: &str) -> String {
        if !self.has_slack_ids {
            return name.to_owned();
        }
        format!("{letter}{}", self.accounts.get(name).map_or(NOBODY, String::as_str))
    }

    pub(super) fn user(&self, name: &str) -> String {
        self.of_account('U', name)
    }

    pub(super) fn bot(&self, name: &str) -> String {
        self.of_account('B', name)
    }

    pub(super) fn app(&self, name: &str) -> String {
        self.of_account('A', name)
    }

    /// Only a token with a prefix has ids for handles.
    pub(super) fn handle(&self, name: &str) -> Option<String> {
        let known = self.known.handles.iter().find(|known| self.has_slack_ids && known.user == name)?;
        Some(format!("S{}", known.id))
    }

    pub(super) fn team(&self) -> String {
        format!("T{}", self.known.team)
    }

    /// The name of the program's own account.
    pub(super) fn own(&self) -> &str {
        self.known.users.first().map_or("", |own| &own.user)
    }

    /// Finds a channel by its first or its present name.
    pub(super) fn channel(&self, name: &str) -> Option<&ChannelId> {
        let channels = || self.known.channels.iter();
        channels().find(|known| known.channel == name).or_else(|| {
            let key = names::key(name);
            channels().find(|known| names::key(&known.title) == key || names::key(&known.channel) == key)
        })
    }

    pub(super) fn conversation(&self, conversation: Conversation<'_>) -> String {
        match conversation {
            _ if !self.has_slack_ids => conversation.to_string(),
            Conversation::Channel(name) => {
                format!("C{}", self.channel(name).map_or(NOBODY, |known| &known.id))
            }
            Conversation::Person(name) => self.of_account('D', name),
        }
    }
}

/// A conversation that a program has named.
pub(super) struct Place {
    /// As a plain token names it.
    plain: String,
    pub(super) names: Names,
}

impl Place {
    /// An id wins over a channel that is named like it.
    pub(super) async fn find(caller: &Caller, given: &str) -> Result<Self, Error> {
        if !caller.has_slack_ids {
            return Ok(Self { plain: given.to_owned(), names: Names::default() });
        }
        let (is_channel, query) = match (split_id(given), Conversation::parse(given)) {
            (Some((letter, id)), _) => (letter == 'C', by_ids([id])),
            (None, Conversation::Channel(name)) => (true, by_names(NameKind::Channel, vec![name.into()])),
            (None, Conversation::Person(name)) => (false, by_names(NameKind::User, vec![name.into()])),
        };
        let known = caller.ask(query).await?.ids;
        let conversation = if is_channel {
            known.channels.first().map(|found| Conversation::Channel(&found.channel))
        } else {
            account_in(&known, given, true).map(Conversation::Person)
        };
        let plain =
            conversation.ok_or_else(|| Failure::new(None, Refusal::NoSuchChannel.into()))?.to_string();
        Ok(Self { plain, names: Names::new(true, known) })
    }

    pub(super) fn conversation(&self) -> Conversation<'_> {
        Conversation::parse(&self.plain)
    }

    pub(super) fn id(&self) -> String {
        self.names.conversation(self.conversation())
    }

    /// The name of its channel, or of the other person.
    pub(super) fn name(&self) -> NameRef {
        let (Conversation::Channel(name) | Conversation::Person(name)) = self.conversation();
        name.into()
    }

    /// The key `channel` of a request about it.
    pub(super) fn channel(&self) -> Option<NameRef> {
        matches!(self.conversation(), Conversation::Channel(_)).then(|| self.name())
    }

    /// The key `with` or `dst` of a request about it.
    pub(super) fn person(&self) -> Option<NameRef> {
        matches!(self.conversation(), Conversation::Person(_)).then(|| self.name())
    }
}

pub(super) fn by_ids<'a>(ids: impl IntoIterator<Item = &'a str>) -> FindIds {
    FindIds { ids: ids.into_iter().map(str::to_owned).collect(), ..FindIds::default() }
}

fn by_names(kind: NameKind, names: Vec<NameRef>) -> FindIds {
    match kind {
        NameKind::User => FindIds { users: names, ..FindIds::default() },
        NameKind::Channel => FindIds { channels: names, ..FindIds::default() },
    }
}

fn account_in<'a>(known: &'a LastingIds, given: &str, has_slack_ids: bool) -> Option<&'a str> {
    let found = match split_id(given).filter(|_| has_slack_ids) {
        Some((_, id)) => known.users.iter().find(|user| user.id == id),
        None => known.users.iter().find(|user| names::key(&user.user) == names::key(without_at(given))),
    };
    found.map(|found| found.user.as_str())
}

fn without_at(name: &str) -> &str {
    name.strip_prefix('@').unwrap_or(name)
}

/// Returns the accounts with these names.
pub(super) async fn find_people(caller: &Caller, users: &[String]) -> Result<(Vec<Person>, Names), Refused> {
    let mut people = Vec::new();
    let mut names = caller.names();
    for some in in_requests(users) {
        let found = caller.ask(by_names(NameKind::User, some.clone())).await?;
        people.extend(
            found.people.into_iter().filter(|person| some.iter().any(|name| name.display() == person.user)),
        );
        names.learn(found.ids.users);
    }
    Ok((people, names))
}

/// Divides the valid names among requests. Each gets half of what it may name, because names can be long.
pub(super) fn in_requests(wanted: &[String]) -> Vec<Vec<NameRef>> {
    let valid: Vec<_> = wanted
        .iter()
        .filter(|name| names::refer(name).is_ok())
        .map(|name| NameRef::from(name.as_str()))
        .collect();
    valid.chunks(PAGE_ITEMS / 2).map(<[_]>::to_vec).collect()
}

/// Returns the account that a program has named, by its id or its name.
pub(super) async fn find_person(caller: &Caller, given: &str) -> Result<(Person, Names), Error> {
    let has_slack_ids = caller.has_slack_ids;
    let query = match split_id(given).filter(|_| has_slack_ids) {
        Some((_, id)) => by_ids([id]),
        None => by_names(NameKind::User, vec![without_at(given).into()]),
    };
    let FoundIds { ids: known, people, .. } = caller.ask(query).await?;
    let name = account_in(&known, given, has_slack_ids);
    let person = people.into_iter().find(|person| name == Some(&person.user));
    let missing = || Error::from(Failure::new(None, Refusal::NoSuchUser.into())).named("user_not_found");
    Ok((person.ok_or_else(missing)?, Names::new(has_slack_ids, known)))
}
