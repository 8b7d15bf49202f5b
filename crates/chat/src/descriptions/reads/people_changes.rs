use papo_protocol::Refusal;
use papo_protocol::query::{ChangedPeople, PeopleChanges, QueryReply};

use super::people::person_seen_by;
use crate::accounts;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for PeopleChanges {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, me) = (asker.chat, asker.user()?);
        let changed = accounts::people_changed_since(chat, self.since);
        // What the asker sees of everybody depends on their own role, and for a guest on memberships too.
        let reply = match changed.filter(|users| !users.contains(&me) && !chat.channels.is_guest(me)) {
            Some(users) => {
                let listed = users.into_iter().filter(|user| chat.accounts.names.is_listed(*user));
                let people = listed.map(|user| person_seen_by(&asker, user)).collect();
                ChangedPeople { people, deletions: chat.accounts.deleted_at > self.since, stale: false }
            }
            None => ChangedPeople { stale: true, ..ChangedPeople::default() },
        };
        Ok(Plan::Reply(QueryReply::PeopleChanges(Box::new(reply))))
    }
}
