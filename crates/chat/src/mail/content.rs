//! What a mail says at the moment at which it is sent. Words and links are made outside the core.

use std::fmt;

use papo_protocol::MailLanguage;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use crate::outbox::{MailId, MailKind, OutgoingMail};
use crate::{ChatState, Invitation, ReportedChange, channels, credentials, invitations, mail, timekeeping};

/// A mail to send. All names in it are users' text.
#[derive(Clone, PartialEq, Eq)]
pub struct Mail {
    /// The address.
    pub to: String,
    /// The name of the account that it concerns, if there is one.
    pub user: Option<String>,
    /// The display name of that account.
    pub display_name: Option<String>,
    /// `None` if the reader's language is unknown.
    pub language: Option<MailLanguage>,
    /// The name of the team.
    pub team: Option<String>,
    /// What it says.
    pub content: MailContent,
}

impl Mail {
    /// A mail that concerns no account.
    pub fn new(to: &str, content: MailContent) -> Self {
        Self { to: to.to_owned(), user: None, display_name: None, language: None, team: None, content }
    }
}

/// Without the address and the codes.
impl fmt::Debug for Mail {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Mail").finish_non_exhaustive()
    }
}

/// The kinds of mail. No client sees this list, and it is exhaustive so that a new kind cannot go without words.
#[derive(Clone, PartialEq, Eq)]
pub enum MailContent {
    /// To make an account, or to take the one that the mail concerns.
    Invitation {
        /// Who invites, unless an operator does.
        by: Option<String>,
        /// The `invitation` of a login. While passwords are off there is none, and people come by single sign-on.
        code: Option<String>,
        /// When that expires.
        until: Option<WallTime>,
        /// The code for `confirm_email`, with which a new account gets this address before cluster version 5.
        confirmation: Option<String>,
    },
    /// To choose a new password.
    Reset {
        /// The `invitation` of a login.
        code: String,
    },
    /// To prove a new address.
    Confirmation {
        /// The code for `confirm_email`.
        code: String,
    },
    /// What is unread. A mail cannot be erased, so it has no texts of messages.
    Unread {
        /// The conversations, the one that has waited longest first.
        missed: Vec<Missed>,
        /// How many more conversations there are.
        more: usize,
        /// The code for `stop_mail`.
        stop: String,
    },
    /// That mail works.
    Test,
    /// That ways into the account have changed.
    Alert {
        /// Which of them.
        changes: Vec<ReportedChange>,
        /// When they did.
        time: WallTime,
    },
}

/// The unread mentions or private messages of one conversation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Missed {
    /// The present name of the channel; `None` for a private conversation or a group.
    pub channel: Option<String>,
    /// The first few authors.
    pub authors: Vec<String>,
    /// How many there are.
    pub count: usize,
    /// The [link](papo_protocol::Record::link) of the first.
    pub link: String,
}

/// Addresses the content of a mail; `None` if its account has lost the address.
pub(super) fn mail(
    chat: &ChatState,
    id: MailId,
    outgoing: &OutgoingMail,
    content: MailContent,
) -> Option<Mail> {
    let chosen = chat.outbox.people.get(&id.user).and_then(|it| it.language);
    Some(Mail {
        user: (id.user != 0).then(|| chat.accounts.user_names().display(id.user).to_owned()),
        display_name: chat.accounts.display_name(id.user).map(str::to_owned),
        language: outgoing.language.or(chosen),
        team: chat.administration.team_name().map(str::to_owned),
        ..Mail::new(address_of(chat, id, outgoing)?, content)
    })
}

fn address_of<'a>(chat: &'a ChatState, id: MailId, outgoing: &'a OutgoingMail) -> Option<&'a str> {
    let own = chat.accounts.email(id.user).filter(|_| !chat.accounts.has_suspended_address(id.user));
    outgoing.address.as_ref().map_or(own, |address| Some(&address.text))
}

/// Whether an invitation must be noted before this mail can be sent, so that administrators can list and revoke it.
pub(super) fn lacks_note(chat: &ChatState, id: MailId, outgoing: &OutgoingMail) -> bool {
    outgoing.kind == MailKind::Claim
        && chat.credentials.allows_password(None)
        && may_send_claim(chat, id, outgoing)
        && note_of_mail(chat, id).is_none()
        && invitations::is_open_mail(chat, id, timekeeping::wall_time(chat))
}

fn note_of_mail(chat: &ChatState, id: MailId) -> Option<Index> {
    chat.invitations.mailed.get(id)?.note
}

/// A later address may be the choice of somebody who could not have invited this person.
fn may_send_claim(chat: &ChatState, id: MailId, outgoing: &OutgoingMail) -> bool {
    invitations::may_offer(chat, outgoing.author, id.user)
        && address_of(chat, id, outgoing).is_some()
        && chat.accounts.email_set_at(id.user) < Some(id.entry)
}

/// The content of a mail that needs no views; `None` if it is no longer allowed.
pub(super) fn content_of(
    chat: &ChatState,
    id: MailId,
    outgoing: &OutgoingMail,
    now: WallTime,
) -> Option<MailContent> {
    let confirmation =
        |invitation| mail::sign_confirmation(chat, id, invitation, address_of(chat, id, outgoing)?, now);
    match outgoing.kind {
        MailKind::Invitation { .. } | MailKind::Claim if !invitations::is_open_mail(chat, id, now) => None,
        MailKind::Invitation { link }
            if chat.accounts.administers(outgoing.author)
                && (link.is_none() || chat.credentials.allows_password(None)) =>
        {
            invitation(chat, outgoing.author, confirmation(link.unwrap_or(id.entry)), || {
                invitations::sign_mail(chat, id, now)
            })
        }
        MailKind::Claim if may_send_claim(chat, id, outgoing) => {
            invitation(chat, outgoing.author, None, || {
                let note = note_of_mail(chat, id)?;
                sign_for(
                    chat,
                    outgoing,
                    note,
                    chat.invitations.end_of_note(note)?,
                    Some(chat.accounts.account_name(id.user).key),
                )
            })
        }
        MailKind::Reset => {
            Some(MailContent::Reset { code: credentials::sign_reset_link(chat, id.user, id.entry, now)? })
        }
        MailKind::Confirmation if mail::may_choose_address(chat, id.user) => {
            Some(MailContent::Confirmation { code: confirmation(0)? })
        }
        MailKind::Alert => mail::alert_content(chat, id, outgoing),
        MailKind::Test => Some(MailContent::Test),
        MailKind::Invitation { .. } | MailKind::Claim | MailKind::Confirmation | MailKind::Unread => None,
    }
}

fn invitation(
    chat: &ChatState,
    author: Index,
    confirmation: Option<String>,
    sign: impl FnOnce() -> Option<(String, WallTime)>,
) -> Option<MailContent> {
    let by = (author != OPERATOR).then(|| channels::label(chat, author, author));
    if !chat.credentials.allows_password(None) {
        return Some(MailContent::Invitation { by, code: None, until: None, confirmation: None });
    }
    let (code, until) = sign()?;
    Some(MailContent::Invitation {
        by,
        code: Some(code),
        until: (until != WallTime::NEVER).then_some(until),
        confirmation,
    })
}

fn sign_for(
    chat: &ChatState,
    outgoing: &OutgoingMail,
    id: u64,
    until: WallTime,
    user: Option<String>,
) -> Option<(String, WallTime)> {
    let issuer = (outgoing.author != OPERATOR).then_some(outgoing.author);
    Some((
        invitations::sign_invitation_by(chat, issuer, &Invitation { id, until, is_admin: false, user })?,
        until,
    ))
}
