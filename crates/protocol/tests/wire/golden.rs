//! The exact bytes of every message. Clients, brokers and servidores of other releases must be able to read them.

use std::path::Path;

use papo_chat::ChatState;
use papo_chat::operation::WithRule;
use papo_fuzz::samples::{self, name, operations_added_in};
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::operation::OperationReply;
use papo_protocol::query::{About, Channels, Query, Users};
use papo_protocol::wire::envelope::{
    Dispatch, Ordered, ServidorHeartbeat, State, ToBroker, ToServidor, Trust,
};
use papo_protocol::wire::publication::{Announcement, Publication, Tip};
use papo_protocol::wire::reply::{
    Answer, ExportPage, Failure, Features, HistoryPage, MemberStatus, Message, PeerStatus, Reply, Role,
    Status, SyncPage,
};
use papo_protocol::wire::request::{Body, Conversation, PageRange, Request};
use papo_protocol::wire::stamp::Stamp;
use papo_protocol::wire::{Service, admin, check, peer, referencia};
use papo_protocol::{
    CLUSTER_VERSION, ChannelInfo, ConversationName, ConversationTopic, Delivery, Operation, Record,
    RestoreStep, Signal,
};
use strum::VariantArray;

use crate::values::{is_requestable, reasons, taken, told};

const TIME: WallTime = WallTime::from_nanos(1_762_204_447_123_456_000);
const CLOCK: Lamport = Lamport::new(41);

/// Compares a golden file with `values`, encoded by `encode`, and checks that `decode` returns the same values.
fn agree<T: PartialEq + std::fmt::Debug>(
    file: &str,
    values: &[(String, T)],
    encode: impl Fn(&T) -> Vec<u8>,
    decode: impl Fn(&[u8]) -> T,
) {
    let encoded: Vec<_> = values.iter().map(|(name, value)| (name.clone(), encode(value))).collect();
    papo_fuzz::golden(&Path::new(env!("CARGO_MANIFEST_DIR")).join("golden").join(file), &encoded);
    for ((name, bytes), (_, value)) in encoded.iter().zip(values) {
        assert_eq!(decode(bytes), *value, "{name}");
        assert_eq!(decode(&encode(value)), *value, "{name}");
    }
}

fn text(text: &str) -> String {
    text.to_owned()
}

/// The operations that a cluster version added, each with the name of its samples.
fn added_in(version: u32) -> impl Iterator<Item = (String, Operation)> {
    let suffix = if version == 1 { String::new() } else { format!("-v{version}") };
    let added = operations_added_in(version, "geral", "bia", "olá\n☕");
    added.into_iter().map(move |operation| (format!("{}{suffix}", operation.wire_name()), operation))
}

fn operations() -> impl Iterator<Item = (String, Operation)> {
    (1..=CLUSTER_VERSION).flat_map(added_in)
}

fn requestable() -> impl Iterator<Item = (String, Operation)> {
    operations().filter(|(_, operation)| is_requestable(operation))
}

/// The queries after the first cluster version, whose samples were written by hand.
fn later_queries() -> impl Iterator<Item = &'static str> {
    let is_later = |name: &&str| Query::introduced_in(name) > Some(1) || Query::name_behind(name).is_some();
    Query::WIRE_NAMES.iter().copied().filter(is_later)
}

/// The service of a sample of a read.
fn service_of(label: &str) -> Option<Service> {
    label.split('-').next().filter(|name| Query::WIRE_NAMES.contains(name)).and_then(Service::parse)
}

