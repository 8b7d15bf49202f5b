//! Drives the core's [`Repairer`], which checks and repairs this servidor's copies of files, and answers `papo files`.

use papo_chat::repair::{self, Bookmark, Condition, Finding, Input, Output, Repairer};
use papo_chat::replica::Replica;
use papo_chat::{ChatState, files};
use papo_protocol::clock::Now;
use papo_protocol::log::Payload;
use papo_protocol::query::PresentMessage;
use papo_protocol::voters::ServerName;
use papo_protocol::wire::files::{FilesReport, FilesRequest, PAGE};
use papo_protocol::wire::reply::FileHealth;
use papo_protocol::{FileId, FileUpkeep};

use crate::submitter::Context;

/// The repair of files. Its driver has the disk and the network.
#[derive(Debug, Default)]
pub struct Repair {
    repairer: Repairer,
    /// The other servidores, as of the last event that needed them.
    others: Option<Vec<ServerName>>,
}

impl Repair {
    /// What this servidor knows of its copies of files.
    pub const fn repairer(&self) -> &Repairer {
        &self.repairer
    }

    /// Continues the checks of an earlier process.
    pub fn resume(&mut self, now: Now, bookmark: Bookmark) {
        self.repairer = Repairer::new(now.instant, bookmark);
    }

    /// Passes an event to the repairer.
    pub fn handle(&mut self, now: Now, replica: &Replica, input: Input) {
        // Good findings are most of the events, and lead to no verdict.
        self.others.take_if(|_| !matches!(input, Input::Done(_, Finding::Present | Finding::Good(_))));
        let others = self.others.get_or_insert_with(|| other_servidores(now, replica));
        let context = repair::Context {
            now: now.instant,
            chat: replica.chat(),
            others,
            coordinates: replica.coordinates(),
        };
        self.repairer.handle(&context, input);
    }

    /// The repairer's next output. [`Output::Settled`] is for the downloads that wait.
    pub fn poll_output(&mut self) -> Option<Output> {
        self.repairer.poll_output()
    }

    pub(crate) fn mark_lost_files(&self, message: &mut PresentMessage) {
        let files = message.files.iter().flat_map(|file| [file.id].into_iter().chain(file.thumbnail));
        message.lost_files = files.filter(|file| self.repairer.lost_chunk(*file).is_some()).collect();
    }

    /// Counts the bad files.
    pub(crate) fn health(&self, chat: &ChatState, unerased: u64) -> FileHealth {
        let mut health = FileHealth { unerased, ..FileHealth::default() };
        for (file, condition) in self.bad_files(chat) {
            match condition {
                Condition::Mending => health.mending += 1,
                Condition::GivenUp => health.given_up += 1,
                Condition::Unmended => health.unmended += 1,
                Condition::Lost => {
                    health.lost += 1;
                    health.lost_files.push(file);
                }
            }
        }
        health.lost_files.truncate(FileHealth::NAMED);
        health
    }

    /// The repairer takes a moment to forget a deleted file.
    fn bad_files(&self, chat: &ChatState) -> impl Iterator<Item = (FileId, Condition)> {
        self.repairer.conditions().into_iter().filter(|(file, _)| chat.files.file_progress(*file).is_some())
    }

    /// Does what `papo files` asks for.
    pub(crate) fn ask(&mut self, cx: &mut Context<'_>, request: FilesRequest, unerased: u64) -> FilesReport {
        if request.check {
            self.handle(cx.now, cx.replica, Input::CheckAll { bucket: request.check_bucket });
        }
        let mut report = FilesReport { remaining: request.delete, ..FilesReport::default() };
        report.remaining.retain(|file| cx.replica.chat().files.file_progress(*file).is_some());
        for &file in &report.remaining {
            if self.repairer.lost_chunk(file).is_some() {
                tracing::info!(%file, "an operator deletes a lost file");
                cx.write(None, Payload::Files(FileUpkeep::Delete(file)));
            }
        }
        let chat = cx.replica.chat();
        if let Some(first) = request.list_from {
            let lost = self
                .bad_files(chat)
                .filter(|(file, condition)| *file >= first && *condition == Condition::Lost);
            report.lost =
                lost.filter_map(|(file, _)| files::describe_lost_file(chat, file)).take(PAGE).collect();
        }
        report.files = chat.files.file_usage().files;
        report.check = self.repairer.check_progress();
        report.health = self.health(chat, unerased);
        report
    }
}

/// The other voters, and whoever else is alive. A log that is being copied may not name them yet.
fn other_servidores(now: Now, replica: &Replica) -> Vec<ServerName> {
    let status = replica.status(now);
    let voters = status.voters.into_iter().map(|voter| voter.id.name);
    let alive = status.peers.into_iter().filter(|peer| peer.alive).map(|peer| peer.id.name);
    let mut names: Vec<_> = voters.chain(alive).filter(|name| *name != status.me.name).collect();
    names.sort_unstable();
    names.dedup();
    names
}
