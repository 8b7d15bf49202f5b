use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};
use std::ops::RangeInclusive;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::channels::permissions::ChannelAccess;
use crate::chat::consequences::NoConsequences;
use crate::chat::consequences::{Effects, Origin};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, OperationReply, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, ConversationId, Refusal};
use crate::log::{Index, Name, NameKind, NameRef, Salt};

/// Begins a private conversation of several people, unless exactly these people have one.
///
/// It is a private channel that nobody moderates, so clients of earlier releases can take part.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct CreateGroup {
    /// The people besides the author.
    pub users: Vec<NameRef>,
    /// A random name. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
}

/// Leaves out the name, which each attempt of a request draws again.
impl Hash for CreateGroup {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.users.hash(state);
    }
}

impl CreateGroup {
    /// How many people a group has at first, including the author.
    pub const SIZE: RangeInclusive<usize> = 3..=20;

    /// The request, without what the servidor sets.
    pub const fn new(users: Vec<NameRef>) -> Self {
        Self { users, channel: None }
    }

    /// The name of a group or of an imported private conversation, from a random number.
    pub fn drawn_name(random: u128) -> String {
        format!("grupo-{:012x}", random >> 80)
    }

    pub(super) fn is_drawn_name(name: &str) -> bool {
        let digits = name.strip_prefix("grupo-").unwrap_or_default();
        digits.len() == 12 && digits.bytes().all(|digit| digit.is_ascii_hexdigit())
    }
}

/// The oldest group of exactly these people.
fn group_of(chat: &ChatState, people: &BTreeSet<Index>) -> Option<Index> {
    let is_theirs = |channel: &Index| {
        chat.channels.access.get(channel).is_some_and(|access| access.group.as_ref() == Some(people))
    };
    chat.channels_of(*people.first()?).find(is_theirs)
}

impl OperationHandler for CreateGroup {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let channel = self.channel.as_mut().map(|name| Field::NewName(NameKind::Channel, "channel", name));
        let users = self.users.iter_mut().map(|user| Field::ExistingName(NameKind::User, "users", user));
        channel.into_iter().chain(users).collect()
    }

    fn use_random(&mut self, salt: Salt) {
        let name = Self::drawn_name(u128::from_le_bytes(salt.derive(u8::MAX).0));
        self.channel = Some(Name { display: name.clone(), key: name }.into());
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
            .introduces(Origin::Group, self.channel.as_ref().unwrap_or(&NameRef::NONE))
            .confidential()
    }
}

impl Rule for CreateGroup {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        self.users.iter().try_for_each(|user| chat.user_names().require(user, Refusal::NoSuchUser))?;
        let people: BTreeSet<Index> =
            self.users.iter().map(|user| user.id(0)).chain([context.author]).collect();
        if !Self::SIZE.contains(&people.len()) {
            return Err(Refusal::BadGroup);
        }
        // Otherwise any member could show a guest more people.
        if !context.is_imported
            && people.iter().any(|one| people.iter().any(|other| !chat.may_see(*one, *other)))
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
            chat.admit(*user, channel, context.index);
        }
        let access = ChannelAccess { is_private: true, group: Some(people), ..ChannelAccess::default() };
        chat.channels.access.insert(channel, access);
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        let names = self.users.iter().filter_map(NameRef::name).chain([author]);
        let people = names.filter_map(|name| chat.id_of(NameKind::User, name)).collect();
        let reply = |group| OperationReply::channel(chat, &chat.channels.names.name(group).into(), author);
        group_of(chat, &people).map(reply).unwrap_or_default()
    }
}

impl NoConsequences for CreateGroup {}
