use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::query::{Asker, Audience, PAGE_ITEMS, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::log::Index;

/// Lists the accounts whose address or login a recovery has suspended. Administrators and operators get all, and others only their own.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListSuspensions {
    /// The `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<Index>,
}

/// A page of suspensions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SuspensionPage {
    /// In the order of `people`.
    pub suspensions: Vec<Suspension>,
    /// Where the next page begins, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
}

/// What waits for `reinstate` in one account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Suspension {
    /// The account.
    pub user: String,
    /// Whether its e-mail address is suspended.
    pub address: bool,
    /// Whether its login of single sign-on is suspended.
    pub login: bool,
}

impl QueryHandler for ListSuspensions {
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

impl QueryRule for ListSuspensions {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, after) = (asker.chat, self.after.unwrap_or(0));
        let has_login = |user| chat.suspended_login(user).is_some();
        let users: BTreeSet<_> = if asker.administrator().is_ok() {
            let logins =
                chat.recovery.suspended_logins.range(after.saturating_add(1)..).map(|(user, _)| *user);
            let logins = logins.filter(|user| has_login(*user)).take(PAGE_ITEMS + 1);
            chat.suspended_addresses_after(after).take(PAGE_ITEMS + 1).chain(logins).collect()
        } else {
            let own = asker.user.filter(|user| *user > after);
            own.filter(|user| chat.has_suspended_address(*user) || has_login(*user)).into_iter().collect()
        };
        let suspensions = users.iter().take(PAGE_ITEMS).map(|&user| Suspension {
            user: chat.user_names().display(user).to_owned(),
            address: chat.has_suspended_address(user),
            login: has_login(user),
        });
        let next = users.iter().nth(PAGE_ITEMS - 1).copied().filter(|_| users.len() > PAGE_ITEMS);
        Ok(Plan::Reply(QueryReply::ListSuspensions(Box::new(SuspensionPage {
            suspensions: suspensions.collect(),
            next,
        }))))
    }
}
