//! The modals and Home tabs that bots show to single people.
//!
//! A view's content is an entry of the log, which is erased when the view is replaced or closed. So the log orders updates and
//! submissions, and a client that has missed a signal only needs to read again.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use papo_protocol::Refusal;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index};
use serde::{Deserialize, Serialize};

use super::Apps;
use crate::pairs::Pairs;
use crate::views::Change;
use crate::{ChatState, apps};

/// A modal ends this long after its last change, because a page that is closed tells nobody.
const LIFETIME: Duration = Duration::from_hours(24);
/// The most stacks of one person. A further one closes the oldest.
const MAX_STACKS: usize = 10;
/// The most views of a stack.
const MAX_DEPTH: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct View {
    /// The entry that first showed it.
    pub(super) id: Index,
    pub(super) bot: Index,
    pub(super) user: Index,
    pub(super) stack: Stack,
    pub(super) content: Content,
    /// The last submission, until the bot answers it. Even a late answer counts, or the person would submit again.
    pub(super) submission: Option<Index>,
}

/// What the views that lie on each other have in common.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Stack {
    pub(super) root: Index,
    pub(super) opened: WallTime,
    /// The interaction that opened it. A Home has none.
    pub(super) trigger: Option<Index>,
}

/// What an update replaces.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Content {
    pub(super) entry: Index,
    pub(super) time: WallTime,
    /// The fingerprint of its `external_id`.
    pub(super) external: Option<u64>,
    pub(super) notify_on_close: bool,
    pub(super) clear_on_close: bool,
    /// Why the bot's last change was refused.
    pub(super) problem: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct OpenViews {
    modals: BTreeMap<Index, View>,
    homes: BTreeMap<Index, View>,
    /// By bot and person.
    home_ids: BTreeMap<(Index, Index), Index>,
    /// Each view is found by its bot, and by its person.
    homes_by_account: Pairs,
    modals_by_account: Pairs,
    modals_by_root: Pairs,
    modals_by_time: BTreeSet<(WallTime, Index)>,
    /// By bot and the fingerprint of an `external_id`.
    external_ids: BTreeMap<(Index, u64), Index>,
}

impl View {
    pub(super) const fn is_home(&self) -> bool {
        self.stack.trigger.is_none()
    }

    pub(super) const fn change(&self) -> Change {
        Change::View {
            user: self.user,
            bot: self.bot,
            view: Some(self.id),
            trigger: self.stack.trigger,
            problem: None,
        }
    }
}

impl OpenViews {
    pub(super) fn get(&self, id: Index) -> Option<&View> {
        self.modals.get(&id).or_else(|| self.homes.get(&id))
    }

    /// For changing its submission or its problem, by which no view is found.
    pub(super) fn get_mut(&mut self, id: Index) -> Option<&mut View> {
        self.modals.get_mut(&id).or_else(|| self.homes.get_mut(&id))
    }

    /// The modals that a bot shows, or that a person is shown. The oldest comes first.
    pub(super) fn modals_of(&self, account: Index) -> impl DoubleEndedIterator<Item = &View> {
        self.modals_by_account.of(account).filter_map(|id| self.modals.get(&id))
    }

    /// The ids of the modals whose time is over.
    pub(super) fn overdue_modals(&self, now: WallTime) -> impl Iterator<Item = Index> {
        self.modals_by_time.iter().take_while(move |(time, _)| time.plus(LIFETIME) <= now).map(|(_, id)| *id)
    }

    /// The modals of a stack, from its root upwards.
    pub(super) fn of_stack(&self, stack: Stack) -> impl DoubleEndedIterator<Item = &View> {
        self.modals_by_root.of(stack.root).filter_map(|id| self.modals.get(&id))
    }

    pub(super) fn home(&self, bot: Index, user: Index) -> Option<&View> {
        self.homes.get(self.home_ids.get(&(bot, user))?)
    }

    pub(super) fn find_external(&self, bot: Index, external: u64) -> Option<&View> {
        self.get(*self.external_ids.get(&(bot, external))?)
    }

