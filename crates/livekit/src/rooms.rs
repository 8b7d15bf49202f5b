//! The thread that lists LiveKit's rooms, and removes people from them.
//!
//! Nothing is retried here. The next listing shows who is still there, and the core asks for the removal again.

use std::cell::RefCell;
use std::collections::HashMap;
use std::sync::mpsc;
use std::time::Duration;
use std::{io, thread};

use futures::{StreamExt, stream};
use papo_protocol::{CallParticipant, CallRoom};
use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};
use tokio::time::{Instant, timeout_at};

use crate::api::Api;
use crate::{Error, LiveKit};

/// These two bound the number of connections. The second also keeps one stuck room from taking them all.
const ROOMS_AT_ONCE: usize = 32;
const EVICTIONS_AT_ONCE_PER_ROOM: usize = 4;
/// Resolving a name blocks a thread, even after the request has timed out.
const RESOLVER_THREADS: usize = 8;

/// The result of one poll.
#[derive(Debug)]
pub struct Listing {
    /// The rooms, or `None` if LiveKit has not named them. A room that has failed has its last known participants.
    pub rooms: Option<Vec<CallRoom>>,
    /// A failure of this poll, or else of the last evictions.
    pub error: Option<Error>,
}

/// The removal of one participant from a room, or of the whole room.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Eviction {
    room: String,
    identity: Option<String>,
}

impl Eviction {
    /// Disconnects one participant.
    pub const fn participant(room: String, identity: String) -> Self {
        Self { room, identity: Some(identity) }
    }

    /// Disconnects everybody, and deletes the room.
    pub const fn everybody(room: String) -> Self {
        Self { room, identity: None }
    }
}

enum Command {
    List { prefix: String, reply: mpsc::Sender<Listing> },
    Evict(Vec<Eviction>),
}

/// The handle of the thread. No method waits for LiveKit, and neither does dropping it.
#[derive(Debug)]
pub struct Rooms(UnboundedSender<Command>);

impl Rooms {
    /// Starts the thread, which calls `wake` when a listing is ready.
    ///
    /// Each of these may take `patience`: naming the rooms, listing all their participants, and one batch of evictions.
    ///
    /// # Errors
    /// If the system gives no thread.
    pub fn start(server: LiveKit, patience: Duration, wake: impl Fn() + Send + 'static) -> io::Result<Self> {
        let runtime = tokio::runtime::Builder::new_current_thread()
            .max_blocking_threads(RESOLVER_THREADS)
            .enable_all()
            .build()?;
        let (sender, mut receiver) = unbounded_channel();
        thread::Builder::new().name("livekit".to_owned()).spawn(move || {
            let worker = Worker {
                api: Api::new(server),
                patience,
                last_seen: RefCell::default(),
                eviction_error: RefCell::default(),
            };
            let commands = stream::poll_fn(|context| receiver.poll_recv(context));
            runtime.block_on(commands.for_each_concurrent(None, |command| worker.run(command, &wake)));
        })?;
        Ok(Self(sender))
    }

    /// Starts listing the rooms whose names begin with `prefix`. Drop the receiver to ignore the result.
    pub fn list(&self, prefix: String) -> mpsc::Receiver<Listing> {
        let (reply, listing) = mpsc::channel();
        self.send(Command::List { prefix, reply });
        listing
    }

    /// Starts a batch of evictions. An empty batch says that none is needed any more, so their last failure is forgotten.
    pub fn evict(&self, evictions: Vec<Eviction>) {
        self.send(Command::Evict(evictions));
    }

    fn send(&self, command: Command) {
        // The thread runs for as long as this handle exists.
        let _ = self.0.send(command);
    }
}

struct Worker {
    api: Api,
    patience: Duration,
    /// The participants of each room. Without them, a room that fails would look empty, and its call would end.
    last_seen: RefCell<HashMap<String, Vec<CallParticipant>>>,
    eviction_error: RefCell<Option<Error>>,
}

impl Worker {
    async fn run(&self, command: Command, wake: &impl Fn()) {
        match command {
            Command::List { prefix, reply } => {
                if reply.send(self.list(&prefix).await).is_ok() {
                    wake();
                }
            }
            Command::Evict(evictions) => {
                let result = self.evict(evictions).await;
                self.eviction_error.replace(result.err());
            }
        }
    }

    async fn list(&self, prefix: &str) -> Listing {
        let mut names = match before(Instant::now() + self.patience, self.api.room_names()).await {
            Ok(names) => names,
            Err(error) => return Listing { rooms: None, error: Some(error) },
        };
        names.retain(|name| name.starts_with(prefix));
        let deadline = Instant::now() + self.patience;
        let requests = stream::iter(names).map(|name| async move {
            let answer = before(deadline, self.api.participants(&name)).await;
            (name, answer)
        });
        let answers: Vec<_> = requests.buffer_unordered(ROOMS_AT_ONCE).collect().await;

        let mut error = self.eviction_error.borrow().clone();
        let mut earlier = self.last_seen.take();
        let mut rooms = Vec::new();
        for (name, answer) in answers {
            let participants = answer.unwrap_or_else(|failure| {
                error = Some(failure);
                earlier.remove(&name).unwrap_or_default()
            });
            self.last_seen.borrow_mut().insert(name.clone(), participants.clone());
            rooms.push(CallRoom::new(name, participants));
        }
        rooms.sort_by(|one, other| one.name.cmp(&other.name));
        Listing { rooms: Some(rooms), error }
    }

    async fn evict(&self, evictions: Vec<Eviction>) -> Result<(), Error> {
        let mut by_room: HashMap<&str, Vec<&Eviction>> = HashMap::new();
        for eviction in &evictions {
            by_room.entry(&eviction.room).or_default().push(eviction);
        }
        let rooms = by_room.into_values().map(|evictions| {
            let requests = evictions.into_iter().map(|eviction| self.evict_one(eviction));
            attempt_all(requests, EVICTIONS_AT_ONCE_PER_ROOM)
        });
        before(Instant::now() + self.patience, attempt_all(rooms, ROOMS_AT_ONCE)).await
    }

    async fn evict_one(&self, Eviction { room, identity }: &Eviction) -> Result<(), Error> {
        match identity {
            Some(identity) => self.api.remove(room, identity).await,
            None => self.api.close(room).await,
        }
    }
}

async fn before<T>(deadline: Instant, work: impl Future<Output = Result<T, Error>>) -> Result<T, Error> {
    timeout_at(deadline, work).await.unwrap_or(Err(Error::Timeout))
}

/// Runs all tasks, even if some fail, and returns the first failure.
async fn attempt_all(
    tasks: impl Iterator<Item = impl Future<Output = Result<(), Error>>>,
    at_once: usize,
) -> Result<(), Error> {
    let results: Vec<_> = stream::iter(tasks).buffer_unordered(at_once).collect().await;
    results.into_iter().collect()
}

#[cfg(test)]
mod tests;
