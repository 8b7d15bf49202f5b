//! Hashes by which the chat recognises an address or an id that it does not store.
//!
//! A guess can be checked against a hash, so traces are erasable texts like the values themselves.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::Trace;
use papo_protocol::log::{ErasableData, Index, Text};
use serde::{Deserialize, Serialize};

use super::Accounts;
use crate::ChatState;
use crate::erasable_text::{ErasableText, Texts};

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

impl Accounts {
    /// Whether this is a deleted account that its person's next login will point to.
    pub(crate) fn is_remembered(&self, user: Index) -> bool {
        self.departed.contains_key(&user)
    }

    pub(crate) fn erased_traces(&self, user: Index) -> &str {
        self.traces.erased.get(&user).map_or("", |traces| &traces.text)
    }

    pub(crate) fn claimed_traces(&self, user: Index) -> Option<&str> {
        self.traces.claimed.get(&user).map(|traces| &*traces.text)
    }

    /// The provider's claims, unless an administrator knows better.
    pub(crate) fn hints(&self, user: Index) -> &str {
        self.claimed_traces(user).filter(|_| !self.traces.overruled.contains(&user)).unwrap_or_default()
    }

    /// What must be left to recognise the user once their address and their entry in the directory are erased.
    pub(crate) fn traces_to_keep(&self, user: Index) -> Option<Text> {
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
}

pub(crate) fn set_erased_traces(chat: &mut ChatState, user: Index, index: Index, traces: Option<&Text>) {
    chat.erasures.extend(replace(&mut chat.accounts.traces.erased, user, index, traces));
    chat.accounts.reindex(user);
}

pub(crate) fn set_claimed_traces(chat: &mut ChatState, user: Index, index: Index, traces: Option<&Text>) {
    chat.erasures.extend(replace(&mut chat.accounts.traces.claimed, user, index, traces));
    chat.accounts.traces.overruled.remove(&user);
    chat.accounts.reindex(user);
}

/// Call it when an administrator decides an address. Earlier ones then no longer point to the account.
pub(super) fn overrule_traces(chat: &mut ChatState, user: Index, index: Index) {
    set_erased_traces(chat, user, index, None);
    if chat.accounts.traces.claimed.contains_key(&user) {
        chat.accounts.traces.overruled.insert(user);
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
