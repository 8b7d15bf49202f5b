use papo_protocol::Refusal;
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::query::{Invitations, OpenInvitation, OpenInvitations, QueryReply};

use crate::invitations;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Invitations {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        if !chat.accounts.is_admin(asker.user()?) {
            return Err(Refusal::Denied);
        }
        let mut open: Vec<_> =
            chat.invitations.links.iter().filter(|(_, link)| link.is_open(asker.time)).collect();
        // A backup lacks the secret of a link that has ended, and may lack the reason too if that was in a deleted channel.
        open.retain(|(_, link)| !link.secret.text.is_empty());
        // A link to a private channel would let any administrator in.
        open.retain(|(_, link)| {
            invitations::channels_of_link(chat, link)
                .all(|channel| chat.channels.may_read(asker.user, channel))
        });
        open.sort_by_key(|(_, link)| link.secret.set);
        let invitations = open.into_iter().map(|(&id, link)| OpenInvitation {
            id,
            invitation: link.invitation(id),
            by: chat.accounts.user_names().display(link.author).to_owned(),
            created: timestamp::format(link.created),
            expires: (link.until != WallTime::NEVER).then(|| timestamp::format(link.until)),
            uses: link.uses,
            used: link.used,
            reserved: Some(invitations::reserved_places(chat, id, asker.time)).filter(|count| *count > 0),
            obstacle: invitations::obstacle_of_link(chat, self.registration_flag, id, asker.time)
                .map(|it| it.to_string()),
            guest_of: link.guest_of.as_ref().map(|_| {
                invitations::channels_of_link(chat, link).map(|id| chat.channels.present_name(id)).collect()
            }),
            guest_until: link.guest_until.map(timestamp::format),
        });
        Ok(Plan::Reply(QueryReply::Invitations(Box::new(OpenInvitations {
            invitations: invitations.collect(),
        }))))
    }
}
