use std::path::PathBuf;
use std::time::Duration;

use papo_protocol::wire::Secret;

/// The number of clients, and how much they say.
#[derive(Clone, Debug, PartialEq)]
pub struct LoadSettings {
    /// The number of clients that talk through sessions of the client library. They retry unanswered requests, and must be shown
    /// the private messages that they receive. At least one.
    pub clients: usize,
    /// How many of them also follow every channel.
    pub followers: usize,
    /// Messages per second of all clients with sessions together. A client sends its next message only after the last one was
    /// answered, so there are fewer if answers are late.
    pub rate: f64,
    /// The number of plain clients that behave like those of the old system. They send one request at a time, and retry it under
    /// the same id after an error or a timeout. They see every error that the other clients hide with their retries.
    pub plain: usize,
    /// Files per second that one more client of a [`crate::Load`] uploads, while the cluster offers files. 0 for none.
    pub files: f64,
    /// The channels that clients talk in. Missing ones are created. At least one.
    pub channels: Vec<String>,
    /// The share of messages that are private, from 0 to 1.
    pub private_share: f64,
    /// The share of messages that are sent a second time under the same id, through another broker, from 0 to 1.
    pub duplicate_share: f64,
    /// The accounts of the clients, from [`crate::Fixtures::create`]. Without them, each client registers a name.
    pub bots: Option<Bots>,
    /// The prefix of the names that clients register.
    pub prefix: String,
    /// The seed of names and texts. Request ids are random, because the cluster remembers those of earlier loads.
    pub seed: u64,
    /// The file for the ledger, which is written as things happen. It must not exist yet.
    pub ledger: Option<PathBuf>,
    /// The time after which a client retries an unanswered message. It is part of every pause that begins with a lost request.
    pub retry: Duration,
    /// The time after which a message counts as failed. The client still retries it, to learn the outcome.
    pub deadline: Duration,
}

/// The accounts of a load's clients. All are members of its channels, so all follow them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bots {
    /// They and their channels exist from this index on.
    pub created: u64,
    pub(crate) clients: Vec<Bot>,
    pub(crate) plain: Vec<Bot>,
    /// The uploader, and the channel that only it uses.
    pub(crate) uploader: Option<(Bot, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Bot {
    pub(crate) name: String,
    pub(crate) token: Secret,
}

impl Bot {
    /// The token, as requests carry it.
    pub(crate) fn session(&self) -> String {
        self.token.reveal().to_owned()
    }
}

impl Default for LoadSettings {
    /// 8 clients in 2 channels, of which 2 follow both, with 200 messages per second; one plain client; no files; retries after
    /// 0.5 s, and failure after 15 s.
    fn default() -> Self {
        Self {
            clients: 8,
            followers: 2,
            rate: 200.0,
            plain: 1,
            files: 0.0,
            channels: vec!["ensaio-1".to_owned(), "ensaio-2".to_owned()],
            private_share: 0.25,
            duplicate_share: 0.05,
            bots: None,
            prefix: "testemunha".to_owned(),
            seed: 0,
            ledger: None,
            retry: Duration::from_millis(500),
            deadline: Duration::from_secs(15),
        }
    }
}

impl LoadSettings {
    /// Returns how long a client waits between two messages.
    pub fn period(&self) -> Duration {
        Duration::from_secs_f64(self.clients.max(1) as f64 / self.rate.max(0.01))
    }
}
