//! Starts and cancels transfers, and sends a message once its files are uploaded.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use papo_client::operation::{Extensions, SetAvatar};
use papo_client::query::{Limit, Messages};
use papo_client::{ConversationName, Operation};
use papo_protocol::log::{Index, Name};
use papo_protocol::wire::check::{self, Origin};
use papo_protocol::wire::names;
use papo_protocol::{Attachment, FileId, FileInfo, MAX_FILES};

use super::markers::Place;
use super::messages::{keys, message_to};
use super::pending::Pending;
use super::{Chat, Controller, Notice};
use crate::command::{ConversationArgument, LOG_IN_FIRST, NOT_SENT, SAME_PICTURE};
use crate::language::{Both, say};
use crate::output::progress_status;
use crate::paths;
use crate::transfer::{Job, Problem, Progress, Report, Task};

/// How long a transfer waits for a chat that does not answer. A person sees that, and can cancel.
const PATIENCE_OF_PEOPLE: Duration = Duration::from_mins(30);
const PATIENCE_OF_SCRIPTS: Duration = Duration::from_mins(1);

const NOT_SAVED: Both = Both("o arquivo não foi salvo", "the file was not saved");

/// The transfers that have not ended, by their numbers.
#[derive(Debug, Default)]
pub(super) struct Transfers {
    last: u32,
    running: BTreeMap<u32, Transfer>,
    /// Whether the process is about to end.
    is_stopped: bool,
}

impl Transfers {
    /// Whether the next line of a script must wait. It may depend on the transfer, so it never runs after a signal has ended that.
    pub(super) fn holds_script(&self) -> bool {
        self.is_stopped || !self.running.is_empty()
    }
}

#[derive(Debug)]
struct Transfer {
    purpose: Purpose,
    cancelled: Arc<AtomicBool>,
    progress: Option<Progress>,
}

#[derive(Debug)]
enum Purpose {
    Message(Place, String),
    Picture,
    Download,
}

impl Purpose {
    const fn failed(&self) -> Both {
        match self {
            Self::Message(..) => NOT_SENT,
            Self::Picture => SAME_PICTURE,
            Self::Download => NOT_SAVED,
        }
    }
}

/// The uploads that an operation uses.
fn uploads(operation: &Operation) -> Vec<FileId> {
    match operation {
        Operation::SetAvatar(avatar) => avatar.file.into_iter().collect(),
        operation => operation.extensions().iter().flat_map(|it| &it.files).map(|file| file.id).collect(),
    }
}

impl<C: Chat> Controller<C> {
    pub(super) fn destination(&self, to: ConversationArgument) -> Result<ConversationName, String> {
        if to == ConversationArgument::Here { self.current() } else { Ok(self.place(to, false)?.0) }
    }

    /// Sends the files that `line` names, with the text that follows them.
    pub(super) fn upload(&mut self, place: Place, line: &str) -> Result<(), String> {
        self.user().ok_or(LOG_IN_FIRST.said())?;
        let (paths, text) = paths::files_and_text(line, self.options.home.as_deref())?;
        if paths.len() > MAX_FILES {
            return Err(say!(
                "Uma mensagem leva no máximo {MAX_FILES} arquivos.",
                "A message takes at most {MAX_FILES} files."
            ));
        }
        // A text that will be refused must not cost an upload.
        if !text.is_empty() {
            check::operation(&mut message_to(&place.0, text, Extensions::default()), Origin::Here).map_err(
                |bad| {
                    let description = bad.description();
                    say!("{description}", "{bad}")
                },
            )?;
        }
        let (channel, with) = keys(&place.0);
        let conversation = Messages { channel, with, limit: Limit::new(1), ..Messages::default() }.into();
        self.start_job(Task::Upload { paths, conversation }, Purpose::Message(place, text.to_owned()), 0)
    }

    pub(super) fn set_picture(&mut self, path: &str) -> Result<(), String> {
        self.start_job(Task::Picture(self.path(path)), Purpose::Picture, 0)
    }

    /// Saves files. `index` is that of their message, if it is known.
    pub(super) fn download(&mut self, files: Vec<FileId>, folder: &str, index: Index) -> Result<(), String> {
        if files.is_empty() {
            return Err(say!("Essa mensagem não tem arquivos.", "That message has no files."));
        }
        let folder = self.path(if folder.is_empty() { "." } else { folder });
        self.start_job(Task::Download { files, folder }, Purpose::Download, index)
    }

    fn path(&self, typed: &str) -> PathBuf {
        paths::one(typed, self.options.home.as_deref())
    }

