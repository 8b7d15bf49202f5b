//! The mails that wait to be sent.
//!
//! A mail is logged before it is sent, and struck off afterwards. So a change of coordinator may repeat a mail, but loses none. A mail
//! holds no secret: its link is signed when the mailer sends it, if it is still allowed then.
//!
//! **Keeps** the mails, each person's choices, and who has not been back since their last mail.

pub(crate) mod alerts;

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, Text};
use papo_protocol::{MailLanguage, Refusal};
use serde::{Deserialize, Serialize};

use crate::ReportedChange;
use crate::erasable_text::{ErasableText, Texts};
use crate::operation::ApplyContext;

pub(crate) use self::alerts::*;

/// Requests for mails are refused while this many mails wait.
const MAX_MAILS: usize = 100_000;
/// How many resets and confirmations one account can cause in an hour.
const REQUESTS_AN_HOUR: usize = 5;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outbox {
    pub(crate) outgoing_mails: BTreeMap<MailId, OutgoingMail>,
    pub(crate) people: BTreeMap<Index, Recipient>,
    /// Whether the coordinator has noted that it sends mail.
    pub(crate) is_on: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct MailId {
    /// The entry that asked for the mail.
    pub(crate) entry: Index,
    /// The account that it concerns; 0 for somebody who has none.
    pub(crate) user: Index,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct OutgoingMail {
    pub(crate) kind: MailKind,
    pub(crate) author: Index,
    pub(crate) time: WallTime,
    pub(crate) language: Option<MailLanguage>,
    /// `None` for the address of its account.
    pub(crate) address: Option<ErasableText>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum MailKind {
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
pub(crate) struct Recipient {
    pub(crate) has_stopped_unread: bool,
    pub(crate) language: Option<MailLanguage>,
    /// The entry of the mail about unread messages, until they are back.
    pub(crate) awaited_since: Option<Index>,
    /// The entry by which they were last back. They have seen the marks of all earlier calls.
    pub(crate) returned_at: Index,
    /// Counts only before cluster version 5.
    pub(crate) invited_at: Option<WallTime>,
    /// The id of the invitation with which they have made their account, and when they did.
    pub(crate) registration: Option<(u64, WallTime)>,
    /// The times of the last resets and confirmations.
    pub(crate) requests: Vec<WallTime>,
    /// What each waiting alert tells, by its entry.
    pub(crate) alerts: BTreeMap<Index, Vec<ReportedChange>>,
    /// A link that stops their mails works only if it was signed since this entry.
    pub(crate) stops_from: Index,
}

impl OutgoingMail {
    pub(crate) fn new(
        kind: MailKind,
        context: ApplyContext,
        time: WallTime,
        language: Option<MailLanguage>,
        address: Option<&Text>,
    ) -> Self {
        let address = address.map(|address| ErasableText::new(context.index, address));
        Self { kind, author: context.author, time, language, address }
    }
}

impl Outbox {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        let mut addresses = self.outgoing_mails.values_mut().filter_map(|outgoing| outgoing.address.as_mut());
        addresses.try_for_each(|address| texts.fill(address, "email"))
    }

    pub(crate) fn require_room(&self) -> Result<(), Refusal> {
        if self.outgoing_mails.len() < MAX_MAILS { Ok(()) } else { Err(Refusal::TooManyMails) }
    }

    pub(crate) fn may_request(&self, user: Index, now: WallTime) -> bool {
        let oldest = self.people.get(&user).and_then(|it| it.requests.iter().nth_back(REQUESTS_AN_HOUR - 1));
        self.require_room().is_ok() && oldest.is_none_or(|oldest| oldest.plus(Duration::from_hours(1)) <= now)
    }

    pub(crate) fn add(&mut self, entry: Index, user: Index, outgoing: OutgoingMail) {
        match outgoing.kind {
            MailKind::Claim => self.recipient(user).invited_at = Some(outgoing.time),
            MailKind::Unread => self.recipient(user).awaited_since = Some(entry),
            MailKind::Reset | MailKind::Confirmation => {
                let requests = &mut self.recipient(user).requests;
                requests.push(outgoing.time);
                requests.drain(..requests.len().saturating_sub(REQUESTS_AN_HOUR));
            }
            MailKind::Invitation { .. } | MailKind::Test | MailKind::Alert => {}
        }
        self.outgoing_mails.insert(MailId { entry, user }, outgoing);
    }

    pub(crate) fn recipient(&mut self, user: Index) -> &mut Recipient {
        self.people.entry(user).or_default()
    }
}

impl Outbox {
    /// Ends the links that stop the user's mails, because a thief may have got one.
    pub(crate) fn end_stop_links(&mut self, user: Index, index: Index) {
        self.recipient(user).stops_from = index;
    }
}
