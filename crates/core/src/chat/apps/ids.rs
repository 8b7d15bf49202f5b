//! The ids of accounts and channels that outlast a restore. Names can be used again, and a restore changes indices.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::chat::{ChatState, Operation};
use crate::log::{Entry, Index, NameKind};

/// An id is a digit and ten digits or capitals, which the strictest of Slack's programs accept after their letter.
const LENGTH: u32 = 11;
const RADIX: u32 = 36;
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
    /// What the last id was derived from. Thousands of imported entries may share one time and clock.
    last: [u64; 3],
}

impl Table {
    fn add(&mut self, index: Index, entry: &Entry) -> u64 {
        if let Some(id) = self.by_index.get(&index) {
            return *id;
        }
        let (time, clock) = entry.first_written();
        if self.last[..2] != [time.as_micros(), clock.get()] {
            self.last = [time.as_micros(), clock.get(), 0];
        }
        while self.by_id.contains_key(&derive(self.last)) {
            self.last[2] += 1;
        }
        let id = derive(self.last);
        self.by_index.insert(index, id);
        self.by_id.insert(id, index);
        id
    }
}

fn derive(numbers: [u64; 3]) -> u64 {
    let hash = blake3::derive_key("papo lasting id", numbers.map(u64::to_le_bytes).as_flattened());
    let [a, b, c, d, e, f, g, h, ..] = hash;
    u64::from_le_bytes([a, b, c, d, e, f, g, h]) % COUNT
}

fn write(id: u64) -> String {
    let radix = u64::from(RADIX);
    let digits = (0..LENGTH).rev().map(|place| (id / radix.pow(place) % radix) as u32);
    digits.filter_map(|digit| char::from_digit(digit, RADIX)).collect::<String>().to_ascii_uppercase()
}

impl ChatState {
    /// Derives an id from the first accepted operation that an account writes, or that introduces an account or a channel.
    pub(super) fn give_lasting_ids(&mut self, entry: &Entry, operation: &Operation) {
        let author = entry.author.id(entry.index);
        if author != 0 {
            self.give_user_id(author, entry);
        }
        if operation.handler().conversation().is_some() {
            return;
        }
        if self.channel_names().is_listed(entry.index) {
            self.apps.ids.channels.add(entry.index, entry);
        } else if let Some((origin, user)) = operation.consequences().effects(&entry.author).introduced
            && origin.kind() == NameKind::User
        {
            self.give_user_id(if user == 0 { entry.index } else { user }, entry);
        }
    }

    fn give_user_id(&mut self, user: Index, entry: &Entry) {
        let id = self.apps.ids.users.add(user, entry);
        self.apps.ids.team.get_or_insert(id);
    }

    const fn id_table(&self, kind: NameKind) -> &Table {
        match kind {
            NameKind::User => &self.apps.ids.users,
            NameKind::Channel => &self.apps.ids.channels,
        }
    }

    pub(super) fn lasting_id(&self, kind: NameKind, index: Index) -> Option<String> {
        self.id_table(kind).by_index.get(&index).copied().map(write)
    }

    /// The account or the channel may be deleted.
    pub(super) fn find_lasting_id(&self, kind: NameKind, id: &str) -> Option<Index> {
        let number = u64::from_str_radix(id, RADIX).ok().filter(|number| write(*number) == id)?;
        self.id_table(kind).by_id.get(&number).copied()
    }

    pub(super) fn team_id(&self) -> String {
        write(self.apps.ids.team.unwrap_or_default())
    }
}
