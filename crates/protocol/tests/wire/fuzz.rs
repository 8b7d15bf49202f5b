//! Corrupted messages are refused or decode to a consistent value, and reading them takes a limited amount of memory.

use papo_fuzz::{bombs, corrupted, corruptions, peak_of};
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::NameKind;
use papo_protocol::wire::envelope::{ToBroker, ToServidor};
use papo_protocol::wire::limits::REQUEST_BYTES;
use papo_protocol::wire::publication::Publication;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::{Request, service_of};
use papo_protocol::wire::stamp::Stamp;
use papo_protocol::wire::topic::Topic;
use papo_protocol::wire::{admin, names, peer, referencia, series, text, timestamp};
use proptest::prelude::*;

use crate::round_trips::{
    admin_reply, admin_request, publication, referencia_reply, referencia_request, reply, to_broker,
    to_servidor,
};
use crate::values::{clock, request, time};

/// The memory that reading a message may hold at a time, in bytes: a fixed part, and a part for each byte of the
/// message. The shortest entry of a map has two bytes, and takes 40 in a list that doubles as it grows.
const HELD: usize = 64 << 10;
const HELD_PER_BYTE: usize = 128;

/// Calls `read`, and checks how much memory it held.
fn held_in_bounds<T>(bytes: usize, read: impl FnOnce() -> T) -> T {
    let (value, held) = peak_of(read);
    assert!(held <= HELD + HELD_PER_BYTE * bytes, "{held} bytes held for {bytes}");
    value
}

/// Gives the same bytes to every decoder.
fn everybody_reads_within_bounds(bytes: &[u8]) {
    let length = bytes.len();
    held_in_bounds(length, || service_of(bytes).is_ok());
    held_in_bounds(length, || Request::decode(bytes).is_ok());
    held_in_bounds(length, || Reply::decode(bytes).is_ok());
    held_in_bounds(length, || series::decode(bytes).is_some());
    held_in_bounds(length, || series::decode_reply(bytes).len());
    for topic in [&b"geral"[..], b"user:ana", b"tip:geral", b"servers"] {
        held_in_bounds(length, || Publication::decode(topic, bytes).is_ok());
    }
    held_in_bounds(length, || referencia::ReferenciaRequest::decode(bytes).is_ok());
    held_in_bounds(length, || referencia::ReferenciaReply::decode(bytes).is_ok());
    held_in_bounds(length, || peer::PeerRequest::decode(bytes).is_ok());
    held_in_bounds(length, || peer::PeerReply::decode(bytes).is_ok());
    held_in_bounds(length, || admin::AdminRequest::decode(bytes).is_ok());
    held_in_bounds(length, || admin::AdminReply::decode(bytes).is_ok());
    held_in_bounds(length, || Stamp::decode(bytes).is_ok());
    held_in_bounds(length, || Topic::parse(bytes));
    held_in_bounds(length, || ToServidor::decode([bytes.to_vec()]).is_ok());
    held_in_bounds(length, || ToBroker::decode([bytes.to_vec()]).is_ok());
}

#[test]
fn small_messages_that_claim_to_be_large_take_little_memory() {
    let text = |text: &str| [&[0xa0 | text.len() as u8][..], text.as_bytes()].concat();
    for (service, key) in [
        ("login", "user"),
        ("users", "users"),
        ("history", "messages"),
        ("sync", "channels"),
        ("status", "members"),
        ("export", "entries"),
        ("import", "record"),
        ("import", "series"),
        ("list", "list"),
        ("members", "servidores"),
        ("admit", "name"),
        ("messages", "messages"),
        ("messages", "events"),
        ("directory", "channels"),
        ("unread", "conversations"),
        ("presence", "users"),
        ("group", "users"),
        ("edit", "mentions"),
        ("publish", "uncalled"),
        ("people", "people"),
        ("invitations", "invitations"),
    ] {
        for bomb in bombs(key) {
            everybody_reads_within_bounds(&bomb);
            everybody_reads_within_bounds(
                &[&b"\x82\xa7service"[..], &text(service), b"\xa4data", &bomb].concat(),
            );
        }
    }
}

#[test]
fn messages_full_of_tiny_values_stay_within_the_memory_limit() {
    for value in [&b"\xc0"[..], b"\x80", b"\x90", b"\xa0", b"\x81\xa0\xc0", b"\x91\x90"] {
        for count in [1_000_u32, 60_000] {
            let list = [&b"\xdd"[..], &count.to_be_bytes(), &value.repeat(count as usize)].concat();
            for (service, key) in [
                ("export", "entries"),
                ("import", "series"),
                ("users", "users"),
                ("history", "messages"),
                ("messages", "messages"),
                ("messages", "events"),
                ("directory", "channels"),
                ("unread", "conversations"),
                ("search", "messages"),
                ("presence", "online"),
                ("list", "list"),
                ("members", "servidores"),
            ] {
                let text = |text: &str| [&[0xa0 | text.len() as u8][..], text.as_bytes()].concat();
                let head = [&b"\x82\xa7service"[..], &text(service), b"\xa4data\x81", &text(key)].concat();
                everybody_reads_within_bounds(&[&head[..], &list].concat());
            }
        }
    }
    let map = [&b"\xdf"[..], &8_000_u32.to_be_bytes(), &b"\xa0\xc0".repeat(8_000)].concat();
    everybody_reads_within_bounds(&map);
}

