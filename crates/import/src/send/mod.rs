//! The one way into the chat: an [`Outbox`] forms batches that keep the order, and a [`Sender`] sends each record at most once.

mod outbox;
mod record;
mod sender;

pub(crate) use outbox::{Follows, Order, Outbox};
pub(crate) use record::{Import, Original, Waiting, introduction, request, reservation_of, send_upload};
pub(crate) use sender::{Sender, Sent};
