//! A client that uploads files, one chunk at a time, and attaches, cancels and deletes them.
//!
//! Small files stay in the load's channels. Large ones go to a channel of their own, where only the newest few are kept: drills
//! run on real chats, and on small volumes.

use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::thread;
use std::time::{Duration, Instant};

use papo_client::operation::{CancelUpload, CreateChannel, DeleteMessage, Login, SendToChannel};
use papo_client::transfer::{self, TransferError};
use papo_client::{Answer, Failure, Operation, Reason, Refusal, RequestId};
use papo_protocol::wire::names;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{CHUNK_BYTES, FileId};
use papo_transport::{HostPort, OpenError, ZmqContext};

use super::plain::{ANSWER, BREATH};
use super::shared::Shared;
use super::{LoadSettings, words};
use crate::ask::Asker;
use crate::audit::{Act, Event as Note, FileContent};
use crate::download::download;
use crate::notes;

/// The prefix of its name.
const PREFIX: &str = "arquivista";
/// The largest small file, in bytes.
const SMALL: usize = 4096;
/// The number of large files that are kept.
const LARGE_KEPT: usize = 4;
/// The longest sleep, after which it checks whether the load has stopped.
const NAP: Duration = Duration::from_millis(20);

/// A file, and the index of its message.
type Attached = (FileId, u64);

pub(super) struct Uploader {
    name: String,
    session: Option<String>,
    /// The channel for large files, and for those that it deletes.
    own_channel: String,
    /// The highest index in an answer.
    seen: u64,
    /// The first one is in use.
    brokers: Vec<Asker>,
    /// The large files that are kept, oldest first.
    large: VecDeque<Attached>,
    settings: LoadSettings,
    rng: fastrand::Rng,
    shared: Arc<Shared>,
}

impl Uploader {
    pub(super) fn new(
        context: &ZmqContext,
        brokers: &[HostPort],
        settings: &LoadSettings,
        shared: Arc<Shared>,
    ) -> Result<Self, OpenError> {
        let brokers: Result<_, _> = brokers.iter().map(|at| Asker::new(context, at.clone())).collect();
        let bots = settings.bots.as_ref();
        let (name, session, own_channel) = match bots.and_then(|bots| bots.uploader.as_ref()) {
            Some((bot, channel)) => (bot.name.clone(), Some(bot.session()), channel.clone()),
            None => (String::new(), None, format!("{}-arquivos", settings.channels[0])),
        };
        Ok(Self {
            name,
            session,
            own_channel,
            seen: bots.map_or(0, |bots| bots.created),
            brokers: brokers?,
            large: VecDeque::new(),
            settings: settings.clone(),
            rng: words::rng(!settings.seed, settings.plain),
            shared,
        })
    }

    /// Uploads until the load stops. It writes nothing while the cluster offers no files.
    pub(super) fn run(mut self) {
        if let Err(failure) = self.work()
            && !failure.reason.is_worth_a_retry()
        {
            self.shared.trouble(format!("{} cannot go on with its files: {failure}", self.name));
        }
    }

    fn work(&mut self) -> Result<(), Failure> {
        while !self.shared.has_channels() {
            self.sleep_until(Instant::now() + NAP)?;
        }
        if self.session.is_none() {
            self.log_in()?;
            self.create_own_channel()?;
        }
        let period = Duration::from_secs_f64(1.0 / self.settings.files.max(0.01));
        for number in 0.. {
            let next = Instant::now() + period;
            let outcome = self.share(number);
            if self.shared.restoring.swap(false, Ordering::Relaxed) {
                // Their indices may belong to other messages now.
                self.large.clear();
            } else {
                outcome?;
            }
            self.sleep_until(next)?;
        }
        Ok(())
    }

    fn log_in(&mut self) -> Result<(), Failure> {
        let mut password = None;
        loop {
            self.name = words::name(PREFIX, &mut self.rng);
            let login = self.request(Body::Write(Login::default().into()));
            match self.settle(&Request { password: password.clone(), ..login }, None) {
                Ok((answer, _)) => {
                    self.session = if let Answer::Done(_, reply) = answer { reply.session } else { None };
                    return Ok(());
                }
                Err(failure) => match failure.reason {
                    Reason::PasswordRequired => password = Some(RequestId::random().to_string().into()),
                    // An earlier load had the same seed.
                    Reason::WrongPassword | Reason::Refused(Refusal::UserExists) => {}
                    _ => return Err(failure),
                },
            }
        }
    }

    fn create_own_channel(&mut self) -> Result<(), Failure> {
        let create = CreateChannel { private: false, channel: self.own_channel.as_str().into() };
        match self.call(Body::Write(create.into())) {
            Err(failure) if failure.reason != Refusal::ChannelExists.into() => Err(failure),
            _ => Ok(()),
        }
    }

