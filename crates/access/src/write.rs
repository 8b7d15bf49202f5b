//! Builds the write that the core orders, and checks it against the entry that it refers to.

use papo_chat::operation::{Rule, WithRule};
use papo_chat::{ChatState, apps, preferences, records};
use papo_protocol::log::{Entry, Index, MessageExtras, Payload, RequestId, Salt, WriteRequest};
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{Operation, Refusal};

use crate::{IsOnline, Moment, Received, Step, find_mentions};

impl Received {
    /// The step of a write for which a proven author is enough.
    pub(crate) fn ordinary_step(&self, chat: &ChatState) -> Step {
        self.rule().and_then(|rule| rule.entry_to_authorize(chat)).map_or(Step::Order, Step::LookUp)
    }

    /// The writes that leave the fast path without a check in this crate. They need a state that is up to date, or the servidor has
    /// limits of its own for them.
    pub(crate) fn checked_elsewhere(&mut self, chat: &ChatState, _: &Moment) -> Result<Option<Step>, Reason> {
        let is_listed = matches!(
            self.body,
            Body::Write(
                Operation::SetAdmission(_)
                    | Operation::EndSessions(_)
                    | Operation::Interact(_)
                    | Operation::StartUpload(_)
                    | Operation::UploadChunk(_)
                    | Operation::CancelUpload(_)
                    | Operation::AttachFile(_)
            )
        );
        Ok(is_listed.then(|| self.ordinary_step(chat)))
    }

    /// Returns the write to order, or `None` for a request that only reads.
    pub fn write_request(
        &mut self,
        chat: &ChatState,
        fallback: &RequestId,
        salt: Salt,
        is_online: IsOnline<'_>,
    ) -> Option<WriteRequest> {
        let request_id = self.id(fallback);
        self.draw_token(chat, &request_id, salt);
        self.note_own_tokens(chat);
        if let Body::Write(operation) = &mut self.request.body {
            if let Some(extensions) = operation.extensions_mut() {
                extensions.bot =
                    self.request.authenticated_user.is_some_and(|user| chat.accounts.is_bot(user));
            }
            find_mentions(chat, self.request.author.as_ref(), operation, is_online);
            operation.handler_mut().use_random(salt);
            operation.rule_mut().use_state(chat);
            operation.rule_mut().use_author(chat, self.request.authenticated_user.unwrap_or(0));
        }
        let mut extras = MessageExtras {
            no_preview: self.extras.no_preview,
            keeps_tokens: self.extras.keep_tokens && chat.cluster.rules().ends_own_tokens(),
            writing: self.extras.writing,
            chat: self.extras.chat,
            call: self.extras.call && self.body.operation().and_then(Operation::text).is_some(),
            ..MessageExtras::default()
        };
        if let Body::Write(operation) = &self.body {
            extras.keywords = preferences::match_keywords(chat, operation, self.replaced_text.as_deref());
            let is_repeat = apps::repeats_text(chat, operation, self.authenticated_user.unwrap_or(0));
            extras.unchanged_at = self.unchanged_at.or(is_repeat.then_some(chat.last_applied()));
        }
        let payload = match (self.body.payload()?, self.extras.expect) {
            (Payload::Chat(operation), Some(expectation)) => Payload::checked(operation, extras, expectation),
            (Payload::Chat(operation), None) => Payload::message(operation, extras),
            (payload, _) => payload,
        };
        let (author, authenticated_user) = (self.author.clone(), self.authenticated_user);
        Some(WriteRequest { author, authenticated_user, request_id, payload, lamport: self.clock, salt })
    }

    /// Checks whether the write may be ordered, given the entry that it refers to.
    ///
    /// # Errors
    /// Returns why the write is refused.
    pub fn authorize(&mut self, chat: &ChatState, entry: Option<&Entry>) -> Result<(), Refusal> {
        let author = self.author();
        let Self { request: Request { body: Body::Write(operation), extras, .. }, replaced_text, .. } = self
        else {
            return Ok(());
        };
        let target = operation.rule().entry_to_authorize(chat);
        // A bot may replace a view while that is being looked up.
        let is_in_view = matches!(operation, Operation::Interact(request) if request.view.is_some());
        let missing = if is_in_view { Refusal::ViewChanged } else { Refusal::NoSuchMessage };
        let entry = entry.filter(|entry| Some(entry.index) == target).ok_or(missing)?;
        let record = records::target(chat, entry).ok_or(Refusal::NoSuchMessage)?;
        if let Some(expectation) = &mut extras.expect {
            expectation.settle_link(&record)?;
        }
        operation.rule_mut().authorize(chat, &author, &record)?;
        extras.no_preview |= chat.previews.keeps_link_without_preview(operation, &record);
        if let Operation::EditMessage(edit) = operation {
            self.unchanged_at = edit.repeats(&record).then_some(self.looked_up_at);
            *replaced_text = record.text().map(str::to_owned);
        }
        crate::mentions::recall_mentions(operation, &record);
        crate::mentions::recall_former_handles(chat, &author, operation, entry);
        crate::mentions::require_named(chat, &author, operation, &record)
    }

    pub(crate) fn target_entry(&self) -> Option<Index> {
        self.rule()?.target_entry()
    }

    pub(crate) fn rule(&self) -> Option<&dyn Rule> {
        match &self.body {
            Body::Write(operation) => Some(operation.rule()),
            _ => None,
        }
    }
}
