//! What people ask of a bot, as Slack's payloads.

mod usage;

use papo_client::query::BotEventKind;
use papo_protocol::log::Index;
use papo_protocol::{Control, InteractionKind as Kind};
use serde_json::{Value, json};

use self::usage::Usage;
use super::envelopes::{EVENT, Translation};
use super::escaping::escape;
use crate::feed::BotItem;
use crate::routes::slack::call::Caller;
use crate::routes::slack::ids::Timestamp;
use crate::routes::slack::users::DOMAIN;
use crate::routes::slack::views::{answers, shape};
use crate::routes::slack::{ResponseTicket, shapes, sources};

/// The `type` of an envelope.
const COMMAND: &str = "slash_commands";
const INTERACTIVE: &str = "interactive";

/// What the acknowledgement of an interaction may bring.
pub(super) enum Awaited {
    Nothing(ResponseTicket),
    Message(ResponseTicket),
    /// With the id of the person.
    ResponseAction(Index, String),
    Suggestions(Index),
}

impl Awaited {
    pub(super) const fn takes_answer(&self) -> bool {
        !matches!(self, Self::Nothing(_))
    }

    pub(super) async fn acknowledged(self, caller: Caller, answer: Option<String>) {
        let (interaction, result) = match self {
            Self::Nothing(ticket) => return ticket.acknowledged(caller, None).await,
            Self::Message(ticket) => {
                let message = answer
                    .map(|json| if json.starts_with('"') { format!(r#"{{"text":{json}}}"#) } else { json });
                return ticket.acknowledged(caller, message.map(Into::into)).await;
            }
            Self::ResponseAction(index, person) => {
                (index, answers::submission(&caller, index, &person, &answer.unwrap_or_default()).await)
            }
            Self::Suggestions(index) => {
                (index, answers::suggestions(&caller, index, answer.unwrap_or_default()).await)
            }
        };
        if let Err(error) = result {
            tracing::info!(interaction, error = error.code(), "the answer of a bot to a form was not taken");
        }
    }

    /// Tells the person that the bot's answer was too long to be read.
    pub(super) async fn too_long(self, caller: Caller) {
        tracing::info!("the answer of a bot was too long");
        let Self::ResponseAction(interaction, _) = self else {
            let answer =
                json!({ "text": "A resposta do app é longa demais.\nThe app's answer is too long." });
            return self.acknowledged(caller, Some(answer.to_string())).await;
        };
        if let Err(error) = answers::too_large(&caller, interaction).await {
            tracing::info!(interaction, error = error.code(), "a form could not be kept open");
        }
    }
}

impl Translation<'_> {
    /// Returns the type and the payload of the envelope, if the event is an interaction.
    pub(super) fn interaction(
        &self,
        caller: &Caller,
        item: &BotItem,
    ) -> Option<(&'static str, Value, Awaited)> {
        let event = self.event;
        if !matches!(event.service, BotEventKind::RunCommand | BotEventKind::Press | BotEventKind::Interact) {
            return None;
        }
        let ticket = ResponseTicket::new(&caller.token, caller.has_slack_ids, item);
        let url = ticket.address(&caller.web, self.root);
        if event.service == BotEventKind::RunCommand {
            return Some((COMMAND, self.command(&url), Awaited::Message(ticket)));
        }
        let Some(details) = &event.interaction else {
            return Some((INTERACTIVE, self.press(event.control.as_ref()?, &url), Awaited::Nothing(ticket)));
        };
        let source =
            details.source.as_deref().and_then(|json| serde_json::from_str(json).ok()).unwrap_or_default();
        let usage = Usage { translation: self, details, source };
        Some(match details.kind {
            Kind::Action => (INTERACTIVE, usage.action(&url), Awaited::Nothing(ticket)),
            Kind::Submit => (
                INTERACTIVE,
                usage.submission(&url),
                Awaited::ResponseAction(event.index, self.names.user(&event.user)),
            ),
            Kind::Close => (INTERACTIVE, usage.closing(), Awaited::Nothing(ticket)),
            Kind::Suggest => (INTERACTIVE, usage.suggestion(), Awaited::Suggestions(event.index)),
            Kind::Shortcut => (INTERACTIVE, usage.shortcut(&url), Awaited::Nothing(ticket)),
            Kind::OpenHome => (EVENT, self.callback(usage.opening()), Awaited::Nothing(ticket)),
        })
    }

    fn channel_name(&self) -> &str {
        let channel = self.event.channel.as_ref().and_then(|name| self.names.channel(name));
        channel.map_or("directmessage", |channel| &channel.title)
    }

    fn trigger_id(&self) -> String {
        shape::trigger(self.event, self.names)
    }

    fn command(&self, response_url: &str) -> Value {
        let typed = self.event.text.as_deref().unwrap_or_default();
        let named = self.event.named.as_ref().filter(|_| self.names.has_slack_ids);
        json!({
            "token": "",
            "team_id": self.names.team(),
            "team_domain": DOMAIN,
            "channel_id": self.channel_id(),
            "channel_name": self.channel_name(),
            "user_id": self.names.user(&self.event.user),
            "user_name": self.event.user,
            "command": format!("/{}", self.event.name.as_deref().unwrap_or_default()),
            "text": named.map_or_else(|| typed.to_owned(), |named| escape(typed, named, &self.names.known.handles)),
            "response_url": response_url,
            "api_app_id": self.names.app(self.names.own()),
            "is_enterprise_install": "false",
            "trigger_id": self.trigger_id(),
        })
    }

    /// The keys that all interactive payloads have.
    fn interactive(&self, kind: &str) -> Value {
        let user = &self.event.user;
        let team = self.names.team();
        json!({
            "type": kind,
            "token": "",
            "api_app_id": self.names.app(self.names.own()),
            "team": { "id": team, "domain": DOMAIN },
            "enterprise": null,
            "is_enterprise_install": false,
            "user": { "id": self.names.user(user), "username": user, "name": user, "team_id": team },
        })
    }

    /// An interactive payload about a stored or an ephemeral message.
    fn in_message(&self, kind: &str) -> Value {
        let event = self.event;
        let mut payload = self.interactive(kind);
        payload["channel"] = json!({ "id": self.channel_id(), "name": self.channel_name() });
        payload["container"] = json!({
            "type": "message",
            "message_ts": event.ephemeral.map(|id| Timestamp::from_micros(id).to_string()),
            "channel_id": self.channel_id(),
            "is_ephemeral": event.ephemeral.is_some(),
        });
        if let Some(root) = &event.thread {
            payload["container"]["thread_ts"] = Timestamp::text_of_link(&root.link).into();
        }
        if let Some(about) = &event.about {
            let mut message = self.message(about);
            if let Some(source) = &event.blocks {
                sources::add_pressed(&mut message, source);
            }
            payload["container"]["message_ts"] = message["ts"].clone();
            payload["message"] = message;
        }
        payload
    }

    fn press(&self, control: &Control, response_url: &str) -> Value {
        let action = self.action(control);
        let mut values = json!({});
        for menu in self.event.menus.iter().chain((action["type"] == "static_select").then_some(control)) {
            values[block_of(menu)][&menu.action_id] =
                json!({ "type": "static_select", "selected_option": chosen_in(menu) });
        }
        let mut payload = self.in_message("block_actions");
        payload["trigger_id"] = self.trigger_id().into();
        payload["response_url"] = response_url.into();
        payload["state"]["values"] = values;
        payload["actions"] = json!([action]);
        payload
    }

    fn action(&self, control: &Control) -> Value {
        let mut action =
            json!({ "action_id": control.action_id, "block_id": block_of(control), "action_ts": self.ts() });
        if let Some(option) = chosen_in(control) {
            let is_overflow = control.style.as_deref() == Some("overflow");
            action["type"] = if is_overflow { "overflow" } else { "static_select" }.into();
            action["selected_option"] = option;
            return action;
        }
        action["type"] = "button".into();
        action["text"] = shapes::plain_text(&control.label);
        for (key, value) in [("value", &control.value), ("style", &control.style)] {
            if let Some(value) = value {
                action[key] = value.as_str().into();
            }
        }
        action
    }
}

/// slack-go cannot parse an action without a block's id.
fn block_of(control: &Control) -> &str {
    if control.block_id.is_empty() { "block" } else { &control.block_id }
}

fn chosen_in(menu: &Control) -> Option<Value> {
    menu.options
        .first()
        .map(|option| json!({ "text": shapes::plain_text(&option.label), "value": option.value }))
}
