//! The types of the chat's replies to the requests that Slack's methods make.

use papo_client::operation::OperationReply;
use papo_client::query::{self, Query, QueryReply};
use papo_client::{Answer, ChannelInfo, Failure, Reason};
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::wire::reply::Reply;

use crate::routes::refused::Refused;

/// A write that has succeeded.
pub(super) struct Written {
    pub(super) index: Index,
    pub(super) time: WallTime,
    pub(super) done: OperationReply,
}

impl TryFrom<Reply> for Written {
    type Error = Refused;

    fn try_from(reply: Reply) -> Result<Self, Refused> {
        match reply.answer? {
            Answer::Done(_, done) => Ok(Self { index: reply.index, time: reply.time, done }),
            _ => Err(unexpected()),
        }
    }
}

pub(super) fn unexpected() -> Refused {
    Failure::new(None, Reason::Internal).into()
}

/// A query, with the type of its reply.
pub(super) trait Read: Into<Query> {
    type Reply;

    fn reply_in(answer: Answer) -> Option<Self::Reply>;
}

impl Read for query::About {
    type Reply = ChannelInfo;

    fn reply_in(answer: Answer) -> Option<ChannelInfo> {
        if let Answer::About(reply) = answer { Some(*reply) } else { None }
    }
}

macro_rules! reads {
    ($($Query:ident => $Reply:ident,)*) => {
        $(impl Read for query::$Query {
            type Reply = query::$Reply;

            fn reply_in(answer: Answer) -> Option<Self::Reply> {
                if let Answer::Read(QueryReply::$Query(reply)) = answer { Some(*reply) } else { None }
            }
        })*
    };
}

reads! {
    BotEvents => BotEventPage,
    CustomEmoji => EmojiPage,
    Describe => Descriptions,
    DescribeFile => FileState,
    Directory => ChannelDirectory,
    FindIds => FoundIds,
    LeaseSocket => SocketLease,
    ListApps => AppList,
    ListGroupMembers => GroupMemberPage,
    ListHandles => HandleList,
    ListScheduled => ScheduledPage,
    ListViews => ViewList,
    Lookup => LookupReply,
    MarkRead => Done,
    MessageSources => SourceList,
    Messages => MessagePage,
    MessagesByTime => PeriodPage,
    People => PeoplePage,
    Presence => Online,
    Receipt => WriteReceipt,
    Search => SearchPage,
    ShowEphemeral => Done,
    ShowPrompts => Done,
    ShowStatus => Done,
    SyncStream => StreamProgress,
    Team => TeamInfo,
    Unread => UnreadCounts,
}
