//! Suspends the addresses and logins that an account has lately set, for itself or for others.

use std::ops::RangeInclusive;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use super::{AccessGrant, Stamp, period_before};
use crate::accounts::notices::NoticeKind;
use crate::operation::ApplyContext;
use crate::{ChatState, accounts, credentials, invitations, programs, timekeeping};

/// Call it when the credentials of the account have ended.
pub(crate) fn suspend_access_grants(chat: &mut ChatState, context: ApplyContext, account: Index) {
    // A clock that has stepped ahead must not shorten the period.
    let now = timekeeping::wall_time_of(chat, context).min(timekeeping::erasing_time(chat));
    // A recovery from a backup knows nothing of what this chat has done since.
    let end = if context.is_restored { context.time } else { WallTime::NEVER };
    let recovered_at = chat.recovery.recovered_at.entry(account).or_insert(now);
    *recovered_at = now.max(*recovered_at);
    chat.recovery.logged_out_at.insert(account, now);
    suspend_within(chat, context, account, &(period_before(now)..=end));
}

/// Call it for a restored access grant. The author's recovery could not suspend it, if the chat has had that first.
pub(super) fn catch_up_with_recovery(chat: &mut ChatState, context: ApplyContext, author: Index) {
    if let Some(&recovered_at) = chat.recovery.recovered_at.get(&author)
        && (period_before(recovered_at)..recovered_at).contains(&context.time)
    {
        suspend_within(chat, context, author, &(context.time..=context.time));
    }
}

fn suspend_within(
    chat: &mut ChatState,
    context: ApplyContext,
    account: Index,
    period: &RangeInclusive<WallTime>,
) {
    // Each account that the thief may have used, with the entry after which that was possible.
    let mut entered = vec![(account, 0)];
    while let Some((author, after)) = entered.pop() {
        withdraw_admissions(chat, author);
        for (user, access_grant, stamp) in take_suspects(chat, author, after, period) {
            if chat.accounts.user_names().is_deleted(user) {
                // Nobody can recover that account by itself any more.
                entered.push((user, stamp.first));
            } else if let AccessGrant::Login { identity } = access_grant {
                suspend_login(chat, context, user, identity);
                if user != author {
                    credentials::end_sessions_of(chat, user, context.index);
                    chat.recovery.logged_out_at.insert(user, timekeeping::erasing_time(chat));
                    programs::revoke_tokens_after(chat, user, stamp.first);
                    entered.push((user, stamp.first));
                }
            } else {
                suspend_address(chat, context, user, stamp);
            }
        }
    }
}

/// Returns the author's addresses, logins and deleted accomplices that no recovery has handled, and marks them.
fn take_suspects(
    chat: &mut ChatState,
    author: Index,
    after: Index,
    period: &RangeInclusive<WallTime>,
) -> Vec<(Index, AccessGrant, Stamp)> {
    let Some(mut access_grants) = chat.recovery.access_grants.remove(&author) else { return Vec::new() };
    let mut suspects = Vec::new();
    for ((user, access_grant), stamp) in &mut access_grants {
        let is_suspect = matches!(access_grant, AccessGrant::Address | AccessGrant::Login { .. })
            || access_grant.gives_control() && chat.accounts.user_names().is_deleted(*user);
        if is_suspect && !stamp.is_handled && stamp.last > after && period.contains(&stamp.time) {
            stamp.is_handled = true;
            suspects.push((*user, access_grant.clone(), *stamp));
        }
    }
    chat.recovery.access_grants.insert(author, access_grants);
    suspects
}

/// Whether no other address has replaced that of the access grant.
pub(super) fn is_present_address(chat: &ChatState, user: Index, stamp: Stamp) -> bool {
    chat.accounts.email_set_at(user).is_some_and(|set| set <= stamp.last)
}

fn suspend_address(chat: &mut ChatState, context: ApplyContext, user: Index, stamp: Stamp) {
    chat.outbox.end_stop_links(user, context.index);
    if is_present_address(chat, user, stamp) {
        accounts::set_address_suspended(chat, user, true);
        invitations::end_mailed_invitations_for(chat, user);
        accounts::tell_owner(chat, context, user, NoticeKind::AddressSuspended);
    }
}

fn suspend_login(chat: &mut ChatState, context: ApplyContext, user: Index, identity: String) {
    if chat.credentials.login_of(user) == Some(&identity) {
        credentials::disconnect_login(chat, user);
        chat.credentials.suspended_logins.insert(user, identity);
        accounts::tell_owner(chat, context, user, NoticeKind::LoginSuspended);
    }
}

/// An admission that nobody has used is an invitation, and ends like one.
pub(super) fn withdraw_admissions(chat: &mut ChatState, author: Index) {
    let unused: Vec<_> = chat.recovery.admissions.extract_if(.., |_, by| *by == author).collect();
    for (identity, _) in unused {
        chat.credentials.withdraw_admission(&identity);
    }
}
