//! Who may come in: invitation links, invitations for one name or one address, and the setup link.
//!
//! **Keeps** the links, the notes of invitations, those that were mailed, and which are used up.

pub(crate) mod codes;
pub(crate) mod issuers;
pub(crate) mod link_holders;
pub(crate) mod links;
pub(crate) mod mailed;
pub(crate) mod named;
pub(crate) mod obstacles;
pub(crate) mod operations;
pub(crate) mod reads;
pub(crate) mod setup_links;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use self::issuers::Cutoff;
use self::links::InvitationLinks;
use self::mailed::MailedInvitations;
use self::named::InvitationNotes;
use crate::ChatState;
use crate::ending::Ending;
use crate::erasable_text::Texts;
use crate::pairs::Pairs;
use crate::timekeeping::spent_ids::SpentIds;

pub use self::codes::*;
pub(crate) use self::issuers::*;
pub(crate) use self::link_holders::*;
pub use self::links::*;
pub use self::mailed::acceptance::*;
pub use self::mailed::places::*;
pub(crate) use self::mailed::*;
pub use self::named::*;
pub(crate) use self::obstacles::*;
pub use self::setup_links::*;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invitations {
    spent: SpentIds,
    pub(crate) links: InvitationLinks,
    links_by_holder: Pairs,
    /// Who has ever made or mailed an invitation. The lists need not be searched for anybody else.
    issuers: BTreeSet<Index>,
    notes: InvitationNotes,
    pub(crate) mailed: MailedInvitations,
    /// By the issuers of invitations.
    cutoffs: BTreeMap<Index, Cutoff>,
}

impl Invitations {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        for link in self.links.values_mut() {
            texts.fill(&mut link.secret, "secret")?;
        }
        self.notes.load(texts)?;
        self.mailed.load(texts)
    }
}

pub(super) fn end_invitations_for(chat: &mut ChatState, user: Index) {
    for id in chat.invitations.notes.of_user(user).collect::<Vec<_>>() {
        erase_invitation_note(chat, id);
    }
}

/// The invitations that were mailed end with their mails.
pub(super) fn end_in_invitations(chat: &mut ChatState, ending: Ending) {
    match ending {
        Ending::SessionKey => end_named_invitations(chat),
        Ending::Credentials(user) => {
            end_invitations_by(chat, user);
            // This ending erases notes before cluster version 5 too.
            if chat.invitations.issuers.contains(&user) {
                erase_invitation_notes(chat, |note| note.author == user);
            }
        }
        Ending::AccountDeleted(user) => {
            end_invitations_by(chat, user);
            end_invitations_for(chat, user);
        }
        Ending::Sessions(..) | Ending::AccountDeactivated(_) | Ending::ChannelDeleted(_) => {}
    }
}
