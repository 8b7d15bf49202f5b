use papo_protocol::Refusal;
use papo_protocol::query::{LeaveCall, QueryReply};

use crate::query::{Asker, Plan, QueryRule};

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
