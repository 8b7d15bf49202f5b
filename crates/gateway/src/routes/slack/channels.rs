//! The methods of `conversations` that make or change a channel.

use papo_client::operation::{
    ArchiveChannel, Ban, CreateChannel, InviteToChannel, Join, Leave, RenameChannel, SetSubject,
    UnarchiveChannel,
};
use papo_client::{Reason, Refusal};
use serde_json::{Value, json};

use super::call::Call;
use super::conversations::describe;
use super::error::Error;
use super::ids::Conversation;
use super::mentions;
use super::names::{Place, find_person};
use super::reactions::write_change;

/// The most people of one invitation, as in Slack.
const MAX_INVITED: usize = 1000;

/// Refuses a private conversation of two. Without a channel, `remove` would deactivate the account.
async fn channel(call: &Call<'_>) -> Result<Place, Error> {
    let place = call.place().await?;
    match place.conversation() {
        Conversation::Channel(_) => Ok(place),
        Conversation::Person(_) => Err(Error::new(
            if call.has_slack_ids { "method_not_supported_for_channel_type" } else { "invalid_arguments" },
            "This method needs a channel, not a private conversation.",
            "Este método pede um canal, não uma conversa privada.",
        )),
    }
}

fn new_name<'a>(call: &'a Call<'_>) -> Result<&'a str, Error> {
    let name = call.arguments.require("name").map_err(|error| error.named("invalid_name_required"))?;
    Ok(name.trim_start_matches('#'))
}

/// In Slack, whoever makes a channel is in it.
pub(super) async fn create(call: &Call<'_>) -> Result<Value, Error> {
    let name = new_name(call)?;
    let is_private = call.arguments.is_set("is_private");
    let created = call.write(CreateChannel { channel: name.into(), private: is_private }.into(), 0).await;
    created.map_err(Error::naming(Reason::BadRequest, "invalid_name"))?;
    if !is_private {
        call.write(Join { channel: name.into() }.into(), 0).await?;
    }
    describe(call, &Place::find(call, &format!("#{name}")).await?).await
}

pub(super) async fn rename(call: &Call<'_>) -> Result<Value, Error> {
    let place = channel(call).await?;
    let renamed = call.write(RenameChannel::new(place.name(), new_name(call)?.into()).into(), 0).await;
    renamed.map_err(Error::naming(Reason::BadRequest, "invalid_name"))?;
    describe(call, &place).await
}

/// `key` is `topic` or `purpose`. A channel has one subject for both.
pub(super) async fn set_subject(call: &Call<'_>, key: &str) -> Result<Value, Error> {
    let place = channel(call).await?;
    if !call.arguments.has(key) {
        return Err(Error::bad_argument(key));
    }
    let subject = call.arguments.get(key).unwrap_or_default();
    let subject = papo_markup::with_emoji(&mentions::to_plain(call, subject, &place.id()).await?);
    let subject = (!subject.is_empty()).then(|| subject.into());
    call.write(SetSubject { channel: place.name(), subject }.into(), 0).await?;
    describe(call, &place).await
}

pub(super) async fn archive(call: &Call<'_>) -> Result<Value, Error> {
    let channel = channel(call).await?.name();
    if write_change(call, ArchiveChannel { channel }.into(), 0).await? {
        return Ok(json!({}));
    }
    Err(Error::new("already_archived", "The channel is already archived.", "O canal já está arquivado."))
}

pub(super) async fn unarchive(call: &Call<'_>) -> Result<Value, Error> {
    let channel = channel(call).await?.name();
    if write_change(call, UnarchiveChannel { channel }.into(), 0).await? {
        return Ok(json!({}));
    }
    Err(Error::new("not_archived", "The channel is not archived.", "O canal não está arquivado."))
}

pub(super) async fn join(call: &Call<'_>) -> Result<Value, Error> {
    let place = channel(call).await?;
    let is_repeat = call.has_slack_ids && call.is_member(place.name(), place.names.own()).await?;
    call.write(Join { channel: place.name() }.into(), 0).await?;
    let mut answer = describe(call, &place).await?;
    if is_repeat {
        answer["warning"] = "already_in_channel".into();
        answer["response_metadata"] = json!({ "warnings": ["already_in_channel"] });
    }
    Ok(answer)
}

pub(super) async fn leave(call: &Call<'_>) -> Result<Value, Error> {
    let place = channel(call).await?;
    let was_member = call.is_member(place.name(), &call.own_name().await?).await?;
    call.write(Leave { channel: place.name() }.into(), 0)
        .await
        .map_err(Error::naming(Refusal::LastInChannel, "last_member"))?;
    Ok(if was_member { json!({}) } else { json!({ "not_in_channel": true }) })
}

/// Nobody is invited if one of the people is unknown, unless the call has `force`.
pub(super) async fn invite(call: &Call<'_>) -> Result<Value, Error> {
    let place = channel(call).await?;
    let given = call.arguments.require("users").map_err(|error| error.named("no_user"))?;
    let given: Vec<_> = given.split(',').map(str::trim).filter(|user| !user.is_empty()).collect();
    if !(1..=MAX_INVITED).contains(&given.len()) {
        return Err(Error::bad_argument("users"));
    }
    let mut users = Vec::new();
    let mut unknown = None;
    for user in given {
        match find_person(call, user).await {
            Ok((person, _)) => users.push(person.user),
            Err(error) if error.may_pass() || !call.arguments.is_set("force") => return Err(error),
            Err(error) => unknown = Some(error),
        }
    }
    let mut has_added = false;
    for (number, user) in users.into_iter().enumerate() {
        let invitation = InviteToChannel { channel: place.name(), user: user.as_str().into() };
        has_added |= write_change(call, invitation.into(), number).await?;
    }
    if has_added {
        return describe(call, &place).await;
    }
    Err(unknown.unwrap_or_else(|| {
        Error::new(
            "already_in_channel",
            "They are already in the channel.",
            "Essas pessoas já estão no canal.",
        )
    }))
}

pub(super) async fn kick(call: &Call<'_>) -> Result<Value, Error> {
    let place = channel(call).await?;
    let (person, _) = find_person(call, call.arguments.require("user")?).await?;
    let denial = if person.user == call.own_name().await? { "cant_kick_self" } else { "restricted_action" };
    // `remove` would also ban somebody who has never joined.
    if !call.is_member(place.name(), &person.user).await? {
        return Err(Error::new(
            "not_in_channel",
            "That person is not in the channel.",
            "Essa pessoa não está no canal.",
        ));
    }
    let ban = Ban { user: person.user.as_str().into(), channel: Some(place.name()) };
    let removed = call.write(ban.into(), 0).await;
    removed.map_err(Error::naming(Refusal::Denied, denial))?;
    Ok(json!({}))
}
