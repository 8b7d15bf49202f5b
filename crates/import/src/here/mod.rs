//! The importer's model of the chat: what it has, has had, and has decided, as its log tells it.
//!
//! The model is built from what the operations [declare](papo_protocol::consequences), so a new operation needs no line here.
//!
//! Records name people and channels, and a stranger may take a name that was freed. So a servidor answers `behind` if the importer has
//! missed the last deletion of an account or a channel, and the importer reads the chat again.

mod channels;
pub(crate) mod decisions;
mod deleted;
mod moved;
mod people;
mod records;

use std::collections::hash_map::Entry;
use std::collections::{BTreeMap, HashMap, HashSet};

use papo_protocol::consequences::{ConflictKey, Origin, Thing};
use papo_protocol::log::{Index, NameKind};
use papo_protocol::operation::Requester;
use papo_protocol::wire::names;
use papo_protocol::wire::reply::ExportPage;
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{Provenance, Record};
use papo_service::Failure;

use crate::chat::{Chat, Pages, each_page};
use crate::id::Id;
use crate::named::{Meaning, Named};
use crate::send::Import;
use decisions::{Decisions, Stamp};
use deleted::DeletedChannels;
use moved::Moved;

pub(crate) use channels::{Channel, Membership};
pub(crate) use moved::{Link, Timeline, pair};
pub(crate) use people::{Login, User, is_deleted};
pub(crate) use records::{Found, Records, ended_token};

/// What is going to be imported. The model leaves out the large parts that this source does not need.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Purpose {
    Backup,
    OldSystem,
    #[default]
    OtherChat,
}

#[derive(Default)]
pub(crate) struct Here {
    purpose: Purpose,
    /// The index of the chat's last entry before the import.
    pub(crate) last: Index,
    pub(crate) records: Records,
    pub(crate) decisions: Decisions,
    /// By the keys of all names that are in use.
    pub(crate) users: HashMap<String, User>,
    pub(crate) channels: HashMap<String, Channel>,
    pub(crate) creations: Vec<channels::Creation>,
    /// The index of the first message of each channel that has one, by the channel's id.
    pub(crate) first_messages: HashMap<Index, Index>,
    /// The records that give an account its name, without repeated single sign-ons, which grow with the years.
    pub(crate) logins: BTreeMap<Index, Login>,
    /// The users of whom `logins` has a single sign-on.
    signed_on: HashSet<Index>,
    /// The names of `users` and `channels`, by their ids.
    pub(crate) names: HashMap<(NameKind, Index), String>,
    pub(crate) deleted: DeletedChannels,
    pub(crate) moved: Moved,
    pub(crate) emoji: HashSet<String>,
    /// The whole chat's; 0 for none.
    pub(crate) retention_days: u32,
    /// Such a guest is in the default channels, which no record says.
    has_demoted_member: bool,
}

/// A record of the chat's log.
pub(crate) struct Logged {
    pub(crate) record: Record,
    pub(crate) provenance: Provenance,
    pub(crate) meaning: Meaning,
    /// Whether it is what is left of a record in a deleted channel.
    pub(crate) is_remnant: bool,
}

impl Logged {
    /// The records and the remnants of a page, in the order of the log.
    pub(crate) fn all_of(page: ExportPage) -> Vec<Self> {
        let read = |(record, provenance): (Record, Provenance), is_remnant| {
            let meaning = Meaning::of(&record.from, &record.operation, &provenance.ids);
            Self { record, provenance, meaning, is_remnant }
        };
        // Servidores of the first releases send no provenance.
        let provenance = page.provenance.into_iter().chain(std::iter::repeat_with(Provenance::default));
        let mut all: Vec<_> = page.entries.into_iter().zip(provenance).map(|it| read(it, false)).collect();
        all.extend(page.remnants.into_iter().map(|it| read(it, true)));
        all.sort_by_key(|logged| logged.record.index);
        all
    }

    fn import_id(&self) -> Option<Id> {
        Id::imported(self.record.request_id.as_deref(), Some(&self.provenance))
    }

    fn keys_of_copies(&self) -> Vec<[u8; 24]> {
        let Self { record, provenance, .. } = self;
        Id::of_record(record, provenance).keys_of_copies(
            record.operation.wire_name(),
            record.time,
            record.clock,
        )
    }

