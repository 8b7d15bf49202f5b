//! Connects the core's supervision of calls with the thread that talks to LiveKit.
//!
//! A listing is judged by the state at its arrival. So somebody who loses access is removed after the next listing, even if that
//! was already on its way.

mod polls;

use std::sync::mpsc;
use std::time::Duration;

use papo_chat::calls;
use papo_chat::replica::Replica;
use papo_livekit::{Listing, Rooms};
use papo_protocol::clock::Now;
use papo_service::{Boot, Failure};
use papo_transport::Waker;
use prometheus_client::metrics::gauge::Gauge;

use self::polls::Polls;
use crate::metrics::int;
use crate::requests::ClientRequests;
use crate::settings::Servidor;

/// A stuck room delays a listing by this much, and removals in the other rooms must still happen within five seconds.
const PATIENCE: Duration = Duration::from_secs(2);

pub(crate) struct Calls {
    /// `None` if calls are off.
    rooms: Option<Rooms>,
    url: String,
    /// The listing that is on its way.
    listing: Option<mpsc::Receiver<Listing>>,
    polls: Polls,
    failing: Gauge,
    participants: Gauge,
}

impl Calls {
    /// Turns calls on in `requests`, if the operator has named a LiveKit server.
    pub(crate) fn start<B>(
        boot: &Boot<Servidor>,
        requests: &mut ClientRequests<B>,
        waker: Waker,
    ) -> Result<Self, Failure> {
        let Boot { settings, metrics, .. } = boot;
        let server = settings.livekit.server().map_err(|mistake| Failure::config(mistake.to_string()))?;
        if let Some(server) = &server {
            tracing::info!(livekit = %server, "calls are on");
            requests.offer_calls();
        }
        Ok(Self {
            url: server.as_ref().map(ToString::to_string).unwrap_or_default(),
            rooms: server.map(|server| Rooms::start(server, PATIENCE, move || waker.wake())).transpose()?,
            listing: None,
            polls: Polls::default(),
            failing: metrics.gauge(
                "livekit_failing",
                "1 on the coordinator while its last three polls of LiveKit have failed",
            ),
            participants: metrics.gauge(
                "call_participants",
                "Participants that LiveKit lists in this chat's calls; 0 unless it coordinates",
            ),
        })
    }

    /// Handles a listing that has arrived, and starts the next one when it is due. It never waits.
    pub(crate) fn turn<B>(&mut self, now: Now, replica: &mut Replica, requests: &mut ClientRequests<B>) {
        // Until it has applied its predecessor's entries, a coordinator would remove people whose access it does not know yet.
        if !replica.has_taken_over() {
            return self.rest(requests);
        }
        if let Some(awaited) = &self.listing {
            let Ok(listing) = awaited.try_recv() else { return };
            self.listing = None;
            self.take_listing(now, replica, requests, &listing);
        }
        let has_calls = replica.chat().calls.has_running_calls();
        if !self.polls.start_if_due(now.instant, has_calls) {
            return;
        }
        if let Some(rooms) = &self.rooms {
            self.listing = calls::call_room_prefix(replica.chat()).map(|prefix| rooms.list(prefix));
            return;
        }
        // Another servidor has started these calls, and their media may still flow.
        let problem = "the coordinator lacks --livekit-url while calls are running";
        requests.about.calls_problem = has_calls.then(|| problem.to_owned());
        if has_calls {
            requests.supervise_calls(now, replica, None);
        }
    }

    fn take_listing<B>(
        &mut self,
        now: Now,
        replica: &mut Replica,
        requests: &mut ClientRequests<B>,
        listing: &Listing,
    ) {
        let evictions = requests.supervise_calls(now, replica, listing.rooms.as_deref());
        if let Some(rooms) = &self.rooms {
            rooms.evict(evictions);
        }

        let listed = listing.rooms.as_deref().unwrap_or_default();
        let was_failing = self.polls.is_failing();
        self.polls.finish(listed.len(), listing.error.is_some());
        let lasting_error = listing.error.as_ref().filter(|_| self.polls.is_failing());
        let problem = lasting_error.map(|error| format!("{} {error}", self.url));
        match (was_failing, problem.as_deref()) {
            (false, Some(error)) => tracing::warn!(error, "LiveKit fails: nobody can be removed from a call"),
            (true, None) => tracing::info!("LiveKit works again"),
            (false, None) | (true, Some(_)) => {}
        }
        self.failing.set(i64::from(problem.is_some()));
        self.participants.set(int(listed.iter().map(|room| room.participants.len()).sum::<usize>()));
        requests.about.calls_problem = problem;
    }

    /// Forgets everything, so that the first poll after an election starts at once.
    fn rest<B>(&mut self, requests: &mut ClientRequests<B>) {
        if std::mem::take(&mut self.polls).has_started() {
            self.listing = None;
            self.failing.set(0);
            self.participants.set(0);
            requests.about.calls_problem = None;
        }
    }
}
