//! `search.messages`.

use papo_client::query::Search;
use papo_client::{Failure, Refusal};
use papo_protocol::log::{Index, NameKind};
use serde_json::{Value, json};

use super::call::Call;
use super::error::Error;
use super::ids::Conversation;
use super::names::{Names, Place};
use super::{reading, shapes};

/// Slack numbers its pages and tells the total, so each call counts the hits anew, with at most this many requests.
const MAX_REQUESTS: usize = 20;
const HITS_PER_REQUEST: u64 = 50;

pub(super) async fn messages(call: &Call<'_>) -> Result<Value, Error> {
    let query = call.arguments.require("query").map_err(|error| error.named("no_query"))?;
    let number = |key, default| match call.arguments.get(key) {
        None | Some("0" | "*") => Ok(default),
        Some(given) => given
            .parse::<u16>()
            .map(|number| usize::from(number.max(1)))
            .map_err(|_| Error::bad_argument(key)),
    };
    let count = number("count", 20)?.min(100);
    let page = number("cursor", number("page", 1)?)?;
    let (mut hits, warning) = find(call, &with_emoji(&with_names(call, query).await?)).await?;
    if call.arguments.get("sort_dir") == Some("asc") {
        hits.reverse();
    }
    let matches = show(call, hits.chunks(count).nth(page - 1).unwrap_or_default()).await?;
    let total = hits.len();
    let pages = total.div_ceil(count);
    let skipped = (page - 1) * count;
    let mut answer = json!({ "query": query, "messages": {
        "total": total,
        "paging": { "count": count, "total": total, "page": page, "pages": pages },
        "pagination": {
            "total_count": total, "page": page, "per_page": count, "page_count": pages,
            "first": skipped + 1, "last": skipped + matches.len(),
        },
        "matches": matches,
    } });
    if let Some(warning) = warning {
        answer["warning"] = warning.into();
    }
    Ok(shapes::with_cursor(answer, (page < pages).then_some(page + 1)))
}

/// Turns `in:<#ID>` and `from:<@ID>` into Papo's filters, and a bare `<@ID>` into `mentions:`.
async fn with_names(call: &Call<'_>, query: &str) -> Result<String, Error> {
    let mut named = String::new();
    let mut rest = query;
    let mut ids = 0;
    while let Some(start) =
        rest.match_indices('<').map(|(at, _)| at).find(|at| rest[at + 1..].starts_with(['@', '#']))
    {
        let before = &rest[..start];
        let Some((inner, after)) = rest[start + 1..].split_once('>') else { break };
        let id = inner[1..].split('|').next().unwrap_or_default();
        // Each id may take a request, so this limit cannot be left to the servidor.
        ids += 1;
        if ids > Search::MAX_FILTERS {
            return Err(Failure::new(None, Refusal::QueryTooLong.into()).into());
        }
        let place = Place::find(call, id).await?;
        let (Conversation::Channel(name) | Conversation::Person(name)) = place.conversation();
        let filter = if inner.starts_with('@') && !before.ends_with(':') { "mentions:" } else { "" };
        named.extend([before, filter, &inner[..1], name]);
        rest = after;
    }
    Ok(named + rest)
}

/// A few names, as in `has::email:`, would mean another emoji to Papo.
fn with_emoji(query: &str) -> String {
    let words = query.split(' ').map(|word| {
        let shortcode = word.trim_start_matches('-').trim_start_matches("has:");
        papo_slack::emoji::find(shortcode)
            .map_or_else(|| word.to_owned(), |emoji| word.replace(shortcode, emoji))
    });
    words.collect::<Vec<_>>().join(" ")
}

/// Returns the hits, the newest first, and a warning if there may be others.
async fn find(call: &Call<'_>, query: &str) -> Result<(Vec<Index>, Option<&'static str>), Error> {
    let mut hits = Vec::new();
    let mut before = None;
    for _ in 0..MAX_REQUESTS {
        let search =
            Search { query: query.to_owned(), before, limit: Some(HITS_PER_REQUEST), utc_offset: None };
        let page = call.ask(search).await?;
        hits.extend(page.messages.iter().map(|hit| hit.message.index));
        before = page.next;
        if !page.more {
            return Ok((hits, (!page.unknown.is_empty()).then_some("unknown_filter")));
        }
    }
    Ok((hits, Some("older_matches_left_out")))
}

async fn show(call: &Call<'_>, hits: &[Index]) -> Result<Vec<Value>, Error> {
    let found = reading::look_up(call, hits).await?;
    // A plain token needs no ids, but they come with the present names and the kinds of the channels.
    let mut names = Names::new(true, Default::default());
    names.add(call, NameKind::Channel, found.iter().filter_map(|hit| hit.channel.clone()).collect()).await?;
    names.has_slack_ids = call.has_slack_ids;
    names.add(call, NameKind::User, found.iter().filter_map(|hit| hit.with.clone()).collect()).await?;
    let messages: Vec<_> =
        found.iter().map(|hit| (&hit.message, names.conversation(reading::conversation_of(hit)))).collect();
    let mut matches = reading::show(call, &mut names, &messages).await?;
    for (shown, hit) in matches.iter_mut().zip(&found) {
        let channel = hit.channel.as_ref().and_then(|name| names.channel(name));
        let partner = hit.with.as_ref().map(|name| names.user(name));
        shown["username"] = hit.message.user.as_str().into();
        shown["permalink"] = reading::permalink(call, &hit.message).into();
        shown["channel"] = json!({
            "id": names.conversation(reading::conversation_of(hit)),
            "name": channel.map(|channel| &channel.title).or(partner.as_ref()),
            "is_channel": channel.is_some_and(|channel| !channel.group),
            "is_im": partner.is_some(),
            "is_mpim": channel.is_some_and(|channel| channel.group),
            "is_private": channel.is_none_or(|channel| channel.private),
        });
    }
    Ok(matches)
}
