//! Who may use the invitation that was mailed to a newcomer, and what they get with it.

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, Name, Text};
use papo_protocol::operation::RevokeInvitation;
use papo_protocol::{Doubt, InvitationGrant, Refusal};
use serde::{Deserialize, Serialize};

use super::MailedInvitation;
use crate::accounts::identify::{Claims, Identification};
use crate::mail::LetterId;
use crate::{ChatState, Invitation};

/// What the code in such a mail has where other invitations have `user` or `admin`.
const ROLE: &str = "mail";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Acceptance {
    user: Index,
    /// The entry of the mail that they have used.
    used: Index,
    /// For that mail: the entry that holds the invited address, for as long as the account has that.
    address: Index,
}

impl ChatState {
    /// The code for a newcomer's mail, and when it expires.
    pub(in crate::mail) fn sign_mail(&self, id: LetterId, now: WallTime) -> Option<(String, WallTime)> {
        let mail = self.mails.invitations.get(id)?;
        let until = self.end_of_mail(mail, now);
        let invitation = Invitation { id: id.entry, until, is_admin: false, user: None };
        // A link stays an administrator's invitation when an operator mails it.
        let issuer =
            (mail.author != OPERATOR).then_some(mail.author).or_else(|| self.issuer_of_link(mail.link?));
        Some((self.session_key()?.sign_invitation_as(ROLE, &invitation, id.entry, issuer), until))
    }

    /// The entry that has mailed this code to a newcomer, if it is such a code. The invitation may have ended.
    pub(crate) fn mail_of_code(&self, code: &str) -> Option<Index> {
        let (signed, ..) = self.session_key()?.read_invitation(code)?;
        let mail = self.mails.invitations.get(LetterId::of_newcomer(signed.id));
        // Mails of 0.4.0 hold a plain invitation.
        let is_earlier = signed.user.is_none() && mail.is_some_and(|mail| mail.until == signed.until);
        (is_earlier || code.split('.').nth(3) == Some(ROLE)).then_some(signed.id)
    }

    fn open_mail(&self, entry: Index, now: WallTime) -> Result<&MailedInvitation, Refusal> {
        let id = LetterId::of_newcomer(entry);
        self.mails.invitations.get(id).filter(|_| self.is_open_mail(id, now)).ok_or(Refusal::InvitationUsed)
    }

    /// Who reads a mail. That may have changed since it was sent.
    fn addressee(&self, entry: Index, mail: &MailedInvitation) -> Identification {
        match (self.mails.invitations.accepted.get(&entry), &mail.address) {
            (Some(acceptance), _) => Identification::Known(acceptance.user),
            (None, Some(address)) => self.identify(&Claims::invited(&address.text, entry)),
            (None, None) => Identification::Stranger,
        }
    }

    /// The account that an import or a directory has made for the reader since; `None` if they may make a new one.
    fn account_for_mail(&self, entry: Index, mail: &MailedInvitation) -> Result<Option<Index>, Refusal> {
        let may_take = |user| {
            mail.link.is_none() && !self.is_safe_from_admins(user) && !self.has_unconfirmed_address(user)
        };
        match self.addressee(entry, mail) {
            Identification::Stranger => Ok(None),
            Identification::Proven(user) if may_take(user) => Ok(Some(user)),
            Identification::Doubtful(_, Doubt::Deactivated | Doubt::Deleted) => Err(Refusal::InvitationUsed),
            Identification::Known(_) | Identification::Proven(_) | Identification::Doubtful(..) => {
                Err(Refusal::AddressTaken)
            }
        }
    }

    /// The guest who reads a mail, and can add its channels to their account.
    fn guest_for_mail(&self, entry: Index, mail: &MailedInvitation) -> Option<Index> {
        match self.addressee(entry, mail) {
            Identification::Known(user) | Identification::Doubtful(user, Doubt::InUse) => {
                (mail.link.is_some() && self.is_guest(user)).then_some(user)
            }
            Identification::Proven(_) | Identification::Doubtful(..) | Identification::Stranger => None,
        }
    }

    /// Whether the reader of a mail has any use for it.
    pub(super) fn awaits_addressee(&self, id: LetterId, mail: &MailedInvitation) -> bool {
        self.account_for_mail(id.entry, mail).is_ok() || self.guest_for_mail(id.entry, mail).is_some()
    }

    /// The only account that the invitation of this entry opens, if it makes no new one.
    pub(crate) fn invited_account(&self, entry: Index, now: WallTime) -> Result<Option<Index>, Refusal> {
        self.account_for_mail(entry, self.open_mail(entry, now)?)
    }

    /// What the invitation of this entry allows a login under that name.
    pub(crate) fn mail_grant(
        &self,
        entry: Index,
        name: &Name,
        now: WallTime,
    ) -> Result<InvitationGrant, Refusal> {
        let mail = self.open_mail(entry, now)?;
        let account = self.account_for_mail(entry, mail)?;
        let namesake = self.user_names().find(name);
        if account.is_some() && account != namesake {
            return Err(Refusal::AddressTaken);
        }
        // An imported name can be free to register although its address says that it is somebody else's.
        if account.is_none() && namesake.is_some_and(|user| self.email(user).is_some()) {
            return Err(Refusal::UserExists);
        }
        let grant = match mail.link {
            Some(link) => self.link_grant(link, now).ok_or(Refusal::InvitationUsed)?,
            None => InvitationGrant::single(entry, mail.until, account.is_some()),
        };
        Ok(self.with_origin(grant, mail.author, Some(entry)))
    }

