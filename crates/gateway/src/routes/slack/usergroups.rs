//! `usergroups.list` and `usergroups.users.list`. A user group is a handle, and its users are the members of the handle's channel.

use papo_client::query::{About, HandleInfo, ListHandles};
use papo_protocol::log::NameKind;
use serde_json::{Value, json};

use super::call::Call;
use super::error::Error;
use super::ids::Conversation;
use super::names::{Names, find_people};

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
    let mut groups = Vec::new();
    for HandleInfo { handle, channel, .. } in &handles {
        let id = channel.as_ref().map(|name| names.conversation(Conversation::Channel(name)));
        let mut group = json!({
            "id": names.handle(handle).as_ref().unwrap_or(handle),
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
        if call.arguments.is_set("include_users") || call.arguments.is_set("include_count") {
            let users = match channel {
                Some(channel) => active_members(call, channel).await?,
                None => Vec::new(),
            };
            group["user_count"] = users.len().into();
            group["users"] = users.into();
        }
        groups.push(group);
    }
    Ok(json!({ "usergroups": groups }))
}

pub(super) async fn users(call: &Call<'_>) -> Result<Value, Error> {
    let given = call.arguments.require("usergroup")?.trim_start_matches('@');
    let (handles, names) = handles(call).await?;
    let by_id = handles.iter().find(|handle| names.handle(&handle.handle).as_deref() == Some(given));
    let handle = by_id.or_else(|| handles.iter().find(|handle| handle.handle == given));
    let handle = handle
        .ok_or_else(|| Error::new("no_such_subteam", "There is no such handle.", "Esse grupo não existe."))?;
    let channel = handle.channel.as_ref().ok_or_else(|| {
        Error::new(
            "no_permission",
            "This handle belongs to a private channel. Only its members learn who is in it.",
            "Esse grupo pertence a um canal privado. Só os membros sabem quem está nele.",
        )
    })?;
    Ok(json!({ "users": active_members(call, channel).await? }))
}

async fn active_members(call: &Call<'_>, channel: &str) -> Result<Vec<String>, Error> {
    let about = call.ask(About::of(channel)).await?;
    let (people, names) = find_people(call, &about.users).await?;
    // Slack's groups have no bots, and a bot must join a private channel to read its members.
    let active = people.iter().filter(|person| !person.removed && !person.bot);
    Ok(active.map(|person| names.user(&person.user)).collect())
}
