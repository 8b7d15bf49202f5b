//! `conversations.list`, `.info`, `.members`, `.open` and `.mark`, and `users.conversations`.

use papo_client::query::{Authorship, ChannelDescription, ChannelEntry, Directory, MarkRead, Unread};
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

enum Listed {
    Channel(ChannelEntry),
    Person(String),
}

/// Cuts the page that the call asks for out of a list. Also returns the cursor of the next one.
fn page<T>(call: &Call<'_>, all: Vec<T>) -> Result<(Vec<T>, Option<usize>), Error> {
    let first: usize = call.arguments.cursor()?.unwrap_or(0);
    let limit = call.arguments.limit(PAGE)?;
    let next = Some(first.saturating_add(limit)).filter(|next| *next < all.len());
    Ok((all.into_iter().skip(first).take(limit).collect(), next))
}

pub(super) async fn list(call: &Call<'_>) -> Result<Value, Error> {
    let (listed, next) = page(call, all_wanted(call).await?)?;
    Ok(with_cursor(json!({ "channels": show(call, call.names(), &listed).await? }), next))
}

/// The pages of another person may be short, because each channel costs a request.
pub(super) async fn of_user(call: &Call<'_>) -> Result<Value, Error> {
    let mut other = None;
    if let Some(given) = call.arguments.get("user") {
        let (person, names) = find_person(call, given).await?;
        other = Some(person.user).filter(|user| user != names.own());
    }
    let mut all = all_wanted(call).await?;
    all.retain(|item| match item {
        Listed::Channel(entry) => entry.joined || other.is_some(),
        Listed::Person(name) => other.as_ref().is_none_or(|other| other == name),
    });
    let (candidates, next) = page(call, all)?;
    let mut listed = Vec::new();
    for item in candidates {
        if let (Listed::Channel(entry), Some(other)) = (&item, &other) {
            let about = call.about(entry.channel.as_str()).await?;
            if !about.users.contains(other) {
                continue;
            }
        }
        listed.push(item);
    }
    Ok(with_cursor(json!({ "channels": show(call, call.names(), &listed).await? }), next))
}

async fn all_wanted(call: &Call<'_>) -> Result<Vec<Listed>, Error> {
    let types = call.arguments.get("types").unwrap_or("public_channel");
    if call.has_slack_ids && types.split_terminator(',').any(|kind| !TYPES.contains(&kind.trim())) {
        return Err(Error::bad_argument("types").named("invalid_types"));
    }
    let is_wanted = |kind: &str| types.split(',').any(|wanted| wanted.trim() == kind);
    let mut directory = call.ask(Directory {}).await?;
    directory.channels.retain(|channel| !channel.archived || !call.arguments.is_set("exclude_archived"));
    directory.channels.retain(|channel| match (channel.group, channel.private) {
        (true, _) => is_wanted("mpim"),
        (false, true) => is_wanted("private_channel"),
        (false, false) => is_wanted("public_channel"),
    });
    let mut all: Vec<_> = directory.channels.into_iter().map(Listed::Channel).collect();
    if is_wanted("im") {
        let counts = call.ask(Unread {}).await?;
        let partners = counts.conversations.into_iter().filter_map(|conversation| conversation.with);
        all.extend(partners.filter(|name| Name::id_in_handle(name).is_none()).map(Listed::Person));
    }
    Ok(all)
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
    let all = match place.conversation() {
        Conversation::Channel(name) => call.about(name).await?.users,
        Conversation::Person(name) => vec![call.own_name().await?, name.to_owned()],
    };
    let (members, next) = page(call, all)?;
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
    let about = call.about(place.name()).await?;
    let entry = ChannelEntry {
        joined: about.users.contains(&own),
        members: about.users.len() as u64,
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
