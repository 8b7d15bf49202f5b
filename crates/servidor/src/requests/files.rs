//! Uploads and downloads, and what this servidor adds to answers that name files.

mod downloads;
mod gate;
mod repair;
mod uploads;

use papo_bucket::BucketError;
use papo_chat::replica::Replica;
use papo_protocol::clock::{Instant, Now};
use papo_protocol::query::{PresentMessage, QueryReply};
use papo_protocol::wire::reply::Answer;
use papo_protocol::{FileInfo, Record};

use self::gate::Gate;
use self::repair::HeldDownload;
use super::{ClientRequests, Outgoing};
use crate::bucket::{explain, is_loss};
use crate::storage::{FileSettings, Purpose, Storage};

/// Files may take this part of the servidor's memory.
const MEMORY_SHARE: u64 = 5;

/// The uploads and downloads that wait.
#[derive(Debug, Default)]
pub(super) struct Transfers {
    gate: Gate,
    held_downloads: Vec<HeldDownload>,
    /// The bytes of memory that the state may take for files; `None` is no limit.
    memory: Option<u64>,
}

impl<B> ClientRequests<B> {
    pub(crate) fn with_files(mut self, settings: FileSettings, has_bucket: bool) -> Self {
        self.storage.settings = settings;
        self.storage.has_bucket = has_bucket;
        self.transfers.memory = Some(papo_service::memory_limit() / MEMORY_SHARE);
        self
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
            self.storage.bucket_failures.happened("bucket", explain(error));
        }
        match purpose {
            Purpose::Upload(token) => self.chunk_is_put(now, replica, token, result.is_ok()),
            Purpose::Download { token, at } => {
                self.storage.gets.end(now.instant, token, result.as_ref().err().is_none_or(is_loss));
                self.after_read(now, replica, token, |requests, replica| {
                    requests.chunk_is_got(now, replica, token, at, result)
                })
            }
            Purpose::Text(token) => {
                self.workers.file_texts.got(&mut self.submitter.at(now, replica), token, result.ok());
                None
            }
            Purpose::Sweep(file, entry) => {
                self.workers.file_upkeep.swept(
                    &mut self.submitter.at(now, replica),
                    (file, entry),
                    result.is_ok(),
                );
                None
            }
        }
    }

    /// Answers the requests that wait for a silent bucket.
    pub(super) fn give_up_on_bucket(&mut self, now: Now, replica: &Replica) -> Vec<Outgoing<B>> {
        let Storage { puts, gets, .. } = &self.storage;
        let overdue: Vec<_> = puts.overdue(now.instant).chain(gets.overdue(now.instant)).collect();
        overdue.into_iter().filter_map(|token| self.fail_for_bucket(now, replica, token)).collect()
    }

    /// When the next chunk may be ordered or read for its text, if it only waits for that time.
    pub(crate) fn next_chunk_at(&self) -> Option<Instant> {
        self.transfers.gate.deadline().into_iter().chain(self.workers.file_texts.next_step()).min()
    }

    /// Makes the links of a record's files absolute.
    pub(crate) fn link(&self, record: &mut Record) {
        record.files_mut().for_each(|file| self.link_file(file));
    }

    fn link_file(&self, file: &mut FileInfo) {
        if let (Some(page), Some(url)) = (self.storage.settings.page_url(), &mut file.url) {
            url.insert_str(0, page);
        }
    }

    fn complete_files(&self, message: &mut PresentMessage) {
        message.files.iter_mut().for_each(|file| self.link_file(file));
        self.workers.repair.mark_lost_files(message);
    }

    /// Adds what only this servidor knows: links, limits, and which files are lost.
    pub(super) fn add_file_settings(&self, answer: &mut Answer) {
        match answer {
            Answer::History(page) => page.messages.iter_mut().for_each(|it| self.link(&mut it.record)),
            Answer::Sync(page) => page.messages.iter_mut().for_each(|it| self.link(&mut it.record)),
            Answer::Read(QueryReply::MakeSetupLink(link)) => {
                link.page_url = self.storage.settings.page_url().map(str::to_owned);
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
                let limits = self.storage.settings.limits();
                storage.max_file_size = limits.file.unwrap_or_default();
                (storage.account_quota, storage.chat_quota) = (limits.account, limits.chat);
            }
            _ => {}
        }
    }
}

impl Transfers {
    /// Notes a write that is no chunk, to which uploads yield.
    pub(super) fn note_write(&mut self, now: Instant) {
        self.gate.note_write(now);
    }

    pub(super) fn is_idle(&self) -> bool {
        self.gate.is_empty() && self.held_downloads.is_empty()
    }
}
