use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::mail::invitations::MailDelivery;
use crate::chat::query::PAGE_ITEMS;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::clock::timestamp;

/// Lists the open invitations that are for one name, or were mailed to one address. For administrators and operators.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct NamedInvitations {
    /// The `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<u64>,
}

/// A page of invitations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct NamedInvitationPage {
    /// In the order of their ids.
    pub invitations: Vec<NamedInvitation>,
    /// Where the next page begins, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<u64>,
}

/// One invitation, without its secret.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct NamedInvitation {
    /// What revokes it.
    pub id: u64,
    /// The name that it is for, or the address of a newcomer.
    pub user: String,
    /// Who made it, unless an operator did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// Whether it makes an administrator.
    pub admin: bool,
    /// When it expires.
    pub until: String,
    /// What has become of its last mail, if it was mailed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mail: Option<MailDelivery>,
    /// The address of that mail. Release 0.4.0 did not keep those of newcomers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Whether its reader chooses their own name.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub newcomer: bool,
    /// The invitation link of which it gives one place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link_id: Option<u64>,
    /// Whether that link is for guests.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub guest: bool,
}

impl QueryHandler for NamedInvitations {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for NamedInvitations {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        asker.administrator()?;
        let chat = asker.chat;
        let after = self.after.unwrap_or(0);
        let later = chat.logins.invitation_notes.by_id.range(after.saturating_add(1)..);
        let open = later.filter(|(id, note)| {
            chat.mail_of_note(**id).is_none() && chat.is_open_note(**id, note, asker.time)
        });
        let page = open.take(PAGE_ITEMS + 1).map(|(id, note)| NamedInvitation {
            id: *id,
            user: note.name.text.to_string(),
            by: chat.name_of_issuer(note.author),
            admin: note.is_admin,
            until: timestamp::format(note.until),
            ..NamedInvitation::default()
        });
        let mut invitations: Vec<_> = page.collect();
        invitations.extend(chat.mailed_invitations(after, PAGE_ITEMS + 1, asker.time));
        invitations.sort_by_key(|invitation| invitation.id);
        let next = (invitations.len() > PAGE_ITEMS).then(|| invitations[PAGE_ITEMS - 1].id);
        invitations.truncate(PAGE_ITEMS);
        Ok(Plan::Reply(QueryReply::NamedInvitations(Box::new(NamedInvitationPage { invitations, next }))))
    }
}
