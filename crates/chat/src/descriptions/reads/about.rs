use papo_protocol::log::{Index, Name, NameKind};
use papo_protocol::query::{About, Limit, QueryReply};
use papo_protocol::{ChannelInfo, ConversationId, Refusal};

use crate::declarations::Declared;
use crate::name_search::part_of;
use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, channels};

impl QueryRule for About {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let ConversationId::Channel(channel) = asker.conversation(Some(&self.channel), None)? else {
            return Err(Refusal::NoSuchChannel);
        };
        let count = chat.channels.memberships.count(channel);
        let candidates: Box<dyn Iterator<Item = Index>> = match &self.member {
            Some(name) => {
                let named = chat.accounts.named_user(name).ok();
                Box::new(named.filter(|user| chat.channels.is_member(*user, channel)).into_iter())
            }
            None => Box::new(chat.channels.members(channel)),
        };
        let most = self.limit.map(Limit::get).into_iter().chain(self.count).min();
        let (listed, skipped) = part_of(candidates, self.skip, most);
        let members = (most.is_some() || self.member.is_some()).then_some(count as u64);
        let about = describe_channel(chat, asker.user, channel, listed);
        Ok(Plan::Reply(QueryReply::About(Box::new(ChannelInfo { members, skipped, ..about }))))
    }
}

/// Describes a channel; `None` if it does not exist or the user may not see it.
pub fn channel_info(chat: &ChatState, user: Option<&Name>, channel: &Name) -> Option<ChannelInfo> {
    let user = user.and_then(|user| channels::id_of(chat, NameKind::User, user));
    let channel =
        chat.channels.names.find(channel).filter(|channel| chat.channels.may_read(user, *channel))?;
    Some(describe_channel(chat, user, channel, chat.channels.members(channel)))
}

fn describe_channel(
    chat: &ChatState,
    user: Option<Index>,
    channel: Index,
    members: impl Iterator<Item = Index>,
) -> ChannelInfo {
    let access = chat.channels.access.get(&channel);
    let name = |other| {
        let is_shown = chat.accounts.user_names().has(other)
            && user.is_none_or(|user| chat.channels.may_see(user, other));
        is_shown.then(|| chat.accounts.user_names().display(other).to_owned())
    };
    ChannelInfo {
        announcements: chat.channels.posters(channel).is_some(),
        posters: chat.channels.posters(channel).into_iter().flatten().copied().filter_map(name).collect(),
        channel: chat.channels.names.display(channel).to_owned(),
        title: chat.channels.title(channel).map(str::to_owned),
        archived: chat.channels.is_archived(channel),
        group: chat.channels.is_group(channel),
        default: chat.channels.defaults.contains(&channel),
        retention_days: chat.retention.retention_days(Some(channel)),
        subject: chat.channels.subjects.get(&channel).map(|subject| subject.text.to_string()),
        owner: channels::owner_of(chat, channel).and_then(name),
        private: access.is_some_and(|access| access.is_private),
        declared: chat.declarations.keys(Declared::Channel(channel)).cloned(),
        users: members.map(|member| chat.accounts.user_names().display(member).to_owned()).collect(),
        members: None,
        skipped: None,
    }
}
