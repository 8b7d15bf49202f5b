//! The events of a bot as Slack's payloads.
//!
//! Only changes are events, so a repeated reaction, pin or invitation brings none, and neither does an edit that changes nothing. An
//! event reveals nothing that the bot could not read at the time of delivery.

use papo_client::query::{BotEvent, BotEventKind as Kind, PresentMessage, ThreadRoot};
use papo_protocol::FileId;
use papo_slack::Source;
use serde_json::{Value, json};

use super::pages::Context;
use crate::routes::slack::ids::{Conversation, Timestamp};
use crate::routes::slack::names::Names;
use crate::routes::slack::shapes::Surroundings;
use crate::routes::slack::{shapes, typed};

/// The `type` of an envelope.
pub(super) const EVENT: &str = "events_api";

/// Translates one event.
pub(super) struct Translation<'a> {
    pub(super) event: &'a BotEvent,
    pub(super) names: &'a Names,
    /// The address of the page.
    pub(super) root: &'a str,
}

impl Translation<'_> {
    /// Returns the payload of each envelope, and the part by which its retries know it.
    pub(super) fn payloads(&self, context: &Context) -> Vec<(u32, Value)> {
        let events = self.event.subscriptions.iter().flat_map(|name| self.events(name, context));
        let with_part = |event| {
            let [a, b, c, d, ..] = *self.id_of(&event).as_bytes();
            (u32::from_be_bytes([a, b, c, d]), self.callback(event))
        };
        events.map(with_part).collect()
    }

    /// Returns the events for one subscription.
    fn events(&self, subscription: &str, context: &Context) -> Vec<Value> {
        let name = subscription.split_once('.').map_or(subscription, |(name, _)| name);
        let user = self.names.user(&self.event.user);
        let mut events = match (name, self.event.service, &self.event.about) {
            ("message", Kind::Edit, Some(about)) => vec![self.edited(about)],
            ("message", Kind::Delete, Some(about)) => vec![self.deleted(about)],
            ("app_mention", _, Some(about)) if context.is_subscribed => vec![self.mention(about)],
            ("message" | "app_mention", _, Some(about)) => vec![self.posted(about, context.is_subscribed)],
            ("message", Kind::Join, _) => vec![self.notice("channel_join", "has joined the channel")],
            ("message", Kind::Leave, _) => vec![self.notice("channel_leave", "has left the channel")],
            ("message", Kind::Subject, _) => vec![self.topic()],
            ("file_shared", _, Some(about)) => {
                about.files.iter().map(|file| self.shared(file.id, &user)).collect()
            }
            ("assistant_thread_started" | "assistant_thread_context_changed", ..) => vec![self.chat(&user)],
            ("im_created", ..) => vec![self.private_conversation()],
            (_, Kind::ReactionAdded | Kind::ReactionRemoved, Some(about)) => vec![self.reaction(about)],
            (_, Kind::PinAdded | Kind::PinRemoved, Some(about)) => vec![self.pin(about, &user)],
            (_, Kind::Join | Kind::Leave, _) => vec![self.membership()],
            _ => self.about_directory(&context.directory).into_iter().collect(),
        };
        for event in &mut events {
            event["type"] = name.into();
        }
        events
    }

    fn chat(&self, user: &str) -> Value {
        let context = self.event.context.as_ref().map(|channel| {
            let id = self.names.conversation(Conversation::Channel(channel));
            json!({ "channel_id": id, "team_id": self.names.team(), "enterprise_id": null })
        });
        json!({ "assistant_thread": {
            "user_id": user,
            "channel_id": self.channel_id(),
            "thread_ts": self.event.thread.as_ref().map(|root| Timestamp::text_of_link(&root.link)),
            "context": context.unwrap_or_else(|| json!({})),
        }})
    }

    /// The id must be the same in each delivery, and differ for the bots that share a program.
    fn id_of(&self, event: &Value) -> blake3::Hash {
        let subject = [&event["file_id"], &event["user"]["id"], &event["channel"]["id"]]
            .into_iter()
            .find(|id| id.is_string());
        let subject = subject.unwrap_or(&event["channel"]);
        let own = self.names.user(self.names.own());
        blake3::hash(format!("{} {} {subject} {own}", self.event.timestamp, event["type"]).as_bytes())
    }

    pub(super) fn callback(&self, mut event: Value) -> Value {
        let names = self.names;
        event["event_ts"] = self.ts().into();
        let id = self.id_of(&event).to_hex()[..20].to_ascii_uppercase();
        let mut payload = json!({
            "type": "event_callback",
            "token": "",
            "team_id": names.team(),
            "api_app_id": names.app(names.own()),
            "event_id": format!("Ev{id}"),
            "event_time": Timestamp::of_time(&self.event.timestamp).seconds(),
            "event_context": format!("EC{id}"),
            "context_team_id": names.team(),
            "context_enterprise_id": null,
            "is_ext_shared_channel": false,
            "authorizations": [{
                "enterprise_id": null,
                "team_id": names.team(),
                "user_id": names.user(names.own()),
                "is_bot": true,
                "is_enterprise_install": false,
            }],
        });
        payload["event"] = event;
        payload
    }

    pub(super) fn ts(&self) -> String {
        Timestamp::of_time(&self.event.timestamp).to_string()
    }

    /// A conversation that the bot may not read appears as its private one with that person, where it can answer.
    pub(super) fn channel_id(&self) -> String {
        self.names
            .conversation(Conversation::of(self.event).unwrap_or(Conversation::Person(&self.event.user)))
    }

    fn channel_type(&self) -> &'static str {
        match self.event.channel.as_ref().and_then(|name| self.names.channel(name)) {
            Some(channel) if channel.group => "mpim",
            Some(channel) if channel.private => "group",
            Some(_) => "channel",
            None => "im",
        }
    }

    pub(super) fn message(&self, about: &PresentMessage) -> Value {
        self.shape(about, self.event.thread.as_ref(), self.event.blocks.as_deref())
    }

    fn shape(&self, message: &PresentMessage, root: Option<&ThreadRoot>, source: Option<&str>) -> Value {
        let source = source.map(Source::parse);
        let around = Surroundings {
            conversation: &self.channel_id(),
            thread: root.map(|root| (root.link.as_str(), root.user.as_str())),
            source: source.as_ref(),
        };
        shapes::message(message, around, self.names, self.root)
    }

    fn in_conversation(&self, mut event: Value) -> Value {
        event["channel"] = self.channel_id().into();
        event["channel_type"] = self.channel_type().into();
        event
    }

    fn posted(&self, about: &PresentMessage, is_subscribed: bool) -> Value {
        let mut event = self.in_conversation(self.message(about));
        if let Some(ThreadRoot { message: Some(root), blocks, .. }) = &self.event.thread {
            event["root"] = self.shape(root, None, blocks.as_deref());
        }
        if !is_subscribed {
            return event;
        }
        if self.event.hook {
            event["subtype"] = "bot_message".into();
            event["username"] = about.user.as_str().into();
        }
        // Many apps skip what is `edited`, and would miss a question whose typo was corrected while they were away.
        if let (Kind::Message, Some(keys)) = (self.event.service, event.as_object_mut()) {
            keys.remove("edited");
        }
        event
    }

    /// In Slack, files give a mention no subtype, and many apps skip whatever has one.
    fn mention(&self, about: &PresentMessage) -> Value {
        let mut event = self.posted(about, true);
        if event["subtype"] == "file_share"
            && let Some(keys) = event.as_object_mut()
        {
            keys.remove("subtype");
        }
        event
    }

    /// A line that Slack itself writes into a channel.
    fn notice(&self, subtype: &str, words: &str) -> Value {
        let user = self.names.user(&self.event.user);
        let notice = json!({ "subtype": subtype, "ts": self.ts(), "text": format!("<@{user}> {words}"), "user": user });
        self.with_inviter(self.in_conversation(notice))
    }

    fn topic(&self) -> Value {
        let topic = self.event.text.as_deref().unwrap_or_default();
        let escaped = typed::subject(&papo_slack::encode(topic), self.names);
        let words = if topic.is_empty() { "cleared the channel topic" } else { "set the channel topic: " };
        let mut event = self.notice("channel_topic", &format!("{words}{escaped}"));
        event["topic"] = typed::subject(topic, self.names).into();
        event
    }

    fn shared(&self, file: FileId, user: &str) -> Value {
        json!({ "file_id": file, "file": { "id": file }, "user_id": user, "channel_id": self.channel_id() })
    }

    fn private_conversation(&self) -> Value {
        let user = self.event.with.as_ref().map(|other| self.names.user(other));
        json!({ "user": user, "channel": { "id": self.channel_id(), "user": user, "is_im": true } })
    }

    fn pin(&self, about: &PresentMessage, user: &str) -> Value {
        let channel = self.channel_id();
        let time = Timestamp::of_time(&self.event.timestamp).seconds();
        let mut message = self.message(about);
        message["permalink"] = format!("{}#/m/{}", self.root, about.link).into();
        json!({
            "user": user,
            "channel_id": channel,
            "item": { "type": "message", "channel": channel, "created": time, "created_by": user, "message": message },
            "item_user": self.names.user(&about.user),
            "pinned_info": { "channel": channel, "pinned_by": user, "pinned_ts": time },
        })
    }

    /// The earlier text is erased, so `previous_message` has an empty one.
    fn change(&self, subtype: &str, about: &PresentMessage) -> Value {
        let erased = PresentMessage {
            link: about.link.clone(),
            user: about.user.clone(),
            bot: about.bot,
            message: Some(String::new()),
            ..PresentMessage::default()
        };
        self.in_conversation(json!({
            "subtype": subtype,
            "hidden": true,
            "ts": self.ts(),
            "previous_message": self.shape(&erased, self.event.thread.as_ref(), None),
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

    fn reaction(&self, about: &PresentMessage) -> Value {
        json!({
            "user": self.names.user(&self.event.user),
            "reaction": self.event.emoji.as_deref().map(shapes::emoji_name),
            "item_user": self.names.user(&about.user),
            "item": { "type": "message", "channel": self.channel_id(), "ts": Timestamp::text_of_link(&about.link) },
        })
    }

    fn membership(&self) -> Value {
        self.with_inviter(json!({
            "user": self.names.user(&self.event.user),
            "channel": self.channel_id(),
            "channel_type": if self.channel_type() == "channel" { "C" } else { "G" },
            "team": self.names.team(),
        }))
    }

    fn with_inviter(&self, mut event: Value) -> Value {
        if let Some(inviter) = &self.event.by {
            event["inviter"] = self.names.user(inviter).into();
        }
        event
    }
}
