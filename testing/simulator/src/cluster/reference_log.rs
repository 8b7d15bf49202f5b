//! The one log that must exist. It grows as servidores apply entries, and every promise is checked against it.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use papo_chat::views::Change;
use papo_chat::{ChatState, channels, credentials, files, records};
use papo_fuzz::Orphans;
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{Entry, Epoch, ErasableData, Index, Name, NameKind, NameRef, Payload, RequestId};
use papo_protocol::operation::{DeleteAccount, DeleteChannel, Field, RenameChannel};
use papo_protocol::voters::{ServerId, Voter, VoterHistory, VoterSet};
use papo_protocol::wire::names;
use papo_protocol::{ConversationName, Delivery, HistoryDigest, Operation, Outcome, Record, RequestKey};

use crate::checks::agreement::Agreement;
use crate::checks::files::Files;
use crate::checks::mail::MailServer;
use crate::checks::p1_durable::Durable;
use crate::checks::p2_once::Once;
use crate::checks::p3_convergence::{Convergence, at};
use crate::checks::p4_causal::Causal;
use crate::checks::p6_names::Names;
use crate::checks::p8_delivery::Deliveries;
use crate::checks::p9_clock::{self, TrueTime};
use crate::checks::p10_refusal::Refusals;
use crate::checks::p12_erased::Erased;
use crate::checks::p14_noticed::Noticed;
use crate::checks::p17_mended::BadCopies;
use crate::checks::p18_whole::DamageHistory;
use crate::checks::retention::Ages;
use crate::checks::scheduled::Scheduled;
use crate::checks::{broken, p11_growth, p13_private, require};

/// The one log, and the checkers of the promises about it.
#[derive(Debug, Default)]
pub struct ReferenceLog {
    /// The state after its last entry.
    pub chat: ChatState,
    voter_history: VoterHistory,
    log: Convergence,
    once: Once,
    names: Names,
    durable: Durable,
    refusals: Refusals,
    agreement: Agreement,
    erased: Erased,
    ages: Ages,
    orphans: Orphans,
    /// The users who, at some time, lacked a second factor that was required.
    locked_out: HashSet<Index>,
    /// Whether the clocks have moved by more than a session lasts.
    pub(super) may_end_sessions: bool,
    /// Whether all clocks may be wrong at once, and files may be harmed.
    pub(super) is_one_machine: bool,
    /// The time by which the chat's acts are judged.
    pub true_time: TrueTime,
    /// The copies of chunks that faults have taken.
    pub bad_copies: BadCopies,
    /// The copies of entries that faults have taken.
    pub damage: DamageHistory,
    /// What must be marked as unread.
    pub noticed: Noticed,
    /// The messages that are to be sent later.
    pub scheduled: Scheduled,
    /// The mails that are to be sent.
    pub mail_server: MailServer,
    /// The files, and what became of them.
    pub files: Files,
    /// The order of what pages have shown.
    pub causal: Causal,
    /// What was said, published and shown.
    pub deliveries: Deliveries,
}

impl ReferenceLog {
    /// Returns the log as far as any servidor has applied it.
    pub fn entries(&self) -> &[Arc<Entry>] {
        self.log.entries()
    }

    /// Returns the last index that any servidor has applied.
    pub fn last(&self) -> Index {
        self.entries().len() as Index
    }

    /// Records that the servidor `by` has applied `entry`. Returns its outcome if it is the first to do so.
    pub fn applied(&mut self, entry: &Arc<Entry>, by: &str) -> Option<Outcome> {
        let new = self.log.applied(by, entry);
        let is_new = new.as_ref().is_ok_and(|new| *new);
        require(new.map(|_| ()));
        is_new.then(|| self.extend(entry))
    }