    /// The link for guests and the entry of a mail whose channels this user may add to their account.
    pub fn mailed_guest_link(&self, code: &str, user: Index, now: WallTime) -> Option<(u64, Index)> {
        let entry = self.mail_of_code(code)?;
        let mail = self.open_mail(entry, now).ok()?;
        let link = self.link_grant(mail.link?, now)?.guest_link()?;
        let is_theirs = self.addressee(entry, mail) == Identification::Stranger
            || self.guest_for_mail(entry, mail) == Some(user);
        is_theirs.then_some((link, entry))
    }

    /// Whether the user has used this mailed invitation, or another one to the same address.
    pub fn has_accepted_mail(&self, code: &str, user: Index) -> bool {
        let acceptance =
            self.mail_of_code(code).and_then(|entry| self.mails.invitations.accepted.get(&entry));
        acceptance.is_some_and(|acceptance| acceptance.user == user)
    }

    /// Whether nothing has ended a newcomer's invitation while the user's request was on its way.
    pub(crate) fn may_accept_mail(&self, entry: Index, user: Index) -> bool {
        let acceptance = self.mails.invitations.accepted.get(&entry);
        self.open_mail(entry, self.wall_time()).is_ok()
            && acceptance.is_none_or(|earlier| earlier.user == user)
    }

    /// Uses up a newcomer's invitations.
    pub(crate) fn accept_mail(&mut self, entry: Index, user: Index, gets_address: bool) {
        let used = LetterId::of_newcomer(entry);
        let Some(mail) = self.mails.invitations.get(used).cloned() else { return };
        if !self.rules().tracks_invitations() {
            return self.end_mailed_invitation(used);
        }
        if let Some(address) = mail.address.filter(|_| gets_address) {
            // The text now belongs to the account, and must not be erased with the letter or the invitation.
            self.remove_letter(used);
            self.mails.invitations.by_letter.entry(used).and_modify(|mail| mail.address = None);
            self.set_confirmed_email(user, entry, Some(&Text::from(&*address.text)));
        }
        let all: Vec<_> =
            self.mails.invitations.of_invitee(mail.invitee).map(|(id, mail)| (id, mail.link)).collect();
        for (id, link) in all {
            self.mails
                .invitations
                .accepted
                .insert(id.entry, Acceptance { user, used: entry, address: entry });
            // A guest can still add the channels of another link.
            if !self.is_guest(user) || link.is_none() || link == mail.link {
                self.end_mailed_invitation(id);
            }
        }
    }

    /// The entry of the invitation that holds the user's address. Backups lack that entry.
    pub(in crate::mail) fn invitation_with_address_of(&self, user: Index) -> Option<Index> {
        self.email_set_at(user).filter(|entry| self.mails.invitations.accepted.contains_key(entry))
    }

    /// Notes that the entry `to` now holds the address of the invitation `from`.
    pub(in crate::mail) fn move_invited_address(&mut self, from: Index, to: Index) {
        self.mails.invitations.accepted.entry(from).and_modify(|acceptance| acceptance.address = to);
    }

    /// What must precede the deletion of somebody who was mailed, but came in another way. Nothing would recognise them afterwards.
    pub fn invitation_to_revoke(&self, author: Index, user: Index) -> Option<RevokeInvitation> {
        if author != user && !self.may_give_away(author, user) {
            return None;
        }
        let mut mails = self.mails.invitations.by_letter.iter();
        let (id, _) = mails.find(|(id, mail)| match self.addressee(id.entry, mail) {
            Identification::Proven(account) | Identification::Doubtful(account, _) => account == user,
            Identification::Known(_) | Identification::Stranger => false,
        })?;
        Some(RevokeInvitation { id: id.entry })
    }

    pub(in crate::mail) fn forget_accepted_mails(&mut self, user: Index) {
        let accepted =
            self.mails.invitations.accepted.extract_if(.., |_, acceptance| acceptance.user == user);
        for (entry, _) in accepted.collect::<Vec<_>>() {
            self.end_mailed_invitation(LetterId::of_newcomer(entry));
        }
    }

    /// The address that an event of the audit trail has invited, until it is erased. `user` is whom the event concerns, or 0.
    pub(crate) fn invited_address(&self, event: Index, user: Index) -> Option<&str> {
        let all = self.rules().tracks_invitations().then_some(&self.mails.invitations)?;
        if let Some(mail) = all.get(LetterId::of_newcomer(event)) {
            Some(&mail.address.as_ref()?.text)
        } else if let Some(&Acceptance { user, used, .. }) = all.accepted.get(&event) {
            let address = all.accepted.get(&used)?.address;
            self.email(user).filter(|_| self.email_set_at(user) == Some(address))
        } else {
            self.email(user).filter(|_| all.of_invitee(user).any(|(_, mail)| mail.note == Some(event)))
        }
    }
}
