//! Checks whether a stopped chat can spare one of its disks.

use std::path::{Path, PathBuf};

use papo_protocol::log::{Entry, Index};
use papo_protocol::voters::{DiskId, VoterHistory};
use papo_service::Failure;
use papo_service::stage::Stage;
use papo_store::StoppedLog;

use crate::folder;
use crate::history::History;
use crate::source::{Found, Source, walk};
use crate::texts::{absent, merge};

/// Checks that `others` can elect a coordinator, and have every entry, text and chunk that is left in `own`.
///
/// # Errors
/// With the reason, if they cannot or do not.
pub fn check_others(own: &Path, others: &[PathBuf]) -> Result<(), Failure> {
    let mut history = History::default();
    let mut sources =
        folder::open_all(&[others, &[own.to_owned()]].concat(), Index::MAX, |_| {}, &mut history)?;
    history.find(&mut sources)?;
    let is_other: Vec<_> = sources.iter().map(|source| source.folder != own).collect();
    let is_certain = |folder: &PathBuf| folder != own && history.certain.contains(folder);
    let their_end = sources.iter().filter(|source| source.folder != own).map(|source| source.reach).max();
    let disks: Vec<DiskId> =
        sources.iter().filter(|source| is_certain(&source.folder)).filter_map(Source::disk).collect();

    let mut voters = VoterHistory::default();
    let mut gap = None;
    let mut last = 0;
    let mut stage = Stage::new("checking the other folders", "entries").with_total(history.end);
    walk(&mut sources, 1, |index, found| {
        let theirs = found.iter().filter(|it| is_other[it.source]).map(|it| &it.copy);
        let Some(merged) = merge(theirs).filter(|_| index == last + 1) else { return Ok(false) };
        voters.append(&merged.entry);
        gap = last_copy(found, merged.lost.len(), own, others);
        last = index;
        stage.advance();
        Ok(gap.is_none())
    })
    .map_err(Failure::disk)?;

    let problem = if let Some(gap) = gap {
        format!("only {} has {gap}", own.display())
    } else if last < history.committed.max(their_end.unwrap_or(0)) {
        format!("no other folder has a good copy of entry {}", last + 1)
    } else if !voters.current().majority(|voter| disks.contains(&voter.disk)) {
        "the other intact folders are no majority of the voters, so they could not elect a coordinator"
            .to_owned()
    } else {
        return Ok(());
    };
    let lines: Vec<_> = [problem].into_iter().chain(history.left_out).collect();
    Err(Failure::failed(lines.join("\n  ")))
}

/// Names the part of an entry that only `own` has. `lost_by_others` is how many of its texts the others have lost.
fn last_copy(found: &[Found], lost_by_others: usize, own: &Path, others: &[PathBuf]) -> Option<String> {
    let all = merge(found.iter().map(|it| &it.copy))?;
    let Entry { index, .. } = all.entry;
    let has_chunk = |folder: &Path| StoppedLog::bytes(folder, &all.entry).is_ok();
    if lost_by_others > absent(&all.entry).len() {
        Some(format!("the text of entry {index}"))
    } else if all.entry.lacks_bytes() && !others.iter().any(|other| has_chunk(other)) && has_chunk(own) {
        Some(format!("the part of a file in entry {index}"))
    } else {
        None
    }
}