/// Checks that a decoded value stays the same when it is encoded and decoded again.
fn said_again<T: PartialEq + std::fmt::Debug, E>(
    bytes: &[u8],
    decode: impl Fn(&[u8]) -> Result<T, E>,
    encode: impl Fn(&T) -> Vec<u8>,
) -> Result<(), TestCaseError> {
    if let Ok(value) = held_in_bounds(bytes.len(), || decode(bytes)) {
        let again =
            decode(&encode(&value)).map_err(|_| TestCaseError::fail("a decoded value cannot be encoded"))?;
        prop_assert_eq!(again, value);
    }
    Ok(())
}

proptest! {
    #![proptest_config(papo_fuzz::cases(400))]

    #[test]
    fn a_corrupted_request_is_refused_or_decoded_faithfully(one in request(), other in request(), corruptions in corruptions()) {
        let bytes = corrupted(&one.encode(), &other.encode(), &corruptions);
        everybody_reads_within_bounds(&bytes);
        said_again(&bytes, Request::decode, Request::encode)?;
        if let Ok(request) = Request::decode(&bytes) {
            prop_assert!(bytes.len() <= REQUEST_BYTES);
            prop_assert_eq!(service_of(&bytes), Ok(request.service()));
        }
    }

    #[test]
    fn a_corrupted_reply_is_refused_or_decoded_faithfully(one in reply(), other in reply(), corruptions in corruptions()) {
        let bytes = corrupted(&one.encode(), &other.encode(), &corruptions);
        everybody_reads_within_bounds(&bytes);
        said_again(&bytes, Reply::decode, Reply::encode)?;
    }

    #[test]
    fn a_corrupted_publication_is_refused_or_decoded_faithfully(
        one in publication(),
        other in publication(),
        in_topic in any::<bool>(),
        corruptions in corruptions(),
    ) {
        let (mut topic, mut payload) = one.encode();
        let (other_topic, other_payload) = other.encode();
        if in_topic {
            topic = corrupted(&topic, &other_topic, &corruptions);
        } else {
            payload = corrupted(&payload, &other_payload, &corruptions);
        }
        let read = held_in_bounds(topic.len() + payload.len(), || Publication::decode(&topic, &payload));
        if let Ok(read) = read {
            let (again, payload) = read.encode();
            prop_assert!(again == topic || again == [&b"tip:"[..], &topic].concat() || topic == [&b"tip:"[..], &again].concat());
            prop_assert_eq!(Publication::decode(&again, &payload), Ok(read));
        }
    }

    #[test]
    fn corrupted_maps_of_the_referencia_are_refused_or_decoded_faithfully(
        asked in referencia_request(),
        told in referencia_reply(),
        now in time(),
        clock in clock(),
        corruptions in corruptions(),
    ) {
        let (asked, told) = (asked.encode(now, clock), told.encode(now, clock));
        for bytes in [corrupted(&asked, &told, &corruptions), corrupted(&told, &asked, &corruptions)] {
            said_again(&bytes, referencia::ReferenciaRequest::decode, |(request, clock)| request.clone().encode(now, *clock))?;
            said_again(&bytes, referencia::ReferenciaReply::decode, |(reply, clock)| reply.clone().encode(now, *clock))?;
        }
    }

    #[test]
    fn corrupted_maps_of_old_servidores_are_refused_or_decoded_faithfully(
        rank in any::<u64>(),
        agreed in time(),
        now in time(),
        clock in clock(),
        corruptions in corruptions(),
    ) {
        let asked = peer::PeerRequest::Election { rank }.encode(now, clock);
        let told = peer::PeerReply::Clock { time: agreed }.encode(now, clock);
        for bytes in [corrupted(&asked, &told, &corruptions), corrupted(&told, &asked, &corruptions)] {
            said_again(&bytes, peer::PeerRequest::decode, |(request, clock)| request.encode(now, *clock))?;
            said_again(&bytes, peer::PeerReply::decode, |(reply, clock)| reply.encode(now, *clock))?;
        }
    }

    #[test]
    fn corrupted_maps_about_members_are_refused_or_decoded_faithfully(
        asked in admin_request(),
        (service, told) in admin_reply(),
        now in time(),
        clock in clock(),
        corruptions in corruptions(),
    ) {
        let (asked, told) = (asked.encode(now, clock), told.encode(service, now, clock));
        for bytes in [corrupted(&asked, &told, &corruptions), corrupted(&told, &asked, &corruptions)] {
            said_again(&bytes, admin::AdminRequest::decode, |(request, clock)| request.encode(now, *clock))?;
            // `Agreed` does not name the change, so any service will do.
            let service = |reply: &_| if matches!(reply, admin::AdminReply::Members(_)) { "members" } else { "admit" };
            said_again(&bytes, admin::AdminReply::decode, |reply| reply.encode(service(reply), now, clock))?;
        }
    }

    #[test]
    fn corrupted_envelopes_are_refused_or_decoded_faithfully(
        down in to_servidor(),
        up in to_broker(),
        donor in to_broker(),
        frame in 0..2_usize,
        corruptions in corruptions(),
    ) {
        let donor = donor.encode().concat();
        let corrupt = |mut frames: Vec<Vec<u8>>| {
            let at = frame.min(frames.len() - 1);
            frames[at] = corrupted(&frames[at], &donor, &corruptions);
            frames
        };
        for frames in [corrupt(down.encode()), corrupt(up.encode())] {
            let bytes = frames.iter().map(Vec::len).sum();
            if let Ok(read) = held_in_bounds(bytes, || ToServidor::decode(frames.clone())) {
                prop_assert_eq!(ToServidor::decode(read.clone().encode()), Ok(read));
            }
            if let Ok(read) = held_in_bounds(bytes, || ToBroker::decode(frames.clone())) {
                prop_assert_eq!(ToBroker::decode(read.clone().encode()), Ok(read));
            }
        }
    }

    /// Every byte of a stamp has a meaning, so a corrupted stamp is refused or is another valid stamp.
    #[test]
    fn a_corrupted_stamp_is_refused_or_another_valid_stamp(number in any::<u64>(), kind in 0..3, corruptions in corruptions()) {
        let stamp = [Stamp::Unordered, Stamp::Index(number), Stamp::Epoch(number)][kind as usize];
        prop_assert_eq!(Stamp::decode(&stamp.encode()), Ok(stamp));
        let bytes = corrupted(&stamp.encode(), &Stamp::Epoch(!number).encode(), &corruptions);
        if let Ok(read) = Stamp::decode(&bytes) {
            prop_assert!(read == Stamp::Unordered || read.encode() == bytes);
        }
    }

    #[test]
    fn a_topic_is_refused_or_survives_a_round_trip(
        bytes in prop_oneof![
            "(user:|tip:|tip:user:|servers|replication)?[a-zé:]{0,6}".prop_map(String::into_bytes),
            prop::collection::vec(any::<u8>(), 0..20),
        ],
    ) {
        if let Some(topic) = Topic::parse(&bytes) {
            prop_assert_eq!(topic.to_bytes(), bytes);
        }
    }

    #[test]
    fn parsed_times_survive_a_round_trip(
        shape in prop_oneof!["[0-9T:.Z+-]{0,40}", "[12][0-9]{3}-[0-2][0-9]-[0-3][0-9]T[0-2][0-9]:[0-6][0-9]:[0-6][0-9](\\.[0-9]{0,12})?(Z|[+-][0-9]{2}:[0-9]{2})?"],
    ) {
        if let Some(time) = timestamp::parse(&shape) {
            let written = timestamp::format(time);
            let whole = WallTime::from_nanos(time.as_nanos().div_euclid(1000) * 1000);
            prop_assert_eq!(timestamp::parse(&written), Some(whole), "{}", shape);
        }
    }

    #[test]
    fn names_and_texts_are_accepted_or_refused_with_a_reason(text in any::<String>()) {
        for kind in [NameKind::User, NameKind::Channel] {
            if let Ok(name) = names::parse(kind, &text) {
                prop_assert_eq!(names::parse(kind, &name.display), Ok(name));
            }
        }
        let _ = names::refer(&text);
        let _ = text::check_message(&text);
        let _ = text::check_imported(&text);
        let _ = text::is_request_id(&text);
    }

    #[test]
    fn a_clock_beyond_the_limit_is_ignored(one in request(), sent in Lamport::LIMIT..) {
        let bytes = one.encode();
        let clock = [&b"\xa5clock\xcf"[..], &sent.to_be_bytes()].concat();
        // If a key occurs twice, the later value counts.
        let mut forged = bytes;
        forged.extend(&clock);
        let at = forged.windows(5).position(|window| window == b"\xa4data").expect("a request has data") + 5;
        let head = forged[at];
        if (0x80..0x8f).contains(&head) {
            forged[at] += 1;
            prop_assert_eq!(Request::decode(&forged).map(|request| request.clock), Ok(Lamport::default()));
        }
    }
}

/// The limit on the size of a request is exact.
#[test]
fn the_size_limit_of_requests_is_exact() {
    let request = |letters: usize| {
        let mut bytes = b"\x82\xa7service\xa6status\xa4data\x81\xa3any\xdb".to_vec();
        bytes.extend(u32::try_from(letters).expect("below 64 KiB").to_be_bytes());
        bytes.extend(vec![b'x'; letters]);
        bytes
    };
    let largest = REQUEST_BYTES - request(0).len();
    assert!(Request::decode(&request(largest)).is_ok());
    assert!(Request::decode(&request(largest + 1)).is_err());
}
