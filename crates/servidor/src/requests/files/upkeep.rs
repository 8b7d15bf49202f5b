//! The writes about files that a servidor makes by itself: the room on its disk, expired uploads, and the bucket's sweep.

use std::time::Duration;

use papo_core::chat::{CHUNK_BYTES, ChatState, FileId, FileUpkeep};
use papo_core::clock::{Instant, Now, WallTime};
use papo_core::log::{Index, Payload};
use papo_core::replica::{Replica, RequestToken};
use papo_store::DiskUsage;

use super::{BucketAction, BucketJob, Purpose};
use crate::requests::ClientRequests;

/// How often uploads are checked for expiry, and the pause after an expiry or a room was submitted.
const INTERVAL: Duration = Duration::from_secs(1);
/// The pause after the bucket has failed.
const BUCKET_PAUSE: Duration = Duration::from_secs(5);
/// How many files are swept at a time.
const SWEEPS: usize = 4;
/// The room is told again when it has changed by this part of the reserve.
const TOLERANCE: u64 = 8;

#[derive(Debug, Default)]
pub(super) struct FileDuties {
    /// The last measurement of the disk, and the bytes of files that it had then.
    measured: Option<(DiskUsage, u64)>,
    /// The writes that are on their way.
    telling_room: Option<RequestToken>,
    expiring: Option<RequestToken>,
    /// The files that are being swept, each with the write that tells so once the bucket has answered.
    sweeping: Vec<((FileId, Index), Option<RequestToken>)>,
    /// The log's time at an earlier instant. It measures the age of uploads that a wrong clock has dated in the future.
    mark: Option<(Instant, WallTime)>,
    next_room: Instant,
    next_expiry: Instant,
    next_sweep: Instant,
}

impl<B> ClientRequests<B> {
    /// The total size of the files for which this disk has room; `None` if it was never measured.
    pub(crate) fn own_room(&mut self, chat: &ChatState) -> Option<u64> {
        let (disk, measured) = (self.about.disk.last()?, &mut self.files.upkeep.measured);
        measured.take_if(|(known, _)| *known != disk);
        let (_, written) = measured.get_or_insert((disk, chat.file_usage().written));
        let by_bytes = (*written + disk.free).saturating_sub(self.files.settings.reserve(disk));
        // Each chunk is a file on the disk, however small it is.
        Some(by_bytes.min(disk.spare_files.saturating_mul(CHUNK_BYTES as u64).saturating_add(*written)))
    }

    pub(in crate::requests) fn keep_up_files(&mut self, now: Now, replica: &mut Replica) {
        self.tell_room(now, replica);
        self.keep_up_file_texts(now, replica);
        if replica.coordinates() {
            self.expire_uploads(now, replica);
            self.sweep(now, replica.chat());
        }
    }

    /// A chat without files gets no such entries. One that has told of too little room must tell again even so.
    fn tell_room(&mut self, now: Now, replica: &mut Replica) {
        let chat = replica.chat();
        // In every turn, or what is uploaded between a measurement and its first use would count as room.
        let Some((bytes, disk)) = self.own_room(chat).zip(self.about.disk.last()) else { return };
        let (name, duties) = (&replica.me().name, &self.files.upkeep);
        let told = chat.room_of(name);
        let is_due = duties.telling_room.is_none() && now.instant >= duties.next_room;
        if !is_due || told.is_none() && chat.file_usage().on_disks == 0 {
            return;
        }
        let tolerance =
            (self.files.settings.reserve(disk) / TOLERANCE).max(bytes / 100).clamp(1 << 20, 1 << 30);
        if told.is_none_or(|told| told.abs_diff(bytes) > tolerance) {
            let room = Payload::Files(FileUpkeep::Room { name: name.clone(), bytes });
            self.files.upkeep.telling_room = Some(self.submit(now, replica, None, room));
        }
    }

    fn expire_uploads(&mut self, now: Now, replica: &mut Replica) {
        let duties = &mut self.files.upkeep;
        if duties.expiring.is_some() || now.instant < duties.next_expiry {
            return;
        }
        duties.next_expiry = now.instant + INTERVAL;
        let expiry = i64::try_from(self.files.settings.upload_expiry.as_nanos()).unwrap_or(i64::MAX);
        let before = replica.chat().timestamp_before(replica.erasing_time(now).shifted(-expiry));
        let old_mark = duties.mark.take_if(|(at, _)| *at + self.files.settings.upload_expiry <= now.instant);
        duties.mark.get_or_insert((now.instant, replica.chat().time().shifted(1)));
        let before = old_mark.map_or(before, |(_, timestamp)| before.max(timestamp));
        if replica.chat().has_upload_idle_since(before) {
            let expire = Payload::Files(FileUpkeep::Expire(before));
            self.files.upkeep.expiring = Some(self.submit(now, replica, None, expire));
        }
    }

    fn sweep(&mut self, now: Now, chat: &ChatState) {
        let duties = &mut self.files.upkeep;
        if !self.files.has_bucket || now.instant < duties.next_sweep {
            return;
        }
        for (ended @ (file, entry), folder) in chat.unswept_files().take(SWEEPS) {
            // An object that arrives after the sweep would stay for ever.
            let is_arriving = self.files.puts.has(file);
            if !is_arriving && duties.sweeping.iter().all(|(sweeping, _)| *sweeping != ended) {
                duties.sweeping.push((ended, None));
                let (action, purpose) = (BucketAction::Remove, Purpose::Sweep(file, entry));
                self.files.bucket_jobs.push(BucketJob { folder, action, purpose });
            }
        }
    }

    pub(super) fn swept(&mut self, now: Now, replica: &mut Replica, ended: (FileId, Index), is_ok: bool) {
        self.files.upkeep.sweeping.retain(|(sweeping, _)| *sweeping != ended);
        if is_ok {
            let token = self.submit(now, replica, None, Payload::Files(FileUpkeep::Swept(ended.0, ended.1)));
            self.files.upkeep.sweeping.push((ended, Some(token)));
        } else {
            self.files.upkeep.next_sweep = now.instant + BUCKET_PAUSE;
        }
    }

    /// Notes that the core has answered a write, which may be one of these. What has failed is found again.
    pub(in crate::requests) fn file_write_decided(&mut self, now: Now, token: RequestToken, is_done: bool) {
        self.files.texts.end_step(now.instant, token, is_done);
        let duties = &mut self.files.upkeep;
        duties.expiring.take_if(|expiring| *expiring == token);
        if duties.telling_room.take_if(|telling| *telling == token).is_some() {
            duties.next_room = now.instant + INTERVAL;
        }
        if duties.sweeping.extract_if(.., |(_, write)| *write == Some(token)).count() > 0 && !is_done {
            duties.next_sweep = now.instant + BUCKET_PAUSE;
        }
    }
}