    fn start_job(&mut self, task: Task, purpose: Purpose, index: Index) -> Result<(), String> {
        let me = self.me.as_ref().ok_or(LOG_IN_FIRST.said())?;
        let (session, seen) = me.session.as_ref().ok_or(LOG_IN_FIRST.said())?;
        let (number, cancelled) = (self.transfers.last + 1, Arc::<AtomicBool>::default());
        let job = Job {
            number,
            task,
            user: Name { key: names::key(&me.name), display: me.name.clone() },
            session: session.clone(),
            seen: index.max(*seen),
            patience: if self.interactive { PATIENCE_OF_PEOPLE } else { PATIENCE_OF_SCRIPTS },
            cancelled: Arc::clone(&cancelled),
        };
        self.options.jobs.as_ref().and_then(|jobs| jobs.send(job).ok()).ok_or(purpose.failed().said())?;
        self.transfers.last = number;
        self.transfers.running.insert(number, Transfer { purpose, cancelled, progress: None });
        Ok(())
    }

    /// Cancels the transfer with this number, or all of them. Returns whether there was any to cancel.
    pub(crate) fn cancel(&mut self, number: Option<u32>) -> bool {
        let meant =
            self.transfers.running.iter().filter(|(it, _)| number.is_none_or(|number| number == **it));
        meant.filter(|(_, transfer)| !transfer.cancelled.swap(true, Ordering::Relaxed)).count() > 0
    }

    /// Cancels all transfers before the process ends.
    pub(crate) fn stop_transfers(&mut self) {
        self.transfers.is_stopped = self.cancel(None);
    }

    /// Whether a transfer runs, or cleans up after it was cancelled.
    pub(crate) fn is_transferring(&self) -> bool {
        !self.transfers.running.is_empty()
    }

    /// Tells a person who leaves why that takes a while.
    pub(crate) fn announce_wait(&mut self) {
        if self.is_transferring() {
            self.notices.push(Notice::Remark(say!(
                "esperando o fim das transferências; Ctrl-C as interrompe",
                "waiting for the transfers to end; Ctrl-C stops them"
            )));
        }
    }

    /// How far the transfers are, in a few words.
    pub(super) fn progress(&self) -> Option<String> {
        let mut shown = self.transfers.running.values().filter_map(|transfer| transfer.progress.as_ref());
        Some(progress_status(shown.next()?, shown.count()))
    }

    /// Handles a report of the job with this number.
    pub(crate) fn reported(&mut self, number: u32, report: Report) {
        match report {
            Report::Progress(progress) => {
                let Some(transfer) = self.transfers.running.get_mut(&number) else { return };
                let before = transfer.progress.replace(progress.clone());
                if before.as_ref() != Some(&progress) {
                    self.notices.push(Notice::Progress { number, progress, is_first: before.is_none() });
                }
            }
            Report::Saved(file, path) => self.notices.push(Notice::Saved { number, file, path }),
            Report::Ended(result) => {
                if let Some(transfer) = self.transfers.running.remove(&number) {
                    self.ended(number, transfer, result);
                }
            }
        }
    }

    fn ended(&mut self, number: u32, transfer: Transfer, result: Result<Vec<FileInfo>, Problem>) {
        let failed = transfer.purpose.failed();
        let operation = match (transfer.purpose, result) {
            (Purpose::Download, Ok(_)) => return,
            (_, result) if transfer.cancelled.load(Ordering::Relaxed) => {
                result.iter().flatten().for_each(|file| drop(self.ask(Pending::Discard(file.id))));
                return self.notices.push(Notice::Cancelled { number, failed });
            }
            (_, Err(problem)) => {
                self.failed = true;
                return self.notices.push(Notice::TransferFailed { number, failed, problem });
            }
            (Purpose::Picture, Ok(files)) => SetAvatar { file: files.first().map(|file| file.id) }.into(),
            (Purpose::Message((of, reply_to), text), Ok(files)) => {
                let files = files.into_iter().map(Attachment::from).collect();
                message_to(&of, &text, Extensions { reply_to, files, ..Extensions::default() })
            }
        };
        // The prompt may be waiting for another command by now.
        let busy = self.busy.take();
        self.do_it(operation, failed);
        self.busy = busy;
    }

    /// Frees the uploads of an operation that had no effect.
    pub(super) fn discard_uploads(&mut self, operation: &Operation) {
        uploads(operation).into_iter().for_each(|file| drop(self.ask(Pending::Discard(file))));
    }
}