fn asked() -> Vec<(String, Request)> {
    let geral = || Conversation::Channel(name("geral"));
    let history = Body::history;
    let reads = [
        ("users", Body::read(Users {})),
        ("channels", Body::read(Channels {})),
        ("about", Body::read(About::of(name("geral")))),
        ("history", history(geral(), PageRange::Newest, 50)),
        ("history-after", history(geral(), PageRange::After(7), 1)),
        ("history-before", history(Conversation::With(name("bia")), PageRange::Before(9), 200)),
        ("history-mailbox", history(Conversation::Inbox, PageRange::Newest, 200)),
        ("history-between", history(geral(), PageRange::Between { after: 1, before: 9 }, 200)),
        ("sync", Body::sync(12, Some(TIME), 200)),
        ("status", Body::Status),
        ("features", Body::Features),
        ("invitation", Body::Invitation { user: Some(name("bia")), is_admin: true }),
        ("export", Body::Export { after: 0, limit: 200 }),
    ];
    let import = |mut operation| {
        check::operation(&mut operation, check::Origin::Elsewhere).expect("the sample is valid");
        Body::Import { operation, time: TIME, clock: CLOCK }
    };
    let writes = requestable().map(|(service, operation)| (service, Body::Write(taken(operation))));
    let elsewhere =
        requestable().filter(|(_, operation)| operation.clone().handler_mut().references_mut().is_empty());
    let imports = elsewhere.map(|(service, operation)| (format!("import-{service}"), import(operation)));
    let queries = later_queries().flat_map(|service| {
        [("", Some("geral")), ("-with", None)].map(|(suffix, channel)| {
            (format!("{service}{suffix}"), Body::Read(samples::query(service, channel, "bia", 7)))
        })
    });
    let restored = (2..=CLUSTER_VERSION).flat_map(added_in).map(|(service, operation)| {
        let step = RestoreStep::Record {
            operation,
            time: TIME,
            clock: CLOCK,
            is_authenticated: true,
            is_tracked: false,
        };
        (format!("restore-{service}"), Body::Restore(step))
    });
    let request = |(label, body): (String, Body)| {
        let mut full = Request {
            author: Some(name("Ana")),
            request_id: Some(text("pedido-1")),
            seen: 69_999,
            clock: CLOCK,
            timestamp: Some(TIME),
            session: Some(text("v1.3.abc")),
            password: Some(text("senha").into()),
            new: Some(text("nova").into()),
            invitation: Some(text("convite.1").into()),
            ..Request::new(body)
        };
        // Today's clients send a read under its alias, but earlier ones have sent both names.
        full.extras.asked_as = service_of(&label).filter(|service| *service != full.body.service());
        (label, full)
    };
    let reads = reads.into_iter().map(|(label, body)| (text(label), body));
    let steps = samples::restore_steps(TIME).into_iter().zip(1..);
    let restores = steps.map(|(step, number)| (format!("restore-{number}"), Body::Restore(step)));
    writes.chain(reads).chain(imports).chain(restores).chain(queries).chain(restored).map(request).collect()
}

#[allow(clippy::needless_update, reason = "a later release may add fields to the status")]
fn status() -> Status {
    Status {
        name: text("servidor-1"),
        rank: 3,
        disk: text("000000000000d15c"),
        cluster: text("000000000000feed"),
        role: Role::Coordinator,
        epoch: 4,
        coordinator: text("servidor-1"),
        coordinator_since: text("2025-11-03T21:14:07.123456Z"),
        members: vec![MemberStatus { name: text("servidor-1"), rank: 3, disk: text("000000000000d15c") }],
        desired: vec![text("servidor-1"), text("servidor-4")],
        peers: vec![PeerStatus {
            name: text("servidor-2"),
            alive: true,
            index: 69_999,
            address: text("servidor-2:5570"),
        }],
        last: 70_001,
        commit: 70_000,
        applied: 70_000,
        digest: text("00ff"),
        clock_offset_ns: -17,
        clock_bound_ns: 250_000,
        disk_bytes: 1 << 20,
        disk_free_bytes: 1 << 33,
        uptime_ms: 3_600_000,
        version: text("0.1.0"),
        ..Status::default()
    }
}

/// One record of each operation that a cluster version added.
fn records(version: u32) -> Vec<Record> {
    let record = |(index, (_, operation)): (u64, (_, Operation))| Record {
        index,
        time: TIME,
        clock: CLOCK,
        from: text("Ana"),
        operation: told(operation),
        request_id: (index % 2 == 0).then(|| text("pedido-1")),
    };
    (70_000..).zip(added_in(version)).map(record).collect()
}

