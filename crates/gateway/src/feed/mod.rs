//! The feed: what happens in the chat, for pages and for bots. It knows neither HTTP nor the form in which a route sends events.
//!
//! Each connection has a session ([`people`]), whose events wait in its `backlog`. A route reads them in one of two ways:
//!
//! * A [`Lookahead`] passes on the session's events as they come, and a new message costs no read. Pages use it.
//! * A [`LogReader`] brings records in the order of the log, from one [`position`]. Event streams use it, and so does Socket
//!   Mode, whose position a [`Bookmark`] keeps.
//!
//! Both fetch the messages that a record has changed through `lookups`, and [`Changes`] decides which of them the receiver may see.

mod arrivals;
mod backlog;
mod bookmark;
mod changes;
mod distribution;
mod focus;
mod handover;
mod log_reader;
mod lookahead;
mod lookups;
mod pace;
pub mod people;
pub(crate) mod position;
mod version;
mod wakes;

use self::arrivals::Arrivals;
pub(crate) use self::arrivals::Turn;
pub(crate) use self::bookmark::{Bookmark, EventKey, Shift};
pub(crate) use self::changes::Changes;
pub(crate) use self::distribution::size_as_json;
pub(crate) use self::focus::Focus;
pub(crate) use self::log_reader::{BotItem, Form, Item, LogReader};
pub(crate) use self::lookahead::{Lookahead, Upcoming};
pub(crate) use self::lookups::Found;
use self::lookups::Lookups;
use self::pace::Pace;
use self::people::People;
use crate::memory::{Memory, Pool};

/// What all readers of one gateway share.
pub(crate) struct Feed {
    people: People,
    lookups: Lookups,
    reading: Pool,
    pace: Pace,
    pub(crate) arrivals: Arrivals,
}

impl Feed {
    pub(crate) fn new(people: People, memory: &Memory) -> Self {
        Self {
            lookups: Lookups::new(people.clone()),
            people,
            reading: memory.reading.clone(),
            pace: Pace::new(),
            arrivals: Arrivals::new(),
        }
    }
}
