//! How a client without a key hears the public conversations of a closed chat.
//!
//! Proxies know no sessions. So in a closed chat, they pass what is published under a public topic only to connections with a key, and to
//! those that subscribe to its *pass*: the same topic with a secret, as a private conversation has. Only members learn a pass, and it
//! changes when one of them loses access. Clients with a key, such as gateways, never notice that.

use papo_protocol::log::Index;
use papo_protocol::{ConversationId, ConversationTopic, RegistrationRule};

use super::Channels;
use crate::{ChatState, accounts, channels};

/// The present pass of a public conversation.
pub fn pass(chat: &ChatState, of: ConversationId) -> ConversationTopic {
    channels::topic_set_at(chat, of, Some(pass_set_at(chat, of)))
}

/// While the chat admits clients without a key, passes stay as they are. So all of them change with that rule.
fn pass_set_at(chat: &ChatState, of: ConversationId) -> Index {
    chat.channels.passes.set_at(of).unwrap_or(0).max(chat.accounts.admission().changed_at)
}

pub(super) fn replace_pass(chat: &mut ChatState, of: ConversationId, index: Index) {
    if !accounts::admits_keyless(chat, RegistrationRule::Auto) {
        let before = pass_set_at(chat, of);
        chat.channels.passes.replace(of, before, index);
    }
}

/// Call it when the rule for clients without a key has changed. Those who listen with a pass are told.
pub(crate) fn replace_all_passes(chat: &mut ChatState, index: Index) {
    if accounts::admits_keyless(chat, RegistrationRule::Auto) {
        let channels = chat.channels.channel_names().listed().map(ConversationId::Channel);
        for of in channels.filter(|of| !chat.channels.has_private_topic(*of)).collect::<Vec<_>>() {
            let before = pass_set_at(chat, of);
            chat.channels.passes.replace(of, before, index);
        }
    }
    chat.accounts.admission_mut().changed_at = index;
}

impl Channels {
    pub(super) fn remove_pass(&mut self, of: ConversationId) {
        self.passes.make_public(of);
        self.passes.drop_notices(of);
    }
}
