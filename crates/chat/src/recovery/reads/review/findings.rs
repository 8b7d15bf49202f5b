//! Follows the access grants of an account, and those of the accounts that it has opened in turn.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::WallTime;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::Index;

use crate::ChatState;
use crate::query::Asker;
use crate::recovery::{self, AccessGrant, Stamp};

/// An item of a review, with ids. An id is 0 where it does not apply.
pub(super) struct Finding {
    pub(super) kind: &'static str,
    pub(super) time: WallTime,
    pub(super) by: Index,
    pub(super) user: Index,
    pub(super) channel: Index,
    pub(super) is_suspended: bool,
    pub(super) is_replaced: bool,
    /// Whether it is a password that was reset through an address of the same review.
    pub(super) is_through_address: bool,
    /// The author of the link through which the account came, if that is all that is known.
    pub(super) link_by: Index,
    pub(super) shows_address: bool,
    pub(super) id: Option<u64>,
    pub(super) action: Option<AuditAction>,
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
            is_through_address: false,
            link_by: 0,
            shows_address: false,
            id: None,
            action: None,
        }
    }
}

/// The access grants that a thief may have made, by their account, themselves and their author.
type Trail<'a> = BTreeMap<(Index, &'a AccessGrant, Index), Stamp>;

pub(super) fn find(asker: &Asker<'_>, account: Index, since: WallTime) -> Vec<Finding> {
    let chat = asker.chat;
    // What other people have done is for administrators only.
    let is_for_admin = asker.administrator().is_ok();
    let appointed = chat.recovery.appointed.get(&account).copied().filter(|_| is_for_admin);
    let mut trail = follow(chat, account, since, appointed);
    trail.retain(|(.., by), _| is_for_admin || *by == account);
    // An account is listed once, however many have had a hand in it.
    let mut newcomers = BTreeSet::new();
    trail.retain(|&(user, access_grant, _), stamp| {
        *access_grant != AccessGrant::Account
            || user != account && stamp.time >= since && newcomers.insert(user)
    });
    let mut found = Vec::new();
    for (&(user, access_grant, by), &stamp) in &trail {
        let is_own_role = user == account && *access_grant == AccessGrant::Role;
        let is_listed =
            stamp.time >= since && !is_own_role && !is_listed_as_reset(&trail, user, access_grant, stamp);
        let finding =
            weigh(chat, user, access_grant, by, stamp).filter(|finding| is_listed || finding.is_suspended);
        found.extend(finding.map(|finding| Finding {
            is_through_address: matches!(*access_grant, AccessGrant::Reset { address } if has_address(&trail, user, address)),
            link_by: if by == 0 { author_of_link(chat, user, access_grant).unwrap_or(0) } else { 0 },
            ..finding
        }));
    }
    if appointed.is_some() {
        let links = chat.invitations.open_links(asker.time);
        found.extend(
            links.map(|(id, by, time)| Finding { id: Some(id), ..Finding::new("link", time, by, 0) }),
        );
    }
    found
}

fn is_listed_as_reset(trail: &Trail<'_>, user: Index, access_grant: &AccessGrant, stamp: Stamp) -> bool {
    const FIRST: &AccessGrant = &AccessGrant::Reset { address: 0 };
    const LAST: &AccessGrant = &AccessGrant::Reset { address: Index::MAX };
    let mut resets = trail.range((user, FIRST, 0)..=(user, LAST, Index::MAX));
    *access_grant == AccessGrant::Password && resets.any(|(_, reset)| reset.last == stamp.last)
}

/// Whether the trail has the address that this entry has given to the user.
fn has_address(trail: &Trail<'_>, user: Index, entry: Index) -> bool {
    let mut addresses =
        trail.range((user, &AccessGrant::Address, 0)..=(user, &AccessGrant::Address, Index::MAX));
    addresses.any(|(_, stamp)| (stamp.first..=stamp.last).contains(&entry))
}

