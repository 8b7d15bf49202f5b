use papo_protocol::Refusal;
use papo_protocol::query::{QueryReply, SaveMarkersNow};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for SaveMarkersNow {
    fn plan(&self, _: Asker<'_>) -> Result<Plan, Refusal> {
        Ok(Plan::AfterMarkers(QueryReply::SaveMarkersNow(Box::default())))
    }
}