fn answered() -> Vec<(String, Reply)> {
    let chat = ChatState::new();
    let done = requestable().map(|(service, operation)| {
        let done = operation.rule().answer(&chat, &name("Ana"));
        (service, Answer::Done((&operation).into(), done))
    });
    let session = OperationReply {
        user: Some(text("Ana")),
        session: Some(text("v1.3.abc")),
        ..OperationReply::default()
    };
    let login = Service::parse("login").expect("people log in");
    let messages = || {
        let message = |record: Record| Message { previous: record.request_id.as_ref().map(|_| 3), record };
        records(1).into_iter().map(message).collect()
    };
    let services = "login password logout channel publish message join leave delete subject invite remove forget \
                    users channels about history sync status export invitation features import";
    let services = services.split(' ').map(text).collect();
    let answers = [
        ("login-with-session", Answer::Done(login, session)),
        ("users", Answer::Users(vec![text("Ana"), text("bia")])),
        ("channels", Answer::Channels(vec![text("geral"), text("ação")])),
        (
            "about",
            Answer::About(Box::new(ChannelInfo {
                channel: text("geral"),
                subject: Some(text("tudo")),
                owner: Some(text("Ana")),
                private: true,
                users: vec![text("Ana"), text("bia")],
                ..ChannelInfo::default()
            })),
        ),
        ("history", Answer::History(HistoryPage { messages: messages(), more: true })),
        (
            "sync",
            Answer::Sync(SyncPage {
                messages: messages(),
                more: false,
                restored: Some(11),
                upto: 70_000,
                channels: vec![public("geral"), private(ConversationName::Channel(text("ação")))],
                inbox: Some(private(ConversationName::User(text("Ana")))),
            }),
        ),
        ("status", Answer::Status(Box::new(status()))),
        (
            "status-v2",
            Answer::Status(Box::new(Status {
                cluster_version: 1,
                supported_version: 2,
                release: text("0.2.0"),
                ..status()
            })),
        ),
        ("features", Answer::Features(Features { cluster_version: 1, supported_version: 2, services })),
        ("invitation", Answer::Invitation(text("convite.1").into())),
        (
            "export",
            Answer::Export(ExportPage {
                provenance: Vec::new(),
                remnants: Vec::new(),
                entries: records(1),
                more: true,
                upto: 6,
            }),
        ),
        (
            "export-v2",
            Answer::Export(ExportPage {
                provenance: Vec::new(),
                remnants: Vec::new(),
                entries: records(2),
                more: true,
                upto: 6,
            }),
        ),
    ];
    let reply = |answer| Reply { time: TIME, clock: CLOCK, index: 70_000, answer };
    let failures = reasons()
        .into_iter()
        .map(|reason| (format!("failure-{}", reason.as_str()), reply(Err(Failure::new(login, reason)))));
    let answers = answers.into_iter().map(|(label, answer)| (text(label), answer));
    let read = later_queries().chain(["about"]).filter_map(|service| {
        let reply = samples::query_reply(service, "geral", "bia", "olá\n☕", 70_000)?;
        Some((format!("{service}-v2"), reply.into()))
    });
    done.chain(answers)
        .chain(read)
        .map(|(label, answer)| (label, reply(Ok(answer))))
        .chain(failures)
        .collect()
}

fn public(channel: &str) -> ConversationTopic {
    ConversationTopic::public(ConversationName::Channel(text(channel)))
}

fn private(of: ConversationName) -> ConversationTopic {
    ConversationTopic { of, secret: Some("1f".repeat(16)) }
}

fn published() -> Vec<(String, Publication)> {
    let happened =
        operations().zip((1..=CLUSTER_VERSION).flat_map(records)).filter_map(|((label, _), record)| {
            let topic = ConversationTopic::public(record.conversation()?);
            let copy = Some((private(ConversationName::User(text("Ana"))), 2));
            let all = Publication::all_of(Delivery { record, topic, previous: 3, copy, aliases: Vec::new() });
            Some(
                [label.clone(), format!("{label}-copy")].into_iter().zip(all.into_iter().map(|(one, _)| one)),
            )
        });
    let tip = |of| Publication::Tip(Tip { of, index: 70_000, time: TIME, clock: CLOCK });
    let coordinator =
        Announcement { coordinator: text("servidor-1"), epoch: 4, since: None, time: TIME, clock: CLOCK };
    let others = [
        (text("tip-of-channel"), tip(public("geral"))),
        (text("tip-of-user"), tip(private(ConversationName::User(text("bia"))))),
        (text("servers"), Publication::Coordinator(coordinator)),
    ];
    let places = [("", Some("geral"), Some(2)), ("-with", None, None)];
    let signals = places.into_iter().flat_map(|(suffix, channel, thread)| {
        Signal::WIRE_NAMES.into_iter().zip(samples::signals(channel, "bia", thread)).map(
            move |(service, signal)| {
                let topic = private(ConversationName::User(text("Ana")));
                (format!("{service}{suffix}"), Publication::Signal(topic, signal))
            },
        )
    });
    happened.flatten().chain(others).chain(signals).collect()
}

