use papo_protocol::Refusal;
use papo_protocol::operation::Withdraw;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for Withdraw {
    fn apply(&self, _: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)
    }
}

impl NoConsequences for Withdraw {}
