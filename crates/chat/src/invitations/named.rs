//! Notes of the invitations for one name, so that administrators can list and end them. The invitations themselves are signed.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index, Name, NameRef};
use papo_protocol::operation::NoteInvitation;
use serde::{Deserialize, Serialize};

use super::Invitations;
use crate::erasable_text::{ErasableText, Texts};
use crate::shortlist::Shortlist;
use crate::{ChatState, invitations, timekeeping};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct InvitationNotes {
    /// By their entries, which are also their ids. One that has ended stays until it would have expired.
    pub(super) by_id: BTreeMap<Index, InvitationNote>,
    /// The pairs of an account and the id of a note for it.
    by_user: BTreeSet<(Index, Index)>,
    #[serde(skip)]
    by_key: Shortlist,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct InvitationNote {
    pub(super) name: ErasableText,
    pub(super) key: ErasableText,
    /// The account with that name, once there is one.
    pub(super) user: Option<Index>,
    pub(super) author: Index,
    pub(super) until: WallTime,
    pub(super) is_admin: bool,
    pub(super) has_ended: bool,
    /// The entry of the mail in which it is mailed.
    pub(super) outgoing: Option<Index>,
}

impl InvitationNotes {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        for (id, note) in &mut self.by_id {
            texts.fill(&mut note.name, "name")?;
            texts.fill(&mut note.key, "key")?;
            self.by_key.set(*id, [&*note.key.text]);
        }
        Some(())
    }

    pub(super) fn insert(&mut self, id: Index, note: InvitationNote) {
        self.by_user.extend(note.user.map(|user| (user, id)));
        self.by_key.set(id, [&*note.key.text]);
        self.by_id.insert(id, note);
    }

    /// The ids of the notes for an account, ascending.
    pub(super) fn of_user(&self, user: Index) -> impl DoubleEndedIterator<Item = Index> {
        self.by_user.range((user, 0)..=(user, Index::MAX)).map(|(_, id)| *id)
    }

    /// Removes the oldest note if it has expired, and returns its id.
    fn pop_expired(&mut self, now: WallTime) -> Option<Index> {
        let (id, note) = self.by_id.first_entry().filter(|it| it.get().until <= now)?.remove_entry();
        if let Some(user) = note.user {
            self.by_user.remove(&(user, id));
        }
        self.by_key.remove(id);
        Some(id)
    }
}

/// What to log before an invitation for that name is signed.
pub fn invitation_note(chat: &ChatState, name: &Name, admin: bool) -> NoteInvitation {
    NoteInvitation {
        name: name.display.as_str().into(),
        key: name.key.as_str().into(),
        user: chat.accounts.user(name).map(|_| name.clone().into()),
        admin,
        replaces: chat.invitations.notes_for(name).next().map(|(id, _)| *id),
        letter: None,
    }
}

impl Invitations {
    /// The id and the end of the last invitation that an administrator or an operator has noted for a name.
    pub fn noted_invitation(&self, author: Option<Index>, name: &Name) -> Option<(u64, WallTime)> {
        let (id, note) = self.notes_for(name).find(|(_, note)| note.author == author.unwrap_or(OPERATOR))?;
        Some((*id, note.until))
    }

    /// When an invitation expires, unless it was revoked.
    pub(crate) fn end_of_note(&self, id: Index) -> Option<WallTime> {
        self.notes.by_id.get(&id).filter(|note| !note.has_ended).map(|note| note.until)
    }

    /// The newest first.
    fn notes_for(&self, name: &Name) -> impl Iterator<Item = (&Index, &InvitationNote)> {
        let notes = &self.notes;
        let candidates = notes.by_key.find(&name.key).rev().filter_map(|id| notes.by_id.get_key_value(&id));
        candidates.filter(|(_, note)| *note.key.text == name.key)
    }
}

/// The mail's entry and the account of a note whose mailed invitation decides about it.
pub(super) fn mail_of_note(chat: &ChatState, id: Index) -> Option<(Index, Index)> {
    let note = chat.invitations.notes.by_id.get(&id).filter(|_| chat.cluster.rules().tracks_invitations())?;
    note.outgoing.zip(note.user)
}

/// The name or the address for which that entry has made an invitation, while that is open.
pub(crate) fn open_invitee(chat: &ChatState, entry: Index) -> Option<String> {
    let now = timekeeping::wall_time(chat);
    if let Some(note) = chat.invitations.notes.by_id.get(&entry) {
        let is_open = is_open_note(chat, entry, note, now) && !has_note_ended(chat, entry, now);
        return is_open.then(|| note.name.text.to_string());
    }
    invitations::awaited_newcomer(chat, entry, now)
}

pub(super) fn has_note_ended(chat: &ChatState, id: u64, now: WallTime) -> bool {
    chat.invitations.notes.by_id.get(&id).is_some_and(|note| note.has_ended)
        || mail_of_note(chat, id)
            .is_some_and(|(entry, user)| !invitations::is_open_claim(chat, entry, user, now))
}

/// Whether an invitation for this name was revoked or replaced. One from before cluster version 4 has no note.
pub(super) fn has_invitation_ended(chat: &ChatState, id: u64, name: &Name, now: WallTime) -> bool {
    let has_newer = chat.invitations.notes_for(name).next().is_some_and(|(newest, _)| *newest != id);
    has_note_ended(chat, id, now) || has_newer && mail_of_note(chat, id).is_none()
}

pub(super) fn is_open_note(chat: &ChatState, id: Index, note: &InvitationNote, now: WallTime) -> bool {
    !note.has_ended
        && now < note.until
        && chat.accounts.administers(note.author)
        && !chat.invitations.is_cut_off_after(note.author, id)
        && invitations::account_version(chat, &note.key.text) < id
}

/// Whether this name is free, but waits for a person who is invited under it.
pub(crate) fn is_promised(chat: &ChatState, name: &NameRef) -> bool {
    let Some(name) = name.name().filter(|name| !chat.accounts.is_taken(name)) else { return false };
    chat.invitations
        .notes_for(name)
        .any(|(id, note)| is_open_note(chat, *id, note, timekeeping::wall_time(chat)))
}

/// Ends an invitation, and erases its name.
pub(crate) fn erase_invitation_note(chat: &mut ChatState, id: Index) {
    let Some(note) = chat.invitations.notes.by_id.get_mut(&id) else { return };
    note.has_ended = true;
    note.name.text = "".into();
    note.key.text = "".into();
    chat.invitations.notes.by_key.remove(id);
    chat.erasures.push(ErasableData::Text(id));
}

/// The same for all that `is_meant` selects.
pub(super) fn erase_invitation_notes(chat: &mut ChatState, is_meant: impl Fn(&InvitationNote) -> bool) {
    let meant = chat.invitations.notes.by_id.iter().filter(|(_, note)| is_meant(note));
    for id in meant.map(|(id, _)| *id).collect::<Vec<_>>() {
        erase_invitation_note(chat, id);
    }
}

/// Call it when the key that has signed them is replaced.
pub(crate) fn end_named_invitations(chat: &mut ChatState) {
    erase_invitation_notes(chat, |_| true);
}

pub(crate) fn expire_invitation_notes(chat: &mut ChatState) {
    let now = timekeeping::erasing_time(chat);
    while let Some(id) = chat.invitations.notes.pop_expired(now) {
        chat.erasures.push(ErasableData::Text(id));
    }
}
