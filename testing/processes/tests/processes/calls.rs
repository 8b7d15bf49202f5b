//! The door to calls, and the coordinator's removals, with a stand-in for LiveKit. `testing/web/calls` has the real one, and media.

pub(crate) mod stand_in;

use std::net::TcpStream;

use papo_kit::cluster::{ApiAnswer, Cluster, Gateway, PATIENCE, local};
use papo_kit::until;
use serde_json::{Value, json};
use tungstenite::client::IntoClientRequest;
use tungstenite::{Error, HandshakeError, Message, WebSocket};

use self::stand_in::{Health, StandIn};
use crate::api::small_cluster;
use crate::api_services;

const QUERY: &str = "access_token=placeholder&join_request=CAE%3D&publish=twin";

/// A call that Ana has started in a private channel, which Bia is in too.
struct Call {
    gateway: Gateway,
    cluster: Cluster,
    livekit: StandIn,
    id: Value,
    /// Ana's session for the API.
    owner: String,
    /// The cookie of her browser.
    ana: String,
    /// The cookie of Bia's.
    bia: String,
}

impl Call {
    fn start() -> Self {
        let livekit = StandIn::start();
        let cluster = api_services::start(&livekit.flags());
        let gateway = start_gateway(&cluster, "gateway", &livekit);
        let [ana, bia] = ["ana", "bia"].map(|user| gateway.register(user));
        let owner = gateway.session("ana");
        gateway.call(&owner, "channel", &json!({ "channel": "sala", "private": true })).ok();
        gateway.call(&owner, "invite", &json!({ "channel": "sala", "user": "bia" })).ok();
        let id = gateway.call(&owner, "publish", &start_in("sala")).ok()["index"].take();
        Self { gateway, cluster, livekit, id, owner, ana, bia }
    }

    /// Opens the signalling, or returns the status that refuses it. Like the library, it tries again after 503.
    fn join(&self, cookie: &str) -> Result<WebSocket<TcpStream>, u16> {
        let address = local(self.gateway.port());
        let url = format!("ws://{address}/call/{}/1/rtc/v1?{QUERY}", self.id);
        until("the door has decided", PATIENCE, || {
            let mut request = url.as_str().into_client_request().expect("a URL");
            for (name, value) in
                [("cookie", cookie), ("user-agent", "Firefox"), ("authorization", "Bearer mine")]
            {
                request.headers_mut().insert(name, value.parse().expect("a header"));
            }
            let stream = TcpStream::connect(local(self.gateway.port())).expect("it listens");
            stream.set_read_timeout(Some(PATIENCE)).expect("a socket has one");
            match tungstenite::client(request, stream) {
                Ok((socket, _)) => Some(Ok(socket)),
                Err(HandshakeError::Failure(Error::Http(response))) => {
                    let status = response.status().as_u16();
                    (status != 503).then_some(Err(status))
                }
                Err(error) => panic!("{error}"),
            }
        })
    }

    /// Waits for this status and reason, since a slow machine may give 503 first.
    #[track_caller]
    fn await_verdict(&self, cookie: &str, expected: (u16, &str)) -> ApiAnswer {
        let path = format!("/call/{}/1/rtc/v1/validate?{QUERY}", self.id);
        until(&format!("the door answers {expected:?}"), PATIENCE, || {
            let answer = get(&self.gateway, &path, cookie);
            assert!(answer.refusal() == expected || answer.status == 503, "{answer:?}");
            (answer.refusal() == expected).then_some(answer)
        })
    }

    #[track_caller]
    fn await_participants(&self, names: &[&str]) {
        until(&format!("LiveKit and the chat list {names:?}"), PATIENCE, || {
            let listed = self.gateway.call(&self.owner, "calls", &json!({})).ok();
            let count = listed["calls"][0]["users"].as_array().map_or(0, Vec::len);
            (self.livekit.names() == names && count == names.len()).then_some(())
        });
    }
}

/// It lacks the library, which these tests must not download.
fn start_gateway(cluster: &Cluster, name: &str, livekit: &StandIn) -> Gateway {
    let [url, secret] = livekit.flags();
    let library = format!("--call-library={}", cluster.folder().join("absent.js").display());
    Gateway::start(cluster, name, &[&url, &secret, &library, "--call-address=127.0.0.1"])
}

fn start_in(channel: &str) -> Value {
    json!({ "channel": channel, "message": "📞", "call": true })
}

fn get(gateway: &Gateway, path: &str, cookie: &str) -> ApiAnswer {
    gateway.send(&format!("GET {path}"), &["host: localhost", &format!("cookie: {cookie}")], b"")
}

/// What a page learns about calls at its login.
fn offer(gateway: &Gateway, cookie: &str) -> Value {
    let answer = until("the session is renewed", PATIENCE, || {
        Some(get(gateway, "/session", cookie)).filter(|it| it.status != 503)
    });
    answer.ok()["calls"].take()
}

#[track_caller]
fn assert_echoes(socket: &mut WebSocket<TcpStream>) {
    let message = Message::binary(vec![0xff; 100_000]);
    socket.send(message.clone()).expect("it is open");
    assert!(socket.read().expect("it is open") == message);
}

