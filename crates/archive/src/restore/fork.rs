//! The entries that follow the archived ones, and make the copy independent of its original.
//!
//! Every restore begins as a rehearsal, because no program can know whether the original is dead. A command ends it, not a setting,
//! because people copy their settings when they try a restore. The copy keeps the cluster's id, so that clients continue.

use std::path::Path;

use papo_protocol::clock::WallTime;
use papo_protocol::log::{
    Blob, ClusterId, DiskWrite, Entry, Epoch, NameRef, Payload, Salt, SaltedPlaintext, Vote,
};
use papo_protocol::operation::UploadChunk;
use papo_protocol::voters::Voter;
use papo_protocol::{ForkStep, OLDEST_SERVED_VERSION};

use super::disk::Disk;
use super::uploads::{FilesBucket, Uploads};
use super::{Count, Progress, Replay, Sink, Step};
use crate::{Error, PARALLEL, random};

/// The original may have held elections that were not archived. A disk of it that turns up must not take the copy's entries for
/// its own.
const SKIPPED_EPOCHS: Epoch = 1000;

/// Where a chat is restored to.
pub struct Target<'a> {
    /// A new data directory.
    pub dir: &'a Path,
    /// The members of the restored chat. The directory becomes the disk of the first.
    pub voters: &'a [Voter],
    /// Takes the files that the original had in its bucket. Without one, the disk does.
    pub bucket: Option<&'a FilesBucket>,
    /// The present time.
    pub now: WallTime,
}

pub(super) fn fork(
    replay: &mut Replay<'_>,
    disk: &mut Disk,
    target: &Target<'_>,
    history: ClusterId,
    mut uploads: Option<Uploads<'_>>,
    progress: Progress<'_>,
) -> Result<(), Error> {
    let (epoch, until) = (replay.head.last.epoch + SKIPPED_EPOCHS, disk.chat().time());
    let append = |disk: &mut Disk, payload| {
        let (index, lamport, time) =
            (disk.chat().last_applied() + 1, disk.chat().lamport().tick(), target.now.max(until));
        let (author, is_authenticated, request_id) = (NameRef::NONE, false, None);
        disk.append(Entry { index, epoch, lamport, time, author, is_authenticated, request_id, payload })
            .map(drop)
    };
    // It comes first, so that an archiver is never given one of these entries by a servidor that knows of no rehearsal.
    append(disk, Payload::Fork(ForkStep::Begin { history, until }))?;
    if disk.chat().cluster.cluster_version() < OLDEST_SERVED_VERSION {
        append(disk, Payload::RaiseClusterVersion(OLDEST_SERVED_VERSION))?;
    }
    disk.flush()?;
    let in_bucket = disk.chat().files.chunks_in_bucket();
    let mut count = Count { done: 0, total: in_bucket.len() as u64 };
    for some in in_bucket.chunks(PARALLEL) {
        progress(Step::Files, count);
        let mut entries = some.iter().map(|index| disk.entry(*index)).collect::<Result<Vec<_>, _>>()?;
        if let Some(uploads) = &mut uploads {
            entries.retain(|entry| !uploads.reuse(disk.chat(), entry));
            replay.load_chunks(entries.iter_mut())?;
            uploads.put(disk.chat(), &entries)?;
        } else {
            replay.load_chunks(entries.iter_mut())?;
            for chunk in entries.iter().filter_map(Entry::chunk) {
                if let Some(bytes) = &chunk.data {
                    append(disk, moved_to_disks(chunk, bytes))?;
                } else {
                    let lost = UploadChunk::lost(chunk.file, chunk.offset, chunk.len, chunk.last);
                    append(disk, Payload::Fork(ForkStep::MoveToDisks(Box::new(lost.into()))))?;
                }
            }
            disk.store_chunks()?;
        }
        count.done += some.len() as u64;
        progress(Step::Files, count);
    }
    if let Some(uploads) = uploads {
        uploads.remove_leftovers()?;
    }
    for lost in replay.lost_files(disk.chat())? {
        append(disk, Payload::Fork(ForkStep::DropFile(lost)))?;
    }
    disk.submit(DiskWrite::Vote(Vote { epoch, candidate: target.voters[0].id.name.clone() }));
    // It comes last, so that a servidor which learns this log cannot coordinate before it has all of it.
    append(disk, Payload::ReplaceVoters(target.voters.to_vec()))
}

fn moved_to_disks(chunk: &UploadChunk, bytes: &Blob) -> Payload {
    let salt = Salt((u128::from(random()) << 64 | u128::from(random())).to_le_bytes());
    let seal = SaltedPlaintext { salt, text: bytes.digest().into() }.into();
    Payload::Fork(ForkStep::MoveToDisks(Box::new(
        UploadChunk { in_bucket: false, seal, ..chunk.clone() }.into(),
    )))
}
