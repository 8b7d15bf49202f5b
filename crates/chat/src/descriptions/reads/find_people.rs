mod search;

use std::collections::BTreeSet;

use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::query::{FindPeople, FoundPeople, QueryReply};

use self::search::search_people;
use super::people::person_seen_by;
use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, accounts, channels};

impl QueryRule for FindPeople {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, me) = (asker.chat, asker.user()?);
        let Matches { users, total, missing } =
            if self.users.is_empty() { search_people(self, &asker, me)? } else { look_up(self, chat, me) };
        let mut reply = FoundPeople { total: total as u64, missing, ..FoundPeople::default() };
        for user in users {
            let person = person_seen_by(&asker, user);
            reply.ambiguous.extend(channels::has_lookalike(chat, me, user).then(|| person.user.clone()));
            reply.hooks.extend(chat.accounts.is_hook(user).then(|| person.user.clone()));
            reply.people.push(person);
        }
        reply.accounts = (!chat.channels.is_guest(me)).then(|| chat.accounts.users().len() as u64);
        Ok(Plan::Reply(QueryReply::FindPeople(Box::new(reply))))
    }
}

/// The users to describe, with the `total` and the `missing` of the reply.
struct Matches {
    users: Vec<Index>,
    total: usize,
    missing: Vec<String>,
}

fn look_up(query: &FindPeople, chat: &ChatState, me: Index) -> Matches {
    let mut found = BTreeSet::new();
    let mut missing = Vec::new();
    for name in &query.users {
        match chat.accounts.named_user(name).ok().filter(|user| chat.channels.may_see(me, *user)) {
            Some(user) => _ = found.insert(user),
            None => missing.push(name.display().to_owned()),
        }
    }
    let total = found.len();
    // With another role, the asker sees other things about everybody.
    let changed = query.since.and_then(|since| accounts::people_changed_since(chat, since));
    if let Some(changed) = changed.filter(|changed| !changed.contains(&me)) {
        found.retain(|user| changed.contains(user));
    }
    Matches { users: found.into_iter().collect(), total, missing }
}
