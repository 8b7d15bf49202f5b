use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::clock::{WallTime, timestamp};

/// Lists the invitation links that can still be used. Only administrators may ask.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Invitations {}

/// Invitation links.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct OpenInvitations {
    /// Oldest first.
    pub invitations: Vec<OpenInvitation>,
}

/// One invitation link.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct OpenInvitation {
    /// What revokes it.
    pub id: u64,
    /// What people log in with.
    pub invitation: String,
    /// Its author.
    pub by: String,
    /// When it was created.
    pub created: String,
    /// When it expires, if ever.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires: Option<String>,
    /// How many people may use it, if that is limited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub uses: Option<u32>,
    /// How many have used it.
    pub used: u32,
    /// The present names of the channels in which its users are guests, if they are.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guest_of: Option<Vec<String>>,
    /// When these guests are deactivated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guest_until: Option<String>,
}

impl QueryHandler for Invitations {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: false,
            is_live: false,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for Invitations {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        if !chat.accounts.is_admin(asker.user()?) {
            return Err(Refusal::Denied);
        }
        let mut open: Vec<_> =
            chat.logins.invitation_links.iter().filter(|(_, link)| link.is_open(asker.time)).collect();
        // A backup lacks the secret of a link that has ended, and may lack the reason too if that was in a deleted channel.
        open.retain(|(_, link)| !link.secret.text.is_empty());
        // A link to a private channel would let any administrator in.
        open.retain(|(_, link)| {
            chat.channels_of_link(link).all(|channel| chat.may_read(asker.user, channel))
        });
        open.sort_by_key(|(_, link)| link.secret.set);
        let invitations = open.into_iter().map(|(&id, link)| OpenInvitation {
            id,
            invitation: link.invitation(id),
            by: chat.user_names().display(link.author).to_owned(),
            created: timestamp::format(link.created),
            expires: (link.until != WallTime::NEVER).then(|| timestamp::format(link.until)),
            uses: link.uses,
            used: link.used,
            guest_of: link
                .guest_of
                .as_ref()
                .map(|_| chat.channels_of_link(link).map(|id| chat.present_name(id)).collect()),
            guest_until: link.guest_until.map(timestamp::format),
        });
        Ok(Plan::Reply(QueryReply::Invitations(Box::new(OpenInvitations {
            invitations: invitations.collect(),
        }))))
    }
}
