use std::time::Duration;

use crate::read_back::ReadBack;
use crate::watch::WatchReport;
use crate::{LoadRecord, Timeline};

/// Everything that the verdict on a drill depends on.
#[derive(Clone, Copy, Debug)]
pub struct Trial<'a> {
    /// The drill's name.
    pub drill: &'a str,
    /// The clock of the drill, and its events.
    pub timeline: &'a Timeline,
    /// The results of its load.
    pub load: &'a LoadRecord,
    /// What was observed of the cluster in the meantime.
    pub watched: &'a WatchReport,
    /// The histories that were read afterwards.
    pub read: &'a ReadBack,
    /// The fault, or `None` if the drill causes none and is judged by its whole load.
    pub fault: Option<&'a CausedFault>,
    /// The requirements besides the promises that always hold.
    pub expectations: &'a Expectations,
    /// What could not be undone, in one sentence each. This does not change the verdict, which is about the time before.
    pub not_undone: &'a [String],
}

/// The fault that a drill caused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CausedFault {
    /// When it was caused (see [`Timeline::mark`]).
    pub at: Duration,
    /// When it ended, because the drill undid it or the cluster repaired itself. `None` if it lasted to the end of the load.
    pub until: Option<Duration>,
    /// Whether the fault is proven.
    pub proof: Proof,
}

/// Whether a fault was observed by other means than the answer to the call that caused it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Proof {
    /// It was observed.
    Seen {
        /// From when on it is known to have been there. This is not before [`CausedFault::at`].
        at: Duration,
        /// How it was observed, in one sentence.
        how: String,
    },
    /// It was not observed, with the reason in one sentence. The verdict can only be fail or unknown.
    Missing(String),
}

/// The requirements of a drill besides P1 to P6, P8, P10 and P12, which are always checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expectations {
    /// The effect of the fault on the service.
    pub service: Service,
    /// The longest pause of any client, as in [`crate::evidence::Figures::pause_ms`]. A longer one breaks P7.
    pub pause: Option<Duration>,
    /// The longest time from the fault until another servidor coordinates. If it takes longer, or never happens, P7 is broken.
    pub coordinator: Option<Duration>,
    /// The longest time from the fault until the cluster is healthy again. If it takes longer, or never happens, P7 is broken.
    pub recovered: Option<Duration>,
    /// The number of messages that may fail. More break P7.
    pub failed_requests: Option<u64>,
}

/// The effect of a fault on the service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Service {
    /// The service continues. If nothing was acknowledged during the fault, the drill proves nothing.
    GoesOn,
    /// There is no majority, so the service refuses writes. Each attempt must be answered with an error within its deadline,
    /// unless the majority returns before that; otherwise P10 is broken. After the fault writes must succeed again; otherwise P7
    /// is broken. The drill proves nothing if no client sent a request during the fault, or if a message that was first sent then
    /// was acknowledged.
    Refuses,
}

impl Default for Expectations {
    /// The service continues, and there are no budgets.
    fn default() -> Self {
        Self {
            service: Service::GoesOn,
            pause: None,
            coordinator: None,
            recovered: None,
            failed_requests: None,
        }
    }
}

impl CausedFault {
    /// Whether this time is after the fault was caused and before it ended.
    pub(crate) fn covers(&self, at: Duration) -> bool {
        at >= self.at && self.until.is_none_or(|until| at <= until)
    }

    /// Whether the fault is known to have been there at this time.
    pub(crate) fn is_known_at(&self, at: Duration) -> bool {
        matches!(&self.proof, Proof::Seen { at: seen, .. } if at >= *seen) && self.covers(at)
    }
}
