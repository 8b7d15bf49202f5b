//! The names for the ids in a program's texts.

use std::collections::{BTreeSet, HashMap};

use papo_client::query::{ChannelId, PAGE_ITEMS};
use serde_json::Map;

use super::archives;
use super::call::Caller;
use super::error::Error;
use super::ids::Conversation;
use super::names::{Place, by_ids, split_id};

/// Slack hides the name of a private channel from each reader who is not in it, but a text here is the same for all.
const HIDDEN_NAME: &str = "🔒";

/// Returns what stands for each of the [`papo_slack::mentioned_ids`]. `readers` is the conversation or the person that gets the text.
pub(super) async fn names_of(
    caller: &Caller,
    ids: &BTreeSet<String>,
    readers: Option<&str>,
) -> Result<HashMap<String, String>, Error> {
    let mut names = archives::addresses_of(caller, ids).await?;
    if !caller.has_slack_ids {
        return Ok(names);
    }
    names.extend(ids.iter().filter_map(|id| Some((id.clone(), papo_slack::emoji::find(id)?.to_owned()))));
    let ids: Vec<_> = ids.iter().filter_map(|id| Some(split_id(id)?.1)).take(PAGE_ITEMS).collect();
    if ids.is_empty() {
        return Ok(names);
    }
    let found = caller.ask(by_ids(ids)).await?.ids;
    names.extend(found.users.into_iter().map(|user| (format!("U{}", user.id), user.user)));
    names.extend(found.handles.into_iter().map(|handle| (format!("S{}", handle.id), handle.user)));
    for channel in found.channels {
        let is_shown = match is_known_to(caller, &channel, readers).await {
            Err(error) if error.may_pass() => return Err(error),
            known => known.unwrap_or(false),
        };
        names.insert(
            format!("C{}", channel.id),
            if is_shown { channel.title } else { HIDDEN_NAME.to_owned() },
        );
    }
    Ok(names)
}

/// Returns a value such as `@ana` or `#ops` for each id with which a menu begins. Private channels of others are left out.
pub(super) async fn picks_of(
    caller: &Caller,
    ids: &BTreeSet<String>,
    reader: &str,
) -> Result<HashMap<String, String>, Error> {
    let mut picks = HashMap::new();
    let ids: Vec<_> = ids.iter().filter_map(|id| Some(split_id(id)?.1)).take(PAGE_ITEMS).collect();
    if ids.is_empty() || !caller.has_slack_ids {
        return Ok(picks);
    }
    let found = caller.ask(by_ids(ids)).await?.ids;
    for user in found.users {
        picks.extend(['U', 'D'].map(|letter| (format!("{letter}{}", user.id), format!("@{}", user.user))));
    }
    for channel in found.channels {
        if is_known_to(caller, &channel, Some(reader)).await? {
            picks.insert(format!("C{}", channel.id), format!("#{}", channel.channel));
        }
    }
    Ok(picks)
}

async fn is_known_to(caller: &Caller, channel: &ChannelId, readers: Option<&str>) -> Result<bool, Error> {
    let Some(readers) = readers.filter(|_| channel.private) else { return Ok(!channel.private) };
    match Place::find(caller, readers).await?.conversation() {
        Conversation::Channel(name) => Ok(name == channel.channel),
        Conversation::Person(name) => Ok(caller.is_member(channel.channel.as_str(), name).await?),
    }
}

/// Returns mrkdwn without its ids and angle brackets.
pub(super) async fn to_plain(caller: &Caller, mrkdwn: &str, readers: &str) -> Result<String, Error> {
    let ids = papo_slack::mentioned_ids(&Map::from_iter([("text".to_owned(), mrkdwn.into())]));
    let names = names_of(caller, &ids, Some(readers)).await?;
    Ok(papo_slack::history::plain(mrkdwn, &mut |_, id, label| {
        names.get(id).map_or(if label.is_empty() { id } else { label }, String::as_str).to_owned()
    }))
}
