//! Shortens the answers to `about` and `directory` for a page that sets a `limit`.
//!
//! A page cannot choose the newer reads itself, because it asks for these two before it knows the cluster's version.

use papo_client::query::{FindChannels, Limit, Query, ShortAbout};
use papo_wire::json::Bounds;

const LIMIT: &str = "limit";

/// Returns the read that honours the limit in the page's request, or the query itself.
pub(super) fn with_limit(query: Query, request: &str) -> Query {
    let limit = || {
        let keys = Bounds { keys: Some(&[LIMIT]), ..Bounds::REQUEST }.parse(request.as_bytes()).ok()?;
        keys[LIMIT].as_u64().map(|limit| Limit::from(Some(limit)))
    };
    match query {
        Query::About(about) => match limit() {
            Some(limit) => ShortAbout::new(about, limit).into(),
            None => about.into(),
        },
        Query::Directory(all) => {
            limit().map_or_else(|| all.into(), |limit| FindChannels::first(limit).into())
        }
        other => other,
    }
}
