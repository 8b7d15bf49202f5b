//! What the folders of the servidores allow: no empty chat may take the place of one that has existed.

use std::path::PathBuf;

use papo_protocol::voters::MAX_MEMBERS;
use papo_protocol::wire::reply::Status;
use papo_service::Failure;
use papo_store::{had_earlier_log, may_have_entries};

use super::system::servidor_name;

/// Fails if there was a chat, and no disk has it any more. The servidores would wait for it for ever.
pub(super) fn refuse_emptied(disks: &[PathBuf]) -> Result<(), Failure> {
    let Some(emptied) = disks.iter().find(|disk| had_earlier_log(disk)) else { return Ok(()) };
    if disks.iter().any(|disk| may_have_entries(disk)) {
        return Ok(());
    }
    Err(Failure::config(format!(
        "no servidor has the chat, because their logs were set aside or removed. No empty chat is started in its place.\n  \
         To undo `papo disk set-aside`, run this for each servidor: papo disk put-back --data {}\n  \
         To rescue a damaged log, or to restore an archive or a backup, see docs/troubleshooting.md#most-disks-are-lost.\n  \
         To start an empty chat, choose another --data.",
        emptied.display()
    )))
}

/// The highest number of a voter that the chat wants and does not hear; 0 for none. Its folder may have been deleted.
pub(super) fn last_missing_voter(status: &Status) -> u16 {
    let is_missing = |name: &String| {
        status.desired.contains(name)
            && status.members.iter().any(|member| member.name == *name)
            && status.name != *name
            && !status.peers.iter().any(|peer| peer.name == *name && peer.alive)
    };
    (1..=MAX_MEMBERS as u16).rev().find(|number| is_missing(&servidor_name(*number))).unwrap_or(0)
}
