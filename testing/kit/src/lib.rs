//! What tests need besides [`papo_verify`], all of which is available here too.
//!
//! | part | what |
//! |---|---|
//! | [`Examination`] | load, watch, reading back and the verdict, in order |
//! | [`cluster`] | every program as a process on this machine that can be killed and inspected |
//! | [`s3`] | a real S3 server |
//! | [`faulty_bucket`] | an S3 server whose requests a test can count, hold and fail |
//! | [`User`] | somebody with a session, who sends messages and files |
//! | [`LogFile`], [`LongMessages`] | damage to a servidor's log, and messages to aim it at |
//! | [`zmtp`] | ZeroMQ's protocol as bytes |
//! | [`PlainClient`], [`Listener`], [`Terminal`], [`get`] | a request, a subscription, a person at a terminal, a page, for tests |

pub mod cluster;
mod disk_search;
mod examination;
pub mod faulty_bucket;
mod http;
mod log_file;
mod long_messages;
pub mod mail;
mod plain;
pub mod s3;
mod terminal;
mod user;
mod volume;
mod wait;
pub mod zmtp;

pub use disk_search::files_containing;
pub use examination::{Examination, ExaminationError, FLOW, Observations};
pub use http::{HttpResponse, Metrics, get, metric, post};
pub use log_file::{FixedPage, LogFile, RowDamage};
pub use long_messages::LongMessages;
pub use papo_verify::*;
pub use plain::{Listener, PlainClient, PlainReply, connect, send_garbage};
pub use terminal::Terminal;
pub use user::User;
pub use volume::{Volume, copy};
pub use wait::until;
