//! What the API adds to sending and editing a message: the key `thread`, and the message's address.
//!
//! Earlier releases ignored `thread`. So where the chat cannot honour it, the request goes on without it.

use papo_client::operation::{ConversationRef, Extensions};
use papo_client::{Answer, Expectation, Operation, PageRange, Reason, Record, Refusal, Service};
use papo_protocol::log::Index;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::{Body, Conversation, Request};
use serde_json::{Map, Value};

use super::calls;
use crate::feed::people::People;
use crate::routes::Web;
use crate::routes::posting::{self, Additions};
use crate::routes::refused::Refused;

/// A request, and what it can do without.
pub(super) struct Attempt {
    /// After [`Attempt::send`], what the chat has taken.
    pub(super) request: Request,
    expect: Option<Box<Expectation>>,
    /// Whether its `reply_to` was given as `thread`.
    has_thread: bool,
}

impl Attempt {
    pub(super) fn new(service: Service, mut data: Map<String, Value>, bearer: &str) -> Result<Self, Refused> {
        let is_message = matches!(service.as_str(), "publish" | "message");
        let thread = data.get("thread").and_then(Value::as_f64).filter(|it| *it >= 1.0 && it.fract() == 0.0);
        let thread = thread.filter(|_| is_message && data.get("reply_to").is_none_or(Value::is_null));
        data.extend(thread.map(|thread| ("reply_to".to_owned(), (thread as Index).into())));
        let (request, expect) = calls::checked_request(service, data, bearer)?;
        Ok(Self { request, expect: expect.map(Box::new), has_thread: thread.is_some() })
    }

    pub(super) async fn send(
        &mut self,
        web: &Web,
        bearer: &str,
        additions: &Additions,
    ) -> Result<Reply, Refused> {
        let people = &web.people;
        let is_checked = self.expect.is_some() || additions.starts_call(self.request.service());
        loop {
            let additions = Additions { expect: self.expect.clone(), ..additions.clone() };
            let sent = posting::send(web, bearer, self.request.clone(), additions);
            let result = sent.await.map(|sent| sent.reply);
            let reason = match &result {
                Ok(reply) if self.missed_its_thread(people, bearer, reply.index).await => Reason::IdReused,
                Ok(_) => return result,
                Err(refused) => refused.failure.reason,
            };
            // A write that is checked takes effect as it was meant, or not at all.
            if is_checked || !self.give_way(reason) {
                return result;
            }
        }
    }

    /// Whether this repeats a request that went on without its thread. A servidor answers it like that one, without comparing them.
    async fn missed_its_thread(&self, people: &People, bearer: &str, index: Index) -> bool {
        let extensions = self.request.body.operation().and_then(Operation::extensions);
        let is_reply = extensions.is_some_and(|it| it.reply_to.is_some());
        let may_have = self.has_thread && is_reply && self.request.request_id.is_some();
        let Some(conversation) = conversation(&self.request).filter(|_| may_have) else { return false };
        stored(people, bearer, conversation, index).await.is_some_and(|record| record.thread().is_none())
    }

    /// Leaves out something that may have caused this refusal. Returns false if there is nothing.
    fn give_way(&mut self, reason: Reason) -> bool {
        const NO_THREAD: Reason = Reason::Refused(Refusal::NoSuchMessage);
        let Body::Write(operation) = &mut self.request.body else { return false };
        let Some(Extensions { reply_to, also_to_channel, .. }) = operation.extensions_mut() else {
            return false;
        };
        match reason {
            // An id looks reused if its first attempt went on without the thread.
            NO_THREAD | Reason::IdReused if self.has_thread && reply_to.is_some() => {
                (*reply_to, *also_to_channel) = (None, false);
            }
            // The thread was deleted while the reply was on its way, so the log remembers that refusal under this id.
            NO_THREAD if self.has_thread => {
                let id = self.request.request_id.take();
                self.request.request_id = id.map(|id| blake3::hash(id.as_bytes()).to_string());
                self.has_thread = false;
            }
            _ => return false,
        }
        true
    }
}

/// Where its author finds the message that a request sends, if it sends one.
pub(super) fn conversation(request: &Request) -> Option<Conversation> {
    let message = request.body.operation().filter(|operation| operation.text().is_some())?;
    Some(match message.handler().conversation()? {
        ConversationRef::Channel(channel) => Conversation::Channel(channel.name()?.clone()),
        ConversationRef::User(_) => Conversation::Inbox,
    })
}

/// Reads a message from `history`, which keeps deleted messages.
pub(super) async fn stored(people: &People, bearer: &str, of: Conversation, index: Index) -> Option<Record> {
    let body = Body::history(of, PageRange::Before(index + 1), 1);
    match people.call(Request { seen: index, ..proven(body, bearer) }).await.answer {
        Ok(Answer::History(mut page)) => {
            page.messages.pop().map(|it| it.record).filter(|it| it.index == index)
        }
        _ => None,
    }
}

fn proven(body: Body, bearer: &str) -> Request {
    Request { session: Some(bearer.to_owned()), ..Request::new(body) }
}

/// Gives an answer or a record that has a `link` the address of that message. `root` is the address of the page.
pub(in crate::routes) fn add_url(data: &mut Value, root: &str) {
    if let Some(link) = data["link"].as_str() {
        data["url"] = format!("{root}#/m/{link}").into();
    }
}
