use std::collections::BTreeSet;

use papo_protocol::Refusal;
use papo_protocol::log::{Index, NameKind, NameRef};
use papo_protocol::query::{FindIds, FoundIds, QueryReply};

use super::people::person_seen_by;
use crate::apps::ids::{is_known, lasting_ids};
use crate::query::{Asker, Plan, QueryRule};
use crate::{channels, handles};

impl QueryRule for FindIds {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let me = asker.user()?;
        let find = |kind, names: &[NameRef]| -> BTreeSet<Index> {
            let by_name = names.iter().filter_map(|name| channels::id_of(chat, kind, name.name()?));
            by_name.chain(self.ids.iter().filter_map(|id| chat.apps.find_lasting_id(kind, id))).collect()
        };
        let mut users = find(NameKind::User, &self.users);
        let channels = find(NameKind::Channel, &self.channels);
        // Handles have no table of ids, so they are searched only for an id that means nothing else.
        let is_unknown = |id: &String| {
            [NameKind::User, NameKind::Channel]
                .iter()
                .all(|kind| chat.apps.find_lasting_id(*kind, id).is_none())
        };
        if self.ids.iter().any(is_unknown) {
            let is_wanted = |channel| chat.apps.handle_id(channel).is_some_and(|id| self.ids.contains(&id));
            users.extend(
                handles::usable_handles(chat, me)
                    .filter_map(|(handle, channel)| is_wanted(channel).then_some(handle)),
            );
        }
        let ids = lasting_ids(chat, me, &users, &channels);
        users.retain(|user| {
            is_known(chat, me, *user) && chat.apps.lasting_id(NameKind::User, *user).is_some()
        });
        users.insert(me);
        let people = users.iter().map(|user| person_seen_by(&asker, *user)).collect();
        Ok(Plan::Reply(QueryReply::FindIds(Box::new(FoundIds { ids, people }))))
    }
}
