use std::fmt;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{Refusal, is_reset_link, is_setup_link};

/// Tells a gateway what its login page may show to somebody who has no session.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct Greet {
    /// The code of the invitation or the setup link that the visitor has opened.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
}

impl Greet {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "greeting";

    /// The request.
    pub const fn new(link: Option<String>) -> Self {
        Self { link }
    }
}

/// Without the link, which is a secret.
impl fmt::Debug for Greet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Greet").finish_non_exhaustive()
    }
}

/// What a login page may show.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Greeting {
    /// Whether no person has an account yet.
    pub empty: bool,
    /// The name of the team. Only the holder of a link that still works is told.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub team: Option<String>,
    /// For a setup link, a reset link or a mailed invitation that no longer works: the reason with which it would be refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ended: Option<String>,
    /// Whether somebody who has forgotten their password can ask for a mail.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub resets: bool,
    /// The account that waits for the reader of a mailed invitation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
}

impl QueryHandler for Greet {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: false,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for Greet {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let link = self.link.as_deref().unwrap_or_default();
        let mailed = chat.mail_of_code(link).map(|entry| chat.invited_account(entry, asker.time));
        let user = mailed.and_then(Result::ok).flatten();
        let is_open = user.is_some() || chat.is_open_invitation(link, asker.time);
        let ended = if is_setup_link(link) {
            chat.check_setup_link(link, asker.time).err()
        } else if let Some(account) = mailed {
            account.err()
        } else {
            (is_reset_link(link) && !is_open).then_some(Refusal::InvitationUsed)
        };
        let team = chat.team_name().filter(|_| is_open);
        Ok(Plan::Reply(QueryReply::Greet(Box::new(Greeting {
            empty: chat.people_with_accounts().next().is_none(),
            team: team.map(str::to_owned),
            ended: ended.map(|refusal| refusal.as_str().to_owned()),
            user: user.map(|user| chat.user_names().display(user).to_owned()),
            resets: asker.live.sends_mail(chat) && chat.allows_password(None),
        }))))
    }
}
