use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::LARGE_STEP_NANOS;
use papo_protocol::log::{
    Bootstrap, Entry, ErasableData, Index, MessageExtras, Name, NameKind, NameRef, Payload,
};
use papo_protocol::operation::{Field, Operation, Requester};
use papo_protocol::{CLUSTER_VERSION, ConversationId, Delivery, Outcome, Refusal, RequestKey, Timeline};

use crate::consequences::Context;
use crate::ending::Ending;
use crate::operation::{ApplyContext, WithRule};
use crate::views::Change;
use crate::{
    ChatState, ContentHash, RecordedOutcome, Rules, ViewUpdate, accounts, administration, apps, calls,
    channels, credentials, files, invitations, logins, mail, messages, preferences, previews, records,
    recovery, reports, retention, schedule, timekeeping, usage, user_groups,
};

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
    /// The [key](papo_protocol::log::WriteRequest::key) under which the author waits for the answer. Like `key`,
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
    /// If it is not the next one, or needs a newer cluster version than [this build](papo_protocol::CLUSTER_VERSION) supports.
    pub fn apply(&mut self, entry: &Entry) -> ApplyResult {
        assert_eq!(entry.index, self.applied.index + 1, "entries are applied one after the other");
        self.advance_time(entry);
        self.dedup_table.advance(entry.index, timekeeping::steady_time(self));
        if let NameRef::New(name) = &entry.author {
            self.accounts.introduce_user(entry.index, name);
        }
        self.retention.note(entry);
        let memory = usage::memory_of_messages(self);
        let result = self.apply_unless_duplicate(entry);
        channels::refresh_indexes(self);
        usage::note_in_usage(self, entry, result.view_update.as_ref(), memory);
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
        let waiting_key =
            unproven.map(|id| RequestKey::of(self.accounts.user_names().key(author), id)).or(key);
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
        let context = self.cluster.context_of(entry);
        let operation = entry.payload.operation();
        let erases = operation.map(|operation| operation.rule().erases(self, context)).unwrap_or_default();
        let (act, newcomer) = (administration::act_of(self, entry, context), self.accounts.newcomer(entry));
        let watched = operation.and_then(|operation| recovery::watch_account(self, operation, context, act));
        let before = apps::watch_in_apps(self, entry, context);
        let result = match self.carry_out(entry, context) {
            Ok(()) => {
                user_groups::note_in_user_groups(self, operation, context.author);
                administration::audit(self, entry, act);
                if let Some(user) = newcomer {
                    self.accounts.add_to_directory(user, entry);
                }
                self.accounts.note_history(context.author);
                apps::note_in_apps(self, entry, context, before);
                mail::note_in_mail(self, entry, context);
                if let Some((operation, before)) = operation.zip(watched) {
                    recovery::note_in_recovery(self, operation, context, act, before);
                }
                // The steps of a restore must leave the chat as it was.
                if operation.is_some() {
                    logins::expire_in_logins(self);
                }
                accounts::note_changed_people(self, entry);
                self.accepted(entry, context, erases, result)
            }
            Err(refusal) => {
                self.changes.clear();
                self.erasures.clear();
                self.credentials.identities.take_disconnected();
                ApplyResult { outcome: Outcome::Refused(refusal), is_discarded: has_texts(entry), ..result }
            }
        };
        if let Some(key) = key {
            let recorded = RecordedOutcome { index: entry.index, outcome: result.outcome };
            if self.cluster.rules().bounds_import_ids() && entry.payload.is_imported() {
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
            channels::put_names(self, operation, entry.index);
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
                    names_may_differ |= kind == NameKind::Channel && self.channels.has_aliases(name);
                }
                // An import names a deleted account by its id, and does so in each attempt.
                Field::ExistingName(NameKind::User, _, NameRef::ById(user))
                    if channels::is_deleted_partner(self, *user) => {}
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
                self.accounts.set_session_key(key);
                self.end(Ending::SessionKey);
            }
            Payload::Chat(operation)
            | Payload::Message { operation, .. }
            | Payload::Checked { operation, .. }
            | Payload::Imported { operation, .. } => {
                let is_deleted = self.accounts.user_names().is_deleted(context.author);
                if is_deleted || !context.is_authenticated && self.needs_proof(operation, context.author) {
                    return Err(Refusal::NotAuthenticated);
                }
                if !context.is_imported && recovery::is_overtaken_by_recovery(self, entry, operation) {
                    return Err(Refusal::NotAuthenticated);
                }
                if context.is_imported && self.accounts.is_handle(context.author) {
                    return Err(Refusal::HandleTaken);
                }
                // Files come only with a restore.
                if context.is_imported
                    && (operation.is_upload() || matches!(operation, Operation::SetAvatar(_)))
                {
                    return Err(Refusal::Denied);
                }
                if !context.is_imported
                    && self.channels.is_guest(context.author)
                    && !operation.facts().for_guests
                {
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
                    report,
                } = entry.extras();
                if writing.after.is_none() {
                    self.apps.require_allowance(operation, context)?;
                }
                let ends_tokens = !keeps_tokens && recovery::will_end_tokens(self, operation, context);
                let appointments = self.accounts.appointments();
                match (scheduled, report) {
                    (Some(scheduled), _) => schedule::send_scheduled(self, scheduled, operation, context)?,
                    (None, Some(report)) => reports::apply_reported(self, &report, operation, context)?,
                    (None, None) if call => calls::start_call(self, operation, context)?,
                    (None, None) => messages::apply_writing(self, operation, context, writing)?,
                }
                if ends_tokens {
                    recovery::end_tokens_with_sessions(self, context.author);
                }
                if operation.text().is_some() || self.accounts.appointments() > appointments {
                    self.accounts.note_use();
                }
                if !keywords.is_empty()
                    && let Some(conversation) = operation.handler().conversation()
                {
                    preferences::call_by_keywords(self, conversation.id(entry.index), keywords);
                }
                if no_preview {
                    previews::decline_preview_of(self, operation, entry.index);
                }
            }
            Payload::Restore(step) => self.restore(step, context)?,
            Payload::Purge { channel, entries } => {
                self.channels.advance_purge(*channel, entries.is_empty())?;
                self.erasures.extend(entries.iter().copied().map(ErasableData::Text));
                entries.iter().for_each(|entry| files::end_files_of(self, *entry));
                self.note(Change::Purged { channel: *channel, entries: entries.clone() });
            }
            Payload::Files(upkeep) => files::keep_up_files(self, upkeep),
            Payload::Expire(expiry) => retention::expire(self, expiry)?,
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
            _ if operation.is_new_for_operators()
                && !self.cluster.rules().lets_operators_manage_channels() =>
            {
                true
            }
            Requester::Authenticated => true,
            Requester::AuthenticatedOrOperator | Requester::Operator => author != OPERATOR,
            Requester::Anybody | Requester::Servidor
                if author == OPERATOR && self.cluster.rules().trusts_operator() =>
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
        preferences::note_new_watchers(self);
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
            self.accounts.note_history(recipient);
        }
        let timelines = conversation.map(|conversation| Timeline::of(context.author, conversation));
        let view_update =
            Some(ViewUpdate { index, timelines: timelines.unwrap_or_default(), erases, changes });
        let Some(conversation) = conversation else { return ApplyResult { view_update, ..result } };
        let own = ConversationId::User(context.author);
        // Nobody listens for a deleted account, and everybody might be able to guess its topic.
        let conversation = match conversation {
            ConversationId::User(other) if !channels::is_deleted_partner(self, other) => conversation,
            ConversationId::User(_) if self.channels.has_private_topic(own) => own,
            ConversationId::User(_) => return ApplyResult { view_update, ..result },
            ConversationId::Channel(_) => conversation,
        };
        let previous = self.channels.advance_tip(conversation, index);
        if context.is_imported {
            return ApplyResult { view_update, ..result };
        }
        // A private message is copied to the author's own inbox, if the topic of that is secret.
        let is_sent = matches!(conversation, ConversationId::User(_)) && conversation != own;
        let copy = Some(own).filter(|own| is_sent && self.channels.has_private_topic(*own));
        let copy = copy.map(|inbox| (channels::topic(self, inbox), self.channels.advance_tip(inbox, index)));
        let topic = channels::topic(self, conversation);
        let aliases = if is_message { self.channels.alias_topics(conversation) } else { Vec::new() };
        let delivery = records::record(self, entry)
            .map(|record| Box::new(Delivery { record, topic, previous, copy, aliases }));
        ApplyResult { delivery, view_update, ..result }
    }

    /// Says what the next entry withdraws or erases if it is accepted. Applying it may erase the names that this needs.
    pub fn withdrawal(&self, entry: &Entry) -> Option<String> {
        if let Payload::SessionKey(_) = entry.payload {
            return Some("all sessions were ended by `papo logout`".to_owned());
        }
        let operation = entry.payload.operation()?;
        let new_author = if let NameRef::New(name) = &entry.author { Name::of_text(name) } else { None };
        let mut context = Context::new(self, operation, self.cluster.context_of(entry));
        context.new_author = new_author.as_ref();
        operation.consequences().withdrawal(context)
    }

    /// Applies the bootstrap entry. A log has only one; another would change nothing.
    pub(super) fn bootstrap(&mut self, bootstrap: &Bootstrap) {
        if self.accounts.session_key().is_none() {
            self.cluster.found(bootstrap);
            self.accounts.set_session_key(&bootstrap.session_key);
            self.dedup_table.reseed(&bootstrap.session_key);
            self.raise_cluster_version(bootstrap.cluster_version);
        }
    }

    /// Raises the cluster version; it is never lowered.
    ///
    /// # Panics
    /// If this build does not support it. Applying entries differently would make this replica diverge from
    /// the others.
    pub(super) fn raise_cluster_version(&mut self, version: u32) {
        assert!(
            version <= CLUSTER_VERSION,
            "the log needs cluster version {version}, and this build supports {CLUSTER_VERSION} at most"
        );
        let before = self.cluster.rules();
        let comes = |rule: fn(Rules) -> bool| rule(Rules::of(version)) && !rule(before);
        if comes(Rules::lists_devices) {
            credentials::expect_unknown_sessions(self);
        }
        if comes(Rules::pauses_tokens) {
            credentials::begin_pausing_tokens(self);
        }
        if comes(Rules::ends_links_with_holders) {
            invitations::end_links_of_former_holders(self);
        }
        self.cluster.raise_version(version, self.applied.index + 1);
        if comes(Rules::has_inheritance) {
            administration::begin_inheritance(self);
        }
    }

    /// Advances to the time of the entry that is applied next.
    pub(super) fn advance_time(&mut self, entry: &Entry) {
        let wall_before = timekeeping::wall_time(self);
        let rules = self.cluster.rules();
        let previous = std::mem::replace(&mut self.applied.time, entry.time);
        let Some(reading) = self.timekeeping.clock.follow(entry, previous, rules) else { return };
        if !self.cluster.rules().logs_clock() {
            return self.timekeeping.note_jump(entry, previous);
        }
        self.timekeeping.note(entry, reading);
        let now = timekeeping::wall_time(self);
        self.timekeeping.latest = self.timekeeping.latest.max(now);
        if wall_before.nanos_after(now) > LARGE_STEP_NANOS {
            self.credentials.set_back_second_factors(now);
            mail::forget_mails_after(self, now);
        }
    }
}

/// Counts erased texts too, because a start repeats the erasures that a crash may have interrupted.
fn has_texts(entry: &Entry) -> bool {
    entry.payload.operation().is_some_and(|operation| !operation.clone().texts().is_empty())
}
