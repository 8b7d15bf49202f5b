//! The events of a bot as Slack's payloads.

use papo_client::query::{BotEvent, BotEventKind, PresentMessage};
use papo_core::chat::Control;
use serde_json::{Value, json};

use crate::routes::slack::ids::{Conversation, Timestamp};
use crate::routes::slack::names::Names;
use crate::routes::slack::shapes;
use crate::routes::slack::users::DOMAIN;

/// The `type` of an envelope.
pub(super) const EVENT: &str = "events_api";
pub(super) const COMMAND: &str = "slash_commands";
pub(super) const PRESS: &str = "interactive";

/// Translates one event.
pub(super) struct Translation<'a> {
    pub(super) event: &'a BotEvent,
    pub(super) names: &'a Names,
    /// The address of the page.
    pub(super) root: &'a str,
}

impl Translation<'_> {
    /// Returns the type and the payload of each envelope. Those of commands and presses still lack their `response_url`.
    pub(super) fn envelopes(&self) -> Vec<(&'static str, Value)> {
        let events = match (self.event.service, &self.event.about) {
            (BotEventKind::RunCommand, _) => return vec![(COMMAND, self.command())],
            (BotEventKind::Press, _) => return vec![(PRESS, self.press())],
            (BotEventKind::Join, _) => vec![self.join()],
            // Hubot and Errbot answer only `message`, so a mention needs both events.
            (BotEventKind::Message, Some(about)) => {
                [self.posted(about)].into_iter().chain(self.mention(about)).collect()
            }
            (BotEventKind::Mention, Some(about)) => self.mention(about).into_iter().collect(),
            (BotEventKind::Edit, Some(about)) => vec![self.edited(about)],
            (BotEventKind::Delete, Some(about)) => vec![self.deleted(about)],
            (BotEventKind::ReactionAdded, Some(about)) => vec![self.reaction("reaction_added", about)],
            (BotEventKind::ReactionRemoved, Some(about)) => vec![self.reaction("reaction_removed", about)],
            // The core's list is open to other crates.
            _ => Vec::new(),
        };
        events.into_iter().map(|event| (EVENT, self.callback(event))).collect()
    }

    fn callback(&self, mut event: Value) -> Value {
        let names = self.names;
        event["event_ts"] = self.ts().into();
        // The id must be the same in each delivery, and differ for the bots that share a program.
        let source = format!(
            "{} {} {} {}",
            self.event.timestamp,
            event["type"],
            event["channel"],
            names.user(names.own())
        );
        let id = blake3::hash(source.as_bytes()).to_hex()[..20].to_ascii_uppercase();
        let mut payload = json!({
            "type": "event_callback",
            "token": "",
            "team_id": names.team(),
            "api_app_id": names.app(names.own()),
            "event_id": format!("Ev{id}"),
            "event_time": Timestamp::of_time(&self.event.timestamp).seconds(),
            "authorizations": [{ "team_id": names.team(), "user_id": names.user(names.own()), "is_bot": true, "is_enterprise_install": false }],
        });
        payload["event"] = event;
        payload
    }

    fn ts(&self) -> String {
        Timestamp::of_time(&self.event.timestamp).to_string()
    }

    /// A conversation that the bot may not read appears as its private one with that person, where it can answer.
    fn channel_id(&self) -> String {
        self.names
            .conversation(Conversation::of(self.event).unwrap_or(Conversation::Person(&self.event.user)))
    }

    fn channel_name(&self) -> &str {
        let channel = self.event.channel.as_ref().and_then(|name| self.names.channel(name));
        channel.map_or("directmessage", |channel| &channel.title)
    }

    fn channel_type(&self) -> &'static str {
        match self.event.channel.as_ref().and_then(|name| self.names.channel(name)) {
            Some(channel) if channel.group => "mpim",
            Some(channel) if channel.private => "group",
            Some(_) => "channel",
            None => "im",
        }
    }

    fn message(&self, about: &PresentMessage) -> Value {
        let thread = self.event.thread.as_ref();
        let mut message =
            shapes::message(about, thread.map(|root| root.link.as_str()), self.names, self.root);
        if let Some(root) = thread {
            message["parent_user_id"] = self.names.user(&root.user).into();
        }
        message
    }

    fn in_conversation(&self, mut event: Value) -> Value {
        event["channel"] = self.channel_id().into();
        event["channel_type"] = self.channel_type().into();
        event
    }

    fn posted(&self, about: &PresentMessage) -> Value {
        self.in_conversation(self.message(about))
    }

    fn mention(&self, about: &PresentMessage) -> Option<Value> {
        let own = self.names.own();
        if self.event.channel.is_none() || about.user == own || about.mentions.iter().all(|user| user != own)
        {
            return None;
        }
        let mut event = self.posted(about);
        event["type"] = "app_mention".into();
        Some(event)
    }

    /// The earlier text is erased, so `previous_message` has an empty one.
    fn change(&self, subtype: &str, about: &PresentMessage) -> Value {
        let erased = PresentMessage {
            link: about.link.clone(),
            user: about.user.clone(),
            bot: about.bot,
            ..PresentMessage::default()
        };
        self.in_conversation(json!({
            "type": "message",
            "subtype": subtype,
            "hidden": true,
            "ts": self.ts(),
            "previous_message": self.message(&erased),
        }))
    }

    fn edited(&self, about: &PresentMessage) -> Value {
        let mut event = self.change("message_changed", about);
        event["message"] = self.message(about);
        event
    }

    fn deleted(&self, about: &PresentMessage) -> Value {
        let mut event = self.change("message_deleted", about);
        event["deleted_ts"] = Timestamp::text_of_link(&about.link).into();
        event
    }

    fn reaction(&self, kind: &str, about: &PresentMessage) -> Value {
        json!({
            "type": kind,
            "user": self.names.user(&self.event.user),
            "reaction": self.event.emoji.as_deref().map(shapes::emoji_name),
            "item_user": self.names.user(&about.user),
            "item": { "type": "message", "channel": self.channel_id(), "ts": Timestamp::text_of_link(&about.link) },
        })
    }

    fn join(&self) -> Value {
        let mut event = json!({
            "type": "member_joined_channel",
            "user": self.names.user(&self.event.user),
            "channel": self.channel_id(),
            "channel_type": if self.channel_type() == "channel" { "C" } else { "G" },
            "team": self.names.team(),
        });
        if let Some(inviter) = &self.event.by {
            event["inviter"] = self.names.user(inviter).into();
        }
        event
    }

    /// It begins with the index, by which a refused modal finds its person.
    fn trigger_id(&self) -> String {
        format!("{}.{}", self.event.index, self.ts())
    }

    fn command(&self) -> Value {
        json!({
            "token": "",
            "team_id": self.names.team(),
            "team_domain": DOMAIN,
            "channel_id": self.channel_id(),
            "channel_name": self.channel_name(),
            "user_id": self.names.user(&self.event.user),
            "user_name": self.event.user,
            "command": format!("/{}", self.event.name.as_deref().unwrap_or_default()),
            "text": self.event.text,
            "api_app_id": self.names.app(self.names.own()),
            "is_enterprise_install": "false",
            "trigger_id": self.trigger_id(),
        })
    }

    fn press(&self) -> Value {
        let BotEvent { user, about, control, ephemeral, .. } = self.event;
        let team = self.names.team();
        let ts = about
            .as_ref()
            .and_then(|about| Timestamp::of_link(&about.link))
            .or(ephemeral.map(Timestamp::from_micros));
        let mut payload = json!({
            "type": "block_actions",
            "token": "",
            "api_app_id": self.names.app(self.names.own()),
            "trigger_id": self.trigger_id(),
            "team": { "id": team, "domain": DOMAIN },
            "is_enterprise_install": false,
            "user": { "id": self.names.user(user), "username": user, "name": user, "team_id": team },
            "channel": { "id": self.channel_id(), "name": self.channel_name() },
            "container": {
                "type": "message",
                "message_ts": ts.map(|ts| ts.to_string()),
                "channel_id": self.channel_id(),
                "is_ephemeral": ephemeral.is_some(),
            },
            "state": { "values": {} },
        });
        if let Some(control) = control {
            let action = self.action(control);
            if action["type"] == "static_select" {
                let block = action["block_id"].as_str().unwrap_or_default();
                payload["state"]["values"][block][&control.action_id] =
                    json!({ "type": action["type"], "selected_option": action["selected_option"] });
            }
            payload["actions"] = json!([action]);
        }
        if let Some(root) = &self.event.thread {
            payload["container"]["thread_ts"] = Timestamp::text_of_link(&root.link).into();
        }
        if let Some(about) = about {
            payload["message"] = self.with_blocks(self.message(about));
        }
        payload
    }

    /// Bots often change the blocks that come with a press, and send them back.
    fn with_blocks(&self, mut message: Value) -> Value {
        let stored: Value =
            self.event.blocks.as_deref().and_then(|json| serde_json::from_str(json).ok()).unwrap_or_default();
        for key in ["text", "blocks", "attachments"] {
            if let Some(value) = stored.get(key) {
                message[key] = value.clone();
            }
        }
        message
    }

    fn action(&self, control: &Control) -> Value {
        // slack-go cannot parse an action without a block's id.
        let block_id = if control.block_id.is_empty() { "block" } else { &control.block_id };
        let mut action =
            json!({ "action_id": control.action_id, "block_id": block_id, "action_ts": self.ts() });
        if let Some(option) = control.options.first() {
            let is_overflow = control.style.as_deref() == Some("overflow");
            action["type"] = if is_overflow { "overflow" } else { "static_select" }.into();
            action["selected_option"] =
                json!({ "text": shapes::plain_text(&option.label), "value": option.value });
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
