use std::collections::BTreeSet;

use papo_protocol::log::Index;
use papo_protocol::name_search::{Fit, NameQuery};
use papo_protocol::query::{FindPeople, FoundPeople, QueryReply};
use papo_protocol::{ConversationId, Refusal};

use super::people::person_seen_by;
use crate::accounts::spellings::Spelling;
use crate::name_search::page_of;
use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, accounts, channels};

impl QueryRule for FindPeople {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, me) = (asker.chat, asker.user()?);
        let Matches { users, total, missing } = if self.users.is_empty() {
            let results = search_people(self, &asker, me)?;
            let total = results.len();
            let users = page_of(results, self.offset, self.limit.get()).map(|(.., user)| user).collect();
            Matches { users, total, missing: Vec::new() }
        } else {
            look_up(self, chat, me)
        };
        let mut reply = FoundPeople { total: total as u64, missing, ..FoundPeople::default() };
        for user in users {
            let person = person_seen_by(&asker, user);
            reply.ambiguous.extend(channels::has_lookalike(chat, me, user).then(|| person.user.clone()));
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

/// Returns all results, each after the keys by which they are sorted.
fn search_people<'a>(
    find_people: &FindPeople,
    asker: &Asker<'a>,
    me: Index,
) -> Result<Vec<(Fit, &'a str, Index)>, Refusal> {
    let chat = asker.chat;
    let channel =
        find_people.channel.as_ref().map(|name| asker.conversation(Some(name), None)).transpose()?;
    let query = NameQuery::new(&find_people.query);
    let is_guest = chat.channels.is_guest(me);
    let is_wanted = |user| {
        (!find_people.admins || chat.accounts.is_admin(user))
            && (!is_guest || chat.channels.may_see(me, user))
    };
    let results_by = |fit: fn(&NameQuery, &str) -> Option<Fit>| -> Vec<_> {
        let results = candidates(chat, channel).filter_map(|(user, spelling)| {
            let best = spelling.names().filter_map(|name| fit(&query, name)).min()?;
            is_wanted(user).then_some((best, spelling.shown(), user))
        });
        results.collect()
    };
    let results = results_by(NameQuery::fit);
    Ok(if results.is_empty() && find_people.similar { results_by(NameQuery::near_fit) } else { results })
}

fn candidates(
    chat: &ChatState,
    among: Option<ConversationId>,
) -> Box<dyn Iterator<Item = (Index, &Spelling)> + '_> {
    let spellings = &chat.accounts.indexes.spellings;
    match among {
        Some(ConversationId::Channel(channel)) => {
            Box::new(chat.channels.members(channel).filter_map(|member| spellings.of(member)))
        }
        _ => Box::new(spellings.all().filter(|(_, spelling)| !spelling.is_deactivated)),
    }
}
