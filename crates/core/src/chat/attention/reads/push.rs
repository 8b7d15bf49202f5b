use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{Refusal, Subscription};

/// After this time a browser is asked to subscribe again. More often would fill the log, and much less often would let it expire.
const RENEWAL: Duration = Duration::from_hours(7 * 24);

/// Tells what a browser needs to subscribe to Web Push, and whether it has to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PushStatus {
    /// The endpoint that the browser has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub endpoint: Option<String>,
}

/// The state of Web Push.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PushInfo {
    /// The public VAPID key, in base64url. The servidor adds it if it sends pushes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
    /// Whether the endpoint is stored for the asker, and needs no renewal yet.
    pub subscribed: bool,
}

impl QueryHandler for PushStatus {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for PushStatus {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (user, stored) = (asker.user()?, &asker.chat.attention.subscriptions.by_id);
        let stored = self.endpoint.as_deref().and_then(|endpoint| stored.get(&Subscription::id_of(endpoint)));
        let subscribed =
            stored.is_some_and(|it| it.user == user && asker.time < it.since.plus(RENEWAL).min(it.until));
        Ok(Plan::Reply(QueryReply::PushStatus(Box::new(PushInfo { key: None, subscribed }))))
    }
}
