use papo_protocol::accounts::address;
use papo_protocol::log::{Index, NameRef};
use papo_protocol::operation::CreateGroup;
use papo_protocol::query::{
    ChannelSettings, ChatSettings, InspectTeam, NameUse, NameUser, QueryReply, TeamState,
};
use papo_protocol::wire::names;
use papo_protocol::{ConversationId, Refusal};

use crate::accounts::holders::Holder;
use crate::declarations::Declared;
use crate::handles::operations::handle::calls_a_person;
use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, channels, invitations};

impl QueryRule for InspectTeam {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        if asker.user.is_some() {
            return Err(Refusal::Denied);
        }
        let chat = asker.chat;
        let channel = self.channel.as_ref().and_then(|channel| asker.overseen_channel(channel).ok());
        Ok(Plan::Reply(QueryReply::InspectTeam(Box::new(TeamState {
            chat: (*self == Self::default()).then(|| chat_settings(chat)),
            channel: channel.map(|channel| channel_settings(chat, channel)),
            names: self.names.iter().map(|name| use_of(chat, name, channel)).collect(),
            revoked: self.tokens.iter().copied().filter(|id| chat.programs.tokens.is_revoked(*id)).collect(),
        }))))
    }
}

fn chat_settings(chat: &ChatState) -> ChatSettings {
    let mut settings = ChatSettings {
        name: chat.administration.team_name().map(str::to_owned),
        retention_days: chat.retention.retention_days(None),
        has_messages: chat.retention.has_had_messages(),
        declared: chat.declarations.keys(Declared::Chat).cloned().unwrap_or_default(),
        ..ChatSettings::default()
    };
    for (item, _) in chat.declarations.items.iter().filter(|(_, keys)| keys.is_some()) {
        match *item {
            Declared::Channel(channel) => settings.channels.push(chat.channels.present_name(channel)),
            Declared::Bot(bot) => settings.bots.push(chat.accounts.user_names().display(bot).to_owned()),
            Declared::Chat | Declared::Token(_) => {}
        }
    }
    settings
}

fn channel_settings(chat: &ChatState, channel: Index) -> ChannelSettings {
    let name = |id| chat.accounts.user_names().display(id).to_owned();
    let (private, owner) = (!chat.channels.may_read(None, channel), channels::owner_of(chat, channel));
    let has_history = chat.channels.tip(ConversationId::Channel(channel)) != 0;
    // A run may have stopped between creating the channel and declaring it.
    let is_unused = !has_history && owner.is_none() && chat.channels.members(channel).next().is_none();
    ChannelSettings {
        name: chat.channels.present_name(channel),
        private,
        archived: chat.channels.is_archived(channel),
        group: chat.channels.is_group(channel)
            || private && CreateGroup::is_drawn_name(chat.channels.channel_names().display(channel)),
        default: chat.channels.is_default_channel(channel),
        subject: chat.channels.subject(channel).map(str::to_owned),
        handle: chat.handles.handle_of(channel).map(name),
        owner: owner.map(name),
        retention_days: chat.retention.retention_days(Some(channel)),
        has_history,
        is_adopted: is_unused || chat.declarations.items.contains_key(&Declared::Channel(channel)),
        declared: chat.declarations.keys(Declared::Channel(channel)).cloned(),
    }
}

/// The one active person with an address that somebody has vouched for. Anybody could enter a colleague's address for themselves.
fn person_with_address(chat: &ChatState, address: &str) -> Option<Index> {
    let accounts = &chat.accounts;
    let all: Vec<_> = accounts
        .accounts_with_address(address)
        .filter(|user| !accounts.has_unconfirmed_address(*user))
        .collect();
    let active: Vec<_> = all.iter().copied().filter(|user| !accounts.is_removed(*user)).collect();
    match (&active[..], &all[..]) {
        ([user], _) | ([], [user]) => Some(*user),
        _ => None,
    }
}

fn use_of(chat: &ChatState, text: &str, channel: Option<Index>) -> NameUse {
    let accounts = &chat.accounts;
    let is_address = address::parse(text).is_ok();
    let name = names::refer(text).ok().filter(|_| !is_address);
    let id = match &name {
        Some(name) => accounts.user_names().find(name),
        None => person_with_address(chat, text),
    };
    let Some(id) = id else {
        let name = name.map(NameRef::from);
        let is_promised = name.as_ref().is_some_and(|name| invitations::is_promised(chat, name));
        return NameUse {
            holder: if is_promised { NameUser::Reserved } else { NameUser::Nobody },
            calls_a_person: name.is_some_and(|name| calls_a_person(chat, &name)),
            ..NameUse::default()
        };
    };
    let holder = match accounts.holder(id) {
        // Whoever sets a password first gets such a name, and would get its channels.
        Holder::Person
            if !accounts.user_names().is_listed(id)
                || !accounts.is_protected(id) && !accounts.is_unclaimed(id) =>
        {
            NameUser::Reserved
        }
        Holder::Person if chat.channels.is_guest(id) => NameUser::Guest,
        Holder::Person => NameUser::Person,
        Holder::Bot => NameUser::Bot,
        Holder::Hook => NameUser::Hook,
        Holder::Handle => NameUser::Handle,
    };
    NameUse {
        holder,
        name: accounts.user_names().display(id).to_owned(),
        deactivated: accounts.is_removed(id),
        member: channel.is_some_and(|channel| chat.channels.is_member(id, channel)),
        calls_a_person: false,
        is_adopted: chat.declarations.items.contains_key(&Declared::Bot(id)),
    }
}
