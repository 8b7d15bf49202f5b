use std::collections::BTreeSet;

use papo_protocol::log::{Index, Name, NameKind, NameRef};
use papo_protocol::operation::{CreateGroup, OperationReply};
use papo_protocol::{ConversationId, Refusal};

use crate::channels::permissions::ChannelAccess;
use crate::channels::reply::channel_reply;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels};

/// The oldest group of exactly these people.
fn group_of(chat: &ChatState, people: &BTreeSet<Index>) -> Option<Index> {
    let is_theirs = |channel: &Index| {
        chat.channels.access.get(channel).is_some_and(|access| access.group.as_ref() == Some(people))
    };
    chat.channels.channels_of(*people.first()?).find(is_theirs)
}

impl Rule for CreateGroup {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        self.users
            .iter()
            .try_for_each(|user| chat.accounts.user_names().require(user, Refusal::NoSuchUser))?;
        let people: BTreeSet<Index> =
            self.users.iter().map(|user| user.id(0)).chain([context.author]).collect();
        if !Self::SIZE.contains(&people.len()) {
            return Err(Refusal::BadGroup);
        }
        // Otherwise any member could show a guest more people.
        if !context.is_imported
            && people.iter().any(|one| people.iter().any(|other| !chat.channels.may_see(*one, *other)))
        {
            return Err(Refusal::GuestOutOfReach);
        }
        // A backup's messages need the group under its own name.
        if !context.is_restored && group_of(chat, &people).is_some() {
            return Ok(());
        }
        let Some(NameRef::New(name)) = &self.channel else { return Err(Refusal::ChannelExists) };
        let channel = context.index;
        chat.channels.names.introduce(channel, name);
        chat.channels.names.list(channel);
        chat.channels.private_topics.change(ConversationId::Channel(channel), channel);
        for user in &people {
            channels::admit(chat, *user, channel, context.index);
        }
        let access = ChannelAccess { is_private: true, group: Some(people), ..ChannelAccess::default() };
        *chat.channels.settings_mut(channel) = access;
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        let names = self.users.iter().filter_map(NameRef::name).chain([author]);
        let people = names.filter_map(|name| channels::id_of(chat, NameKind::User, name)).collect();
        let reply = |group| channel_reply(chat, &chat.channels.names.name(group).into(), author);
        group_of(chat, &people).map(reply).unwrap_or_default()
    }
}

impl NoConsequences for CreateGroup {}
