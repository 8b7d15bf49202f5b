use std::ops::{Deref, DerefMut};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::target;
use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Matter, Policy, Scene, Senders};
use crate::chat::operation::invalid::require;
use crate::chat::operation::{ApplyContext, ConversationRef, Field, InvalidKey, OperationHandler, Requester};
use crate::chat::views::Change;
use crate::chat::{ChatState, Control, Record, Refusal};
use crate::log::{Index, Name, NameRef, Text};

/// Gives buttons and menus to a message of the author, a bot. They replace earlier ones, and an edit of the message removes them.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct SetControls(Box<SetControlsFields>);

/// The fields of [`SetControls`]. They are boxed, because every entry in memory is as large as the largest operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct SetControlsFields {
    /// The index of the message.
    pub target: Index,
    /// The list of controls, as a JSON text. Without it, the message loses its controls.
    pub controls: Option<Text>,
    /// What clients that draw the controls show instead of the message's text, if that text names them.
    pub caption: Option<Text>,
    /// A text that the bot gets back with each press. Slack's programs get their blocks that way.
    pub blocks: Option<Text>,
    /// The index of the message or the edit to whose text the controls belong. They are refused after a later edit.
    pub revision: Option<Index>,
    /// The channel of the message, if it is in one. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
    /// The root of the thread, if the message is a reply. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub thread: Option<Index>,
}

impl Deref for SetControls {
    type Target = SetControlsFields;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for SetControls {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}

impl SetControls {
    /// The keys whose texts are JSON, and have a limit of their own.
    pub const JSON_KEYS: [&str; 2] = ["controls", "blocks"];

    /// The request, without what the servidor sets.
    pub fn new(target: Index, controls: &[Control]) -> Self {
        let controls = serde_json::to_string(controls).ok().filter(|_| !controls.is_empty()).map(Text::from);
        Self(Box::new(SetControlsFields {
            target,
            controls,
            caption: None,
            blocks: None,
            revision: None,
            channel: None,
            dst: None,
            thread: None,
        }))
    }

    /// The controls; none if they are erased.
    pub fn parsed(&self) -> Vec<Control> {
        self.controls.as_ref().and_then(Text::as_str).map(Control::parse_all).unwrap_or_default()
    }
}

impl OperationHandler for SetControls {
    fn since_version(&self) -> u32 {
        4
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let keys = &mut *self.0;
        let mut fields = target::fields(&mut keys.channel, &mut keys.dst);
        for (key, text) in
            [("controls", &mut keys.controls), ("caption", &mut keys.caption), ("blocks", &mut keys.blocks)]
        {
            fields.extend(text.as_mut().map(|text| Field::Text(key, text)));
        }
        fields
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        let Some(controls) = self.controls.as_ref().and_then(Text::as_str) else {
            // Nothing would erase these texts later.
            self.caption = None;
            self.blocks = None;
            return Ok(());
        };
        Control::check_all(controls)?;
        let fits = self.blocks.as_ref().is_none_or(|blocks| blocks.len() <= Control::MAX_BYTES);
        require(fits, "blocks", "um texto de até 20 KiB", "a text of up to 20 KiB")
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        target::conversation(self.channel.as_ref(), self.dst.as_ref())
    }

    fn target_entry(&self) -> Option<Index> {
        Some(self.target)
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        let keys = &mut *self.0;
        [&mut keys.target].into_iter().chain(&mut keys.thread).collect()
    }

    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        (self.channel, self.dst) = target::locate(chat, author, entry)?;
        self.thread = entry.thread();
        if !target::is_author(chat, author, entry) {
            return Err(Refusal::Denied);
        }
        chat.user_names()
            .find(author)
            .and_then(|bot| chat.owner_of_bot(bot))
            .map(drop)
            .ok_or(Refusal::NotABot)
    }

    fn is_erased_if_refused(&self) -> bool {
        true
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        target::require_changeable(chat, context, self.target, self.conversation())?;
        context.require(true)?;
        chat.require_revision(context, self.target, self.revision)?;
        chat.remove_controls(self.target);
        if self.controls.is_some() {
            chat.messages.controls.insert(self.target, Some(context.index));
        }
        chat.note(Change::Controls { message: self.target });
        Ok(())
    }
}

impl Consequences for SetControls {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
            .sets(Matter::Controls.of_entry(self.target))
            .yields_to(Matter::Text.of_entry(self.target))
    }

    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        scene.chat.controls_of(self.target)?;
        Some(format!("the buttons of {} were replaced", scene.message(self.target, self.channel.as_ref())))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::unlogged()
    }

    fn is_for_guests(&self) -> bool {
        true
    }
}
