//! What a bot learns of an `interact`.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::layout::Values;
use crate::chat::operation::{BotTab, Interact};
use crate::chat::query::{NamedId, ViewInfo};
use crate::chat::{ChatState, InteractionKind, Operation};
use crate::log::{Entry, Index, Text};

/// What a person has done with a layout, a modal, a shortcut or a tab.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct InteractionDetails {
    /// What they have done.
    pub kind: InteractionKind,
    /// The block of the element that was used.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub block_id: Option<String>,
    /// The element that was used.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub action_id: Option<String>,
    /// The shortcut.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub callback_id: Option<String>,
    /// The tab that was opened.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tab: Option<BotTab>,
    /// What was typed into the menu that needs suggestions.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The values of all elements.
    #[serde(default)]
    pub values: Values,
    /// The ids of the people and channels among the values.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub picks: Vec<NamedId>,
    /// What the bot had stored with the layout.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
    /// The view as it was then, without its content.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub view: Option<ViewInfo>,
    /// Whether a whole stack of modals was closed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub cleared: bool,
}

impl InteractionDetails {
    /// Returns `None` if the request is erased. `content` is the entry of the Home tab that the person has opened.
    pub(super) fn of(
        chat: &ChatState,
        user: Index,
        request: &Interact,
        content: Option<&Entry>,
    ) -> Option<Self> {
        let plain = |text: &Option<Text>| text.as_ref().and_then(Text::as_str).map(str::to_owned);
        if request.kind == InteractionKind::OpenHome {
            let mut details = Self { kind: request.kind, tab: request.tab, ..Self::default() };
            if let Some(Operation::ShowView(shown)) = content.and_then(|entry| entry.payload.operation()) {
                let home = chat.apps.views.home(request.bot.as_ref()?.id(0), user);
                details.view = home.map(|view| ViewInfo::of(chat, view));
                details.source = plain(&shown.source);
            }
            return Some(details);
        }
        Some(Self {
            kind: request.kind,
            block_id: plain(&request.block_id),
            action_id: plain(&request.action_id),
            callback_id: plain(&request.callback_id),
            text: plain(&request.text),
            source: plain(&request.source),
            ..serde_json::from_str(request.details.as_ref()?.as_str()?).ok()?
        })
    }
}
