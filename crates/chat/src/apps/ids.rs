//! The ids of accounts and channels that outlast a restore. Names can be used again, and a restore changes indices.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::apps::ids::{LENGTH, RADIX, write};
use papo_protocol::consequences::Origin;
use papo_protocol::log::{Entry, Index, NameKind, RequestId};
use papo_protocol::query::{ChannelId, LastingIds, UserId};
use papo_protocol::{ConversationId, LastingId, Operation, Record};
use serde::{Deserialize, Serialize};

use super::Apps;
use crate::{ChatState, channels, handles};

const COUNT: u64 = 10 * (RADIX as u64).pow(LENGTH - 1);

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Ids {
    users: Table,
    channels: Table,
    /// The id of the first account.
    team: Option<u64>,
}

/// What is deleted stays, so that no id is used twice.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Table {
    by_index: BTreeMap<Index, u64>,
    by_id: BTreeMap<u64, Index>,
    /// The last seed and its number. Thousands of entries that another program has imported may share one seed.
    last: (Seed, u64),
}

impl Table {
    /// Takes the next free id of the seed. A second id of the same account or channel only leads to it, and is never shown.
    fn add(&mut self, index: Index, seed: Seed) -> u64 {
        let mut number = if self.last.0 == seed { self.last.1 } else { 0 };
        while self.by_id.contains_key(&seed.id(number)) {
            number += 1;
        }
        self.last = (seed, number);
        self.assign(index, seed.id(number))
    }

    fn assign(&mut self, index: Index, id: u64) -> u64 {
        self.by_id.insert(id, index);
        *self.by_index.entry(index).or_insert(id)
    }
}

/// What tells an entry from all others, and is the same after a restore.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Seed {
    micros: u64,
    clock: u64,
    /// The importer's id of a record without a clock, since many of those share one time. Backups keep that id.
    import: u128,
}

impl Seed {
    fn of(entry: &Entry) -> Self {
        let (time, clock) = entry.first_written();
        let import = match &entry.request_id {
            Some(RequestId::Client(id)) if entry.payload.is_imported() && clock.get() == 0 => {
                Record::import_id(id)
            }
            _ => None,
        };
        Self { micros: time.as_micros(), clock: clock.get(), import: import.unwrap_or(0) }
    }

    const fn is_unique(self) -> bool {
        self.clock != 0 || self.import != 0
    }

    fn id(self, number: u64) -> u64 {
        let parts = [self.micros.into(), self.clock.into(), self.import, number.into()];
        let hash = blake3::derive_key("papo lasting id", parts.map(u128::to_le_bytes).as_flattened());
        u64::from_le_bytes(std::array::from_fn(|at| hash[at])) % COUNT
    }
}

/// Derives an id from the first accepted operation that an account writes, or that introduces an account or a channel.
pub(super) fn give_lasting_ids(chat: &mut ChatState, entry: &Entry, operation: &Operation) {
    let author = entry.author.id(entry.index);
    if author != 0 {
        chat.apps.give_user_id(author, entry);
    }
    // Most entries are messages, which introduce nothing.
    if operation.text().is_some() {
        return;
    }
    let Some((origin, named)) = operation.handler().effects(&entry.author).introduced else {
        return;
    };
    let named = if named == 0 { entry.index } else { named };
    match origin.kind() {
        NameKind::User => chat.apps.give_user_id(named, entry),
        NameKind::Channel if origin != Origin::Alias => give_channel_id(chat, named, entry),
        NameKind::Channel => {}
    }
}

impl Apps {
    fn give_user_id(&mut self, user: Index, entry: &Entry) {
        let ids = &mut self.ids;
        if !ids.users.by_index.contains_key(&user) {
            let seed = Seed::of(entry);
            let id = ids.users.add(user, seed);
            // A restore may begin with accounts that it has made up, and those have no time.
            ids.team = ids.team.or((seed.micros != 0).then_some(id));
        }
    }

