//! What each person keeps for themselves. All of it has a limit, and goes with the account.

use std::collections::BTreeMap;

use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::{ErasableData, Index};
use papo_protocol::operation::EndStatus;
use papo_protocol::query::PersonStatus;
use papo_protocol::{ConversationId, Refusal};
use serde::{Deserialize, Serialize};

use super::Preferences;
use super::working_hours::Schedule;
use crate::erasable_text::ErasableText;
use crate::views::Change;
use crate::{ChatState, DueTime};

/// The things of one user.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Personal {
    /// The ids and names of the sidebar's sections, from the top.
    pub(super) sections: Vec<(Index, ErasableText)>,
    pub(super) arranged: BTreeMap<ConversationId, Placement>,
    /// With its end.
    pub(super) status: Option<(ErasableText, Option<WallTime>)>,
    pub(super) working_hours: Option<Schedule>,
    pub(super) time_zone: Option<ErasableText>,
    pub(crate) saved: BTreeMap<Index, ConversationId>,
}

/// The place of a conversation in a sidebar.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Placement {
    pub(super) favourite: bool,
    pub(super) section: Option<Index>,
    /// The entry that closed it.
    pub(super) closed: Option<Index>,
}

impl Placement {
    pub(super) fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

impl Personal {
    pub(super) fn position_of_section(&self, section: Index) -> Result<usize, Refusal> {
        self.sections.iter().position(|(id, _)| *id == section).ok_or(Refusal::NoSuchSection)
    }

    /// Each with the key that holds it in its entry.
    pub(super) fn texts_mut(&mut self) -> impl Iterator<Item = (&mut ErasableText, &'static str)> {
        let names = self.sections.iter_mut().map(|(_, name)| (name, "name"));
        let zone = self.working_hours.iter_mut().map(|schedule| (&mut schedule.time_zone, "time_zone"));
        let shown_zone = self.time_zone.iter_mut().map(|zone| (zone, "time_zone"));
        names.chain(zone).chain(shown_zone).chain(self.status.iter_mut().map(|(text, _)| (text, "text")))
    }
}

impl Preferences {
    pub(crate) fn personal(&self, user: Index) -> &Personal {
        static NOTHING: std::sync::LazyLock<Personal> = std::sync::LazyLock::new(Personal::default);
        self.personal.get(&user).unwrap_or(&NOTHING)
    }

    pub(crate) fn stored_status(&self, user: Index) -> Option<&(ErasableText, Option<WallTime>)> {
        self.personal(user).status.as_ref()
    }

    fn forget_end_of_status(&mut self, user: Index) {
        let end = self.stored_status(user).and_then(|(text, until)| Some(((*until)?, text.set, user)));
        if let Some(end) = end {
            self.status_ends.remove(&end);
        }
    }

    pub(crate) fn stored_time_zone(&self, user: Index) -> Option<&ErasableText> {
        self.personal(user).time_zone.as_ref()
    }
}

/// The user's status, unless it has ended.
pub(crate) fn status(chat: &ChatState, user: Index, now: WallTime) -> Option<PersonStatus> {
    let (ErasableText { text, .. }, until) = chat.preferences.personal(user).status.as_ref()?;
    let is_shown =
        !text.is_empty() && until.is_none_or(|until| until > now) && !chat.accounts.is_removed(user);
    is_shown.then(|| PersonStatus { text: text.to_string(), until: until.map(timestamp::format) })
}

/// Erases the user's status, and gives them this one.
pub(super) fn replace_status(
    chat: &mut ChatState,
    user: Index,
    status: Option<(ErasableText, Option<WallTime>)>,
) {
    chat.preferences.forget_end_of_status(user);
    if let Some((text, Some(until))) = &status {
        chat.preferences.status_ends.insert((*until, text.set, user));
    }
    let replaced = std::mem::replace(&mut chat.preferences.personal.entry(user).or_default().status, status);
    chat.erasures.extend(replaced.map(|(text, _)| ErasableData::Text(text.set)));
    chat.note(Change::Person { user });
}

/// The writes that erase the statuses which have ended. The coordinator submits them.
pub fn ended_statuses(chat: &ChatState, now: impl Into<DueTime>) -> impl Iterator<Item = EndStatus> {
    let now = now.into();
    let may_write = chat.cluster.rules().erases_ended_statuses() && !chat.cluster.is_restoring(now.timestamp);
    let ended = now.select(&chat.preferences.status_ends, |(_, entry, _)| *entry);
    ended.take_while(move |_| may_write).map(|&(_, target, person)| EndStatus { person, target })
}

pub(crate) fn erase_personal(chat: &mut ChatState, user: Index) {
    chat.preferences.forget_end_of_status(user);
    let mut own = chat.preferences.personal.remove(&user).unwrap_or_default();
    chat.erasures.extend(own.texts_mut().map(|(text, _)| ErasableData::Text(text.set)));
    chat.note(Change::Forgotten { user });
}
