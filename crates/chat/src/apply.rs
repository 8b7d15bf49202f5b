use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::{Entry, ErasableData, Index, MessageExtras, NameKind, NameRef, Payload};
use papo_protocol::operation::{Field, Operation, Requester};
use papo_protocol::{ConversationId, Delivery, Outcome, Refusal, RequestKey, Timeline};

use super::ending::Ending;
use super::operation::ApplyContext;
use super::record::ViewUpdate;
use super::requests::dedup_table::RecordedOutcome;
use super::requests::fingerprint::ContentHash;
use super::state::ChatState;
use super::views::Change;
use crate::operation::WithRule;
use crate::query::WithQueryRule;

/// The result of applying one entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApplyResult {
    /// The entry.
    pub index: Index,
    /// The result for its author.
    pub outcome: Outcome,
    /// The earlier entry that gave the request its outcome, if this one is a retry. Then nothing changed
    /// again, and `outcome` is the remembered one.
    pub retry_of: Option<Index>,
    /// Identifies the request, by the id of its author; `None` if it has no request id.
    pub key: Option<RequestKey>,
    /// The [key](crate::replica::WriteRequest::key) under which the author waits for the answer. Like `key`,
    /// but made from the author's name if the author is not authenticated, because a new name had no id when
    /// the request arrived.
    pub waiting_key: Option<RequestKey>,
    /// What to publish now. Imported entries are history, and are not published.
    pub delivery: Option<Box<Delivery>>,
    /// What to add to the store's views; `None` if it changed nothing in the chat.
    pub view_update: Option<ViewUpdate>,
    /// Whether it was refused or is a retry, and has texts or a new name. Nothing refers to those, so nothing else would erase them.
    pub is_discarded: bool,
}

impl ApplyResult {
    /// Everything that is erased from all disks now.
    pub fn erasures(&self) -> impl Iterator<Item = ErasableData> {
        let own = [ErasableData::Text(self.index), ErasableData::ChannelName(self.index)];
        let own = own.into_iter().filter(|_| self.is_discarded);
        self.view_update.iter().flat_map(|update| &update.erases).copied().chain(own)
    }
}

impl ChatState {
    /// Applies the next entry.
    ///
    /// # Panics
    /// If it is not the next one, or needs a newer cluster version than [this build](super::CLUSTER_VERSION) supports.
    pub fn apply(&mut self, entry: &Entry) -> ApplyResult {
        assert_eq!(entry.index, self.applied.index + 1, "entries are applied one after the other");
        self.advance_time(entry);
        self.dedup_table.advance(entry.index, self.steady_time());
        if let NameRef::New(name) = &entry.author {
            self.introduce_user(entry.index, name);
        }
        self.retention.note(entry);
        let result = self.apply_unless_duplicate(entry);
        self.applied.index = entry.index;
        self.applied.lamport = entry.lamport;
        self.applied.digest = papo_protocol::digest::extend(
            self.applied.digest,
            entry,
            result.outcome,
            result.retry_of.is_some(),
        );
        result
    }

    fn apply_unless_duplicate(&mut self, entry: &Entry) -> ApplyResult {
        let author = entry.author.id(entry.index);
        let key = entry.request_id.as_ref().map(|id| RequestKey::of_user(author, id));
        let unproven = entry.request_id.as_ref().filter(|_| !entry.is_authenticated);
        let waiting_key = unproven.map(|id| RequestKey::of(self.user_names().key(author), id)).or(key);
        let result = ApplyResult {
            index: entry.index,
            outcome: Outcome::Done,
            retry_of: None,
            key,
            waiting_key,
            delivery: None,
            view_update: None,
            is_discarded: false,
        };
        if let Some(known) = key.and_then(|key| self.recall_attempt(key, entry.payload.is_imported())) {
            let RecordedOutcome { index, outcome } = known;
            return ApplyResult { outcome, retry_of: Some(index), is_discarded: has_texts(entry), ..result };
        }
        let context = self.context_of(entry);
        let operation = entry.payload.operation();
        let erases = operation.map(|operation| operation.rule().erases(self, context)).unwrap_or_default();
        let (act, newcomer) = (self.act_of(entry, context), self.newcomer(entry));
        let watched = operation.and_then(|operation| self.watch_account(operation, context, act));
        let before = self.watch_in_apps(entry, context);
        let result = match self.carry_out(entry, context) {
            Ok(()) => {
                self.audit(entry, act);
                if let Some(user) = newcomer {
                    self.add_to_directory(user, entry);
                }
                self.note_history(context.author);
                self.note_in_apps(entry, context, before);
                self.note_in_mail(entry, context);
                if let Some((operation, before)) = operation.zip(watched) {
                    self.note_in_recovery(operation, context, act, before);
                }
                // The steps of a restore must leave the chat as it was.
                if operation.is_some() {
                    self.expire_in_logins();
                }
                self.note_changed_people(entry);
                self.accepted(entry, context, erases, result)
            }
            Err(refusal) => {
                self.changes.clear();
                self.erasures.clear();
                ApplyResult { outcome: Outcome::Refused(refusal), is_discarded: has_texts(entry), ..result }
            }
        };
        if let Some(key) = key {
            let recorded = RecordedOutcome { index: entry.index, outcome: result.outcome };
            if self.rules().bounds_import_ids() && entry.payload.is_imported() {
                self.dedup_table.remember_import(key, recorded);
            } else {
                self.dedup_table.remember(key, recorded);
            }
        }
        result
    }

