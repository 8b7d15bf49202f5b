use std::collections::BTreeSet;

use papo_protocol::Refusal;
use papo_protocol::query::{ListSuspensions, PAGE_ITEMS, QueryReply, Suspension, SuspensionPage};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for ListSuspensions {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, after) = (asker.chat, self.after.unwrap_or(0));
        let has_login = |user| chat.credentials.suspended_login(user).is_some();
        let users: BTreeSet<_> = if asker.administrator().is_ok() {
            let logins =
                chat.credentials.suspended_logins.range(after.saturating_add(1)..).map(|(user, _)| *user);
            let logins = logins.filter(|user| has_login(*user)).take(PAGE_ITEMS + 1);
            chat.accounts.suspended_addresses_after(after).take(PAGE_ITEMS + 1).chain(logins).collect()
        } else {
            let own = asker.user.filter(|user| *user > after);
            own.filter(|user| chat.accounts.has_suspended_address(*user) || has_login(*user))
                .into_iter()
                .collect()
        };
        let suspensions = users.iter().take(PAGE_ITEMS).map(|&user| Suspension {
            user: chat.accounts.user_names().display(user).to_owned(),
            address: chat.accounts.has_suspended_address(user),
            login: has_login(user),
        });
        let next = users.iter().nth(PAGE_ITEMS - 1).copied().filter(|_| users.len() > PAGE_ITEMS);
        Ok(Plan::Reply(QueryReply::ListSuspensions(Box::new(SuspensionPage {
            suspensions: suspensions.collect(),
            next,
        }))))
    }
}
