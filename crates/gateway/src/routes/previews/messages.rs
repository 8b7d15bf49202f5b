//! Adds a preview in the background, after a message or an edit is stored.

use papo_client::Answer;
use papo_client::operation::AddPreview;
use papo_client::query::{ListPreviews, Lookup, QueryReply};
use papo_protocol::HOOK_PREFIX;
use papo_protocol::log::Index;
use papo_protocol::wire::request::{Body, Request};
use tokio::sync::oneshot;

use super::sites::without_preview;
use super::{link_in, proven};
use crate::routes::Web;

/// A preview that waits for its write. Dropping this cancels it.
pub(in crate::routes) struct Pending {
    stored: oneshot::Sender<Index>,
}

impl Pending {
    /// Returns `None` if there is no room for it. `edited` is the target of an edit.
    pub(in crate::routes) fn start(
        web: &Web,
        bearer: &str,
        link: String,
        edited: Option<Index>,
    ) -> Option<Self> {
        let permit = web.sites.as_ref()?.admit().or_else(|| without_preview("too many links are waiting"))?;
        let (web, bearer) = (web.clone(), bearer.to_owned());
        let (stored, revision) = oneshot::channel();
        tokio::spawn(async move {
            let _permit = permit;
            let revision = revision.await.ok()?;
            add(&web, &bearer, &link, edited.unwrap_or(revision), revision).await
        });
        Some(Self { stored })
    }

    /// Reports that the write has succeeded at this index.
    pub(in crate::routes) fn stored(self, index: Index) {
        let _unwanted = self.stored.send(index);
    }
}

/// What the chat has of a message.
struct Stored {
    author: String,
    /// Tells it from other messages with its index, which a restore may bring.
    id: String,
    link: Option<String>,
    /// Whether it has a preview, or is to get none.
    is_settled: bool,
}

impl Stored {
    fn lacks_preview_of(&self, link: &str) -> bool {
        self.link.as_deref() == Some(link) && !self.is_settled
    }
}

async fn read(web: &Web, bearer: &str, target: Index, seen: Index) -> Option<Stored> {
    let call = |body| web.people.call(Request { seen, ..proven(body, bearer) });
    let previews = call(Body::read(ListPreviews { targets: vec![target] }));
    let lookup = call(Body::read(Lookup::of(vec![target])));
    let is_settled = match previews.await.answer {
        Ok(Answer::Read(QueryReply::ListPreviews(list))) => {
            !list.previews.is_empty() || !list.declined.is_empty()
        }
        Ok(_) => return None,
        Err(failure) => return without_preview(failure.reason.as_str()),
    };
    let Ok(Answer::Read(QueryReply::Lookup(mut found))) = lookup.await.answer else { return None };
    let message = found.messages.pop()?.message;
    let link = message.message.and_then(|text| link_in(web, &text));
    Some(Stored { author: message.user, id: message.link, link, is_settled })
}

/// A hook can neither read nor edit its message.
fn of_hook(token: &str, link: &str) -> Stored {
    let hook = blake3::hash(token.as_bytes()).to_hex();
    Stored {
        author: hook.to_string(),
        id: hook[..16].to_owned(),
        link: Some(link.to_owned()),
        is_settled: false,
    }
}

async fn add(web: &Web, bearer: &str, link: &str, target: Index, revision: Index) -> Option<()> {
    let message = if bearer.starts_with(HOOK_PREFIX) {
        of_hook(bearer, link)
    } else {
        // A repeated request succeeds even if the message has another text by now. The site of a declined link must not be contacted.
        read(web, bearer, target, revision).await.filter(|message| message.lacks_preview_of(link))?
    };
    let summary = web.sites.as_ref()?.summary(&web.memory, &message.author, link).await?;
    let preview = AddPreview::new(target, revision, link, &summary.title, summary.description.as_deref());
    // Each revision has one id at all gateways, so a repeated request does not bring back a removed preview.
    let request_id = Some(format!("preview-{}-{revision:x}", message.id));
    let request = Request { request_id, seen: revision, ..proven(Body::Write(preview.into()), bearer) };
    match web.people.call(request).await.answer {
        Ok(_) => Some(()),
        Err(failure) => without_preview(failure.reason.as_str()),
    }
}
