use std::fmt;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{Audience, QueryFacts, QueryHandler};

/// Stops the mails about unread messages, for somebody who has only such a mail and no session.
///
/// The code follows `#parar=` in the link. Mail programs send `POST /api/v1/stop_mail?link=CODE` (RFC 8058). A `GET` only opens
/// the web app.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct StopMail {
    /// The code in the mail's link.
    pub link: String,
}

impl StopMail {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "stop_mail";

    /// The request.
    pub fn new(link: &str) -> Self {
        Self { link: link.to_owned() }
    }
}

/// Without the code, which is a secret.
impl fmt::Debug for StopMail {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("StopMail").finish_non_exhaustive()
    }
}

impl QueryHandler for StopMail {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Anybody,
            for_people: false,
            only_reads: false,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
