//! A stand-in for LiveKit on loopback. It checks tokens, echoes signalling, and keeps a participant until the API removes it.

use std::collections::BTreeMap;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use papo_kit::cluster::local;
use ring::hmac;
use serde_json::{Value, json};
use tempfile::NamedTempFile;
use tungstenite::WebSocket;
use tungstenite::handshake::derive_accept_key;
use tungstenite::protocol::Role;

const SECRET: &str = "0123456789abcdef0123456789abcdef";

#[derive(Clone, Copy, Default, PartialEq)]
pub(super) enum Health {
    #[default]
    Well,
    /// It accepts connections, and never answers.
    Frozen,
    HasAnotherSecret,
}

#[derive(Clone)]
pub(super) struct Request {
    /// The path with its query.
    pub(super) target: String,
    /// By their names in lower case.
    pub(super) headers: BTreeMap<String, String>,
    body: Value,
}

#[derive(Default)]
pub(super) struct State {
    pub(super) health: Health,
    /// The requests that have opened a WebSocket.
    pub(super) joins: Vec<Request>,
    /// The name of each identity, in each room.
    rooms: BTreeMap<String, BTreeMap<String, String>>,
}

pub(crate) struct StandIn {
    address: SocketAddr,
    secret: NamedTempFile,
    state: Arc<Mutex<State>>,
}

impl StandIn {
    pub(crate) fn start() -> Self {
        let listener = TcpListener::bind(local(0)).expect("there is a port");
        let address = listener.local_addr().expect("it is bound");
        let mut secret = NamedTempFile::new().expect("there is room");
        secret.write_all(SECRET.as_bytes()).expect("there is room");
        let state = Arc::<Mutex<State>>::default();
        let shared = Arc::clone(&state);
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let state = Arc::clone(&shared);
                thread::spawn(move || serve(&stream, &state));
            }
        });
        Self { address, secret, state }
    }

    /// The flags for servidores and gateways.
    pub(crate) fn flags(&self) -> [String; 2] {
        [
            format!("--livekit-url=http://{}", self.address),
            format!("--livekit-secret-file={}", self.secret.path().display()),
        ]
    }

    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        lock(&self.state)
    }

    /// The names of all participants, sorted.
    pub(super) fn names(&self) -> Vec<String> {
        let mut names: Vec<_> = self.state().rooms.values().flat_map(BTreeMap::values).cloned().collect();
        names.sort();
        names
    }
}

impl Request {
    fn read(stream: &TcpStream) -> Option<Self> {
        let mut reader = BufReader::new(stream);
        let mut lines = reader.by_ref().lines().map_while(Result::ok);
        let target = lines.next()?.split(' ').nth(1)?.to_owned();
        let header =
            |line: String| line.split_once(": ").map(|(name, value)| (name.to_lowercase(), value.to_owned()));
        let headers: BTreeMap<_, _> = lines.map_while(header).collect();
        let length = headers.get("content-length").and_then(|length| length.parse().ok()).unwrap_or(0);
        let body = serde_json::from_reader(reader.take(length)).unwrap_or_default();
        Some(Self { target, headers, body })
    }
}

impl State {
    fn join(&mut self, request: Request, claims: &Value) {
        let room = self.rooms.entry(text(&claims["video"]["room"])).or_default();
        room.insert(text(&claims["sub"]), text(&claims["name"]));
        self.joins.push(request);
    }

    fn answer(&mut self, method: &str, body: &Value) -> Value {
        let room = text(&body["room"]);
        match method {
            "ListRooms" => {
                let rooms: Value = self.rooms.keys().map(|name| json!({ "name": name })).collect();
                return json!({ "rooms": rooms });
            }
            "ListParticipants" => {
                let identities = self.rooms.get(&room).into_iter().flat_map(BTreeMap::keys);
                let participants: Value =
                    identities.map(|it| json!({ "identity": it, "state": "ACTIVE" })).collect();
                return json!({ "participants": participants });
            }
            "RemoveParticipant" => {
                self.rooms.entry(room).or_default().remove(&text(&body["identity"]));
            }
            "DeleteRoom" => {
                self.rooms.remove(&room);
            }
            _ => panic!("the stand-in lacks {method}"),
        }
        json!({})
    }
}

/// Returns `None` if the connection breaks, or is a stray one of another test.
fn serve(mut stream: &TcpStream, state: &Mutex<State>) -> Option<()> {
    let request = Request::read(stream)?;
    let health = lock(state).health;
    if health == Health::Frozen {
        return io::copy(&mut stream, &mut io::sink()).ok().map(drop);
    }
    let token = request.headers.get("authorization")?.strip_prefix("Bearer ")?;
    let Some(claims) = verify(token).filter(|_| health == Health::Well) else {
        return respond(stream, "401 Unauthorized", &format!("invalid token: {token}"));
    };
    if let Some(method) = request.target.strip_prefix("/twirp/livekit.RoomService/") {
        let answer = lock(state).answer(method, &request.body);
        return respond(stream, "200 OK", &answer.to_string());
    }
    if request.target.starts_with("/rtc/v1/validate?") {
        return respond(stream, "200 OK", "success");
    }
    let accept = derive_accept_key(request.headers.get("sec-websocket-key")?.as_bytes());
    lock(state).join(request, &claims);
    let head = format!(
        "HTTP/1.1 101 Switching Protocols\r\nconnection: Upgrade\r\nupgrade: websocket\r\nsec-websocket-accept: {accept}\r\n\r\n"
    );
    stream.write_all(head.as_bytes()).ok()?;
    let mut socket = WebSocket::from_raw_socket(stream, Role::Server, None);
    loop {
        let message = socket.read().ok()?;
        socket.send(message).ok()?;
    }
}

fn respond(mut stream: &TcpStream, status: &str, body: &str) -> Option<()> {
    let response =
        format!("HTTP/1.1 {status}\r\nconnection: close\r\ncontent-length: {}\r\n\r\n{body}", body.len());
    stream.write_all(response.as_bytes()).ok()
}

/// Returns the claims of a token that is signed with the secret.
fn verify(token: &str) -> Option<Value> {
    let (content, signature) = token.rsplit_once('.')?;
    let key = hmac::Key::new(hmac::HMAC_SHA256, SECRET.as_bytes());
    hmac::verify(&key, content.as_bytes(), &URL_SAFE_NO_PAD.decode(signature).ok()?).ok()?;
    serde_json::from_slice(&URL_SAFE_NO_PAD.decode(content.split_once('.')?.1).ok()?).ok()
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

fn lock(state: &Mutex<State>) -> MutexGuard<'_, State> {
    state.lock().expect("nobody panicked")
}
