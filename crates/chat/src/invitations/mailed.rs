//! The invitations that were mailed, from the request until they are used, revoked or expired.
//!
//! Each mail is an invitation of its own, with its own author and end. Those for one *invitee* are used up and revoked together.
//! Before cluster version 5 they are only recorded, so that they can be listed and revoked after the upgrade.

pub(crate) mod acceptance;
pub(crate) mod places;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::{ErasableData, Index};
use papo_protocol::operation::NoteInvitation;
use papo_protocol::query::{MailDelivery, NamedInvitation};
use papo_protocol::{INVITATION_LIFETIME, Refusal, RegistrationRule};
use serde::{Deserialize, Serialize};

use self::acceptance::Acceptance;
use super::Invitations;
use crate::erasable_text::{ErasableText, Texts};
use crate::invitations::invitation_note;
use crate::outbox::{self, MailId, MailKind, OutgoingMail};
use crate::pairs::Pairs;
use crate::shortlist::Shortlist;
use crate::{ChatState, Claims, timekeeping};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct MailedInvitations {
    by_mail: BTreeMap<MailId, MailedInvitation>,
    by_invitee: BTreeSet<(Index, MailId)>,
    by_end: BTreeSet<(WallTime, MailId)>,
    /// The entries of the invitations for newcomers: by their addresses, and by all that could point to an account of theirs.
    #[serde(skip)]
    by_address: Shortlist,
    /// Who has come, by the entries of their invitations.
    accepted: BTreeMap<Index, Acceptance>,
    accepted_by_user: Pairs,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct MailedInvitation {
    /// The account, or for a newcomer the entry that first invited their address.
    invitee: Index,
    author: Index,
    until: WallTime,
    delivery: MailDelivery,
    /// The address of a newcomer. Before cluster version 5, it is erased with the mail.
    address: Option<ErasableText>,
    /// The invitation link of which a newcomer gets one place.
    link: Option<u64>,
    /// The note under which the invitation for an account is signed.
    pub(crate) note: Option<Index>,
}

impl MailId {
    const fn of_newcomer(entry: Index) -> Self {
        Self { entry, user: 0 }
    }
}

impl MailedInvitations {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        for address in self.by_mail.values_mut().filter_map(|invitation| invitation.address.as_mut()) {
            texts.fill(address, "email")?;
            index_address(&mut self.by_address, address.set, &address.text);
        }
        Some(())
    }

    pub(crate) fn get(&self, id: MailId) -> Option<&MailedInvitation> {
        self.by_mail.get(&id)
    }

    fn insert(&mut self, id: MailId, invitation: MailedInvitation) {
        self.by_invitee.insert((invitation.invitee, id));
        self.by_end.insert((invitation.until, id));
        if let Some(address) = &invitation.address {
            index_address(&mut self.by_address, id.entry, &address.text);
        }
        self.by_mail.insert(id, invitation);
    }

    fn remove(&mut self, id: MailId) -> Option<MailedInvitation> {
        let invitation = self.by_mail.remove(&id)?;
        self.by_invitee.remove(&(invitation.invitee, id));
        self.by_end.remove(&(invitation.until, id));
        self.by_address.remove(id.entry);
        Some(invitation)
    }

    /// The newest first.
    fn of_invitee(&self, invitee: Index) -> impl Iterator<Item = (MailId, &MailedInvitation)> {
        let all = (invitee, MailId::of_newcomer(0))..=(invitee, MailId::of_newcomer(Index::MAX));
        self.by_invitee.range(all).rev().filter_map(|(_, id)| Some((*id, self.get(*id)?)))
    }

    /// The newcomer who is invited at this address already.
    pub(crate) fn invitee_at(&self, address: &str) -> Option<Index> {
        self.by_address.find(&address.to_ascii_lowercase()).find_map(|entry| {
            let invitation = self.get(MailId::of_newcomer(entry))?;
            invitation.address.as_ref()?.text.eq_ignore_ascii_case(address).then_some(invitation.invitee)
        })
    }
}

fn index_address(by_address: &mut Shortlist, entry: Index, address: &str) {
    let mut texts = Claims::invited(address, entry).indexed_texts();
    texts.push(address.to_ascii_lowercase());
    by_address.set(entry, texts.iter().map(String::as_str));
}

