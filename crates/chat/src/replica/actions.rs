use std::ops::RangeInclusive;

use papo_protocol::log::{DiskWrite, Epoch, Index};
use papo_protocol::voters::ServerName;
use papo_protocol::{ConversationTopic, Delivery};
use papo_replica::replica::{Availability, Hello, RequestToken, WriteId};

use super::{Answer, Message, Notice};
use crate::ViewUpdate;

/// An action for the driver: one of [any replica](papo_replica::replica::Output), or one of the chat.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the actions of any replica are documented there")]
pub enum Output {
    Send {
        to: ServerName,
        message: Message,
    },
    SendHello(Hello),
    Broadcast(Message),
    Persist {
        id: WriteId,
        write: DiskWrite,
    },
    ReadLog {
        read: u64,
        from: Index,
        count: usize,
    },
    ExamineLog {
        read: u64,
        range: RangeInclusive<Index>,
    },
    Answer {
        token: RequestToken,
        answer: Answer,
    },
    /// Add applied operations to the store's views, from which clients read. They then include every entry up to `applied`.
    UpdateViews {
        updates: Vec<ViewUpdate>,
        applied: Index,
    },
    /// Publish a message through the proxies.
    Publish(Box<Delivery>),
    /// Publish the index of the last event in a conversation through the proxies.
    PublishLastIndex {
        topic: ConversationTopic,
        index: Index,
    },
    /// Announce on the topic `servers` that this servidor coordinates. Legacy clients have no other way to learn of it, and a
    /// new proxy learns that the coordinator is connected to it. Each proxy forwards only the first one of an epoch.
    Announce {
        epoch: Epoch,
    },
    Availability(Availability),
    Notice(Notice),
}
