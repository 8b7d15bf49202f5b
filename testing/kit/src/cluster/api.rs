//! A program that uses a gateway's HTTP API.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::time::Instant;

use serde_json::{Value, json};

use super::{Gateway, PATIENCE, local};
use crate::plain::with_request_id;
use crate::until;

/// An answer of the API.
#[derive(Debug)]
pub struct ApiAnswer {
    /// The status code, such as 200.
    pub status: u16,
    /// The status line and the headers.
    pub head: String,
    /// The JSON body, or null.
    pub body: Value,
    /// The body, unless it is JSON.
    pub bytes: Vec<u8>,
}

impl ApiAnswer {
    /// Returns the header with this name, in lower case.
    pub fn header(&self, name: &str) -> Option<&str> {
        self.head.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(": "))
    }

    /// Returns the status and the reason.
    pub fn refusal(&self) -> (u16, &str) {
        (self.status, self.body["reason"].as_str().unwrap_or_default())
    }

    /// Returns the body, and panics unless the status is 200.
    #[track_caller]
    pub fn ok(self) -> Value {
        assert_eq!(self.status, 200, "{}", self.body);
        self.body
    }

    /// Reads an answer, until its connection ends.
    pub fn read_from(stream: TcpStream) -> Self {
        let (head, rest) = read_head(stream);
        Self::read(head, rest)
    }

    fn read(head: String, mut rest: impl Read) -> Self {
        let mut bytes = Vec::new();
        rest.read_to_end(&mut bytes).expect("it answers");
        let status = head[9..12].parse().expect("it is HTTP");
        let is_json = head.contains("content-type: application/json");
        let json = if is_json { std::mem::take(&mut bytes) } else { Vec::new() };
        Self { status, head, body: serde_json::from_slice(&json).unwrap_or_default(), bytes }
    }
}

impl Gateway {
    /// Sends a request such as `POST /api/v1/users`, with exactly these headers besides its length.
    pub fn send(&self, request: &str, headers: &[&str], body: &[u8]) -> ApiAnswer {
        let (head, rest) = self.begin(request, headers, body);
        ApiAnswer::read(head, rest)
    }

    /// Requests a service with a bearer, and repeats that under one id while the chat is unavailable.
    pub fn call(&self, bearer: &str, service: &str, data: &Value) -> ApiAnswer {
        let data = with_request_id(data);
        until(&format!("`{service}` has an outcome"), PATIENCE, || {
            Some(self.call_with(bearer, service, &[], &data)).filter(|answer| answer.status != 503)
        })
    }

    /// Requests a service once, with a bearer and further headers.
    pub fn call_with(&self, bearer: &str, service: &str, headers: &[&str], data: &Value) -> ApiAnswer {
        let bearer = format!("authorization: Bearer {bearer}");
        let headers = [&[bearer.as_str()], headers].concat();
        self.send(&format!("POST /api/v1/{service}"), &headers, data.to_string().as_bytes())
    }

    /// Uploads a file in one request. `name` must be encoded for a URL.
    pub fn upload(&self, bearer: &str, name: &str, bytes: &[u8]) -> ApiAnswer {
        self.send(
            &format!("POST /api/v1/files?name={name}"),
            &[&format!("authorization: Bearer {bearer}")],
            bytes,
        )
    }

    /// Downloads a file, with further headers.
    pub fn download(&self, bearer: &str, file: &str, headers: &[&str]) -> ApiAnswer {
        let bearer = format!("authorization: Bearer {bearer}");
        self.send(&format!("GET /api/v1/files/{file}"), &[&[bearer.as_str()], headers].concat(), b"")
    }

    /// Opens a connection and sends only the head of a request. `line` includes the version of HTTP.
    pub fn send_head(&self, line: &str, headers: &[&str]) -> TcpStream {
        let mut stream = TcpStream::connect(local(self.port())).expect("it listens");
        stream.set_read_timeout(Some(PATIENCE)).expect("a socket has one");
        stream.set_nodelay(true).expect("it is TCP");
        let headers: String = headers.iter().flat_map(|header| [header, "\r\n"]).collect();
        stream.write_all(format!("{line}\r\n{headers}\r\n").as_bytes()).expect("it reads");
        stream
    }

    /// Logs in or registers with the password `um bom segredo`, and returns the session.
    #[track_caller]
    pub fn session(&self, user: &str) -> String {
        let login = json!({ "user": user, "password": "um bom segredo" });
        // A login with a password ignores the bearer.
        let done = self.call("none", "login", &login).ok();
        done["session"].as_str().expect("a login has one").to_owned()
    }

