//! Replies and publications for existing clients, byte for byte.

use papo_chat::ChatState;
use papo_chat::operation::WithRule;
use papo_fuzz::samples::operation;
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::Name;
use papo_protocol::operation::OperationReply;
use papo_protocol::wire::Service;
use papo_protocol::wire::publication::{Announcement, Publication, Tip};
use papo_protocol::wire::reply::{
    Answer, ExportPage, Failure, HistoryPage, Message, Reason, Reply, Role, Status,
};
use papo_protocol::{ConversationName, ConversationTopic, Delivery, Operation, Record, Refusal};

/// 2025-11-03T21:14:07.123456Z.
const TIME: WallTime = WallTime::from_nanos(1_762_204_447_123_456_000);
const TIMESTAMP: &[u8] = b"\xa9timestamp\xbb2025-11-03T21:14:07.123456Z";

fn encode(answer: Result<Answer, Failure>) -> Vec<u8> {
    Reply { time: TIME, clock: Lamport::new(9), index: 300, answer }.encode()
}

fn service(name: &str) -> Service {
    Service::parse(name).expect("there is such a service")
}

fn refused(name: &str, refusal: Refusal) -> Failure {
    Failure::new(service(name), refusal.into())
}

/// The answer to an operation in an empty chat.
fn done(name: &str) -> Vec<u8> {
    let done = operation(name, "geral", "ana", "oi").rule().answer(&ChatState::new(), &Name::default());
    encode(Ok(Answer::Done(service(name), done)))
}

/// The bytes of a reply: the service, the number of its own entries, those entries, and the fields that end every reply.
fn reply(service: &[u8], entries: u8, bytes: &[u8]) -> Vec<u8> {
    let tail = [b"\xa5index\xcd\x01\x2c", TIMESTAMP, b"\xa5clock\x09"].concat();
    [b"\x82\xa7service", service, b"\xa4data", &[0x83 + entries], bytes, &tail].concat()
}

#[test]
fn a_login_reply_contains_a_session() {
    let text = |text: &str| Some(text.to_owned());
    let done = OperationReply { user: text("ana"), session: text("s3"), ..OperationReply::default() };
    let answer = Answer::Done(service("login"), done);
    let expected = reply(b"\xa5login", 3, b"\xa6status\xa7sucesso\xa4user\xa3ana\xa7session\xa2s3");
    assert_eq!(encode(Ok(answer)), expected);
}

#[test]
fn a_created_channel_is_confirmed() {
    assert_eq!(done("channel"), reply(b"\xa7channel", 1, b"\xa6status\xa7sucesso"));
}

#[test]
fn each_list_has_its_own_key() {
    let names = vec!["ana".to_owned(), "joão".to_owned()];
    let expected = reply(b"\xa5users", 1, b"\xa5users\x92\xa3ana\xa5jo\xc3\xa3o");
    assert_eq!(encode(Ok(Answer::Users(names))), expected);
    assert_eq!(encode(Ok(Answer::Channels(vec![]))), reply(b"\xa8channels", 1, b"\xa8channels\x90"));
}

#[test]
fn messages_are_acknowledged_with_the_old_texts() {
    let expected = reply(b"\xa7publish", 2, b"\xa6status\xa2OK\xa7message\xb3Mensagem publicada.");
    assert_eq!(done("publish"), expected);
    let expected = reply(b"\xa7message", 2, b"\xa6status\xa2OK\xa7message\xb9Mensagem privada enviada.");
    assert_eq!(done("message"), expected);
}

#[test]
fn a_failure_has_its_reason_under_both_keys() {
    let text = "Usuário já existe".as_bytes();
    let text = [&[0xa0 + text.len() as u8], text].concat();
    let bytes = [
        b"\xa6status\xa4erro\xabdescription",
        &text[..],
        b"\xa7message",
        &text,
        b"\xa6reason\xabuser_exists",
    ]
    .concat();
    assert_eq!(encode(Err(refused("login", Refusal::UserExists))), reply(b"\xa5login", 4, &bytes));
}

