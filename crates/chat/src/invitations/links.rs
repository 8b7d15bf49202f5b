//! Invitations that several people can use.
//!
//! They are in the log, unlike [single ones](super::invitations), because administrators list and revoke them. Each is written as
//! `convite.<id>.<secret>`. Both parts are random, so a link also works after a restore.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::{ErasableData, Index};
use papo_protocol::query::LinkTerms;
use papo_protocol::{INVITATION_PREFIX, InvitationGrant};
use serde::{Deserialize, Serialize};

use super::Invitations;
use crate::erasable_text::ErasableText;
use crate::operation::ApplyContext;
use crate::{ChatState, channels, invitations, timekeeping};

/// The links by their ids. Those that have ended stay, or a login on its way would take one for a single invitation.
pub(crate) type InvitationLinks = BTreeMap<u64, InvitationLink>;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct InvitationLink {
    pub(super) secret: ErasableText,
    pub(super) author: Index,
    pub(super) created: WallTime,
    pub(super) until: WallTime,
    /// How many people may use it; `None` for any number.
    pub(crate) uses: Option<u32>,
    pub(super) used: u32,
    pub(super) is_revoked: bool,
    /// The channels in which its users are guests, if they are.
    pub(super) guest_of: Option<Vec<Index>>,
    pub(super) guest_until: Option<WallTime>,
    /// Who has mailed its secret, as mails did before cluster version 5. Such a mail ends only with the link.
    pub(super) mailed_by: BTreeSet<Index>,
    /// Who has come with its secret, and so can use it again.
    pub(super) holders: BTreeSet<Index>,
}

impl InvitationLink {
    pub(super) fn is_open(&self, now: WallTime) -> bool {
        !self.is_revoked && now < self.until && self.uses.is_none_or(|uses| self.used < uses)
    }

    /// What its users are given.
    pub(super) fn invitation(&self, id: u64) -> String {
        format!("{INVITATION_PREFIX}.{id:x}.{}", self.secret.text)
    }
}

impl Invitations {
    /// The invitation of the link that the entry `index` created, unless it is revoked.
    pub fn invitation_link_at(&self, index: Index) -> Option<String> {
        let (id, link) = self.links.iter().find(|(_, link)| link.secret.set == index)?;
        (!link.is_revoked).then(|| link.invitation(*id))
    }

    /// The time it takes does not depend on how much of the secret is right.
    fn find_link(&self, invitation: &str) -> Option<(u64, &InvitationLink)> {
        let id = u64::from_str_radix(invitation.split('.').nth(1)?, 16).ok()?;
        let link = self.links.get(&id).filter(|link| !link.secret.text.is_empty())?;
        let is_right =
            blake3::hash(invitation.trim().as_bytes()) == blake3::hash(link.invitation(id).as_bytes());
        is_right.then_some((id, link))
    }

    /// The id of a link for guests, which may be used up.
    pub fn guest_link(&self, invitation: &str) -> Option<u64> {
        self.find_link(invitation).filter(|(_, link)| link.guest_of.is_some()).map(|(id, _)| id)
    }

    /// Returns what a link allows, if it is open.
    pub fn invitation_link_grant(&self, invitation: &str, now: WallTime) -> Option<InvitationGrant> {
        self.link_grant(self.find_link(invitation)?.0, now)
    }

    pub(super) fn link_grant(&self, id: u64, now: WallTime) -> Option<InvitationGrant> {
        let link = self.links.get(&id).filter(|link| link.is_open(now))?;
        Some(InvitationGrant {
            is_guest: link.guest_of.is_some(),
            ..InvitationGrant::single(id, link.until, false)
        })
    }

    /// Whether the grant takes a place of a link.
    pub fn is_of_link(&self, grant: InvitationGrant) -> bool {
        self.links.contains_key(&grant.id)
    }

    pub(super) fn note_mailed_secret(&mut self, link: u64, author: Index) {
        if let Some(link) = self.links.get_mut(&link) {
            link.mailed_by.insert(author);
        }
    }

    /// The id, the author and the time of each open link.
    pub(crate) fn open_links(&self, now: WallTime) -> impl Iterator<Item = (u64, Index, WallTime)> {
        let open = self.links.iter().filter(move |(_, link)| link.is_open(now));
        open.map(|(id, link)| (*id, link.author, link.created))
    }
}

