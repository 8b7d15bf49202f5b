use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::apps::choices::MenuChoice;
use crate::consequences::Effects;
use crate::log::{Index, NameKind, NameRef, Text};
use crate::messages::operations::target;
use crate::operation::invalid::require;
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};
use crate::{Control, Refusal};

/// Presses a button of a bot's message, or chooses in its menu. Only that bot learns of it, and only within two minutes.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct Press(Box<PressFields>);

/// The fields of [`Press`]. They are boxed, because every entry in memory is as large as the largest operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PressFields {
    /// The index of the message, unless that is ephemeral.
    pub target: Option<Index>,
    /// The `action_id` of the control.
    pub action_id: Text,
    /// The `block_id` of the control, if several have that `action_id`.
    pub block_id: Option<Text>,
    /// The `value` of an option, if the control is a menu.
    pub option: Option<Text>,
    /// The `proof` of an ephemeral message, instead of `target`. It is not logged.
    pub proof: Option<String>,
    /// The control as the bot made it, in JSON, with the chosen option alone. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub control: Option<Text>,
    /// The author of the message. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub bot: Option<NameRef>,
    /// The channel of the message, if it is in one. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
    /// The root of the thread, if the message is a reply. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub thread: Option<Index>,
    /// The id of the message, if it is ephemeral. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub ephemeral: Option<u64>,
    /// The other menus of the message as the person had left them, in JSON. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub menus: Option<Text>,
    /// The choice to remember. The log stores fields by position, so it is set only together with `menus`.
    #[schemars(skip)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub choice: Option<MenuChoice>,
}

/// Leaves out what the servidor copies from the message. The bot may change that between a press and its retry.
impl Hash for PressFields {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.target, self.ephemeral, &self.action_id, &self.block_id, &self.option).hash(state);
    }
}

impl Deref for Press {
    type Target = PressFields;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for Press {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}

impl Press {
    /// The request for a button of a stored message.
    pub fn new(target: Index, action_id: Text) -> Self {
        Self(Box::new(PressFields {
            target: Some(target),
            action_id,
            block_id: None,
            option: None,
            proof: None,
            control: None,
            bot: None,
            channel: None,
            dst: None,
            thread: None,
            ephemeral: None,
            menus: None,
            choice: None,
        }))
    }

    /// Whether this press is on that control.
    pub fn names(&self, control: &Control) -> bool {
        self.action_id.as_str() == Some(&control.action_id)
            && self.block_id.as_ref().is_none_or(|id| id.as_str() == Some(&control.block_id))
    }

    /// Returns the one control that the request names.
    pub fn choose(&self, controls: Vec<Control>) -> Result<Text, Refusal> {
        let mut named = controls.into_iter().filter(|control| self.names(control));
        let mut control = named.next().ok_or(Refusal::NoSuchControl)?;
        if named.next().is_some() {
            return Err(Refusal::AmbiguousControl);
        }
        if !control.options.is_empty() {
            let value = self.option.as_ref().and_then(Text::as_str).unwrap_or_default();
            let chosen = control.options.into_iter().find(|option| option.value == value);
            control.options = vec![chosen.ok_or(Refusal::NoSuchControl)?];
        }
        serde_json::to_string(&control).map(Text::from).map_err(|_| Refusal::NoSuchControl)
    }
}

impl OperationHandler for Press {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let keys = &mut *self.0;
        let mut fields = target::fields(&mut keys.channel, &mut keys.dst);
        fields.extend(keys.bot.as_mut().map(|bot| Field::ExistingName(NameKind::User, "bot", bot)));
        fields.push(Field::Text("action_id", &mut keys.action_id));
        for (key, text) in [
            ("block_id", &mut keys.block_id),
            ("option", &mut keys.option),
            ("control", &mut keys.control),
            ("menus", &mut keys.menus),
        ] {
            fields.extend(text.as_mut().map(|text| Field::Text(key, text)));
        }
        fields
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        if is_restored {
            self.choice = None;
            return Ok(());
        }
        *self.0 = PressFields {
            target: self.target,
            block_id: self.block_id.take().filter(|text| !text.is_empty()),
            option: self.option.take().filter(|text| !text.is_empty()),
            proof: self.proof.take(),
            ..*Self::new(0, self.action_id.clone()).0
        };
        require(!self.action_id.is_empty(), "action_id", "informado", "given")?;
        require(
            self.target.is_some() != self.proof.is_some(),
            "target",
            "informado, ou então `proof`",
            "given, or else `proof`",
        )
    }

    fn target_entry(&self) -> Option<Index> {
        self.target
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        let keys = &mut *self.0;
        keys.target.iter_mut().chain(&mut keys.thread).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
