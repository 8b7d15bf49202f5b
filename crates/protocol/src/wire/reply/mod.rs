//! Replies to clients.
//!
//! Every reply has the servidor's time, its Lamport clock, and the log index that it reflects. A failure has a reason
//! for programs ([`Reason`]) and a sentence for people, the latter under both keys that old clients read.

mod clock;
mod codec;
mod details;
mod failure;
mod features;
mod files;
mod log_health;
mod name_holder;
mod page;
mod reach;
mod status;

pub use clock::ClockStatus;
pub use codec::BadReply;
pub use details::{ArchiverReport, StatusDetails};
pub use failure::{Failure, Reason};
pub use features::Features;
pub use files::FileHealth;
pub use log_health::{DamagedEntries, LogHealth};
pub use name_holder::NameHolder;
pub use page::{ExportPage, HistoryPage, Message, SyncPage, fitting, size_bound};
pub use reach::{HeardGateway, Reachability};
pub use status::{ArchiveStatus, MemberStatus, PeerStatus, RestoredStatus, Role, Status};

use crate::ChannelInfo;
use crate::clock::{Lamport, WallTime};
use crate::log::Index;
use crate::operation::OperationReply;
use crate::query::QueryReply;
use crate::wire::{Secret, Service};

/// A reply to one request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    /// The servidor's time.
    pub time: WallTime,
    /// The servidor's Lamport clock.
    pub clock: Lamport,
    /// The log index that the answer reflects, or 0.
    pub index: Index,
    /// The answer, or why the request failed.
    pub answer: Result<Answer, Failure>,
}

/// The answer to a successful request.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(
    clippy::large_enum_variant,
    reason = "most answers are `Done`, and a box would cost each an allocation"
)]
pub enum Answer {
    /// The operation took effect.
    Done(Service, OperationReply),
    /// All users.
    Users(Vec<String>),
    /// All channels.
    Channels(Vec<String>),
    /// The description of a channel.
    About(Box<ChannelInfo>),
    /// A page of a conversation.
    History(HistoryPage),
    /// What a user missed.
    Sync(SyncPage),
    /// The status of the cluster.
    Status(Box<Status>),
    /// What the cluster supports.
    Features(Features),
    /// Records of the log.
    Export(ExportPage),
    /// An invitation.
    Invitation(Secret),
    /// The reply to any other query.
    Read(QueryReply),
}

/// The reads of the first releases have variants of their own, which programs match.
impl From<QueryReply> for Answer {
    fn from(reply: QueryReply) -> Self {
        match reply {
            QueryReply::Users(names) => Self::Users(names.users),
            QueryReply::Channels(names) => Self::Channels(names.channels),
            QueryReply::About(about) => Self::About(about),
            reply => Self::Read(reply),
        }
    }
}

impl Reply {
    /// Returns the service that the reply names. `None` stands for `erro`, which is sent if the service of the request is unknown.
    pub fn service(&self) -> Option<Service> {
        match &self.answer {
            Ok(answer) => Some(answer.service()),
            Err(failure) => failure.service,
        }
    }
}

impl Answer {
    /// Returns the service that this answer belongs to.
    pub const fn service(&self) -> Service {
        match self {
            Self::Done(service, _) => *service,
            Self::Users(_) => Service::USERS,
            Self::Channels(_) => Service::CHANNELS,
            Self::About(_) => Service::ABOUT,
            Self::History(_) => Service::HISTORY,
            Self::Sync(_) => Service::SYNC,
            Self::Features(_) => Service::FEATURES,
            Self::Status(_) => Service::STATUS,
            Self::Export(_) => Service::EXPORT,
            Self::Invitation(_) => Service::INVITATION,
            Self::Read(reply) => Service::of_reply(reply),
        }
    }
}
