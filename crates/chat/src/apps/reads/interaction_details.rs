//! What a bot learns of an `interact`.

use papo_protocol::log::{Entry, Index, Text};
use papo_protocol::operation::Interact;
use papo_protocol::query::InteractionDetails;
use papo_protocol::{InteractionKind, Operation};

use super::views::view_info;
use crate::ChatState;

/// Returns `None` if the request is erased. `content` is the entry of the Home tab that the person has opened.
pub(super) fn interaction_details(
    chat: &ChatState,
    user: Index,
    request: &Interact,
    content: Option<&Entry>,
) -> Option<InteractionDetails> {
    let plain = |text: &Option<Text>| text.as_ref().and_then(Text::as_str).map(str::to_owned);
    if request.kind == InteractionKind::OpenHome {
        let mut details =
            InteractionDetails { kind: request.kind, tab: request.tab, ..InteractionDetails::default() };
        if let Some(Operation::ShowView(shown)) = content.and_then(|entry| entry.payload.operation()) {
            let home = chat.apps.views.home(request.bot.as_ref()?.id(0), user);
            details.view = home.map(|view| view_info(chat, view));
            details.source = plain(&shown.source);
        }
        return Some(details);
    }
    Some(InteractionDetails {
        kind: request.kind,
        block_id: plain(&request.block_id),
        action_id: plain(&request.action_id),
        callback_id: plain(&request.callback_id),
        text: plain(&request.text),
        source: plain(&request.source),
        ..serde_json::from_str(request.details.as_ref()?.as_str()?).ok()?
    })
}
