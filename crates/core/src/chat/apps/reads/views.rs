use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::apps::open_views::View;
use crate::chat::apps::proof::fingerprint;
use crate::chat::query::{Asker, Audience, PAGE_ITEMS, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ChatState, Layout, Operation, Refusal};
use crate::clock::timestamp;
use crate::log::{Entry, Index, NameKind, NameRef, Text};

/// Lists the open modals of the asker, a person or a bot. With a key, it returns one view, and a person gets its content too.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListViews {
    /// The view.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub view: Option<Index>,
    /// The bot whose Home tab is wanted. A bot names the person.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<NameRef>,
    /// The name that the asker, a bot, has given to the view.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
}

/// Modals and Home tabs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ViewList {
    /// At most 200, the oldest first. What is closed is left out.
    pub views: Vec<ViewInfo>,
}

/// A modal or a Home tab.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ViewInfo {
    /// The index of the request that first showed it.
    pub view: Index,
    /// The index of the request that has its present content.
    pub revision: Index,
    /// The bot that shows it.
    pub bot: String,
    /// The person who sees it.
    pub user: String,
    /// Whether it is a Home tab.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub home: bool,
    /// The lowest view of its stack.
    pub root: Index,
    /// The view on which it lies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub previous: Option<Index>,
    /// When the stack was opened.
    pub opened: String,
    /// The interaction that opened the stack. Only the client that has made it should show the modal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trigger: Option<Index>,
    /// A submission that the bot has not answered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub submission: Option<Index>,
    /// Whether that submission has not expired yet.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub waiting: bool,
    /// Why the bot's last change could not be shown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
    /// Whether closing it also closes the views under it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub clear_on_close: bool,
    /// Its heading.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The label of the button that submits it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub submit: Option<String>,
    /// The label of the button that closes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub close: Option<String>,
    /// Its blocks.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub layout: Option<Layout>,
}

impl ViewInfo {
    pub(in crate::chat::apps) fn of(chat: &ChatState, view: &View) -> Self {
        Self {
            view: view.id,
            revision: view.content.entry,
            bot: chat.user_names().display(view.bot).to_owned(),
            user: chat.user_names().display(view.user).to_owned(),
            home: view.is_home(),
            root: view.stack.root,
            previous: chat.apps.views.of_stack(view.stack).map(|other| other.id).rfind(|id| *id < view.id),
            opened: timestamp::format(view.stack.opened),
            trigger: view.stack.trigger,
            submission: view.submission,
            waiting: view.submission.is_some_and(|submission| chat.is_waiting(submission)),
            problem: view.content.problem.clone(),
            clear_on_close: view.content.clear_on_close,
            ..Self::default()
        }
    }

    /// Returns `None` if the entry was erased while it was being read.
    fn with_content(self, entry: &Entry) -> Option<Self> {
        let Operation::ShowView(shown) = entry.payload.operation()? else { return None };
        let [title, submit, close] = [&shown.title, &shown.submit, &shown.close]
            .map(|text| text.as_ref().and_then(Text::as_str).map(str::to_owned));
        let layout = Layout::parse(shown.layout.as_ref()?.as_str()?).ok()?;
        Some(Self { title, submit, close, layout: Some(layout), ..self })
    }
}

impl QueryHandler for ListViews {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: true,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        self.with.iter_mut().map(|name| (NameKind::User, name)).collect()
    }
}

impl QueryRule for ListViews {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let me = asker.user()?;
        let views = &chat.apps.views;
        let reply = |views| QueryReply::ListViews(Box::new(ViewList { views }));
        let is_own =
            |view: &&View| (view.user == me || view.bot == me) && chat.may_use_bot(view.user, view.bot);
        let found = match (self.view, &self.external_id, &self.with) {
            (Some(id), ..) => views.get(id),
            (None, Some(external_id), _) => views.find_external(me, fingerprint(external_id)),
            (None, None, Some(with)) => {
                let other = with.name().and_then(|name| chat.user_names().find(name));
                other.and_then(|other| views.home(other, me).or_else(|| views.home(me, other)))
            }
            (None, None, None) => {
                let own = views.modals().filter(is_own).take(PAGE_ITEMS);
                return Ok(Plan::Reply(reply(own.map(|view| ViewInfo::of(chat, view)).collect())));
            }
        };
        match found.filter(is_own).map(|view| ViewInfo::of(chat, view)) {
            Some(info) if !chat.is_bot(me) => Ok(Plan::read(
                move |tables| info.clone().with_content(&tables.entry(info.revision)?),
                move |whole, _, _| Ok(reply(vec![whole.ok_or(Refusal::ViewChanged)?])),
            )),
            info => Ok(Plan::Reply(reply(info.into_iter().collect()))),
        }
    }
}
