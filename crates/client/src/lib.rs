//! A client library for Papo. It retries requests, changes brokers when one fails, and delivers each message once and in order.
//!
//! It needs to reach a broker and a proxy (`docs/zeromq.md`). If your program reaches only the web app's address, use the HTTP API.
//!
//! All code in this guide is from `crates/client/examples/ping.rs`, a bot that answers `!ping` with `pong`. To try it, start
//! `papo local` and create the channel `lobby`. Then run this in a second terminal, and write `!ping` in the channel:
//!
//! ```sh
//! export PAPO_TOKEN=$(papo bot ping)
//! cargo run -p papo-client --example ping lobby
//! ```
//!
//! # Depend on it
//!
//! The library is not on crates.io, so name a clone of this repository, or its address with `git` and `rev`. Building needs Rust 1.95,
//! `libzmq3-dev`, `pkg-config` and a C compiler.
//!
//! ```toml
//! [dependencies]
//! papo-client = { path = "../papo/crates/client" }
//! papo-transport = { path = "../papo/crates/transport" }
//! papo-service = { path = "../papo/crates/service" }  # only to read a key file
//! serde_json = "1"                                    # only to store the progress
//! ```
//!
//! # Connect
//!
//! ```no_run
//! # use papo_client::{Client, ClientSettings, SessionOptions};
//! # use papo_service::keys;
//! # use papo_transport::ZmqContext;
//! # struct Settings { keys: Option<std::path::PathBuf>, broker: String, proxy: String }
//! # fn connect(settings: &Settings) -> Result<(), Box<dyn std::error::Error + Send + Sync>> {
//! let context = match &settings.keys {
//!     Some(file) => ZmqContext::with_keys(keys::read(file).map_err(|error| error.to_string())?)?,
//!     None => ZmqContext::new(),
//! };
//! let addresses = ClientSettings::new(&[settings.broker.parse()?], &[settings.proxy.parse()?]);
//! let (handle, events) = Client::start(&context, &addresses)?;
//! let session = handle.open(SessionOptions { progress: true, from_now: true, ..Default::default() });
//! # Ok(())
//! # }
//! ```
//!
//! A chat in mode `strict` needs the key file `clients.yaml`. Without keys nothing is encrypted, not even your token.
//! [`Client::start`] does not wait for the chat, so a wrong address or key shows only later, as requests that get no answer.
//!
//! A [`Client`] is one thread, and needs no async runtime. It can have many sessions, one for each account.
//! You send requests through the [`Handle`], which never blocks and can be cloned.
//! Answers and messages arrive in [`Events`]. Keep reading them, because a full queue blocks the client. Dropping `Events` stops it.
//! In an async program, use [`Client::start_with`], and pass each event from its callback into a channel.
//!
//! # Log in
//!
//! A program should use a token. The example's `log_in` puts it into the `token` of a [`Saved`], and sends that in an [`Ask::Login`]
//! with an empty `user`. To use a password instead, give `user` and `password`. With `register: true`, a free name becomes a new
//! account, if registration is open or you give an `invitation`.
//!
//! # Follow and resume
//!
//! A session delivers its account's private messages, and everything in the channels that the account has joined with
//! [`operation::Join`]. The example's `run` shows the loop.
//!
//! * [`Event::Message`] also brings edits, reactions and your own messages, so look at `record.operation`.
//! * With the option `progress`, [`Event::Progress`] follows the messages that it covers. Store its [`Saved`] once you have dealt with
//!   them, and pass it to the next login. The session then begins with what you missed. `Saved` contains the token, so keep it secret,
//!   or clear the token as the example does. Without a saved position, the option `from_now` skips the history.
//! * [`Event::Lost`], [`Event::Unavailable`] and [`Event::Connected`] need no action. The session reconnects and catches up by itself.
//! * After [`Event::SessionRejected`], nothing more arrives. Open a new session, and log in with another token.
//! * After [`Event::Restored`], messages that you were shown may be gone, because the chat was restored to an earlier state.
//!
//! # Send
//!
//! Each write is a struct in [`operation`], such as [`operation::SendToChannel`], [`operation::SendMessage`] for a private message, or
//! [`operation::React`]. The writes of one session are sent one at a time, in order. This one replies in a thread:
//!
//! ```no_run
//! # use papo_client::operation::{Extensions, SendToChannel};
//! # use papo_client::{Record, RequestId};
//! # fn answer(ping: &SendToChannel, record: &Record) {
//! let mut pong = SendToChannel::new(ping.channel.clone(), "pong".into());
//! pong.extensions = Extensions::reply(record.thread().unwrap_or(record.index));
//! let id = RequestId::from(format!("pong-{}", record.index).as_str());
//! # }
//! ```
//!
//! For 24 hours, requests with the same id take effect once. [`Handle::ask`] draws a random id. The bot instead derives it from the
//! message that it answers, and uses [`Handle::ask_as`]. So it does not answer twice if it dies before it has stored its progress.
//!
//! To act only on what you saw, put an [`Expectation`] into [`RequestExtras::expect`], and send the write with
//! [`Handle::ask_with_extras`]. [`transfer`] uploads and downloads files.
//!
//! # Read
//!
//! Each read is a struct in [`query`], such as [`query::Messages`], [`query::Search`] or [`query::Unread`]. Send it with [`Ask::read`],
//! as the example's `print_latest` does. The reply is a [`query::QueryReply`] in an [`Answer::Read`]. It reflects at least what the
//! session has already seen, including its confirmed writes.
//!
//! # Errors and retries
//!
//! The library retries a request for 15 seconds, or for the `deadline` in the session's [`Timing`]. Each request ends in one
//! [`Event::Answered`], with its id and one of four outcomes:
//!
//! * [`RequestOutcome::Stored`] means that a majority has the write on disk, or that the read has its answer.
//! * [`RequestOutcome::Refused`] means that the request had no effect, and that repeating it will not help.
//! * [`RequestOutcome::Unknown`] means that the write may have taken effect, or may still do so. Repeat it with the same id to find out.
//! * [`RequestOutcome::Failed`] means that the request had no effect, and that a later attempt may succeed.
//!
//! The example's `ask_as` repeats a request until the chat has decided it. Meanwhile, `wait_for` puts other events aside.
//!
//! A [`Failure`] has a `reason` to match on, such as `Reason::Refused(Refusal::NoSuchChannel)`. For people it has `english`, and
//! `description` in Portuguese. Unfinished requests do not survive your process, though they may have taken effect.
//!
//! # What stays compatible
//!
//! A compiled program keeps working when the chat is upgraded. Source that uses only what the sections above and `ping.rs` show also
//! compiles against later releases of the library, if each `match` on an enum has a `_` arm. Where a release must break it, the
//! changelog says what to change. Every other type may change in any release.
//!
//! A newer library may know requests that the chat does not offer yet. [`Ask::Features`] lists those that it does.
//!
//! # Inside
//!
//! * A [`Client`] has one socket for each broker and one for all proxies, however many sessions it has. A bot with a thousand
//!   sessions gives them a longer [`Timing::quiet`] and [`Timing::busy`].
//! * [`session`] is one session as a state machine without sockets or clocks. It keeps the promises: a retry has the same id, and each
//!   message is shown once, in order, with none missing.
//! * [`json`] encodes events and requests as JSON, for programs and for the web page.

mod ask;
mod client;
mod driver;
mod event;
pub mod json;
mod mentions;
mod message_list;
mod recent;
mod saved;
pub mod session;
mod settings;
mod timing;
pub mod transfer;

pub use ask::Ask;
pub use client::{Client, Events, Handle, SessionId, StartError};
pub use event::{Answered, Event, RequestId, RequestOutcome, Shown};
pub use mentions::mentioned;
pub use message_list::{MessageList, posted_message};
pub use papo_protocol::wire::reply::{Answer, Failure, Features, HistoryPage, Reason};
pub use papo_protocol::wire::request::{PageRange, RequestExtras};
pub use papo_protocol::wire::{Secret, Service};
pub use papo_protocol::{
    ChannelInfo, ConversationName, DeviceId, DeviceLabel, DeviceProgram, DeviceSystem, Expectation,
    LastingId, MessageLink, NotifyLevel, Operation, ReactionGroup, Record, Refusal, Rights, SessionKind,
    Signal, operation, query,
};
pub use saved::Saved;
pub use session::SessionOptions;
pub use settings::ClientSettings;
pub use timing::Timing;
