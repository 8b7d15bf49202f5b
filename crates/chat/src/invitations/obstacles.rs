//! Why an invitation that has not ended is refused at present. Lists mark it, so that administrators can still revoke it.

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::{Refusal, RegistrationRule};

use crate::{ChatState, invitations};

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::Display)]
#[strum(serialize_all = "snake_case")]
pub(crate) enum Obstacle {
    RegistrationClosed,
    PasswordsOff,
    AccountProtected,
    PlacesReserved,
}

impl Obstacle {
    /// What a login with the invitation gets.
    pub(crate) const fn refusal(self) -> Refusal {
        match self {
            Self::PasswordsOff => Refusal::PasswordsOff,
            Self::RegistrationClosed | Self::AccountProtected | Self::PlacesReserved => {
                Refusal::InvitationUsed
            }
        }
    }
}

/// What stops all invitations of this administrator. Nothing stops those of an operator.
pub(crate) fn obstacle_of_issuer(
    chat: &ChatState,
    flag: RegistrationRule,
    issuer: Index,
) -> Option<Obstacle> {
    if issuer == OPERATOR {
        None
    } else if chat.accounts.registration_rule(flag) == RegistrationRule::Closed {
        Some(Obstacle::RegistrationClosed)
    } else {
        (!chat.credentials.allows_password(None)).then_some(Obstacle::PasswordsOff)
    }
}

pub(super) fn obstacle_of_link(
    chat: &ChatState,
    flag: RegistrationRule,
    id: u64,
    now: WallTime,
) -> Option<Obstacle> {
    obstacle_of_issuer(chat, flag, chat.invitations.issuer_of_link(id)?)
        .or_else(|| (!invitations::has_free_place(chat, id, None, now)).then_some(Obstacle::PlacesReserved))
}

/// `user` is the account that has the invited name, if there is one.
pub(super) fn obstacle_of_note(
    chat: &ChatState,
    flag: RegistrationRule,
    issuer: Index,
    user: Option<Index>,
) -> Option<Obstacle> {
    let is_protected = user.is_some_and(|user| !chat.accounts.may_give_away(issuer, user));
    obstacle_of_issuer(chat, flag, issuer).or_else(|| is_protected.then_some(Obstacle::AccountProtected))
}

pub(super) fn obstacle_of_mail(
    chat: &ChatState,
    flag: RegistrationRule,
    author: Index,
    link: Option<u64>,
) -> Option<Obstacle> {
    let issuer = link.and_then(|link| chat.invitations.issuer_of_link(link)).unwrap_or(author);
    // While passwords are off, a mail without a link leads to single sign-on.
    obstacle_of_issuer(chat, flag, issuer)
        .filter(|obstacle| *obstacle != Obstacle::PasswordsOff || link.is_some())
}
