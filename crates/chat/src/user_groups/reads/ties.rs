use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::query::{ListTies, PAGE_ITEMS, QueryReply, TieInfo, TieList, TiePreview};

use crate::channels;
use crate::query::{Asker, Plan, QueryRule};
use crate::user_groups::{Roster, filling};

impl QueryRule for ListTies {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, me) = (asker.chat, asker.user.unwrap_or(OPERATOR));
        if chat.channels.is_guest(me) {
            return Err(Refusal::Denied);
        }
        let (channel, groups) = (asker.overseen_channel(&self.channel)?, &chat.user_groups);
        let mut ties: Vec<_> = groups.tied.of(channel).map(|id| (id, &groups.ties[&(channel, id)])).collect();
        ties.sort_by_key(|(_, tie)| tie.name.set);
        let ties = ties.into_iter().map(|(id, tie)| TieInfo {
            source: id.source(),
            group: groups.names.name(id).unwrap_or(&tie.name.text).to_owned(),
            members: groups.people.count_with(Roster::Group(id)),
            declared: tie.is_declared,
        });
        let mut reply = TieList { ties: ties.collect(), preview: None };
        if let Some((source, name)) = self.source.zip(self.group.as_ref()) {
            let may_act = if self.remove { channels::may_moderate } else { channels::may_tie };
            if me != OPERATOR && !may_act(chat, me, channel) {
                return Err(Refusal::Denied);
            }
            let group = groups.find_for(channel, source, name).ok_or(Refusal::NoSuchGroup)?;
            let users: Vec<_> = if self.remove {
                filling::would_leave(chat, channel, group).collect()
            } else {
                filling::would_enter(chat, channel, group).collect()
            };
            let first = users
                .iter()
                .take(PAGE_ITEMS)
                .map(|user| chat.accounts.user_names().display(*user).to_owned());
            reply.preview = Some(TiePreview { users: first.collect(), total: users.len() });
        }
        Ok(Plan::Reply(QueryReply::ListTies(Box::new(reply))))
    }
}
