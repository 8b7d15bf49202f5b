//! What each person keeps for themselves. All of it has a limit, and goes with the account.

use std::collections::BTreeMap;

use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::{ErasableData, Index};
use papo_protocol::operation::EndStatus;
use papo_protocol::query::PersonStatus;
use papo_protocol::{ConversationId, Refusal};
use serde::{Deserialize, Serialize};

use super::working_hours::Schedule;
use crate::DueTime;
use crate::erasable_text::ErasableText;
use crate::state::ChatState;
use crate::views::Change;

/// The things of one user.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Personal {
    /// The ids and names of the sidebar's sections, from the top.
    pub(super) sections: Vec<(Index, ErasableText)>,
    pub(super) arranged: BTreeMap<ConversationId, Placement>,
    /// With its end.
    pub(super) status: Option<(ErasableText, Option<WallTime>)>,
    pub(super) working_hours: Option<Schedule>,
    pub(super) time_zone: Option<ErasableText>,
    pub(super) saved: BTreeMap<Index, ConversationId>,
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

impl ChatState {
    pub(super) fn personal(&self, user: Index) -> &Personal {
        static NOTHING: std::sync::LazyLock<Personal> = std::sync::LazyLock::new(Personal::default);
        self.attention.personal.get(&user).unwrap_or(&NOTHING)
    }

    /// The user's status, unless it has ended.
    pub(crate) fn status(&self, user: Index, now: WallTime) -> Option<PersonStatus> {
        let (ErasableText { text, .. }, until) = self.personal(user).status.as_ref()?;
        let is_shown = !text.is_empty() && until.is_none_or(|until| until > now) && !self.is_removed(user);
        is_shown.then(|| PersonStatus { text: text.to_string(), until: until.map(timestamp::format) })
    }

    pub(crate) fn stored_status(&self, user: Index) -> Option<&(ErasableText, Option<WallTime>)> {
        self.personal(user).status.as_ref()
    }

    /// Erases the user's status, and gives them this one.
    pub(super) fn replace_status(&mut self, user: Index, status: Option<(ErasableText, Option<WallTime>)>) {
        self.forget_end_of_status(user);
        if let Some((text, Some(until))) = &status {
            self.attention.status_ends.insert((*until, text.set, user));
        }
        let replaced =
            std::mem::replace(&mut self.attention.personal.entry(user).or_default().status, status);
        self.erasures.extend(replaced.map(|(text, _)| ErasableData::Text(text.set)));
        self.note(Change::Person { user });
    }

    fn forget_end_of_status(&mut self, user: Index) {
        let end = self.stored_status(user).and_then(|(text, until)| Some(((*until)?, text.set, user)));
        if let Some(end) = end {
            self.attention.status_ends.remove(&end);
        }
    }

    /// The writes that erase the statuses which have ended. The coordinator submits them.
    pub fn ended_statuses(&self, now: impl Into<DueTime>) -> impl Iterator<Item = EndStatus> {
        let now = now.into();
        let may_write = self.rules().erases_ended_statuses() && !self.is_restoring(now.timestamp);
        let ended = now.select(&self.attention.status_ends, |(_, entry, _)| *entry);
        ended.take_while(move |_| may_write).map(|&(_, target, person)| EndStatus { person, target })
    }

    pub(crate) fn stored_time_zone(&self, user: Index) -> Option<&ErasableText> {
        self.personal(user).time_zone.as_ref()
    }

    pub(super) fn erase_personal(&mut self, user: Index) {
        self.forget_end_of_status(user);
        let mut own = self.attention.personal.remove(&user).unwrap_or_default();
        self.erasures.extend(own.texts_mut().map(|(text, _)| ErasableData::Text(text.set)));
        own.saved.keys().for_each(|message| self.attention.reminders.remove(user, *message));
        self.attention.watchers.retain(|(_, watcher)| *watcher != user);
        self.note(Change::Forgotten { user });
    }
}
