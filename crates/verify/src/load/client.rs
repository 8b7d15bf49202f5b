use std::collections::{BTreeSet, VecDeque};
use std::time::Duration;

use papo_client::RequestId;

use crate::audit::{Act, Topic};

/// One client with a session.
#[derive(Debug)]
pub(super) struct Client {
    /// The name that it has, or tries to take, as its user.
    pub(super) name: String,
    pub(super) stage: Stage,
    /// The write that has not been settled.
    pub(super) open: Option<Open>,
    /// When it says something next.
    pub(super) next: Duration,
    /// From when on its next message also triggers a read of the newest page.
    pub(super) next_page: Duration,
    /// The number of messages that it has started to send.
    pub(super) said: u64,
    /// The id of the last message that it was shown, until it replies.
    pub(super) heard: Option<String>,
    pub(super) is_connected: bool,
    /// The session's token.
    pub(super) session: Option<String>,
    /// Everything that it follows was shown up to this index, according to its session.
    pub(super) complete: u64,
    /// The topics whose messages it must be shown.
    pub(super) follows: BTreeSet<Topic>,
    pub(super) rng: fastrand::Rng,
}

/// The stage of a client's life.
#[derive(Debug)]
pub(super) enum Stage {
    /// It waits until the channels exist.
    Outside,
    /// It logs in. These are the remaining steps.
    Entering(VecDeque<Step>),
    Present,
    /// It can no longer take part.
    Gone,
}

/// A step before a client talks. Channels are identified by their number.
#[derive(Clone, Copy, Debug)]
pub(super) enum Step {
    /// Logs in as its bot, or under a fresh name.
    LogIn,
    /// Creates a channel.
    Create(usize),
    /// Follows a channel.
    Join(usize),
}

/// A write that has not been settled.
#[derive(Debug)]
pub(super) struct Open {
    pub(super) id: RequestId,
    pub(super) act: Act,
    /// The step that it belongs to. `None` for a message.
    pub(super) step: Option<Step>,
    pub(super) began: Duration,
    /// Whether it is sent once more after the acknowledgement.
    pub(super) repeat: bool,
    /// Whether it counts as failed already, and is only retried to learn its outcome.
    pub(super) failed: bool,
}

impl Client {
    pub(super) fn new(rng: fastrand::Rng) -> Self {
        Self {
            name: String::new(),
            stage: Stage::Outside,
            open: None,
            next: Duration::ZERO,
            next_page: Duration::ZERO,
            said: 0,
            heard: None,
            is_connected: false,
            session: None,
            complete: 0,
            follows: BTreeSet::new(),
            rng,
        }
    }

    pub(super) fn is_present(&self) -> bool {
        matches!(self.stage, Stage::Present)
    }

    /// Whether it would say something when it is time.
    pub(super) fn is_idle(&self) -> bool {
        self.is_present() && self.open.is_none()
    }
}