/// Frames in one line: the length of each, followed by its bytes.
fn framed(frames: &[Vec<u8>]) -> Vec<u8> {
    frames.iter().flat_map(|frame| [&(frame.len() as u32).to_be_bytes()[..], frame].concat()).collect()
}

fn frames(mut bytes: &[u8]) -> Vec<Vec<u8>> {
    let mut frames = Vec::new();
    while let Some((length, rest)) = bytes.split_first_chunk::<4>() {
        let (frame, rest) = rest.split_at(u32::from_be_bytes(*length) as usize);
        frames.push(frame.to_vec());
        bytes = rest;
    }
    frames
}

#[test]
fn requests_are_encoded_as_in_earlier_releases() {
    agree("requests.txt", &asked(), Request::encode, |bytes| Request::decode(bytes).expect("a request"));
}

#[test]
fn replies_are_encoded_as_in_earlier_releases() {
    let named = |(label, reply): (String, Reply)| {
        let service = service_of(&label);
        (label, (service, reply))
    };
    agree(
        "replies.txt",
        &answered().into_iter().map(named).collect::<Vec<_>>(),
        |(service, reply)| service.map_or_else(|| reply.encode(), |service| reply.encode_as(service)),
        |bytes| {
            let envelope = rmpv::decode::read_value(&mut &*bytes).expect("a message");
            (envelope["service"].as_str().and_then(service_of), Reply::decode(bytes).expect("a reply"))
        },
    );
}

#[test]
fn publications_are_encoded_as_in_earlier_releases() {
    agree(
        "publications.txt",
        &published(),
        |publication| {
            let (topic, payload) = publication.encode();
            framed(&[topic, payload])
        },
        |bytes| {
            let frames = frames(bytes);
            Publication::decode(&frames[0], &frames[1]).expect("a publication")
        },
    );
}

#[test]
fn envelopes_and_stamps_are_encoded_as_in_earlier_releases() {
    let dispatch = Dispatch {
        ticket: 1,
        incarnation: u64::MAX,
        counter: 3,
        seen: 4,
        deadline_ms: 5_000,
        trust: Trust::Key,
    };
    let down = [
        (text("dispatch"), ToServidor::Dispatch { dispatch, payload: b"payload".to_vec() }),
        (text("welcome"), ToServidor::Welcome { incarnation: 7 }),
    ];
    agree(
        "envelopes-to-servidor-1.txt",
        &down,
        |envelope| framed(&envelope.clone().encode()),
        |bytes| ToServidor::decode(frames(bytes)).expect("an envelope"),
    );
    let heartbeat = |state| {
        let coordinates = state == State::Serving;
        let name = text("servidor-1");
        ToBroker::Heartbeat(ServidorHeartbeat {
            state,
            coordinates,
            incarnation: u64::MAX,
            index: 70_000,
            name,
        })
    };
    let up = [
        (text("heartbeat-serving"), heartbeat(State::Serving)),
        (text("heartbeat-draining"), heartbeat(State::Draining)),
        (text("heartbeat-withdrawn"), heartbeat(State::Unavailable)),
        (text("heartbeat-read-only"), heartbeat(State::ReadOnly)),
        (text("answer"), ToBroker::Answer { ticket: 1, index: 70_000, payload: b"payload".to_vec() }),
        (text("elsewhere-no"), ToBroker::Elsewhere { ticket: 1, ordered: Ordered::No }),
        (text("elsewhere-unknown"), ToBroker::Elsewhere { ticket: 1, ordered: Ordered::Unknown }),
    ];
    agree(
        "envelopes-to-broker-1.txt",
        &up,
        |envelope| framed(&envelope.clone().encode()),
        |bytes| ToBroker::decode(frames(bytes)).expect("an envelope"),
    );
    let stamps = [
        (text("unordered"), Stamp::Unordered),
        (text("index"), Stamp::Index(70_000)),
        (text("epoch"), Stamp::Epoch(u64::MAX)),
    ];
    agree("stamps-1.txt", &stamps, |stamp| stamp.encode(), |bytes| Stamp::decode(bytes).expect("a stamp"));
}