#[test]
fn the_door_admits_only_members_and_passes_on_none_of_their_credentials() {
    let call = Call::start();
    assert_echoes(&mut call.join(&call.bia).expect("she is a member"));
    call.await_verdict(&call.bia, (200, ""));
    let request = call.livekit.state().joins[0].clone();
    assert_eq!(request.target, "/rtc/v1?join_request=CAE%3D");
    assert_eq!(request.headers.get("cookie"), None);
    assert_eq!(request.headers["user-agent"], "Firefox");

    let stranger = call.gateway.register("caio");
    for (cookie, refusal) in
        [(stranger.as_str(), (403, "no_such_call")), ("other=1", (401, "invalid_session"))]
    {
        assert_eq!(call.join(cookie).err(), Some(refusal.0));
        call.await_verdict(cookie, refusal);
    }
    let cookie = format!("cookie: {}", call.ana);
    let foreign = ["host: localhost", "origin: http://other.example", &cookie];
    let answer = call.gateway.send(&format!("GET /call/{}/1/rtc/v1", call.id), &foreign, b"");
    assert_eq!(answer.refusal(), (403, "foreign_origin"));
    for (path, status) in
        [("x/rtc/v1/validate", 400), ("1/rtc", 404), ("1/twirp/livekit.RoomService/ListRooms", 404)]
    {
        assert_eq!(
            get(&call.gateway, &format!("/call/{}/{path}", call.id), &call.ana).status,
            status,
            "{path}"
        );
    }
    assert_eq!(call.livekit.names(), ["bia"]);
}

#[test]
fn a_removed_member_and_a_logged_out_device_are_taken_out_and_cannot_return() {
    let call = Call::start();
    let _sockets = [&call.ana, &call.bia].map(|cookie| call.join(cookie).expect("she is a member"));
    call.await_participants(&["ana", "bia"]);

    call.gateway.call(&call.owner, "remove", &json!({ "channel": "sala", "user": "bia" })).ok();
    call.await_participants(&["ana"]);
    assert_eq!(call.join(&call.bia).err(), Some(403));

    let cookie = format!("cookie: {}", call.ana);
    until("Ana's browser is logged out", PATIENCE, || {
        (call.gateway.send("DELETE /session", &["host: localhost", &cookie], b"").status == 204).then_some(())
    });
    call.await_participants(&[]);
    assert_eq!(call.join(&call.ana).err(), Some(401));
}

#[test]
fn the_same_participant_resumes_at_another_gateway() {
    let mut call = Call::start();
    let mut socket = call.join(&call.bia).expect("she is a member");
    assert_echoes(&mut socket);
    call.gateway.process().terminate();
    assert!(matches!(socket.read(), Ok(Message::Close(_))));
    call.gateway = start_gateway(&call.cluster, "gateway-2", &call.livekit);
    assert_echoes(&mut call.join(&call.bia).expect("she is still a member"));
    call.await_participants(&["bia"]);
}

#[test]
fn a_broken_setup_is_named_and_never_looks_like_lost_access() {
    let mut call = Call::start();
    for (health, reason) in
        [(Health::HasAnotherSecret, "livekit_refused"), (Health::Frozen, "livekit_unreachable")]
    {
        call.livekit.state().health = health;
        let answer = call.await_verdict(&call.bia, (503, reason));
        assert!(!answer.body.to_string().contains("eyJ"), "it shows a token: {answer:?}");
        call.gateway.call(&call.owner, "publish", &json!({ "channel": "sala", "message": "olá" })).ok();
    }
    call.livekit.state().health = Health::Well;
    call.await_verdict(&call.bia, (200, ""));

    let offer = offer(&call.gateway, &call.bia);
    assert_eq!([&offer["address"], &offer["port"]], [&json!("127.0.0.1"), &json!(7881)]);
    let library = format!("/{}", offer["library"].as_str().expect("an address"));
    assert_eq!(get(&call.gateway, &library, &call.bia).status, 503);
    until("the log names the file", PATIENCE, || {
        call.gateway.process().log_tail(1000).contains("absent.js").then_some(())
    });
}

#[test]
fn a_page_starts_a_call_and_a_program_hears_of_it() {
    let call = Call::start();
    assert_eq!(call.gateway.call(&call.owner, "publish", &start_in("sala")).refusal(), (409, "call_running"));
    let mut events = call.gateway.events(&call.owner, None).expect("it opens");
    let resume = json!({ "service": "resume", "understands": { "events": ["call_changed"] } });
    let mut page = call.gateway.resume(&call.bia, &resume);
    page.say(&json!({ "service": "message", "dst": "ana", "message": "📞", "call": true }));
    // The signal is repeated, so a lost one only delays these.
    let own = until("the page hears of it", PATIENCE, || {
        Some(page.event("call_changed")).filter(|it| it["with"] == "ana")
    });
    let heard = until("the stream hears of it", PATIENCE, || {
        Some(events.event("call_changed")).filter(|it| it["with"] == "bia")
    });
    assert_eq!([&heard["call"], &heard["user"]], [&own["call"], &json!("bia")]);
}

#[test]
fn a_chat_without_livekit_offers_no_calls_and_posts_no_start() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let cookie = gateway.register("ana");
    let ana = gateway.session("ana");
    let channel = json!({ "channel": "sala" });
    gateway.call(&ana, "channel", &channel).ok();
    assert_eq!(offer(&gateway, &cookie), Value::Null);
    assert_eq!(gateway.call(&ana, "publish", &start_in("sala")).refusal(), (409, "no_calls"));
    assert_eq!(gateway.call(&ana, "messages", &channel).ok()["messages"], json!([]));
    assert_eq!(get(&gateway, "/call/test/1/rtc/v1/validate", &cookie).refusal(), (403, "no_calls"));
}
