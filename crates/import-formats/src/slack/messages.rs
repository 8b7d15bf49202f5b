//! One record of a day.

use std::collections::BTreeMap;

use papo_slack::history;
use serde_json::{Value, json};

use super::{Reader, papo};
use crate::builder::{CONTROLS, EDITED, NOTICES, TIMELESS, append};
use crate::error::LISTED;
use crate::json::{self, is_set, items, string};
use crate::text::{clean, first_label, label, slot};
use crate::timeline::{Draft, Root};
use crate::{Audience, ConversationId, Emptiness, Error};

const KEYS: &[&str] = &[
    "type",
    "user",
    "text",
    "ts",
    "blocks",
    "subtype",
    "thread_ts",
    "reactions",
    "attachments",
    "files",
    "file",
    "bot_id",
    "username",
    "comment",
    "edited",
    "mrkdwn",
    "pinned_to",
    "is_starred",
    "papo",
];
/// How the subtypes of notices begin.
const NOTICE_PREFIXES: [&str; 9] = [
    "channel_",
    "group_",
    "pinned_",
    "unpinned_",
    "reminder_",
    "bot_",
    "app_conversation_",
    "joiner_",
    "tabbed_canvas_",
];

impl Reader<'_, '_> {
    pub(super) fn message(&mut self, here: ConversationId, record: &[u8], place: &str) -> Result<(), Error> {
        let record = json::repaired(record, place, &mut self.to.notes);
        let Some(mut message) = json::object(&record, Some(KEYS), place, &mut self.to.notes) else {
            self.to.contents.conversations[here].suspect(Emptiness::Unreadable);
            return Ok(());
        };
        let Some(micros) = self.admit(here, &message, place) else { return Ok(()) };
        if clean(&mut message) {
            self.to.notes.changed.add(CONTROLS, place);
        }
        if is_set(&message["edited"]) {
            self.to.notes.changed.add(EDITED, "");
        }
        self.to.note_unused(&message, &[("is_starred", "saved messages")]);
        let thread = message.get("thread_ts").unwrap_or(&message["papo"]["thread_ts"]);
        let root = self.to.micros(thread).filter(|root| *root <= micros);
        if root.is_none() && is_set(thread) {
            self.to
                .notes
                .changed
                .add("replies whose thread has no valid time, which are messages here", place);
        }
        let root = root.filter(|root| *root < micros).map(|micros| Root { micros, ..Root::default() });
        let mut draft = Draft {
            author: self.author(&message, &record),
            root,
            also_to_channel: root.is_some() && string(&message["subtype"]).ends_with("_broadcast"),
            is_pinned: self.is_pinned(here, &message, "ts"),
            ..Draft::default()
        };
        papo::complete(&mut draft, &mut message);
        self.show(here, &mut draft, &mut message, place);
        self.reactions(&mut draft, &message, place);
        self.reactions(&mut draft, &message["comment"], place);
        // A comment repeats the file that it is about.
        if message["subtype"] != "file_comment" {
            for file in items(&message["files"]).iter().chain(items(&message["file"])) {
                self.attach(&mut draft, file, place)?;
                self.reactions(&mut draft, file, place);
                draft.is_pinned |= self.is_pinned(here, file, "id");
            }
        }
        // In an old upload, `username` is a mention of its author.
        draft.alias = first_label([&message["username"]]).filter(|name| !name.starts_with("<@"));
        self.to.message(here, micros, draft, place).map(drop)
    }

