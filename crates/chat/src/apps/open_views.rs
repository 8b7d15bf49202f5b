//! The modals and Home tabs that bots show to single people.
//!
//! A view's content is an entry of the log, which is erased when the view is replaced or closed. So the log orders updates and
//! submissions, and a client that has missed a signal only needs to read again.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::Refusal;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index};
use serde::{Deserialize, Serialize};

use super::Apps;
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
}

impl View {
    pub(super) const fn is_home(&self) -> bool {
        self.stack.trigger.is_none()
    }

    pub(super) fn is_overdue(&self, now: WallTime) -> bool {
        self.content.time.plus(LIFETIME) <= now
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

    pub(super) fn get_mut(&mut self, id: Index) -> Option<&mut View> {
        self.modals.get_mut(&id).or_else(|| self.homes.get_mut(&id))
    }

    /// The oldest comes first.
    pub(super) fn modals(&self) -> impl DoubleEndedIterator<Item = &View> {
        self.modals.values()
    }

    /// The modals of a stack, from its root upwards.
    pub(super) fn of_stack(&self, stack: Stack) -> impl DoubleEndedIterator<Item = &View> {
        self.modals().filter(move |view| view.stack == stack)
    }

    pub(super) fn home(&self, bot: Index, user: Index) -> Option<&View> {
        self.homes.get(self.home_ids.get(&(bot, user))?)
    }

    pub(super) fn find_external(&self, bot: Index, external: u64) -> Option<&View> {
        self.modals()
            .chain(self.homes.values())
            .find(|view| view.bot == bot && view.content.external == Some(external))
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
    let replaced = if view.is_home() {
        views.home_ids.insert((view.bot, user), view.id);
        views.homes.insert(view.id, view)
    } else {
        views.modals.insert(view.id, view)
    };
    chat.erasures.extend(replaced.map(|earlier| ErasableData::Text(earlier.content.entry)));
    let surplus =
        views.modals().filter(|view| view.user == user && view.id == view.stack.root).nth_back(MAX_STACKS);
    if let Some(root) = surplus.map(|view| view.id) {
        close_modal(chat, root);
    }
    Ok(())
}

/// Closes a modal, and those that lie on it.
pub(super) fn close_modal(chat: &mut ChatState, id: Index) {
    let Some(stack) = chat.apps.views.get(id).map(|view| view.stack) else { return };
    let closed: Vec<_> = chat.apps.views.modals.extract_if(id.., |_, view| view.stack == stack).collect();
    for (_, view) in closed {
        erase_view(chat, &view);
    }
}

pub(super) fn close_modals(chat: &mut ChatState, is_meant: impl Fn(&View) -> bool) {
    let meant: Vec<_> = chat.apps.views.modals().filter(|view| is_meant(view)).map(|view| view.id).collect();
    for id in meant {
        close_modal(chat, id);
    }
}

/// Removes what a bot shows, or what a person is shown.
pub(super) fn remove_views_of(chat: &mut ChatState, account: Index) {
    let is_meant = |view: &View| view.bot == account || view.user == account;
    close_modals(chat, is_meant);
    let removed: Vec<_> = chat.apps.views.homes.extract_if(.., |_, view| is_meant(view)).collect();
    for (_, home) in removed {
        chat.apps.views.home_ids.remove(&(home.bot, home.user));
        erase_view(chat, &home);
    }
}

fn erase_view(chat: &mut ChatState, view: &View) {
    chat.erasures.push(ErasableData::Text(view.content.entry));
    apps::erase_answers(chat, |answer| answer.view == Some(view.id));
    chat.note(view.change());
}

impl Apps {
    /// The view that still needs an answer to this submission.
    pub(super) fn submitted_view(&self, submission: Index) -> Option<&View> {
        let view = self.views.get(self.interaction(submission)?.view?)?;
        (view.submission == Some(submission)).then_some(view)
    }
}
