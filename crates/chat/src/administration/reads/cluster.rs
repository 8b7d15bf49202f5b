use papo_protocol::Refusal;
use papo_protocol::query::{ClusterHealth, QueryReply};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for ClusterHealth {
    /// The state knows nothing of the other servidores, so the servidor fills the report.
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        asker.administrator()?;
        Ok(Plan::Reply(QueryReply::ClusterHealth(Box::default())))
    }
}
