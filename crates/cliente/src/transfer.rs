//! Moves files between this machine and the chat. A [`Job`] blocks its own thread, and reports to the controller.

mod folder;
mod problem;
mod protected;
mod source;

use std::cell::{Cell, RefCell};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use papo_client::query::{Messages, Query};
use papo_client::transfer::{self, TransferError, call_until};
use papo_client::{Answer, Failure, Handle, Operation, Reason, Refusal};
use papo_protocol::log::{Index, Name};
use papo_protocol::wire::Secret;
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{AVATAR_BYTES, FileId, FileInfo};

use self::folder::Folder;
pub(crate) use self::problem::Problem;
pub(crate) use self::protected::Protected;
use self::source::Source;
use crate::language::say;

/// The time between two reports of progress.
const REPORT_EVERY: Duration = Duration::from_millis(250);
/// How long to wait for the chat to confirm that an upload is cancelled.
const CLEAN_UP: Duration = Duration::from_secs(2);

/// A transfer that is about to start.
#[derive(Debug)]
pub(crate) struct Job {
    /// The number by which the user cancels it.
    pub(crate) number: u32,
    pub(crate) task: Task,
    pub(crate) user: Name,
    pub(crate) session: Secret,
    /// Answers must reflect the log up to this index.
    pub(crate) seen: Index,
    /// It fails if one request stays unanswered for this long.
    pub(crate) patience: Duration,
    pub(crate) cancelled: Arc<AtomicBool>,
}

/// What to transfer.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Task {
    /// Upload files for a message. The query is sent first, so that a mistyped name costs no upload.
    Upload {
        paths: Vec<PathBuf>,
        conversation: Box<Messages>,
    },
    Picture(PathBuf),
    Download {
        files: Vec<FileId>,
        folder: PathBuf,
    },
}

/// What a job tells the controller.
#[derive(Debug)]
pub(crate) enum Report {
    Progress(Progress),
    Saved(FileInfo, PathBuf),
    /// The last report, with the files that were uploaded. After a failure, nothing unfinished is left.
    Ended(Result<Vec<FileInfo>, Problem>),
}

/// How far the current file of a job is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Progress {
    pub(crate) is_upload: bool,
    pub(crate) name: String,
    pub(crate) bytes: u64,
    pub(crate) size: u64,
}

struct Worker<'a> {
    job: &'a Job,
    handle: &'a Handle,
    protected: &'a Protected,
    report: &'a dyn Fn(Report),
    progress: RefCell<Option<Progress>>,
    reported_at: Cell<Instant>,
}

impl Job {
    /// Does the transfer.
    pub(crate) fn run(&self, handle: &Handle, protected: &Protected, report: &dyn Fn(Report)) {
        let (progress, reported_at) = (RefCell::default(), Cell::new(Instant::now()));
        let worker = Worker { job: self, handle, protected, report, progress, reported_at };
        report(Report::Ended(match &self.task {
            Task::Upload { paths, conversation } => worker.upload_all(paths, conversation),
            Task::Picture(path) => worker.upload_picture(path).map(|file| vec![file]),
            Task::Download { files, folder } => worker.download_all(files, folder).map(|()| Vec::new()),
        }));
    }
}

