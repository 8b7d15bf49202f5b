//! E-mail: invitations, forgotten passwords, new addresses, alerts, and one mail about what somebody has missed.
//!
//! A *letter* is a mail that waits. It is logged before it is sent, and struck off afterwards. So a change of coordinator may repeat a
//! mail, but loses none. A letter holds no secret: its link is signed when the [mailer] sends it, if it is still allowed then.
//!
//! **Keeps** the letters, the mailed invitations, each person's choices, and who has not been back since their last mail.
//!
//! **Uses** `accounts`, `channels`, `attention` and `logins`. Against the order, it asks `administration` for the team's name.

pub(super) mod alerts;
pub(super) mod content;
pub(super) mod health;
pub(super) mod invitations;
mod links;
pub(super) mod mailer;
pub(super) mod operations;
pub(super) mod reads;
mod unread;

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Entry, ErasableData, Index, RequestId, Text};
use papo_protocol::{INVITATION_LIFETIME, MailLanguage, Operation, Refusal};
use serde::{Deserialize, Serialize};

use self::alerts::AccountChange;
use self::invitations::MailedInvitations;
use super::ChatState;
use super::ending::Ending;
use super::erasable_text::ErasableText;
use super::operation::ApplyContext;
use super::snapshot::Texts;

/// After this time a letter that no server has taken is given up, and an unread message is no longer worth a mail.
const LETTER_LIFETIME: Duration = INVITATION_LIFETIME;
/// Requests for mails are refused while this many letters wait.
const MAX_LETTERS: usize = 100_000;
/// How many resets and confirmations one account can cause in an hour.
const REQUESTS_AN_HOUR: usize = 5;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Mails {
    letters: BTreeMap<LetterId, Letter>,
    people: BTreeMap<Index, Recipient>,
    /// Whether the coordinator has noted that it sends mail.
    is_on: bool,
    invitations: MailedInvitations,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct LetterId {
    /// The entry that asked for the letter.
    entry: Index,
    /// The account that it concerns; 0 for somebody who has none.
    user: Index,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Letter {
    kind: LetterKind,
    author: Index,
    time: WallTime,
    language: Option<MailLanguage>,
    /// `None` for the address of its account.
    address: Option<ErasableText>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum LetterKind {
    /// To make an account, perhaps with an invitation link.
    Invitation {
        link: Option<u64>,
    },
    /// To take an account that nobody can log in to.
    Claim,
    Reset,
    Confirmation,
    Unread,
    Test,
    Alert,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Recipient {
    has_stopped_unread: bool,
    language: Option<MailLanguage>,
    /// The entry of the letter about unread messages, until they are back.
    awaited_since: Option<Index>,
    /// The entry by which they were last back. They have seen the marks of all earlier calls.
    returned_at: Index,
    /// Counts only before cluster version 5.
    invited_at: Option<WallTime>,
    /// The id of the invitation with which they have made their account, and when they did.
    registration: Option<(u64, WallTime)>,
    /// The times of the last resets and confirmations.
    requests: Vec<WallTime>,
    /// What each waiting alert tells, by its entry.
    alerts: BTreeMap<Index, Vec<AccountChange>>,
    /// A link that stops their mails works only if it was signed since this entry.
    stops_from: Index,
}

impl Letter {
    fn new(
        kind: LetterKind,
        context: ApplyContext,
        time: WallTime,
        language: Option<MailLanguage>,
        address: Option<&Text>,
    ) -> Self {
        let address = address.map(|address| ErasableText::new(context.index, address));
        Self { kind, author: context.author, time, language, address }
    }
}

impl Mails {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        self.invitations.load(texts)?;
        let mut addresses = self.letters.values_mut().filter_map(|letter| letter.address.as_mut());
        addresses.try_for_each(|address| texts.fill(address, "email"))
    }

    fn require_room(&self) -> Result<(), Refusal> {
        if self.letters.len() < MAX_LETTERS { Ok(()) } else { Err(Refusal::TooManyMails) }
    }

    fn may_request(&self, user: Index, now: WallTime) -> bool {
        let oldest = self.people.get(&user).and_then(|it| it.requests.iter().nth_back(REQUESTS_AN_HOUR - 1));
        self.require_room().is_ok() && oldest.is_none_or(|oldest| oldest.plus(Duration::from_hours(1)) <= now)
    }

    fn add(&mut self, entry: Index, user: Index, letter: Letter) {
        match letter.kind {
            LetterKind::Claim => self.recipient(user).invited_at = Some(letter.time),
            LetterKind::Unread => self.recipient(user).awaited_since = Some(entry),
            LetterKind::Reset | LetterKind::Confirmation => {
                let requests = &mut self.recipient(user).requests;
                requests.push(letter.time);
                requests.drain(..requests.len().saturating_sub(REQUESTS_AN_HOUR));
            }
            LetterKind::Invitation { .. } | LetterKind::Test | LetterKind::Alert => {}
        }
        self.letters.insert(LetterId { entry, user }, letter);
    }

    fn recipient(&mut self, user: Index) -> &mut Recipient {
        self.people.entry(user).or_default()
    }
}

impl ChatState {
    /// Strikes off a letter, and erases its address unless its invitation goes on.
    fn remove_letter(&mut self, id: LetterId) -> Option<LetterKind> {
        let letter = self.mails.letters.remove(&id)?;
        if letter.kind == LetterKind::Alert {
            self.end_alert(id, &letter.address?);
        } else if !self.rules().tracks_invitations() || self.mails.invitations.get(id).is_none() {
            self.erasures.extend(letter.address.map(|address| ErasableData::Text(address.set)));
        }
        Some(letter.kind)
    }

    /// The same for one that was not sent, so that it keeps no later mail away.
    fn discard_letter(&mut self, id: LetterId) {
        let kind = self.remove_letter(id);
        if kind.is_some() {
            self.end_mailed_invitation(id);
        }
        match kind {
            Some(LetterKind::Claim) => self.mails.recipient(id.user).invited_at = None,
            Some(LetterKind::Unread) => self.mails.recipient(id.user).awaited_since = None,
            Some(
                LetterKind::Invitation { .. }
                | LetterKind::Reset
                | LetterKind::Confirmation
                | LetterKind::Test
                | LetterKind::Alert,
            )
            | None => {}
        }
    }

    /// Discards the letters that `is_meant` selects by their accounts and their authors. Alerts stay, or a thief could suppress them.
    pub(super) fn discard_letters(&mut self, is_meant: impl Fn(Index, Index) -> bool) {
        let letters = self.mails.letters.iter().filter(|(_, letter)| letter.kind != LetterKind::Alert);
        let meant = letters.filter(|(id, letter)| is_meant(id.user, letter.author));
        let meant: Vec<_> = meant.map(|(id, _)| *id).collect();
        for id in meant {
            self.discard_letter(id);
        }
    }

    /// Whether the user has had a mail about unread messages, and has not been back since.
    pub fn is_awaited(&self, user: Index) -> bool {
        self.mails.people.get(&user).is_some_and(|it| it.awaited_since.is_some())
    }

    fn note_return(&mut self, user: Index, index: Index) {
        let Some(recipient) = self.mails.people.get_mut(&user) else { return };
        if let Some(entry) = recipient.awaited_since.take() {
            recipient.returned_at = index;
            self.remove_letter(LetterId { entry, user });
        }
    }

    /// The mails so far may have gone to a stranger, or to nobody.
    fn note_new_address(&mut self, user: Index, index: Index) {
        self.note_return(user, index);
        if self.mails.people.get_mut(&user).and_then(|it| it.invited_at.take()).is_some() {
            self.discard_letters(|recipient, _| recipient == user);
            self.end_invitations_for(user);
        }
        self.end_mailed_invitations_for(user);
    }

    /// Call it for every accepted entry.
    pub(super) fn note_in_mail(&mut self, entry: &Entry, context: ApplyContext) {
        let Some(operation) = entry.payload.operation() else { return };
        if let Operation::SetEmail(change) = operation {
            let user = change.user.as_ref().map_or(context.author, |user| user.id(context.index));
            self.note_new_address(user, context.index);
        }
        if context.is_imported {
            return;
        }
        if let Operation::Login(login) = operation
            && let Some(grant) = login.grant.filter(|grant| !grant.is_named())
        {
            self.mails.recipient(context.author).registration = Some((grant.id, self.wall_time()));
        }
        // An open page writes some things by itself, and so does a servidor. Neither shows that a person is there.
        let is_by_hand = operation.handler().conversation().is_some()
            || matches!(
                operation,
                Operation::MarkAsRead(_) | Operation::MarkAllRead(_) | Operation::MarkUnread(_)
            );
        if is_by_hand && !matches!(entry.request_id, Some(RequestId::Operator(_))) {
            self.note_return(context.author, context.index);
        }
        while let Some((&id, oldest)) = self.mails.letters.first_key_value()
            && oldest.time.plus(LETTER_LIFETIME) <= self.erasing_time()
        {
            self.discard_letter(id);
        }
        self.expire_mailed_invitations();
    }

    /// Call it when the clock was set back to `now`, so that mails from the future count against no limit.
    pub(super) fn forget_mails_after(&mut self, now: WallTime) {
        for person in self.mails.people.values_mut() {
            person.requests.retain(|time| *time <= now);
        }
    }

    /// Whether the account waits for its person, or has lost every way in, as by a deactivation.
    fn needs_invitation(&self, user: Index) -> bool {
        self.is_claimable(user)
            || self.rules().tracks_invitations() && self.is_without_password(user) && !self.has_identity(user)
    }

    /// Whether `author` may invite somebody to take that account.
    fn may_offer(&self, author: Index, user: Index) -> bool {
        self.needs_invitation(user)
            && (author != user || self.is_claimable(user))
            && self.is_person(user)
            && !self.is_removed(user)
            && self.may_give_away(author, user)
    }

    /// The accounts that wait for their people, who have no mailed invitation that still works.
    fn uninvited(&self, author: Index, now: WallTime) -> impl Iterator<Item = Index> {
        let is_invited = move |user: &Index| {
            if self.rules().tracks_invitations() {
                return self.is_invited_by_mail(*user, now);
            }
            let invited_at = self.mails.people.get(user).and_then(|it| it.invited_at);
            invited_at.is_some_and(|time| now < time.plus(INVITATION_LIFETIME))
        };
        let waiting = self
            .user_names()
            .listed()
            .filter(|user| self.is_claimable(*user) && !self.has_suspended_address(*user));
        waiting.filter(move |user| self.may_offer(author, *user) && !is_invited(user))
    }

    /// Whether the user decides their own address. Otherwise a provider or the company's directory does.
    fn may_choose_address(&self, user: Index) -> bool {
        self.accounts.password(user).is_some() && !self.has_identity(user) && !self.is_managed(user)
    }

    pub(super) fn end_in_mail(&mut self, ending: Ending) {
        match ending {
            Ending::Credentials(user) => self.discard_letters(|_, author| author == user),
            Ending::AccountDeleted(user) => {
                self.discard_letters(|recipient, _| recipient == user);
                self.discard_alerts_of(user);
                self.mails.people.remove(&user);
                self.end_mailed_invitations_for(user);
                self.forget_accepted_mails(user);
            }
            Ending::AccountDeactivated(user) => {
                self.end_mailed_invitations_for(user);
                self.discard_alerts_of(user);
            }
            Ending::SessionKey => self.end_signed_mails(),
            Ending::Sessions(..) | Ending::ChannelDeleted(_) => {}
        }
    }
}
