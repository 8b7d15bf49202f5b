use std::ops::{Deref, DerefMut};
use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::apps::interactions::{Interaction, InteractionKind};
use crate::chat::apps::open_views::{Content, Stack, View};
use crate::chat::apps::proof::fingerprint;
use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::operation::invalid::require;
use crate::chat::operation::{ApplyContext, Field, InvalidKey, OperationHandler, Requester};
use crate::chat::views::Change;
use crate::chat::{ChatState, Layout, Refusal};
use crate::log::{ErasableData, Index, NameKind, NameRef, Text};

/// Shows a modal or a Home tab of the author, a bot, to one person. A new view is known by the index of this request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct ShowView(Box<ShowViewFields>);

/// Where a view goes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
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
#[non_exhaustive]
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
    const TRIGGER_TIME: Duration = Duration::from_mins(3);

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

    fn own_interaction<'a>(
        &self,
        chat: &'a ChatState,
        bot: Index,
    ) -> Result<(Index, &'a Interaction), Refusal> {
        let entry = self.interaction.ok_or(Refusal::NoSuchInteraction)?;
        let interaction = chat.interaction_for(bot, entry)?;
        let fits = if self.acknowledge {
            interaction.kind == Some(InteractionKind::Submit)
        } else {
            interaction.is_trigger()
        };
        let is_same = self.interaction_time.is_none_or(|micros| micros == interaction.time.as_micros());
        if fits && is_same { Ok((entry, interaction)) } else { Err(Refusal::NoSuchInteraction) }
    }

    /// Returns the person, and the view that is to be replaced or covered.
    fn destination<'a>(
        &self,
        chat: &'a ChatState,
        context: ApplyContext,
    ) -> Result<(Index, Option<&'a View>), Refusal> {
        let views = &chat.apps.views;
        let bot = context.author;
        let id = match self.action {
            ViewAction::Publish => {
                let user = self.to.as_ref().ok_or(Refusal::NoSuchRecipient)?.id(context.index);
                return Ok((user, views.home(bot, user)));
            }
            _ if self.acknowledge => self.own_interaction(chat, bot)?.1.view,
            ViewAction::Update => self.view,
            ViewAction::Open | ViewAction::Push => {
                let (_, trigger) = self.own_interaction(chat, bot)?;
                if trigger.has_opened_view {
                    return Err(Refusal::TriggerUsed);
                }
                if trigger.time.plus(Self::TRIGGER_TIME) < context.time {
                    return Err(Refusal::TriggerExpired);
                }
                if self.action == ViewAction::Open {
                    return Ok((trigger.user, None));
                }
                trigger.view.filter(|id| views.get(*id).is_some_and(|view| !view.is_home()))
            }
        };
        let view =
            id.and_then(|id| views.get(id)).filter(|view| view.bot == bot).ok_or(Refusal::NoSuchView)?;
        Ok((view.user, Some(view)))
    }

    fn view_after(&self, earlier: Option<&View>, user: Index, context: ApplyContext) -> View {
        let mut content = Content {
            entry: context.index,
            time: context.time,
            external: self.external,
            notify_on_close: self.notify_on_close,
            clear_on_close: self.clear_on_close,
            problem: None,
        };
        let stack = match earlier {
            Some(covered) if self.action == ViewAction::Push => covered.stack,
            Some(replaced) => {
                content.external = content.external.or(replaced.content.external);
                return View { content, ..replaced.clone() };
            }
            None => Stack { root: context.index, opened: context.time, trigger: self.interaction },
        };
        View { id: context.index, bot: context.author, user, stack, content, submission: None }
    }

    fn show(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let bot = context.author;
        let (user, earlier) = self.destination(chat, context)?;
        if !chat.user_names().is_listed(user) || chat.is_removed(user) || chat.is_bot(user) {
            return Err(Refusal::NoSuchRecipient);
        }
        chat.require_reach(bot, user)?;
        if self.revision.zip(earlier).is_some_and(|(revision, view)| revision != view.content.entry) {
            return Err(Refusal::ViewChanged);
        }
        if self.problem.is_some() {
            let id = earlier.map(|view| view.id);
            if let Some(view) = id.and_then(|id| chat.apps.views.get_mut(id)) {
                view.content.problem.clone_from(&self.problem);
            }
            chat.note(Change::View {
                user,
                bot,
                view: id,
                trigger: self.interaction,
                problem: self.problem.clone(),
            });
            chat.erasures.push(ErasableData::Text(context.index));
            return Ok(());
        }
        chat.put_view(self.view_after(earlier, user, context))?;
        if let Some(trigger) = self.interaction.filter(|_| !self.acknowledge) {
            chat.use_trigger(trigger);
        }
        Ok(())
    }
}

impl OperationHandler for ShowView {
    fn since_version(&self) -> u32 {
        5
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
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

    /// Only the state tells a modal from a Home tab. Applying must not refuse this, because logs have such updates.
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let is_untitled = self.action == ViewAction::Update && self.title.is_none() && self.problem.is_none();
        let view = self.view.and_then(|id| chat.apps.views.get(id));
        let is_modal = view.is_some_and(|view| view.bot == author && !view.is_home());
        if is_untitled && is_modal { Err(Refusal::TitleRequired) } else { Ok(()) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let bot = chat.require_bot(context.author)?;
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        if !self.acknowledge {
            return self.show(chat, context);
        }
        let (submission, _) = self.own_interaction(chat, bot)?;
        // The submission ends even if its person has closed the view meanwhile.
        if chat.submitted_view(submission).is_some() {
            self.show(chat, context)?;
        } else {
            chat.erasures.push(ErasableData::Text(context.index));
        }
        chat.answer_interaction(submission);
        Ok(())
    }
}

impl Consequences for ShowView {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: false, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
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