pub(crate) fn add_mailed_invitation(
    chat: &mut ChatState,
    id: MailId,
    invitee: Index,
    outgoing: OutgoingMail,
) {
    let invitation = MailedInvitation {
        invitee,
        author: outgoing.author,
        until: outgoing.time.plus(INVITATION_LIFETIME),
        delivery: MailDelivery::Waiting,
        address: outgoing.address.clone(),
        link: if let MailKind::Invitation { link } = outgoing.kind { link } else { None },
        note: None,
    };
    chat.invitations.issuers.insert(invitation.author);
    chat.invitations.mailed.insert(id, invitation);
    chat.outbox.add(id.entry, id.user, outgoing);
}

/// Strikes off a mail of any kind on which the mail server has given its last word.
pub(crate) fn finish_mail(chat: &mut ChatState, id: MailId, delivery: MailDelivery) {
    if remove_mail(chat, id).is_none() {
        return;
    }
    let Some(invitation) = chat.invitations.mailed.remove(id) else { return };
    if chat.cluster.rules().tracks_invitations() {
        chat.invitations.mailed.insert(id, MailedInvitation { delivery, ..invitation });
    } else if let Some(link) = invitation.link {
        chat.invitations.note_mailed_secret(link, invitation.author);
    } else {
        chat.invitations.mailed.insert(id, MailedInvitation { delivery, address: None, ..invitation });
    }
}

/// What to log before the invitation for an account is mailed.
pub(crate) fn note_for_mail(chat: &ChatState, id: MailId) -> NoteInvitation {
    NoteInvitation {
        letter: Some(id.entry),
        ..invitation_note(chat, &chat.accounts.account_name(id.user), false)
    }
}

/// Gives a new note for an account to the mail that has asked for it, and returns that mail's entry. Any other note ends the
/// invitations that were mailed.
pub(super) fn attach_note(
    chat: &mut ChatState,
    user: Index,
    outgoing: Option<Index>,
    note: Index,
    until: WallTime,
) -> Result<Option<Index>, Refusal> {
    let found = chat.invitations.mailed.of_invitee(user).find(|(id, invitation)| match outgoing {
        Some(entry) => id.entry == entry && invitation.note.is_none(),
        // Before cluster version 5, a mail takes whichever note comes next.
        None => !chat.cluster.rules().tracks_invitations() && invitation.delivery == MailDelivery::Waiting,
    });
    let found = found.map(|(id, _)| id).and_then(|id| Some((id, chat.invitations.mailed.remove(id)?)));
    if outgoing.is_none() {
        end_mailed_invitations_for(chat, user);
    }
    let Some((id, invitation)) = found else {
        return if outgoing.is_some() { Err(Refusal::NoSuchInvitation) } else { Ok(None) };
    };
    chat.invitations.mailed.insert(id, MailedInvitation { note: Some(note), until, ..invitation });
    Ok(Some(id.entry))
}

/// Whether an invitation can be used, as far as that depends on no text.
pub(crate) fn is_open_mail(chat: &ChatState, id: MailId, now: WallTime) -> bool {
    chat.invitations.mailed.get(id).is_some_and(|invitation| {
        now < invitation.until
            && chat.accounts.administers(invitation.author)
            && invitation.link.is_none_or(|link| chat.invitations.link_grant(link, now).is_some())
            && invitation.note.is_none_or(|note| chat.invitations.end_of_note(note).is_some())
            && (id.user == 0 || is_still_offered(chat, id, invitation))
    })
}

fn is_still_offered(chat: &ChatState, id: MailId, invitation: &MailedInvitation) -> bool {
    may_offer(chat, invitation.author, id.user)
        && !chat.accounts.has_unconfirmed_address(id.user)
        && chat.accounts.email_set_at(id.user).is_some_and(|set| set < id.entry)
        && invitation.note.is_none_or(|note| chat.accounts.valid_from(id.user) < Some(note))
}

/// Whether the invitation that this entry has mailed to an account can be used.
pub(super) fn is_open_claim(chat: &ChatState, entry: Index, user: Index, now: WallTime) -> bool {
    is_open_mail(chat, MailId { entry, user }, now)
}

