//! Copies what is new in a chat. The archiver keeps nothing but the archive, so a new one continues wherever the last has died.
//!
//! A place that is not as the archiver has left it is read again, as at a start. So storage that has vanished, or has come back
//! older, needs no rules of its own.
//!
//! Before it adds anything, the archiver compares the archive's last entry with the chat's. That one rule keeps other chats out, and lets a
//! recovered chat continue in the same place with the same settings.

mod clock;
pub(crate) mod fetch;
mod files;
mod garbage;
mod head;
mod inventory;
mod jobs;
mod room;
mod schedule;
mod upkeep;

use std::io;
use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::wire::archive::LogPage;

use self::clock::Clock;
use self::fetch::{Fetched, fetch};
use self::files::Files;
use self::garbage::Garbage;
use self::head::{HeadWriter, Need};
use self::inventory::Inventory;
use self::jobs::Running;
pub use self::jobs::{Job, JobResult};
use self::room::Shortage;
pub use self::schedule::Policy;
use self::schedule::Schedule;
use self::upkeep::Chores;
use crate::chain::Contents;
use crate::format::{Head, Piece, PieceRef};
use crate::{Archive, ChunkRef, Error};

/// A piece of this size is not merged any more. Erasing one text writes its whole piece again.
pub(crate) const FULL_PIECE: usize = 2 << 20;
/// The pause before something that has failed is tried again. New entries are tried in every turn.
const RETRY_PAUSE: Duration = Duration::from_secs(5);
/// The checks of the place wait for the chat, so they are late if it has been away for this long.
const LONG_ABSENCE: Duration = Duration::from_mins(1);
const VANISHED: &str = "its folder is missing or empty. Mount its disk again. If the archive is lost for good, run \
                        `papo archives retire` for this destination to begin a new one";

/// The chat that is archived. An error is a sentence for its operator.
pub trait Source {
    /// Reads applied entries from `from` on.
    fn log(&mut self, from: Index) -> Result<LogPage, String>;

    /// Reads at most [`PARALLEL`](crate::PARALLEL) chunks. One that is erased has no bytes, and one that the chat has lost is `None`.
    fn chunks(&mut self, chunks: &[ChunkRef]) -> Vec<Result<Option<Vec<u8>>, String>>;

    /// Reads a monotonic clock.
    fn uptime(&self) -> Duration;
}

/// How a turn has left the archive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn {
    /// It has all that was confirmed before the turn.
    Complete,
    /// It lacks files, but has all that was confirmed this long before the turn. The next turn should follow the next [`Job`].
    Copying(Duration),
    /// The next turn should follow at once.
    Behind,
    /// The chat is a rehearsal, and this is not its archive.
    Waiting,
}

/// How well the archiver knows its place.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Knowledge {
    /// The place must be read again.
    Outdated,
    /// It is read, but may hold another chat's history. Nothing is written.
    Read,
    /// It holds this chat's history.
    Matched,
}

/// Why the place should hold an archive.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Witness {
    Archiver,
    Chat,
}

/// Keeps one archive up to date.
pub struct Archiver {
    archive: Archive,
    policy: Policy,
    /// What the place holds. The stored head may name less, and `files` has what is owed.
    head: Head,
    knowledge: Knowledge,
    witness: Option<Witness>,
    clock: Clock,
    /// The [time of the timers](Clock::advance) and the chat's last entry, as of the last turn.
    now: WallTime,
    applied: Index,
    /// Whether the newest entries could not be stored.
    is_stuck: bool,
    shortage: Option<Shortage>,
    /// Damaged objects that were not reported yet.
    repairs: u64,
    writer: HeadWriter,
    files: Files,
    garbage: Garbage,
    inventory: Inventory,
    schedule: Schedule,
    chores: Chores,
    running: Running,
}

impl Archiver {
    /// Reads where the archive stands, and writes nothing.
    ///
    /// # Errors
    /// If it cannot be reached, or read with this key.
    pub fn open(archive: Archive, policy: Policy) -> Result<Self, Error> {
        let mut archiver = Self {
            archive,
            policy,
            head: Head::default(),
            knowledge: Knowledge::Outdated,
            witness: None,
            clock: Clock::default(),
            now: WallTime::UNIX_EPOCH,
            applied: 0,
            is_stuck: false,
            shortage: None,
            repairs: 0,
            writer: HeadWriter::new(),
            files: Files::default(),
            garbage: Garbage::default(),
            inventory: Inventory::default(),
            schedule: Schedule::default(),
            chores: Chores::default(),
            running: Running::default(),
        };
        archiver.read_place()?;
        Ok(archiver)
    }

    /// The last entry in the archive.
    pub const fn index(&self) -> Index {
        self.head.last.index
    }

    /// How many more entries the chat had when it last answered.
    pub const fn entries_behind(&self) -> u64 {
        self.applied.saturating_sub(self.index())
    }

    /// How many damaged objects were found since the last call, and are copied again.
    pub fn take_repairs(&mut self) -> u64 {
        std::mem::take(&mut self.repairs)
    }

    /// Why a restore might fail or lack something, or why erasing does not go on, although the last turn has succeeded.
    pub fn problem(&self) -> Option<&str> {
        let problems = [
            self.writer.failure.as_deref(),
            self.chores.failure.as_deref(),
            self.files.problem(),
            self.inventory.failure.as_deref(),
            self.schedule.doubt.as_deref(),
            self.lacks_head().then_some("head.age is damaged or missing, and is being written again"),
            self.garbage.problem(),
        ];
        problems.into_iter().flatten().next()
    }

