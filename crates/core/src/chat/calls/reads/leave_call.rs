use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::log::Index;

/// Says that the asker has hung up, or declines a call that rings. An empty call ends as soon as everybody has said so.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LeaveCall {
    /// The index of the call's message. A call that has ended is no error.
    pub call: Index,
}

impl QueryHandler for LeaveCall {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: false,
            is_live: true,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for LeaveCall {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        // Somebody who has lost access says goodbye too. A stranger's goodbye changes nothing, and the reply reveals nothing.
        if let Some(call) = asker.chat.calls.running.get(&self.call) {
            asker
                .live
                .change(|live| live.calls.attendance(self.call).leave(user, user == call.starter, asker.now));
        }
        Ok(Plan::Reply(QueryReply::LeaveCall(Box::default())))
    }
}
