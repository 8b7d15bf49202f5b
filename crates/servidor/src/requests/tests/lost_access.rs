//! A reader loses access while the disk is read for them.

use std::sync::Arc;
use std::time::Duration;

use papo_chat::credentials;
use papo_chat::replica::{HardState, Output, Recovery, Settings};
use papo_chat::views::{List, Rows, Tables};
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::{TIME, name};
use papo_protocol::Timeline;
use papo_protocol::log::{Entry, Payload, Vote};
use papo_protocol::query::Query;
use papo_protocol::voters::{DiskId, ServerId, Voter};
use papo_store::{PageQuery, ReadError, Records, RecordsQuery, Since, SinceQuery, TimelinePage};
use serde_json::{Value, json};

use super::*;

pub(super) const NOW: Now = Now { instant: Instant::from_nanos(20_000_000_000), wall: TIME };

/// The only voter of a cluster with this log, once it coordinates.
pub(super) fn coordinator(chat: &MemoryChat) -> Replica {
    let id = ServerId { name: "a".to_owned(), disk: DiskId(1) };
    let (timing, limits) = Default::default();
    let settings = Settings {
        name: id.name.clone(),
        founders: Vec::new(),
        session_key: [7; 32],
        seed: 1,
        timing,
        limits,
    };
    let hard_state = HardState { disk: id.disk, vote: Vote::default(), committed: chat.state.last_applied() };
    let mut recovery = Recovery::new(settings, hard_state);
    for mut entry in chat.tables.log.iter().cloned() {
        if let Payload::Bootstrap(bootstrap) = &mut entry.payload {
            bootstrap.voters.push(Voter { id: id.clone(), rank: 1 });
        }
        recovery.replay(Arc::new(entry));
    }
    let mut now = Now { instant: Instant::ZERO, ..NOW };
    let mut replica = recovery.finish(now);
    while now.instant < NOW.instant {
        now.instant = now.instant + Duration::from_millis(100);
        replica.handle(now, Input::Tick);
        while let Some(output) = replica.poll_output(now) {
            if let Output::Persist { id, .. } = output {
                replica.handle(now, Input::Durable(id));
            }
        }
    }
    assert!(replica.coordinates());
    replica
}

struct Disk<'a>(&'a MemoryChat);

impl Disk<'_> {
    fn entries(&self, timelines: &[Timeline]) -> Vec<Entry> {
        let rows = timelines.iter().flat_map(|timeline| self.0.tables.all(List::Timeline(*timeline)));
        rows.filter_map(|row| self.0.tables.present(row.index)).collect()
    }
}

impl Views for Disk<'_> {
    fn page(&self, query: PageQuery, reply: impl FnOnce(Result<TimelinePage, ReadError>) + Send + 'static) {
        let (entries, applied) = (self.entries(&[query.timeline]), self.0.tables.applied());
        reply(Ok(TimelinePage { entries, previous: 0, more: false, applied }));
    }

    fn since(&self, query: SinceQuery, reply: impl FnOnce(Result<Since, ReadError>) + Send + 'static) {
        let (entries, up_to) = (self.entries(&query.timelines), self.0.tables.applied());
        reply(Ok(Since { entries, restored: None, up_to, more: false }));
    }

    fn records(&self, _: RecordsQuery, _: impl FnOnce(Result<Records, ReadError>) + Send + 'static) {
        panic!("nobody exports");
    }

    fn tables<T>(
        &self,
        read: impl FnOnce(&dyn Tables) -> T + Send + 'static,
        reply: impl FnOnce(Result<T, ReadError>) + Send + 'static,
    ) {
        reply(Ok(read(&self.0.tables)));
    }
}

/// Returns the reply to a direct request, after the reads that it waits for.
pub(super) fn reply_after_reads(
    requests: &mut ClientRequests<()>,
    replica: &mut Replica,
    chat: &MemoryChat,
    mut answer: Option<Outgoing<()>>,
) -> Vec<u8> {
    while answer.is_none() {
        let (done, found) = mpsc::channel();
        requests.start_jobs(NOW, replica, |job| {
            let (Job::Read(lookup), done) = (job, done.clone()) else { panic!("nobody sent a password") };
            lookup.run(&Disk(chat), move |read| done.send(read).expect("the test goes on"));
        });
        answer =
            requests.job_done(NOW, replica, JobDone::Read(found.try_recv().expect("a read was waiting")));
    }
    let Some(Outgoing::Direct { payload, .. }) = answer else { panic!("nobody asked through a broker") };
    payload
}

/// Bia asks about the private channel, and `meanwhile` happens before the disk is read. Returns whether the answer has its secret.
fn reveals_the_secret(service: &str, meanwhile: (&str, &str, Value)) -> bool {
    let mut chat = MemoryChat::new(TIME);
    chat.invite("ana", true);
    chat.invite("bia", false);
    chat.must("ana", "channel", json!({"channel": "cofre", "private": true}));
    chat.must("ana", "invite", json!({"channel": "cofre", "user": "bia"}));
    let file = chat.upload("ana", "anexo", b"segredo", true).expect("it is stored");
    chat.must("ana", "publish", json!({"channel": "cofre", "message": "segredo", "files": [file]}));

    let query =
        Query::read(service, json!({"channel": "cofre", "since": 0, "query": "segredo", "file": file}));
    let session = credentials::sign_session(&chat.state, &name("bia"), TIME, 0);
    let request = Request { session, ..Request::new(Body::Read(query.expect("its keys").expect("a query"))) };
    let metrics = Metrics::new(&Registry::new("servidor", "0"));
    let mut requests = ClientRequests::<()>::new(About::default(), RegistrationRule::Open, salts(), metrics);
    let answer = requests.asked_directly(NOW, &mut coordinator(&chat), Vec::new(), &[request.encode()]);
    assert!(answer.is_none(), "{service} waits for the disk: {answer:?}");

    // That coordinator began its epoch with this.
    chat.append(None, false, None, Payload::Noop).expect("it is never refused");
    chat.must(meanwhile.0, meanwhile.1, meanwhile.2);
    let payload = reply_after_reads(&mut requests, &mut coordinator(&chat), &chat, answer);
    String::from_utf8_lossy(&payload).contains("segredo")
}

#[test]
fn no_read_shows_what_its_reader_has_lost_meanwhile() {
    for service in ["history", "sync", "messages", "search", "download"] {
        for (meanwhile, keeps_access) in [
            (("ana", "remove", json!({"channel": "cofre", "user": "bia"})), false),
            (("bia", "leave", json!({"channel": "cofre"})), false),
            (("ana", "delete_channel", json!({"channel": "cofre"})), false),
            (("ana", "remove", json!({"user": "bia"})), false),
            (("ana", "forget", json!({"user": "bia"})), false),
            (("bia", "logout", json!({"all": true})), false),
            (("ana", "leave", json!({"channel": "cofre"})), true),
        ] {
            assert_eq!(
                reveals_the_secret(service, meanwhile.clone()),
                keeps_access,
                "{service} during {meanwhile:?}"
            );
        }
    }
}
