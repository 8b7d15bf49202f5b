//! Hashes by which the chat recognises an address or an id that it does not store.
//!
//! A guess can be checked against a hash, so traces are erasable texts like the values themselves.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::sessions::hex;
use crate::chat::ChatState;
use crate::chat::erasable_text::ErasableText;
use crate::chat::snapshot::Texts;
use crate::log::{ErasableData, Index, Text};

/// What a trace is made of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trace {
    /// An e-mail address.
    Address,
    /// An address that a provider vouches for.
    VerifiedAddress,
    /// A person's id in the directory.
    ExternalId,
    /// The name with which somebody logs in at the provider.
    UserName,
    /// The name that others see.
    DisplayName,
}

impl Trace {
    /// The trace of a value.
    pub fn of(self, value: &str) -> String {
        let value = match self {
            Self::Address | Self::VerifiedAddress | Self::UserName => value.to_ascii_lowercase(),
            Self::ExternalId | Self::DisplayName => value.to_owned(),
        };
        let hash = blake3::derive_key("papo trace", value.as_bytes());
        format!("{}{}", self.prefix(), hex(&hash[..16]))
    }

    /// The traces of several values, as they are stored.
    pub(in crate::chat) fn join(values: &[(Self, Option<&str>)]) -> String {
        let traces: Vec<_> = values.iter().filter_map(|(kind, value)| Some(kind.of((*value)?))).collect();
        traces.join(" ")
    }

    /// The trace of this kind among stored ones.
    pub(in crate::chat) fn find(self, traces: &str) -> Option<&str> {
        traces.split(' ').find(|trace| trace.starts_with(self.prefix()))
    }

    const fn prefix(self) -> char {
        match self {
            Self::Address => 'A',
            Self::VerifiedAddress => 'V',
            Self::ExternalId => 'I',
            Self::UserName => 'U',
            Self::DisplayName => 'D',
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Traces {
    /// Of what a person or the directory has erased.
    erased: BTreeMap<Index, ErasableText>,
    /// Of what the provider said at the last login.
    claimed: BTreeMap<Index, ErasableText>,
    /// The accounts whose address an administrator has decided since.
    overruled: BTreeSet<Index>,
}

impl Traces {
    pub(super) fn all_of(&self, user: Index) -> impl Iterator<Item = &str> {
        self.erased.get(&user).into_iter().chain(self.claimed.get(&user)).flat_map(|it| it.text.split(' '))
    }

    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        self.erased.values_mut().chain(self.claimed.values_mut()).try_for_each(|it| texts.fill(it, "traces"))
    }
}

impl ChatState {
    pub(in crate::chat) fn erased_traces(&self, user: Index) -> &str {
        self.accounts.traces.erased.get(&user).map_or("", |traces| &traces.text)
    }

    pub(in crate::chat) fn claimed_traces(&self, user: Index) -> Option<&str> {
        self.accounts.traces.claimed.get(&user).map(|traces| &*traces.text)
    }

    /// The provider's claims, unless an administrator knows better.
    pub(super) fn hints(&self, user: Index) -> &str {
        self.claimed_traces(user)
            .filter(|_| !self.accounts.traces.overruled.contains(&user))
            .unwrap_or_default()
    }

    /// What must be left to recognise the user once their address and their entry in the directory are erased.
    pub(in crate::chat) fn traces_to_keep(&self, user: Index) -> Option<Text> {
        let [user_name, external_id, _] = self.directory_entry(user);
        let values = [
            (Trace::Address, self.email(user)),
            (Trace::UserName, user_name),
            (Trace::ExternalId, external_id),
        ];
        let kept = |(kind, value): (Trace, Option<&str>)| {
            value.map(|it| kind.of(it)).or_else(|| kind.find(self.erased_traces(user)).map(str::to_owned))
        };
        let traces: Vec<_> = values.into_iter().filter_map(kept).collect();
        (!traces.is_empty()).then(|| traces.join(" ").into())
    }

    pub(in crate::chat) fn set_erased_traces(&mut self, user: Index, index: Index, traces: Option<&Text>) {
        self.erasures.extend(replace(&mut self.accounts.traces.erased, user, index, traces));
        self.accounts.reindex(user);
    }

    pub(in crate::chat) fn set_claimed_traces(&mut self, user: Index, index: Index, traces: Option<&Text>) {
        self.erasures.extend(replace(&mut self.accounts.traces.claimed, user, index, traces));
        self.accounts.traces.overruled.remove(&user);
        self.accounts.reindex(user);
    }

    /// Call it when an administrator decides an address. Earlier ones then no longer point to the account.
    pub(super) fn overrule_traces(&mut self, user: Index, index: Index) {
        self.set_erased_traces(user, index, None);
        if self.accounts.traces.claimed.contains_key(&user) {
            self.accounts.traces.overruled.insert(user);
        }
    }
}

fn replace(
    all: &mut BTreeMap<Index, ErasableText>,
    user: Index,
    index: Index,
    traces: Option<&Text>,
) -> Option<ErasableData> {
    let before = match traces {
        Some(traces) => all.insert(user, ErasableText::new(index, traces)),
        None => all.remove(&user),
    };
    before.map(|traces| ErasableData::Text(traces.set))
}
