//! Writes the message of a call as the one or more messages that it needs, each with what goes beside it.

use std::collections::HashMap;

use papo_client::operation::SetControls;
use papo_client::query::{LookedUp, LookupReply};
use papo_client::{Expectation, Failure, Reason, Refusal};
use papo_core::chat::FileId;
use papo_core::log::Index;
use papo_markup::OMISSION;
use papo_slack::{BadMetadata, LongMessage, Part, Source};
use serde_json::{Value, json};

use super::call::{Call, Caller};
use super::error::Error;
use super::ids::Timestamp;
use super::sources;
use crate::routes::posting::{Additions, Controls};
use crate::routes::refused::Refused;

/// How often a message is read and rewritten, while others rewrite it too.
pub(super) const ATTEMPTS: usize = 5;

/// The parts of a message as they are now.
pub(super) struct StoredParts {
    /// At least one.
    pub(super) parts: Vec<LookedUp>,
    sources: HashMap<Index, String>,
}

impl StoredParts {
    /// `target` may be any of the parts.
    pub(super) async fn read(caller: &Caller, target: Index) -> Result<Self, Refused> {
        let mut found = sources::read(caller, vec![target]).await?;
        let mut targets = found.first().map_or_else(|| vec![target], |message| message.parts.clone());
        if targets.len() > 1 {
            found = sources::read(caller, targets.clone()).await?;
        }
        let mut parts = Vec::new();
        while !targets.is_empty() {
            let reply: LookupReply = caller.ask_for("lookup", json!({ "targets": targets })).await?;
            parts.extend(reply.messages);
            targets = reply.rest;
        }
        if parts.is_empty() {
            return Err(Failure::new(None, Refusal::NoSuchMessage.into()).into());
        }
        let sources = found.into_iter().filter_map(|message| Some((message.index, message.source?)));
        Ok(Self { parts, sources: sources.collect() })
    }

    pub(super) fn first(&self) -> &LookedUp {
        &self.parts[0]
    }

    pub(super) fn source(&self) -> Source {
        self.sources.get(&self.first().message.index).map(|json| Source::parse(json)).unwrap_or_default()
    }

    pub(super) fn text(&self) -> String {
        let texts: Vec<_> = self.parts.iter().filter_map(|part| part.message.message.as_deref()).collect();
        texts.join("\n\n")
    }

    /// Deletes the parts from this position on. The last goes first, so that a retry finds the rest.
    pub(super) async fn delete_from(&self, call: &Call<'_>, position: usize) -> Result<(), Refused> {
        for (number, part) in self.parts.iter().enumerate().skip(position).rev() {
            match call.write("delete", json!({ "target": part.message.index }), number).await {
                Err(refused) if number == 0 || !is(&refused, Refusal::NoSuchMessage) => return Err(refused),
                _ => {}
            }
        }
        Ok(())
    }
}

pub(super) fn is(refused: &Refused, refusal: Refusal) -> bool {
    refused.failure.reason == refusal.into()
}

/// Why a message is written.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    Post,
    Update,
    Stream,
}

pub(super) struct Writer<'a> {
    call: &'a Call<'a>,
    purpose: Purpose,
    /// Whether the chat stores layouts, and which messages are parts of one text.
    pub(super) has_layouts: bool,
    /// The index and the `ts` of the first part, once it is stored.
    pub(super) first: Option<(Index, String)>,
    /// The file that has all of a text that is too long. It goes with the last part.
    pub(super) whole_text: Option<FileId>,
    /// Each attempt after a refusal needs request ids of its own.
    pub(super) attempt: usize,
    warnings: Vec<&'static str>,
}

impl<'a> Writer<'a> {
    pub(super) async fn new(call: &'a Call<'a>, purpose: Purpose) -> Result<Self, Error> {
        let has_layouts = sources::are_stored(call).await?;
        let mut writer = Self {
            call,
            purpose,
            has_layouts,
            first: None,
            whole_text: None,
            attempt: 0,
            warnings: Vec::new(),
        };
        match call.arguments.bad_metadata.filter(|_| call.has_slack_ids) {
            Some(BadMetadata::TooLarge) => writer.warn("metadata_too_large"),
            Some(BadMetadata::Format) => writer.warn("invalid_metadata_format"),
            Some(BadMetadata::Schema) => writer.warn("invalid_metadata_schema"),
            None => {}
        }
        if writer.message().is_some_and(|message| message.is_cut) {
            writer.warn("message_truncated");
        }
        Ok(writer)
    }

