use papo_protocol::Refusal;
use papo_protocol::operation::SaveMarkers;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;

impl Rule for SaveMarkers {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        for marker in &self.markers {
            let Some(conversation) = marker.conversation() else { continue };
            let (thread, upto) = (marker.thread.map(|root| root.min(context.index)), marker.upto);
            let users = marker.users.iter().map(|user| user.id(0));
            for user in users.filter(|user| *user != 0 && upto < context.index) {
                chat.note(Change::Read { user, conversation, thread, upto });
            }
        }
        Ok(())
    }
}

impl NoConsequences for SaveMarkers {}
