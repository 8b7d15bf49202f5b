use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{Entry, Index, NameKind, NameRef, Text};
use crate::query::{Audience, QueryFacts, QueryHandler};
use crate::{Layout, Operation};

/// Lists the open modals of the asker, a person or a bot. With a key, it returns one view, and a person gets its content too.
///
/// The signal `view` may be lost, so ask this every few seconds while a modal is shown or expected.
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
    /// Returns `None` if the entry was erased while it was being read.
    pub fn with_content(self, entry: &Entry) -> Option<Self> {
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
