//! Checks whether every promise was kept, by comparing two kinds of evidence:
//!
//! * A [`Ledger`] is what an observer *outside* the cluster recorded while it happened: attempts, answers, messages shown and
//!   pages read, in the order in which the observer saw them. A [`Recorder`] keeps it. It can write each line to a file before it
//!   goes on, so that a crash of the tester loses nothing.
//! * A [`HistoryDump`] is the history that one servidor returns afterwards, read directly from it.
//!
//! [`audit`] checks one against the other and returns a [`Report`]: a sentence for each broken promise ([`Violation`]), and a
//! [`Fate`] for each message. `checks/` has one checker for each promise:
//!
//! | promise | fails if |
//! |---|---|
//! | [`Promise::Durable`] (P1) | a message that was acknowledged or shown, or a confirmed file, is missing from a servidor or differs there |
//! | [`Promise::Once`] (P2) | a request took effect twice, or got two different answers |
//! | [`Promise::Convergence`] (P3) | two servidores have different records or states at the same index |
//! | [`Promise::Order`] (P4) | index, Lamport clock or time does not grow; an effect precedes its cause; a page changed in its middle |
//! | [`Promise::Session`] (P5) | a read went backwards, or lacks the reader's own write |
//! | [`Promise::Names`] (P6) | two first logins, or two channel creations, won the same name |
//! | [`Promise::Delivery`] (P8) | a follower was shown a message twice, out of order, by mistake, or not at all |
//! | [`Promise::Refusal`] (P10) | a refused request took effect |
//! | [`Promise::Erased`] (P12) | a servidor still gives a file that was erased |
//!
//! Indices are positions in the replicated log, from 1. The module does no I/O except for the recorder's file, reads no clock
//! except for the recorder's stopwatch, and uses no randomness.
//!
//! Not done here: P7 (availability) and P9 (clocks) are measured over time and cannot be read from a history. Request ids must be
//! unique among all ledgers of an audit. Ledgers are trusted: if an observer records an answer that it did not get, the audit
//! reports violations that did not happen.

mod act;
mod checks;
mod event;
mod evidence;
mod fate;
mod files;
mod history;
mod ledger;
mod names;
mod recorder;
mod report;

pub use act::Act;
pub use checks::{Promise, Violation, check};
pub use event::{Entry, Event, RequestId, Topic};
pub use evidence::Evidence;
pub use fate::{Fate, FateCounts};
pub use files::FileContent;
pub use history::{ExportPage, HistoryDump, Record, Scope, StateDigest};
pub use ledger::{Ledger, LoadError};
pub use recorder::{JournalError, Recorder};
pub use report::{Report, audit};