    /// Returns the view that it replaces.
    fn insert(&mut self, view: View) -> Option<View> {
        let View { id, bot, user, .. } = view;
        let replaced = self.remove(id);
        self.external_ids.extend(view.content.external.map(|external| ((bot, external), id)));
        let by_account =
            if view.is_home() { &mut self.homes_by_account } else { &mut self.modals_by_account };
        by_account.insert(bot, id);
        by_account.insert(user, id);
        if view.is_home() {
            self.home_ids.insert((bot, user), id);
            self.homes.insert(id, view);
        } else {
            self.modals_by_root.insert(view.stack.root, id);
            self.modals_by_time.insert((view.content.time, id));
            self.modals.insert(id, view);
        }
        replaced
    }

    fn remove(&mut self, id: Index) -> Option<View> {
        let view = self.modals.remove(&id).or_else(|| self.homes.remove(&id))?;
        if let Some(external) = view.content.external {
            self.external_ids.remove(&(view.bot, external));
        }
        let by_account =
            if view.is_home() { &mut self.homes_by_account } else { &mut self.modals_by_account };
        by_account.remove(view.bot, id);
        by_account.remove(view.user, id);
        if view.is_home() {
            self.home_ids.remove(&(view.bot, view.user));
        } else {
            self.modals_by_root.remove(view.stack.root, id);
            self.modals_by_time.remove(&(view.content.time, id));
        }
        Some(view)
    }
}

/// Adds a view, or replaces the one with its id.
pub(super) fn put_view(chat: &mut ChatState, view: View) -> Result<(), Refusal> {
    let views = &mut chat.apps.views;
    let namesake = view.content.external.and_then(|external| views.find_external(view.bot, external));
    if namesake.is_some_and(|other| other.id != view.id) {
        return Err(Refusal::DuplicateExternalId);
    }
    if views.of_stack(view.stack).filter(|other| other.id != view.id).count() >= MAX_DEPTH {
        return Err(Refusal::PushLimitReached);
    }
    chat.changes.push(view.change());
    let user = view.user;
    let replaced = views.insert(view);
    chat.erasures.extend(replaced.map(|earlier| ErasableData::Text(earlier.content.entry)));
    let surplus = views
        .modals_of(user)
        .filter(|view| view.user == user && view.id == view.stack.root)
        .nth_back(MAX_STACKS);
    if let Some(root) = surplus.map(|view| view.id) {
        close_modal(chat, root);
    }
    Ok(())
}

/// Closes a modal, and those that lie on it.
pub(super) fn close_modal(chat: &mut ChatState, id: Index) {
    let Some(stack) = chat.apps.views.get(id).map(|view| view.stack) else { return };
    let closed = chat.apps.views.of_stack(stack).map(|view| view.id).filter(|above| *above >= id);
    for id in closed.collect::<Vec<_>>() {
        erase_view(chat, id);
    }
}

fn close_modals(chat: &mut ChatState, ids: BTreeSet<Index>) {
    for id in ids {
        close_modal(chat, id);
    }
}

pub(super) fn close_all_modals(chat: &mut ChatState) {
    close_modals(chat, chat.apps.views.modals.keys().copied().collect());
}

pub(super) fn close_overdue_modals(chat: &mut ChatState, now: WallTime) {
    close_modals(chat, chat.apps.views.overdue_modals(now).collect());
}

/// Closes the modals that a bot shows, or that a person is shown.
pub(super) fn close_modals_of(chat: &mut ChatState, account: Index) {
    close_modals(chat, chat.apps.views.modals_by_account.of(account).collect());
}

/// The same for Home tabs too.
pub(super) fn remove_views_of(chat: &mut ChatState, account: Index) {
    close_modals_of(chat, account);
    for id in chat.apps.views.homes_by_account.take(account) {
        erase_view(chat, id);
    }
}

fn erase_view(chat: &mut ChatState, id: Index) {
    let Some(view) = chat.apps.views.remove(id) else { return };
    chat.erasures.push(ErasableData::Text(view.content.entry));
    apps::erase_answers_in(chat, id);
    chat.note(view.change());
}

impl Apps {
    /// The view that still needs an answer to this submission.
    pub(super) fn submitted_view(&self, submission: Index) -> Option<&View> {
        let view = self.views.get(self.interaction(submission)?.view?)?;
        (view.submission == Some(submission)).then_some(view)
    }
}
