use papo_protocol::Refusal;
use papo_protocol::operation::RecordArchive;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for RecordArchive {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        // The places of a backup hold another log.
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        chat.administration.places.record(&self.place, context.index)
    }
}

impl NoConsequences for RecordArchive {}
