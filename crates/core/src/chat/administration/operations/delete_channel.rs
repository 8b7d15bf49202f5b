use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::programs::tokens::Purpose;
use crate::chat::{ChatState, ConversationId, Refusal, Timeline};
use crate::log::{ErasableData, Index, NameKind, NameRef};

/// Deletes a channel. Its names are erased at once, and are free again. Its texts are erased in the steps that follow.
// Those are entries with `Payload::Purge`, because only the views know where the texts are.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct DeleteChannel {
    /// The channel, which the author moderates. Administrators also delete private ones in which no active person is left.
    pub channel: NameRef,
}

/// The entries that introduced the names of a channel.
fn names_of(chat: &ChatState, channel: Index) -> Vec<Index> {
    let aliases = chat.channel_access.get(&channel).map_or(&[][..], |access| &access.aliases);
    [&[channel], aliases].concat()
}

impl OperationHandler for DeleteChannel {
    fn since_version(&self) -> u32 {
        2
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::Channel, "channel", &mut self.channel)]
    }

    fn erases(&self, chat: &ChatState, context: ApplyContext) -> Vec<ErasableData> {
        names_of(chat, self.channel.id(context.index)).into_iter().map(ErasableData::ChannelName).collect()
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = self.channel.id(context.index);
        if !chat.may_delete_abandoned(context.author, channel) {
            chat.require_moderator(context, &self.channel)?;
        }
        // An import must not delete channels of this chat, and backups hold nothing of deleted ones.
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        for user in chat.members(channel).collect::<Vec<_>>() {
            chat.memberships.remove(user, channel);
            chat.private_topics.notify(ConversationId::User(user), context.index);
            chat.note_loss(user, context.index);
        }
        for name in names_of(chat, channel) {
            chat.channels.release_name(name);
        }
        chat.channel_access.remove(&channel);
        chat.watchers.retain(|(watched, _)| *watched != channel);
        chat.subjects.remove(&channel);
        chat.backfilling.remove(&Timeline::Channel(channel));
        chat.default_channels.remove(&channel);
        chat.retention.remove_channel(channel);
        chat.revoke_tokens(|token| token.purpose == Purpose::Hook(channel));
        chat.tips.remove(ConversationId::Channel(channel));
        chat.private_topics.drop_notices(ConversationId::Channel(channel));
        chat.channel_deletions.insert(context.index);
        chat.purging.insert(channel);
        Ok(())
    }
}
