use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::Totp;
use crate::log::Salt;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Describes the asker's second factor, or proposes a secret for one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SecondFactor {}

/// The state of a second factor.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SecondFactorState {
    /// Whether it is on.
    pub enabled: bool,
    /// Whether the chat requires one of everybody with a password.
    pub required: bool,
    /// Whether the asker has a password for it to protect.
    pub available: bool,
    /// How many recovery codes are unused.
    pub recovery_codes_left: u32,
    /// While it is off: a new secret for `enable_second_factor`, in Base32.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub secret: Option<String>,
    /// The same as an `otpauth:` address, which apps read from a QR code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub uri: Option<String>,
}

impl QueryHandler for SecondFactor {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: false,
            is_live: false,
            compares_timestamps: false,
        }
    }
}

impl SecondFactorState {
    /// Adds a new secret, if one can be used. The servidor calls this, because a query draws nothing.
    pub fn propose(&mut self, account: &str, Salt(random): Salt) {
        let totp = Totp::new(&blake3::derive_key("papo second factor", &random)[..20]);
        (self.secret, self.uri) =
            totp.filter(|_| self.available && !self.enabled).map(|it| (it.secret(), it.uri(account))).unzip();
    }
}
