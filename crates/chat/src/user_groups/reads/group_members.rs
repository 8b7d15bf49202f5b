use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::query::{GroupMemberInfo, GroupMemberPage, ListGroupMembers, QueryReply};

use crate::channels;
use crate::query::{Asker, Plan, QueryRule};
use crate::user_groups::Roster;

/// The most people in one reply.
const PAGE: usize = 500;

impl QueryRule for ListGroupMembers {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, me) = (asker.chat, asker.user.unwrap_or(OPERATOR));
        let channel = self.channel.as_ref().map(|channel| asker.overseen_channel(channel)).transpose()?;
        let roster = match channel {
            Some(channel) if me == OPERATOR || channels::may_moderate(chat, me, channel) => {
                Roster::List { channel, is_declared: me == OPERATOR }
            }
            Some(_) => return Err(Refusal::Denied),
            None => asker.administrator().and(self.group.map(Roster::Group).ok_or(Refusal::NoSuchGroup))?,
        };
        let groups = &chat.user_groups;
        let users: Vec<_> = match &self.person {
            Some(user) => {
                let user = user.name().and_then(|name| chat.accounts.user_names().find(name));
                user.filter(|user| groups.people.has(*user, roster)).into_iter().collect()
            }
            None => groups.people.with_after(roster, self.after.unwrap_or(0)).take(PAGE + 1).collect(),
        };
        let members = users.iter().take(PAGE).map(|&user| GroupMemberInfo {
            user: chat.accounts.user_names().display(user).to_owned(),
            id: chat.accounts.person_id(user).filter(|_| channel.is_none()).map(|id| id.to_string()),
            left: channel.is_some_and(|channel| !chat.channels.is_member(user, channel)),
        });
        let page = GroupMemberPage {
            members: members.collect(),
            next: (users.len() > PAGE).then(|| users[PAGE - 1]),
        };
        Ok(Plan::Reply(QueryReply::ListGroupMembers(Box::new(page))))
    }
}
