//! Answers the requests with which a backup or another export is written.

use std::panic::AssertUnwindSafe;
use std::path::PathBuf;
use std::sync::mpsc;
use std::time::Duration;

use papo_bucket::{Bucket, BucketError};
use papo_chat::query::{self, Asker, WithQueryRule};
use papo_chat::{ChatState, ChunkAddress, Live, Supplements, files};
use papo_import::Chat;
use papo_protocol::clock::Instant;
use papo_protocol::log::{Entry, ErasableData, Index};
use papo_protocol::query::{FilePart, Query, QueryReply};
use papo_protocol::wire::reply::{Answer, ExportPage, Failure as Refused, Reply};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{FileId, Refusal};
use papo_service::{Failure, contain_panic};
use papo_store::{RecordsQuery, ScratchLog, StoppedLog};

use crate::attempts;
use crate::replay::{Plan, Replay};
use crate::report::{Cause, Report};
use crate::source::Source;

/// How far a rescue goes.
#[derive(Clone, Copy, Debug)]
pub struct Options {
    /// The first entry that is left out.
    pub stop_before: Option<Index>,
    /// Whether it goes on after an entry that no folder has.
    pub skips_lost: bool,
    /// An entry that is not applied within this time ends the replay.
    pub patience: Duration,
}

/// The chat on some disks. No servidor can start there until this is dropped.
pub struct RescuedChat {
    state: ChatState,
    copy: ScratchLog,
    /// Where chunks are looked for. Their hashes show whether they are right, so a folder needs no readable log.
    folders: Vec<PathBuf>,
    _locks: Vec<Source>,
    bucket: Option<Bucket>,
    report: Report,
}

impl RescuedChat {
    /// Replays the log in the folders of servidores.
    ///
    /// # Errors
    /// If not even the first entry can be read, the folders hold different histories, or there is no room for the temporary file.
    pub fn open(folders: Vec<PathBuf>, options: Options, bucket: Option<Bucket>) -> Result<Self, Failure> {
        let Options { stop_before, skips_lost, patience } = options;
        let stop = stop_before.map(|index| (index, Cause::Asked));
        let plan = Plan { folders, stop, skips_lost, adds_deletions: true, apply: ChatState::apply };
        Self::replay(plan, patience, bucket)
    }

    pub(crate) fn replay(
        mut plan: Plan,
        patience: Duration,
        bucket: Option<Bucket>,
    ) -> Result<Self, Failure> {
        plan.folders.sort();
        let (Replay { state, copy, report, plan, .. }, sources) = attempts::replay(plan, patience)?;
        Ok(Self { state, copy, folders: plan.folders, _locks: sources, bucket, report })
    }

    /// What the backup lacks. Lost files are known only after it is written.
    pub fn into_report(self) -> Report {
        self.report
    }

    fn answer(&mut self, request: &Request) -> Result<Reply, Failure> {
        let answer = match &request.body {
            &Body::Export { after, limit } => Ok(Answer::Export(self.page(RecordsQuery { after, limit })?)),
            Body::Read(query @ (Query::DescribeFile(_) | Query::Download(_))) => {
                self.read_file(query)?.map(Answer::from)
            }
            Body::Read(query @ Query::Takeout(_)) => self.read(query)?.map(Answer::from),
            _ => Err(Refusal::Denied),
        };
        let answer = answer.map_err(|refusal| Refused::new(request.service(), refusal.into()));
        Ok(Reply {
            time: self.state.time(),
            clock: self.state.lamport(),
            index: self.state.last_applied(),
            answer,
        })
    }

    fn page(&self, query: RecordsQuery) -> Result<ExportPage, Failure> {
        let read = || {
            let (entries, more) = self.copy.records(query).map_err(Failure::disk)?;
            let upto = entries.last().filter(|_| more).map_or(self.state.last_applied(), |last| last.index);
            let found =
                self.copy.tables(|tables| Supplements::read(tables, &entries)).map_err(Failure::disk)?;
            Ok(papo_chat::export_page(&self.state, &entries, &found, more, upto))
        };
        contain_panic("export", AssertUnwindSafe(read)).unwrap_or_else(|| {
            let first = query.after + 1;
            Err(Failure::broken_invariant(format!(
                "an entry from {first} on cannot be exported, which is a bug. Add --stop-before {first}"
            )))
        })
    }

    fn plan(&self, query: &Query) -> Result<query::Plan, Refusal> {
        let chat = &self.state;
        query.rule().plan(Asker {
            chat,
            live: &mut Live::default(),
            now: Instant::ZERO,
            time: chat.time(),
            user: None,
        })
    }

