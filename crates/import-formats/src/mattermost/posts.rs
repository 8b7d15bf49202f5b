//! A post, and the replies inside it.

use papo_slack::history::{self, MARKDOWN_BYTES};
use serde_json::Value;

use super::{Reader, channel_key, markdown, name};
use crate::builder::{CONTROLS, EDITED, NO_AUDIENCE, NOTICES, TIMELESS, UNFORMATTED, append};
use crate::json::{self, is_set, items, string};
use crate::text::{clean, first_label, slot};
use crate::timeline::{Draft, Root};
use crate::{Audience, ConversationId, Error};

/// The replies are parsed one at a time.
const KEYS: &[&str] = &[
    "team",
    "channel",
    "user",
    "type",
    "message",
    "props",
    "create_at",
    "edit_at",
    "delete_at",
    "reactions",
    "attachments",
    "is_pinned",
    "flagged_by",
    "channel_members",
];

struct Thread<'a> {
    conversation: Option<ConversationId>,
    team: String,
    place: &'a str,
}

impl Reader<'_, '_> {
    pub(super) fn thread(&mut self, kind: &str, record: &str, place: &str) -> Result<(), Error> {
        let Some(post) = json::object(record, Some(KEYS), place, &mut self.to.notes) else {
            self.has_strays = true;
            return Ok(());
        };
        let team = name(&post["team"]);
        let conversation = match kind {
            "post" => self.to.conversations.get(&channel_key(&team, &name(&post["channel"]))).copied(),
            _ => self.direct(&post["channel_members"]),
        };
        if conversation.is_none() {
            self.has_strays = true;
            let what =
                "threads that are left out, because the export does not list their channel or its members";
            let channel = channel_key(&team, &name(&post["channel"]));
            self.to.notes.warnings.add(what, if kind == "post" { &channel } else { place });
        }
        let thread = Thread { conversation, team, place };
        let replies = json::member(record, "replies").filter(|it| !matches!(*it, "null" | "[]"));
        let before = self.to.results();
        let root = self.post(&thread, post, Draft { has_replies: replies.is_some(), ..Draft::default() })?;
        self.to.require_result(before, place)?;
        let Some(replies) = replies else { return Ok(()) };
        let is_list = json::each_item(replies.as_bytes(), place, |reply| {
            let before = self.to.results();
            if let Some(reply) =
                json::object(&String::from_utf8_lossy(reply), Some(KEYS), place, &mut self.to.notes)
                && self.post(&thread, reply, Draft { root, ..Draft::default() })?.is_some()
                && root.is_none()
            {
                self.to
                    .notes
                    .changed
                    .add("replies to something that is left out, which are messages here", place);
            }
            self.to.require_result(before, place)
        })?;
        if !is_list {
            self.to.notes.left_out.add(json::ODD, place);
        }
        Ok(())
    }

    /// Returns where and when a message was written, and counts any other post.
    fn admit(&mut self, thread: &Thread<'_>, post: &Value) -> Option<(ConversationId, u64)> {
        let kind = string(&post["type"]);
        let (what, example) = match (thread.conversation, self.to.micros(&post["create_at"])) {
            _ if kind.starts_with("system_") => (NOTICES, &*kind),
            _ if is_set(&post["delete_at"]) => ("messages that were deleted in Mattermost", thread.place),
            (None, _) => (NO_AUDIENCE, thread.place),
            (_, None) => (TIMELESS, thread.place),
            (conversation, micros) => return conversation.zip(micros),
        };
        self.to.skip(thread.conversation, what, example);
        None
    }

    fn post(
        &mut self,
        thread: &Thread<'_>,
        mut post: Value,
        mut draft: Draft,
    ) -> Result<Option<Root>, Error> {
        let Some((here, mut micros)) = self.admit(thread, &post) else { return Ok(None) };
        let place = thread.place;
        if let Some(root) = draft.root.filter(|root| root.micros > micros) {
            self.to
                .notes
                .changed
                .add("replies that were older than their thread, and now have its time", place);
            micros = root.micros;
        }
        if clean(&mut post) {
            self.to.notes.changed.add(CONTROLS, place);
        }
        if is_set(&post["edit_at"]) {
            self.to.notes.changed.add(EDITED, "");
        }
        self.to.note_unused(&post, &[("flagged_by", "saved messages")]);
        draft.author = self.to.person(&name(&post["user"]));
        draft.is_pinned = is_set(&post["is_pinned"]);
        draft.text = history::printable(&string(&post["message"]));
        append(&mut draft.text, &history::printable(&string(&post["props"]["card"])));
        if let Some(attachments) = post.get_mut("props").and_then(|props| props.get_mut("attachments")) {
            let shown = history::mattermost(attachments.take());
            self.to.note_losses(&shown, place);
            append(&mut draft.text, &shown.text);
            draft.color = shown.color;
        }
        if draft.text.len() < MARKDOWN_BYTES {
            draft.text = markdown::convert(draft.text, |sign, name| self.mention(thread, sign, name));
        } else {
            self.to.notes.changed.add(UNFORMATTED, place);
        }
        draft.alias = first_label([&post["props"]["override_username"]]);
        for reaction in items(&post["reactions"]) {
            let emoji = string(&reaction["emoji_name"]);
            self.to.react(
                &mut draft,
                &name(&reaction["user"]).into(),
                &markdown::toned(&emoji).unwrap_or(&emoji).into(),
                place,
            );
        }
        for file in items(&post["attachments"]) {
            draft.files.push(self.file(file.get("path").unwrap_or(file))?);
        }
        self.to.message(here, micros, draft, place).map(Some)
    }

    fn mention(&self, thread: &Thread<'_>, sign: char, name: &str) -> Option<String> {
        if sign == '@' {
            let person = self.to.people.get(name).filter(|id| self.to.contents.people[**id].is_listed)?;
            return Some(format!("@{}", slot('@', *person)));
        }
        // A private conversation is in no team.
        let only_team = self.teams.keys().next().filter(|_| thread.team.is_empty() && self.teams.len() == 1);
        let id = *self.to.conversations.get(&channel_key(only_team.unwrap_or(&thread.team), name))?;
        let channel = &self.to.contents.conversations[id];
        // The title behind a made-up id is only for those who could read the channel.
        let is_known = channel.audience == Audience::Public
            || thread.conversation == Some(id)
            || channel.name.ends_with(name);
        is_known.then(|| format!("#{}", slot('#', id)))
    }
}
