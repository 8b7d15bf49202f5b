//! `conversations.list`, `.info`, `.members`, `.open` and `.mark`, and `users.conversations`.

use std::collections::BTreeSet;

use papo_client::query::{
    About, Authorship, ChannelDescription, ChannelDirectory, ChannelEntry, Directory, MarkRead, Membership,
    Person, Unread,
};
use papo_protocol::log::{Name, NameKind};
use papo_protocol::operation::CreateGroup;
use serde_json::{Value, json};

use super::call::{Call, Caller};
use super::error::Error;
use super::ids::{Conversation, Timestamp};
use super::names::{Names, Place, find_person};
use super::shapes::with_cursor;
use super::{messages, typed};

/// The items of a page, unless the program names a limit.
const PAGE: usize = 100;

const TYPES: [&str; 4] = ["public_channel", "private_channel", "mpim", "im"];
/// What the first three of them are here.
const KINDS: [Membership; 3] = [Membership::Public, Membership::Private, Membership::Group];

enum Listed {
    Channel(ChannelEntry),
    Person(String),
}

/// The part of a list that a call asks for. A cursor is the number of items before it.
#[derive(Clone, Copy)]
struct Page {
    first: usize,
    limit: usize,
}

impl Page {
    fn of(call: &Call<'_>) -> Result<Self, Error> {
        Ok(Self { first: call.arguments.cursor()?.unwrap_or(0), limit: call.arguments.limit(PAGE)? })
    }

    /// How many items to ask the chat for. One more shows whether a page follows.
    const fn count(self) -> usize {
        self.limit + 1
    }

    /// Cuts the page out of a list, whose first items the chat may have skipped already. Also returns the cursor of the next one.
    fn cut<T>(self, list: Vec<T>, skipped: Option<usize>) -> (Vec<T>, Option<usize>) {
        let mut rest = list.into_iter().skip(self.first.saturating_sub(skipped.unwrap_or(0)));
        let items = rest.by_ref().take(self.limit).collect();
        (items, rest.next().map(|_| self.first.saturating_add(self.limit)))
    }
}

pub(super) async fn list(call: &Call<'_>) -> Result<Value, Error> {
    list_of(call, Whose::All).await
}

pub(super) async fn of_user(call: &Call<'_>) -> Result<Value, Error> {
    let Some(given) = call.arguments.get("user") else {
        return list_of(call, Whose::Own(&call.own_name().await?)).await;
    };
    let (Person { user, .. }, names) = find_person(call, given).await?;
    list_of(call, if user == names.own() { Whose::Own(&user) } else { Whose::Other(&user) }).await
}

