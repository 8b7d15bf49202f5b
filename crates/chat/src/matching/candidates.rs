//! Shows the chat's accounts to [`identify`], including the deleted ones that it must remember.

use std::collections::BTreeSet;

use papo_protocol::Doubt;
use papo_protocol::log::{Index, Text};
use papo_protocol::operation::{DirectoryStatus, SetEmail};

use super::identify::{Source, Standing, Usage, identify};
use crate::accounts::directory::is_same_address;
use crate::operation::ApplyContext;
use crate::{Candidate, ChatState, Claims, Identification, accounts};

pub(crate) fn identify_account(chat: &ChatState, claims: &Claims<'_>) -> Identification {
    // Nothing outranks a login, so most sign-ons need not look at other accounts.
    if let Some(user) = claims.connected {
        return identify(claims, [candidate(chat, user)]);
    }
    let mut found: BTreeSet<_> = claims.disconnected.into_iter().chain(claims.namesake).collect();
    for text in claims.indexed_texts() {
        found.extend(chat.accounts.indexes.shortlist.find(&text));
    }
    let mut accounts = people_among(chat, found.iter().copied());
    accounts.extend(found.into_iter().filter(|user| chat.accounts.is_remembered(*user)));
    let identification = identify(claims, accounts.into_iter().map(|user| candidate(chat, user)));
    if let (Identification::Proven(user), Source::SignOn { .. }) = (identification, claims.source)
        && chat.accounts.has_suspended_address(user)
    {
        return Identification::Doubtful(user, Doubt::Unverified);
    }
    identification
}

pub(super) fn is_listed_person(chat: &ChatState, user: Index) -> bool {
    chat.accounts.names.is_listed(user) && chat.accounts.is_person(user)
}

/// Those of the accounts that are no bots, the oldest first.
pub(crate) fn people_among(chat: &ChatState, users: impl IntoIterator<Item = Index>) -> Vec<Index> {
    chat.accounts.names.listed_among(users.into_iter().filter(|user| chat.accounts.is_person(*user)))
}

pub(crate) fn candidate(chat: &ChatState, user: Index) -> Candidate<'_> {
    let standing = match chat.accounts.departed.get(&user) {
        Some(&was_restricted) => Standing::Deleted { was_restricted },
        None if chat.accounts.is_removed(user) => Standing::Deactivated,
        None => Standing::Active,
    };
    let usage = if chat.credentials.has_identity(user) {
        Usage::Connected
    } else if is_blank(chat, user) {
        Usage::Blank
    } else if chat.accounts.is_claimable(user) {
        Usage::Unclaimed
    } else {
        Usage::Used
    };
    let [user_name, external_id, _] = chat.accounts.directory_entry(user);
    Candidate {
        id: user,
        standing,
        deleted_at: chat.accounts.deletion_of(user),
        usage,
        is_safe_from_admins: chat.accounts.is_safe_from_admins(user),
        address: chat.accounts.email(user),
        user_name,
        external_id,
        erased: chat.accounts.erased_traces(user),
        hints: chat.accounts.hints(user),
    }
}

/// Whether a new account would let the user escape a decision, or their directory.
pub(super) fn must_be_remembered(chat: &ChatState, user: Index) -> bool {
    chat.accounts.is_person(user)
        && !is_blank(chat, user)
        && (is_restricted_account(chat, user) || chat.accounts.is_managed(user))
}

fn is_restricted_account(chat: &ChatState, user: Index) -> bool {
    chat.channels.is_guest(user) || chat.accounts.is_removed(user)
}

/// Call it before an account is deleted. An administrator who deletes it also frees its address.
pub(crate) fn note_departure(chat: &mut ChatState, context: ApplyContext, user: Index) {
    // Only the traces say that somebody who never came has left the directory.
    if is_blank(chat, user) && chat.accounts.directory_status(user) == Some(DirectoryStatus::Deleted) {
        chat.accounts.departed.insert(user, false);
        return;
    }
    if must_be_remembered(chat, user) {
        chat.accounts.departed.insert(user, is_restricted_account(chat, user));
    }
    if context.author != user || !chat.accounts.is_remembered(user) {
        accounts::set_erased_traces(chat, user, context.index, None);
    }
}

/// Whether a directory has made the account, and nothing would be lost or given away with it.
pub(crate) fn is_blank(chat: &ChatState, user: Index) -> bool {
    chat.accounts.listings.untouched.contains(&user)
        && chat.accounts.is_claimable(user)
        && !chat.channels.is_guest(user)
        && chat.channels.channels_of(user).next().is_none()
}

/// Whether it could let somebody else into what that account holds.
pub fn address_gives_away(request: &SetEmail, chat: &ChatState, user: Index) -> bool {
    match request.email.as_ref().and_then(Text::as_str) {
        Some(address) if is_same_address(address, chat.accounts.email(user)) => {
            chat.accounts.has_suspended_address(user)
        }
        address => chat.accounts.is_safe_from_admins(user) || address.is_some() && !is_blank(chat, user),
    }
}