fn newest_open_mail(
    chat: &ChatState,
    invitee: Index,
    link: Option<u64>,
    now: WallTime,
) -> Option<(MailId, &MailedInvitation)> {
    let mut mails = chat.invitations.mailed.of_invitee(invitee);
    mails.find(|(id, invitation)| invitation.link == link && is_open_mail(chat, *id, now))
}

pub(crate) fn is_invited_by_mail(chat: &ChatState, user: Index, now: WallTime) -> bool {
    let newest = newest_open_mail(chat, user, None, now);
    newest.is_some_and(|(_, invitation)| invitation.delivery != MailDelivery::Refused)
}

/// The open invitations with ids above `after`: up to `limit` for newcomers, and as many for accounts.
pub(super) fn mailed_invitations(
    chat: &ChatState,
    flag: RegistrationRule,
    after: u64,
    limit: usize,
    now: WallTime,
) -> impl Iterator<Item = NamedInvitation> {
    let all = &chat.invitations.mailed;
    let first = after.saturating_add(1);
    let newcomers = all.by_mail.range(MailId::of_newcomer(first)..).map(|(id, _)| *id);
    let accounts = all.by_invitee.range((first, MailId::of_newcomer(0))..).map(|(_, id)| *id);
    let describe = move |id| {
        let description = describe_mail(chat, id, now)?;
        let mail = all.get(id)?;
        let obstacle = crate::invitations::obstacle_of_mail(chat, flag, mail.author, mail.link);
        Some(NamedInvitation { obstacle: obstacle.map(|it| it.to_string()), ..description })
    };
    let newcomers = newcomers.filter(|id| id.user == 0).filter_map(describe).take(limit);
    newcomers.chain(accounts.filter(|id| id.user != 0).filter_map(describe).take(limit))
}

/// The address to which that entry has mailed an invitation for a newcomer, while that is open.
pub(super) fn awaited_newcomer(chat: &ChatState, entry: Index, now: WallTime) -> Option<String> {
    describe_mail(chat, MailId::of_newcomer(entry), now)?.email
}

/// Of the mails that give one invitee the same access, only the newest is listed.
fn is_listed_mail(chat: &ChatState, id: MailId, mail: &MailedInvitation, now: WallTime) -> bool {
    newest_open_mail(chat, mail.invitee, mail.link, now).is_some_and(|(newest, _)| newest == id)
        && crate::invitations::awaits_addressee(chat, id, mail)
}

fn describe_mail(chat: &ChatState, id: MailId, now: WallTime) -> Option<NamedInvitation> {
    let invitation = chat.invitations.mailed.get(id).filter(|mail| is_listed_mail(chat, id, mail, now))?;
    let newcomer = id.user == 0;
    let email =
        invitation.address.as_ref().map(|address| &*address.text).or_else(|| chat.accounts.email(id.user));
    let user = if newcomer { email.unwrap_or_default() } else { chat.accounts.user_names().display(id.user) };
    let link = invitation.link.and_then(|link| chat.invitations.link_grant(link, now));
    Some(NamedInvitation {
        // One entry can invite many accounts.
        id: if newcomer { id.entry } else { id.user },
        user: user.to_owned(),
        by: crate::invitations::name_of_issuer(chat, invitation.author),
        admin: false,
        until: timestamp::format(chat.invitations.end_of_mail(invitation, now)),
        mail: Some(invitation.delivery),
        email: email.map(str::to_owned),
        newcomer,
        link_id: invitation.link,
        guest: link.is_some_and(|grant| grant.guest_link().is_some()),
        obstacle: None,
    })
}

impl Invitations {
    fn end_of_mail(&self, invitation: &MailedInvitation, now: WallTime) -> WallTime {
        let link = invitation.link.and_then(|link| self.link_grant(link, now));
        link.map_or(invitation.until, |link| link.until.min(invitation.until))
    }
}

