use papo_markup::{AT_SIGNS, Crowd};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Origin, Scene};
use crate::chat::handles::MAX_HANDLES;
use crate::chat::operation::invalid::require;
use crate::chat::operation::{ApplyContext, Field, InvalidKey, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameKind, NameRef};

/// Gives a handle to a channel that the author manages, or takes it away. `@handle` then mentions the members of that channel.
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
    /// The request. Without a handle, it removes the present one.
    pub const fn new(channel: NameRef, handle: Option<NameRef>) -> Self {
        Self { channel, remove: handle.is_none(), handle }
    }
}

/// Whether the word calls somebody by their display name or their first name. A handle would take those mentions.
fn calls_a_person(chat: &ChatState, word: &NameRef) -> bool {
    // A channel may repeat the handle that it has, and applying refuses every other name that is taken.
    word.name().is_some_and(|name| {
        !chat.is_taken(name)
            && chat.also_known_as(name).any(|user| chat.is_person(user) && !chat.is_removed(user))
    })
}

impl OperationHandler for SetHandle {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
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
        let effects = Effects::new().sets(Matter::Handle.of_channel(&self.channel));
        match &self.handle {
            Some(handle) => effects.introduces(Origin::Handle, handle),
            None => effects,
        }
    }
}

impl Rule for SetHandle {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let channel = self.channel.name().and_then(|name| chat.id_of(NameKind::Channel, name));
        // Others must not learn who is invited.
        let is_allowed = channel.is_some_and(|channel| chat.may_moderate(author, channel));
        let is_wanted =
            self.handle.as_ref().is_some_and(|name| chat.is_promised(name) || calls_a_person(chat, name));
        if is_allowed && is_wanted { Err(Refusal::HandleTaken) } else { Ok(()) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = chat.require_moderator(context, &self.channel)?;
        context.require(true)?;
        let present = chat.handle_of(channel);
        let Some(name) = &self.handle else {
            chat.remove_handle(channel, context.index);
            return Ok(());
        };
        let handle = name.id(context.index);
        if present == Some(handle) {
            return Ok(());
        }
        if present.is_none() && chat.handles.channels.len() >= MAX_HANDLES {
            return Err(Refusal::TooManyHandles);
        }
        // A name without an account may have written messages, and would be erased with the handle.
        let NameRef::New(name) = name else { return Err(Refusal::HandleTaken) };
        chat.add_name_of_handle(handle, name);
        chat.remove_handle(channel, context.index);
        chat.handles.channels.insert(handle, channel);
        chat.handles.authors.insert(handle, context.author);
        chat.note(Change::Team);
        Ok(())
    }
}

impl Consequences for SetHandle {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        scene.chat.handle_of(scene.id(&self.channel))?;
        Some(format!("the handle of #{} was replaced or removed", scene.channel(&self.channel)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(if self.remove { AuditAction::RemoveHandle } else { AuditAction::SetHandle }))
    }
}