    /// Makes a token for the session's user, or for a new bot of theirs.
    #[track_caller]
    pub fn token(&self, session: &str, bot: Option<&str>) -> String {
        if let Some(bot) = bot {
            self.call(session, "bot", &json!({ "name": bot })).ok();
        }
        let done = self.call(session, "token", &json!({ "name": "teste", "bot": bot })).ok();
        done["token"].as_str().expect("it is shown once").to_owned()
    }

    /// Opens a stream of events, after the one with this id.
    ///
    /// # Errors
    /// Returns the answer if it is not a stream.
    pub fn events(&self, bearer: &str, last_id: Option<&str>) -> Result<EventStream, ApiAnswer> {
        self.events_with("", bearer, last_id)
    }

    /// The same with a query, which begins with `?`.
    ///
    /// # Errors
    /// Returns the answer if it is not a stream.
    pub fn events_with(
        &self,
        query: &str,
        bearer: &str,
        last_id: Option<&str>,
    ) -> Result<EventStream, ApiAnswer> {
        let headers = [
            Some(format!("authorization: Bearer {bearer}")),
            last_id.map(|id| format!("last-event-id: {id}")),
        ];
        let headers: Vec<_> = headers.iter().flatten().map(String::as_str).collect();
        let (head, lines) = self.begin(&format!("GET /api/v1/events{query}"), &headers, b"");
        if &head[9..12] == "200" {
            Ok(EventStream { head, lines, last_id: last_id.unwrap_or_default().to_owned() })
        } else {
            Err(ApiAnswer::read(head, lines))
        }
    }

    /// Returns the head of the answer, and its body. That has no chunks in HTTP/1.0.
    fn begin(&self, request: &str, headers: &[&str], body: &[u8]) -> (String, BufReader<TcpStream>) {
        let length = format!("content-length: {}", body.len());
        let mut stream =
            self.send_head(&format!("{request} HTTP/1.0"), &[&[length.as_str()], headers].concat());
        stream.write_all(body).expect("it reads");
        read_head(stream)
    }
}

fn read_head(stream: TcpStream) -> (String, BufReader<TcpStream>) {
    let (mut head, mut lines) = (String::new(), BufReader::new(stream));
    while !head.ends_with("\r\n\r\n") {
        assert_ne!(lines.read_line(&mut head).expect("it answers"), 0, "the head ends early: {head}");
    }
    (head, lines)
}

/// An event of a stream.
#[derive(Debug, Default)]
pub struct ServerEvent {
    /// Its name; empty for a comment.
    pub name: String,
    /// Its data.
    pub data: Value,
}

/// An open stream of events.
#[derive(Debug)]
pub struct EventStream {
    /// The status line and the headers.
    pub head: String,
    /// The id of the last event that was read.
    pub last_id: String,
    lines: BufReader<TcpStream>,
}

impl EventStream {
    /// Returns the next event or comment, or `None` if the stream has ended.
    pub fn read(&mut self) -> Option<ServerEvent> {
        let (mut event, mut id) = (ServerEvent::default(), None);
        loop {
            let mut line = String::new();
            self.lines.read_line(&mut line).ok()?;
            match line.strip_suffix('\n')?.split_once(": ") {
                Some(("id", value)) => id = Some(value.to_owned()),
                Some(("event", name)) => name.clone_into(&mut event.name),
                Some(("data", data)) => event.data = serde_json::from_str(data).expect("it is JSON"),
                _ if line == "\n" => break,
                _ => {}
            }
        }
        if let Some(id) = id {
            self.last_id = id;
        }
        Some(event)
    }

    /// Waits for an event with this name and returns its data. Skips all others.
    #[track_caller]
    pub fn event(&mut self, name: &str) -> Value {
        let deadline = Instant::now() + PATIENCE;
        loop {
            let event = self.read().expect("the stream is open");
            if event.name == name {
                return event.data;
            }
            assert!(Instant::now() < deadline, "`{name}` does not arrive within {PATIENCE:?}");
        }
    }

    /// Returns the texts of the next messages.
    #[track_caller]
    pub fn texts(&mut self, count: usize) -> Vec<String> {
        (0..count).map(|_| self.event("message")["message"].as_str().unwrap_or_default().to_owned()).collect()
    }
}
