//! What a person may do in a conversation, so that clients need no rules of their own.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::{ChatState, ConversationId};
use crate::log::Index;

/// Operations by their names on the wire. `post` and `reply` stand for `publish` or `message`, and `call` for one that starts a call.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Rights {
    /// What the person may do to their own messages.
    pub own: Vec<String>,
    /// What they may do to the messages of others.
    pub others: Vec<String>,
    /// What else they may do to the messages of accounts that were deactivated or deleted.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub departed: Vec<String>,
    /// What they may do to the conversation.
    pub here: Vec<String>,
}

impl ChatState {
    /// What `user` may do in a conversation that they may read.
    pub fn rights(&self, user: Index, conversation: ConversationId) -> Rights {
        let takes_part = |channel| !self.is_banned(user, channel);
        let (writes, channel, moderates, manages, is_archived) = match conversation {
            ConversationId::User(other) => {
                (self.require_reach(user, other).is_ok(), None, false, false, false)
            }
            ConversationId::Channel(channel) => {
                let (takes_part, is_archived) = (takes_part(channel), self.is_archived(channel));
                let moderates = self.may_moderate(user, channel);
                (takes_part && !is_archived, Some(channel), moderates, moderates && takes_part, is_archived)
            }
        };
        let replies =
            writes && !matches!(conversation, ConversationId::User(other) if self.is_deleted_partner(other));
        let is_poster = channel.is_none_or(|channel| self.may_post(user, channel));
        let allowed = |rights: &[(&str, bool)]| {
            let allowed = rights.iter().filter(|(_, is_allowed)| *is_allowed);
            allowed.map(|(name, _)| (*name).to_owned()).collect()
        };
        let on_message = |may_edit, may_delete| {
            allowed(&[
                ("edit", may_edit),
                ("delete", may_delete),
                ("react", writes),
                ("pin", writes && is_poster),
                ("reply", replies),
            ])
        };
        let joins_calls = self.may_join_call(user, conversation);
        let here = allowed(&[
            ("post", replies && is_poster),
            ("subject", writes && is_poster && channel.is_some()),
            ("invite", channel.is_some_and(|channel| takes_part(channel) && self.may_invite(user, channel))),
            ("remove", manages),
            ("rename", manages),
            ("archive", manages && !is_archived),
            ("unarchive", manages && is_archived),
            ("transfer", manages),
            ("delete_channel", manages),
            ("retention", manages),
            ("handle", manages),
            ("hook", manages && !is_archived),
            ("default_channel", writes && channel.is_some_and(|channel| self.may_set_default(user, channel))),
            ("call", joins_calls && is_poster),
            ("join_call", joins_calls),
        ]);
        let departed = allowed(&[("delete", self.inherits_messages(conversation))]);
        Rights { own: on_message(writes, true), others: on_message(false, moderates), departed, here }
    }
}