    const fn id_table(&self, kind: NameKind) -> &Table {
        match kind {
            NameKind::User => &self.ids.users,
            NameKind::Channel => &self.ids.channels,
        }
    }

    pub(crate) fn lasting_id(&self, kind: NameKind, index: Index) -> Option<String> {
        self.id_table(kind).by_index.get(&index).copied().map(write)
    }

    /// The id of a channel's handle. It outlasts a rename of the handle, and does not reveal the id of the channel.
    pub(crate) fn handle_id(&self, channel: Index) -> Option<String> {
        self.ids.channels.by_index.get(&channel).map(|id| write(Seed::default().id(*id)))
    }

    /// All that came after an entry, also the deleted ones.
    pub(crate) fn lasting_ids_after(
        &self,
        kind: NameKind,
        entry: Index,
    ) -> impl Iterator<Item = (Index, String)> {
        self.id_table(kind).by_index.range(entry.saturating_add(1)..).map(|(index, id)| (*index, write(*id)))
    }

    /// The account or the channel may be deleted.
    pub(crate) fn find_lasting_id(&self, kind: NameKind, id: &str) -> Option<Index> {
        self.holder_of_id(kind, LastingId::parse(id)?)
    }

    pub(crate) fn holder_of_id(&self, kind: NameKind, id: LastingId) -> Option<Index> {
        self.id_table(kind).by_id.get(&id.0).copied()
    }

    pub(crate) fn team_id(&self) -> String {
        write(self.ids.team.unwrap_or_default())
    }
}

fn give_channel_id(chat: &mut ChatState, channel: Index, entry: &Entry) {
    let seed = Seed::of(entry);
    let holder = chat.apps.ids.channels.by_id.get(&seed.id(0));
    let has_come_back =
        seed.is_unique() && holder.is_some_and(|holder| chat.channels.channel_names().is_deleted(*holder));
    // An import merges a public channel with its namesake here. Bots still know it by the id that it had.
    let is_merged =
        entry.payload.is_imported() && matches!(entry.payload.operation(), Some(Operation::CreateChannel(_)));
    let channels = &mut chat.apps.ids.channels;
    if has_come_back {
        channels.assign(channel, seed.id(0));
    } else if !channels.by_index.contains_key(&channel) || is_merged {
        channels.add(channel, seed);
    }
}

/// Leaves out what is deleted, and what the asker may not know of.
pub(crate) fn lasting_ids(
    chat: &ChatState,
    asker: Index,
    users: &BTreeSet<Index>,
    channels: &BTreeSet<Index>,
) -> LastingIds {
    let handles = handles::usable_handles(chat, asker).filter(|(handle, _)| users.contains(handle));
    let handles = handles.filter_map(|(handle, channel)| {
        Some(UserId {
            id: chat.apps.handle_id(channel)?,
            user: chat.accounts.user_names().display(handle).to_owned(),
        })
    });
    let others = users.iter().copied().filter(|user| *user != asker && is_known(chat, asker, *user));
    let users = [asker].into_iter().chain(others).filter_map(|user| {
        let id = chat.apps.lasting_id(NameKind::User, user)?;
        Some(UserId { id, user: chat.accounts.user_names().display(user).to_owned() })
    });
    let readable =
        channels.iter().filter(|channel| channels::may_open(chat, asker, ConversationId::Channel(**channel)));
    let channels = readable.filter_map(|&channel| {
        Some(ChannelId {
            id: chat.apps.lasting_id(NameKind::Channel, channel)?,
            channel: chat.channels.channel_names().display(channel).to_owned(),
            title: chat.channels.present_name(channel),
            private: !chat.channels.may_read(None, channel),
            group: chat.channels.is_group(channel),
        })
    });
    LastingIds {
        team: chat.apps.team_id(),
        users: users.collect(),
        channels: channels.collect(),
        handles: handles.collect(),
    }
}

pub(crate) fn is_known(chat: &ChatState, asker: Index, user: Index) -> bool {
    chat.accounts.user_names().has(user)
        && !chat.accounts.is_handle(user)
        && chat.channels.may_see(asker, user)
}