    /// Stores some of the new entries, and then does some chores. With nothing to do, it sends no request to the place.
    ///
    /// # Errors
    /// After one that [is passing](Error::is_passing), the next turn goes on.
    pub fn turn(&mut self, source: &mut dyn Source) -> Result<Turn, Error> {
        if self.knowledge == Knowledge::Outdated {
            self.read_place()?;
        }
        let fetched = match self.fetch_news(source) {
            Ok(Some(fetched)) => fetched,
            Ok(None) => return Ok(Turn::Waiting),
            // The chat may be lost, and its restore then learns from the head where the archive ends.
            Err(error @ Error::Chat(_)) => return self.flush().and(Err(error)),
            Err(error) => return Err(error),
        };
        let is_current = fetched.page.is_current;
        if fetched.end.is_some() || self.writer.must_check || self.has_chores() {
            self.check_place().inspect_err(|_| self.note_outage())?;
        }
        if self.index() == 0 {
            self.archive.place.create()?;
        }
        let was_idle = !self.is_stuck && self.files.waited(self.now).is_none();
        // New files get a lead of one turn, which is enough for most to arrive before their messages.
        if self.files.note_entries(&fetched, self.index(), self.now) && was_idle {
            return Ok(self.files.waited(self.now).map_or(Turn::Behind, Turn::Copying));
        }
        let appended = self.append(&fetched);
        self.is_stuck = appended.is_err();
        // A servidor that is catching up may not know yet that its chat is a rehearsal.
        if is_current {
            self.schedule.may_begin |= self.entries_behind() == 0 || self.is_stuck;
            self.do_chores(source)?;
            self.make_room()?;
        }
        self.save_if_due()?;
        appended?;
        if !is_current || self.entries_behind() > 0 {
            return Ok(Turn::Behind);
        }
        Ok(self.files.waited(self.now).map_or(Turn::Complete, Turn::Copying))
    }

    fn read_place(&mut self) -> Result<(), Error> {
        let contents = match self.archive.contents() {
            Err(Error::Empty) => Contents::default(),
            Err(Error::Incomplete { damage, .. }) => return Err(Error::Unreadable(damage)),
            read => read?,
        };
        self.writer.begin_with(&contents);
        self.head = contents.head;
        self.files = Files::inherit(std::mem::take(&mut self.head.owed));
        self.garbage = Garbage::default();
        self.inventory = Inventory::default();
        self.chores = Chores::default();
        self.schedule.begin_again();
        self.running.outdate();
        self.note_unlisted(&contents.listed);
        self.discard_strays(&contents.listed);
        self.knowledge = Knowledge::Read;
        Ok(())
    }

    /// Reads the entries that the archive lacks. Returns `None` if the chat is a rehearsal, and the archive its original's.
    fn fetch_news(&mut self, source: &mut dyn Source) -> Result<Option<Fetched>, Error> {
        let last = self.head.last;
        if last.index == 0 && self.archive.place.has_vanished() {
            self.note_page(&source.log(Index::MAX).map_err(Error::Chat)?, source.uptime());
            if self.witness.is_some() {
                self.knowledge = Knowledge::Outdated;
                return Err(io::Error::other(VANISHED).into());
            }
        }
        let fetched = fetch(source, last.index, Index::MAX, FULL_PIECE)?;
        let page = &fetched.page;
        if page.is_rehearsal && last.index > 0 && page.history != self.head.history {
            self.knowledge = Knowledge::Read;
            return Ok(None);
        }
        self.note_page(page, source.uptime());
        if fetched.end.is_none() && !page.is_current {
            return Err(Error::Chat("it has no coordinator".to_owned()));
        }
        if fetched.piece.previous != last.fingerprint {
            self.knowledge = Knowledge::Read;
            return Err(Error::OtherHistory);
        }
        self.knowledge = Knowledge::Matched;
        Ok(Some(fetched))
    }

    fn note_page(&mut self, page: &LogPage, uptime: Duration) {
        let now = self.clock.advance(self.now, page, uptime);
        let was_away = self.applied > 0 && now > self.now.plus(LONG_ABSENCE);
        self.now = now;
        self.schedule.correct_dates(page.time);
        if was_away {
            self.note_outage();
        }
        self.applied = page.applied;
        if page.is_known_place {
            self.witness = Some(Witness::Chat);
        } else if self.index() > 0 {
            self.witness = Some(Witness::Archiver);
        } else if page.is_current && self.witness == Some(Witness::Chat) {
            // An operator has retired the place.
            self.witness = None;
        }
    }

    fn append(&mut self, fetched: &Fetched) -> Result<(), Error> {
        let Some(end) = fetched.end else { return Ok(()) };
        let named = self.store_piece(self.index() + 1, end.index, &fetched.piece)?;
        if fetched.page.is_current || self.index() == 0 {
            self.head.history = fetched.page.history;
        }
        self.head.pieces.push(named);
        self.head.last = end;
        self.writer.note_change(Need::Sometime, self.now);
        Ok(())
    }

    fn store_piece(&mut self, first: Index, last: Index, piece: &Piece) -> Result<PieceRef, Error> {
        let named = PieceRef { first, last, id: crate::random(), bytes: piece.entries.len() };
        let size = self.archive.put_piece(&named, piece)?;
        self.inventory.add(named.name(), size);
        Ok(named)
    }
}
