//! `conversations.list`, `.info`, `.members`, `.open` and `.join`.

use papo_client::ChannelInfo;
use papo_client::query::{ChannelDirectory, ChannelEntry, UnreadCounts};
use papo_core::chat::operation::CreateGroup;
use papo_core::log::Name;
use serde_json::{Value, json};

use super::call::Call;
use super::error::Error;
use super::ids::Conversation;
use super::names::{Names, Place, find_person};
use super::shapes::with_cursor;

/// The items of a page, unless the program names a limit.
const PAGE: usize = 100;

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
    let types = call.arguments.get("types").unwrap_or("public_channel");
    let is_wanted = |kind: &str| types.split(',').any(|wanted| wanted.trim() == kind);
    let mut directory: ChannelDirectory = call.ask_for("directory", json!({})).await?;
    directory.channels.retain(|channel| !channel.archived || !call.arguments.is_set("exclude_archived"));
    directory.channels.retain(|channel| match (channel.group, channel.private) {
        (true, _) => is_wanted("mpim"),
        (false, true) => is_wanted("private_channel"),
        (false, false) => is_wanted("public_channel"),
    });
    let mut all: Vec<_> = directory.channels.into_iter().map(Listed::Channel).collect();
    if is_wanted("im") {
        let counts: UnreadCounts = call.ask_for("unread", json!({})).await?;
        let partners = counts.conversations.into_iter().filter_map(|conversation| conversation.with);
        all.extend(partners.filter(|name| Name::id_in_handle(name).is_none()).map(Listed::Person));
    }
    let (listed, next) = page(call, all)?;
    let mut channels = Vec::new();
    let mut users = Vec::new();
    for item in &listed {
        match item {
            Listed::Channel(entry) => channels.push(entry.channel.clone()),
            Listed::Person(name) => users.push(name.clone()),
        }
    }
    let mut names = call.names();
    names.add(call, "channels", channels).await?;
    names.add(call, "users", users).await?;
    let described = listed.iter().map(|item| match item {
        Listed::Channel(entry) => channel(entry, &names),
        Listed::Person(name) => private_conversation(name, &names),
    });
    Ok(with_cursor(json!({ "channels": described.collect::<Value>() }), next))
}

pub(super) async fn info(call: &Call<'_>) -> Result<Value, Error> {
    describe(call, &call.place().await?).await
}

pub(super) async fn join(call: &Call<'_>) -> Result<Value, Error> {
    let place = call.place().await?;
    call.write("join", place.keys(), 0).await?;
    describe(call, &place).await
}

/// A private conversation of two needs no opening, so only a group writes anything.
pub(super) async fn open(call: &Call<'_>) -> Result<Value, Error> {
    let Some(given) = call.arguments.get("users") else { return info(call).await };
    let mut users = Vec::new();
    let own = own_name(call).await?;
    // One more than fits, so that the chat refuses them.
    for user in given.split(',').take(CreateGroup::SIZE.end() + 1) {
        let (person, _) = find_person(call, user.trim()).await?;
        if person.user != own && !users.contains(&person.user) {
            users.push(person.user);
        }
    }
    let name = if users.len() > 1 {
        let group = call.write("group", json!({ "users": users }), 0).await?;
        Conversation::Channel(group["channel"].as_str().unwrap_or_default()).to_string()
    } else {
        Conversation::Person(users.first().unwrap_or(&own)).to_string()
    };
    describe(call, &Place::find(call, &name).await?).await
}

pub(super) async fn members(call: &Call<'_>) -> Result<Value, Error> {
    let place = call.place().await?;
    let all = match place.conversation() {
        Conversation::Channel(_) => call.ask_for::<ChannelInfo>("about", place.keys()).await?.users,
        Conversation::Person(name) => vec![own_name(call).await?, name.to_owned()],
    };
    let (members, next) = page(call, all)?;
    let mut names = place.names;
    names.add(call, "users", members.clone()).await?;
    let members: Vec<_> = members.iter().map(|name| names.user(name)).collect();
    Ok(with_cursor(json!({ "members": members }), next))
}

async fn own_name(call: &Call<'_>) -> Result<String, Error> {
    Ok(call.log_in().await?["user"].as_str().unwrap_or_default().to_owned())
}

async fn describe(call: &Call<'_>, place: &Place) -> Result<Value, Error> {
    if let Conversation::Person(name) = place.conversation() {
        return Ok(json!({ "channel": private_conversation(name, &place.names) }));
    }
    let own = own_name(call).await?;
    let about: ChannelInfo = call.ask_for("about", place.keys()).await?;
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
    Ok(json!({ "channel": channel(&entry, &place.names) }))
}

fn channel(entry: &ChannelEntry, names: &Names) -> Value {
    let name = entry.title.as_ref().unwrap_or(&entry.channel);
    let topic = |text: &str| json!({ "value": text, "creator": "", "last_set": 0 });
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
        "num_members": entry.members,
        "topic": topic(entry.subject.as_deref().unwrap_or_default()),
        "purpose": topic(""),
    })
}

fn private_conversation(with: &str, names: &Names) -> Value {
    json!({
        "id": names.conversation(Conversation::Person(with)),
        "user": names.user(with),
        "is_im": true,
        "is_open": true,
        "is_archived": false,
    })
}
