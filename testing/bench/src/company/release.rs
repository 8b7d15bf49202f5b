//! What differs between the pages of two releases. Keep it in step with `crates/web-app/page/logic`.

use std::path::Path;

use papo_kit::PlainClient;
use papo_service::Failure;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::{Bench, system};

/// The cluster version of a new chat with the programs in a folder, or with those of this build.
pub(super) fn cluster_version(bench: &Bench, programs: Option<&Path>) -> Result<u32, Failure> {
    let mut system = system::lay_out(bench, 1, &[]);
    system.comes_from(programs);
    system.start_all();
    system.wait_until_whole();
    let features = PlainClient::new(system.port("broker-1")).settle("features", &json!({}));
    u32::deserialize(&features.data["cluster_version"])
        .map_err(|error| Failure::failed(format!("`features` has a wrong answer: {error}")))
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
    ];
    let understands = json!({ "operations": operations, "events": events });
    json!({ "service": "resume", "positions": positions, "parts_above": 65_536, "understands": understands })
}