    /// Returns the time of a message, and counts any other record.
    fn admit(&mut self, here: ConversationId, record: &Value, place: &str) -> Option<u64> {
        let (kind, subtype) = (string(&record["type"]), string(&record["subtype"]));
        let is_notice = subtype != "bot_message" && NOTICE_PREFIXES.iter().any(|it| subtype.starts_with(it));
        if is_notice && subtype.starts_with("bot_") {
            self.bot_names
                .extend(named_bot(&string(&record["text"])).filter(|_| self.bot_names.len() < LISTED));
        }
        let (what, example) = match (&*kind, &*subtype, self.to.micros(&record["ts"])) {
            _ if is_notice => (NOTICES, &*subtype),
            (_, "message_changed" | "message_deleted" | "message_replied", _) => {
                ("records of earlier versions and of deleted messages", place)
            }
            (.., None) => (TIMELESS, place),
            ("message" | "", _, micros) => return micros,
            _ => ("records that are no messages", place),
        };
        self.to.skip(Some(here), what, example);
        None
    }

    /// Takes the content out of a message.
    fn show(&mut self, here: ConversationId, draft: &mut Draft, message: &mut Value, place: &str) {
        let keys = history::CONTENT.into_iter().chain(["mrkdwn"]);
        let mut content: Value = keys.filter_map(|key| Some((key, message.get_mut(key)?.take()))).collect();
        let comment = message.get("comment").unwrap_or(&message["file"]["initial_comment"]);
        if let Some(comment) = comment["comment"].as_str().filter(|it| !string(&content["text"]).contains(it))
        {
            let mut text = string(&content["text"]).into_owned();
            append(&mut text, comment);
            content["text"] = text.into();
        }
        for attachment in content.get_mut("attachments").and_then(Value::as_array_mut).into_iter().flatten() {
            if self.is_private_preview(here, attachment) {
                self.to.notes.left_out.add("previews of links to private messages elsewhere", place);
                *attachment = json!({ "title_link": attachment["from_url"] });
            }
            self.to.note_unused(attachment, &[("files", "files inside forwarded messages")]);
        }
        // A mention stands in `text` and in `blocks`, but counts once.
        let mut names = BTreeMap::new();
        let shown = history::slack(content, &mut |sign, id, label| {
            let name =
                || self.mentioned(here, sign, id, label).map_or_else(|words| words, |it| slot(sign, it));
            names.entry((sign, id.to_owned(), label.to_owned())).or_insert_with(name).clone()
        });
        self.to.note_losses(&shown, place);
        draft.text = shown.text;
        draft.color = draft.color.take().or(shown.color);
        if message["subtype"] == "huddle_thread" {
            self.to.notes.changed.add("huddles, of which only a mark and the thread remain", place);
            draft.text = format!("🎧 {}", if draft.text.is_empty() { "Huddle" } else { &draft.text });
        }
    }

    /// Unless somebody has forwarded the message, the export does not say who could see its preview.
    fn is_private_preview(&self, here: ConversationId, attachment: &Value) -> bool {
        let source = self.to.conversations.get(&*string(&attachment["channel_id"]));
        let is_open = |id: &ConversationId| {
            *id == here || self.to.contents.conversations[*id].audience == Audience::Public
        };
        is_set(&attachment["is_msg_unfurl"])
            && !is_set(&attachment["is_share"])
            && !source.is_some_and(is_open)
    }

    fn is_pinned(&self, here: ConversationId, record: &Value, id: &str) -> bool {
        items(&record["pinned_to"]).iter().any(|it| *it == self.to.contents.conversations[here].key)
            || self.pins.get(&here).is_some_and(|pins| pins.contains(&*string(&record[id])))
    }

    fn reactions(&mut self, draft: &mut Draft, record: &Value, place: &str) {
        for reaction in items(&record["reactions"]) {
            let users = items(&reaction["users"]);
            users.iter().for_each(|user| self.to.react(draft, user, &reaction["name"], place));
            if reaction["count"].as_u64().unwrap_or(1) > users.len() as u64 {
                self.to
                    .notes
                    .left_out
                    .add("emoji with further reactions whose people the export does not list", place);
            }
        }
    }
}

/// The id and the name in a notice's `<https://…/services/ID|NAME>`.
fn named_bot(notice: &str) -> Option<(String, String)> {
    let (id, name) = notice.split_once("/services/")?.1.split_once('>')?.0.split_once('|')?;
    Some((label(id), label(name)))
}
