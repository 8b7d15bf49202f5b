//! Checks a running chat from outside: clients that talk to it, a watch over its servidores, and one
//! verdict on whether every promise held.
//!
//! Bots and drills use this crate, and so do the tests. No service depends on it.
//!
//! | part | what |
//! |---|---|
//! | [`Load`] | clients that talk and keep a ledger; [`Sessions`] is the part of them that can rest and resume |
//! | [`Fixtures`] | bots and private channels for a load in a chat that people use, and their removal |
//! | [`Watch`], [`View`], [`check_health`] | what the servidores report about themselves |
//! | [`read_back`] | reads the history and the files of each servidor in the end |
//! | [`audit`] | checks histories against ledgers: a [`Fate`](audit::Fate) for each message, a sentence for each broken promise |
//! | [`judge`] | adds the measurements and the proof of the fault, and reaches one [`Verdict`] |
//!
//! How a pause is measured: a client sends its next message only after the last one was answered, so one long wait counts as one
//! pause. A client's pause is its longest time between two acknowledgements. It includes the client's own period, and its own
//! delay before it retries a lost request ([`LoadSettings::retry`]).
//!
//! Not done here: P9 (clocks). The load does not try bad requests, such as a second login of one name or a malformed frame.

mod ask;
pub mod audit;
mod download;
pub mod evidence;
mod fixtures;
mod health;
mod judge;
mod load;
mod notes;
mod reach;
mod read_back;
mod status_poller;
mod timeline;
mod verdict;
mod view;
mod watch;

pub use ask::Asker;
pub use fixtures::{FixtureError, Fixtures};
pub use health::{Health, NotHealthy, check_health};
pub use judge::{
    ARCHIVED_WITHIN, CausedFault, Expectations, Judgement, Proof, Restore, Service, Trial, judge,
    judge_restored,
};
pub use load::{
    Bots, Conversation, Counters, FailedRequest, Load, LoadError, LoadRecord, LoadSettings, NotServed, Rest,
    Sessions,
};
pub use notes::{NO_ANSWER, attempt};
pub use reach::Reach;
pub use read_back::{ReadBack, read_back};
pub use timeline::Timeline;
pub use verdict::Verdict;
pub use view::{Leadership, View};
pub use watch::{Watch, WatchError, WatchReport};
