use schemars::JsonSchema;

use super::extensions::message_encoding;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameKind, NameRef, Text};
use crate::operation::{
    ConversationRef, Extensions, Field, Mentions, MentionsAll, OperationFacts, OperationHandler, Requester,
};

/// Sends a message to a channel.
///
/// The reply has its `index` and its `link`. Only a much later retry may lack the link. `uncalled` lists up to ten mentions that
/// notified nobody. If one has a `user`, send `invite` and then `mention` to notify that person. `silenced` lists those who are
/// not notified at this hour.
#[derive(Clone, Debug, PartialEq, Eq, Hash, JsonSchema)]
pub struct SendToChannel {
    /// Must exist and be visible to the author.
    pub channel: NameRef,
    /// The text. With `files` it may be left out.
    #[schemars(with = "Option<Text>")]
    pub message: Text,
    /// The optional keys.
    #[schemars(flatten)]
    pub extensions: Extensions,
}

message_encoding!(SendToChannel, channel);

impl OperationHandler for SendToChannel {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Named,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn adjust(&self, facts: &mut OperationFacts) {
        facts.requester = self.extensions.requester();
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let fields = [
            Field::ExistingName(NameKind::Channel, "channel", &mut self.channel),
            Field::Text("message", &mut self.message),
        ];
        fields.into_iter().chain(self.extensions.mentions.fields_mut()).collect()
    }

    fn text(&self) -> Option<&Text> {
        Some(&self.message)
    }

    fn mentions_mut(&mut self) -> Option<(&Text, &mut Mentions, &mut MentionsAll)> {
        Some((&self.message, &mut self.extensions.mentions, &mut self.extensions.mentions_all))
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        Some(ConversationRef::Channel(&self.channel))
    }

    fn target_entry(&self) -> Option<Index> {
        self.extensions.reply_to
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        self.extensions.reply_to.iter_mut().collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().yields_to(ConflictKey::BulkDeletion.of_user(author))
    }
}
