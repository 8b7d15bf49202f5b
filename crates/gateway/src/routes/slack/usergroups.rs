//! `usergroups.list`, `usergroups.users.list` and `usergroups.users.update`. A user group is a handle, and its users are the members of
//! the handle's channel.

use std::collections::{BTreeMap, BTreeSet};

use futures::future::try_join_all;
use papo_client::Refusal;
use papo_client::operation::SetGroupMember;
use papo_client::query::{About, HandleInfo, ListGroupMembers, ListHandles};
use papo_protocol::log::NameKind;
use serde_json::{Value, json};

use super::call::Call;
use super::error::Error;
use super::ids::Conversation;
use super::names::{Names, find_people, find_person};

/// The most users of one update.
const MAX_USERS: usize = 1000;
/// How many of them are looked up or changed at once.
const AT_ONCE: usize = 32;

async fn handles(call: &Call<'_>) -> Result<(Vec<HandleInfo>, Names), Error> {
    let handles = call.ask(ListHandles {}).await?.handles;
    let mut names = call.names();
    names.add(call, NameKind::User, handles.iter().map(|handle| handle.handle.clone()).collect()).await?;
    Ok((handles, names))
}

pub(super) async fn list(call: &Call<'_>) -> Result<Value, Error> {
    let (handles, mut names) = handles(call).await?;
    names
        .add(call, NameKind::Channel, handles.iter().filter_map(|handle| handle.channel.clone()).collect())
        .await?;
    let with_users = call.arguments.is_set("include_users") || call.arguments.is_set("include_count");
    let mut groups = Vec::new();
    for HandleInfo { handle, channel, .. } in &handles {
        groups.push(describe(call, &names, handle, channel.as_deref(), with_users).await?);
    }
    Ok(json!({ "usergroups": groups }))
}

async fn describe(
    call: &Call<'_>,
    names: &Names,
    handle: &str,
    channel: Option<&str>,
    with_users: bool,
) -> Result<Value, Error> {
    let id = channel.map(|name| names.conversation(Conversation::Channel(name)));
    let mut group = json!({
        "id": names.handle(handle).as_deref().unwrap_or(handle),
        "is_usergroup": true,
        "is_external": false,
        "name": handle,
        "handle": handle,
        "description": "",
        "date_delete": 0,
        "prefs": { "channels": id.as_slice(), "groups": [] },
    });
    if call.has_slack_ids {
        group["team_id"] = names.team().into();
    }
    if with_users {
        let users = match channel {
            Some(channel) => active_members(call, channel).await?,
            None => Vec::new(),
        };
        group["user_count"] = users.len().into();
        group["users"] = users.into();
    }
    Ok(group)
}

/// Returns the handle in the argument `usergroup`, and its channel.
async fn named_handle(call: &Call<'_>) -> Result<(String, String, Names), Error> {
    let given = call.arguments.require("usergroup")?.trim_start_matches('@');
    let (handles, names) = handles(call).await?;
    let by_id = handles.iter().find(|handle| names.handle(&handle.handle).as_deref() == Some(given));
    let handle = by_id.or_else(|| handles.iter().find(|handle| handle.handle == given));
    let handle = handle
        .ok_or_else(|| Error::new("no_such_subteam", "There is no such handle.", "Esse grupo não existe."))?;
    let channel = handle.channel.clone().ok_or_else(|| {
        Error::new(
            "no_permission",
            "This handle belongs to a private channel. Only its members learn who is in it.",
            "Esse grupo pertence a um canal privado. Só os membros sabem quem está nele.",
        )
    })?;
    Ok((handle.handle.clone(), channel, names))
}

pub(super) async fn users(call: &Call<'_>) -> Result<Value, Error> {
    let (_, channel, _) = named_handle(call).await?;
    Ok(json!({ "users": active_members(call, &channel).await? }))
}

