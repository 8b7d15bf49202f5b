//! Adds a preview in the background, after a message or an edit is stored.

use std::time::Duration;

use papo_client::operation::AddPreview;
use papo_client::query::{ListPreviews, Lookup, QueryReply};
use papo_client::{Answer, Operation};
use papo_core::log::Index;
use papo_wire::json::Bounds;
use papo_wire::request::{Body, Request};
use tokio::sync::oneshot;
use tokio::time::timeout;

use super::sites::without_preview;
use super::{link_in, proven};
use crate::routes::Web;

/// A request in which this key is `false` gets no preview.
pub(in crate::routes) const KEY: &str = "preview";
/// The services that take [`KEY`].
pub(in crate::routes) const SERVICES: [&str; 3] = ["publish", "message", "edit"];

/// How long an edit waits for the read of what it erases. If the edit overtakes that read, it gets no preview.
const HEAD_START: Duration = Duration::from_secs(2);

/// A preview that waits for its write. Dropping this cancels it.
pub(in crate::routes) struct Pending {
    stored: oneshot::Sender<Index>,
    /// For an edit: closes once the message has been read.
    reading: Option<oneshot::Receiver<()>>,
}

impl Pending {
    /// Returns `None` if the write gets no preview. `request` is its JSON.
    pub(in crate::routes) fn start(
        web: &Web,
        bearer: &str,
        operation: &Operation,
        request: &[u8],
    ) -> Option<Self> {
        let (text, edited) = match operation {
            Operation::EditMessage(edit) => (&edit.message, Some(edit.target)),
            _ => (operation.text()?, None),
        };
        let link = link_in(web, text.as_str()?).filter(|_| !is_declined(request))?;
        let permit = web.sites.as_ref()?.admit().or_else(|| without_preview("too many links are waiting"))?;
        let (web, bearer) = (web.clone(), bearer.to_owned());
        let (stored, revision) = oneshot::channel();
        let (has_read, reading) = oneshot::channel();
        tokio::spawn(async move {
            let _permit = permit;
            if let Some(target) = edited
                && read(&web, &bearer, target, 0).await?.lacks_preview_of(&link)
            {
                // The author has declined or removed it, or the page had none.
                return None;
            }
            drop(has_read);
            let revision = revision.await.ok()?;
            add(&web, &bearer, &link, edited.unwrap_or(revision), revision).await
        });
        Some(Self { stored, reading: edited.map(|_| reading) })
    }

    /// Waits until the write may be sent. A new message never waits.
    pub(in crate::routes) async fn before_sending(&mut self) {
        if let Some(reading) = self.reading.take() {
            let _late = timeout(HEAD_START, reading).await;
        }
    }

    /// Reports that the write has succeeded at this index.
    pub(in crate::routes) fn stored(self, index: Index) {
        let _unwanted = self.stored.send(index);
    }
}

fn is_declined(request: &[u8]) -> bool {
    let request = request.strip_prefix("\u{feff}".as_bytes()).unwrap_or(request);
    let keys = Bounds { keys: Some(&[KEY]), ..Bounds::REQUEST }.parse(request);
    !keys.is_ok_and(|keys| keys[KEY] != false)
}

/// What the chat has of a message.
struct Stored {
    author: String,
    /// Names the message even after a restore.
    id: String,
    link: Option<String>,
    has_preview: bool,
}

impl Stored {
    fn lacks_preview_of(&self, link: &str) -> bool {
        self.link.as_deref() == Some(link) && !self.has_preview
    }
}

async fn read(web: &Web, bearer: &str, target: Index, seen: Index) -> Option<Stored> {
    let call = |body| web.people.call(Request { seen, ..proven(body, bearer) });
    let mut previews = ListPreviews::default();
    previews.targets.push(target);
    let previews = call(Body::read(previews));
    let lookup = call(Body::read(Lookup::of(vec![target])));
    let has_preview = match previews.await.answer {
        Ok(Answer::Read(QueryReply::ListPreviews(list))) => !list.previews.is_empty(),
        Ok(_) => return None,
        Err(failure) => return without_preview(failure.reason.as_str()),
    };
    let Ok(Answer::Read(QueryReply::Lookup(mut found))) = lookup.await.answer else { return None };
    let message = found.messages.pop()?.message;
    let link = message.message.and_then(|text| link_in(web, &text));
    Some(Stored { author: message.user, id: message.link, link, has_preview })
}

async fn add(web: &Web, bearer: &str, link: &str, target: Index, revision: Index) -> Option<()> {
    // A repeated request succeeds even if the message has another text by now.
    let message = read(web, bearer, target, revision).await.filter(|it| it.lacks_preview_of(link))?;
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
