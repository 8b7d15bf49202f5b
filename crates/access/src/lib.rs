//! Who may make a request, and what a servidor does with it, as far as that depends on the state of the chat.
//!
//! Each operation and each query states who may request it. This crate enforces that, with sessions, passwords, invitations
//! and keys. It does no I/O, so the real servidor and the simulated one share it.
//!
//! `serve` has the stages of a request, and `proof`, `write` and `reply` what all requests share. The other files are subjects. An
//! operation without the fast path needs a step in one of them, and is refused until it has one.

mod admission;
mod enter;
mod identity;
mod imports;
mod invitations;
mod keys;
mod mail;
mod media;
mod mentions;
mod passwords;
mod preliminary_write;
mod proof;
mod reply;
mod reports;
mod retries;
mod second_factor;
mod serve;
mod sessions;
mod setup;
mod sign_on;
mod tokens;
mod write;

pub use admission::{Route, required_pass};
pub use imports::EarlierImport;
pub use media::recognise;
pub use mentions::{IsOnline, find_mentions};
pub use preliminary_write::PreliminaryWrite;
pub use reports::report_payload;
pub use serve::{Checked, Moment, Step};

use std::ops::{Deref, DerefMut};

use papo_protocol::log::Index;
use papo_protocol::wire::request::Request;

/// A request that a servidor has received, and has not answered yet.
#[derive(Debug)]
pub struct Received {
    request: Request,
    /// `None` while its [access](Request::access) is as it was given.
    route: Option<Route>,
    /// The text that an edit replaces, once the edit is authorized.
    replaced_text: Option<String>,
    /// The last entry that was applied before the target was looked up.
    looked_up_at: Index,
    /// The same, if the request is an edit that would leave its target as it was then.
    unchanged_at: Option<Index>,
    /// The ids and labels of the tokens that the write may end. Their end erases the labels.
    own_tokens: Vec<(u64, String)>,
}

impl From<Request> for Received {
    fn from(request: Request) -> Self {
        Self {
            request,
            route: None,
            replaced_text: None,
            looked_up_at: 0,
            unchanged_at: None,
            own_tokens: Vec::new(),
        }
    }
}

impl Deref for Received {
    type Target = Request;

    fn deref(&self) -> &Request {
        &self.request
    }
}

impl DerefMut for Received {
    fn deref_mut(&mut self) -> &mut Request {
        &mut self.request
    }
}
