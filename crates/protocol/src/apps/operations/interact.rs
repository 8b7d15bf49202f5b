//! The operation `interact`.

pub mod admit;

use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::apps::interactions::InteractionKind as Kind;
use crate::consequences::Effects;
use crate::layout::Values;
use crate::log::{Index, NameKind, NameRef, Text};
use crate::messages::operations::target;
use crate::operation::invalid::require;
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

const VALUES_BYTES: usize = 250_000;

/// Uses a bot's layout, modal, shortcut or Home tab. Only that bot learns of it, and only within two minutes.
///
/// The `kind` decides which keys it needs:
///
/// * `action` has `target`, `proof` or `view`, and `block_id`, `action_id`, `values` and `revision`.
/// * `suggest` has the same, and `text`.
/// * `submit` has `view`, `values` and `revision`.
/// * `close` has `view`, and perhaps `all`.
/// * `shortcut` has `bot`, `callback_id`, and the `target` of a message's shortcut.
/// * `open_home` has `bot`, and `home` or `messages` as its `tab`.
///
/// `values` may have 250,000 bytes, and looks like `{"notes": {"text": ["Faster"]}}`. A choice that the element does not offer is
/// always refused, and one in an external menu must include its suggestion's `proof`. Required fields, lengths, numbers and
/// addresses are checked only in a submission, because an action also brings half-typed fields. The bot gets a chosen channel
/// that it may not read as `#` and its id.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct Interact(Box<InteractFields>);

/// A tab of the conversation with a bot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum BotTab {
    /// What the bot has published for the person.
    Home,
    /// Their private messages.
    Messages,
}

/// The fields of [`Interact`]. They are boxed, because every entry in memory is as large as the largest operation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct InteractFields {
    /// What the person does.
    pub kind: Kind,
    /// The index of the message that has the element, or that the shortcut is for.
    pub target: Option<Index>,
    /// The `proof` of an ephemeral message, instead of `target`. It is not logged.
    pub proof: Option<String>,
    /// The modal or the Home tab, instead of `target`.
    pub view: Option<Index>,
    /// The revision of the view that the person saw. The request is refused if the bot has replaced it.
    pub revision: Option<Index>,
    /// The block of the element that is used.
    pub block_id: Option<Text>,
    /// The element that is used.
    pub action_id: Option<Text>,
    /// What is entered, as a JSON text of lists by `block_id` and `action_id`. An absent element has its initial values.
    pub values: Option<Text>,
    /// What is typed into the menu that needs suggestions.
    pub text: Option<Text>,
    /// The bot of the shortcut or the tab.
    pub bot: Option<NameRef>,
    /// The shortcut.
    pub callback_id: Option<Text>,
    /// The tab that is opened.
    pub tab: Option<BotTab>,
    /// Whether the modals under this one are closed too.
    #[serde(default)]
    pub all: bool,
    /// The view and the checked values as the bot gets them, in JSON. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub details: Option<Text>,
    /// A copy of the bot's `source`, which it may replace before this reaches it. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub source: Option<Text>,
    /// The element as `press` would report it, if it is also a control. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub control: Option<Text>,
    /// The channel in which the bot may answer. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
    /// The other person, if that is a private conversation. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
    /// The root of the thread, if the message is a reply. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub thread: Option<Index>,
    /// The id of the message, if it is ephemeral. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub ephemeral: Option<u64>,
    /// The fingerprint of the menu that needs suggestions. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub menu: Option<u64>,
}

/// Leaves out what the servidor copies from the layout. The bot may change that before a retry.
impl Hash for InteractFields {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.kind, self.target, self.view, self.tab, self.all).hash(state);
        (&self.block_id, &self.action_id, &self.values, &self.text, &self.callback_id).hash(state);
        if matches!(self.kind, Kind::Shortcut | Kind::OpenHome) {
            self.bot.hash(state);
        }
    }
}

impl Deref for Interact {
    type Target = InteractFields;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for Interact {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}

impl InteractFields {
    /// Keeps only the keys that a client may send with this kind.
    fn requested(self) -> Result<Self, InvalidKey> {
        let Self { kind, target, proof, view, revision, values, bot, all, .. } = self;
        let [block_id, action_id, text, callback_id] =
            [self.block_id, self.action_id, self.text, self.callback_id]
                .map(|text| text.filter(|text| !text.is_empty()));
        let given = |key, is_given| require(is_given, key, "informado", "given");
        let bare = Self { kind, ..Self::default() };
        match kind {
            Kind::Action | Kind::Suggest => {
                given("action_id", action_id.is_some())?;
                require(
                    target.iter().len() + proof.iter().len() + view.iter().len() == 1,
                    "target",
                    "informado sozinho, ou então só `proof` ou só `view`",
                    "given alone, or else only `proof` or only `view`",
                )?;
                Ok(Self { target, proof, view, revision, block_id, action_id, values, text, ..bare })
            }
            Kind::Submit => given("view", view.is_some()).map(|()| Self { view, revision, values, ..bare }),
            Kind::Close => given("view", view.is_some()).map(|()| Self { view, values, all, ..bare }),
            Kind::Shortcut => {
                given("bot", bot.is_some())?;
                given("callback_id", callback_id.is_some())?;
                Ok(Self { target, bot, callback_id, ..bare })
            }
            Kind::OpenHome => {
                given("bot", bot.is_some())?;
                Ok(Self { bot, tab: self.tab.or(Some(BotTab::Home)), ..bare })
            }
        }
    }
}

impl OperationHandler for Interact {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            // The fast path would skip the lookup of a view.
            fast_path: false,
            may_give_access: true,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let keys = &mut *self.0;
        let mut fields = target::fields(&mut keys.channel, &mut keys.dst);
        fields.extend(keys.bot.as_mut().map(|bot| Field::ExistingName(NameKind::User, "bot", bot)));
        for (key, text) in [
            ("block_id", &mut keys.block_id),
            ("action_id", &mut keys.action_id),
            ("values", &mut keys.values),
            ("text", &mut keys.text),
            ("callback_id", &mut keys.callback_id),
            ("control", &mut keys.control),
            ("details", &mut keys.details),
            ("source", &mut keys.source),
        ] {
            fields.extend(text.as_mut().map(|text| Field::Text(key, text)));
        }
        fields
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        if is_restored {
            return Ok(());
        }
        *self.0 = std::mem::take(&mut *self.0).requested()?;
        let Some(values) = self.values.as_ref().and_then(Text::as_str) else { return Ok(()) };
        require(
            values.len() <= VALUES_BYTES,
            "values",
            "um texto de até 250.000 bytes",
            "a text of up to 250,000 bytes",
        )?;
        Values::parse(values).map(drop)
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
