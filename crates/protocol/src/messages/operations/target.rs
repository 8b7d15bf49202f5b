//! What the operations on an earlier message have in common. Each names the message's conversation, by `channel` or `dst`.

use crate::log::{NameKind, NameRef};
use crate::operation::{ConversationRef, Field};

pub(crate) fn fields<'a>(channel: &'a mut Option<NameRef>, dst: &'a mut Option<NameRef>) -> Vec<Field<'a>> {
    let channel = channel.as_mut().map(|name| Field::ExistingName(NameKind::Channel, "channel", name));
    let dst = dst.as_mut().map(|name| Field::ExistingName(NameKind::User, "dst", name));
    channel.into_iter().chain(dst).collect()
}

/// The conversation that the keys `channel` and `dst` name.
pub fn conversation<'a>(
    channel: Option<&'a NameRef>,
    dst: Option<&'a NameRef>,
) -> Option<ConversationRef<'a>> {
    channel.map(ConversationRef::Channel).or_else(|| dst.map(ConversationRef::User))
}
