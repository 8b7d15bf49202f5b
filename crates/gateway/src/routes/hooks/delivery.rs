//! Publishes what a hook has sent, and loses none of it.
//!
//! A text that is too long becomes one message with a file. Where the chat takes no file, it becomes several messages.

use axum::body::Bytes;
use axum::http::HeaderMap;
use papo_client::Reason;
use papo_protocol::FileId;
use papo_protocol::operation::{Color, Extensions, SendToChannel};
use papo_protocol::wire::request::{Body, Request};
use papo_senders::OwnKey;
use papo_slack::{IdNames, Keyed, LongMessage, Message};
use serde_json::json;

use super::content::content_type;
use super::{Refused, report};
use crate::admission::body;
use crate::random::random_text;
use crate::routes::api::files::WholeText;
use crate::routes::posting::{self, Additions};
use crate::routes::slack::archives;
use crate::routes::{Web, refused};

/// The headers that are the same in every attempt of one delivery.
const DELIVERY_IDS: [&str; 2] = ["idempotency-key", "x-gitea-delivery"];
/// The cluster version from which on every servidor takes the upload of a hook.
const FILES_VERSION: u32 = 6;

pub(super) struct Delivery<'a> {
    pub(super) web: &'a Web,
    pub(super) token: &'a str,
    pub(super) headers: &'a HeaderMap,
    /// The address of the page, as the sender reaches it.
    pub(super) root: &'a str,
    /// The body, decompressed.
    pub(super) body: Bytes,
    pub(super) message: Message,
}

impl Delivery<'_> {
    pub(super) async fn deliver(&self) -> Result<(), Refused> {
        if let Some(keyed) = &self.message.keyed {
            return self.report(keyed).await;
        }
        // If only counting the call fails, a retry would post the message twice.
        let (published, _) = tokio::join!(self.publish(), report::count_call(self.web, self.token));
        published
    }

    async fn report(&self, Keyed { key, state, time }: &Keyed) -> Result<(), Refused> {
        if self.message.whole_text.is_some() {
            return Err(Refused::TooLongWithKey);
        }
        let text = &archives::replace_in(self.web, self.root, &self.message.text);
        let delivery = &self.request_id(0).unwrap_or_else(random_text);
        let color = self.color().map(|Color(bytes)| bytes);
        let notice = OwnKey { key, state, time, text, color, delivery }.notice().map_err(Refused::Format)?;
        report::send(self.web, self.token, &notice).await.map_err(Refused::Chat)
    }

    fn color(&self) -> Option<Color> {
        self.message.color.as_ref().and_then(|color| color.parse().ok())
    }

    async fn publish(&self) -> Result<(), Refused> {
        let Some(whole_text) = &self.message.whole_text else {
            return Ok(self.post(&self.message.text, None, 0).await?);
        };
        if self.web.people.has_version(FILES_VERSION, Some(self.token)).await.map_err(Refused::Chat)? {
            match WholeText::store(self.web, self.token, self.request_id(0).as_deref(), whole_text).await {
                Ok(upload) => {
                    let posted = self.post(&self.message.text, Some(upload.file), 0).await;
                    let Err(refused) = posted else { return Ok(()) };
                    upload.give_up(&refused);
                    // The first attempt may have been stored in parts.
                    if refused.failure.reason != Reason::IdReused {
                        return Err(refused.into());
                    }
                    return match self.post_in_parts(whole_text).await {
                        Err(Refused::TooLongWithoutFile) => Err(refused.into()),
                        result => result,
                    };
                }
                Err(refused) if matches!(refused.failure.reason, Reason::Refused(_)) => {}
                Err(refused) => return Err(refused.into()),
            }
        }
        self.post_in_parts(whole_text).await
    }

    async fn post_in_parts(&self, whole_text: &str) -> Result<(), Refused> {
        let (body, content_type) = (self.body.clone(), content_type(self.headers).to_owned());
        let (shown, plain) = (self.message.text.clone(), json!({ "text": whole_text, "mrkdwn": false }));
        let read = move || {
            let parts = |arguments: &_| {
                let message =
                    LongMessage::read(arguments, &IdNames::default()).filter(|message| !message.is_cut)?;
                Some(Vec::from_iter(message.parts.into_iter().map(|part| part.text)))
            };
            let mut arguments = papo_slack::arguments(&body, &content_type).ok()?;
            papo_slack::layout::identify(&mut arguments);
            // Only the plain text has a form's file, or what follows the JSON.
            parts(&arguments).or_else(|| Some([vec![shown], parts(plain.as_object()?)?].concat()))
        };
        let parts = body::parse_in_turn(&self.web.memory, read).await.map_err(Refused::Chat)?;
        for (number, text) in parts.ok_or(Refused::TooLongWithoutFile)?.iter().enumerate() {
            self.post(text, None, number).await?;
        }
        Ok(())
    }

    async fn post(&self, text: &str, file: Option<FileId>, part: usize) -> Result<(), refused::Refused> {
        let operation = SendToChannel {
            // The servidor puts the hook's channel here.
            channel: "hook".into(),
            message: archives::replace_in(self.web, self.root, text).into(),
            extensions: Extensions {
                color: self.color(),
                files: file.into_iter().map(Into::into).collect(),
                ..Extensions::default()
            },
        };
        let request = Request {
            session: Some(self.token.to_owned()),
            request_id: self.request_id(part),
            ..Request::new(Body::Write(operation.into()))
        };
        let additions =
            Additions { no_preview: part > 0 || !self.message.unfurls_links, ..Additions::default() };
        posting::send(self.web, self.token, request, additions).await.map(drop)
    }

    /// Hooks of one name share their request ids, so the id depends on the token too. It does not reveal the token.
    fn request_id(&self, part: usize) -> Option<String> {
        let key =
            DELIVERY_IDS.iter().filter_map(|name| self.headers.get(*name)).find(|key| !key.is_empty())?;
        let hash = blake3::hash(&[self.token.as_bytes(), key.as_bytes()].concat());
        let id = &hash.to_hex()[..32];
        Some(if part == 0 { id.to_owned() } else { format!("{id}-{part}") })
    }
}

impl From<refused::Refused> for Refused {
    fn from(refused: refused::Refused) -> Self {
        Self::Chat(refused.failure)
    }
}