#[test]
fn the_texts_of_old_failures_are_stable() {
    for (name, refusal, words) in [
        ("login", Refusal::UserExists, "Usuário já existe"),
        ("channel", Refusal::ChannelExists, "Canal já existe"),
        ("publish", Refusal::NoSuchChannel, "Canal não existe."),
        ("message", Refusal::NoSuchRecipient, "Usuário de destino não existe."),
    ] {
        assert_eq!(refused(name, refusal).description, words);
    }
    let unknown = Failure::new(None, Reason::UnknownService);
    assert_eq!(unknown.description, "Serviço não encontrado");
    let bytes = encode(Err(unknown));
    assert!(bytes.starts_with(b"\x82\xa7service\xa4erro\xa4data\x87\xa6status\xa4erro\xabdescription"));
}

#[test]
fn an_unknown_outcome_is_marked() {
    let bytes = encode(Err(Failure::new(service("publish"), Reason::Unknown)));
    assert!(bytes.windows(16).any(|window| window == b"\xa7outcome\xa7unknown"));
    let bytes = encode(Err(Failure::new(service("publish"), Reason::NotOrdered)));
    assert!(!bytes.windows(8).any(|window| window == b"\xa7outcome"));
}

#[test]
fn a_status_is_one_flat_map() {
    let status = Status { name: "servidor-1".to_owned(), role: Role::Coordinator, ..Status::default() };
    let bytes = encode(Ok(Answer::Status(Box::new(status))));
    let map = rmpv::decode::read_value(&mut &bytes[..]).expect("MessagePack");
    let data = &map["data"];
    assert_eq!((map["service"].as_str(), data["status"].as_str()), (Some("status"), Some("OK")));
    assert_eq!((data["name"].as_str(), data["role"].as_str()), (Some("servidor-1"), Some("coordinator")));
    assert_eq!((data["index"].as_u64(), data["clock"].as_u64()), (Some(300), Some(9)));
}

#[test]
fn replies_of_the_old_system_are_read() {
    let bytes = b"\x82\xa7service\xa5login\xa4data\x83\xa6status\xa7sucesso\
        \xa9timestamp\xba2025-11-03T21:14:07.123456\xa5clock\x02";
    let answer = Ok(Answer::Done(service("login"), OperationReply::default()));
    assert_eq!(Reply::decode(bytes), Ok(Reply { time: TIME, clock: Lamport::new(2), index: 0, answer }));

    let bytes = b"\x82\xa7service\xa7publish\xa4data\x82\xa6status\xa4erro\xa7message\xa4nope";
    let reply = Reply::decode(bytes).expect("a reply");
    assert_eq!(reply.answer, Err(Failure::explained(service("publish"), Reason::Other, "nope")));
}

fn record(operation: Operation) -> Record {
    let (time, clock, from) = (TIME, Lamport::new(9), "ana".to_owned());
    Record { index: 300, time, clock, from, operation, request_id: None }
}

/// A record, as it is published.
fn published(record: Record, previous: u64) -> (Vec<u8>, Vec<u8>) {
    let topic = ConversationTopic::public(record.conversation().expect("it has a place"));
    let all = Publication::all_of(Delivery { record, topic, previous, copy: None, aliases: Vec::new() });
    all[0].0.encode()
}

#[test]
fn channel_messages_are_published_under_the_channel_name() {
    let (topic, payload) = published(record(operation("publish", "geral", "", "oi")), 7);
    assert_eq!(topic, b"geral");
    let expected = [
        b"\x88\xa7service\xa7publish\xa4user\xa3ana\xa7channel\xa5geral\xa7message\xa2oi",
        TIMESTAMP,
        b"\xa5clock\x09\xa5index\xcd\x01\x2c\xa8previous\x07",
    ];
    assert_eq!(payload, expected.concat());
}

