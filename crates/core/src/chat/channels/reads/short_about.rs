use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::about::About;
use crate::chat::query::{Asker, Audience, Limit, Plan, QueryHandler, QueryReply};
use crate::chat::{ChannelInfo, ConversationId, Refusal};
use crate::log::{NameKind, NameRef};

/// Like `about`, but lists only the first members. `find_people` finds the others.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct ShortAbout {
    /// The channel.
    pub channel: NameRef,
    /// The most members to list.
    #[serde(default)]
    pub limit: Limit,
}

/// A description of a channel with some of its members.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct ShortChannelInfo {
    /// The keys of `about`.
    #[serde(flatten)]
    pub about: ChannelInfo,
    /// The number of all its members.
    pub members: u64,
}

impl ShortAbout {
    /// Asks what `about` asks, with a limit.
    pub fn new(about: About, limit: Limit) -> Self {
        Self { channel: about.channel, limit }
    }
}

impl QueryHandler for ShortAbout {
    fn audience(&self) -> Audience<'_> {
        Audience::Authenticated
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        vec![(NameKind::Channel, &mut self.channel)]
    }

    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, Some(asker.user()?));
        let ConversationId::Channel(channel) = asker.conversation(Some(&self.channel), None)? else {
            return Err(Refusal::NoSuchChannel);
        };
        let about = chat.describe_channel(user, channel, self.limit.get());
        let members = chat.channels.memberships.count(channel) as u64;
        Ok(Plan::Reply(QueryReply::ShortAbout(Box::new(ShortChannelInfo { about, members }))))
    }
}