    /// The author, unless the chat has written the record in their name, and the other people of a new group.
    fn actors(&self) -> impl Iterator<Item = Index> {
        let count = match self.meaning.origin() {
            Some(Origin::Group) => usize::MAX,
            _ => usize::from(self.record.operation.facts().requester != Requester::Servidor),
        };
        self.meaning.named.iter().filter(|it| it.kind == NameKind::User).map(|it| it.id).take(count)
    }

    fn stamp(&self) -> Stamp {
        let Record { index, time, clock, .. } = self.record;
        // A login is exported without its id.
        Stamp {
            moment: (time, clock),
            index,
            is_imported: self.provenance.restored || self.import_id().is_some(),
        }
    }
}

impl Here {
    pub(crate) fn read(chat: &mut dyn Chat, purpose: Purpose) -> Result<Self, Failure> {
        let mut here = Self { purpose, ..Self::default() };
        // The export of another chat goes by names, and earlier pages may show a name that was freed meanwhile.
        let first = (purpose == Purpose::OtherChat)
            .then(|| chat.reply(Request::new(Body::Export { after: 0, limit: 1 })));
        let began = first.transpose()?.map(|reply| reply.index);
        let mut is_stale = false;
        here.last = each_page(chat, Pages::new(0, began.unwrap_or(0)), "reading the chat", |page| {
            for logged in Logged::all_of(page) {
                is_stale |=
                    began.is_some_and(|began| logged.record.index > began) && logged.meaning.frees_a_name();
                here.add(logged)?;
            }
            Ok(())
        })?;
        if is_stale { Self::read(chat, purpose) } else { Ok(here) }
    }

    /// The id of the account or the channel that has this name.
    pub(crate) fn id_of(&self, kind: NameKind, name: &str) -> Option<Index> {
        match kind {
            NameKind::User if is_deleted(name) => None,
            NameKind::User => self.user(name).map(|user| user.id),
            NameKind::Channel => self.channel(name).map(|channel| channel.id),
        }
    }

    /// The thing whose newer decision keeps out a record that has this chat's names and indices.
    pub(crate) fn objection(&self, import: &Import) -> Result<Option<Thing>, Failure> {
        let author = import.author.as_ref().map_or("", |author| &author.display);
        let meaning =
            Meaning::with_ids(author, &import.operation, |_, kind, name| self.id_of(kind, name).unwrap_or(0));
        self.decisions
            .objection(&meaning.effects, (import.time, import.clock), &|thing| Ok(Some(thing.clone())))
    }

    fn add(&mut self, mut logged: Logged) -> Result<(), Failure> {
        if logged.is_remnant {
            self.moved.add_remnant(&logged);
            self.deleted.add_remnant(logged);
            return Ok(());
        }
        if logged.record.operation.supplement_number().is_some() {
            return self.records.add(&logged.record, &logged.provenance, false);
        }
        // The record of a deleted channel has a placeholder for its name.
        let has_channel = !logged.meaning.deletes_a_channel();
        for named in logged.meaning.named.iter().filter(|it| has_channel || it.kind == NameKind::User) {
            self.add_name(named);
        }
        if self.purpose == Purpose::OtherChat {
            self.add_moved(&logged)?;
        } else {
            self.records.add(&logged.record, &logged.provenance, self.purpose == Purpose::Backup)?;
        }
        if logged.record.operation.text().is_none() {
            self.add_to_channel(&mut logged);
            self.add_to_people(&logged);
            self.add_to_deleted(&logged);
            self.add_settings(&logged.meaning);
        } else if let Some(channel) = logged.meaning.channel() {
            self.first_messages.entry(channel.id).or_insert(logged.record.index);
        }
        self.decisions.add_all(&logged.meaning.effects, logged.actors(), logged.stamp())
    }

    fn add_name(&mut self, Named { kind, id, name }: &Named) {
        let Entry::Vacant(entry) = self.names.entry((*kind, *id)) else { return };
        entry.insert(name.clone());
        match kind {
            NameKind::User => _ = self.users.insert(names::key(name), User::new(*id, name)),
            NameKind::Channel => _ = self.channels.insert(names::key(name), Channel::new(*id, name)),
        }
    }

    fn add_settings(&mut self, meaning: &Meaning) {
        if let Some(age) = meaning.decision(ConflictKey::Retention).filter(|it| it.thing.channel.is_none()) {
            self.retention_days = channels::days(age);
        }
        self.emoji.extend(meaning.decision(ConflictKey::Emoji).and_then(|it| it.thing.key.clone()));
    }
}
