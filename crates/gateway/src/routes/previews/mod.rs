//! Previews of links. [`papo_preview`] fetches and parses pages, and the chat stores the result.
//!
//! | file | job |
//! |---|---|
//! | `sites` | rations the fetching, and caches its results |
//! | `drafts` | answers `link_preview`, for a text that is not sent yet |
//! | `messages` | adds the preview after a message or an edit is stored |
//! | `page` | does both for the socket of a page |

pub(super) mod drafts;
pub(super) mod messages;
pub(super) mod page;
mod sites;

use papo_protocol::wire::request::{Body, Request};
use papo_service::contain_panic;

pub(super) use self::sites::Sites;
use super::Web;

/// Returns the link of a text that may get a preview. There is none while previews are off.
pub(super) fn link_in(web: &Web, text: &str) -> Option<String> {
    web.sites.as_ref()?;
    let link = contain_panic("markdown", || papo_preview::first_link(text))??;
    let is_call = web.call_url.as_ref().is_some_and(|calls| calls.has_room(&link));
    (!is_call).then_some(link)
}

pub(super) fn proven(body: Body, bearer: &str) -> Request {
    Request { session: Some(bearer.to_owned()), ..Request::new(body) }
}
