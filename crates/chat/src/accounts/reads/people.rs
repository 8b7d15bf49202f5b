use papo_protocol::Refusal;
use papo_protocol::clock::timestamp;
use papo_protocol::log::Index;
use papo_protocol::query::{People, PeoplePage, Person, QueryReply};

use crate::accounts::bots::Bot;
use crate::query::{Asker, Plan, QueryRule};

/// The most people in one reply.
const PAGE: usize = 500;

pub(crate) fn person_seen_by(asker: &Asker<'_>, user: Index) -> Person {
    let (chat, knows_all) = (asker.chat, asker.user == Some(user) || asker.administrator().is_ok());
    let knows_address = knows_all
        || asker.user.is_some_and(|bot| chat.sees_addresses(bot)) && !chat.has_suspended_address(user);
    Person {
        user: chat.accounts.names.display(user).to_owned(),
        display_name: chat.display_name(user).map(str::to_owned),
        avatar: chat.avatar(user),
        status: chat.status(user, asker.time),
        admin: chat.accounts.is_admin(user),
        by_operator: chat.is_shielded(user),
        removed: chat.is_removed(user),
        bot: chat.is_bot(user),
        owner: match chat.accounts.bots.get(&user) {
            Some(&Bot::Program { owner }) if chat.accounts.names.is_listed(owner) && asker.may_see(owner) => {
                Some(chat.accounts.names.display(owner).to_owned())
            }
            _ => None,
        },
        guest: chat.is_guest(user),
        unclaimed: chat.is_unused(user),
        guest_until: chat.guest_until(user).filter(|_| knows_all).map(timestamp::format),
        email: chat.email(user).filter(|_| knows_address).map(str::to_owned),
        second_factor: chat.has_second_factor(user) && knows_all,
        sso: chat.has_identity(user),
        sso_only: chat.has_identity(user) && chat.is_without_password(user),
    }
}

impl QueryRule for People {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let ids = asker.chat.visible_users(asker.user, self.after.unwrap_or(0), PAGE + 1);
        let people = ids.iter().take(PAGE).map(|user| person_seen_by(&asker, *user)).collect();
        let next = (ids.len() > PAGE).then(|| ids[PAGE - 1]);
        Ok(Plan::Reply(QueryReply::People(Box::new(PeoplePage { people, next }))))
    }
}