    fn read(&self, query: &Query) -> Result<Result<QueryReply, Refusal>, Failure> {
        match self.plan(query) {
            Ok(query::Plan::Reply(reply)) => Ok(Ok(reply)),
            Ok(query::Plan::Read(read)) => {
                let finish = self.copy.tables(|tables| read.run(tables)).map_err(Failure::disk)?;
                Ok(finish.run(&self.state, &|_| {}))
            }
            Ok(_) => Err(Failure::broken_invariant("an export needs more than the views")),
            Err(refusal) => Ok(Err(refusal)),
        }
    }

    /// Refuses a file that is deleted or lost. The backup then goes on without it.
    fn read_file(&mut self, query: &Query) -> Result<Result<QueryReply, Refusal>, Failure> {
        match self.plan(query) {
            // An entry that is left out has erased the name.
            Ok(query::Plan::Reply(QueryReply::DescribeFile(file))) if file.info.name.is_empty() => {
                Ok(Err(Refusal::NoSuchFile))
            }
            Ok(query::Plan::Reply(reply)) => Ok(Ok(reply)),
            Ok(query::Plan::Chunk(address)) => {
                let data =
                    self.chunk(&address)?.map(|bytes| bytes.get(address.skip..).unwrap_or_default().to_vec());
                Ok(data.map(|data| QueryReply::Download(Box::new(FilePart { data }))))
            }
            Ok(_) => Err(Failure::broken_invariant("the read of a file needs more than its chunks")),
            Err(_) => Ok(Err(Refusal::NoSuchFile)),
        }
    }

    fn chunk(
        &mut self,
        &ChunkAddress { file, entry, .. }: &ChunkAddress,
    ) -> Result<Result<Vec<u8>, Refusal>, Failure> {
        let entry = self.copy.tables(|tables| tables.entry(entry)).map_err(Failure::disk)?;
        let Some((entry, chunk)) = entry.as_ref().and_then(|entry| Some((entry, entry.chunk()?))) else {
            return Ok(Err(Refusal::NoSuchFile));
        };
        let bytes = match (chunk.bucket_key(), chunk.digest()) {
            (Some(key), _) => self.download(file, key)?,
            (None, Some(_)) => self.read_from_disks(entry),
            (None, None) if self.report.lost_texts.contains_key(&ErasableData::Text(entry.index)) => {
                Err(format!("entry {} has lost its key or checksum", entry.index))
            }
            (None, None) => return Ok(Err(Refusal::NoSuchFile)),
        };
        if let Err(why) = &bytes {
            let name = self.state.files.file_info(file).unwrap_or_default().name;
            self.report.lost_files.add(format!("{file} {name:?}: {why}"));
        }
        // A bucket that was not asked has lost nothing.
        let is_unasked = chunk.in_bucket && self.bucket.is_none();
        Ok(bytes.map_err(|_| if is_unasked { Refusal::NoSuchFile } else { Refusal::FileLost }))
    }

    /// Returns the bytes of a chunk, or what is wrong with each copy.
    fn read_from_disks(&self, entry: &Entry) -> Result<Vec<u8>, String> {
        let mut reasons = Vec::new();
        for folder in &self.folders {
            match StoppedLog::bytes(folder, entry) {
                Ok(bytes) => return Ok(bytes.0.to_vec()),
                Err(error) => reasons.push(error.to_string()),
            }
        }
        Err(reasons.join("; "))
    }

    /// Returns the bytes, or why this file is left out. A bucket that does not answer has lost nothing, so that is a failure.
    fn download(&self, file: FileId, key: [u8; 32]) -> Result<Result<Vec<u8>, String>, Failure> {
        let Some(bucket) = &self.bucket else {
            return Ok(Err("it is in a bucket, and --files-bucket was not given".to_owned()));
        };
        let (sender, result) = mpsc::channel();
        bucket.get(files::folder_of(&self.state, file), key, move |bytes| drop(sender.send(bytes)));
        match result.recv()? {
            Ok(bytes) => Ok(Ok(bytes)),
            Err(error @ (BucketError::NoSuchObject | BucketError::Damaged)) => Ok(Err(error.to_string())),
            Err(error) => Err(Failure::failed(format!("--files-bucket: {error}"))),
        }
    }
}

impl Chat for RescuedChat {
    fn in_flight(&self) -> usize {
        1
    }

    fn has_keys(&self) -> bool {
        true
    }

    fn replies(&mut self, requests: Vec<Request>) -> Vec<Result<Reply, Failure>> {
        requests.iter().map(|request| self.answer(request)).collect()
    }

    fn series(&mut self, _: &[Request]) -> Result<Vec<Index>, Failure> {
        Err(Failure::failed("nothing can be imported into the disk of a stopped servidor"))
    }
}
