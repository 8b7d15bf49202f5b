//! Ends the invitation links with which somebody could undo their own removal, by registering under another name.

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use super::Invitations;
use super::links::InvitationLink;
use crate::operation::ApplyContext;
use crate::{ChatState, accounts, channels, invitations, timekeeping};

impl Invitations {
    /// Call it when the user has shown the secret of a link.
    pub(crate) fn note_link_holder(&mut self, id: u64, user: Index) {
        if let Some(link) = self.links.get_mut(&id) {
            link.holders.insert(user);
            self.links_by_holder.insert(user, id);
        }
    }
}

/// Call it once the user is deactivated, deleted, made a guest or removed from a channel.
pub(crate) fn end_links_held_by(chat: &mut ChatState, context: ApplyContext, user: Index) {
    if !chat.cluster.rules().ends_links_with_holders() {
        return;
    }
    let held = chat.invitations.links_by_holder.of(user);
    let readmitting = held.filter(|id| would_readmit(chat, &chat.invitations.links[id], user));
    for id in readmitting.collect::<Vec<_>>() {
        end_held_link(chat, id, user, context.author, context.time, timekeeping::wall_time_of(chat, context));
    }
}

/// Applies that rule to the people who had lost their access before it was in force.
pub(crate) fn end_links_of_former_holders(chat: &mut ChatState) {
    let former = chat.invitations.links.iter().filter_map(|(id, link)| {
        Some((*id, *link.holders.iter().find(|user| would_readmit(chat, link, **user))?))
    });
    for (id, user) in former.collect::<Vec<_>>() {
        end_held_link(chat, id, user, OPERATOR, chat.time(), timekeeping::wall_time(chat));
    }
}

/// Whether the link gives a newcomer something that was taken from this user.
fn would_readmit(chat: &ChatState, link: &InvitationLink, user: Index) -> bool {
    let has_lost_its_access = match &link.guest_of {
        Some(channels) => channels.iter().any(|channel| channels::is_banned(chat, user, *channel)),
        None => chat.channels.is_guest(user),
    };
    has_lost_its_access || chat.accounts.is_removed(user) || chat.accounts.user_names().is_deleted(user)
}

fn end_held_link(
    chat: &mut ChatState,
    id: u64,
    holder: Index,
    by: Index,
    timestamp: WallTime,
    now: WallTime,
) {
    let open = chat.invitations.links.get(&id).filter(|link| link.is_open(now));
    if let Some(author) = open.map(|link| link.author) {
        for reader in [author, by] {
            accounts::tell_of_ended_link(chat, reader, id, holder, by, timestamp);
        }
    }
    invitations::revoke_invitation_links(chat, |other, _| other == id);
}
