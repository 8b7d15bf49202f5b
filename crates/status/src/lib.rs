//! Decides from the statuses of the servidores what needs an operator.
//!
//! [`judge`] is a pure function, and its [`Problem`]s have no words, so every program can show them in its own language.
//! [`places`] merges what the servidores know about archives, and [`report`] makes the answer to the service `cluster`.

mod elections;
mod log;
mod members;
mod notes;
mod places;
mod problems;
mod reach;
mod releases;
mod report;
mod sentences;

use papo_protocol::wire::reply::{Role, Status};

pub use elections::merge_elections;
pub use log::{log_problems, merge_entries};
pub use members::{expected_names, known_peers};
pub use notes::{Note, notes};
pub use places::{Flaw, Place, is_live, places, worst};
pub use problems::{Problem, judge, lacks_key};
pub use reach::running_gateways;
pub use releases::{OLDEST_PEER_VERSION, too_old, unfinished};
pub use report::{report, withhold};
pub use sentences::{entry_names, place_name, sentence};

/// The coordinator of the highest epoch, if one has answered.
fn coordinator<'a>(servidores: &[&'a Status]) -> Option<&'a Status> {
    let coordinators = servidores.iter().filter(|servidor| servidor.role == Role::Coordinator);
    coordinators.max_by_key(|servidor| servidor.epoch).copied()
}
