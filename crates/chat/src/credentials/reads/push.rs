use std::time::Duration;

use papo_protocol::query::{PushInfo, PushStatus, QueryReply};
use papo_protocol::{Refusal, Subscription};

use crate::query::{Asker, Plan, QueryRule};

/// After this time a browser is asked to subscribe again. More often would fill the log, and much less often would let it expire.
const RENEWAL: Duration = Duration::from_hours(7 * 24);

impl QueryRule for PushStatus {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (user, stored) = (asker.user()?, &asker.chat.credentials.subscriptions.by_id);
        let stored = self.endpoint.as_deref().and_then(|endpoint| stored.get(&Subscription::id_of(endpoint)));
        let subscribed = stored.is_some_and(|it| {
            it.user == user
                && self.asker.is_none_or(|session| session.id == it.session_id)
                && asker.time < it.since.plus(RENEWAL).min(it.reads_until)
        });
        Ok(Plan::Reply(QueryReply::PushStatus(Box::new(PushInfo { key: None, subscribed }))))
    }
}
