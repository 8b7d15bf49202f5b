//! The payload for each kind of `interact`.

use papo_client::query::InteractionDetails;
use papo_protocol::layout::Pick;
use papo_slack::layout;
use serde_json::{Value, json};

use crate::routes::slack::ids::Conversation;
use crate::routes::slack::socket::envelopes::Translation;
use crate::routes::slack::socket::escaping::slack_id;
use crate::routes::slack::views::shape;

pub(super) struct Usage<'a> {
    pub(super) translation: &'a Translation<'a>,
    pub(super) details: &'a InteractionDetails,
    /// The message or the view as the bot has sent it.
    pub(super) source: Value,
}

impl Usage<'_> {
    pub(super) fn action(&self, response_url: &str) -> Value {
        let InteractionDetails { values, block_id, action_id, view, .. } = self.details;
        let [block_id, action_id] = [block_id, action_id].map(|id| id.as_deref().unwrap_or_default());
        // A layout that came by Papo's own API has no Block Kit to describe the element.
        let mut action = layout::action(&self.source, values, block_id, action_id, &|pick| self.id_of(pick))
            .unwrap_or_else(|| json!({ "block_id": block_id, "action_id": action_id }));
        action["action_ts"] = self.translation.ts().into();
        let mut payload = self.in_container("block_actions");
        payload["trigger_id"] = self.translation.trigger_id().into();
        payload["actions"] = json!([action]);
        if view.is_none() {
            payload["response_url"] = response_url.into();
            payload["state"]["values"] = self.state_values();
        }
        payload
    }

    pub(super) fn suggestion(&self) -> Value {
        let mut payload = self.in_container("block_suggestion");
        payload["block_id"] = json!(self.details.block_id);
        payload["action_id"] = json!(self.details.action_id);
        payload["value"] = self.details.text.as_deref().unwrap_or_default().into();
        payload
    }

    /// An interaction has one conversation, so only one menu gets a `response_url`, as in Slack.
    pub(super) fn submission(&self, response_url: &str) -> Value {
        let responding = layout::responding(&self.source, &self.details.values).pop();
        let url = responding.map(|(block_id, action_id, pick)| {
            let channel_id = Pick::parse(&pick).map(|pick| self.id_of(pick));
            json!({ "block_id": block_id, "action_id": action_id, "channel_id": channel_id, "response_url": response_url })
        });
        let mut payload = self.with_view(self.translation.interactive("view_submission"));
        payload["trigger_id"] = self.translation.trigger_id().into();
        payload["response_urls"] = url.into_iter().collect();
        payload
    }

    pub(super) fn closing(&self) -> Value {
        let mut payload = self.with_view(self.translation.interactive("view_closed"));
        payload["is_cleared"] = self.details.cleared.into();
        payload
    }

    pub(super) fn shortcut(&self, response_url: &str) -> Value {
        let mut payload = self.translation.interactive("shortcut");
        if self.translation.event.about.is_some() {
            payload = self.translation.in_message("message_action");
            payload["message_ts"] = payload["message"]["ts"].clone();
            payload["response_url"] = response_url.into();
        }
        payload["callback_id"] = json!(self.details.callback_id);
        payload["trigger_id"] = self.translation.trigger_id().into();
        payload["action_ts"] = self.translation.ts().into();
        payload
    }

    pub(super) fn opening(&self) -> Value {
        let Translation { event, names, .. } = self.translation;
        self.with_view(json!({
            "type": "app_home_opened",
            "user": names.user(&event.user),
            "channel": self.translation.channel_id(),
            "tab": self.details.tab,
        }))
    }

    fn in_container(&self, kind: &str) -> Value {
        if self.details.view.is_none() {
            return self.translation.in_message(kind);
        }
        let mut payload = self.with_view(self.translation.interactive(kind));
        payload["container"] = json!({ "type": "view", "view_id": payload["view"]["id"] });
        payload
    }

    fn with_view(&self, mut payload: Value) -> Value {
        if let Some(view) = &self.details.view {
            payload["view"] = shape::view(
                view,
                self.source.as_object().cloned().unwrap_or_default(),
                self.translation.names,
            );
            payload["view"]["state"]["values"] = self.state_values();
        }
        payload
    }

    fn state_values(&self) -> Value {
        layout::state_values(&self.source, &self.details.values, &|pick| self.id_of(pick))
    }

    fn id_of(&self, pick: Pick<'_>) -> String {
        let names = self.translation.names;
        let named = self.details.picks.iter().find(|named| Pick::parse(&named.name) == Some(pick));
        match (named.filter(|_| names.has_slack_ids), pick) {
            (Some(named), _) => slack_id(named),
            (None, Pick::Person(name)) => names.user(name),
            (None, Pick::Channel(name)) => names.conversation(Conversation::Channel(name)),
        }
    }
}
