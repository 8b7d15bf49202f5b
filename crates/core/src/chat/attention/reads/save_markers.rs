use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};

/// Has all read markers logged now, so that a backup holds them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SaveMarkersNow {}

impl QueryHandler for SaveMarkersNow {
    fn audience(&self) -> Audience<'_> {
        Audience::Tools
    }

    fn plan(&self, _: Asker<'_>) -> Result<Plan, Refusal> {
        Ok(Plan::AfterMarkers(QueryReply::SaveMarkersNow(Box::default())))
    }
}
