//! Chooses the people, conversations and emoji of an export. One that is limited to a person or a channel has only those that it needs.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use papo_protocol::FileInfo;
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::{Index, Name};
use papo_protocol::query::{TakeoutChannel, TakeoutMessage, TakeoutPart, TakeoutPerson};
use papo_protocol::wire::names;
use papo_service::Failure;

use crate::files::Copier;
use crate::mentions::Mentions;
use crate::model::{Contents, Conversation, Kind, Person};
use crate::quotes::Quotes;
use crate::source::Source;

/// For each [`TakeoutMessage::conversation`], its position in [`Contents::conversations`].
pub(crate) type Positions = BTreeMap<(Index, Index), u64>;

/// Added to the index of a person, it stands for the webhooks that had their name before.
const FORMER_HOOK: Index = 1 << 62;

/// What the messages refer to.
pub(crate) struct Census {
    accounts: BTreeMap<Index, TakeoutPerson>,
    /// The accounts that are not deleted, by the keys of their names.
    holders: HashMap<String, Index>,
    conversations: BTreeMap<(Index, Index), Activity>,
    /// Those whom the messages show.
    people: BTreeSet<Index>,
    quotes: Quotes,
    /// Each with whether it is used.
    emoji: BTreeMap<String, (FileInfo, bool)>,
    file_bytes: u64,
}

#[derive(Default)]
struct Activity {
    messages: u64,
    first: Option<WallTime>,
}

impl Census {
    pub(crate) fn new(source: &mut Source<'_>) -> Result<Self, Failure> {
        // Of two emoji with one name, the older one counts.
        let emoji = source.list(TakeoutPart::Emoji, |page| page.emoji)?.into_iter().rev();
        let emoji = emoji.map(|(name, picture)| (name, (picture, false))).collect();
        let accounts = source.list(TakeoutPart::People, |page| page.people)?;
        let listed = accounts.iter().filter(|account| account.listed);
        let holders = listed.map(|account| (names::key(&account.person.user), account.index)).collect();
        let accounts = accounts.into_iter().map(|account| (account.index, account)).collect();
        Ok(Self {
            accounts,
            holders,
            conversations: BTreeMap::new(),
            people: BTreeSet::new(),
            quotes: Quotes::default(),
            emoji,
            file_bytes: 0,
        })
    }

    /// Returns the message's mentions. Also gives the message of a webhook an author of its own, if a person has taken its name.
    pub(crate) fn count(&mut self, message: &mut TakeoutMessage) -> Mentions {
        if message.present.bot
            && let Some(account) = self.accounts.get(&message.author).filter(|account| is_person(account))
        {
            let hook = former_hook(account);
            message.author = hook.index;
            self.accounts.entry(hook.index).or_insert(hook);
        }
        let activity = self.conversations.entry(message.conversation).or_default();
        self.people.insert(message.author);
        activity.first = activity.first.into_iter().chain(timestamp::parse(&message.present.timestamp)).min();
        let Some(text) = message.present.text_or_loss() else { return Mentions::default() };
        activity.messages += 1;
        let mentions = Mentions::of(message, &self.accounts, &self.holders);
        self.people.extend(mentions.people().chain(message.pinned_by).chain(message.missed.iter().copied()));
        self.quotes.expect(text);
        self.people.extend(message.reactions.iter().flat_map(|(_, people)| people));
        self.file_bytes += message.present.files.iter().map(|file| file.size).sum::<u64>();
        let texts = message.reactions.iter().map(|(emoji, _)| emoji.as_str()).chain([text]);
        for word in texts.flat_map(|text| text.split(':').skip(1)) {
            if let Some((_, is_used)) = self.emoji.get_mut(word) {
                *is_used = true;
            }
        }
        mentions
    }

