//! What a person may do in a conversation, so that clients need no rules of their own.

use papo_protocol::log::Index;
use papo_protocol::{ConversationId, Rights};

use crate::ChatState;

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