    /// The hash of the request that an applied entry holds.
    pub fn content_hash_of(&self, entry: &Entry) -> ContentHash {
        let mut payload = entry.payload.clone();
        if let Some(operation) = payload.operation_mut() {
            self.put_names(operation, entry.index);
        }
        self.content_hash(&mut payload)
    }

    /// The hash of a request that holds [names](ChatState::put_names), as far as it is the same for all its attempts.
    pub(crate) fn content_hash(&self, content: &mut Payload) -> ContentHash {
        let mut names_may_differ = false;
        for field in content.operation_mut().map(Operation::fields_mut).unwrap_or_default() {
            match field {
                Field::ExistingName(kind, _, NameRef::ByName(name))
                | Field::NewName(kind, _, NameRef::ByName(name)) => {
                    // The account or the channel is deleted.
                    if name.key.is_empty() {
                        return ContentHash::UNKNOWN;
                    }
                    names_may_differ |= kind == NameKind::Channel && self.has_aliases(name);
                }
                // An import names a deleted account by its id, and does so in each attempt.
                Field::ExistingName(NameKind::User, _, NameRef::ById(user))
                    if self.is_deleted_partner(*user) => {}
                // A servidor's own write may hold any id, but the hash of its entry is made of the name.
                // An entry holds 0 for a name that nobody had, and takes effect anyway if it does not need that name.
                Field::ExistingName(_, _, NameRef::ById(_)) => names_may_differ = true,
                Field::Text(_, text) if text.as_str().is_none() => return ContentHash::UNKNOWN,
                _ => {}
            }
        }
        let hash = ContentHash::of(content);
        if names_may_differ { hash.with_any_names() } else { hash }
    }

    fn carry_out(&mut self, entry: &Entry, context: ApplyContext) -> Result<(), Refusal> {
        match &entry.payload {
            Payload::Bootstrap(bootstrap) => self.bootstrap(bootstrap),
            Payload::RaiseClusterVersion(version) => self.raise_cluster_version(*version),
            Payload::AddDesiredMember { name } => self.cluster.add_desired_member(name)?,
            Payload::RemoveDesiredMember { name } => self.cluster.remove_desired_member(name)?,
            Payload::SessionKey(key) => {
                self.set_session_key(key);
                self.end(Ending::SessionKey);
            }
            Payload::Chat(operation)
            | Payload::Message { operation, .. }
            | Payload::Checked { operation, .. }
            | Payload::Imported { operation, .. } => {
                let is_deleted = self.user_names().is_deleted(context.author);
                if is_deleted || !context.is_authenticated && self.needs_proof(operation, context.author) {
                    return Err(Refusal::NotAuthenticated);
                }
                if !context.is_imported && self.is_overtaken_by_recovery(entry, operation) {
                    return Err(Refusal::NotAuthenticated);
                }
                if context.is_imported && self.is_handle(context.author) {
                    return Err(Refusal::HandleTaken);
                }
                // Files come only with a restore.
                if context.is_imported
                    && (operation.is_upload() || matches!(operation, Operation::SetAvatar(_)))
                {
                    return Err(Refusal::Denied);
                }
                if !context.is_imported && self.is_guest(context.author) && !operation.facts().for_guests {
                    return Err(Refusal::Denied);
                }
                if let Some(expected) = entry.payload.expectation() {
                    expected.require_before(entry.index)?;
                    self.require_expected(context.author, operation, expected)?;
                }
                let MessageExtras {
                    writing,
                    scheduled,
                    unchanged_at: _,
                    no_preview,
                    chat: _,
                    keywords,
                    call,
                    keeps_tokens,
                } = entry.extras();
                if writing.after.is_none() {
                    self.require_allowance(operation, context)?;
                }
                let ends_tokens = !keeps_tokens && self.will_end_tokens(operation, context);
                let appointments = self.accounts.appointments();
                match scheduled {
                    Some(scheduled) => self.send_scheduled(scheduled, operation, context)?,
                    None if call => self.start_call(operation, context)?,
                    None => self.apply_writing(operation, context, writing)?,
                }
                if ends_tokens {
                    self.end_tokens_with_sessions(context.author);
                }
                if operation.text().is_some() || self.accounts.appointments() > appointments {
                    self.note_use();
                }
                if !keywords.is_empty()
                    && let Some(conversation) = operation.handler().conversation()
                {
                    self.call_by_keywords(conversation.id(entry.index), keywords);
                }
                if no_preview {
                    self.decline_preview_of(operation, entry.index);
                }
            }
            Payload::Restore(step) => self.restore(step, context)?,
            Payload::Purge { channel, entries } => {
                self.advance_purge(*channel, entries.is_empty())?;
                self.erasures.extend(entries.iter().copied().map(ErasableData::Text));
                entries.iter().for_each(|entry| self.end_files_of(*entry));
                self.note(Change::Purged { channel: *channel, entries: entries.clone() });
            }
            Payload::Files(upkeep) => self.keep_up_files(upkeep),
            Payload::Expire(expiry) => self.expire(expiry)?,
            Payload::Fork(step) => self.apply_fork_step(entry.index, step)?,
            Payload::ReplaceVoters(voters) => {
                self.cluster.replace_desired_members(voters.iter().map(|voter| voter.id.name.clone()));
            }
            // The voters belong to the log, not to this state, and a reading has taken effect with the entry's time.
            Payload::Noop | Payload::Clock(_) | Payload::AddVoter(_) | Payload::RemoveVoter { .. } => {}
        }
        Ok(())
    }

