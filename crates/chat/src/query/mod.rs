//! How a read is answered: its [`QueryRule`].

mod plan;

use papo_protocol::query::Query;
use papo_protocol::{Refusal, match_query};

pub use self::plan::{Asker, Finish, Plan, SearchRead, SyncTopics, TableRead};

/// Leads from a query to its rule.
pub trait WithQueryRule {
    /// Its rule.
    fn rule(&self) -> &dyn QueryRule;
}

impl WithQueryRule for Query {
    fn rule(&self) -> &dyn QueryRule {
        match_query!(self, query => query)
    }
}

/// Answers one kind of query from the state of the chat.
pub trait QueryRule {
    /// Decides how it is answered.
    ///
    /// # Errors
    /// The reason for the refusal. What the asker may not see is refused as if it did not exist.
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal>;
}
