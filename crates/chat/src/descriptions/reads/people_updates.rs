use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::query::{PeopleGap, PeopleUpdates, QueryReply, UpdatedPeople};

use super::people::person_seen_by;
use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, accounts};

/// The neighbours are no newer than the list, which may lack later people.
fn gap_of(query: &PeopleUpdates, chat: &ChatState, deleted: Index) -> PeopleGap {
    let names = chat.accounts.user_names();
    let name = |user| names.display(user).to_owned();
    PeopleGap {
        after: names.listed_before(deleted.min(query.since + 1)).map(name),
        before: names.listed_after(deleted).next().filter(|user| *user <= query.since).map(name),
    }
}

impl QueryRule for PeopleUpdates {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let me = asker.user()?;
        let changed = accounts::people_changed_since(chat, self.since)
            .filter(|_| !chat.channels.sees_others_since(me, self.since));
        let mut reply = UpdatedPeople { stale: changed.is_none(), ..UpdatedPeople::default() };
        for user in changed.into_iter().flatten().filter(|user| asker.may_see(*user)) {
            if chat.accounts.user_names().is_listed(user) {
                reply.people.push(person_seen_by(&asker, user));
            } else if chat.accounts.user_names().is_deleted(user) && !chat.channels.is_guest(me) {
                reply.gaps.push(gap_of(self, chat, user));
            }
        }
        Ok(Plan::Reply(QueryReply::PeopleUpdates(Box::new(reply))))
    }
}
