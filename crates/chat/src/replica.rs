//! One servidor of the chat: a [replica](papo_replica::replica) of the state machine [`Chat`].
//!
//! This layer adds what only the chat needs: updates of the views, the last indexes of conversations, snapshots, and
//! readings of the clock.

mod actions;
mod clock_watch;
mod recovery;
mod snapshot;
mod state_machine;
mod write;

use std::collections::VecDeque;
use std::time::Duration;

use papo_protocol::Refusal;
use papo_protocol::clock::{Instant, Now, WallTime};
use papo_protocol::log::{ClusterId, Entry, Epoch, Index, WriteRequest};
use papo_protocol::voters::{ServerId, VoterHistory};
use papo_replica::replica as generic;

use crate::ChatState;
use crate::channels::recent_tips;
use crate::repair::Condition;

pub use self::actions::Output;
pub use self::recovery::Recovery;
pub use self::snapshot::{Snapshot, UnusableSnapshot};
pub use self::state_machine::Chat;
pub use papo_replica::repair::{Scrub, Sweep};
pub use papo_replica::replica::{
    Ack, Availability, CopiesRequest, DamageStatus, FETCH_BYTES, FETCH_ENTRIES, HardState, Heartbeat, Hello,
    PeerStatus, RequestLimits, RequestToken, Role, Settings, Status, StepDownReason, Timing, VoteGranted,
    WriteId,
};

/// An event for [`Replica::handle`].
pub type Input = generic::Input<Chat>;

/// A client's request, and when it must be answered.
pub type ReplicaRequest = generic::ReplicaRequest<Chat>;

/// A read or a write.
pub type ClientRequest = generic::ClientRequest<Chat>;

/// The answer to a client's request.
pub type Answer = generic::Answer<Refusal>;

/// One message from servidor to servidor. The version of this protocol is in `crates/servidor/src/codec.rs`.
pub type Message = papo_protocol::codec::Message;

/// New entries and the commit index.
pub type Batch = generic::Batch<Entry>;

/// Copies of entries for a damaged servidor.
pub type Copies = generic::Copies<Entry>;

/// Clients' writes on their way to the coordinator.
pub type Submission = generic::Submission<WriteRequest>;

/// An event for logs and metrics.
pub type Notice = generic::Notice<Entry>;

/// One servidor. It is driven like [any replica](papo_replica::replica).
#[derive(Debug)]
pub struct Replica {
    inner: generic::Replica<Chat>,
    outputs: VecDeque<Output>,
    /// The last epoch in which this servidor has announced itself.
    announced: Epoch,
    /// The last applied index each time the conversations' last indexes were published. It covers `activity_window`.
    applied_history: VecDeque<(Instant, Index)>,
    /// How long a conversation counts as recently active.
    activity_window: Duration,
    clock_watch: clock_watch::ClockWatch,
}

macro_rules! delegate {
    ($(fn $name:ident($($argument:ident: $Argument:ty)?) -> $Result:ty;)*) => {$(
        #[doc = concat!("See [`papo_replica::replica::Replica::", stringify!($name), "`].")]
        #[must_use]
        pub fn $name(&self $(, $argument: $Argument)?) -> $Result {
            self.inner.$name($($argument)?)
        }
    )*};
}

impl Replica {
    delegate! {
        fn deadline() -> Instant;
        fn me() -> &ServerId;
        fn cluster() -> Option<ClusterId>;
        fn voter_history() -> &VoterHistory;
        fn rank() -> u64;
        fn coordinates() -> bool;
        fn has_taken_over() -> bool;
        fn waiting() -> usize;
        fn recent_entry(index: Index) -> Option<&Entry>;
        fn stored_end() -> Index;
        fn has_hole() -> bool;
        fn condition_of(index: Index) -> Option<Condition>;
        fn damage(now: Now) -> DamageStatus;
        fn drained() -> bool;
        fn has_unapplied() -> bool;
        fn would_campaign_against(rank: u64) -> bool;
        fn awaits_finish(now: Now) -> bool;
        fn hello(now: Now) -> Hello;
        fn status(now: Now) -> Status;
        fn agreed_time(now: Now) -> WallTime;
        fn wall_time(now: Now) -> WallTime;
        fn trusted_time(now: Now) -> Option<WallTime>;
        fn confirmed_time(now: Now) -> WallTime;
    }

    /// Processes one input. After one or more of them, call [`Replica::poll_output`] until it returns `None`.
    pub fn handle(&mut self, now: Now, input: Input) {
        self.inner.handle(now, input);
        self.watch_clock(now);
        // After the next input, a conversation's last index could overtake the message that it belongs to.
        while let Some(output) = self.inner.take_output() {
            self.translate(now, output);
        }
    }

    /// Returns the next action for the driver, or `None` if there is nothing to do until the next input.
    #[must_use]
    pub fn poll_output(&mut self, now: Now) -> Option<Output> {
        if self.outputs.is_empty() {
            let output = self.inner.poll_output(now)?;
            self.translate(now, output);
        }
        self.outputs.pop_front()
    }

    /// The chat, as of the last applied entry.
    pub fn chat(&self) -> &ChatState {
        &self.inner.state().state
    }

    /// Whether an earlier attempt of this write is applied, so that it would get the same outcome.
    pub fn has_outcome_of(&self, write: &WriteRequest) -> bool {
        write::recorded_outcome(write, self.chat()).is_some()
    }

    fn translate(&mut self, now: Now, output: generic::Output<Chat>) {
        use generic::Output as Generic;
        let output = match output {
            Generic::Send { to, message } => Output::Send { to, message },
            Generic::SendHello(hello) => Output::SendHello(hello),
            Generic::Broadcast(message) => Output::Broadcast(message),
            Generic::Persist { id, write } => Output::Persist { id, write },
            Generic::ReadLog { read, from, count } => Output::ReadLog { read, from, count },
            Generic::ExamineLog { read, range } => Output::ExamineLog { read, range },
            Generic::Answer { token, answer } => Output::Answer { token, answer },
            Generic::Applied(results) => Output::UpdateViews {
                updates: results.into_iter().filter_map(|result| result.view_update).collect(),
                applied: self.chat().last_applied(),
            },
            Generic::Publish(delivery) => Output::Publish(delivery),
            Generic::Announce { epoch } => return self.announce(now.instant, epoch),
            Generic::Availability(availability) => Output::Availability(availability),
            Generic::Notice(notice) => Output::Notice(notice),
        };
        self.outputs.push_back(output);
    }

    /// Adds the last indexes of recently active conversations to a repeated announcement, so that clients notice a loss.
    fn announce(&mut self, now: Instant, epoch: Epoch) {
        self.outputs.push_back(Output::Announce { epoch });
        if std::mem::replace(&mut self.announced, epoch) != epoch {
            // Another servidor has published the last indexes until now.
            return self.applied_history.clear();
        }
        let after = self.record_applied(now);
        let tips = recent_tips(&self.inner.state().state, after);
        self.outputs.extend(tips.map(|(topic, index)| Output::PublishLastIndex { topic, index }));
    }

    /// Records the last applied index, and returns the one of `activity_window` ago, or 0 if unknown.
    fn record_applied(&mut self, now: Instant) -> Index {
        self.applied_history.push_back((now, self.chat().last_applied()));
        let is_old = |(at, _): &(Instant, Index)| now.duration_since(*at) >= self.activity_window;
        while self.applied_history.get(1).is_some_and(is_old) {
            self.applied_history.pop_front();
        }
        self.applied_history.front().filter(|record| is_old(record)).map_or(0, |(_, applied)| *applied)
    }
}
