//! The codes that confirm an address and that stop mails. They are signed, so the log holds no secret of them.

use std::time::Duration;

use data_encoding::HEXLOWER;
use papo_protocol::Refusal;
use papo_protocol::accounts::address::repair;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use super::MAIL_LIFETIME;
use crate::accounts::sessions::unhex;
use crate::outbox::MailId;
use crate::{ChatState, mail};

const CONFIRM: &str = "confirm address";
const STOP: &str = "stop mail";

/// How long after making their account somebody can take the address to which their invitation was sent.
const AFTER_REGISTERING: Duration = Duration::from_mins(10);

/// What a code for `confirm_email` says.
struct Confirmation {
    outgoing: MailId,
    /// The id of the invitation in that mail, if the mail concerns no account.
    invitation: u64,
    address: String,
}

pub(super) fn sign_confirmation(
    chat: &ChatState,
    id: MailId,
    invitation: u64,
    address: &str,
    now: WallTime,
) -> Option<String> {
    let until = now.plus(MAIL_LIFETIME).as_nanos();
    let signed_part =
        format!("{}.{}.{invitation}.{until}.{}", id.entry, id.user, HEXLOWER.encode(address.as_bytes()));
    Some(chat.accounts.session_key()?.sign_code(CONFIRM, &signed_part))
}

fn read_confirmation(chat: &ChatState, code: &str, now: WallTime) -> Option<Confirmation> {
    let [entry, user, invitation, until, address] =
        chat.accounts.session_key()?.read_code(CONFIRM, code)?[..]
    else {
        return None;
    };
    (now.as_nanos() < until.parse().ok()?).then_some(Confirmation {
        outgoing: MailId { entry: entry.parse().ok()?, user: user.parse().ok()? },
        invitation: invitation.parse().ok()?,
        address: repair(&String::from_utf8(unhex(address)?).ok()?),
    })
}

fn has_just_registered(chat: &ChatState, user: Index, invitation: u64, now: WallTime) -> bool {
    let registration = chat.outbox.people.get(&user).and_then(|it| it.registration);
    registration.is_some_and(|(id, time)| id == invitation && now < time.plus(AFTER_REGISTERING))
}

/// Returns the address that a mailed code proves to be the user's; `None` if they have it already.
///
/// # Errors
/// If the code does not work for this user, or another account has the address.
pub fn confirmed_address(
    chat: &ChatState,
    user: Index,
    code: &str,
    now: WallTime,
) -> Result<Option<String>, Refusal> {
    let Confirmation { outgoing: id, invitation, address } =
        read_confirmation(chat, code, now).ok_or(Refusal::BadMailLink)?;
    if chat.accounts.email(user) == Some(&address) && !chat.accounts.has_unconfirmed_address(user) {
        return Ok(None);
    }
    // The code in an invitation names nobody. If it worked for any account, its holder could go on to reset that password.
    let is_meant = if id.user == 0 {
        has_just_registered(chat, user, invitation, now)
    } else {
        id.user == user && chat.accounts.valid_from(user) < Some(id.entry)
    };
    if !is_meant || chat.accounts.email_set_at(user) > Some(id.entry) || !mail::may_choose_address(chat, user)
    {
        return Err(Refusal::BadMailLink);
    }
    chat.accounts.require_unsuspended_address(user, Some(&address))?;
    if chat.accounts.accounts_with_address(&address).any(|other| other != user) {
        return Err(Refusal::AddressTaken);
    }
    Ok(Some(address))
}

pub(super) fn sign_stop(chat: &ChatState, user: Index) -> Option<String> {
    Some(chat.accounts.session_key()?.sign_code(STOP, &format!("{user}.{}", chat.last_applied())))
}

pub(super) fn read_stop(chat: &ChatState, code: &str) -> Option<Index> {
    let parts = chat.accounts.session_key()?.read_code(STOP, code)?;
    let user = parts.first()?.parse().ok()?;
    // The links of 0.4.0 name no entry.
    let signed_at: Index = parts.get(1).map_or(Some(0), |entry| entry.parse().ok())?;
    chat.outbox.people.get(&user).is_none_or(|person| person.stops_from <= signed_at).then_some(user)
}