/// Makes the channel's list have exactly these users. Members who have come another way stay.
pub(super) async fn update(call: &Call<'_>) -> Result<Value, Error> {
    let (handle, channel, mut names) = named_handle(call).await?;
    let listed = listed_users(call, &channel).await?;
    let wanted = wanted_users(call).await?;
    // Somebody whose turn it is must be reached, even if they have left the channel.
    let adding = wanted.iter().filter(|user| listed.get(*user).is_none_or(|has_left| *has_left));
    // Newcomers go first, so that the handle always calls somebody.
    change_list(call, &channel, &Vec::from_iter(adding), false).await?;
    let present = listed_users(call, &channel).await?;
    if wanted.iter().any(|user| present.get(user) == Some(&true)) {
        let added = wanted.iter().filter(|user| !listed.contains_key(*user));
        change_list(call, &channel, &Vec::from_iter(added), true).await?;
        return Err(Error::new(
            "invalid_users",
            "One of them was removed from the handle's channel, and must be invited again.",
            "Uma dessas pessoas foi removida do canal do grupo, e precisa de um novo convite.",
        ));
    }
    let removing = listed.keys().filter(|user| !wanted.contains(*user));
    change_list(call, &channel, &Vec::from_iter(removing), true).await?;
    names.add(call, NameKind::Channel, vec![channel.clone()]).await?;
    Ok(json!({ "usergroup": describe(call, &names, &handle, Some(&channel), true).await? }))
}

async fn change_list(call: &Call<'_>, channel: &str, users: &[&String], remove: bool) -> Result<(), Error> {
    for part in users.chunks(AT_ONCE) {
        let writes = part.iter().map(|user| {
            let (user, channel) = (user.as_str().into(), Some(channel.into()));
            call.submit(SetGroupMember { user, group: None, channel, remove }.into(), None)
        });
        try_join_all(writes.collect::<Vec<_>>()).await?;
    }
    Ok(())
}

async fn wanted_users(call: &Call<'_>) -> Result<BTreeSet<String>, Error> {
    let given = call.arguments.require("users").map_err(|error| error.named("no_users_provided"))?;
    // Some libraries send a list in JSON.
    let given: Vec<_> =
        given.split([',', '[', ']', '"']).map(str::trim).filter(|user| !user.is_empty()).collect();
    if !(1..=MAX_USERS).contains(&given.len()) {
        return Err(Error::bad_argument("users"));
    }
    let mut users = BTreeSet::new();
    for part in given.chunks(AT_ONCE) {
        let found = try_join_all(part.iter().map(|user| find_person(call, user)).collect::<Vec<_>>()).await;
        let found =
            found.map_err(|error| if error.may_pass() { error } else { error.named("invalid_users") })?;
        for (person, _) in found {
            // The list would not let them in, and the caller would believe that they are on call.
            if person.guest || person.removed {
                return Err(Error::new(
                    "invalid_users",
                    "A handle's list can have no guest, and nobody who is deactivated.",
                    "A lista de um grupo não pode ter convidados, nem pessoas desativadas.",
                ));
            }
            users.insert(person.user);
        }
    }
    Ok(users)
}

/// Those on the channel's list, each with whether they are outside it.
async fn listed_users(call: &Call<'_>, channel: &str) -> Result<BTreeMap<String, bool>, Error> {
    let mut query = ListGroupMembers { channel: Some(channel.into()), ..ListGroupMembers::default() };
    let mut users = BTreeMap::new();
    loop {
        let page =
            call.ask(query.clone()).await.map_err(Error::naming(Refusal::Denied, "permission_denied"))?;
        query.after = page.next;
        users.extend(page.members.into_iter().map(|member| (member.user, member.left)));
        if query.after.is_none() {
            return Ok(users);
        }
    }
}

async fn active_members(call: &Call<'_>, channel: &str) -> Result<Vec<String>, Error> {
    let about = call.ask(About::of(channel)).await?;
    let (people, names) = find_people(call, &about.users).await?;
    // Slack's groups have no bots, and a bot must join a private channel to read its members.
    let active = people.iter().filter(|person| !person.removed && !person.bot);
    Ok(active.map(|person| names.user(&person.user)).collect())
}
