//! What differs between the pages of two releases. Keep it in step with `crates/web-app/page/logic`.

use std::path::Path;
use std::time::Duration;

use papo_kit::PlainClient;
use papo_service::Failure;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::{Bench, system};

/// The pauses of `link.js`.
const FIRST_PAUSE: Duration = Duration::from_millis(100);
const SHORTEST_PAUSE: Duration = Duration::from_millis(300);
const LONGEST_PAUSE: Duration = Duration::from_secs(10);

/// The answer of a new chat to `features`.
#[derive(Clone, Copy, Deserialize)]
pub(super) struct Release {
    pub(super) cluster_version: u32,
}

impl Release {
    /// Asks the programs in a folder, or those of this build.
    pub(super) fn of(bench: &Bench, programs: Option<&Path>) -> Result<Self, Failure> {
        let mut system = system::lay_out(bench, 1, &[]);
        system.comes_from(programs);
        system.start_all();
        system.wait_until_whole();
        let features = PlainClient::new(system.port("broker-1")).settle("features", &json!({}));
        Self::deserialize(&features.data)
            .map_err(|error| Failure::failed(format!("`features` has a wrong answer: {error}")))
    }

    /// Whether its page has `renewals.js`, as it does after 0.5.0.
    pub(super) const fn has_renewals(self) -> bool {
        self.cluster_version > 5
    }

    /// How long its page waits for the next connection, after so many attempts in a row have failed.
    pub(super) fn pause(self, failures: u32) -> Duration {
        let Some(doublings) = failures.checked_sub(self.has_renewals().into()) else {
            return FIRST_PAUSE.mul_f64(fastrand::f64());
        };
        LONGEST_PAUSE.min(SHORTEST_PAUSE * (1 << doublings.min(10))).mul_f64(0.5 + fastrand::f64() / 2.0)
    }
}

/// The first request of a connection.
pub(super) fn resume(positions: Option<&str>) -> Value {
    let operations = [
        "publish",
        "message",
        "delete",
        "edit",
        "react",
        "pin",
        "detach",
        "upload",
        "subject",
        "invite",
        "remove",
        "rename",
        "archive",
        "unarchive",
        "transfer",
        "retention",
        "announcements",
        "controls",
        "add_preview",
        "remove_preview",
        "make_public",
    ];
    let events = [
        "restored",
        "tree",
        "read",
        "typing",
        "presence",
        "member_joined",
        "member_left",
        "person",
        "preferences_changed",
        "expired",
        "changed",
        "marks_changed",
        "emoji_changed",
        "team_changed",
        "interaction",
        "ephemeral",
        "scheduled_changed",
        "assistant_status",
        "assistant_prompts",
        "view",
        "call_changed",
        "call_ended",
    ];
    let understands = json!({ "operations": operations, "events": events });
    json!({ "service": "resume", "positions": positions, "parts_above": 65_536, "understands": understands })
}
