//! Tells people what somebody else has done to their account, and administrators that one of them has gone.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::chat::ChatState;
use crate::chat::operation::ApplyContext;
use crate::chat::views::Change;
use crate::clock::WallTime;
use crate::log::Index;

/// What has happened.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, strum::IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
pub(in crate::chat) enum NoticeKind {
    LoginConnected,
    AddressChanged,
    SessionsEnded,
    SecondFactorReset,
    AdminLeft,
    AddressSuspended,
    LoginSuspended,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct StoredNotice {
    pub(super) kind: NoticeKind,
    pub(super) by: Index,
    pub(super) about: Index,
}

/// The notices of each reader. A repeated act only renews its time, so nobody can push another notice out.
pub(super) type StoredNotices = BTreeMap<Index, BTreeMap<StoredNotice, WallTime>>;

impl ChatState {
    pub(in crate::chat) fn tell_owner(&mut self, context: ApplyContext, user: Index, kind: NoticeKind) {
        self.tell(context, user, StoredNotice { kind, by: context.author, about: user });
    }

    /// Call it before a user loses their role, if they have one.
    pub(in crate::chat) fn tell_of_leaving_admin(&mut self, context: ApplyContext, user: Index) {
        if !self.accounts.is_admin(user) {
            return;
        }
        let others: Vec<_> = self.accounts.admins().filter(|admin| *admin != user).collect();
        for admin in others {
            self.tell(
                context,
                admin,
                StoredNotice { kind: NoticeKind::AdminLeft, by: context.author, about: user },
            );
        }
    }

    fn tell(&mut self, context: ApplyContext, reader: Index, notice: StoredNotice) {
        // Whoever recovers their own account is logged out by that, and needs the notice to find the review.
        let is_recovery = notice.kind == NoticeKind::SessionsEnded && self.cluster_version() >= 5;
        // An upgrade must not bring up old acts.
        if (reader != context.author || is_recovery) && self.cluster_version() >= 4 {
            self.accounts.notices.entry(reader).or_default().insert(notice, context.time);
            self.note(Change::Account { user: reader });
        }
    }
}
