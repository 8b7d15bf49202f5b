use std::borrow::Cow;

use papo_protocol::Refusal;
use papo_protocol::accounts::address;
use papo_protocol::clock::timestamp;
use papo_protocol::log::Index;
use papo_protocol::query::{AccountInfo, AccountPage, Accounts, PAGE_BYTES, QueryReply};

use crate::accounts::directory::{PersonId, is_same_address, is_same_user_name};
use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, matching};

impl QueryRule for Accounts {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        asker.administrator()?;
        let chat = asker.chat;
        let fitting = fitting_accounts(self, chat);
        let mut bytes = 0;
        let page = fitting.iter().skip(self.offset).take(self.limit.get()).take_while(|(_, user)| {
            bytes += 1024
                + chat.accounts.directory_entry(*user).iter().flatten().map(|text| text.len()).sum::<usize>();
            bytes <= PAGE_BYTES
        });
        let accounts = page.map(|(id, user)| describe(chat, *id, *user)).collect();
        Ok(Plan::Reply(QueryReply::Accounts(Box::new(AccountPage { total: fitting.len(), accounts }))))
    }
}

/// The oldest first.
pub(crate) fn fitting_accounts<'a>(query: &Accounts, chat: &'a ChatState) -> Cow<'a, [(PersonId, Index)]> {
    let accounts = &chat.accounts;
    let mut people = if let Some(id) = &query.id {
        chat.accounts
            .directory_people(PersonId::parse(id).and_then(|id| accounts.directory.people.get(&id).copied()))
    } else if let Some(text) = query.indexed_text() {
        chat.accounts.directory_people(accounts.indexes.shortlist.find(&text))
    } else {
        return Cow::Borrowed(&accounts.indexes.directory);
    };
    people.retain(|(id, user)| account_fits(query, chat, *id, *user));
    Cow::Owned(people)
}

pub(crate) fn account_fits(query: &Accounts, chat: &ChatState, id: PersonId, user: Index) -> bool {
    let [_, external_id, _] = chat.accounts.directory_entry(user);
    query.id.as_ref().is_none_or(|it| *it == id.to_string())
        && query.account.as_ref().is_none_or(|it| it == chat.accounts.names.display(user))
        && query.user_name.as_ref().is_none_or(|it| is_same_user_name(it, chat.accounts.user_name(user)))
        && query.external_id.as_deref().is_none_or(|it| Some(it) == external_id)
        && query
            .email
            .as_ref()
            .is_none_or(|it| is_same_address(&address::repair(it), chat.accounts.email(user)))
}

pub(super) fn describe(chat: &ChatState, id: PersonId, user: Index) -> AccountInfo {
    let [user_name, external_id, attributes] =
        chat.accounts.directory_entry(user).map(|it| it.map(str::to_owned));
    AccountInfo {
        id: id.to_string(),
        user: chat.accounts.names.display(user).to_owned(),
        user_name: chat.accounts.user_name(user).to_owned(),
        is_managed: user_name.is_some(),
        external_id,
        attributes,
        email: chat.accounts.email(user).map(str::to_owned),
        display_name: chat.accounts.display_name(user).map(str::to_owned),
        profile: chat.accounts.profile_fields.profile(user),
        active: matching::is_person_active(chat, user),
        unclaimed: chat.accounts.is_unused(user),
        admin: chat.accounts.is_admin(user),
        created: timestamp::format(id.created()),
    }
}
