//! The bytes of messages between services. Other releases must read them in the same way.

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::wire::envelope::{
    BadEnvelope, Dispatch, Ordered, ServidorHeartbeat, State, ToBroker, ToServidor, Trust,
};
use papo_protocol::wire::limits::NAME_BYTES;
use papo_protocol::wire::{peer, referencia};

const DISPATCH: &[u8] = b"\x01\x01\
    \x01\0\0\0\0\0\0\0\x02\0\0\0\0\0\0\0\x03\0\0\0\0\0\0\0\x04\0\0\0\0\0\0\0\x88\x13\0\0\x01";
const WELCOME: &[u8] = b"\x01\x02\x07\0\0\0\0\0\0\0";
const HEARTBEAT: &[u8] = b"\x01\x01\x01\x01\x07\0\0\0\0\0\0\0\x2c\x01\0\0\0\0\0\0";
const ANSWER: &[u8] = b"\x01\x02\x01\0\0\0\0\0\0\0\x2c\x01\0\0\0\0\0\0";
const ELSEWHERE: &[u8] = b"\x01\x03\x01\0\0\0\0\0\0\0\x01";

fn frames(frames: &[&[u8]]) -> Vec<Vec<u8>> {
    frames.iter().map(|frame| frame.to_vec()).collect()
}

#[test]
fn the_encoding_of_broker_envelopes_is_stable() {
    let dispatch =
        Dispatch { ticket: 1, incarnation: 2, counter: 3, seen: 4, deadline_ms: 5000, trust: Trust::Key };
    let envelope = ToServidor::Dispatch { dispatch, payload: b"payload".to_vec() };
    assert_eq!(envelope.encode(), frames(&[DISPATCH, b"payload"]));
    assert_eq!(ToServidor::Welcome { incarnation: 7 }.encode(), frames(&[WELCOME]));
}

#[test]
fn the_encoding_of_servidor_envelopes_is_stable() {
    let name = "servidor-1".to_owned();
    let heartbeat =
        ServidorHeartbeat { state: State::Draining, coordinates: true, incarnation: 7, index: 300, name };
    assert_eq!(ToBroker::Heartbeat(heartbeat).encode(), frames(&[HEARTBEAT, b"servidor-1"]));
    let answer = ToBroker::Answer { ticket: 1, index: 300, payload: b"payload".to_vec() };
    assert_eq!(answer.encode(), frames(&[ANSWER, b"payload"]));
    let elsewhere = ToBroker::Elsewhere { ticket: 1, ordered: Ordered::Unknown };
    assert_eq!(elsewhere.encode(), frames(&[ELSEWHERE]));
}

#[test]
fn an_envelope_follows_the_identity_of_the_receiver() {
    let mut sent = frames(&[b"peer"]);
    ToServidor::Welcome { incarnation: 7 }.append_to(&mut sent);
    assert_eq!(sent, frames(&[b"peer", WELCOME]));
}

#[test]
fn additional_fields_of_later_releases_are_ignored() {
    let longer = [WELCOME, b"more"].concat();
    assert_eq!(ToServidor::decode(frames(&[&longer])), Ok(ToServidor::Welcome { incarnation: 7 }));
}

#[test]
fn invalid_envelopes_are_refused() {
    let to_servidor = |parts: &[&[u8]]| ToServidor::decode(frames(parts)).expect_err("no envelope");
    assert_eq!(to_servidor(&[]), BadEnvelope::Frames { expected: 1, got: 0 });
    assert_eq!(to_servidor(&[DISPATCH]), BadEnvelope::Frames { expected: 2, got: 1 });
    assert_eq!(to_servidor(&[DISPATCH, b"", b""]), BadEnvelope::Frames { expected: 2, got: 3 });
    assert_eq!(to_servidor(&[WELCOME, b""]), BadEnvelope::Frames { expected: 1, got: 2 });
    assert_eq!(to_servidor(&[b""]), BadEnvelope::Short(0));
    assert_eq!(to_servidor(&[&DISPATCH[..38], b""]), BadEnvelope::Short(38));
    assert_eq!(to_servidor(&[b"\x02\x01"]), BadEnvelope::Version(2));
    assert_eq!(to_servidor(&[b"\x01\x63"]), BadEnvelope::Kind(99));

    let to_broker = |parts: &[&[u8]]| ToBroker::decode(frames(parts)).expect_err("no envelope");
    let state = [b"\x01\x01\x09", &HEARTBEAT[3..]].concat();
    assert_eq!(to_broker(&[&state, b"servidor-1"]), BadEnvelope::Field("state"));
    assert_eq!(to_broker(&[HEARTBEAT, b""]), BadEnvelope::Field("name"));
    assert_eq!(to_broker(&[HEARTBEAT, b"\xff"]), BadEnvelope::Field("name"));
    assert_eq!(to_broker(&[HEARTBEAT, &[b'a'; NAME_BYTES + 1]]), BadEnvelope::Field("name"));
    let ordered = [&ELSEWHERE[..10], b"\x02"].concat();
    assert_eq!(to_broker(&[&ordered]), BadEnvelope::Field("ordered"));
}

