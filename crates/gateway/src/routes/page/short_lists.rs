//! Shortens the answer to `directory` for a page that sets a `limit`.

use papo_client::Ask;
use papo_client::query::{FindChannels, Limit, Query};
use papo_protocol::wire::json::Bounds;

const LIMIT: &str = "limit";

/// Returns the read that honours the limit in the page's request, if that needs another one.
pub(super) fn with_limit(ask: &Ask, request: &str) -> Option<Ask> {
    let Ask::Read(Query::Directory(_)) = ask else { return None };
    let keys = Bounds { keys: Some(&[LIMIT]), ..Bounds::REQUEST }.parse(request.as_bytes()).ok()?;
    let limit = Limit::from(Some(keys[LIMIT].as_u64()?));
    Some(Ask::Read(FindChannels::first(limit).into()))
}
