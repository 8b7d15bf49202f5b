//! Notes of the invitations for one name, so that administrators can list and end them. The invitations themselves are signed.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::chat::ChatState;
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::erasable_text::ErasableText;
use crate::chat::operation::NoteInvitation;
use crate::clock::WallTime;
use crate::log::{ErasableData, Index, Name};

/// By their entries, which are also their ids. One that has ended stays until it would have expired.
pub(super) type InvitationNotes = BTreeMap<Index, InvitationNote>;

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
}

impl ChatState {
    /// What to log before an invitation for that name is signed.
    pub fn invitation_note(&self, name: &Name, admin: bool) -> NoteInvitation {
        NoteInvitation {
            name: name.display.as_str().into(),
            key: name.key.as_str().into(),
            user: self.user(name).map(|_| name.clone().into()),
            admin,
            replaces: self.notes_for(name).next().map(|(id, _)| *id),
        }
    }

    /// The id and the end of the last invitation that an administrator or an operator has noted for a name.
    pub fn noted_invitation(&self, author: Option<Index>, name: &Name) -> Option<(u64, WallTime)> {
        let (id, note) = self.notes_for(name).find(|(_, note)| note.author == author.unwrap_or(OPERATOR))?;
        Some((*id, note.until))
    }

    /// The last invitation for an account that was noted after an entry: its id, and its end unless it was revoked.
    pub(in crate::chat) fn invitation_noted_after(
        &self,
        entry: Index,
        user: Index,
    ) -> Option<(u64, Option<WallTime>)> {
        let (id, note) =
            self.logins.invitation_notes.range(entry..).rfind(|(_, note)| note.user == Some(user))?;
        Some((*id, (!note.has_ended).then_some(note.until)))
    }

    /// Whether an invitation for this name was revoked or replaced. One from before cluster version 4 has no note.
    pub(super) fn has_invitation_ended(&self, id: u64, name: &Name) -> bool {
        self.logins.invitation_notes.get(&id).is_some_and(|note| note.has_ended)
            || self.notes_for(name).next().is_some_and(|(newest, _)| *newest != id)
    }

    /// The newest first.
    fn notes_for(&self, name: &Name) -> impl Iterator<Item = (&Index, &InvitationNote)> {
        self.logins.invitation_notes.iter().rev().filter(|(_, note)| *note.key.text == name.key)
    }

    /// Ends the invitations that `is_meant` selects, and erases their names.
    pub(super) fn erase_invitation_notes(&mut self, is_meant: impl Fn(Index, &InvitationNote) -> bool) {
        for (id, note) in self.logins.invitation_notes.iter_mut().filter(|(id, note)| is_meant(**id, note)) {
            note.has_ended = true;
            note.name.text = "".into();
            note.key.text = "".into();
            self.erasures.push(ErasableData::Text(*id));
        }
    }

    /// Call it when the key that has signed them is replaced.
    pub(in crate::chat) fn end_named_invitations(&mut self) {
        self.erase_invitation_notes(|_, _| true);
    }

    pub(super) fn expire_invitation_notes(&mut self) {
        let now = self.time();
        while let Some(oldest) = self.logins.invitation_notes.first_entry().filter(|it| it.get().until <= now)
        {
            self.erasures.push(ErasableData::Text(oldest.remove_entry().0));
        }
    }
}
