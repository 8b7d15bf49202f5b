//! The parts of files that depend on this servidor: its limits, its disk and its bucket.

mod downloads;
mod gate;
mod mending;
mod plain_text;
mod settings;
mod texts;
mod upkeep;
mod uploads;
mod waits;

use std::sync::Arc;

use papo_bucket::BucketError;
use papo_core::chat::query::{PresentMessage, QueryReply};
use papo_core::chat::{ChunkAddress, FileId, FileInfo, Record};
use papo_core::clock::{Instant, Now};
use papo_core::log::Index;
use papo_core::replica::{Replica, RequestToken};
use papo_wire::reply::Answer;

pub(super) use self::downloads::{Chunk, read_chunk};
use self::gate::Gate;
pub(crate) use self::settings::FileSettings;
use self::waits::Waits;
use super::{ClientRequests, Outgoing};
use crate::bucket::{explain, is_loss};

/// Files may take this part of the servidor's memory.
const MEMORY_SHARE: u64 = 5;

/// The state of all that.
#[derive(Debug, Default)]
pub(super) struct Files {
    settings: FileSettings,
    has_bucket: bool,
    gate: Gate,
    /// The bytes of memory that the state may take for files; `None` is no limit.
    memory: Option<u64>,
    bucket_jobs: Vec<BucketJob>,
    puts: Waits,
    gets: Waits,
    upkeep: upkeep::FileDuties,
    mending: mending::Mending,
    texts: texts::FileTexts,
}

/// What the bucket is to do in a folder.
#[derive(Debug)]
pub(crate) struct BucketJob {
    pub(crate) folder: String,
    pub(crate) action: BucketAction,
    pub(crate) purpose: Purpose,
}

pub(crate) enum BucketAction {
    Put { key: [u8; 32], bytes: Arc<[u8]> },
    Get { key: [u8; 32] },
    Remove,
}

/// Omits keys and bytes.
impl std::fmt::Debug for BucketAction {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("BucketAction(..)")
    }
}

/// What waits for a [`BucketJob`].
#[derive(Clone, Copy, Debug)]
pub(crate) enum Purpose {
    Upload(RequestToken),
    Download { token: RequestToken, at: ChunkAddress },
    Sweep(FileId, Index),
    Text(RequestToken),
}

impl<B> ClientRequests<B> {
    pub(crate) fn with_files(self, settings: FileSettings, has_bucket: bool) -> Self {
        let memory = Some(papo_service::memory_limit() / MEMORY_SHARE);
        Self { files: Files { settings, has_bucket, memory, ..Files::default() }, ..self }
    }

    /// Returns the jobs to start. The result of each goes to [`ClientRequests::bucket_done`].
    pub(crate) fn take_bucket_jobs(&mut self) -> Vec<BucketJob> {
        std::mem::take(&mut self.files.bucket_jobs)
    }

    /// Continues what has waited for the bucket. `result` has the bytes that were read, or else the cause of the failure.
    pub(crate) fn bucket_done(
        &mut self,
        now: Now,
        replica: &mut Replica,
        purpose: Purpose,
        result: Result<Vec<u8>, BucketError>,
    ) -> Option<Outgoing<B>> {
        if let Err(error) = &result {
            self.bucket_failures.happened("bucket", explain(error));
        }
        match purpose {
            Purpose::Upload(token) => self.chunk_is_put(now, replica, token, result.is_ok()),
            Purpose::Download { token, at } => {
                self.files.gets.end(now.instant, token, result.as_ref().err().is_none_or(is_loss));
                self.after_read(now, replica, token, |requests, replica| {
                    requests.chunk_is_got(now, replica, token, at, result)
                })
            }
            Purpose::Text(token) => {
                match result {
                    Ok(bytes) => self.log_file_text(now, replica, token, &bytes),
                    Err(_) => self.files.texts.end_step(now.instant, token, false),
                }
                None
            }
            Purpose::Sweep(file, entry) => {
                self.swept(now, replica, (file, entry), result.is_ok());
                None
            }
        }
    }

    /// Answers the requests that wait for a silent bucket.
    pub(super) fn give_up_on_bucket(&mut self, now: Now, replica: &Replica) -> Vec<Outgoing<B>> {
        let Files { puts, gets, .. } = &self.files;
        let overdue: Vec<_> = puts.overdue(now.instant).chain(gets.overdue(now.instant)).collect();
        overdue.into_iter().filter_map(|token| self.fail_for_bucket(now, replica, token)).collect()
    }

    /// When the next chunk may be ordered or read for its text, if it only waits for that time.
    pub(crate) fn next_chunk_at(&self) -> Option<Instant> {
        self.files.gate.deadline().into_iter().chain(self.files.texts.next_step).min()
    }

    /// Makes the links of a record's files absolute.
    pub(crate) fn link(&self, record: &mut Record) {
        record.files_mut().for_each(|file| self.link_file(file));
    }

    fn link_file(&self, file: &mut FileInfo) {
        if let (Some(page), Some(url)) = (self.files.settings.page_url(), &mut file.url) {
            url.insert_str(0, page);
        }
    }

    fn complete_files(&self, message: &mut PresentMessage) {
        message.files.iter_mut().for_each(|file| self.link_file(file));
        self.mark_lost_files(message);
    }

    /// Adds what only this servidor knows: links, limits, and which files are lost.
    pub(super) fn add_file_settings(&self, answer: &mut Answer) {
        match answer {
            Answer::History(page) => page.messages.iter_mut().for_each(|it| self.link(&mut it.record)),
            Answer::Sync(page) => page.messages.iter_mut().for_each(|it| self.link(&mut it.record)),
            Answer::Read(QueryReply::MakeSetupLink(link)) => {
                link.page_url = self.files.settings.page_url().map(str::to_owned);
            }
            Answer::Read(QueryReply::Messages(page)) => {
                let messages = page.messages.iter_mut().chain(&mut page.root);
                messages.for_each(|message| self.complete_files(message));
            }
            Answer::Read(QueryReply::Search(page)) => {
                page.messages.iter_mut().for_each(|hit| self.complete_files(&mut hit.message));
            }
            Answer::Read(QueryReply::RankedSearch(ranked)) => {
                ranked.page.messages.iter_mut().for_each(|hit| self.complete_files(&mut hit.message));
            }
            Answer::Read(QueryReply::DescribeFile(state)) => self.link_file(&mut state.info),
            Answer::Read(QueryReply::Storage(storage)) => {
                let limits = self.files.settings.limits();
                storage.max_file_size = limits.file.unwrap_or_default();
                (storage.account_quota, storage.chat_quota) = (limits.account, limits.chat);
            }
            _ => {}
        }
    }
}

impl Files {
    /// Notes a write that is no chunk, to which uploads yield.
    pub(super) fn note_write(&mut self, now: Instant) {
        self.gate.note_write(now);
    }

    pub(super) fn is_idle(&self) -> bool {
        self.gate.is_empty() && self.gets.is_empty() && self.mending.downloads.is_empty()
    }
}
