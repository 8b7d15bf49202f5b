//! Notes the access grants of each entry, and has people told when the ways into their account change.
//!
//! The account is compared before and after the entry, so an operation cannot forget to report a change.

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::Index;
use papo_protocol::operation::{Login, SetEmail};
use papo_protocol::{InvitationGrant, Operation};

use super::{AccessGrant, Recovery, insert, period_before};
use crate::consequences::Act;
use crate::erasable_text::ErasableText;
use crate::operation::ApplyContext;
use crate::{AccountChange, ChatState, ReportedChange, outbox, recovery};

/// The ways into an account at one moment.
pub(crate) struct WaysIn {
    user: Index,
    /// Whether a person has used the account.
    is_in_use: bool,
    /// Whether the account waits for its person.
    is_claimable: bool,
    address: Option<ErasableText>,
    is_address_suspended: bool,
    password: Option<Index>,
    has_second_factor: bool,
    login: Option<String>,
}

impl WaysIn {
    fn changes_to(&self, later: &Self) -> Vec<AccountChange> {
        let all = [
            (AccountChange::Address, self.address != later.address),
            (AccountChange::Password, self.password != later.password),
            (AccountChange::SecondFactor, self.has_second_factor != later.has_second_factor),
            (AccountChange::Login, self.login != later.login),
        ];
        all.into_iter().filter_map(|(change, differs)| differs.then_some(change)).collect()
    }

    /// Whether the operation that has led to this moment has left the account without that way in.
    fn lacks(&self, change: AccountChange, operation: &Operation) -> bool {
        match change {
            // An erased address stays as an empty text, and applying must not look at that.
            AccountChange::Address => {
                self.address.is_none()
                    || matches!(operation, Operation::SetEmail(SetEmail { email: None, .. }))
            }
            AccountChange::Password => self.password.is_none(),
            AccountChange::SecondFactor => !self.has_second_factor,
            AccountChange::Login => self.login.is_none(),
        }
    }
}

/// Whether the operation only repeats the address that an invitation has given, for backups.
const fn repeats_address(operation: &Operation) -> bool {
    matches!(operation, Operation::KeepInvitedEmail(_))
}

/// Whether the operation replaces a password through a mailed link.
fn is_reset(operation: &Operation) -> bool {
    matches!(operation, Operation::Login(login) if login.grant.is_some_and(InvitationGrant::is_reset))
}

/// Call it before an operation is applied. Returns `None` for the many that change nobody's access, such as messages.
pub(crate) fn watch_account(
    chat: &ChatState,
    operation: &Operation,
    context: ApplyContext,
    act: Option<Act>,
) -> Option<WaysIn> {
    let is_foreign = context.is_imported && !context.is_restored;
    let may_open = if matches!(operation, Operation::PastAct(_)) {
        false
    } else if repeats_address(operation) {
        // A thief's new account is deactivated, but one that has waited returns to its person, and must lose the address.
        chat.accounts.is_provisioned(context.author)
    } else {
        act.is_some() || operation.facts().may_give_access
    };
    (may_open && !is_foreign).then(|| ways_in(chat, act.map_or(context.author, |act| act.user)))
}

fn ways_in(chat: &ChatState, user: Index) -> WaysIn {
    WaysIn {
        user,
        is_in_use: chat.accounts.user_names().is_listed(user)
            && chat.accounts.is_person(user)
            && !chat.accounts.is_claimable(user),
        is_claimable: chat.accounts.is_claimable(user),
        address: chat.accounts.stored_address(user).cloned(),
        is_address_suspended: chat.accounts.has_suspended_address(user),
        password: chat.accounts.password(user).map(|password| password.set),
        has_second_factor: chat.credentials.has_second_factor(user),
        login: chat.credentials.login_of(user).map(str::to_owned),
    }
}

