//! A client library for Papo, used by the interactive client, the bot, the gateway and the tests.
//!
//! ```no_run
//! use papo_client::operation::Join;
//! use papo_client::{Ask, Client, ClientSettings, Event, SessionOptions};
//! use papo_transport::ZmqContext;
//!
//! # fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let settings = ClientSettings::new(&["broker:5557".parse()?], &["proxy:5556".parse()?]);
//! let (handle, events) = Client::start(&ZmqContext::new(), &settings)?;
//! let ana = handle.open(SessionOptions::default());
//! handle.ask(ana, Ask::login("ana"));
//! while let Some((session, event)) = events.next() {
//!     match event {
//!         Event::LoggedIn { .. } => drop(handle.ask(session, Join { channel: "geral".into() })),
//!         Event::Message(shown) => println!("{}: {:?}", shown.record.from, shown.record.text()),
//!         _ => {}
//!     }
//! }
//! # Ok(())
//! # }
//! ```
//!
//! * A [`Handle`] opens sessions and sends requests for them; [`Events`] is the queue of what happens to them. A
//!   [`Client`] is one thread with one socket per broker and one for all proxies, however many sessions it has. A bot
//!   with a thousand users opens a thousand sessions, with a longer [`Timing::quiet`] and [`Timing::busy`].
//! * [`session`] is one session as a state machine without sockets or clocks. It keeps the promises: a retry has the
//!   same id, and each message is shown once, in order, with none missing.
//! * [`json`] encodes events and requests as JSON, for programs and for the web page.
//! * [`transfer`] uploads and downloads files.
//! * [`Saved`] is the state from which a later process resumes a session.
//!
//! Not done: unfinished requests do not survive a restart. They are forgotten, though they may have taken effect.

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
