use papo_protocol::Refusal;
use papo_protocol::query::{DirectoryMatch, MatchDirectory, QueryReply};

use super::accounts::describe;
use crate::logins::claims_of_identity;
use crate::matching::identify::Source;
use crate::query::{Asker, Plan, QueryRule};
use crate::{Claims, Identification, identify, matching};

impl QueryRule for MatchDirectory {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        asker.administrator()?;
        let chat = asker.chat;
        let person = self.person.as_ref().map(|name| chat.accounts.named_user(name)).transpose()?;
        let source = if person.is_some() { Source::DirectoryUpdate } else { Source::Directory };
        let claims = Claims {
            external_id: self.external_id.as_deref(),
            user_name: self.user_name.as_deref(),
            address: self.email.as_deref(),
            ..claims_of_identity(chat, source, self.identity.as_deref().unwrap_or_default())
        };
        let found = match person {
            Some(user) => identify(&claims, [matching::candidate(chat, user)]),
            None => matching::identify_account(chat, &claims),
        };
        let (user, doubt) = match found {
            Identification::Stranger => return Ok(Plan::Reply(QueryReply::MatchDirectory(Box::default()))),
            Identification::Known(user) | Identification::Proven(user) => (user, None),
            Identification::Doubtful(user, doubt) => (user, Some(doubt)),
        };
        let is_decided = chat.accounts.is_safe_from_admins(user)
            || chat.accounts.is_removed(user) && !chat.accounts.is_suspended_by_directory(user);
        let twin = claims
            .connected
            .filter(|other| *other != user && matching::decision_on_duplicates(chat, user, *other).is_none());
        Ok(Plan::Reply(QueryReply::MatchDirectory(Box::new(DirectoryMatch {
            account: chat.accounts.person_id(user).map(|id| describe(chat, id, user)),
            doubt,
            managed: chat.accounts.is_managed(user),
            disposable: matching::is_blank(chat, user) && !is_decided,
            twin: twin.map(|twin| chat.accounts.user_names().display(twin).to_owned()),
        }))))
    }
}