/// Who has made the link that the user has used last.
fn author_of_link(chat: &ChatState, user: Index, access_grant: &AccessGrant) -> Option<Index> {
    let key = (user, access_grant.clone());
    let uses =
        chat.recovery.by_any_admin.iter().filter_map(|(link, uses)| Some((uses.get(&key)?.last, *link)));
    chat.invitations.issuer_of_link(uses.max()?.1?)
}

/// `appointed` is the entry since which the account could make invitations and copy links, if that counts.
fn follow(chat: &ChatState, account: Index, since: WallTime, appointed: Option<Index>) -> Trail<'_> {
    let mut trail = Trail::new();
    // Each account that the thief may have used, with the entry after which that was possible.
    let mut entered = vec![(account, 0)];
    for ((user, access_grant), stamp) in chat.recovery.by_any_admin.values().flatten() {
        if appointed.is_some_and(|appointed| stamp.last > appointed) && stamp.time >= since {
            trail.insert((*user, access_grant, 0), *stamp);
            entered.push((*user, stamp.first));
        }
    }
    let mut followed = BTreeMap::new();
    while let Some((author, after)) = entered.pop() {
        if followed.get(&author).is_some_and(|earlier| *earlier <= after) {
            continue;
        }
        followed.insert(author, after);
        for ((user, access_grant), stamp) in chat.recovery.access_grants.get(&author).into_iter().flatten() {
            // A suspension does not end by itself, however old its access grant is.
            if stamp.last > after && (stamp.time >= since || stamp.is_handled) {
                trail.insert((*user, access_grant, author), *stamp);
                if (stamp.time >= since || chat.accounts.user_names().is_deleted(*user))
                    && access_grant.gives_control()
                {
                    entered.push((*user, stamp.first));
                }
            }
        }
    }
    trail
}

/// Returns `None` for an access grant that was undone.
fn weigh(
    chat: &ChatState,
    user: Index,
    access_grant: &AccessGrant,
    by: Index,
    stamp: Stamp,
) -> Option<Finding> {
    if user != 0 && (chat.accounts.user_names().is_deleted(user) || chat.accounts.is_removed(user)) {
        return None;
    }
    let plain = |kind| Finding::new(kind, stamp.time, by, user);
    match *access_grant {
        AccessGrant::Address => {
            let is_present =
                recovery::is_present_address(chat, user, stamp) && chat.accounts.email(user).is_some();
            let is_suspended = is_present && chat.accounts.has_suspended_address(user);
            Some(Finding {
                is_suspended,
                is_replaced: !is_present,
                shows_address: is_present,
                ..plain("address")
            })
        }
        AccessGrant::Login { ref identity } => {
            let is_suspended = chat.credentials.suspended_login(user) == Some(identity);
            let is_replaced = !is_suspended && chat.credentials.login_of(user) != Some(identity);
            Some(Finding { is_suspended, is_replaced, ..plain("login") })
        }
        AccessGrant::Password => Some(plain("password")),
        AccessGrant::Reset { .. } => {
            let is_replaced = chat.accounts.password(user).is_none_or(|password| password.set != stamp.last);
            Some(Finding { is_replaced, ..plain("password") })
        }
        AccessGrant::SecondFactor => Some(plain("second_factor")),
        AccessGrant::Account => {
            Some(Finding { shows_address: !chat.accounts.has_suspended_address(user), ..plain("account") })
        }
        AccessGrant::Role => chat.accounts.is_admin(user).then(|| plain("role")),
        AccessGrant::Bot => Some(plain("bot")),
        AccessGrant::Hook { id } => {
            Some(Finding { id: Some(id), channel: chat.programs.token(id)?.channel()?, ..plain("hook") })
        }
        AccessGrant::Member { channel } => {
            let is_member =
                !chat.channels.is_deleted_channel(channel) && chat.channels.is_member(user, channel);
            is_member.then(|| Finding { channel, ..plain("member") })
        }
        AccessGrant::Setting { action, channel } => {
            let setting = Finding { channel, action: AuditAction::from_code(action), ..plain("setting") };
            (channel == 0 || !chat.channels.is_deleted_channel(channel)).then_some(setting)
        }
    }
}
