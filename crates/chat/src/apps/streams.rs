//! Orders the pieces of streamed answers, which come too often to be logged one by one.
//!
//! The coordinator joins the pieces of a stream into a journal, and lets one writer a second put that into the message. A writer is a gateway
//! that has taken a piece, and it keeps a copy of the journal. A new coordinator takes the longest copy. It waits for those of all writers,
//! because any of them may have the last piece. That is why the log lists each writer but the first.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use papo_protocol::Refusal;
use papo_protocol::clock::{Instant, WallTime};
use papo_protocol::log::Index;
use papo_protocol::query::{StreamProgress, StreamState, SyncStream};
use serde::{Deserialize, Serialize};

/// The least time between two turns at writing.
const PACE: Duration = Duration::from_secs(1);
/// The most bytes of the journals of one bot, and of all bots.
const BYTES_OF_BOT: usize = 4 << 20;
const BYTES_OF_ALL: usize = 16 << 20;
/// What a stream counts as besides its journal.
const OVERHEAD: usize = 4096;
/// The most writers that the log lists for one bot.
const MAX_WRITERS: usize = 10_000;

/// A bot and its message.
type Key = (Index, Index);

/// The writers that have joined streams, each with the time at which it did.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Writers(BTreeMap<(Key, u64), WallTime>);

impl Writers {
    pub(super) fn add(&mut self, key: Key, writer: u64, now: WallTime) -> Result<(), Refusal> {
        self.0.retain(|_, joined| now < joined.plus(2 * SyncStream::LIFETIME));
        if self.0.keys().filter(|((bot, _), _)| *bot == key.0).count() >= MAX_WRITERS {
            return Err(Refusal::TooMuchStreamed);
        }
        self.0.insert((key, writer), now);
        Ok(())
    }

    pub(super) fn of(&self, key: Key) -> BTreeSet<u64> {
        let joined = self.0.range((key, 0)..=(key, u64::MAX)).map(|((_, writer), _)| *writer);
        joined.chain([SyncStream::FIRST_WRITER]).collect()
    }
}

#[derive(Clone, Debug, Default)]
pub struct Streams {
    all: BTreeMap<Key, Stream>,
    is_follower: bool,
    next_sweep: Instant,
}

#[derive(Clone, Debug, Default)]
struct Stream {
    state: StreamState,
    journal: String,
    /// The writers whose whole copies the journal has.
    gathered: BTreeSet<u64>,
    /// How much of the journal the message shows.
    written: usize,
    next_turn: Instant,
    expires: Instant,
}

impl Streams {
    pub(super) fn sync(
        &mut self,
        bot: Index,
        request: &SyncStream,
        writers: &BTreeSet<u64>,
        now: Instant,
    ) -> Result<StreamProgress, Refusal> {
        let key = (bot, request.target);
        let known = self.all.get(&key);
        let Some(writer) = request.writer.filter(|writer| writers.contains(writer) && !self.is_follower)
        else {
            let state = known.map(|stream| stream.state).unwrap_or_default();
            return Ok(StreamProgress { state, ..StreamProgress::default() });
        };
        if known.is_none() || !request.piece.is_empty() || !request.copy.is_empty() {
            self.require_room(bot)?;
        }
        let stream =
            self.all.entry(key).or_insert_with(|| Stream { next_turn: now + PACE, ..Stream::default() });
        stream.expires = now + SyncStream::MAX_PAUSE;
        if request.close {
            stream.close();
        }
        if stream.state == StreamState::Gathering {
            stream.gather(request, writer, writers);
        }
        Ok(stream.advance(request, now))
    }

    fn require_room(&self, bot: Index) -> Result<(), Refusal> {
        let size = |(_, stream): (&Key, &Stream)| OVERHEAD + stream.journal.len();
        let of_bot: usize = self.all.range((bot, 0)..=(bot, Index::MAX)).map(size).sum();
        let of_all: usize = self.all.iter().map(size).sum();
        if of_bot < BYTES_OF_BOT && of_all < BYTES_OF_ALL { Ok(()) } else { Err(Refusal::TooMuchStreamed) }
    }
}

impl Stream {
    fn close(&mut self) {
        self.state = StreamState::Closed;
        self.journal = String::new();
    }

    fn gather(&mut self, request: &SyncStream, writer: u64, writers: &BTreeSet<u64>) {
        if request.copy_from == self.journal.len() {
            self.journal.push_str(&request.copy);
        }
        if request.known <= self.journal.len() {
            self.gathered.insert(writer);
        }
        if self.gathered.is_superset(writers) {
            self.state = StreamState::Open;
        }
    }

    fn advance(&mut self, request: &SyncStream, now: Instant) -> StreamProgress {
        // A copy that does not fit the journal proves that a piece is lost.
        if self.state == StreamState::Open && !self.journal.is_char_boundary(request.known) {
            self.close();
        }
        let mut progress = StreamProgress { state: self.state, ..StreamProgress::default() };
        if self.state == StreamState::Open {
            // The request may be a retry.
            if !self.journal[request.known..].contains(&request.piece) {
                self.journal.push_str(&request.piece);
            }
            self.written = self.written.max(request.written);
            progress.news = self.journal[request.known..].to_owned();
            progress.has_turn =
                request.wants_turn && self.written < self.journal.len() && self.next_turn <= now;
        }
        if progress.has_turn {
            self.next_turn = now + PACE;
        }
        StreamProgress { length: self.journal.len(), ..progress }
    }
}

impl Streams {
    /// Forgets the streams that have ended. A servidor that does not coordinate forgets all, because they go on without it.
    pub fn keep_up_streams(&mut self, coordinates: bool, now: Instant) {
        self.is_follower = !coordinates;
        if !coordinates || self.next_sweep <= now {
            self.next_sweep = now + PACE;
            self.all.retain(|_, stream| coordinates && now < stream.expires);
        }
    }
}
