//! Writes the message of a call as the one or more messages that it needs, each with what goes beside it.

use std::collections::HashMap;

use papo_client::operation::{
    Color, ColorChange, DeleteMessage, EditMessage, Extensions, SendMessage, SendToChannel, SetControls,
};
use papo_client::query::{LookedUp, Lookup};
use papo_client::{Expectation, Failure, Operation, Reason, Refusal};
use papo_markup::OMISSION;
use papo_protocol::FileId;
use papo_protocol::log::{Index, NameRef};
use papo_slack::{BadMetadata, LongMessage, Part, Source};
use serde_json::{Value, json};

use super::call::{Call, Caller};
use super::ids::Timestamp;
use super::replies::Written;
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
            let reply = caller.ask(Lookup::of(targets)).await?;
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
            match call.write(DeleteMessage::new(part.message.index).into(), number).await {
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

/// Where a message goes, and with which files. It has either a `channel` or a `dst`.
#[derive(Default)]
pub(super) struct Destination {
    pub(super) channel: Option<NameRef>,
    pub(super) dst: Option<NameRef>,
    pub(super) reply_to: Option<Index>,
    pub(super) also_to_channel: bool,
    pub(super) files: Vec<FileId>,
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
    /// The index and the `ts` of the first part, once it is stored.
    pub(super) first: Option<(Index, String)>,
    /// The file that has all of a text that is too long. It goes with the last part.
    pub(super) whole_text: Option<FileId>,
    /// Each attempt after a refusal needs request ids of its own.
    pub(super) attempt: usize,
    warnings: Vec<&'static str>,
}

impl<'a> Writer<'a> {
    pub(super) fn new(call: &'a Call<'a>, purpose: Purpose) -> Self {
        let mut writer =
            Self { call, purpose, first: None, whole_text: None, attempt: 0, warnings: Vec::new() };
        match call.arguments.bad_metadata.filter(|_| call.has_slack_ids) {
            Some(BadMetadata::TooLarge) => writer.warn("metadata_too_large"),
            Some(BadMetadata::Format) => writer.warn("invalid_metadata_format"),
            Some(BadMetadata::Schema) => writer.warn("invalid_metadata_schema"),
            None => {}
        }
        if writer.message().is_some_and(|message| message.is_cut) {
            writer.warn("message_truncated");
        }
        writer
    }

    const fn message(&self) -> Option<&'a LongMessage> {
        self.call.arguments.message.as_ref()
    }

    pub(super) fn parts(&self) -> &'a [Part] {
        self.message().map_or(&[], |message| &message.parts)
    }

    pub(super) fn color(&self) -> Option<Color> {
        self.message()?.color.as_deref()?.parse().ok()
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
        let first = self.first.as_ref().filter(|_| number > 0);
        let (mut write, is_whole) = message.beside(part, first.map(|(_, ts)| ts.as_str()));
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

    /// Posts a part. `after` is the part before it.
    pub(super) async fn post(
        &mut self,
        to: &Destination,
        number: usize,
        after: Option<Index>,
    ) -> Result<Written, Refused> {
        let message = self.parts().get(number).map_or("", |part| &part.text).into();
        let whole_text = self.whole_text.filter(|_| number + 1 == self.parts().len());
        let files = whole_text.map_or_else(|| to.files.clone(), |file| vec![file]);
        let extensions = Extensions {
            reply_to: to.reply_to,
            also_to_channel: to.also_to_channel,
            color: self.color(),
            files: files.into_iter().map(Into::into).collect(),
            ..Extensions::default()
        };
        let operation = match (to.channel.clone(), to.dst.clone()) {
            (Some(channel), _) => SendToChannel { channel, message, extensions }.into(),
            (None, Some(dst)) => SendMessage { dst, message, extensions }.into(),
            (None, None) => return Err(Failure::new(None, Refusal::NoSuchChannel.into()).into()),
        };
        let mut additions = Additions {
            no_preview: number > 0 || !self.call.arguments.unfurls_links,
            ..Additions::default()
        };
        additions.writing.after = after;
        let mut beside = self.beside(number);
        // A backup has no extras, so it learns from this write that the parts belong together.
        if let Some((first, _)) = &self.first {
            beside.get_or_insert_with(|| SetControls::new(0, &[])).continues = Some(*first);
        }
        self.send(operation, number, beside, additions).await
    }

    /// Posts the parts from this position on, after the message `last`.
    pub(super) async fn post_from(
        &mut self,
        to: &Destination,
        position: usize,
        mut last: Index,
    ) -> Result<(), Refused> {
        for number in position..self.parts().len() {
            last = self.post(to, number, Some(last)).await?.index;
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
        let to = Destination {
            channel: channel.as_deref().map(Into::into),
            dst: with.as_deref().map(Into::into),
            reply_to: first.reply_to,
            also_to_channel: first.also_to_channel,
            files: Vec::new(),
        };
        let last = stored.parts.last().map_or(first.index, |part| part.message.index);
        self.post_from(&to, stored.parts.len(), last).await?;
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
        // Attachments without a colour remove the bar.
        let color = match self.color() {
            None if !arguments.has_attachments => ColorChange::Keep,
            color => ColorChange::To(color),
        };
        let is_same = old.message.as_ref() == Some(&text)
            && [ColorChange::Keep, ColorChange::To(old.color)].contains(&color);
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
        let expectation = Expectation { revision: Some(*revision), ..Expectation::default() };
        if let Some(mut write) = beside.clone().filter(|_| !needs_edit && old.bot) {
            write.target = old.index;
            additions.expect = Some(Box::new(expectation));
            return self.call.send(Operation::from(write).into(), None, additions).await.map(drop);
        }
        if self.purpose == Purpose::Stream {
            additions.expect = Some(Box::new(expectation));
            additions.writing.is_streamed = true;
        }
        let edit = EditMessage { color, ..EditMessage::new(old.index, text.into()) };
        self.send(edit.into(), number, beside, additions).await.map(drop)
    }

    /// The request id of a write for one part.
    pub(super) fn request_id(&self, service: &str, number: usize) -> Result<Option<String>, Refused> {
        let name = if number == 0 { service.to_owned() } else { format!("{service} of part {number}") };
        self.call.request_id(&name, self.attempt)
    }

    async fn send(
        &mut self,
        operation: Operation,
        number: usize,
        beside: Option<SetControls>,
        mut additions: Additions,
    ) -> Result<Written, Refused> {
        let is_edit = matches!(operation, Operation::EditMessage(_));
        let text_id = self.request_id(operation.wire_name(), number)?;
        // The retry of an update edits a part that its first attempt has posted.
        let name = if number > 0 && is_edit { "new controls" } else { "controls" };
        let request_id = self.request_id(name, number)?;
        let has_layout = beside.as_ref().is_some_and(|write| write.layout.is_some());
        additions.writing.layout_follows = has_layout;
        additions.controls = beside.map(|operation| Controls { operation, request_id });
        let sent = self.call.send(operation.into(), text_id, additions).await?;
        if let Some(refused) = sent.controls_failure.map(Refused::from) {
            // The old layout would stay, and an update can be repeated. After a post, Slack's clients would post the message again.
            let is_overtaken = is(&refused, Refusal::NoSuchMessage);
            if is_edit && has_layout && !is_overtaken && !is(&refused, Refusal::NotABot) {
                return Err(refused);
            }
            let has_elements = self.parts()[number].has_elements();
            if has_elements || has_layout && !matches!(refused.failure.reason, Reason::Refused(_)) {
                self.warn_of_loss(has_elements);
            }
        }
        sent.reply.try_into()
    }
}
