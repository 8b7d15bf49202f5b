//! The thread against a mock of LiveKit's room API.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};

use serde_json::{Value, json};

use super::*;
use crate::Secret;

/// How long a test waits for something that must happen.
const LIMIT: Duration = Duration::from_secs(60);
/// A patience that no test outlasts.
const FOREVER: Duration = Duration::from_secs(3600);

/// A request that waits until the test answers it.
struct Request {
    method: String,
    body: Value,
    connection: TcpStream,
}

impl Request {
    fn read(connection: TcpStream) -> Option<Self> {
        let mut reader = BufReader::new(connection);
        let head: Vec<_> =
            (&mut reader).lines().map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
        let after = |prefix: &str| head.iter().find_map(|line| line.strip_prefix(prefix));
        let method = after("POST /twirp/livekit.RoomService/")?.split(' ').next()?.to_owned();
        let mut body = vec![0; after("content-length: ")?.parse().ok()?];
        reader.read_exact(&mut body).ok()?;
        Some(Self { method, body: serde_json::from_slice(&body).ok()?, connection: reader.into_inner() })
    }

    fn answer(mut self, status: u16, body: &str) {
        let length = body.len();
        let answer =
            format!("HTTP/1.1 {status} X\r\nconnection: close\r\ncontent-length: {length}\r\n\r\n{body}");
        self.connection.write_all(answer.as_bytes()).unwrap();
    }
}

struct Mock {
    rooms: Rooms,
    requests: mpsc::Receiver<Request>,
}

impl Mock {
    fn start(patience: Duration) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let (sender, requests) = mpsc::channel();
        thread::spawn(move || {
            for request in listener.incoming().map_while(Result::ok).filter_map(Request::read) {
                if sender.send(request).is_err() {
                    return;
                }
            }
        });
        let server = LiveKit::new(&url, Secret::generate().unwrap()).unwrap();
        Self { rooms: Rooms::start(server, patience, || ()).unwrap(), requests }
    }

    fn next_request(&self) -> Request {
        self.requests.recv_timeout(LIMIT).unwrap()
    }

    /// Lists two rooms of this chat and a foreign one. `answer` gives the status and the participants of a room.
    fn list(&self, answer: impl Fn(&Value) -> (u16, Value)) -> Listing {
        let listing = self.rooms.list("own-".to_owned());
        self.next_request()
            .answer(200, r#"{"rooms": [{"name": "own-b"}, {"name": "foreign"}, {"name": "own-a"}]}"#);
        // Both rooms are asked before either answers.
        for request in [self.next_request(), self.next_request()] {
            assert_eq!(request.method, "ListParticipants");
            let (status, participants) = answer(&request.body["room"]);
            request.answer(status, &json!({"participants": participants}).to_string());
        }
        listing.recv_timeout(LIMIT).unwrap()
    }
}

fn room(name: &str, participants: &[(&str, bool)]) -> CallRoom {
    let convert =
        |&(identity, is_active): &(&str, bool)| CallParticipant::new(identity.to_owned(), is_active);
    CallRoom::new(name.to_owned(), participants.iter().map(convert).collect())
}

#[test]
fn a_listing_has_the_chats_rooms_and_says_who_has_media() {
    let participants = json!([
        {"identity": "ana", "state": "ACTIVE", "tracks": []},
        {"identity": "bia", "state": "JOINED"},
        {"identity": "caio"},
    ]);
    let listing =
        Mock::start(FOREVER).list(|room| (if room == "own-a" { 200 } else { 404 }, participants.clone()));
    let expected = [room("own-a", &[("ana", true), ("bia", false), ("caio", false)]), room("own-b", &[])];
    assert_eq!(listing.rooms.unwrap(), expected);
    assert_eq!(listing.error, None);
}

#[test]
fn a_failing_room_keeps_its_participants_and_hides_no_other_room() {
    let mock = Mock::start(FOREVER);
    mock.list(|_| (200, json!([{"identity": "ana"}])));
    let listing = mock.list(|room| (if room == "own-a" { 500 } else { 200 }, json!([{"identity": "bia"}])));
    assert_eq!(listing.rooms.unwrap(), [room("own-a", &[("ana", false)]), room("own-b", &[("bia", false)])]);
    assert_eq!(listing.error, Some(Error::Status(500)));
}

#[test]
fn a_wrong_secret_and_a_wrong_server_are_told_apart() {
    let mock = Mock::start(FOREVER);
    for (status, error) in [(401, Error::Refused), (404, Error::Status(404)), (200, Error::Malformed)] {
        let listing = mock.rooms.list(String::new());
        mock.next_request().answer(status, "invalid token: eyJ");
        let listing = listing.recv_timeout(LIMIT).unwrap();
        assert_eq!((listing.rooms, listing.error), (None, Some(error)));
    }
}

#[test]
fn a_frozen_server_times_out() {
    let mock = Mock::start(Duration::from_millis(20));
    let listing = mock.rooms.list(String::new()).recv_timeout(LIMIT).unwrap();
    assert_eq!((listing.rooms, listing.error), (None, Some(Error::Timeout)));
}

#[test]
fn a_stuck_room_delays_neither_other_evictions_nor_listings() {
    let mock = Mock::start(FOREVER);
    let mut evictions: Vec<_> =
        (0..200).map(|number| Eviction::participant("stuck".to_owned(), number.to_string())).collect();
    evictions.push(Eviction::participant("own-a".to_owned(), "ana".to_owned()));
    evictions.push(Eviction::everybody("own-b".to_owned()));
    mock.rooms.evict(evictions);

    let unanswered: Vec<_> = (0..EVICTIONS_AT_ONCE_PER_ROOM + 2).map(|_| mock.next_request()).collect();
    let asked: Vec<_> =
        unanswered.iter().map(|request| (request.method.as_str(), request.body.clone())).collect();
    assert!(asked.contains(&("RemoveParticipant", json!({"room": "own-a", "identity": "ana"}))), "{asked:?}");
    assert!(asked.contains(&("DeleteRoom", json!({"room": "own-b"}))), "{asked:?}");
    assert_eq!(mock.list(|_| (200, json!([]))).error, None);
}

#[test]
fn a_failed_eviction_is_reported_until_none_is_needed() {
    let mock = Mock::start(FOREVER);
    let wait_for_error = |expected: Option<Error>| {
        let deadline = Instant::now() + LIMIT;
        while mock.list(|_| (200, json!([]))).error != expected {
            assert!(Instant::now() < deadline, "no listing has the error {expected:?}");
        }
    };
    mock.rooms.evict(vec![Eviction::everybody("own-a".to_owned())]);
    mock.next_request().answer(503, "");
    wait_for_error(Some(Error::Status(503)));
    mock.rooms.evict(Vec::new());
    wait_for_error(None);
}
