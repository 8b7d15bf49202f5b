//! Writes the head, and notices by reading it that the place has changed or has another archiver.
//!
//! The head is written rarely, because a bucket with versions keeps every one, and some allow one write a second to a name.

use std::io;
use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use super::{Archiver, Knowledge};
use crate::chain::Contents;
use crate::format::{HEAD, Head, encode};
use crate::objects::or_damage;
use crate::{Error, Fault};

/// The time between two heads, in the long run. Thirty days of them stay below the 10,000 versions that some servers allow.
const INTERVAL: Duration = Duration::from_mins(5);
/// How many heads may be written ahead of that rate, each when the chat has been quiet for [`PAUSE`].
const BURST: u32 = 4;
/// The least time between two heads.
const PAUSE: Duration = Duration::from_secs(3);
const CHANGED: &str =
    "it is not as it was left: its storage may have vanished or come back older, so it is read again";

/// When the head must be written.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Need {
    #[default]
    Never,
    /// A restore finds the changes without it.
    Sometime,
    /// A repair or an erasure waits for it.
    Soon,
}

#[derive(Default)]
pub(super) struct HeadWriter {
    /// Tells this process's heads from those of others.
    id: u64,
    /// The revision of this process's first head.
    claim: Option<u64>,
    pub(super) stored: Option<Head>,
    /// How far any piece reached when the place was read.
    furthest_listed: Index,
    pub(super) need: Need,
    changed_at: WallTime,
    tried_at: WallTime,
    /// When the heads so far would have been written at one for each [`INTERVAL`].
    paid_until: WallTime,
    /// Whether the next turn checks the place even if it has nothing to write.
    pub(super) must_check: bool,
    pub(super) failure: Option<String>,
}

impl HeadWriter {
    pub(super) fn new() -> Self {
        Self { id: crate::random(), ..Self::default() }
    }

    pub(super) fn begin_with(&mut self, contents: &Contents) {
        let named = contents.stored.as_ref().map_or(0, |head| head.last.index);
        self.need = if named < contents.head.last.index { Need::Soon } else { Need::Never };
        self.stored.clone_from(&contents.stored);
        self.furthest_listed = contents.listed.iter().map(|piece| piece.last).max().unwrap_or(0);
        self.failure = None;
    }

    pub(super) fn note_change(&mut self, need: Need, now: WallTime) {
        self.need = self.need.max(need);
        self.changed_at = now;
    }

    fn is_own(&self) -> bool {
        self.stored.as_ref().is_some_and(|head| head.revision.0 == self.id)
    }

    fn is_due(&self, now: WallTime) -> bool {
        // Another archiver learns of this one only from the head.
        let is_urgent = self.need == Need::Soon || self.failure.is_some() || !self.is_own();
        let is_quiet = now >= self.changed_at.plus(PAUSE);
        let is_old = now >= self.tried_at.plus(INTERVAL);
        let is_affordable = self.paid_until <= now.plus(INTERVAL * BURST);
        let is_wanted = is_urgent || is_old || is_quiet && is_affordable;
        is_wanted && now >= self.tried_at.plus(PAUSE)
    }
}

impl Archiver {
    pub(super) const fn lacks_head(&self) -> bool {
        self.writer.stored.is_none() && self.index() > 0
    }

    /// Fails unless the place is as the archiver has left it, as far as its head and its last piece show.
    pub(super) fn check_place(&mut self) -> Result<(), Error> {
        self.writer.must_check = true;
        self.check_head()?;
        let last = self.head.pieces.last().filter(|it| !self.chores.bad_pieces.contains(it)).copied();
        // A piece that is refused is there, and must not hold up the next.
        if let Some(last) = last
            && let Err(Error::Damaged(damage)) = self.archive.verify(&last.name())
        {
            let is_named = self.writer.stored.as_ref().is_some_and(|head| head.names(&last));
            if damage.fault == Fault::Missing && !is_named {
                return Err(self.place_has_changed());
            }
            self.note_bad_piece(last);
        }
        // Another archiver may have gone on for days, if this chat was a rehearsal.
        let furthest = self.writer.furthest_listed.max(self.index());
        if self.writer.claim.is_none() && self.archive.list_pieces()?.iter().any(|it| it.last > furthest) {
            return Err(self.place_has_changed());
        }
        self.writer.must_check = false;
        Ok(())
    }

    fn check_head(&mut self) -> Result<(), Error> {
        let known = self.writer.stored.as_ref().map(|head| head.revision);
        match or_damage(self.archive.head())? {
            Ok(head) if Some(head.revision) == known => {}
            // A request that seemed to fail has arrived.
            Ok(head) if head.revision == self.head.revision => self.writer.stored = Some(head),
            Ok(Head { revision: (author, number), .. }) => {
                let is_rival = author != self.writer.id && self.writer.claim.is_some_and(|it| number >= it);
                return Err(if is_rival { Error::OtherArchiver } else { self.place_has_changed() });
            }
            Err(_) if self.index() > 0 && self.archive.place.has_vanished() => {
                return Err(self.place_has_changed());
            }
            Err(_) if known.is_none() => {}
            Err(damage) if damage.fault == Fault::OtherKey => return Err(self.place_has_changed()),
            Err(damage) => {
                self.writer.stored = None;
                self.writer.need = Need::Soon;
                self.schedule.suspect(&damage);
            }
        }
        Ok(())
    }

    pub(super) fn place_has_changed(&mut self) -> Error {
        self.knowledge = Knowledge::Outdated;
        self.schedule.suspect(CHANGED);
        io::Error::other(CHANGED).into()
    }

    pub(super) fn save_if_due(&mut self) -> Result<(), Error> {
        // The pieces that the stored head names may take the room that the log needs.
        if self.is_stuck && self.writer.need == Need::Sometime {
            self.writer.need = Need::Soon;
        }
        if self.writer.is_due(self.now) { self.flush() } else { Ok(()) }
    }

    /// Lets the head name all that is stored, so that a restore notices if the newest piece gets lost.
    ///
    /// # Errors
    /// As a [turn](Self::turn).
    pub fn flush(&mut self) -> Result<(), Error> {
        let is_ready = self.knowledge == Knowledge::Matched && self.index() > 0;
        if self.writer.need == Need::Never || !is_ready || !self.chores.bad_pieces.is_empty() {
            return Ok(());
        }
        self.writer.tried_at = self.now;
        let saved = self.save();
        self.writer.failure = saved.as_ref().err().map(|error| format!("{HEAD} cannot be written: {error}"));
        saved
    }

    fn save(&mut self) -> Result<(), Error> {
        self.note_unlisted(&self.archive.list_pieces()?);
        self.check_head()?;
        if !self.chores.bad_pieces.is_empty() {
            return Ok(());
        }
        let number = self.clock.chat.as_micros().max(self.head.revision.1 + 1);
        self.head.revision = (self.writer.id, number);
        let head = Head { owed: self.files.for_head(self.index()), ..self.head.clone() };
        self.archive.put(HEAD, &encode(&head))?;
        let writer = &mut self.writer;
        writer.claim.get_or_insert(number);
        writer.stored = Some(head);
        writer.need = Need::Never;
        writer.paid_until = writer.paid_until.clamp(self.now, self.now.plus(INTERVAL * BURST)).plus(INTERVAL);
        Ok(())
    }
}