/// Whether the user may learn the secret of a link: it leads to no channel that they cannot read.
pub(crate) fn may_pass_on_link(chat: &ChatState, user: Index, id: u64) -> bool {
    let link = chat.invitations.links.get(&id).filter(|link| link.is_open(timekeeping::wall_time(chat)));
    link.is_some_and(|link| {
        channels_of_link(chat, link).all(|channel| chat.channels.may_oversee(user, channel))
    })
}

/// Counts a use of an invitation of either kind. Returns false if it cannot be used. A restored use was allowed.
pub(crate) fn use_invitation(chat: &mut ChatState, grant: InvitationGrant, is_restored: bool) -> bool {
    let now = timekeeping::wall_time(chat);
    let Some(link) = chat.invitations.links.get_mut(&grant.id) else {
        return is_restored || invitations::use_single_invitation(chat, grant);
    };
    let is_allowed = is_restored || link.is_open(now);
    link.used = link.used.saturating_add(is_allowed.into());
    is_allowed
}

/// Revokes the links that `is_meant` selects, and erases their secrets.
pub(super) fn revoke_invitation_links(chat: &mut ChatState, is_meant: impl Fn(u64, &InvitationLink) -> bool) {
    let mut revoked = Vec::new();
    for (id, link) in chat.invitations.links.iter_mut().filter(|(id, link)| is_meant(**id, link)) {
        if !std::mem::replace(&mut link.is_revoked, true) {
            chat.erasures.push(ErasableData::Text(link.secret.set));
            revoked.push(*id);
        }
    }
    for id in revoked {
        invitations::end_mails_of_link(chat, id);
    }
}

/// The channels to which a link still leads. Its author cannot let anybody into a private one that they have left.
pub(super) fn channels_of_link(chat: &ChatState, link: &InvitationLink) -> impl Iterator<Item = Index> {
    let is_open = |id: &Index| {
        chat.channels.channel_names().is_listed(*id) && chat.channels.may_read(Some(link.author), *id)
    };
    link.guest_of.iter().flatten().copied().filter(is_open)
}

/// Whether the user is a guest who is in all channels of that link already.
pub fn has_channels_of_link(chat: &ChatState, user: Index, link: u64) -> bool {
    let Some(link) = chat.invitations.links.get(&link) else { return false };
    chat.channels.is_guest(user)
        && channels_of_link(chat, link).all(|channel| chat.channels.is_member(user, channel))
}

/// Makes the author a guest in the channels of the link that they register with.
pub(crate) fn admit_guest(chat: &mut ChatState, context: ApplyContext, link: u64) {
    let link = chat.invitations.links.get(&link);
    let channels: Vec<_> = link.into_iter().flat_map(|link| channels_of_link(chat, link)).collect();
    channels::set_guest_until(chat, context.author, link.and_then(|link| link.guest_until));
    channels.into_iter().for_each(|channel| channels::join(chat, context.author, channel));
}

/// How many open links would end with that account.
pub(crate) fn open_links_of(chat: &ChatState, user: Index, now: WallTime) -> usize {
    let ends_held = chat.cluster.rules().ends_links_with_holders();
    let open = chat.invitations.links.values().filter(|link| link.is_open(now));
    open.filter(|link| link.author == user || ends_held && link.holders.contains(&user)).count()
}

/// What a link that has ended early had left to give, if the reader could make another such link.
pub(crate) fn rest_of_link(chat: &ChatState, reader: Index, id: u64, now: WallTime) -> Option<LinkTerms> {
    let link = chat.invitations.links.get(&id).filter(|link| now < link.until)?;
    let channels: Vec<_> = channels_of_link(chat, link).collect();
    let may_make = chat.accounts.is_admin(reader)
        && (link.guest_of.is_none() || !channels.is_empty())
        && channels.iter().all(|channel| chat.channels.may_read(Some(reader), *channel));
    let names = channels.iter().map(|channel| chat.channels.present_name(*channel));
    may_make.then(|| LinkTerms {
        uses: link.uses.map(|uses| uses.saturating_sub(link.used)),
        expires: (link.until != WallTime::NEVER).then(|| timestamp::format(link.until)),
        guest_of: link.guest_of.is_some().then(|| names.collect()),
        guest_until: link.guest_until.map(timestamp::format),
    })
}