    const fn message(&self) -> Option<&'a LongMessage> {
        self.call.arguments.message.as_ref()
    }

    pub(super) fn parts(&self) -> &'a [Part] {
        self.message().map_or(&[], |message| &message.parts)
    }

    pub(super) fn color(&self) -> Option<&'a str> {
        self.message()?.color.as_deref()
    }

    pub(super) fn warn(&mut self, warning: &'static str) {
        if !self.warnings.contains(&warning) {
            self.warnings.push(warning);
        }
    }

    /// A plain token gets no such warning, as from earlier releases.
    pub(super) fn warn_of_loss(&mut self, has_elements: bool) {
        if self.call.has_slack_ids {
            self.warn(if has_elements { "controls_left_out" } else { "blocks_not_kept" });
        }
    }

    pub(super) fn with_warnings(&self, mut answer: Value) -> Value {
        if !self.warnings.is_empty() {
            answer["warning"] = self.warnings.join(",").into();
            answer["response_metadata"] = json!({ "warnings": self.warnings });
        }
        answer
    }

    /// The write for what goes beside a part, if anything does. For a plain token, that is only what people can press.
    pub(super) fn beside(&mut self, number: usize) -> Option<SetControls> {
        let message = self.message()?;
        let part = &message.parts[number];
        if !self.call.has_slack_ids && !part.has_elements() {
            return None;
        }
        let first = self.first.as_ref().filter(|_| number > 0 && self.has_layouts);
        let (mut write, is_whole) = if self.has_layouts {
            message.beside(part, first.map(|(_, ts)| ts.as_str()))
        } else {
            (message.beside_without_layout(part), true)
        };
        write.continues = first.map(|(index, _)| *index);
        let is_cut = part.interactive.as_ref().is_some_and(|interactive| interactive.is_cut);
        if part.has_failed_layout || is_cut && write.parsed_layout().is_none() {
            self.warn_of_loss(true);
        }
        if !is_whole {
            self.warn_of_loss(false);
        }
        (write.controls.is_some() || write.layout.is_some()).then_some(write)
    }

    /// Posts a part where `keys` say. `after` is the part before it.
    pub(super) async fn post(
        &mut self,
        mut keys: Value,
        number: usize,
        after: Option<Index>,
    ) -> Result<Value, Refused> {
        let service = if keys["channel"].is_null() { "message" } else { "publish" };
        keys["message"] = self.parts().get(number).map(|part| part.text.as_str()).into();
        keys["color"] = self.color().into();
        if let Some(file) = self.whole_text.filter(|_| number + 1 == self.parts().len()) {
            keys["files"] = json!([file.to_string()]);
        }
        let mut additions = Additions {
            no_preview: number > 0 || !self.call.arguments.unfurls_links,
            ..Additions::default()
        };
        additions.writing.after = after;
        let mut beside = self.beside(number);
        // A backup has no extras, so it learns from this write that the parts belong together.
        if let Some((first, _)) = self.first.as_ref().filter(|_| self.has_layouts) {
            beside.get_or_insert_with(|| SetControls::new(0, &[])).continues = Some(*first);
        }
        self.send(service, keys, number, beside, additions).await
    }

    /// Posts the parts from this position on, after the message `last`.
    pub(super) async fn post_from(
        &mut self,
        keys: &Value,
        position: usize,
        mut last: Index,
    ) -> Result<(), Refused> {
        for number in position..self.parts().len() {
            last = index_of(&self.post(keys.clone(), number, Some(last)).await?);
        }
        Ok(())
    }

    /// Changes what differs. It is refused with `text_changed` if another writer has got in its way.
    pub(super) async fn rewrite(&mut self, stored: &StoredParts) -> Result<(), Refused> {
        let LookedUp { message: first, channel, with, .. } = stored.first();
        self.first = Some((first.index, Timestamp::text_of_link(&first.link)));
        let count = self.parts().len();
        for number in 0..count.min(stored.parts.len()) {
            self.edit(stored, number).await?;
        }
        let keys = json!({ "channel": channel, "dst": with, "reply_to": first.reply_to, "also_to_channel": first.also_to_channel });
        let last = stored.parts.last().map_or(first.index, |part| part.message.index);
        self.post_from(&keys, stored.parts.len(), last).await?;
        stored.delete_from(self.call, count.max(1)).await
    }

    async fn edit(&mut self, stored: &StoredParts, number: usize) -> Result<(), Refused> {
        let arguments = &self.call.arguments;
        let LookedUp { message: old, revision, .. } = &stored.parts[number];
        let text = match (self.parts(), &old.message) {
            // Attachments with nothing but a colour leave the text as it is.
            ([only], Some(old)) if only.text == OMISSION => old.clone(),
            (parts, _) => parts[number].text.clone(),
        };
        // An empty colour removes the bar, and none keeps it.
        let color = self.color().or_else(|| arguments.has_attachments.then_some(""));
        let old_color = old.color.map(|color| color.to_string()).unwrap_or_default();
        let is_same = old.message.as_ref() == Some(&text) && color.is_none_or(|color| color == old_color);
        // Slack's updates have no `unfurl_links`, so a bot that has declined previews in its post does not repeat that.
        let mut additions =
            Additions { no_preview: number > 0 || !arguments.is_set("unfurl_links"), ..Additions::default() };
        let beside = self.beside(number);
        let has_same_source = stored.sources.get(&old.index).map(String::as_str)
            == beside.as_ref().and_then(SetControls::source);
        let is_last = number + 1 == stored.parts.len();
        // The last part is always written. That checks the author's right, and stops a slower writer of a stream.
        if is_same && has_same_source && !is_last {
            return Ok(());
        }
        // New metadata alone must not mark a text as edited, but bots must hear of other controls.
        let has_new_controls = !has_same_source && self.parts()[number].has_elements();
        let needs_edit = !is_same
            || has_new_controls
            || !additions.no_preview
            || is_last && self.purpose == Purpose::Stream;
        let mut expectation = Expectation::default();
        expectation.revision = Some(*revision);
        if let Some(mut write) = beside.clone().filter(|_| !needs_edit && old.bot) {
            write.target = old.index;
            additions.expect = self.has_layouts.then(|| Box::new(expectation));
            return self.call.send("controls", json!(write), additions).await.map(drop);
        }
        if self.purpose == Purpose::Stream {
            additions.expect = Some(Box::new(expectation));
            additions.writing.is_streamed = true;
        }
        let keys = json!({ "target": old.index, "message": text, "color": color });
        self.send("edit", keys, number, beside, additions).await.map(drop)
    }

    /// The request id of a write for one part.
    pub(super) fn request_id(&self, service: &str, number: usize) -> Result<Option<String>, Refused> {
        let name = if number == 0 { service.to_owned() } else { format!("{service} of part {number}") };
        self.call.request_id(&name, self.attempt)
    }

    async fn send(
        &mut self,
        service: &str,
        mut keys: Value,
        number: usize,
        beside: Option<SetControls>,
        mut additions: Additions,
    ) -> Result<Value, Refused> {
        keys["request_id"] = self.request_id(service, number)?.into();
        // The retry of an update edits a part that its first attempt has posted.
        let name = if number > 0 && service == "edit" { "new controls" } else { "controls" };
        let request_id = self.request_id(name, number)?;
        let has_layout = beside.as_ref().is_some_and(|write| write.layout.is_some());
        additions.writing.layout_follows = has_layout;
        additions.controls = beside.map(|operation| Controls { operation, request_id });
        let sent = self.call.send(service, keys, additions).await?;
        if let Some(refused) = sent.controls_failure.map(Refused::from) {
            // The old layout would stay, and an update can be repeated. After a post, Slack's clients would post the message again.
            let is_overtaken = is(&refused, Refusal::NoSuchMessage);
            if service == "edit" && has_layout && !is_overtaken && !is(&refused, Refusal::NotABot) {
                return Err(refused);
            }
            let has_elements = self.parts()[number].has_elements();
            if has_elements || has_layout && !matches!(refused.failure.reason, Reason::Refused(_)) {
                self.warn_of_loss(has_elements);
            }
        }
        Ok(papo_wire::json::reply(&sent.reply))
    }
}

pub(super) fn index_of(message: &Value) -> Index {
    message["index"].as_u64().unwrap_or_default()
}
