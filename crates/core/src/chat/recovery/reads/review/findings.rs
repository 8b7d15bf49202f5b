//! Follows the openings of an account, and those of the accounts that it has opened in turn.

use std::collections::{BTreeMap, BTreeSet};

use crate::chat::ChatState;
use crate::chat::consequences::Action;
use crate::chat::query::Asker;
use crate::chat::recovery::{Opening, Stamp};
use crate::clock::WallTime;
use crate::log::Index;

/// An item of a review, with ids. An id is 0 where it does not apply.
pub(super) struct Finding {
    pub(super) kind: &'static str,
    pub(super) time: WallTime,
    pub(super) by: Index,
    pub(super) user: Index,
    pub(super) channel: Index,
    pub(super) is_suspended: bool,
    pub(super) is_replaced: bool,
    pub(super) shows_address: bool,
    pub(super) id: Option<u64>,
    pub(super) action: Option<Action>,
}

impl Finding {
    const fn new(kind: &'static str, time: WallTime, by: Index, user: Index) -> Self {
        Self {
            kind,
            time,
            by,
            user,
            channel: 0,
            is_suspended: false,
            is_replaced: false,
            shows_address: false,
            id: None,
            action: None,
        }
    }
}

/// The openings that a thief may have made, by their account, themselves and their author.
type Trail<'a> = BTreeMap<(Index, &'a Opening, Index), Stamp>;

pub(super) fn find(asker: &Asker<'_>, account: Index, since: WallTime) -> Vec<Finding> {
    let chat = asker.chat;
    // What other people have done is for administrators only.
    let is_for_admin = asker.administrator().is_ok();
    let knows_links = is_for_admin && chat.recovery.appointed.contains(&account);
    let mut trail = follow(chat, account, since, knows_links);
    trail.retain(|(.., by), _| is_for_admin || *by == account);
    // An account is listed once, however many have had a hand in it.
    let mut newcomers = BTreeSet::new();
    trail.retain(|&(user, opening, _), stamp| {
        *opening != Opening::Account || user != account && stamp.time >= since && newcomers.insert(user)
    });
    let mut found = Vec::new();
    for ((user, opening, by), stamp) in trail {
        let is_own_role = user == account && *opening == Opening::Role;
        let is_listed = stamp.time >= since && !is_own_role;
        found.extend(
            weigh(chat, user, opening, by, stamp).filter(|finding| is_listed || finding.is_suspended),
        );
    }
    if knows_links {
        let links = chat.open_links(asker.time);
        found.extend(
            links.map(|(id, by, time)| Finding { id: Some(id), ..Finding::new("link", time, by, 0) }),
        );
    }
    found
}

fn follow(chat: &ChatState, account: Index, since: WallTime, knows_links: bool) -> Trail<'_> {
    let mut trail = Trail::new();
    // Each account that the thief may have used, with the entry after which that was possible.
    let mut entered = vec![(account, 0)];
    for ((user, opening), stamp) in &chat.recovery.by_any_admin {
        if knows_links && stamp.time >= since {
            trail.insert((*user, opening, 0), *stamp);
            entered.push((*user, stamp.first));
        }
    }
    let mut followed = BTreeMap::new();
    while let Some((author, after)) = entered.pop() {
        if followed.get(&author).is_some_and(|earlier| *earlier <= after) {
            continue;
        }
        followed.insert(author, after);
        for ((user, opening), stamp) in chat.recovery.openings.get(&author).into_iter().flatten() {
            // A suspension does not end by itself, however old its opening is.
            if stamp.last > after && (stamp.time >= since || stamp.is_handled) {
                trail.insert((*user, opening, author), *stamp);
                if (stamp.time >= since || chat.user_names().is_deleted(*user)) && opening.gives_control() {
                    entered.push((*user, stamp.first));
                }
            }
        }
    }
    trail
}

/// Returns `None` for an opening that was undone.
fn weigh(chat: &ChatState, user: Index, opening: &Opening, by: Index, stamp: Stamp) -> Option<Finding> {
    if user != 0 && (chat.user_names().is_deleted(user) || chat.is_removed(user)) {
        return None;
    }
    let plain = |kind| Finding::new(kind, stamp.time, by, user);
    match *opening {
        Opening::Address => {
            let is_present = chat.is_present_address(user, stamp) && chat.email(user).is_some();
            let is_suspended = is_present && chat.has_suspended_address(user);
            Some(Finding {
                is_suspended,
                is_replaced: !is_present,
                shows_address: is_present,
                ..plain("address")
            })
        }
        Opening::Login { ref identity } => {
            let is_suspended = chat.suspended_login(user) == Some(identity);
            let is_replaced = !is_suspended && chat.login_of(user) != Some(identity);
            Some(Finding { is_suspended, is_replaced, ..plain("login") })
        }
        Opening::Password => Some(plain("password")),
        Opening::SecondFactor => Some(plain("second_factor")),
        Opening::Account => Some(Finding { shows_address: true, ..plain("account") }),
        Opening::Role => chat.accounts.is_admin(user).then(|| plain("role")),
        Opening::Bot => Some(plain("bot")),
        Opening::Hook { id } => {
            Some(Finding { id: Some(id), channel: chat.token(id)?.channel()?, ..plain("hook") })
        }
        Opening::Member { channel } => {
            let is_member = !chat.is_deleted_channel(channel) && chat.is_member(user, channel);
            is_member.then(|| Finding { channel, ..plain("member") })
        }
        Opening::Setting { action, channel } => {
            let setting = Finding { channel, action: Action::from_code(action), ..plain("setting") };
            (channel == 0 || !chat.is_deleted_channel(channel)).then_some(setting)
        }
    }
}
