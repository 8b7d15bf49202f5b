//! Leads the links that apps build in the form of Slack's permalinks to the web app.

use std::collections::{BTreeSet, HashMap};

use axum::Router;
use axum::http::{StatusCode, Uri};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::get;
use papo_client::query::Lookup;
use papo_protocol::wire::limits::MESSAGE_BYTES;
use papo_slack::ArchiveLink;

use super::call::Caller;
use super::ids::Timestamp;
use super::names::{Names, by_ids};
use super::reading::{Found, conversation_of};
use crate::routes::Web;
use crate::routes::refused::Refused;

const NOT_FOUND: &str = "Este link não tem o id de uma conversa deste chat.\nThis link lacks the id of a conversation of this chat.\n";

pub(in crate::routes) fn routes() -> Router<Web> {
    Router::new().route("/archives/{*rest}", get(redirect))
}

/// It does not ask the chat, so its answer tells nobody what exists.
async fn redirect(uri: Uri) -> Response {
    let Some(link) = ArchiveLink::of_path(uri.path()) else {
        return (StatusCode::NOT_FOUND, NOT_FOUND).into_response();
    };
    // A proxy may serve the chat under a path.
    let page = "../".repeat(uri.path().matches('/').count() - 1);
    Redirect::temporary(&(page + &link.route())).into_response()
}

/// A program may reach the gateway at a `root` that browsers do not know.
fn address(web: &Web, root: &str, route: &str) -> String {
    format!("{}/{route}", web.page_url.as_deref().unwrap_or(root).trim_end_matches('/'))
}

/// Replaces the links in the message of a hook, which cannot look anything up.
pub(in crate::routes) fn replace_in(web: &Web, root: &str, text: &str) -> String {
    let replaced = ArchiveLink::replace_all(text, |_, link| Some(address(web, root, &link.route())));
    if replaced.len() <= MESSAGE_BYTES { replaced } else { text.to_owned() }
}

/// Returns the address for each link among the [`papo_slack::mentioned_ids`]. A message that the program can read gets its usual one.
pub(super) async fn addresses_of(
    caller: &Caller,
    ids: &BTreeSet<String>,
) -> Result<HashMap<String, String>, Refused> {
    let links: Vec<_> = ids.iter().filter_map(|id| Some((id, ArchiveLink::of_address(id)?))).collect();
    if links.is_empty() {
        return Ok(HashMap::new());
    }
    let some = || links.iter().map(|(_, link)| link).take(Lookup::MAX_TARGETS);
    let known = caller.ask(by_ids(some().map(|link| &link.conversation[1..]))).await?.ids;
    let names = Names::new(true, known);
    let times = some().filter_map(|link| Some(Timestamp::from_micros(link.micros?).link())).collect();
    let found = caller.ask(Lookup { links: times, ..Lookup::default() }).await?.messages;
    let addresses = links
        .iter()
        .map(|(id, link)| ((*id).clone(), address(&caller.web, &caller.root, &route(*link, &found, &names))));
    Ok(addresses.collect())
}

fn route(link: ArchiveLink<'_>, found: &[Found], names: &Names) -> String {
    let is_meant = |found: &&Found| {
        Timestamp::of_link(&found.message.link).map(Timestamp::micros) == link.micros
            && names.conversation(conversation_of(found)) == link.conversation
    };
    match (found.iter().find(is_meant), names.known.users.first()) {
        (Some(found), _) => format!("#/m/{}", found.message.link),
        // A private conversation has the id of the other person, who is the bot for the reader.
        (None, Some(own)) if link.conversation.starts_with('D') => {
            ArchiveLink { conversation: &format!("D{}", own.id), ..link }.route()
        }
        (None, _) => link.route(),
    }
}
