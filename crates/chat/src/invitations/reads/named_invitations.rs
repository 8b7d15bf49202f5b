use papo_protocol::Refusal;
use papo_protocol::clock::timestamp;
use papo_protocol::query::{NamedInvitation, NamedInvitationPage, NamedInvitations, PAGE_ITEMS, QueryReply};

use crate::invitations;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for NamedInvitations {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        asker.administrator()?;
        let (chat, flag) = (asker.chat, self.registration_flag);
        let after = self.after.unwrap_or(0);
        let later = chat.invitations.notes.by_id.range(after.saturating_add(1)..);
        let open = later.filter(|(id, note)| {
            invitations::mail_of_note(chat, **id).is_none()
                && invitations::is_open_note(chat, **id, note, asker.time)
        });
        let page = open.take(PAGE_ITEMS + 1).map(|(id, note)| NamedInvitation {
            id: *id,
            user: note.name.text.to_string(),
            by: invitations::name_of_issuer(chat, note.author),
            admin: note.is_admin,
            until: timestamp::format(note.until),
            obstacle: invitations::obstacle_of_note(chat, flag, note.author, note.user)
                .map(|it| it.to_string()),
            ..NamedInvitation::default()
        });
        let mut invitations: Vec<_> = page.collect();
        invitations.extend(invitations::mailed_invitations(chat, flag, after, PAGE_ITEMS + 1, asker.time));
        invitations.sort_by_key(|invitation| invitation.id);
        let next = (invitations.len() > PAGE_ITEMS).then(|| invitations[PAGE_ITEMS - 1].id);
        invitations.truncate(PAGE_ITEMS);
        Ok(Plan::Reply(QueryReply::NamedInvitations(Box::new(NamedInvitationPage { invitations, next }))))
    }
}