impl Worker<'_> {
    fn upload_all(&self, paths: &[PathBuf], conversation: &Messages) -> Result<Vec<FileInfo>, Problem> {
        let open = |path: &PathBuf| Source::open(path, self.protected);
        let sources = paths.iter().map(open).collect::<Result<Vec<_>, _>>()?;
        let call = &mut |body| self.call(body);
        sources.first().inspect(|first| self.begin(true, &first.name, first.size()));
        let storage = transfer::storage(call).map_err(|error| self.explain(&paths[0], &error))?;
        if let Some((path, _)) = paths.iter().zip(&sources).find(|(_, it)| it.size() > storage.max_file_size)
        {
            let failure = Failure::new(None, Refusal::FileTooLarge.into());
            return Err(Problem::refused(&failure, Some(&storage)).about(path));
        }
        call(Body::read(conversation.clone())).map_err(|failure| Problem::refused(&failure, None))?;
        let mut files: Vec<FileInfo> = Vec::new();
        for (path, source) in paths.iter().zip(sources) {
            let uploaded = self.upload(path, source);
            files.push(uploaded.inspect_err(|_| files.iter().for_each(|it| transfer::cancel(call, it.id)))?);
        }
        Ok(files)
    }

    fn upload_picture(&self, path: &Path) -> Result<FileInfo, Problem> {
        let source = Source::open(path, self.protected)?;
        if source.size() > AVATAR_BYTES {
            let limit = problem::at_most(AVATAR_BYTES);
            let text = say!(
                "É grande demais para uma foto de perfil. {limit}",
                "It is too large for a profile picture. {limit}"
            );
            return Err(Problem::new(Refusal::FileTooLarge.as_str(), text).about(path));
        }
        self.upload(path, source)
    }

    fn upload(&self, path: &Path, source: Source) -> Result<FileInfo, Problem> {
        let (call, name, size) = (&mut |body| self.call(body), source.name.clone(), source.size());
        self.begin(true, &name, size);
        let file = transfer::upload(call, &name, size, source).map_err(|error| self.explain(path, &error))?;
        let state = transfer::describe(call, file, false).inspect_err(|_| transfer::cancel(call, file));
        state.map(|state| state.info).map_err(|error| self.explain(path, &error))
    }

    fn download_all(&self, files: &[FileId], folder: &Path) -> Result<(), Problem> {
        let folder = Folder::open(folder, self.protected)?;
        let mut lost = Vec::new();
        for file in files {
            match self.download(*file, &folder) {
                Ok(()) => {}
                // The message's other files are still saved.
                Err(TransferError::Chat(failure)) if failure.reason == Refusal::FileLost.into() => {
                    lost.extend(self.progress.take().map(|progress| progress.name));
                }
                Err(TransferError::Chat(failure)) => return Err(Problem::refused(&failure, None)),
                Err(TransferError::Io(error)) => return Err(Problem::io(folder.path(), &error)),
            }
        }
        if lost.is_empty() { Ok(()) } else { Err(Problem::lost(&lost)) }
    }

    fn download(&self, file: FileId, folder: &Folder) -> Result<(), TransferError> {
        let call = &mut |body| self.call(body);
        let state = transfer::describe(call, file, false)?;
        if !state.complete {
            return Err(Failure::new(None, Refusal::IncompleteFile.into()).into());
        }
        self.begin(false, &state.info.name, state.info.size);
        let mut partial = folder.begin()?;
        transfer::download(call, file, state.info.size, false, &mut partial)?;
        let path = folder.keep(partial, &state.info.name)?;
        (self.report)(Report::Saved(state.info, path));
        Ok(())
    }

    fn explain(&self, path: &Path, error: &TransferError) -> Problem {
        let failure = match error {
            TransferError::Io(error) => return Problem::io(path, error),
            TransferError::Chat(failure) => failure,
        };
        let limits = [Refusal::FileTooLarge, Refusal::AccountQuota, Refusal::ChatQuota].map(Into::into);
        let storage =
            limits.contains(&failure.reason).then(|| transfer::storage(&mut |body| self.call(body)));
        Problem::refused(failure, storage.and_then(Result::ok).as_ref()).about(path)
    }

    fn begin(&self, is_upload: bool, name: &str, size: u64) {
        self.progress.replace(Some(Progress { is_upload, name: name.to_owned(), bytes: 0, size }));
    }

    fn call(&self, body: Body) -> Result<Answer, Failure> {
        let is_clean_up = matches!(body, Body::Write(Operation::CancelUpload(_)));
        if let (Some(offset), Some(progress)) = (offset(&body), &mut *self.progress.borrow_mut()) {
            progress.bytes = offset;
        }
        let Job { user, session, seen, patience, cancelled, .. } = self.job;
        let deadline = Instant::now() + if is_clean_up { CLEAN_UP } else { *patience };
        let give_up = || {
            self.report_progress();
            Instant::now() >= deadline || !is_clean_up && cancelled.load(Ordering::Relaxed)
        };
        // Quick answers arrive before the wait asks.
        if give_up() {
            return Err(Failure::new(body.service(), Reason::Unavailable));
        }
        let (author, session) = (Some(user.clone()), Some(session.reveal().to_owned()));
        call_until(self.handle, Request { author, session, seen: *seen, ..Request::new(body) }, give_up)
    }

    fn report_progress(&self) {
        if let Some(progress) = self.progress.borrow().as_ref()
            && self.reported_at.get().elapsed() >= REPORT_EVERY
        {
            self.reported_at.set(Instant::now());
            (self.report)(Report::Progress(progress.clone()));
        }
    }
}

/// How many bytes of the file are transferred before this request.
fn offset(body: &Body) -> Option<u64> {
    match body {
        Body::Write(Operation::UploadChunk(chunk)) => Some(chunk.offset),
        Body::Read(Query::Download(download)) => Some(download.offset),
        _ => None,
    }
}