/// Ends an invitation for good, takes back its mail, and erases its address.
pub(crate) fn end_mailed_invitation(chat: &mut ChatState, id: MailId) {
    let Some(invitation) = chat.invitations.mailed.remove(id) else { return };
    if !chat.cluster.rules().tracks_invitations() {
        return;
    }
    remove_mail(chat, id);
    chat.erasures.extend(invitation.address.map(|address| ErasableData::Text(address.set)));
    if let Some(note) = invitation.note {
        crate::invitations::erase_invitation_note(chat, note);
    }
    if id.user == 0 {
        // The code in a mail of 0.4.0 is that of a plain invitation with this id.
        chat.invitations.spend_invitation(id.entry, invitation.until);
    }
}

/// Returns whether `is_meant` has selected any.
fn end_mailed_invitations(
    chat: &mut ChatState,
    is_meant: impl Fn(MailId, &MailedInvitation) -> bool,
) -> bool {
    let all = chat.invitations.mailed.by_mail.iter();
    let meant: Vec<_> = all.filter(|(id, mail)| is_meant(**id, mail)).map(|(id, _)| *id).collect();
    for id in &meant {
        end_mailed_invitation(chat, *id);
    }
    !meant.is_empty()
}

pub(crate) fn end_mailed_invitations_for(chat: &mut ChatState, invitee: Index) {
    for id in chat.invitations.mailed.of_invitee(invitee).map(|(id, _)| id).collect::<Vec<_>>() {
        end_mailed_invitation(chat, id);
    }
}

pub(super) fn end_mailed_invitations_by(chat: &mut ChatState, author: Index) {
    end_mailed_invitations(chat, |_, invitation| invitation.author == author);
}

pub(super) fn end_mails_of_link(chat: &mut ChatState, link: u64) {
    end_mailed_invitations(chat, |_, invitation| invitation.link == Some(link));
}

/// Call it when the key is replaced. The mails that wait will be signed with the new one.
pub(crate) fn end_signed_mails(chat: &mut ChatState) {
    end_mailed_invitations(chat, |_, mail| mail.delivery != MailDelivery::Waiting || mail.note.is_some());
}

/// Ends all mails to the people whom `id` stands for: as it is listed, as a note, or as the entry that has invited them.
pub(super) fn revoke_mailed_invitations(chat: &mut ChatState, id: u64) -> bool {
    let all = chat.invitations.mailed.by_mail.iter();
    let meant =
        all.filter(|(outgoing, mail)| outgoing.entry == id || mail.invitee == id || mail.note == Some(id));
    let invitees: BTreeSet<_> = meant.map(|(_, mail)| mail.invitee).collect();
    end_mailed_invitations(chat, |_, mail| invitees.contains(&mail.invitee))
}

pub(crate) fn expire_mailed_invitations(chat: &mut ChatState) {
    while let Some(&(until, id)) = chat.invitations.mailed.by_end.first()
        && until <= timekeeping::erasing_time(chat)
    {
        end_mailed_invitation(chat, id);
    }
}

/// Strikes off a mail, and erases its address unless its invitation goes on.
pub(crate) fn remove_mail(chat: &mut ChatState, id: MailId) -> Option<MailKind> {
    let outgoing = chat.outbox.outgoing_mails.remove(&id)?;
    if outgoing.kind == MailKind::Alert {
        outbox::end_alert(chat, id, &outgoing.address?);
    } else if !chat.cluster.rules().tracks_invitations() || chat.invitations.mailed.get(id).is_none() {
        chat.erasures.extend(outgoing.address.map(|address| ErasableData::Text(address.set)));
    }
    Some(outgoing.kind)
}

/// Whether the account waits for its person, or has lost every way in, as by a deactivation.
pub(crate) fn needs_invitation(chat: &ChatState, user: Index) -> bool {
    chat.accounts.is_claimable(user)
        || chat.cluster.rules().tracks_invitations()
            && chat.accounts.is_without_password(user)
            && !chat.credentials.has_identity(user)
}

/// Whether `author` may invite somebody to take that account.
pub(crate) fn may_offer(chat: &ChatState, author: Index, user: Index) -> bool {
    needs_invitation(chat, user)
        && (author != user || chat.accounts.is_claimable(user))
        && chat.accounts.is_person(user)
        && !chat.accounts.is_removed(user)
        && chat.accounts.may_give_away(author, user)
}