#[test]
fn private_messages_are_published_on_the_topic_of_the_recipient() {
    let said = Record { request_id: Some("r1".to_owned()), ..record(operation("message", "", "bob", "oi")) };
    let (topic, payload) = published(said, 0);
    assert_eq!(topic, b"user:bob");
    let expected = [
        b"\x89\xa7service\xa7message\xa3src\xa3ana\xa3dst\xa3bob\xa7message\xa2oi",
        TIMESTAMP,
        b"\xa5clock\x09\xa5index\xcd\x01\x2c\xa8previous\x00\xaarequest_id\xa2r1",
    ];
    assert_eq!(payload, expected.concat());
}

#[test]
fn tips_have_their_own_topic() {
    let of = ConversationTopic::public(ConversationName::User("bob".to_owned()));
    let (topic, payload) =
        Publication::Tip(Tip { of, index: 300, time: TIME, clock: Lamport::new(9) }).encode();
    assert_eq!(topic, b"tip:user:bob");
    assert_eq!(payload, [&b"\x83\xa5index\xcd\x01\x2c"[..], TIMESTAMP, b"\xa5clock\x09"].concat());
}

#[test]
fn a_coordinator_is_announced_on_the_servers_topic() {
    let announcement = Announcement {
        coordinator: "servidor-3".to_owned(),
        epoch: 4,
        since: None,
        time: TIME,
        clock: Lamport::new(9),
    };
    let (topic, payload) = Publication::Coordinator(announcement).encode();
    assert_eq!(topic, b"servers");
    let head = b"\x82\xa7service\xa8election\xa4data\x84\xabcoordinator\xaaservidor-3\xa5epoch\x04";
    assert_eq!(payload, [&head[..], TIMESTAMP, b"\xa5clock\x09"].concat());
}

#[test]
fn publications_of_the_old_system_are_read() {
    let payload =
        b"\x84\xa4user\xa3ana\xa7message\xa2oi\xa9timestamp\xba2025-11-03T21:14:07.123456\xa5clock\x09";
    let read = Publication::decode(b"geral", payload).expect("a publication");
    let Publication::Happened { record, topic, previous: 0 } = read else { panic!("{read:?}") };
    assert_eq!((record.index, &*record.from, record.text()), (0, "ana", Some("oi")));
    assert_eq!(
        (record.conversation(), topic.to_string()),
        (Some(ConversationName::Channel("geral".to_owned())), "geral".to_owned())
    );
}

/// The same bytes, with an operation that this release does not know in place of `publish`.
fn later(bytes: &[u8]) -> Vec<u8> {
    let at = bytes.windows(7).position(|window| window == b"publish").expect("something is published");
    [&bytes[..at], b"applaud", &bytes[at + 7..]].concat()
}

#[test]
fn operations_of_later_releases_are_skipped_but_counted() {
    let said = record(operation("publish", "geral", "", "oi"));
    let (topic, payload) = published(said.clone(), 7);
    let tip = Tip {
        of: ConversationTopic::public(ConversationName::Channel("geral".to_owned())),
        index: 300,
        time: TIME,
        clock: Lamport::new(9),
    };
    for topic in [&topic[..], b"tip:geral"] {
        assert_eq!(Publication::decode(topic, &later(&payload)), Ok(Publication::Tip(tip.clone())));
    }

    let messages = vec![Message { record: said.clone(), previous: None }; 2];
    let page = encode(Ok(Answer::History(HistoryPage { messages, more: true })));
    let Ok(Reply { answer: Ok(Answer::History(page)), .. }) = Reply::decode(&later(&page)) else {
        panic!("no page")
    };
    assert_eq!(page.messages.len(), 1);

    let export = encode(Ok(Answer::Export(ExportPage {
        provenance: Vec::new(),
        remnants: Vec::new(),
        entries: vec![said],
        more: false,
        upto: 300,
    })));
    Reply::decode(&later(&export)).expect_err("an export with something left out is none");
}