    /// Uploads the file with this number, and decides what becomes of it. Any eight numbers in a row cover all cases.
    fn share(&mut self, number: u64) -> Result<(), Failure> {
        let is_large = number.is_multiple_of(8);
        let size = self.rng.usize(if is_large { CHUNK_BYTES..=CHUNK_BYTES * 5 / 2 } else { 0..=SMALL });
        let mut bytes = vec![0; size];
        self.rng.fill(&mut bytes);
        let Some(file) = self.upload(number, &bytes)? else { return Ok(()) };
        match number % 8 {
            0 => {
                let attached = self.attach(number, file, &self.own_channel.clone())?;
                self.large.push_back(attached);
                let oldest = (self.large.len() > LARGE_KEPT).then(|| self.large.pop_front()).flatten();
                oldest.map_or(Ok(()), |(file, index)| self.erase(file, DeleteMessage::new(index)))
            }
            2 => {
                let (file, index) = self.attach(number, file, &self.own_channel.clone())?;
                self.erase(file, DeleteMessage::new(index))
            }
            5 => self.erase(file, CancelUpload { file }),
            _ => {
                let channels = &self.settings.channels;
                let channel = channels[self.rng.usize(..channels.len())].clone();
                self.attach(number, file, &channel).map(drop)
            }
        }
    }

    /// Returns the confirmed file, or `None` if a limit refused it.
    fn upload(&mut self, number: u64, bytes: &[u8]) -> Result<Option<FileId>, Failure> {
        let (name, size) = (format!("ensaio-{number}.bin"), bytes.len() as u64);
        let limits = [
            Refusal::NoRoom,
            Refusal::DiskFull,
            Refusal::AccountQuota,
            Refusal::ChatQuota,
            Refusal::FileTooLarge,
        ];
        match transfer::upload(&mut |body| self.call(body), &name, size, bytes) {
            Ok(file) => {
                self.record(Note::FileConfirmed { file, content: FileContent::of(bytes) });
                self.shared.counters.files.inc();
                Ok(Some(file))
            }
            Err(TransferError::Chat(failure)) if limits.map(Reason::Refused).contains(&failure.reason) => {
                self.record(Note::FileRefused { reason: failure.to_string() });
                Ok(None)
            }
            Err(TransferError::Chat(failure)) => Err(failure),
            Err(TransferError::Io(error)) => unreachable!("memory can be read: {error}"),
        }
    }

    /// Sends a message with the file. It is in the ledger like any other.
    fn attach(&mut self, number: u64, file: FileId, channel: &str) -> Result<Attached, Failure> {
        let text = words::message(&self.name, number, &mut self.rng);
        let mut message = SendToChannel::new(channel.into(), text.into());
        message.extensions.files = vec![file.into()];
        let act = Act::new(&self.name, message);
        let request = self.request(Body::Write(act.operation.clone()));
        Ok((file, self.settle(&request, Some(&act))?.1))
    }

    /// Downloads the file first, because nobody could tell afterwards that it had been lost.
    fn erase(&mut self, file: FileId, operation: impl Into<Operation>) -> Result<(), Failure> {
        match download(&mut |body| self.call(body), file, false) {
            Ok(content) => self.record(Note::FileRead { file, content }),
            // The file stays, and is read from every servidor at the end.
            Err(_) => return Ok(()),
        }
        self.record(Note::FileErasing { file });
        let (_, index) = self.settle(&self.request(Body::Write(operation.into())), None)?;
        self.record(Note::FileErased { file, index });
        Ok(())
    }

    fn record(&self, note: Note) {
        self.shared.recorder.record(&self.name, note);
    }

    /// Fails like an outage once the load has stopped.
    fn sleep_until(&self, then: Instant) -> Result<(), Failure> {
        while !self.shared.stop.load(Ordering::Relaxed) {
            match then.checked_duration_since(Instant::now()) {
                Some(left) => thread::sleep(left.min(NAP)),
                None => return Ok(()),
            }
        }
        Err(Failure::new(None, Reason::Unavailable))
    }
}

/// Requests and their retries.
impl Uploader {
    fn request(&self, body: Body) -> Request {
        Request {
            author: names::refer(&self.name).ok(),
            request_id: Some(RequestId::random().to_string()),
            session: self.session.clone(),
            seen: self.seen,
            ..Request::new(body)
        }
    }

    fn call(&mut self, body: Body) -> Result<Answer, Failure> {
        Ok(self.settle(&self.request(body), None)?.0)
    }

    /// Retries a request until the answer is final or the load gives up, and returns the answer with its index. With `act`, the
    /// attempts are recorded.
    fn settle(&mut self, request: &Request, act: Option<&Act>) -> Result<(Answer, u64), Failure> {
        let id = || request.request_id.clone().unwrap_or_default();
        while !self.shared.give_up.load(Ordering::Relaxed) {
            if let Some(act) = act {
                self.record(Note::Attempted { request_id: id(), act: act.clone(), replies_to: None });
            }
            let reply = self.brokers[0].ask(request, ANSWER).and_then(|bytes| Reply::decode(&bytes).ok());
            if act.is_some() {
                self.record(notes::repeated(id(), reply.as_ref()));
            }
            match reply.map(|reply| (reply.answer, reply.index)) {
                Some((Ok(answer), index)) => {
                    self.seen = self.seen.max(index);
                    return Ok((answer, index));
                }
                Some((Err(failure), _)) if failure.reason.is_worth_a_retry() => thread::sleep(BREATH),
                Some((Err(failure), _)) => return Err(failure),
                None => self.brokers.rotate_left(1),
            }
        }
        Err(Failure::new(request.service(), Reason::Unknown))
    }
}