    fn extend(&mut self, entry: &Arc<Entry>) -> Outcome {
        if let Some(before) = self.entries().last() {
            require(Causal::follows(before, entry));
            require(p9_clock::follows(before, entry));
        }
        require(self.true_time.allows(entry));
        self.ages.written(&self.true_time);
        self.append_voters(entry);
        // Applying the entry may erase the name.
        let told = records::record(&self.chat, entry).map(|record| record.operation);
        self.names.give_back_ended_hooks(|name| !self.chat.accounts.is_taken(name));
        let applied = self.chat.apply(entry);
        self.log.extend(entry, self.chat.digest());
        applied.view_update.iter().for_each(|update| self.noticed.marks.accepted(&self.chat, entry, update));
        self.note_lockouts(entry, applied.view_update.as_ref().map_or(&[], |update| &update.changes));
        if let Some(key) = applied.key {
            require(self.once.applied(key, entry.index, applied.retry_of, applied.outcome));
        }
        if applied.retry_of.is_none() {
            self.erased.applied(entry, applied.outcome);
        } else {
            self.erased.discarded(entry.index);
        }
        if applied.retry_of.is_none() && applied.outcome == Outcome::Done {
            require(self.ages.accepted(entry, self.log.entries(), &self.true_time));
            self.check_orphans(entry);
            require(self.scheduled.is_due(entry, self.true_time.latest()));
            require(self.scheduled.accepted(entry));
            self.mail_server.accepted(entry);
        }
        self.note_files(entry, applied.retry_of.is_none() && applied.outcome == Outcome::Done);
        if applied.view_update.is_some()
            && let Some(record) = records::record(&self.chat, entry)
            && !keeps_its_name(entry, &record)
        {
            require(self.names.took_effect(&record));
        }
        // A servidor that gets the use of a device after its erasure finds the one before it only at the next use.
        if !matches!(entry.payload.operation(), Some(Operation::NoteDeviceUse(_))) {
            applied.erasures().for_each(|erased| self.erased.erase(erased, entry.index));
        }
        match told.filter(|_| applied.view_update.is_some()) {
            Some(Operation::DeleteAccount(DeleteAccount { user: Some(user) })) => {
                self.names.give_back(user.display());
                self.deliveries.give_back(ConversationName::User(user.display().to_owned()));
            }
            Some(Operation::DeleteChannel(DeleteChannel { channel })) => {
                self.names.give_back_channel(channel.display());
                self.deliveries.give_back(ConversationName::Channel(channel.display().to_owned()));
            }
            _ => {}
        }
        if let Some(delivery) = applied.delivery {
            require(p13_private::published(&self.chat, &delivery));
            require(self.deliveries.applied(*delivery));
        }
        applied.outcome
    }

    fn note_lockouts(&mut self, entry: &Entry, changes: &[Change]) {
        let barred = changes.iter().filter_map(|change| match change {
            Change::Barred { user } => Some(*user),
            _ => None,
        });
        // A new account has the index of its first login.
        let users = barred.chain([entry.index]);
        self.locked_out.extend(users.filter(|user| credentials::needs_second_factor(&self.chat, *user)));
    }

    /// Whether the user, at some time, lacked a second factor that was required, or may have had an expired session.
    pub(super) fn was_locked_out(&self, name: &str) -> bool {
        let user =
            names::refer(name).ok().and_then(|name| channels::id_of(&self.chat, NameKind::User, &name));
        self.may_end_sessions
            || user.is_some_and(|user| {
                self.locked_out.contains(&user) || credentials::needs_second_factor(&self.chat, user)
            })
    }

    pub(super) fn mentions_a_handle(&self, message: &Operation) -> bool {
        let mut mentions = message.extensions().into_iter().flat_map(|it| &it.mentions.0);
        mentions.any(
            |name| matches!(name, NameRef::ById(id) if self.chat.handles.channel_of_handle(*id).is_some()),
        )
    }

    fn check_orphans(&mut self, entry: &Entry) {
        self.orphans.accepted(entry);
        // A first login takes nothing from anybody, and floods have thousands.
        let is_new_name = matches!(
            (&entry.author, entry.payload.operation()),
            (NameRef::New(_), Some(Operation::Login(_)))
        );
        if self.chat.cluster.cluster_version() >= 3
            && !is_new_name
            && let Some(orphan) = self.orphans.find(&self.chat)
        {
            require(broken("nothing is orphaned", format!("after {}, {orphan}", entry.index)));
        }
    }

    /// Records what an entry does to files. One that took no effect must not keep a name or bytes.
    fn note_files(&mut self, entry: &Entry, took_effect: bool) {
        let erased = match entry.payload.operation() {
            _ if took_effect => self.files.accepted(entry, files::file_started_at(&self.chat, entry.index)),
            Some(Operation::StartUpload(_) | Operation::UploadChunk(_)) => vec![entry.index],
            _ => Vec::new(),
        };
        erased.into_iter().for_each(|erased| self.erased.erase(ErasableData::Text(erased), entry.index));
    }

    fn append_voters(&mut self, entry: &Arc<Entry>) {
        self.voter_history.append(&**entry);
        let (before, after) = (self.voter_history.at(entry.index - 1), self.voter_history.current());
        if !std::ptr::eq(before, after) {
            require(p11_growth::changed(entry.index, before.voters(), after.voters()));
        }
    }

    /// Whether a voter was added under a name that no founder had.
    pub(super) fn grew(&self) -> bool {
        let founders = self.entries().first().map(|entry| &entry.payload);
        let Some(Payload::Bootstrap(bootstrap)) = founders else { return false };
        let founded = |name: &str| bootstrap.voters.iter().any(|voter| voter.id.name == name);
        self.voter_set().voters().iter().any(|voter| !founded(&voter.id.name))
    }

    /// Returns where a request was settled, and its outcome.
    pub fn settled(&self, key: RequestKey) -> Option<(Index, Outcome)> {
        self.once.settled(key)
    }

