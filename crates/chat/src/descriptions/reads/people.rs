use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::timestamp;
use papo_protocol::log::Index;
use papo_protocol::query::{People, PeoplePage, Person, QueryReply};
use papo_protocol::{Profile, Refusal};

use crate::accounts::bots::Bot;
use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, channels, preferences};

/// The most people in one reply.
const PAGE: usize = 500;

/// Whether the reader may know the title, the department and the telephone number of that user.
pub(super) fn sees_profile(chat: &ChatState, reader: Index, user: Index) -> bool {
    reader == user
        || chat.accounts.administers(reader)
        || !chat.channels.is_guest(reader) && !chat.accounts.is_removed(user)
}

pub(crate) fn person_seen_by(asker: &Asker<'_>, user: Index) -> Person {
    let (chat, knows_all) = (asker.chat, asker.user == Some(user) || asker.administrator().is_ok());
    let knows_address = knows_all
        || asker.user.is_some_and(|bot| chat.apps.sees_addresses(bot))
            && !chat.accounts.has_suspended_address(user);
    Person {
        user: chat.accounts.names.display(user).to_owned(),
        display_name: chat.accounts.display_name(user).map(str::to_owned),
        profile: if sees_profile(chat, asker.user.unwrap_or(OPERATOR), user) {
            chat.accounts.profile_fields.profile(user)
        } else {
            Profile::new()
        },
        avatar: chat.files.avatar(user),
        status: preferences::status(chat, user, asker.time),
        admin: chat.accounts.is_admin(user),
        by_operator: chat.accounts.is_shielded(user),
        removed: chat.accounts.is_removed(user),
        bot: chat.accounts.is_bot(user),
        owner: match chat.accounts.bots.get(&user) {
            Some(&Bot::Program { owner }) if chat.accounts.names.is_listed(owner) && asker.may_see(owner) => {
                Some(chat.accounts.names.display(owner).to_owned())
            }
            _ => None,
        },
        guest: chat.channels.is_guest(user),
        unclaimed: chat.accounts.is_unused(user),
        guest_until: chat.channels.guest_until(user).filter(|_| knows_all).map(timestamp::format),
        email: chat.accounts.email(user).filter(|_| knows_address).map(str::to_owned),
        second_factor: chat.credentials.has_second_factor(user) && knows_all,
        sso: chat.credentials.has_identity(user),
        sso_only: chat.credentials.has_identity(user) && chat.accounts.is_without_password(user),
    }
}

impl QueryRule for People {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let ids = match &self.only {
            Some(name) => {
                Vec::from_iter(asker.chat.accounts.named_user(name).ok().filter(|user| asker.may_see(*user)))
            }
            None => channels::visible_users(asker.chat, asker.user, self.after.unwrap_or(0), PAGE + 1),
        };
        let people = ids.iter().take(PAGE).map(|user| person_seen_by(&asker, *user)).collect();
        let next = (ids.len() > PAGE).then(|| ids[PAGE - 1]);
        Ok(Plan::Reply(QueryReply::People(Box::new(PeoplePage { people, next }))))
    }
}
