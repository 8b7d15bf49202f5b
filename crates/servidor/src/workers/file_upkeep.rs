//! The writes about files that a servidor makes by itself: the room on its disk, expired uploads, and the bucket's sweep.

use std::time::Duration;

use papo_chat::replica::RequestToken;
use papo_chat::{ChatState, files};
use papo_protocol::clock::{Instant, Now, WallTime};
use papo_protocol::log::{Index, Payload};
use papo_protocol::{FileId, FileUpkeep};

use crate::storage::{BucketAction, BucketJob, Purpose, Storage};
use crate::submitter::Context;

/// How often uploads are checked for expiry, and the pause after an expiry or a room was submitted.
const INTERVAL: Duration = Duration::from_secs(1);
/// The pause after the bucket has failed.
const BUCKET_PAUSE: Duration = Duration::from_secs(5);
/// How many files are swept at a time.
const SWEEPS: usize = 4;
/// The room is told again when it has changed by this part of the reserve.
const TOLERANCE: u64 = 8;

#[derive(Debug, Default)]
pub(crate) struct FileUpkeeper {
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

impl FileUpkeeper {
    pub(super) fn keep_up_as_coordinator(&mut self, cx: &mut Context<'_>, storage: &mut Storage) {
        self.expire_uploads(cx, storage.settings.upload_expiry);
        self.sweep(cx.now, cx.replica.chat(), storage);
    }

    /// A chat without files gets no such entries. One that has told of too little room must tell again even so.
    pub(super) fn tell_room(&mut self, cx: &mut Context<'_>, storage: &mut Storage) {
        let chat = cx.replica.chat();
        // In every turn, or what is uploaded between a measurement and its first use would count as room.
        let Some((bytes, disk)) = storage.own_room(chat).zip(storage.disk.last()) else { return };
        let name = &cx.replica.me().name;
        let told = chat.files.room_of(name);
        let is_due = self.telling_room.is_none() && cx.now.instant >= self.next_room;
        if !is_due || told.is_none() && chat.files.file_usage().on_disks == 0 {
            return;
        }
        let tolerance = (storage.settings.reserve(disk) / TOLERANCE).max(bytes / 100).clamp(1 << 20, 1 << 30);
        if told.is_none_or(|told| told.abs_diff(bytes) > tolerance) {
            let room = Payload::Files(FileUpkeep::Room { name: name.clone(), bytes });
            self.telling_room = Some(cx.write(None, room));
        }
    }

    fn expire_uploads(&mut self, cx: &mut Context<'_>, lifetime: Duration) {
        if self.expiring.is_some() || cx.now.instant < self.next_expiry {
            return;
        }
        self.next_expiry = cx.now.instant + INTERVAL;
        let expiry = i64::try_from(lifetime.as_nanos()).unwrap_or(i64::MAX);
        let before =
            cx.replica.chat().timekeeping.timestamp_before(cx.replica.erasing_time(cx.now).shifted(-expiry));
        let old_mark = self.mark.take_if(|(at, _)| *at + lifetime <= cx.now.instant);
        self.mark.get_or_insert((cx.now.instant, cx.replica.chat().time().shifted(1)));
        let before = old_mark.map_or(before, |(_, timestamp)| before.max(timestamp));
        if cx.replica.chat().files.has_upload_idle_since(before) {
            let expire = Payload::Files(FileUpkeep::Expire(before));
            self.expiring = Some(cx.write(None, expire));
        }
    }

    fn sweep(&mut self, now: Now, chat: &ChatState, storage: &mut Storage) {
        if !storage.has_bucket || now.instant < self.next_sweep {
            return;
        }
        for (ended @ (file, entry), folder) in files::unswept_files(chat).take(SWEEPS) {
            // An object that arrives after the sweep would stay for ever.
            let is_arriving = storage.puts.has(file);
            if !is_arriving && self.sweeping.iter().all(|(sweeping, _)| *sweeping != ended) {
                self.sweeping.push((ended, None));
                let (action, purpose) = (BucketAction::Remove, Purpose::Sweep(file, entry));
                storage.bucket_jobs.push(BucketJob { folder, action, purpose });
            }
        }
    }

    pub(crate) fn swept(&mut self, cx: &mut Context<'_>, ended: (FileId, Index), is_ok: bool) {
        self.sweeping.retain(|(sweeping, _)| *sweeping != ended);
        if is_ok {
            let token = cx.write(None, Payload::Files(FileUpkeep::Swept(ended.0, ended.1)));
            self.sweeping.push((ended, Some(token)));
        } else {
            self.next_sweep = cx.now.instant + BUCKET_PAUSE;
        }
    }

    /// Notes that the core has answered a write, which may be one of these. What has failed is found again.
    pub(super) fn decided(&mut self, now: Now, token: RequestToken, is_done: bool) {
        self.expiring.take_if(|expiring| *expiring == token);
        if self.telling_room.take_if(|telling| *telling == token).is_some() {
            self.next_room = now.instant + INTERVAL;
        }
        if self.sweeping.extract_if(.., |(_, write)| *write == Some(token)).count() > 0 && !is_done {
            self.next_sweep = now.instant + BUCKET_PAUSE;
        }
    }
}
