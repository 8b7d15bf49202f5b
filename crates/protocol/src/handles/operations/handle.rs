use papo_markup::{AT_SIGNS, Crowd};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects, Origin};
use crate::log::{NameKind, NameRef};
use crate::operation::invalid::require;
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Gives a handle to a channel that the author manages, or takes it away. `@handle` then mentions the members of that channel.
///
/// A mention notifies those members who are also in the message's conversation. Everybody but guests can mention every handle,
/// also that of a private channel. `mentions` lists the handle, and never its members. They get the signal `marks_changed`, and
/// find the message in `unread` and `activity`. They do not follow its thread, and a Slack bot gets no `app_mention`.
///
/// The reply to such a message can have these items in `uncalled`:
///
/// * An item with a `user` is a member of the handle's channel who is not in the conversation.
/// * An item without one means that the channel has no other members, or that the author cannot read it. The latter always gets
///   this item, so that it reveals no member.
/// * An item with `ambiguous` means that somebody in the conversation has this name too, but the handle's members were notified.
///
/// Mentions stay when a handle is renamed or removed, also through an edit that keeps the word. To recognise them, compare a
/// message's `former_handles` with `former` in the reply to `handles`.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetHandle {
    /// The channel. It has one handle at most.
    pub channel: NameRef,
    /// One word, which no account and no other channel has, which is nobody's first name, and under which nobody is invited.
    pub handle: Option<NameRef>,
    /// Whether the channel loses its handle.
    #[serde(default)]
    pub remove: bool,
}

impl SetHandle {
    /// The most handles of a chat. All of them fit into one reply.
    pub const MAX_HANDLES: usize = 1000;

    /// The request. Without a handle, it removes the present one.
    pub const fn new(channel: NameRef, handle: Option<NameRef>) -> Self {
        Self { channel, remove: handle.is_none(), handle }
    }
}

impl OperationHandler for SetHandle {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let handle = self.handle.as_mut().map(|name| Field::NewName(NameKind::User, "handle", name));
        [Field::ExistingName(NameKind::Channel, "channel", &mut self.channel)]
            .into_iter()
            .chain(handle)
            .collect()
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        self.handle.take_if(|_| self.remove);
        if self.remove || is_restored {
            return Ok(());
        }
        let word = self.handle.as_ref().map_or("", NameRef::display).trim().trim_start_matches(AT_SIGNS);
        // A name that no text can mention would call nobody.
        let calls = papo_markup::mentions(&format!("@{word}"), |name| (name == word).then_some(()));
        let is_valid = !calls.is_empty() && !word.contains(char::is_whitespace) && Crowd::of(word).is_none();
        self.handle = Some(word.into());
        require(
            is_valid,
            "handle",
            "uma palavra como designers, que não mencione todos como `todos` ou `aqui`",
            "one word such as designers, which does not mention everybody as `all` or `here` do",
        )
    }

    fn effects(&self, _: &NameRef) -> Effects {
        let effects = Effects::new().sets(ConflictKey::Handle.of_channel(&self.channel));
        match &self.handle {
            Some(handle) => effects.introduces(Origin::Handle, handle),
            None => effects,
        }
    }
}
