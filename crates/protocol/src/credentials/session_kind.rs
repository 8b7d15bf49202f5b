//! How a session began. Its id says so, because that is signed, outlasts renewals, and is kept by push subscriptions.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The bits of an id that stay random.
const RANDOM_BITS: u32 = 40;
const PAGE_TAG: u64 = 0x50_4147;
const SIGN_ON_TAG: u64 = 0x53_534f;

/// How a session began.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum SessionKind {
    /// With the login of a program, or in an unknown way. Tokens count too.
    Program,
    /// With a password in the web app.
    Page,
    /// At the provider of single sign-on.
    SignOn,
}

impl SessionKind {
    /// The id for a new session of this kind.
    pub const fn id(self, random: u64) -> u64 {
        let tag = match self {
            Self::Program => return random,
            Self::Page => PAGE_TAG,
            Self::SignOn => SIGN_ON_TAG,
        };
        (tag << RANDOM_BITS) | (random % (1 << RANDOM_BITS))
    }

    /// The kind of the session with that id.
    pub const fn of(id: u64) -> Self {
        match id >> RANDOM_BITS {
            PAGE_TAG => Self::Page,
            SIGN_ON_TAG => Self::SignOn,
            _ => Self::Program,
        }
    }
}
