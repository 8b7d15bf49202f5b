//! Ends the invitation links with which somebody could undo their own removal, by registering under another name.

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use super::invitation_links::InvitationLink;
use crate::ChatState;
use crate::operation::ApplyContext;

impl ChatState {
    /// Call it when the user has shown the secret of a link.
    pub(super) fn note_link_holder(&mut self, link: u64, user: Index) {
        if let Some(link) = self.logins.invitation_links.get_mut(&link) {
            link.holders.insert(user);
        }
    }

    /// Call it once the user is deactivated, deleted, made a guest or removed from a channel.
    pub(crate) fn end_links_held_by(&mut self, context: ApplyContext, user: Index) {
        if !self.rules().ends_links_with_holders() {
            return;
        }
        let links = self.logins.invitation_links.iter();
        let held = links.filter(|(_, link)| link.holders.contains(&user) && self.would_readmit(link, user));
        for id in held.map(|(id, _)| *id).collect::<Vec<_>>() {
            self.end_held_link(id, user, context.author, context.time, self.wall_time_of(context));
        }
    }

    /// Applies that rule to the people who had lost their access before it was in force.
    pub(crate) fn end_links_of_former_holders(&mut self) {
        let former = self.logins.invitation_links.iter().filter_map(|(id, link)| {
            Some((*id, *link.holders.iter().find(|user| self.would_readmit(link, **user))?))
        });
        for (id, user) in former.collect::<Vec<_>>() {
            self.end_held_link(id, user, OPERATOR, self.time(), self.wall_time());
        }
    }

    /// Whether the link gives a newcomer something that was taken from this user.
    fn would_readmit(&self, link: &InvitationLink, user: Index) -> bool {
        let has_lost_its_access = match &link.guest_of {
            Some(channels) => channels.iter().any(|channel| self.is_banned(user, *channel)),
            None => self.is_guest(user),
        };
        has_lost_its_access || self.is_removed(user) || self.user_names().is_deleted(user)
    }

    fn end_held_link(&mut self, id: u64, holder: Index, by: Index, timestamp: WallTime, now: WallTime) {
        let open = self.logins.invitation_links.get(&id).filter(|link| link.is_open(now));
        if let Some(author) = open.map(|link| link.author) {
            for reader in [author, by] {
                self.tell_of_ended_link(reader, id, holder, by, timestamp);
            }
        }
        self.revoke_invitation_links(|other, _| other == id);
    }
}
