use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{NameKind, NameRef};
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells what deactivating an account would pass on or end. For administrators and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Departure {
    /// The account.
    pub person: NameRef,
}

/// What passes on or ends with an account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Handover {
    /// The channels that it owns.
    pub channels: Vec<PassedChannel>,
    /// How many more it owns that the asker cannot see.
    pub hidden_channels: u64,
    /// The hooks that it has made, or that are in its channels. They go on posting.
    pub hooks: Vec<PassedHook>,
    /// Its bots, which pass to the administrators.
    pub bots: Vec<String>,
    /// How many tokens of its own end.
    pub tokens: u64,
    /// The bots that lose a token which it has made.
    pub bot_tokens: Vec<String>,
    /// How many invitation links end, because it has made or used them.
    pub invitation_links: u64,
}

/// A channel and its next owner.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PassedChannel {
    /// Its present name.
    pub channel: String,
    /// The heir; the administrators if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// Whether it is private and has no heir, so that administrators can only delete it.
    pub abandoned: bool,
}

/// A hook, and who can revoke it afterwards.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PassedHook {
    /// Its name.
    pub name: String,
    /// The present name of its channel.
    pub channel: String,
    /// The owner of that; the administrators if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
}

impl QueryHandler for Departure {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        vec![(NameKind::User, &mut self.person)]
    }
}
