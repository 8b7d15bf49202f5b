use std::ops::{Deref, DerefMut};
use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::Layout;
use crate::apps::proof::fingerprint;
use crate::consequences::Effects;
use crate::log::{Index, NameKind, NameRef, Text};
use crate::operation::invalid::require;
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Shows a modal or a Home tab of the author, a bot, to one person. A new view is known by the index of this request.
///
/// `layout` and `source` may each have 280,000 bytes. The `action` decides which keys it needs:
///
/// * `open` opens a modal for an `interaction`.
/// * `push` lays a modal on the one in which the `interaction` was made, up to three in all.
/// * `update` replaces all the content of a `view`, so repeat `title` and `submit`.
/// * `publish` sets the Home tab of the person `to`.
///
/// A view is erased when it is replaced, is closed or expires. Backups have no views.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct ShowView(Box<ShowViewFields>);

/// Where a view goes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ViewAction {
    /// It is a new modal for the person of `interaction`.
    #[default]
    Open,
    /// It lies on the modal in which `interaction` was made.
    Push,
    /// It replaces the content of `view`.
    Update,
    /// It is the Home tab for the person `to`.
    Publish,
}

/// The fields of [`ShowView`]. They are boxed, because every entry in memory is as large as the largest operation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct ShowViewFields {
    /// Where the view goes.
    pub action: ViewAction,
    /// The index of an interaction of the last three minutes. Each opens or pushes one modal.
    pub interaction: Option<Index>,
    /// The time of that interaction, in microseconds since 1970. A restored chat may have given its index to another.
    pub interaction_time: Option<u64>,
    /// Whether this update or push is the answer to the submission `interaction`.
    #[serde(default)]
    pub acknowledge: bool,
    /// The view to update.
    pub view: Option<Index>,
    /// The revision that is to be replaced. The request is refused if the view has another.
    pub revision: Option<Index>,
    /// The person whose Home tab it is.
    pub to: Option<NameRef>,
    /// The heading of a modal.
    pub title: Option<Text>,
    /// The label of the button that submits a modal.
    pub submit: Option<Text>,
    /// The label of the button that closes it.
    pub close: Option<Text>,
    /// The blocks, as a JSON text.
    pub layout: Option<Text>,
    /// A text that the bot gets back with each interaction. The person never sees it.
    pub source: Option<Text>,
    /// The bot's own name for the view, which none of its other views may have.
    pub external_id: Option<Text>,
    /// Whether the bot learns that the person has closed the modal.
    #[serde(default)]
    pub notify_on_close: bool,
    /// Whether closing the modal also closes those under it.
    #[serde(default)]
    pub clear_on_close: bool,
    /// Instead of `layout`, a word that tells the person why the view cannot be shown, such as `view_too_large`.
    pub problem: Option<String>,
    /// The fingerprint of `external_id`. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub external: Option<u64>,
}

impl Deref for ShowView {
    type Target = ShowViewFields;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for ShowView {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}

impl ShowView {
    /// The most bytes of `layout`, and of `source`: Slack's 250 kB, and the ids that are filled in.
    pub const MAX_BYTES: usize = 280_000;

    /// For how long an interaction can open a modal. It may reach its bot two minutes late.
    pub const TRIGGER_TIME: Duration = Duration::from_mins(3);

    fn check_content(&self) -> Result<(), InvalidKey> {
        for (key, text) in [("layout", &self.layout), ("source", &self.source)] {
            let fits = text.as_ref().is_none_or(|text| text.len() <= Self::MAX_BYTES);
            require(fits, key, "um texto de até 280.000 bytes", "a text of up to 280,000 bytes")?;
        }
        if let Some(problem) = &self.problem {
            let is_word =
                problem.len() <= 40 && problem.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_');
            return require(
                is_word,
                "problem",
                "uma palavra como view_too_large",
                "a word such as view_too_large",
            );
        }
        let layout = Layout::parse(self.layout.as_ref().and_then(Text::as_str).unwrap_or_default())?;
        for (key, label) in [("title", &self.title), ("submit", &self.submit), ("close", &self.close)] {
            let fits = label.as_ref().and_then(Text::as_str).is_none_or(|label| label.chars().count() <= 75);
            require(fits, key, "um texto de até 75 caracteres", "a text of up to 75 characters")?;
        }
        let is_modal = self.title.is_some()
            || self.acknowledge
            || matches!(self.action, ViewAction::Open | ViewAction::Push);
        require(!is_modal || self.title.is_some(), "title", "informado", "given")?;
        let lacks_submit = is_modal && layout.has_inputs() && self.submit.is_none();
        require(!lacks_submit, "submit", "informado se o modal tem campos", "given if the modal has inputs")
    }
}

impl OperationHandler for ShowView {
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
        let texts = [
            ("title", &mut keys.title),
            ("submit", &mut keys.submit),
            ("close", &mut keys.close),
            ("layout", &mut keys.layout),
            ("source", &mut keys.source),
            ("external_id", &mut keys.external_id),
        ];
        let texts = texts.into_iter().filter_map(|(key, text)| Some(Field::Text(key, text.as_mut()?)));
        texts.chain(keys.to.as_mut().map(|to| Field::ExistingName(NameKind::User, "to", to))).collect()
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        if is_restored {
            return Ok(());
        }
        let keys = &mut *self.0;
        for text in [&mut keys.title, &mut keys.submit, &mut keys.close, &mut keys.external_id] {
            text.take_if(|text| text.is_empty());
        }
        keys.external = keys.external_id.as_ref().and_then(Text::as_str).map(|id| fingerprint(&id));
        let may_answer = matches!(keys.action, ViewAction::Update | ViewAction::Push);
        require(
            may_answer || !keys.acknowledge,
            "acknowledge",
            "usado só com update ou push",
            "used only with update or push",
        )?;
        let (key, is_given) = match keys.action {
            ViewAction::Publish => ("to", keys.to.is_some()),
            ViewAction::Update if !keys.acknowledge => ("view", keys.view.is_some()),
            ViewAction::Open | ViewAction::Push | ViewAction::Update => {
                ("interaction", keys.interaction.is_some())
            }
        };
        require(is_given, key, "informado", "given")?;
        keys.interaction.take_if(|_| key != "interaction");
        self.check_content()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
