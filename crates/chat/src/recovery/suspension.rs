//! Suspends the addresses and logins that an account has lately set, for itself or for others.

use std::ops::RangeInclusive;

use papo_protocol::Refusal;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use super::{Opening, Stamp, period_before};
use crate::ChatState;
use crate::accounts::notices::NoticeKind;
use crate::operation::ApplyContext;

impl ChatState {
    /// Call it when the credentials of the account have ended.
    pub(crate) fn suspend_openings(&mut self, context: ApplyContext, account: Index) {
        // A clock that has stepped ahead must not shorten the period.
        let now = self.wall_time_of(context).min(self.erasing_time());
        // A recovery from a backup knows nothing of what this chat has done since.
        let end = if context.is_restored { context.time } else { WallTime::NEVER };
        let recovered_at = self.recovery.recovered_at.entry(account).or_insert(now);
        *recovered_at = now.max(*recovered_at);
        self.recovery.logged_out_at.insert(account, now);
        self.suspend_within(context, account, &(period_before(now)..=end));
    }

    /// Call it for a restored opening. The author's recovery could not suspend it, if the chat has had that first.
    pub(super) fn catch_up_with_recovery(&mut self, context: ApplyContext, author: Index) {
        if let Some(&recovered_at) = self.recovery.recovered_at.get(&author)
            && (period_before(recovered_at)..recovered_at).contains(&context.time)
        {
            self.suspend_within(context, author, &(context.time..=context.time));
        }
    }

    fn suspend_within(&mut self, context: ApplyContext, account: Index, period: &RangeInclusive<WallTime>) {
        // Each account that the thief may have used, with the entry after which that was possible.
        let mut entered = vec![(account, 0)];
        while let Some((author, after)) = entered.pop() {
            self.withdraw_admissions(author);
            for (user, opening, stamp) in self.take_suspects(author, after, period) {
                if self.user_names().is_deleted(user) {
                    // Nobody can recover that account by itself any more.
                    entered.push((user, stamp.first));
                } else if let Opening::Login { identity } = opening {
                    self.suspend_login(context, user, identity);
                    if user != author {
                        self.end_sessions_of(user, context.index);
                        self.recovery.logged_out_at.insert(user, self.erasing_time());
                        self.revoke_tokens_after(user, stamp.first);
                        entered.push((user, stamp.first));
                    }
                } else {
                    self.suspend_address(context, user, stamp);
                }
            }
        }
    }

    /// Returns the author's addresses, logins and deleted accomplices that no recovery has handled, and marks them.
    fn take_suspects(
        &mut self,
        author: Index,
        after: Index,
        period: &RangeInclusive<WallTime>,
    ) -> Vec<(Index, Opening, Stamp)> {
        let Some(mut openings) = self.recovery.openings.remove(&author) else { return Vec::new() };
        let mut suspects = Vec::new();
        for ((user, opening), stamp) in &mut openings {
            let is_suspect = matches!(opening, Opening::Address | Opening::Login { .. })
                || opening.gives_control() && self.user_names().is_deleted(*user);
            if is_suspect && !stamp.is_handled && stamp.last > after && period.contains(&stamp.time) {
                stamp.is_handled = true;
                suspects.push((*user, opening.clone(), *stamp));
            }
        }
        self.recovery.openings.insert(author, openings);
        suspects
    }

    /// Whether no other address has replaced that of the opening.
    pub(super) fn is_present_address(&self, user: Index, stamp: Stamp) -> bool {
        self.email_set_at(user).is_some_and(|set| set <= stamp.last)
    }

    fn suspend_address(&mut self, context: ApplyContext, user: Index, stamp: Stamp) {
        self.end_stop_links(user, context.index);
        if self.is_present_address(user, stamp) {
            self.set_address_suspended(user, true);
            self.end_mailed_invitations_for(user);
            self.tell_owner(context, user, NoticeKind::AddressSuspended);
        }
    }

    fn suspend_login(&mut self, context: ApplyContext, user: Index, identity: String) {
        if self.login_of(user) == Some(&identity) {
            self.disconnect_login(user);
            self.recovery.suspended_logins.insert(user, identity);
            self.tell_owner(context, user, NoticeKind::LoginSuspended);
        }
    }

    /// An admission that nobody has used is an invitation, and ends like one.
    pub(super) fn withdraw_admissions(&mut self, author: Index) {
        let unused: Vec<_> = self.recovery.admissions.extract_if(.., |_, by| *by == author).collect();
        for (identity, _) in unused {
            self.withdraw_admission(&identity);
        }
    }

    pub(crate) fn is_suspended_login(&self, user: Index, identity: &str) -> bool {
        self.suspended_login(user).is_some_and(|suspended| suspended == identity)
    }

    /// Refuses to connect a suspended login to its account again, which only `reinstate` may do.
    pub(crate) fn require_unsuspended_login(
        &self,
        context: ApplyContext,
        user: Index,
        identity: &str,
    ) -> Result<(), Refusal> {
        let is_checked = self.rules().guards_suspended_logins() && !context.is_restored;
        if is_checked && self.is_suspended_login(user, identity) {
            Err(Refusal::LoginSuspended)
        } else {
            Ok(())
        }
    }

    /// The login that `reinstate` would give back. An administrator may have given it to another account since.
    pub(super) fn suspended_login(&self, user: Index) -> Option<&String> {
        self.recovery.suspended_logins.get(&user).filter(|identity| !self.is_known_identity(identity))
    }
}