/// Call it once that operation is accepted.
pub(crate) fn note_in_recovery(
    chat: &mut ChatState,
    operation: &Operation,
    context: ApplyContext,
    act: Option<Act>,
    before: WaysIn,
) {
    let user = before.user;
    let after = ways_in(chat, user);
    let changes = before.changes_to(&after);
    let author = answerable_for(chat, operation, context, &before, &after);
    let mut access_grants: Vec<_> =
        act.and_then(|act| recovery::access_grant_of(chat, act, operation)).into_iter().collect();
    if after.is_in_use && !before.is_in_use {
        access_grants.push(AccessGrant::Account);
        if before.is_claimable {
            access_grants.extend(opened_by_claim(chat, operation, context, &changes, &after));
        }
    } else {
        let opened =
            changes.iter().filter_map(|change| chat.recovery.opened_by(*change, operation, context, &after));
        access_grants.extend(opened);
        let mailed_to = before.address.as_ref().filter(|_| is_reset(operation));
        access_grants.extend(mailed_to.map(|address| AccessGrant::Reset { address: address.set }));
    }
    for access_grant in access_grants {
        if matches!(access_grant, AccessGrant::Login { .. }) {
            chat.recovery.connected_at.insert(user, recovery::access_grant_time(chat, context));
            chat.credentials.suspended_logins.remove(&user);
        }
        recovery::note_access_grant(chat, context, author, user, access_grant);
        if context.is_restored {
            recovery::catch_up_with_recovery(chat, context, author);
        }
    }
    if chat.accounts.is_admin(user) {
        chat.recovery.appointed.entry(user).or_insert(context.index);
    } else if chat.cluster.rules().withdraws_admissions() {
        recovery::withdraw_admissions(chat, user);
    }
    note_entrance(chat, operation, context, &before);
    let is_told = before.is_in_use && after.is_in_use && !before.is_address_suspended;
    let has_changed = !changes.is_empty() && !repeats_address(operation);
    if let Some(address) = before.address.filter(|_| is_told && has_changed) {
        let report = |kind| ReportedChange { kind, is_removal: after.lacks(kind, operation) };
        outbox::alert(chat, context, user, address, changes.into_iter().map(report).collect());
    }
}

/// Somebody who comes by an invitation or an admission is the author of their entry, but another account has let them in.
fn answerable_for(
    chat: &mut ChatState,
    operation: &Operation,
    context: ApplyContext,
    before: &WaysIn,
    after: &WaysIn,
) -> Index {
    if let Operation::Login(login) = operation {
        return login.grant.and_then(|grant| chat.invitations.issuer_of(grant)).unwrap_or(context.author);
    }
    let admitter = after.login.as_ref().and_then(|login| chat.recovery.admissions.remove(login));
    admitter.filter(|_| !before.is_in_use).unwrap_or(context.author)
}

/// An administrator can decide who claims an account, so a claim vouches for no address. The login itself is not suspended, or the
/// recovery of a directory's administrator would lock out everybody who has come lately.
fn opened_by_claim(
    chat: &mut ChatState,
    operation: &Operation,
    context: ApplyContext,
    changes: &[AccountChange],
    after: &WaysIn,
) -> Option<AccessGrant> {
    if changes.contains(&AccountChange::Login) {
        chat.recovery.connected_at.insert(after.user, recovery::access_grant_time(chat, context));
    }
    let change = changes.iter().find(|change| **change == AccountChange::Address)?;
    chat.recovery.opened_by(*change, operation, context, after)
}

impl Recovery {
    fn opened_by(
        &self,
        change: AccountChange,
        operation: &Operation,
        context: ApplyContext,
        after: &WaysIn,
    ) -> Option<AccessGrant> {
        match change {
            AccountChange::Address => {
                let is_chosen = !after.lacks(change, operation) && !self.is_vouched_for(operation, context);
                is_chosen.then_some(AccessGrant::Address)
            }
            AccountChange::Password => after.password.map(|_| AccessGrant::Password),
            AccountChange::SecondFactor => after.password.map(|_| AccessGrant::SecondFactor),
            AccountChange::Login => after.login.clone().map(|identity| AccessGrant::Login { identity }),
        }
    }

    /// Whether the address of an operation comes from a provider, where a thief has not chosen it.
    fn is_vouched_for(&self, operation: &Operation, context: ApplyContext) -> bool {
        // A login that a thief has connected brings the thief's address.
        let connected_at = self.connected_at.get(&context.author);
        let is_login_old = connected_at.is_none_or(|time| *time < period_before(context.time));
        matches!(operation, Operation::SsoEmail(_)) && is_login_old
    }
}

/// Notes admitted logins, and the uses of invitations whose giver is uncertain.
fn note_entrance(chat: &mut ChatState, operation: &Operation, context: ApplyContext, before: &WaysIn) {
    if let Operation::DismissLogin(login) = operation
        && login.admit
        && context.author != OPERATOR
    {
        chat.recovery.admissions.insert(login.identity.clone(), context.author);
    }
    let (link, access_grant) = if let Operation::Login(Login { grant: Some(grant), .. }) = operation {
        let knows_issuer = !context.is_restored && chat.cluster.rules().tracks_invitations();
        let link = chat.invitations.is_of_link(*grant).then_some(grant.id);
        let is_uncertain = !knows_issuer || link.is_some() && !grant.is_mailed();
        // No administrator gives these two.
        if !is_uncertain || grant.is_admin() || grant.is_reset() {
            return;
        }
        (link, if before.is_in_use { AccessGrant::Password } else { AccessGrant::Account })
    } else if let Operation::AcceptInvitation(accept) = operation {
        (Some(accept.id), AccessGrant::Account)
    } else {
        return;
    };
    let time = recovery::access_grant_time(chat, context);
    let uses = chat.recovery.by_any_admin.entry(link).or_default();
    insert(uses, (context.author, access_grant), context.index, time);
}
