//! How a client without a key hears the public conversations of a closed chat.
//!
//! Proxies know no sessions. So in a closed chat, they pass what is published under a public topic only to connections with a key, and to
//! those that subscribe to its *pass*: the same topic with a secret, as a private conversation has. Only members learn a pass, and it
//! changes when one of them loses access. Clients with a key, such as gateways, never notice that.

use papo_protocol::log::Index;
use papo_protocol::{ConversationId, ConversationTopic, RegistrationRule};

use crate::ChatState;

impl ChatState {
    /// The present pass of a public conversation.
    pub fn pass(&self, of: ConversationId) -> ConversationTopic {
        self.topic_set_at(of, Some(self.pass_set_at(of)))
    }

    /// While the chat admits clients without a key, passes stay as they are. So all of them change with that rule.
    fn pass_set_at(&self, of: ConversationId) -> Index {
        self.channels.passes.set_at(of).unwrap_or(0).max(self.admission().changed_at)
    }

    pub(super) fn replace_pass(&mut self, of: ConversationId, index: Index) {
        if !self.admits_keyless(RegistrationRule::Auto) {
            let before = self.pass_set_at(of);
            self.channels.passes.replace(of, before, index);
        }
    }

    /// Call it when the rule for clients without a key has changed. Those who listen with a pass are told.
    pub(crate) fn replace_all_passes(&mut self, index: Index) {
        if self.admits_keyless(RegistrationRule::Auto) {
            let channels = self.channel_names().listed().map(ConversationId::Channel);
            for of in channels.filter(|of| !self.has_private_topic(*of)).collect::<Vec<_>>() {
                let before = self.pass_set_at(of);
                self.channels.passes.replace(of, before, index);
            }
        }
        self.admission_mut().changed_at = index;
    }

    pub(super) fn remove_pass(&mut self, of: ConversationId) {
        self.channels.passes.make_public(of);
        self.channels.passes.drop_notices(of);
    }
}
