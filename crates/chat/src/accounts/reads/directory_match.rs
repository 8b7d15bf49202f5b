use papo_protocol::Refusal;
use papo_protocol::query::{DirectoryMatch, MatchDirectory, QueryReply};

use super::accounts::describe;
use crate::accounts::identify::{Claims, Identification, Source, identify};
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for MatchDirectory {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        asker.administrator()?;
        let chat = asker.chat;
        let person = self.person.as_ref().map(|name| chat.named_user(name)).transpose()?;
        let source = if person.is_some() { Source::DirectoryUpdate } else { Source::Directory };
        let claims = Claims {
            external_id: self.external_id.as_deref(),
            user_name: self.user_name.as_deref(),
            address: self.email.as_deref(),
            ..chat.claims_of_identity(source, self.identity.as_deref().unwrap_or_default())
        };
        let found = match person {
            Some(user) => identify(&claims, [chat.candidate(user)]),
            None => chat.identify(&claims),
        };
        let (user, doubt) = match found {
            Identification::Stranger => return Ok(Plan::Reply(QueryReply::MatchDirectory(Box::default()))),
            Identification::Known(user) | Identification::Proven(user) => (user, None),
            Identification::Doubtful(user, doubt) => (user, Some(doubt)),
        };
        let is_decided =
            chat.is_safe_from_admins(user) || chat.is_removed(user) && !chat.is_suspended_by_directory(user);
        let twin =
            claims.connected.filter(|other| *other != user && chat.decision_on_twins(user, *other).is_none());
        Ok(Plan::Reply(QueryReply::MatchDirectory(Box::new(DirectoryMatch {
            account: chat.person_id(user).map(|id| describe(chat, id, user)),
            doubt,
            managed: chat.is_managed(user),
            disposable: chat.is_blank(user) && !is_decided,
            twin: twin.map(|twin| chat.user_names().display(twin).to_owned()),
        }))))
    }
}
