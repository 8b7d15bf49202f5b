use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::query::PAGE_ITEMS;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::clock::timestamp;

/// Lists the open invitations that are for one name. For administrators and operators.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct NamedInvitations {
    /// The `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<u64>,
}

/// A page of invitations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct NamedInvitationPage {
    /// The oldest first.
    pub invitations: Vec<NamedInvitation>,
    /// Where the next page begins, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<u64>,
}

/// One invitation, without its secret.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct NamedInvitation {
    /// What revokes it.
    pub id: u64,
    /// The name that it is for.
    pub user: String,
    /// Who made it, unless an operator did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// Whether it makes an administrator.
    pub admin: bool,
    /// When it expires.
    pub until: String,
}

impl QueryHandler for NamedInvitations {
    fn audience(&self) -> Audience<'_> {
        Audience::AuthenticatedOrOperator
    }

    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        asker.administrator()?;
        let chat = asker.chat;
        let later = chat.logins.invitation_notes.by_id.range(self.after.unwrap_or(0).saturating_add(1)..);
        let mut open = later.filter(|(id, note)| chat.is_open_note(**id, note, asker.time));
        let page = open.by_ref().take(PAGE_ITEMS).map(|(id, note)| NamedInvitation {
            id: *id,
            user: note.name.text.to_string(),
            by: (note.author != OPERATOR).then(|| chat.user_names().display(note.author).to_owned()),
            admin: note.is_admin,
            until: timestamp::format(note.until),
        });
        let invitations: Vec<_> = page.collect();
        let next = open.next().and(invitations.last()).map(|last| last.id);
        Ok(Plan::Reply(QueryReply::NamedInvitations(Box::new(NamedInvitationPage { invitations, next }))))
    }
}
