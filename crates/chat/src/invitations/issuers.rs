//! Who has made an invitation, and how all invitations of one person end. Most are only signed, so they cannot be ended one by one.

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::WallTime;
use papo_protocol::invitations::issuers::GrantOrigin;
use papo_protocol::log::Index;
use papo_protocol::{INVITATION_LIFETIME, InvitationGrant};
use serde::{Deserialize, Serialize};

use super::Invitations;
use crate::{ChatState, Invitation, invitations, timekeeping};

/// When all invitations of one issuer have last ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Cutoff {
    entry: Index,
    time: WallTime,
    /// Whether later invitations for any name are signed with `entry`. Servidores of 0.4.0 do not do that.
    is_signed: bool,
}

impl Invitations {
    /// The administrator who has made or mailed an invitation. Before cluster version 5 and in a backup, only links have one.
    pub fn issuer_of(&self, grant: InvitationGrant) -> Option<Index> {
        let issuer = grant.origin.map(|origin| origin.issuer).filter(|issuer| *issuer != OPERATOR);
        issuer.or_else(|| self.issuer_of_link(grant.id))
    }

    pub(crate) fn issuer_of_link(&self, id: u64) -> Option<Index> {
        Some(self.links.get(&id)?.author)
    }

    /// A number that changes whenever all invitations of the issuer end.
    pub(super) fn issuer_version(&self, issuer: Index) -> Index {
        self.cutoffs.get(&issuer).filter(|cutoff| cutoff.is_signed).map_or(0, |cutoff| cutoff.entry)
    }

    pub(super) fn with_origin(
        &self,
        grant: InvitationGrant,
        issuer: Index,
        mail: Option<Index>,
    ) -> InvitationGrant {
        let origin = GrantOrigin { issuer, version: self.issuer_version(issuer), mail };
        InvitationGrant { origin: Some(origin), ..grant }
    }

    /// Whether all invitations of the issuer have ended after that entry.
    pub(super) fn is_cut_off_after(&self, issuer: Index, entry: Index) -> bool {
        self.cutoffs.get(&issuer).is_some_and(|cutoff| entry < cutoff.entry)
    }

    /// Whether they have ended after this one was signed with that version.
    pub(super) fn is_cut_off(&self, issuer: Index, invitation: &Invitation, version: Index) -> bool {
        let Some(cutoff) = self.cutoffs.get(&issuer) else { return false };
        if self.notes.by_id.contains_key(&invitation.id) {
            invitation.id < cutoff.entry
        } else if cutoff.is_signed {
            version != cutoff.entry
        } else {
            invitation.until <= cutoff.time.plus(INVITATION_LIFETIME)
        }
    }
}

pub(super) fn name_of_issuer(chat: &ChatState, issuer: Index) -> Option<String> {
    (issuer != OPERATOR).then(|| chat.accounts.user_names().display(issuer).to_owned())
}

/// Whether an invitation has ended while the user's login was on its way.
pub(crate) fn is_outdated_grant(chat: &ChatState, user: Index, grant: InvitationGrant) -> bool {
    let has_ended = |origin: GrantOrigin| {
        let is_taken =
            grant.is_named && (!chat.accounts.is_claimable(user) || chat.accounts.is_removed(user));
        origin.version != chat.invitations.issuer_version(origin.issuer)
            || origin.mail.is_some_and(|mail| is_taken || !invitations::may_accept_mail(chat, mail, user))
    };
    chat.cluster.rules().tracks_invitations()
        && (grant.origin.is_some_and(has_ended)
            || grant.is_named && invitations::has_note_ended(chat, grant.id, timekeeping::wall_time(chat)))
}

/// Ends every invitation that the user has made or mailed so far.
pub(crate) fn end_invitations_by(chat: &mut ChatState, issuer: Index) {
    let is_tracked = chat.cluster.rules().tracks_invitations();
    let cutoff =
        Cutoff { entry: chat.last_applied() + 1, time: timekeeping::wall_time(chat), is_signed: is_tracked };
    chat.invitations.cutoffs.insert(issuer, cutoff);
    if !chat.invitations.issuers.contains(&issuer) {
        return;
    }
    invitations::revoke_invitation_links(chat, |_, link| {
        link.author == issuer || is_tracked && link.mailed_by.contains(&issuer)
    });
    invitations::end_mailed_invitations_by(chat, issuer);
    if is_tracked {
        invitations::erase_invitation_notes(chat, |note| note.author == issuer);
    }
}
