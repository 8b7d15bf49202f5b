use std::collections::BTreeSet;

use papo_protocol::log::{Index, NameRef};
use papo_protocol::name_search::{Fit, NameQuery, fold};
use papo_protocol::query::{AccountKind, FindPeople, FoundPeople, QueryReply};
use papo_protocol::{ConversationId, Refusal};

use super::people::person_seen_by;
use crate::accounts::spellings::Spelling;
use crate::channels::name_order::ByName;
use crate::name_search::page_of;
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

fn search_people(keys: &FindPeople, asker: &Asker<'_>, me: Index) -> Result<Matches, Refusal> {
    let chat = asker.chat;
    let channel_named =
        |name: Option<&NameRef>| name.map(|name| asker.conversation(Some(name), None)).transpose();
    let (among, outside) = (channel_named(keys.channel.as_ref())?, channel_named(keys.outside.as_ref())?);
    let query = NameQuery::new(&keys.query);
    let is_guest = chat.channels.is_guest(me);
    let is_wanted = |user, spelling: &Spelling| {
        let is_of_kind = if keys.kinds.is_empty() {
            among.is_some() || !spelling.is_deactivated
        } else {
            keys.kinds.contains(&kind_of(chat, user, spelling))
        };
        let is_left_out = keys.others && user == me
            || matches!(outside, Some(ConversationId::Channel(channel)) if chat.channels.is_member(user, channel));
        is_of_kind
            && !is_left_out
            && (!keys.admins || chat.accounts.is_admin(user))
            && (!keys.unclaimed || chat.accounts.is_unused(user))
            && (!is_guest || chat.channels.may_see(me, user))
    };
    let wants_hooks =
        keys.kinds.contains(&AccountKind::Hook) && among.is_none() && !keys.admins && !keys.unclaimed;
    let hooks = wants_hooks.then(|| chat.channels.hooks_seen_by(me)).into_iter().flatten();
    let hooks: Vec<_> = hooks.map(|hook| (hook, fold(chat.accounts.user_names().display(hook)))).collect();
    let by_address = keys.by_address && !keys.query.is_empty() && asker.administrator().is_ok();
    let address_of = |user| by_address.then(|| chat.accounts.email(user)).flatten().map(fold);
    let results_by = |fit: fn(&NameQuery, &str) -> Option<Fit>| -> Vec<_> {
        let accounts = candidates(chat, among).filter_map(|(user, spelling)| {
            let address = address_of(user);
            let best =
                spelling.names().chain(address.as_deref()).filter_map(|name| fit(&query, name)).min()?;
            is_wanted(user, spelling).then_some((best, ByName(spelling.shown()), user))
        });
        let hooks =
            hooks.iter().filter_map(|(hook, name)| Some((fit(&query, name)?, ByName(name.as_str()), *hook)));
        accounts.chain(hooks).collect()
    };
    let mut results = results_by(NameQuery::fit);
    if results.is_empty() && keys.similar {
        results = results_by(NameQuery::near_fit);
    }
    let total = results.len();
    let users = page_of(results, keys.offset, keys.limit.get()).map(|(.., user)| user).collect();
    Ok(Matches { users, total, missing: Vec::new() })
}

fn kind_of(chat: &ChatState, user: Index, spelling: &Spelling) -> AccountKind {
    if spelling.is_deactivated {
        AccountKind::Deactivated
    } else if chat.accounts.is_bot(user) {
        AccountKind::Bot
    } else if chat.channels.is_guest(user) {
        AccountKind::Guest
    } else {
        AccountKind::Person
    }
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
        _ => Box::new(spellings.all()),
    }
}
