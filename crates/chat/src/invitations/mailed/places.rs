//! A mail reserves one place of its link, so that nobody who was mailed finds the link used up.
//!
//! Whether a mail still awaits anybody depends on its address. So this is checked where a request enters, and never by applying.

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::query::MailDelivery;

use super::is_listed_mail;
use crate::ChatState;

/// The invitees who hold a place of that link.
fn holders(chat: &ChatState, link: u64, now: WallTime) -> impl Iterator<Item = Index> {
    let holding = chat.invitations.mailed.by_mail.iter().filter(move |(id, mail)| {
        mail.link == Some(link)
            && mail.delivery != MailDelivery::Refused
            && is_listed_mail(chat, **id, mail, now)
    });
    holding.map(|(_, mail)| mail.invitee)
}

/// How many people may still use that link; `None` for any number.
fn unused_places(chat: &ChatState, link: u64) -> Option<usize> {
    let link = chat.invitations.links.get(&link)?;
    Some(link.uses?.saturating_sub(link.used) as usize)
}

pub(in crate::invitations) fn reserved_places(chat: &ChatState, link: u64, now: WallTime) -> u32 {
    unused_places(chat, link).map_or(0, |unused| holders(chat, link, now).take(unused).count() as u32)
}

/// Whether the link has a place that is not reserved, or that is reserved for `invitee`.
pub fn has_free_place(chat: &ChatState, link: u64, invitee: Option<Index>, now: WallTime) -> bool {
    unused_places(chat, link).is_none_or(|unused| {
        holders(chat, link, now).filter(|holder| Some(*holder) != invitee).count() < unused
    })
}
