//! A user with a session, who retries each request until its answer is final.

use std::thread;
use std::time::{Duration, Instant};

use papo_client::operation::SendToChannel;
use papo_client::transfer::{self, TransferError};
use papo_client::{Answer, Failure, Reason, RequestId};
use papo_protocol::FileId;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::{Body, Request};
use serde_json::{Value, json};

use crate::cluster::{Cluster, PATIENCE, local};
use crate::plain::ANSWER;
use crate::{Asker, PlainClient};

const BETWEEN_ATTEMPTS: Duration = Duration::from_millis(20);

/// A user at the first broker's own port.
pub struct User {
    asker: Asker,
    plain: PlainClient,
    pub(crate) session: String,
    /// The highest index in an answer.
    pub seen: u64,
}

impl User {
    /// Takes a name.
    ///
    /// # Panics
    /// If the login is refused.
    #[track_caller]
    pub fn log_in(cluster: &Cluster, name: &str) -> Self {
        let port = cluster.port("broker-1");
        let mut plain = PlainClient::new(port);
        let login = plain.settle("login", &json!({ "user": name }));
        let session = login.data["session"].as_str().unwrap_or_else(|| panic!("{login:?}")).to_owned();
        let asker = Asker::new(&cluster.reach().context, local(port).into()).expect("there are sockets left");
        Self { asker, plain, session, seen: login.index() }
    }

    /// Sends a request with these keys, and returns those of the reply.
    ///
    /// # Errors
    /// If it is refused, with the reason.
    pub fn ask(&mut self, service: &str, mut keys: Value) -> Result<Value, String> {
        keys["session"] = self.session.as_str().into();
        keys["seen"] = self.seen.into();
        let reply = self.plain.settle(service, &keys);
        self.seen = self.seen.max(reply.index());
        if reply.is_ok() { Ok(reply.data) } else { Err(format!("`{service}` is refused: {}", reply.data)) }
    }

    /// Sends a request with these keys once, and does not wait for its outcome.
    pub fn send(&mut self, service: &str, mut keys: Value) {
        keys["session"] = self.session.as_str().into();
        self.plain.ask(service, &keys, BETWEEN_ATTEMPTS);
    }

    /// Sends a request of the client library.
    ///
    /// # Errors
    /// If it is refused, or has no final answer within [`PATIENCE`].
    pub fn call(&mut self, body: Body) -> Result<Answer, Failure> {
        let request = Request {
            session: Some(self.session.clone()),
            request_id: Some(RequestId::random().to_string()),
            seen: self.seen,
            ..Request::new(body)
        };
        let began = Instant::now();
        loop {
            match self.attempt(&request) {
                Err(failure) if failure.reason.is_worth_a_retry() && began.elapsed() < PATIENCE => {
                    thread::sleep(BETWEEN_ATTEMPTS);
                }
                answer => return answer,
            }
        }
    }

    fn attempt(&mut self, request: &Request) -> Result<Answer, Failure> {
        let bytes = self.asker.ask(request, ANSWER).ok_or_else(|| Failure::new(None, Reason::Unavailable))?;
        let reply = Reply::decode(&bytes).expect("a broker answers with a reply");
        self.seen = self.seen.max(reply.index);
        reply.answer
    }

    /// Uploads a file.
    ///
    /// # Errors
    /// If it is refused.
    pub fn upload(&mut self, name: &str, bytes: &[u8]) -> Result<FileId, TransferError> {
        transfer::upload(&mut |body| self.call(body), name, bytes.len() as u64, bytes)
    }

    /// Downloads a file of this size.
    ///
    /// # Errors
    /// If it is refused.
    pub fn download(&mut self, file: FileId, size: usize) -> Result<Vec<u8>, TransferError> {
        let mut bytes = Vec::new();
        transfer::download(&mut |body| self.call(body), file, size as u64, false, &mut bytes)?;
        Ok(bytes)
    }

    /// Sends a message with the file, and returns its index.
    ///
    /// # Panics
    /// If it is refused.
    pub fn publish(&mut self, channel: &str, file: FileId) -> u64 {
        let mut message = SendToChannel::new(channel.into(), "".into());
        message.extensions.files = vec![file.into()];
        self.call(Body::Write(message.into())).expect("the file is complete");
        self.seen
    }
}