#[test]
fn maps_of_the_referencia_and_old_servidores_are_encoded_as_in_earlier_releases() {
    let (user, p2p_address) = (text("servidor-1"), text("servidor-1:5570"));
    let asked = [
        (
            text("rank"),
            referencia::ReferenciaRequest::Rank {
                user: user.clone(),
                p2p_address: p2p_address.clone(),
                rank: None,
            },
        ),
        (
            text("rank-again"),
            referencia::ReferenciaRequest::Rank { user: user.clone(), p2p_address, rank: Some(3) },
        ),
        (text("heartbeat"), referencia::ReferenciaRequest::Heartbeat { user: user.clone() }),
        (text("list"), referencia::ReferenciaRequest::List),
    ];
    agree(
        "referencia-requests.txt",
        &asked,
        |request| request.clone().encode(TIME, CLOCK),
        |bytes| referencia::ReferenciaRequest::decode(bytes).expect("a request").0,
    );
    let listed = referencia::Listed { name: user, rank: 3, address: text("servidor-1:5570") };
    let refused = referencia::ReferenciaReply::Refused {
        service: text("heartbeat"),
        unknown_servidor: true,
        description: text("Servidor desconhecido."),
    };
    let told = [
        (text("rank"), referencia::ReferenciaReply::Rank(3)),
        (text("heartbeat"), referencia::ReferenciaReply::Heartbeat),
        (text("list"), referencia::ReferenciaReply::List(vec![listed])),
        (text("refused"), refused),
    ];
    agree(
        "referencia-replies.txt",
        &told,
        |reply| reply.clone().encode(TIME, CLOCK),
        |bytes| referencia::ReferenciaReply::decode(bytes).expect("a reply").0,
    );
    let asked = [
        (text("election"), peer::PeerRequest::Election { rank: 3 }),
        (text("clock"), peer::PeerRequest::Clock),
    ];
    agree(
        "peer-requests.txt",
        &asked,
        |request| request.encode(TIME, CLOCK),
        |bytes| peer::PeerRequest::decode(bytes).expect("a request").0,
    );
    let told = [
        (text("election"), peer::PeerReply::Election),
        (text("no-election"), peer::PeerReply::NoElection),
        (text("clock"), peer::PeerReply::Clock { time: TIME }),
    ];
    agree(
        "peer-replies.txt",
        &told,
        |reply| reply.encode(TIME, CLOCK),
        |bytes| peer::PeerReply::decode(bytes).expect("a reply").0,
    );
}

#[test]
fn questions_about_members_are_encoded_as_in_earlier_releases() {
    let change = |change| admin::AdminRequest::Change { request_id: text("pedido-1"), change };
    let asked = [
        (text("members"), admin::AdminRequest::Members),
        (text("finish-upgrade"), admin::AdminRequest::FinishUpgrade),
        (text("admit"), change(admin::Change::Admit(text("servidor-4")))),
        (text("dismiss"), change(admin::Change::Dismiss(text("servidor-4")))),
        (text("session-key"), change(admin::Change::SessionKey(text("1f2e")))),
    ];
    agree(
        "admin-requests.txt",
        &asked,
        |request| request.encode(TIME, CLOCK),
        |bytes| admin::AdminRequest::decode(bytes).expect("a request").0,
    );
}

#[test]
fn answers_about_members_are_encoded_as_in_earlier_releases() {
    let servidor = admin::MemberStatus {
        name: text("servidor-4"),
        is_voter: true,
        desired: false,
        alive: true,
        rank: 4,
        disk: text("000000000000d15c"),
        index: 70_000,
        address: text("servidor-4:5570"),
        supported_version: 0,
    };
    let membership = admin::Membership {
        name: text("servidor-1"),
        role: Role::Coordinator,
        cluster: text("000000000000feed"),
        coordinator: text("servidor-1"),
        epoch: 4,
        cluster_version: 2,
        commit: 70_000,
        applied: 69_999,
        servidores: vec![servidor],
    };
    let refused = admin::Reason::VARIANTS
        .iter()
        .map(|reason| (text(reason.into()), admin::AdminReply::Refused(*reason)));
    let told: Vec<_> = [
        (text("members"), admin::AdminReply::Members(Box::new(membership))),
        (text("agreed"), admin::AdminReply::Agreed(70_000)),
    ]
    .into_iter()
    .chain(refused)
    .collect();
    agree(
        "admin-replies.txt",
        &told,
        |reply| {
            reply.encode(
                if matches!(reply, admin::AdminReply::Members(_)) { "members" } else { "admit" },
                TIME,
                CLOCK,
            )
        },
        |bytes| admin::AdminReply::decode(bytes).expect("a reply"),
    );
}
