mod aliases;
mod calls;
mod lost_access;
mod rounds;

use std::sync::mpsc;

use papo_protocol::wire::limits::PAGE_ITEMS;
use papo_protocol::wire::request::{Body, Request};
use papo_service::Metrics as Registry;

use super::*;
use crate::recover::{Recovered, recover};
use crate::submitter::salts;

const START: Instant = Instant::from_nanos(1);

const fn at(instant: Instant) -> Now {
    Now { instant, wall: WallTime::UNIX_EPOCH }
}

struct Room {
    requests: ClientRequests<()>,
    replica: Replica,
    views: papo_store::Views,
    reads: (mpsc::Sender<ReadDone>, mpsc::Receiver<ReadDone>),
    _temporary: tempfile::TempDir,
}

impl Room {
    fn open() -> Self {
        let temporary = tempfile::tempdir().expect("there is room");
        let waker = papo_transport::Waker::new(|| ());
        let recovered = recover(
            "servidor-1",
            temporary.path(),
            &[],
            || at(START),
            mpsc::channel().0,
            waker,
            &papo_service::Health::new(),
        );
        let Ok(Recovered { replica, store, .. }) = recovered else { panic!("it is new") };
        let metrics = Metrics::new(&Registry::new("servidor", "0"));
        let requests = ClientRequests::new(About::default(), RegistrationRule::Open, salts(), metrics);
        Self { requests, replica, views: store.views, reads: mpsc::channel(), _temporary: temporary }
    }

    /// Asks for a page that has to be read from the disk.
    fn ask(&mut self) -> Option<Outgoing<()>> {
        let payload = Request::new(Body::Export { after: 0, limit: PAGE_ITEMS }).encode();
        self.requests.asked_directly(at(START), &mut self.replica, Vec::new(), &[payload])
    }

    fn start_reads(&mut self, now: Instant) -> Vec<Outgoing<()>> {
        self.requests.start_jobs(at(now), &self.replica, |job| {
            let Job::Read(lookup) = job else { panic!("nobody sent a password") };
            let found = self.reads.0.clone();
            lookup.run(&self.views, move |done| found.send(done).expect("the test goes on"));
        })
    }
}

/// Returns the reason of an error, if the answer is one.
fn failure(outgoing: Outgoing<()>) -> Option<Reason> {
    let Outgoing::Direct { payload, .. } = outgoing else { panic!("nobody asked through a broker") };
    Reply::decode(&payload).expect("it is a reply").answer.err().map(|failure| failure.reason)
}

#[test]
fn reads_beyond_the_limit_are_refused_at_once() {
    let mut room = Room::open();
    let waiting = std::iter::from_fn(|| room.ask().map_or(Some(()), |_| None)).take(100_000).count();
    assert!(waiting < 100_000, "nobody is ever turned away");
    let turned_away = room.ask().expect("there is still no room");
    assert_eq!(failure(turned_away), Some(Reason::Unavailable));
    assert_eq!(room.requests.pending.len(), waiting, "who was told is not remembered");
}

#[test]
fn reads_past_their_deadline_are_not_started() {
    let mut room = Room::open();
    for _ in 0..10 {
        assert!(room.ask().is_none(), "it waits");
    }
    let told = room.start_reads(START + direct::PATIENCE);
    assert_eq!(told.into_iter().map(failure).collect::<Vec<_>>(), [Some(Reason::Unavailable); 10]);
    assert!(room.requests.pending.is_empty() && room.reads.1.try_recv().is_err());
}

#[test]
fn waiting_reads_are_answered() {
    let mut room = Room::open();
    for _ in 0..10 {
        assert!(room.ask().is_none(), "it waits");
    }
    assert!(room.start_reads(START).is_empty());
    for _ in 0..10 {
        assert!(!room.requests.is_idle(), "who stops now leaves somebody without an answer");
        let done = room.reads.1.recv().expect("the disk answers");
        let answer = room.requests.job_done(at(START), &mut room.replica, JobDone::Read(done));
        assert_eq!(failure(answer.expect("somebody waits")), None);
    }
    assert!(room.requests.pending.is_empty() && room.requests.is_idle());
}

/// Clients send the clock back with their writes, and the log ignores clocks that are too far ahead.
#[test]
fn replies_carry_a_clock_that_the_log_accepts() {
    let mut room = Room::open();
    let mut claimed = Lamport::default();
    for _ in 0..5 {
        claimed = Lamport::new(claimed.get() + Lamport::MAX_AHEAD);
        room.requests.submitter.receive_clock(claimed);
        let (_, told) = room.requests.stamps(at(START), &room.replica);
        let applied = room.replica.chat().lamport();
        assert!(told > applied && applied.receive(told) > told, "{told:?} after {applied:?}");
    }
}

#[test]
fn a_guess_that_was_queued_before_the_pause_is_refused_even_if_right() {
    let mut room = Room::open();
    // Any waiting request can stand for the login.
    assert!(room.ask().is_none(), "it waits");
    let (&token, pending) = room.requests.pending.iter().next().expect("it waits");
    let work = passwords::Work::Make { password: "secret".to_owned().into(), salt: salts()() };
    room.requests.passwords.add(pending.deadline, Hashing { token, work });
    assert!(room.requests.passwords.next(START).is_some(), "the job starts");
    for _ in 0..10 {
        room.requests.guesses.tried(
            START,
            passwords::Target::of(room.replica.chat(), pending.request.author.as_ref()),
            Checked { against: Index::default(), right: None },
        );
    }
    let right = Checked { against: Index::default(), right: Some(0) };
    let done = JobDone::Hash(Hashed { token, made: passwords::Made::Checked(right) });
    let answer = room.requests.job_done(at(START), &mut room.replica, done);
    assert_eq!(failure(answer.expect("somebody waits")), Some(Reason::RateLimited));
}
