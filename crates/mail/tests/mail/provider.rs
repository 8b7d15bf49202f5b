//! A stand-in for a provider on loopback: a mail server that records its logins, and an endpoint for OAuth tokens.

use std::collections::VecDeque;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::thread;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use parking_lot::Mutex;

pub(crate) struct Provider {
    pub(crate) smtp_url: String,
    pub(crate) token_url: String,
    pub(crate) state: Arc<Mutex<State>>,
}

#[derive(Default)]
pub(crate) struct State {
    /// The decoded argument of each AUTH.
    pub(crate) logins: Vec<String>,
    /// The body of each request for a token.
    pub(crate) forms: Vec<String>,
    pub(crate) mails: usize,
    /// The status and the body with which the endpoint answers, instead of a numbered token.
    pub(crate) token_answer: Option<(u16, String)>,
    answers: VecDeque<(&'static str, &'static str)>,
}

impl Provider {
    pub(crate) fn start() -> Self {
        let state = Arc::default();
        let smtp_url = format!("smtp://papo@example.org@{}", listen(&state, serve_mail));
        let token_url = format!("http://{}/token", listen(&state, serve_token));
        Self { smtp_url, token_url, state }
    }

    /// Answers the next such command in this way. `QUOTE` stands for the command's beginning, and an empty answer hangs up.
    pub(crate) fn answer_once(&self, command: &'static str, answer: &'static str) {
        self.state.lock().answers.push_back((command, answer));
    }

    pub(crate) fn logins(&self) -> usize {
        self.state.lock().logins.len()
    }
}

fn listen(state: &Arc<Mutex<State>>, serve: fn(&TcpStream, &Mutex<State>) -> io::Result<()>) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    let address = listener.local_addr().expect("it is bound");
    let state = Arc::clone(state);
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            let state = Arc::clone(&state);
            thread::spawn(move || serve(&stream, &state));
        }
    });
    address
}

fn serve_mail(mut stream: &TcpStream, state: &Mutex<State>) -> io::Result<()> {
    let mut lines = BufReader::new(stream).lines().map_while(Result::ok);
    stream.write_all(b"220 ready\r\n")?;
    while let Some(line) = lines.next() {
        let words: Vec<_> = line.split(' ').collect();
        let usual = match words[0] {
            "EHLO" => "250-provider\r\n250 AUTH PLAIN XOAUTH2",
            "AUTH" => {
                let login = BASE64_STANDARD.decode(words[2]).expect("base64");
                state.lock().logins.push(String::from_utf8(login).expect("text"));
                "235 welcome"
            }
            "DATA" => {
                stream.write_all(b"354 go on\r\n")?;
                let is_whole = lines.any(|line| line == ".");
                state.lock().mails += usize::from(is_whole);
                "250 taken"
            }
            _ => "250 fine",
        };
        let answers = &mut state.lock().answers;
        let place = answers.iter().position(|(command, _)| *command == words[0]);
        let answer = place.and_then(|place| answers.remove(place)).map_or(usual, |(_, answer)| answer);
        if answer.is_empty() {
            break;
        }
        stream.write_all(format!("{answer}\r\n").replace("QUOTE", &format!("{line:.60}")).as_bytes())?;
    }
    Ok(())
}

fn serve_token(mut stream: &TcpStream, state: &Mutex<State>) -> io::Result<()> {
    let mut reader = BufReader::new(stream);
    let head: Vec<_> =
        reader.by_ref().lines().map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
    let length = head.iter().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
    let mut state = state.lock();
    state.forms.push(io::read_to_string(reader.take(length.expect("it has a body")))?);
    let token = format!(r#"{{"access_token": "token-{}", "expires_in": "1200"}}"#, state.forms.len());
    let (status, body) = state.token_answer.clone().unwrap_or((200, token));
    stream.write_all(format!("HTTP/1.1 {status} -\r\n\r\n{body}").as_bytes())
}
