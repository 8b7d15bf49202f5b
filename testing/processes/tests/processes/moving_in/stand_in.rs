//! Slack's hosts, on this machine.

use std::io::{self, BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;

use papo_kit::cluster::local;
use serde_json::json;

use crate::files::PICTURE;

pub(super) const TOKEN: &str = "xoxp-secret-of-the-operator";

pub(super) struct StandIn {
    pub(super) url: String,
    requests: Mutex<Vec<String>>,
    /// While this is locked, the download of `held.txt` waits, and the import with it.
    pub(super) gate: Mutex<()>,
    pub(super) user_groups: Mutex<Vec<serde_json::Value>>,
}

impl StandIn {
    pub(super) fn start() -> Arc<Self> {
        let listener = TcpListener::bind(local(0)).expect("a port");
        let url = format!("http://{}", listener.local_addr().expect("it is bound"));
        let stand_in = Arc::new(Self {
            url,
            requests: Mutex::default(),
            gate: Mutex::default(),
            user_groups: Mutex::default(),
        });
        let server = Arc::clone(&stand_in);
        thread::spawn(move || listener.incoming().flatten().for_each(|stream| drop(server.answer(&stream))));
        stand_in
    }

    /// The last part of each path that was asked for since the last call.
    pub(super) fn take_requests(&self) -> Vec<String> {
        std::mem::take(&mut self.requests.lock().expect("nobody panics"))
    }

    fn answer(&self, mut stream: &TcpStream) -> io::Result<()> {
        let lines = BufReader::new(stream).lines().map_while(Result::ok);
        let head: String = lines.take_while(|line| !line.is_empty()).collect();
        let name = head.split([' ', '?']).nth(1).and_then(|path| path.rsplit('/').next()).unwrap_or_default();
        self.requests.lock().expect("nobody panics").push(name.to_owned());
        drop((name == "held.txt").then(|| self.gate.lock()));
        let emoji =
            json!({"papagaio": "https://emoji.slack-edge.com/T1/papagaio.gif", "louro": "alias:papagaio"});
        let (kind, body): (_, Vec<u8>) = match name {
            _ if name.ends_with(".gif") => ("image/gif", PICTURE.into()),
            _ if name == "revoked.txt" || !head.contains(TOKEN) => {
                ("text/html", "<html>Sign in</html>".into())
            }
            "emoji.list" => ("application/json", json!({"ok": true, "emoji": emoji}).to_string().into()),
            "usergroups.list" if head.contains("include_users=true") => {
                let groups = self.user_groups.lock().expect("nobody panics");
                ("application/json", json!({"ok": true, "usergroups": *groups}).to_string().into())
            }
            _ => ("text/plain", name.into()),
        };
        let length = body.len();
        write!(
            stream,
            "HTTP/1.1 200 OK\r\ncontent-type: {kind}\r\ncontent-length: {length}\r\nconnection: close\r\n\r\n"
        )?;
        stream.write_all(&body)
    }
}