/// Whose conversations are listed, of those that the program may see.
#[derive(Clone, Copy)]
enum Whose<'a> {
    All,
    Own(&'a str),
    Other(&'a str),
}

/// Channels and groups come first, and then the private conversations of two.
async fn list_of(call: &Call<'_>, whose: Whose<'_>) -> Result<Value, Error> {
    let types = call.arguments.get("types").unwrap_or("public_channel");
    if call.has_slack_ids && types.split_terminator(',').any(|kind| !TYPES.contains(&kind.trim())) {
        return Err(Error::bad_argument("types").named("invalid_types"));
    }
    let is_wanted = |kind: &str| types.split(',').any(|wanted| wanted.trim() == kind);
    let kinds = TYPES.into_iter().zip(KINDS).filter_map(|(name, kind)| is_wanted(name).then_some(kind));
    let page = Page::of(call)?;
    let ChannelDirectory { channels, skipped, .. } = channels(call, whose, kinds.collect(), page).await?;
    let is_full = skipped.is_some() && channels.len() > page.limit;
    let mut all: Vec<_> = channels.into_iter().map(Listed::Channel).collect();
    if is_wanted("im") && !is_full {
        let counts = call.ask(Unread {}).await?;
        let partners = counts.conversations.into_iter().filter_map(|conversation| conversation.with);
        let is_listed = |name: &String| match whose {
            Whose::Other(other) => name == other,
            Whose::All | Whose::Own(_) => Name::id_in_handle(name).is_none(),
        };
        all.extend(partners.filter(is_listed).map(Listed::Person));
    }
    let (candidates, next) = page.cut(all, skipped);
    let mut listed = Vec::new();
    for item in candidates {
        // The chat has ignored `member` too, so this page may be short.
        if let (Listed::Channel(entry), Whose::Other(other), None) = (&item, whose, skipped)
            && !call.is_member(entry.channel.as_str(), other).await?
        {
            continue;
        }
        listed.push(item);
    }
    Ok(with_cursor(json!({ "channels": show(call, call.names(), &listed).await? }), next))
}

async fn channels(
    call: &Call<'_>,
    whose: Whose<'_>,
    kinds: BTreeSet<Membership>,
    page: Page,
) -> Result<ChannelDirectory, Error> {
    if kinds.is_empty() {
        return Ok(ChannelDirectory::default());
    }
    let member = match whose {
        Whose::All => None,
        Whose::Own(name) | Whose::Other(name) => Some(name.into()),
    };
    let active = call.arguments.is_set("exclude_archived");
    let query =
        Directory { member, kinds: kinds.clone(), active, skip: Some(page.first), count: Some(page.count()) };
    let mut directory = call.ask(query).await?;
    // A servidor of release 0.5.0 lists all.
    directory.channels.retain(|entry| {
        kinds.contains(&Membership::of(entry.private, entry.group))
            && !(active && entry.archived)
            && (entry.joined || !matches!(whose, Whose::Own(_)))
    });
    Ok(directory)
}

async fn show(caller: &Caller, mut names: Names, listed: &[Listed]) -> Result<Value, Error> {
    let mut channels = Vec::new();
    let mut users = Vec::new();
    for item in listed {
        match item {
            Listed::Channel(entry) => {
                channels.push(entry.channel.clone());
                users.extend(typed::possible_names(entry.subject.as_deref().unwrap_or_default()));
            }
            Listed::Person(name) => users.push(name.clone()),
        }
    }
    let described = caller.describe(NameKind::Channel, &channels).await?.channels;
    let acts = described.iter().flat_map(|channel| [&channel.created, &channel.subject_set]);
    users.extend(acts.filter_map(|act| act.as_ref()?.by.clone()));
    channels.retain(|name| names.channel(name).is_none());
    names.add(caller, NameKind::Channel, channels).await?;
    names.add(caller, NameKind::User, users).await?;
    let shown = listed.iter().map(|item| match item {
        Listed::Channel(entry) => {
            channel(entry, described.iter().find(|more| more.channel == entry.channel), &names)
        }
        Listed::Person(name) => private_conversation(name, &names),
    });
    Ok(shown.collect())
}

pub(super) async fn info(call: &Call<'_>) -> Result<Value, Error> {
    describe(call, &call.place().await?).await
}

/// Returns the whole conversation with this id or name.
pub(super) async fn find(caller: &Caller, given: &str) -> Result<Value, Error> {
    Ok(describe(caller, &Place::find(caller, given).await?).await?["channel"].take())
}

pub(super) async fn mark(call: &Call<'_>) -> Result<Value, Error> {
    let place = call.place().await?;
    let upto = messages::target(call, &place, call.arguments.require("ts")?).await?.index;
    call.ask(MarkRead { channel: place.channel(), with: place.person(), thread: None, upto }).await?;
    Ok(json!({}))
}

/// A private conversation of two needs no opening, so only a group writes anything.
pub(super) async fn open(call: &Call<'_>) -> Result<Value, Error> {
    let Some(given) = call.arguments.get("users") else { return info(call).await };
    let mut users = Vec::new();
    let own = call.own_name().await?;
    // One more than fits, so that the chat refuses them.
    for user in given.split_terminator(',').take(CreateGroup::SIZE.end() + 1) {
        let (person, _) = find_person(call, user.trim()).await?;
        if person.user != own && !users.contains(&person.user) {
            users.push(person.user);
        }
    }
    let name = if users.len() > 1 {
        let users = users.iter().map(|user| user.as_str().into()).collect();
        let group = call.write(CreateGroup::new(users).into(), 0).await?;
        Conversation::Channel(&group.done.channel.unwrap_or_default()).to_string()
    } else {
        Conversation::Person(users.first().unwrap_or(&own)).to_string()
    };
    describe(call, &Place::find(call, &name).await?).await
}

pub(super) async fn members(call: &Call<'_>) -> Result<Value, Error> {
    let place = call.place().await?;
    let page = Page::of(call)?;
    let (members, next) = match place.conversation() {
        Conversation::Channel(name) => {
            let about = call
                .ask(About { skip: Some(page.first), count: Some(page.count()), ..About::of(name) })
                .await?;
            page.cut(about.users, about.skipped)
        }
        Conversation::Person(name) => page.cut(vec![call.own_name().await?, name.to_owned()], None),
    };
    let mut names = place.names;
    names.add(call, NameKind::User, members.clone()).await?;
    let members: Vec<_> = members.iter().map(|name| names.user(name)).collect();
    Ok(with_cursor(json!({ "members": members }), next))
}

pub(super) async fn describe(call: &Caller, place: &Place) -> Result<Value, Error> {
    if let Conversation::Person(name) = place.conversation() {
        return Ok(json!({ "channel": private_conversation(name, &place.names) }));
    }
    let own = call.own_name().await?;
    let about = call.ask(About { member: Some(own.as_str().into()), ..About::of(place.name()) }).await?;
    let entry = ChannelEntry {
        joined: about.users.contains(&own),
        members: about.members.unwrap_or(about.users.len() as u64),
        channel: about.channel,
        title: about.title,
        subject: about.subject,
        private: about.private,
        archived: about.archived,
        group: about.group,
        default: about.default,
        ..ChannelEntry::default()
    };
    Ok(json!({ "channel": show(call, place.names.clone(), &[Listed::Channel(entry)]).await?[0] }))
}

fn channel(entry: &ChannelEntry, more: Option<&ChannelDescription>, names: &Names) -> Value {
    let name = entry.title.as_ref().unwrap_or(&entry.channel);
    let created = more.and_then(|more| more.created.as_ref());
    let subject_set = more.and_then(|more| more.subject_set.as_ref());
    let seconds =
        |act: Option<&Authorship>| act.map_or(0, |act| Timestamp::of_time(&act.timestamp).seconds());
    let author =
        |act: Option<&Authorship>| act.and_then(|act| Some(names.user(act.by.as_ref()?))).unwrap_or_default();
    let topic = |text: &str, act| json!({ "value": text, "creator": author(act), "last_set": seconds(act) });
    let subject = topic(&typed::subject(entry.subject.as_deref().unwrap_or_default(), names), subject_set);
    json!({
        "id": names.conversation(Conversation::Channel(&entry.channel)),
        "name": name,
        "name_normalized": name,
        "is_channel": !entry.group,
        "is_group": false,
        "is_im": false,
        "is_mpim": entry.group,
        "is_private": entry.private,
        "is_archived": entry.archived,
        "is_general": entry.default,
        "is_member": entry.joined,
        "is_shared": false,
        "is_org_shared": false,
        "is_ext_shared": false,
        "is_pending_ext_shared": false,
        "created": seconds(created),
        "creator": author(created),
        "previous_names": Some(&entry.channel).filter(|first| *first != name).as_slice(),
        "num_members": entry.members,
        "topic": subject,
        "purpose": if names.has_slack_ids { subject } else { topic("", None) },
    })
}

fn private_conversation(with: &str, names: &Names) -> Value {
    json!({
        "id": names.conversation(Conversation::Person(with)),
        "user": names.user(with),
        "is_im": true,
        "is_open": true,
        "is_org_shared": false,
        // A private conversation of two is never created.
        "created": 0,
        "is_archived": false,
    })
}