    /// Servidores check sessions where a request enters, against a state that may be slightly outdated. This
    /// check is final.
    fn needs_proof(&self, operation: &Operation, author: Index) -> bool {
        match operation.facts().requester {
            _ if matches!(operation, Operation::Login(_)) => false,
            Requester::Gateway => false,
            Requester::Authenticated => true,
            Requester::AuthenticatedOrOperator | Requester::Operator => author != OPERATOR,
            Requester::Anybody | Requester::Servidor
                if author == OPERATOR && self.rules().trusts_operator() =>
            {
                false
            }
            Requester::Anybody | Requester::Named | Requester::Servidor => self.accounts.is_protected(author),
        }
    }

    /// Completes the result of an accepted operation: what to publish where, and what views index.
    fn accepted(
        &mut self,
        entry: &Entry,
        context: ApplyContext,
        mut erases: Vec<ErasableData>,
        result: ApplyResult,
    ) -> ApplyResult {
        let index = entry.index;
        let mut changes = std::mem::take(&mut self.changes);
        erases.append(&mut self.erasures);
        let Some(operation) = entry.payload.operation() else {
            let has_changed = !changes.is_empty() || !erases.is_empty();
            let view_update =
                has_changed.then(|| ViewUpdate { index, timelines: Vec::new(), erases, changes });
            return ApplyResult { view_update, ..result };
        };
        let is_message = operation.text().is_some();
        if context.is_imported && is_message {
            let (time, clock) = entry.first_written();
            changes.push(Change::Imported { micros: time.as_micros(), clock: clock.get() });
        }
        let conversation = operation.handler().conversation().map(|conversation| conversation.id(index));
        if let Some(ConversationId::User(recipient)) = conversation {
            self.note_history(recipient);
        }
        let timelines = conversation.map(|conversation| Timeline::of(context.author, conversation));
        let view_update =
            Some(ViewUpdate { index, timelines: timelines.unwrap_or_default(), erases, changes });
        let Some(conversation) = conversation else { return ApplyResult { view_update, ..result } };
        let own = ConversationId::User(context.author);
        // Nobody listens for a deleted account, and everybody might be able to guess its topic.
        let conversation = match conversation {
            ConversationId::User(other) if !self.is_deleted_partner(other) => conversation,
            ConversationId::User(_) if self.has_private_topic(own) => own,
            ConversationId::User(_) => return ApplyResult { view_update, ..result },
            ConversationId::Channel(_) => conversation,
        };
        let previous = self.advance_tip(conversation, index);
        if context.is_imported {
            return ApplyResult { view_update, ..result };
        }
        // A private message is copied to the author's own inbox, if the topic of that is secret.
        let is_sent = matches!(conversation, ConversationId::User(_)) && conversation != own;
        let copy = Some(own).filter(|own| is_sent && self.has_private_topic(*own));
        let copy = copy.map(|inbox| (self.topic(inbox), self.advance_tip(inbox, index)));
        let topic = self.topic(conversation);
        let aliases = if is_message { self.alias_topics(conversation) } else { Vec::new() };
        let delivery =
            self.record(entry).map(|record| Box::new(Delivery { record, topic, previous, copy, aliases }));
        ApplyResult { delivery, view_update, ..result }
    }
}

/// Counts erased texts too, because a start repeats the erasures that a crash may have interrupted.
fn has_texts(entry: &Entry) -> bool {
    entry.payload.operation().is_some_and(|operation| !operation.clone().texts().is_empty())
}
