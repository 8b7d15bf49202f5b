//! Speaks the protocol of old clients: MessagePack maps over REQ and SUB sockets, without Papo's client library.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use papo_transport::ZmqContext;
use serde_json::{Value, json};

use crate::cluster::{PATIENCE, local};
use crate::{Asker, until};

/// A broker answers everything within 5 s, if only with an error.
pub(crate) const ANSWER: Duration = Duration::from_secs(8);

/// Returns the keys of a request with a new id, unless they have one.
pub(crate) fn with_request_id(data: &Value) -> Value {
    static NEXT: AtomicU64 = AtomicU64::new(0);
    let mut data = data.clone();
    if data["request_id"].is_null() {
        data["request_id"] = format!("test-{}", NEXT.fetch_add(1, Ordering::Relaxed)).into();
    }
    data
}

/// Sends requests to a port of this machine, for tests.
pub struct PlainClient(Asker);

/// A reply.
#[derive(Clone, Debug, PartialEq, serde::Deserialize)]
pub struct PlainReply {
    /// The service that it names.
    pub service: String,
    /// Its data.
    pub data: Value,
}

impl PlainClient {
    /// Returns a client that connects with its first request.
    ///
    /// # Panics
    /// If there are no sockets left.
    pub fn new(port: u16) -> Self {
        Self::with(&ZmqContext::new(), port)
    }

    /// Like [`PlainClient::new`], with the keys of `context`, for ports that require them.
    ///
    /// # Panics
    /// If there are no sockets left.
    pub fn with(context: &ZmqContext, port: u16) -> Self {
        Self(Asker::new(context, local(port).into()).expect("there are sockets left"))
    }

    /// Sends a request and returns the reply, or `None` if no valid one arrives within `limit`.
    pub fn ask(&mut self, service: &str, data: &Value, limit: Duration) -> Option<PlainReply> {
        let request = rmp_serde::to_vec_named(&json!({"service": service, "data": data}));
        self.ask_raw(&request.expect("JSON can be written as MessagePack"), limit)
    }

    /// Repeats a request under one id while the chat is unavailable, and returns its outcome.
    ///
    /// # Panics
    /// If there is none within [`PATIENCE`].
    #[track_caller]
    pub fn settle(&mut self, service: &str, data: &Value) -> PlainReply {
        let data = with_request_id(data);
        until(&format!("`{service}` has an outcome"), PATIENCE, || {
            self.ask(service, &data, ANSWER)
                .filter(|reply| !["unknown", "not_ordered", "unavailable"].contains(&reply.reason()))
        })
    }

    /// Sends these bytes as the request.
    pub fn ask_raw(&mut self, request: &[u8], limit: Duration) -> Option<PlainReply> {
        self.ask_in_frames(vec![request.to_vec()], limit)
    }

    /// Sends a request in several frames.
    pub fn ask_in_frames(&mut self, frames: Vec<Vec<u8>>, limit: Duration) -> Option<PlainReply> {
        rmp_serde::from_slice(&self.0.put_frames(frames, limit)?).ok()
    }
}

impl PlainReply {
    /// Whether it reports success.
    pub fn is_ok(&self) -> bool {
        matches!(self.data["status"].as_str(), Some("sucesso" | "OK"))
    }

    /// Returns the index that the reply reflects, or 0 if it has none.
    pub fn index(&self) -> u64 {
        self.data["index"].as_u64().unwrap_or(0)
    }

    /// Returns the machine-readable reason of an error, or an empty text.
    pub fn reason(&self) -> &str {
        self.data["reason"].as_str().unwrap_or("")
    }

    /// Returns the description of an error, or an empty text.
    pub fn description(&self) -> &str {
        self.data["description"].as_str().unwrap_or("")
    }
}

/// A subscriber, for tests.
pub struct Listener {
    socket: zmq::Socket,
}

impl Listener {
    /// Subscribes to topics, in this order, at a proxy's port of this machine.
    ///
    /// # Panics
    /// If there are no sockets left.
    pub fn new(port: u16, topics: &[&str]) -> Self {
        let socket = connect(zmq::SUB, port);
        for topic in topics {
            socket.set_subscribe(topic.as_bytes()).expect("a topic is bytes");
        }
        Self { socket }
    }

    /// Returns the topic and the data of the next publication, or `None` if none arrives within `limit`.
    ///
    /// # Panics
    /// If it does not consist of two frames, a topic and a map.
    pub fn next(&self, limit: Duration) -> Option<(String, Value)> {
        let limit = i64::try_from(limit.as_millis()).expect("it is short");
        if self.socket.poll(zmq::POLLIN, limit) != Ok(1) {
            return None;
        }
        let frames = self.socket.recv_multipart(zmq::DONTWAIT).ok()?;
        let [topic, data] = frames.as_slice() else { panic!("a publication has {} frames", frames.len()) };
        let data = rmp_serde::from_slice(data).expect("a publication is a MessagePack map");
        Some((String::from_utf8(topic.clone()).expect("a topic is text"), data))
    }
}

/// Returns a socket of this type that is connected to a port of this machine.
///
/// # Panics
/// If there are no sockets left.
pub fn connect(kind: zmq::SocketType, port: u16) -> zmq::Socket {
    let socket = zmq::Context::new().socket(kind).expect("there are sockets left");
    socket.set_linger(0).expect("a linger is allowed");
    socket.connect(&format!("tcp://127.0.0.1:{port}")).expect("the address is well formed");
    socket
}

/// Sends messages to a port through a socket of this type, and closes it. Messages that cannot be delivered are ignored.
///
/// # Panics
/// If the socket cannot be created.
pub fn send_garbage(port: u16, kind: zmq::SocketType, messages: &[Vec<Vec<u8>>]) {
    let socket = connect(kind, port);
    socket.set_linger(500).expect("a linger is allowed");
    socket.set_sndtimeo(500).expect("a timeout is allowed");
    for frames in messages {
        let _ = socket.send_multipart(frames, 0);
    }
}
