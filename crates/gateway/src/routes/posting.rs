//! The one way to post or edit a message. Whatever goes with a message, or follows it, is attached here.
//!
//! The API, hooks and Slack's methods call [`send`]. A page's writes must keep their order, so its socket sends them through its own
//! session, between the same two steps of a [`Posting`].

use papo_client::operation::SetControls;
use papo_client::{Expectation, Failure, Operation, RequestExtras, Service};
use papo_protocol::log::Index;
use papo_protocol::wire::json::Bounds;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{ChatStart, Writing};
use serde::Deserialize;
use serde_json::{Map, Value};

use super::Web;
use super::api::calls;
use super::previews::messages::Pending;
use super::previews::{link_in, proven};
use super::refused::Refused;

/// A request of the page or the API in which this key is `false` gets no preview.
pub(super) const PREVIEW_KEY: &str = "preview";
/// What a person says about the chat with an assistant that a private message starts.
pub(super) const CHAT_KEY: &str = "chat";
/// A new message in which this key is `true` starts a call.
pub(super) const CALL_KEY: &str = "call";
/// The services that post a new message.
pub(super) const NEW_MESSAGES: [&str; 2] = ["publish", "message"];
/// The services that post or edit a message.
pub(super) const SERVICES: [&str; 3] = ["publish", "message", "edit"];

/// What the sender wants beside the text.
#[derive(Clone, Default)]
pub(super) struct Additions {
    pub(super) no_preview: bool,
    pub(super) chat: Option<ChatStart>,
    pub(super) call: bool,
    pub(super) controls: Option<Controls>,
    pub(super) expect: Option<Box<Expectation>>,
    pub(super) writing: Writing,
}

/// The write that gives a message its controls and its layout. It gets its target once the text is stored.
#[derive(Clone)]
pub(super) struct Controls {
    pub(super) operation: SetControls,
    pub(super) request_id: Option<String>,
}

impl Additions {
    /// Reads them from the JSON of a page's request.
    pub(super) fn read(request: &[u8]) -> Self {
        match (Bounds { keys: Some(&[PREVIEW_KEY, CHAT_KEY, CALL_KEY]), ..Bounds::REQUEST }).parse(request) {
            Ok(Value::Object(keys)) => Self::of(&keys),
            _ => Self { no_preview: true, ..Self::default() },
        }
    }

    /// Takes them from the keys of a request.
    pub(super) fn of(keys: &Map<String, Value>) -> Self {
        let flag = |key| keys.get(key).and_then(Value::as_bool);
        Self {
            chat: keys.get(CHAT_KEY).and_then(chat_start),
            call: flag(CALL_KEY) == Some(true),
            no_preview: flag(PREVIEW_KEY) == Some(false),
            ..Self::default()
        }
    }

    pub(super) fn starts_call(&self, service: Service) -> bool {
        self.call && NEW_MESSAGES.contains(&service.as_str())
    }
}

/// Earlier releases ignored this key, so a wrong value only brings a warning.
pub(super) fn chat_start(value: &Value) -> Option<ChatStart> {
    ChatStart::deserialize(value).ok()
}

/// A message or an edit on its way. Dropping this cancels its additions.
pub(super) struct Posting {
    edited: Option<Index>,
    extras: RequestExtras,
    preview: Option<Pending>,
    controls: Option<Request>,
}

impl Posting {
    /// Returns `None` if the operation writes no message's text, or nothing goes with that text.
    pub(super) fn start(
        web: &Web,
        bearer: &str,
        operation: &Operation,
        additions: Additions,
    ) -> Option<Box<Self>> {
        let (text, edited) = match operation {
            Operation::EditMessage(edit) => (&edit.message, Some(edit.target)),
            _ => (operation.text()?, None),
        };
        let link = link_in(web, text.as_str()?);
        let starts_call = additions.starts_call(operation.into());
        if link.is_none() && additions.controls.is_none() && additions.chat.is_none() && !starts_call {
            return None;
        }
        let extras = RequestExtras {
            no_preview: additions.no_preview && link.is_some(),
            chat: additions.chat,
            call: starts_call,
            ..RequestExtras::default()
        };
        let wanted = link.filter(|_| !additions.no_preview);
        let preview = wanted.and_then(|link| Pending::start(web, bearer, link, edited));
        let controls = additions.controls.map(|Controls { operation, request_id }| Request {
            request_id,
            ..proven(Body::Write(operation.into()), bearer)
        });
        Some(Box::new(Self { edited, extras, preview, controls }))
    }

    /// The keys to send with the write.
    pub(super) const fn extras(&self) -> RequestExtras {
        self.extras
    }

    /// Starts the additions, once the write has succeeded at `index`. They go on whether or not the reply to the controls is awaited.
    pub(super) fn stored(self, web: &Web, index: Index) -> Option<impl Future<Output = Reply> + use<>> {
        if let Some(preview) = self.preview {
            preview.stored(index);
        }
        let mut request = Request { seen: index, ..self.controls? };
        if let Body::Write(Operation::SetControls(controls)) = &mut request.body {
            controls.target = self.edited.unwrap_or(index);
            controls.revision = Some(index);
        }
        Some(web.people.call(request))
    }
}

/// A request that has succeeded.
pub(super) struct Sent {
    pub(super) reply: Reply,
    /// Why the controls among its additions are not stored.
    pub(super) controls_failure: Option<Failure>,
}

/// Sends a request. If it posts or edits a message, that gets the additions.
pub(super) async fn send(
    web: &Web,
    bearer: &str,
    request: Request,
    mut additions: Additions,
) -> Result<Sent, Refused> {
    let writing = additions.writing;
    let expect = additions.expect.take();
    let posting =
        request.body.operation().and_then(|operation| Posting::start(web, bearer, operation, additions));
    let of_posting = posting.as_deref().map(Posting::extras).unwrap_or_default();
    let extras = RequestExtras { expect: expect.map(|expect| *expect), writing, ..of_posting };
    let reply = calls::call(&web.people, Request { extras, ..request }, bearer).await?;
    let controls_failure = match posting.and_then(|posting| posting.stored(web, reply.index)) {
        Some(controls) => controls.await.answer.err(),
        None => None,
    };
    Ok(Sent { reply, controls_failure })
}
