//! Reads the log and the files from the coordinator, whichever servidor that is.

use std::cmp::Reverse;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use papo_archive::{ChunkRef, Source, in_parallel};
use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::query::{Download, QueryReply};
use papo_protocol::wire::archive::LogPage;
use papo_protocol::wire::reply::{Answer, Reply, Role};
use papo_protocol::wire::request::{Body, Request};
use papo_service::Failure;
use papo_transport::{HostPort, ZmqContext};

use super::gauges::Gauges;
use crate::ask::{Client, hint};
use crate::operator::Servidores;
use crate::status::ask_each;

/// How long a servidor may be silent. It is short, because its successor confirms messages meanwhile.
const PATIENCE: Duration = Duration::from_secs(1);
/// The same for a chunk, which may have to come from a bucket. It is doubled after a failure.
const CHUNK_PATIENCE: Duration = Duration::from_millis(1500);

pub(super) struct Chat {
    context: ZmqContext,
    given: Servidores,
    /// The servidores that have last answered, the best one first.
    known: Vec<HostPort>,
    /// The others that these have named.
    peers: Vec<HostPort>,
    coordinator: Option<Client>,
    /// Those that have left a page unanswered since the last one came. Their copy of an entry may be damaged.
    silent: Vec<HostPort>,
    downloads: Arc<Mutex<Downloads>>,
    /// How many pages in a row did not come. A slow line gets more time.
    timeouts: u32,
    gauges: Gauges,
    started: Instant,
}

/// The connections for chunks, which each job takes over from the last.
#[derive(Default)]
struct Downloads {
    servidores: Vec<HostPort>,
    clients: Vec<Client>,
    has_failed: bool,
}

impl Chat {
    pub(super) fn new(context: ZmqContext, given: Servidores, gauges: Gauges) -> Self {
        let (known, peers, downloads) = Default::default();
        Self {
            context,
            given,
            known,
            peers,
            coordinator: None,
            silent: Vec::new(),
            downloads,
            timeouts: 0,
            gauges,
            started: Instant::now(),
        }
    }

    pub(super) fn for_job(&self) -> Self {
        Self {
            known: self.known.clone(),
            peers: self.peers.clone(),
            downloads: self.downloads.clone(),
            ..Self::new(self.context.clone(), self.given.clone(), self.gauges.clone())
        }
    }

    /// Tells the chat how the archive is doing, as every request does.
    pub(super) fn report(&mut self) {
        if let Err(error) = self.log(Index::MAX) {
            tracing::debug!("the chat was not told: {error}");
        }
    }

    /// Connects to the coordinator or, if there is none, to the servidor that has applied most. A silent one comes last.
    fn connect(&mut self) -> Result<Client, Failure> {
        let given = self.given.clone().addresses();
        let mut answers = ask_each(&self.context, &given, PATIENCE / 3);
        // The peers only now, because the name of a pod that is gone can take long to resolve.
        if !answers.iter().any(|(at, status)| status.role == Role::Coordinator && !self.silent.contains(at)) {
            answers = ask_each(&self.context, &[&given[..], &self.peers].concat(), PATIENCE);
        }
        if answers.iter().all(|(at, _)| self.silent.contains(at)) {
            self.silent.clear();
        }
        answers.sort_by_key(|(at, it)| {
            (self.silent.contains(at), Reverse((it.epoch, it.role == Role::Coordinator, it.applied)))
        });
        let Some((_, best)) = answers.first() else {
            let names: Vec<_> = given.iter().map(ToString::to_string).collect();
            return Err(Failure::failed(format!(
                "no answer from {}{}",
                names.join(", "),
                hint(&self.context)
            )));
        };
        self.peers =
            best.peers.iter().filter(|it| it.alive).filter_map(|it| it.address.parse().ok()).collect();
        self.known = answers.into_iter().map(|(at, _)| at).collect();
        Client::new(&self.context, &self.known[..1], PATIENCE)
    }

    fn page(&mut self, from: Index) -> Result<LogPage, Failure> {
        let mut client = self.coordinator.take().map_or_else(|| self.connect(), Ok)?;
        let request = self.gauges.request(from);
        let reply = client.exchange(request.encode(), PATIENCE * (1 << self.timeouts.min(3)))?;
        self.timeouts = if reply.is_some() { 0 } else { self.timeouts + 1 };
        let Some(reply) = reply else {
            self.silent.push(self.known[0].clone());
            return Err(Failure::failed(format!("no answer from {}", self.known[0])));
        };
        self.silent.clear();
        let page = LogPage::decode(&reply)
            .map_err(|_| Failure::failed(papo_status::too_old(&self.known[0].to_string())))?;
        // A servidor that has more to give is worth keeping, too.
        self.coordinator = (page.is_current || page.applied > from).then_some(client);
        Ok(page)
    }
}

impl Source for Chat {
    fn log(&mut self, from: Index) -> Result<LogPage, String> {
        let was_connected = self.coordinator.is_some();
        let mut page = self.page(from);
        if was_connected && self.coordinator.is_none() {
            page = self.page(from);
        }
        page.map_err(|error| error.to_string())
    }

    fn uptime(&self) -> Duration {
        self.started.elapsed()
    }

    fn chunks(&mut self, chunks: &[ChunkRef]) -> Vec<Result<Option<Vec<u8>>, String>> {
        let mut downloads = self.downloads.lock().expect("a panic ends the process");
        if downloads.servidores != self.known {
            downloads.servidores.clone_from(&self.known);
            downloads.clients.clear();
        }
        while downloads.clients.len() < chunks.len() {
            match Client::new(&self.context, &self.known, CHUNK_PATIENCE) {
                Ok(client) => downloads.clients.push(client),
                Err(error) => return vec![Err(error.to_string()); chunks.len()],
            }
        }
        let patience = CHUNK_PATIENCE * (1 + u32::from(downloads.has_failed));
        let read = in_parallel(downloads.clients.iter_mut().zip(chunks), |(client, chunk)| {
            download(client, patience, chunk).map_err(|it| it.to_string())
        });
        downloads.has_failed = read.iter().any(Result::is_err);
        read
    }
}

fn download(
    client: &mut Client,
    patience: Duration,
    &ChunkRef { index, file, offset, .. }: &ChunkRef,
) -> Result<Option<Vec<u8>>, Failure> {
    let request = Request::new(Body::read(Download { file, offset, backup: true }));
    let silence =
        || Failure::failed("no answer from the servidor, or from its bucket for files if it has one");
    let reply = client.exchange(request.encode(), patience)?.ok_or_else(silence)?;
    let reply = Reply::decode(&reply).map_err(Failure::failed)?;
    let why = match reply.answer {
        _ if reply.index < index => "the servidor is behind".to_owned(),
        Ok(Answer::Read(QueryReply::Download(part))) => return Ok(Some(part.data)),
        Err(failure) if failure.reason == Refusal::NoSuchFile.into() => return Ok(Some(Vec::new())),
        Err(failure) if failure.reason == Refusal::FileLost.into() => return Ok(None),
        Err(failure) => failure.to_string(),
        Ok(_) => "unexpected answer".to_owned(),
    };
    // Only this servidor's copy may be damaged.
    client.move_on();
    Err(Failure::failed(why))
}
