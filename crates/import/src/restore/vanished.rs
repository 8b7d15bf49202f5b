//! What the chat still has, although the backup's chat has ended it. No record of the backup that a restore repeats says so.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use papo_protocol::Operation;
use papo_protocol::clock::WallTime;
use papo_protocol::consequences::{ConflictKey, Thing};
use papo_protocol::log::{Index, NameKind};

use crate::backup::read::Saved;
use crate::here::{Found, Here, ended_token};
use crate::id::Id;
use crate::named::Meaning;

const DELETED: &str =
    "The backup has deleted these channels, which an import never does. Delete those that should be gone:";
const MISSING: &str =
    "The backup lacks these channels, and may have deleted them. Delete those that should be gone:";
const EXPIRED: &str =
    "Messages that have expired in the backup, and stay here until `papo retention` erases them:";

/// A scheduled message that waits here, and that the backup's chat has sent.
pub(super) struct SentMessage {
    pub(super) id: Id,
    pub(super) time: WallTime,
    /// The id of its author in the backup.
    pub(super) author: Index,
    pub(super) index_here: Index,
}

/// A token that works here, and that the backup's chat has ended with its person's sessions.
pub(super) struct EndedToken {
    pub(super) id: Id,
    pub(super) time: WallTime,
    /// The id of its person in the backup.
    pub(super) author: Index,
    pub(super) token: u64,
    thing: Thing,
}

#[derive(Default)]
pub(super) struct Vanished {
    pub(super) tokens: Vec<EndedToken>,
    /// By their indices in the backup.
    pub(super) sent: BTreeMap<Index, SentMessage>,
    /// When the backup has deleted each channel, by its id there.
    deletions: BTreeMap<Index, WallTime>,
    /// The ids that channels have in the backup, by the indices of their creations here.
    shared: HashMap<Index, Index>,
    has_common_past: bool,
    expired: u64,
}

impl Vanished {
    /// Call it for each record of the backup, with the chat's copy.
    pub(super) fn note(&mut self, saved: &Saved, meaning: &Meaning, found: Option<Found>) {
        // A scheduled message that was changed or withdrawn has a record that says so, and that record is judged.
        if let Some(entry) = meaning.ended(ConflictKey::Existence).and_then(|thing| thing.entry) {
            self.sent.remove(&entry);
        }
        if let Some(revoked) = meaning.ended(ConflictKey::Token) {
            self.tokens.retain(|token| token.thing != *revoked);
        }
        let time = saved.old.time;
        let channel = meaning.channel().map(|channel| channel.id);
        let Some(found) = found else {
            self.deletions.extend(channel.filter(|_| meaning.deletes_a_channel()).map(|id| (id, time)));
            return;
        };
        self.has_common_past = true;
        self.shared.extend(channel.filter(|_| meaning.makes_a_channel()).map(|id| (found.index, id)));
        if found.is_erased {
            return;
        }
        let operation = &saved.old.operation;
        self.expired += u64::from(operation.extensions().is_some_and(|extensions| extensions.expired));
        if let Some(token) = ended_token(operation) {
            let (id, thing) =
                (Id::of_saved(saved).child(("ended", token)), ConflictKey::Token.of_key(&token));
            self.tokens.push(EndedToken { id, time, author: meaning.author().id, token, thing });
        }
        if matches!(operation, Operation::ScheduleMessage(scheduled) if scheduled.0.message.is_none()) {
            let id = Id::of_saved(saved).child(("sent", saved.old.clock.get()));
            self.sent.insert(
                saved.index,
                SentMessage { id, time, author: meaning.author().id, index_here: found.index },
            );
        }
    }

    /// Names what the import leaves in the chat.
    pub(super) fn notes(&self, here: &Here) -> Vec<String> {
        let (deleted, missing) = self.channels(here);
        let mut notes = Vec::new();
        for (heading, channels) in [(DELETED, deleted), (MISSING, missing)] {
            let names = channels.iter().filter_map(|id| here.names.get(&(NameKind::Channel, *id)));
            let names: Vec<_> = names.map(|name| format!("#{name}")).collect();
            notes.extend((!names.is_empty()).then(|| format!("{heading} {}", names.join(", "))));
        }
        notes.extend((self.expired > 0).then(|| format!("{EXPIRED} {}", self.expired)));
        notes
    }

    /// The channels here that the backup has certainly deleted, and those that it may have deleted.
    ///
    /// A deletion has only the id of its channel, which is the index of the creation. If the backup's chat was itself restored,
    /// nothing here has that index.
    fn channels(&self, here: &Here) -> (BTreeSet<Index>, BTreeSet<Index>) {
        let mut unexplained = self.deletions.clone();
        let mut deleted = BTreeSet::new();
        let mut known = HashSet::new();
        for creation in &here.creations {
            let (time, clock) = creation.stamp.moment;
            // A channel that was made here may have the same index by chance.
            let made_it =
                |index: &&Index| Some(Id::of_place(time, clock, **index, None)) == creation.import_id;
            let in_backup =
                self.shared.get(&creation.stamp.index).or_else(|| self.deletions.keys().find(made_it));
            let Some(in_backup) = in_backup else { continue };
            known.insert(creation.channel);
            deleted.extend(unexplained.remove(in_backup).map(|_| creation.channel));
        }
        let last = unexplained.into_values().max().filter(|_| self.has_common_past);
        let older = here.creations.iter().filter(|creation| Some(creation.stamp.moment.0) <= last);
        (deleted, older.map(|creation| creation.channel).filter(|channel| !known.contains(channel)).collect())
    }
}
