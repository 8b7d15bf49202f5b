//! Tells people what somebody else has done to their account, and administrators that one of them or a link has gone.

use std::collections::BTreeMap;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use crate::ChatState;
use crate::operation::ApplyContext;
use crate::views::Change;

/// What has happened.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, strum::IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
pub(crate) enum NoticeKind {
    LoginConnected,
    AddressChanged,
    SessionsEnded,
    SecondFactorReset,
    AdminLeft,
    AddressSuspended,
    LoginSuspended,
    LinkEnded,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct StoredNotice {
    pub(crate) kind: NoticeKind,
    pub(crate) by: Index,
    pub(crate) about: Index,
    pub(crate) link: Option<u64>,
}

/// The notices of each reader. A repeated act only renews its time, so nobody can push another notice out.
pub(super) type StoredNotices = BTreeMap<Index, BTreeMap<StoredNotice, WallTime>>;

pub(crate) fn tell_owner(chat: &mut ChatState, context: ApplyContext, user: Index, kind: NoticeKind) {
    tell(chat, context, user, StoredNotice { kind, by: context.author, about: user, link: None });
}

/// Call it before a user loses their role, if they have one.
pub(crate) fn tell_of_leaving_admin(chat: &mut ChatState, context: ApplyContext, user: Index) {
    if !chat.accounts.is_admin(user) {
        return;
    }
    let others: Vec<_> = chat.accounts.admins().filter(|admin| *admin != user).collect();
    for admin in others {
        tell(
            chat,
            context,
            admin,
            StoredNotice { kind: NoticeKind::AdminLeft, by: context.author, about: user, link: None },
        );
    }
}

/// Also tells the administrator who has caused it, because they may want to replace the link.
pub(crate) fn tell_of_ended_link(
    chat: &mut ChatState,
    reader: Index,
    link: u64,
    holder: Index,
    by: Index,
    time: WallTime,
) {
    if chat.accounts.is_admin(reader) {
        let notice = StoredNotice { kind: NoticeKind::LinkEnded, by, about: holder, link: Some(link) };
        store_notice(chat, reader, notice, time);
    }
}

fn tell(chat: &mut ChatState, context: ApplyContext, reader: Index, notice: StoredNotice) {
    // Whoever recovers their own account is logged out by that, and needs the notice to find the review.
    let is_recovery = notice.kind == NoticeKind::SessionsEnded && chat.cluster.rules().notices_own_recovery();
    // An upgrade must not bring up old acts.
    if (reader != context.author || is_recovery) && chat.cluster.rules().gives_notices() {
        store_notice(chat, reader, notice, context.time);
    }
}

fn store_notice(chat: &mut ChatState, reader: Index, notice: StoredNotice, time: WallTime) {
    chat.accounts.notices.entry(reader).or_default().insert(notice, time);
    chat.note(Change::Account { user: reader });
}