    /// Completes the contents, and copies their pictures.
    pub(crate) fn fill(
        mut self,
        contents: &mut Contents,
        source: &mut Source<'_>,
        copier: &mut Copier<'_>,
    ) -> Result<Positions, Failure> {
        copier.expect(self.file_bytes);
        let is_whole = contents.limits.user.is_none() && contents.limits.channel.is_none();
        let (positions, needed) = self.add_conversations(contents, source)?;
        contents.quotes = self.quotes;
        let only = contents.limits.user.as_deref().map(names::key);
        for mut account in self.accounts.into_values() {
            let key = names::key(&account.person.user);
            let holds_name = account.index < FORMER_HOOK && account.person.user != Name::DELETED_USER;
            let is_subject = account.duplicate || holds_name && only.as_ref() == Some(&key);
            if needed.contains(&account.index) || account.listed && is_whole || is_subject {
                if !contents.limits.addresses && !is_subject {
                    account.person.email = None;
                }
                account.address_suspended &= is_subject || contents.limits.addresses && only.is_none();
                contents.restrictions.add_person(&account);
                let picture = account
                    .picture
                    .take()
                    .map(|file| copier.copy_picture(source, file))
                    .transpose()?
                    .flatten();
                contents.people.insert(account.index, person(account, picture));
            }
        }
        // The log of the old system may refer to somebody who never had an account.
        for index in needed {
            contents
                .people
                .entry(index)
                .or_insert_with(|| Person { key: format!("X{index:010}"), ..Person::default() });
        }
        for conversation in &mut contents.conversations {
            conversation.members.retain(|member| contents.people.contains_key(member));
            conversation.owner.take_if(|owner| !contents.people.contains_key(owner));
            if conversation.kind == Kind::Direct {
                let keys: BTreeSet<_> =
                    conversation.members.iter().map(|member| &*contents.people[member].key).collect();
                conversation.key = keys.into_iter().collect();
            }
        }
        for (name, (picture, is_used)) in self.emoji {
            if is_whole || is_used {
                contents.emoji.extend(copier.copy_picture(source, picture)?.map(|path| (name, path)));
            }
        }
        Ok(positions)
    }

    /// Also returns the people whom the conversations need. A channel that was deleted during the export is left out.
    fn add_conversations(
        &mut self,
        contents: &mut Contents,
        source: &mut Source<'_>,
    ) -> Result<(Positions, BTreeSet<Index>), Failure> {
        let channels = source.list(TakeoutPart::Channels, |page| page.channels)?;
        let is_of_one = contents.limits.user.is_some();
        for channel in &channels {
            if !is_of_one || self.conversations.contains_key(&(channel.index, 0)) {
                contents.restrictions.add_channel(channel, &self.accounts);
            }
        }
        let pairs: Vec<_> = self.conversations.keys().copied().filter(|(_, other)| *other != 0).collect();
        // A large team has tens of thousands of pairs.
        contents.conversations.reserve_exact(channels.len() + pairs.len());
        let direct = pairs.into_iter().map(|(one, other)| {
            let members = if one == other { vec![one] } else { vec![one, other] };
            (
                (one, other),
                Conversation {
                    kind: Kind::Direct,
                    members,
                    created: contents.time,
                    ..Conversation::default()
                },
            )
        });
        let all = channels.into_iter().map(|listed| ((listed.index, 0), channel(listed))).chain(direct);
        let mut positions = Positions::new();
        let mut needed = std::mem::take(&mut self.people);
        for (place, mut conversation) in all {
            let activity = self.conversations.remove(&place).unwrap_or_default();
            if is_of_one && activity.messages == 0 {
                continue;
            }
            if !is_of_one || matches!(conversation.kind, Kind::Group | Kind::Direct) {
                needed.extend(&conversation.members);
            }
            conversation.messages = activity.messages;
            conversation.created = conversation.created.min(activity.first.unwrap_or(WallTime::NEVER));
            positions.insert(place, contents.conversations.len() as u64);
            contents.conversations.push(conversation);
        }
        Ok((positions, needed))
    }
}

/// Nothing else says whether a deleted account was a bot's.
fn is_person(account: &TakeoutPerson) -> bool {
    account.was_hook || !account.person.bot && account.person.user != Name::DELETED_USER
}

fn former_hook(namesake: &TakeoutPerson) -> TakeoutPerson {
    let mut hook = TakeoutPerson {
        index: namesake.index + FORMER_HOOK,
        id: format!("{}B", namesake.id),
        ..TakeoutPerson::default()
    };
    hook.person.user.clone_from(&namesake.person.user);
    hook.person.bot = true;
    hook.person.removed = true;
    hook
}

fn person(TakeoutPerson { id, person, duplicate, .. }: TakeoutPerson, picture: Option<String>) -> Person {
    Person {
        key: id,
        name: Some(person.user).filter(|name| name != Name::DELETED_USER),
        display_name: person.display_name,
        email: person.email,
        profile: person.profile,
        picture,
        is_admin: person.admin,
        is_guest: person.guest,
        is_bot: person.bot,
        is_deactivated: person.removed,
        is_duplicate: duplicate,
    }
}

fn channel(channel: TakeoutChannel) -> Conversation {
    let (kind, name) = match (channel.group, channel.private) {
        (true, _) => (Kind::Group, String::new()),
        (false, true) => (Kind::Private, channel.name),
        (false, false) => (Kind::Public, channel.name),
    };
    Conversation {
        key: channel.id,
        kind,
        name,
        first_name: channel.first_name,
        subject: channel.subject,
        owner: channel.owner,
        members: channel.members,
        created: channel.created.as_deref().and_then(timestamp::parse).unwrap_or_default(),
        is_archived: channel.archived,
        is_default: channel.default,
        messages: 0,
    }
}