const TIME: WallTime = WallTime::from_nanos(1_762_204_447_123_456_000);
const TAIL: &[u8] = b"\xa9timestamp\xbb2025-11-03T21:14:07.123456Z\xa5clock\x09";

#[test]
fn requests_of_an_old_servidor_to_the_referencia_are_read() {
    let bytes = b"\x82\xa7service\xa4rank\xa4data\x84\xa4user\xaaservidor-1\
        \xabp2p_address\xafservidor-1:5570\xa9timestamp\xba2025-11-03T21:14:07.123456\xa5clock\x09";
    let rank = referencia::ReferenciaRequest::Rank {
        user: "servidor-1".to_owned(),
        p2p_address: "servidor-1:5570".to_owned(),
        rank: None,
    };
    assert_eq!(referencia::ReferenciaRequest::decode(bytes), Ok((rank, Lamport::new(9))));
    let bytes = b"\x82\xa7service\xa9heartbeat\xa4data\x81\xa4user\xaaservidor-1";
    let heartbeat = referencia::ReferenciaRequest::Heartbeat { user: "servidor-1".to_owned() };
    assert_eq!(referencia::ReferenciaRequest::decode(bytes), Ok((heartbeat, Lamport::new(0))));
    let bytes = b"\x81\xa7service\xa4list";
    assert_eq!(
        referencia::ReferenciaRequest::decode(bytes),
        Ok((referencia::ReferenciaRequest::List, Lamport::new(0)))
    );
}

#[test]
fn an_old_servidor_gets_replies_from_the_referencia() {
    let encode = |reply: referencia::ReferenciaReply| reply.encode(TIME, Lamport::new(9));
    let expected = [&b"\x82\xa7service\xa4rank\xa4data\x83\xa4rank\x02"[..], TAIL].concat();
    assert_eq!(encode(referencia::ReferenciaReply::Rank(2)), expected);
    let expected = [&b"\x82\xa7service\xa9heartbeat\xa4data\x83\xa6status\xa2OK"[..], TAIL].concat();
    assert_eq!(encode(referencia::ReferenciaReply::Heartbeat), expected);
    let listed =
        referencia::Listed { name: "servidor-1".to_owned(), rank: 1, address: "servidor-1:5570".to_owned() };
    let head = b"\x82\xa7service\xa4list\xa4data\x83\xa4list\x91\x83\
        \xa4name\xaaservidor-1\xa4rank\x01\xa7address\xafservidor-1:5570";
    assert_eq!(encode(referencia::ReferenciaReply::List(vec![listed])), [&head[..], TAIL].concat());
}

#[test]
fn the_referencia_explains_refusals() {
    for (bytes, reason) in [
        (&b"\xc1"[..], "not_msgpack"),
        (b"\x90", "not_a_map"),
        (b"\x81\xa7service\xa4fool", "unknown_service"),
        (b"\x81\xa7service\xa4rank", "missing_field"),
        (b"\x82\xa7service\xa9heartbeat\xa4data\x81\xa4user\xa0", "out_of_range"),
        (b"\x82\xa7service\xa9heartbeat\xa4data\x81\xa4user\xa3a\nb", "out_of_range"),
        (b"\x82\xa7service\xa9heartbeat\xa4data\x05", "wrong_type"),
    ] {
        let bad = referencia::ReferenciaRequest::decode(bytes).expect_err("no request");
        assert_eq!(bad.reason(), reason, "{bytes:x?}");
        let (refusal, _) =
            referencia::ReferenciaReply::decode(&bad.encode_refusal(TIME, Lamport::new(9))).expect("a reply");
        let expected = referencia::ReferenciaReply::Refused {
            service: "erro".to_owned(),
            unknown_servidor: false,
            description: bad.description(),
        };
        assert_eq!(refusal, expected);
    }
}

#[test]
fn elections_and_clock_messages_of_old_servidores_are_read() {
    let bytes = b"\x82\xa7service\xa8election\xa4data\x83\xa4rank\x02\
        \xa9timestamp\xba2025-11-03T21:14:07.123456\xa5clock\x09";
    assert_eq!(
        peer::PeerRequest::decode(bytes),
        Ok((peer::PeerRequest::Election { rank: 2 }, Lamport::new(9)))
    );
    assert_eq!(
        peer::PeerRequest::decode(b"\x81\xa7service\xa5clock"),
        Ok((peer::PeerRequest::Clock, Lamport::new(0)))
    );

    let expected = [&b"\x82\xa7service\xa8election\xa4data\x83\xa8election\xa2OK"[..], TAIL].concat();
    assert_eq!(peer::PeerReply::Election.encode(TIME, Lamport::new(9)), expected);
    let time = b"\xa4time\xcf\x18\x74\x98\x1c\x2f\x76\x82\x00";
    let clock = peer::PeerReply::Clock { time: TIME }.encode(TIME, Lamport::new(9));
    let nanos = TIME.as_nanos().to_be_bytes();
    let expected = [&b"\x82\xa7service\xa5clock\xa4data\x83"[..], &time[..6], &nanos, TAIL].concat();
    assert_eq!(clock, expected);
}
