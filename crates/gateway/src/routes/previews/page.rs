//! The previews that one page waits for. Its socket goes on meanwhile.

use std::future::poll_fn;
use std::task::Poll;

use futures::FutureExt;
use papo_client::{Answered, RequestId, RequestOutcome};
use papo_protocol::wire::limits::REQUEST_ID_BYTES;
use serde_json::{Value, json};
use tokio::task::JoinHandle;

use super::drafts::{self, NAME};
use crate::routes::Web;
use crate::routes::posting::Posting;
use crate::routes::refused::Refused;

/// The most drafts that one page waits for. Further ones get no preview.
const MOST_DRAFTS: usize = 4;
/// The same for its writes. A page that reads no answers must not use up the tasks of all others.
const MOST_WRITES: usize = 16;

/// Both lists take no memory until the page sends a link.
#[derive(Default)]
pub(in crate::routes) struct PagePreviews {
    drafts: Vec<(String, JoinHandle<Result<Value, Refused>>)>,
    writes: Vec<(RequestId, Box<Posting>)>,
}

impl PagePreviews {
    /// Takes a `link_preview`. Returns its answer, unless that comes from [`PagePreviews::next`].
    pub(in crate::routes) fn ask(&mut self, web: &Web, bearer: &str, request: &Value) -> Option<String> {
        let id = request["request_id"].as_str().filter(|id| id.len() <= REQUEST_ID_BYTES).unwrap_or_default();
        let link = match drafts::link(web, &request["text"]) {
            Ok(link) => link.filter(|_| self.drafts.len() < MOST_DRAFTS),
            Err(refused) => return Some(event("error", id, json!({ "text": refused.failure.english }))),
        };
        let Some(task) = link.and_then(|link| drafts::start(web, bearer, link)) else {
            return Some(event(NAME, id, drafts::empty_answer(web)));
        };
        self.drafts.push((id.to_owned(), task));
        None
    }

    /// Waits for the next answer to a `link_preview`. Cancelling this loses none.
    pub(in crate::routes) fn next(&mut self, web: &Web) -> impl Future<Output = String> {
        poll_fn(|context| {
            for place in 0..self.drafts.len() {
                if let Poll::Ready(answer) = self.drafts[place].1.poll_unpin(context) {
                    let (id, _) = self.drafts.remove(place);
                    let keys = answer.ok().and_then(Result::ok).unwrap_or_else(|| drafts::empty_answer(web));
                    return Poll::Ready(event(NAME, &id, keys));
                }
            }
            Poll::Pending
        })
    }

    /// Keeps a posting until the write with this id is answered.
    pub(in crate::routes) fn await_write(&mut self, id: RequestId, posting: Box<Posting>) {
        if self.writes.len() < MOST_WRITES {
            self.writes.push((id, posting));
        }
    }

    pub(in crate::routes) fn answered(&mut self, web: &Web, answered: &Answered) {
        for (_, posting) in self.writes.extract_if(.., |(id, _)| *id == answered.request) {
            if matches!(answered.outcome, RequestOutcome::Stored(_)) {
                posting.stored(web, answered.index);
            }
        }
    }
}

fn event(name: &str, id: &str, mut keys: Value) -> String {
    keys["event"] = name.into();
    keys["request_id"] = id.into();
    keys.to_string()
}
