//! What `papo status` says about the places of the archive, and about a chat that came from one.

use std::time::Duration;

use papo_protocol::wire::reply::{ArchiveStatus, RestoredStatus, Status};
use papo_service::span;
use papo_status::{Place, place_name};
use serde::Serialize;

#[derive(Debug, Default, Serialize)]
pub(super) struct Archiving {
    rehearsal: bool,
    restored: Option<RestoredStatus>,
    /// The worst place.
    archive: Option<ArchiveStatus>,
    pub(super) archives: Vec<Place>,
}

impl Archiving {
    pub(super) fn of(servidores: &[&Status]) -> Self {
        let furthest = servidores.iter().max_by_key(|status| status.applied);
        let archives = papo_status::places(servidores);
        Self {
            rehearsal: furthest.is_some_and(|status| status.rehearsal),
            restored: furthest.and_then(|status| status.restored.clone()),
            archive: papo_status::worst(&archives).map(|place| place.archive.clone()),
            archives,
        }
    }

    /// `commit` is the last entry of the chat. A place with a flaw is left to the list of problems.
    pub(super) fn render(&self, commit: u64) -> String {
        let mut text = String::new();
        if let Some(RestoredStatus { index, digest, until }) =
            self.restored.as_ref().filter(|_| self.rehearsal)
        {
            text += &format!(
                "\nThis chat is a rehearsal, restored up to {until} (entry {index}, digest {digest}).\n"
            );
        }
        for place in self.archives.iter().filter(|place| place.flaw.is_none()) {
            text += &format!("\n{}\n{}\n", place_name(&place.name), describe(place, commit));
        }
        text
    }
}

fn describe(place: &Place, commit: u64) -> String {
    if place.of_original {
        return "This is the archive of the original chat. A rehearsal writes nothing there.".to_owned();
    }
    let ArchiveStatus { index, behind_ms, verified, .. } = &place.archive;
    let entries = commit.saturating_sub(*index);
    let behind = span(Duration::from_millis(*behind_ms));
    format!(
        "The archive reaches entry {index}. It is {entries} entries and {behind} behind, and was last verified at {verified}."
    )
}
