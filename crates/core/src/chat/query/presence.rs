use serde::{Deserialize, Serialize};

use super::{Asker, Audience, BadKey, PAGE_ITEMS, Plan, QueryHandler, QueryReply};
use crate::chat::Refusal;
use crate::log::{Index, NameKind, NameRef};

/// Notes that the asker is online, and finds who else is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Presence {
    /// The users to look for, at most 200; everybody if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub users: Option<Vec<NameRef>>,
}

/// Who is online.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Online {
    /// Their names.
    pub online: Vec<String>,
}

impl QueryHandler for Presence {
    fn audience(&self) -> Audience<'_> {
        Audience::Authenticated
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        self.users.iter_mut().flatten().map(|user| (NameKind::User, user)).collect()
    }

    fn check(&self) -> Result<(), BadKey> {
        let is_too_long = self.users.as_ref().is_some_and(|users| users.len() > PAGE_ITEMS);
        if is_too_long { Err(BadKey::Range("users")) } else { Ok(()) }
    }

    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let users = &asker.chat.users;
        asker.live.heartbeat(asker.user()?, asker.now);
        let wanted: Vec<Index> = match &self.users {
            Some(names) => names.iter().filter_map(|name| users.find_listed(name.name()?)).collect(),
            None => users.listed().collect(),
        };
        let online = wanted.into_iter().filter(|user| asker.live.is_online(*user, asker.now));
        let online = online.map(|user| users.display(user).to_owned()).collect();
        Ok(Plan::Reply(QueryReply::Presence(Box::new(Online { online }))))
    }
}
