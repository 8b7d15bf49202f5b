//! What a letter says at the moment at which it is sent. Words and links are made outside the core.

use std::fmt;

use papo_protocol::MailLanguage;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use super::{Letter, LetterId, LetterKind};
use crate::{AccountChange, ChatState, Invitation};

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
        changes: Vec<AccountChange>,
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
    /// The [link](crate::chat::Record::link) of the first.
    pub link: String,
}

impl ChatState {
    /// Addresses the content of a letter; `None` if its account has lost the address.
    pub(super) fn mail(&self, id: LetterId, letter: &Letter, content: MailContent) -> Option<Mail> {
        let chosen = self.mails.people.get(&id.user).and_then(|it| it.language);
        Some(Mail {
            user: (id.user != 0).then(|| self.user_names().display(id.user).to_owned()),
            display_name: self.display_name(id.user).map(str::to_owned),
            language: letter.language.or(chosen),
            team: self.team_name().map(str::to_owned),
            ..Mail::new(self.address_of(id, letter)?, content)
        })
    }

    pub(super) fn address_of<'a>(&'a self, id: LetterId, letter: &'a Letter) -> Option<&'a str> {
        let own = self.email(id.user).filter(|_| !self.has_suspended_address(id.user));
        letter.address.as_ref().map_or(own, |address| Some(&address.text))
    }

    /// Whether an invitation must be noted before this letter can be sent, so that administrators can list and revoke it.
    pub(super) fn lacks_note(&self, id: LetterId, letter: &Letter) -> bool {
        letter.kind == LetterKind::Claim
            && self.allows_password(None)
            && self.may_send_claim(id, letter)
            && self.note_of_letter(id).is_none()
            && self.is_open_mail(id, self.wall_time())
    }

    fn note_of_letter(&self, id: LetterId) -> Option<Index> {
        self.mails.invitations.get(id)?.note
    }

    /// A later address may be the choice of somebody who could not have invited this person.
    fn may_send_claim(&self, id: LetterId, letter: &Letter) -> bool {
        self.may_offer(letter.author, id.user)
            && self.address_of(id, letter).is_some()
            && self.email_set_at(id.user) < Some(id.entry)
    }

    /// The content of a letter that needs no views; `None` if it is no longer allowed.
    pub(super) fn content_of(&self, id: LetterId, letter: &Letter, now: WallTime) -> Option<MailContent> {
        let confirmation =
            |invitation| self.sign_confirmation(id, invitation, self.address_of(id, letter)?, now);
        match letter.kind {
            LetterKind::Invitation { .. } | LetterKind::Claim if !self.is_open_mail(id, now) => None,
            LetterKind::Invitation { link }
                if self.administers(letter.author) && (link.is_none() || self.allows_password(None)) =>
            {
                self.invitation(letter.author, confirmation(link.unwrap_or(id.entry)), || {
                    self.sign_mail(id, now)
                })
            }
            LetterKind::Claim if self.may_send_claim(id, letter) => {
                self.invitation(letter.author, None, || {
                    let note = self.note_of_letter(id)?;
                    self.sign_for(letter, note, self.end_of_note(note)?, Some(self.account_name(id.user).key))
                })
            }
            LetterKind::Reset => {
                Some(MailContent::Reset { code: self.sign_reset_link(id.user, id.entry, now)? })
            }
            LetterKind::Confirmation if self.may_choose_address(id.user) => {
                Some(MailContent::Confirmation { code: confirmation(0)? })
            }
            LetterKind::Alert => self.alert_content(id, letter),
            LetterKind::Test => Some(MailContent::Test),
            LetterKind::Invitation { .. }
            | LetterKind::Claim
            | LetterKind::Confirmation
            | LetterKind::Unread => None,
        }
    }

    fn invitation(
        &self,
        author: Index,
        confirmation: Option<String>,
        sign: impl FnOnce() -> Option<(String, WallTime)>,
    ) -> Option<MailContent> {
        let by = (author != OPERATOR).then(|| self.label(author, author));
        if !self.allows_password(None) {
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
        &self,
        letter: &Letter,
        id: u64,
        until: WallTime,
        user: Option<String>,
    ) -> Option<(String, WallTime)> {
        let issuer = (letter.author != OPERATOR).then_some(letter.author);
        Some((self.sign_invitation_by(issuer, &Invitation { id, until, is_admin: false, user })?, until))
    }
}
