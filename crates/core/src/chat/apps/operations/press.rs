use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::apps::choices::MenuChoice;
use crate::chat::apps::interactions::Interaction;
use crate::chat::consequences::Effects;
use crate::chat::consequences::NoConsequences;
use crate::chat::messages::operations::target;
use crate::chat::operation::invalid::require;
use crate::chat::operation::{ApplyContext, Field, InvalidKey, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Control, ConversationId, Layout, Operation, Record, Refusal};
use crate::log::{Index, Name, NameKind, NameRef, Text};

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
    choice: Option<MenuChoice>,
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

    fn names(&self, control: &Control) -> bool {
        self.action_id.as_str() == Some(&control.action_id)
            && self.block_id.as_ref().is_none_or(|id| id.as_str() == Some(&control.block_id))
    }

    /// `message` is an index, or the id of an ephemeral message.
    fn note_menus(&mut self, chat: &ChatState, user: Index, message: u64, controls: &[Control]) {
        let is_menu =
            |control: &&Control| !control.options.is_empty() && control.style.as_deref() != Some("overflow");
        let (pressed, others): (Vec<_>, Vec<_>) =
            controls.iter().filter(is_menu).partition(|menu| self.names(menu));
        if pressed.is_empty() && others.is_empty() {
            return;
        }
        let value = self.option.as_ref().and_then(Text::as_str).unwrap_or_default();
        self.choice = pressed.first().and_then(|menu| MenuChoice::new(message, menu, value));
        let menus: Vec<_> =
            others.iter().map(|menu| chat.apps.choices.as_chosen(user, message, menu)).collect();
        self.menus = Some(serde_json::json!(menus).to_string().into());
    }

    /// Returns the one control that the request names.
    fn choose(&self, controls: Vec<Control>) -> Result<Text, Refusal> {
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

/// Leaves out the buttons that the message's layout hides from the user.
fn shown_to(
    chat: &ChatState,
    user: Index,
    mut controls: Vec<Control>,
    layout: Option<&Layout>,
) -> Vec<Control> {
    controls.retain(|control| {
        let element = layout.and_then(|layout| layout.element(&control.block_id, &control.action_id));
        !element.is_some_and(|element| chat.is_hidden_from(user, element))
    });
    controls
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

impl Rule for Press {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let Some(proof) = &self.proof else { return Ok(()) };
        let offer = chat.verify_offer(proof).filter(|offer| offer.user == author);
        let offer = offer.ok_or(Refusal::NoSuchControl)?;
        self.choose(shown_to(chat, author, offer.controls, offer.layout.as_ref())).map(drop)
    }

    fn use_state(&mut self, chat: &ChatState) {
        let offer = self.proof.take().and_then(|proof| chat.verify_offer(&proof));
        // What was deleted since has no name that the request could hold.
        let offer =
            offer.filter(|offer| chat.is_bot(offer.bot) && chat.may_open(offer.user, offer.conversation));
        let Some(offer) = offer else { return };
        match offer.conversation {
            ConversationId::Channel(channel) => {
                self.channel = Some(chat.channel_names().name(channel).into());
            }
            ConversationId::User(other) => self.dst = Some(chat.partner_ref(other)),
        }
        self.bot = Some(chat.user_names().name(offer.bot).into());
        self.thread = offer.thread;
        self.ephemeral = Some(offer.id);
        self.note_menus(chat, offer.user, offer.id, &offer.controls);
        self.control = self.choose(shown_to(chat, offer.user, offer.controls, offer.layout.as_ref())).ok();
    }

    fn entry_to_authorize(&self, chat: &ChatState) -> Option<Index> {
        self.target.map(|message| chat.controls_of(message).unwrap_or(message))
    }

    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        (self.channel, self.dst) = target::locate_record(chat, author, entry)?;
        match &entry.operation {
            Operation::SetControls(set) if Some(set.target) == self.target => {
                let user = chat.user_names().find(author).ok_or(Refusal::NotAuthenticated)?;
                let controls = shown_to(chat, user, set.parsed(), set.parsed_layout().as_ref());
                self.note_menus(chat, user, set.target, &controls);
                self.control = Some(self.choose(controls)?);
                self.bot = Some(entry.from.as_str().into());
                self.thread = set.thread;
                Ok(())
            }
            _ => Err(Refusal::NoSuchControl),
        }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let conversation = target::conversation(self.channel.as_ref(), self.dst.as_ref());
        let (Some(bot), Some(conversation), Some(_)) = (&self.bot, conversation, &self.control) else {
            return Err(Refusal::NoSuchControl);
        };
        let bot = bot.id(context.index);
        let interaction = Interaction {
            thread: self.thread,
            message: self.target,
            ..chat.new_interaction(context, bot, conversation)?
        };
        if self.target.is_some_and(|message| chat.controls_of(message).is_none()) {
            return Err(Refusal::NoSuchControl);
        }
        let has_lost_message = self.target.is_some() && !chat.may_open(bot, interaction.conversation);
        if has_lost_message || !chat.may_use_bot(context.author, bot) {
            return Err(Refusal::BotGone);
        }
        if let Some(choice) = self.choice {
            chat.apps.choices.remember(context.author, context.index, choice);
        }
        chat.add_interaction(context, interaction);
        Ok(())
    }
}

impl NoConsequences for Press {}