    /// Checks that an entry is durable. The servidor `by` was the first to apply it, and `disks` of `voters` voters have it on
    /// disk.
    pub fn check_durable(&self, by: &str, entry: &Entry, disks: usize, voters: usize) {
        require(self.durable.applied(by, entry, disks, voters));
    }

    /// Checks the state of a servidor that has applied `applied` entries.
    pub fn check_state(&self, by: &str, applied: Index, digest: HistoryDigest) {
        require(self.log.state(by, applied, digest));
    }

    /// Returns the current voters, according to the log.
    pub fn voter_set(&self) -> &VoterSet {
        self.voter_history.current()
    }

    /// Whether these were the voters at some time.
    pub(crate) fn has_had_voters(&self, voters: &[Voter]) -> bool {
        (1..=self.last()).any(|index| self.voter_history.at(index).voters() == voters)
    }

    /// Records that a servidor coordinates an epoch.
    pub fn coordinates(&mut self, epoch: Epoch, by: &ServerId) {
        require(self.agreement.coordinates(epoch, by));
    }

    /// Returns how many epochs had a coordinator.
    pub fn leaderships(&self) -> usize {
        self.agreement.leaderships()
    }

    /// Records the answer to a client's write: `outcome`, at `index`.
    pub fn acknowledged(&mut self, id: &RequestId, index: Index, outcome: Outcome) {
        let entry = index.checked_sub(1).and_then(|at| self.entries().get(usize::try_from(at).ok()?));
        let entry = entry.filter(|entry| entry.request_id.as_ref() == Some(id));
        let key = entry.map(|entry| match entry.author {
            NameRef::ById(author) => RequestKey::of_user(author, id),
            _ => RequestKey::of_user(index, id),
        });
        let key = key.unwrap_or_else(|| RequestKey::of("", id));
        require(self.once.answered(key, index, outcome));
        let settled = self.once.settled(key);
        require(self.durable.acknowledged(key, (index, outcome), settled));
    }

    /// Records that every answer to a client's write said that it certainly had no effect.
    pub fn refused(&mut self, id: &RequestId) {
        self.refusals.refused(RequestKey::of("", id));
    }

    /// Checks a message that was published to a proxy.
    pub fn published(&self, delivery: &Delivery) {
        require(self.deliveries.published(delivery));
    }

    /// Checks that `who`, which has applied everything up to `applied`, no longer has what was erased. `holds` looks in its disk
    /// or its answer.
    pub fn check_erased(&self, who: &str, applied: Index, holds: impl Fn(ErasableData) -> bool) {
        require(self.erased.is_gone(who, applied, holds));
    }

    pub(super) fn is_erased(&self, what: ErasableData) -> bool {
        self.erased.has(what)
    }

    /// Whether this is the text that the entry `index` was written with.
    pub fn was_written(&self, index: Index, text: &str) -> bool {
        // A scheduled message shares its text with the erased copy that waited, and with refused attempts to send it.
        if self.scheduled.has_text(text) && self.messages().all(|said| said.record.index != index) {
            return false;
        }
        let mut operation = self.entries()[at(index)].payload.operation().cloned();
        let mut fields = operation.iter_mut().flat_map(Operation::fields_mut);
        fields.any(|field| matches!(field, Field::Text(_, written) if written.as_str() == Some(text)))
    }

    /// Checks everything that must hold at the end of a run.
    pub fn check_end(&self) {
        require(self.durable.end(|key| self.once.settled(key).map(|(index, _)| index)));
        let ids = self.entries().iter().filter_map(|entry| entry.request_id.as_ref());
        let ordered: HashSet<RequestKey> = ids.map(|id| RequestKey::of("", id)).collect();
        require(self.refusals.end(|key| ordered.contains(&key)));
    }

    /// Returns all messages in order.
    pub fn messages(&self) -> impl DoubleEndedIterator<Item = &Delivery> {
        self.deliveries.said()
    }

    /// Returns the last message of each topic.
    pub fn tips(&self) -> &BTreeMap<String, Index> {
        self.deliveries.tips()
    }

    /// Returns the last entry's time and Lamport clock.
    pub fn stamps(&self) -> (WallTime, Lamport) {
        self.entries().last().map_or_else(Default::default, |entry| (entry.time, entry.lamport))
    }
}

/// Whether an operation that may take a name took none: a channel got an earlier name back, or the group existed already.
fn keeps_its_name(entry: &Entry, record: &Record) -> bool {
    match (entry.payload.operation(), &record.operation) {
        (Some(Operation::RenameChannel(RenameChannel { channel, name, .. })), _) => {
            name.as_ref() == Some(channel)
        }
        (_, Operation::CreateGroup(group)) => {
            group.channel.iter().any(|it| it.display() == Name::DELETED_USER)
        }
        _ => false,
    }
}
