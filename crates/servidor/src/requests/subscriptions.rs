//! The parts of Web Push's requests that depend on this servidor's settings, or on cryptography that the core lacks.

use papo_core::chat::operation::Subscribe;
use papo_core::chat::operation::Unsubscribe;
use papo_core::chat::query::QueryReply;
use papo_core::chat::{ChatState, Live, Operation, Refusal};
use papo_core::clock::Now;
use papo_core::log::Text;
use papo_core::replica::Replica;
use papo_push::{Gone, Guard};
use papo_wire::reply::{Failure, Reason};
use papo_wire::request::{Body, Request};

use super::ClientRequests;

impl<B> ClientRequests<B> {
    /// Accepts subscriptions whose endpoint the guard admits. Without one, push is off.
    pub fn with_push(self, push_guard: Option<Guard>) -> Self {
        Self { push_guard, ..self }
    }

    /// The state outside the log.
    pub(crate) const fn live(&self) -> &Live {
        &self.live
    }

    /// Refuses a `subscribe` to which no push could be sent.
    pub(super) fn check_subscription(&self, request: &Request) -> Result<(), Failure> {
        let Body::Write(Operation::Subscribe(Subscribe(fields))) = &request.body else { return Ok(()) };
        let texts = [&fields.endpoint, &fields.p256dh, &fields.auth, &fields.page];
        let [endpoint, p256dh, auth, page] = texts.map(|text| Text::as_str(text).unwrap_or_default());
        if self.push_guard.as_ref().is_none_or(|guard| guard.check(endpoint).is_err()) {
            return Err(Failure::new(request.service(), Refusal::BadEndpoint.into()));
        }
        let description = if !papo_push::are_browser_keys(p256dh, auth) {
            "`p256dh` deve ser uma chave pública P-256, e `auth` ter 16 bytes, ambos em base64url."
        } else if !papo_push::is_page(page) {
            "`page` deve ser um endereço http ou https, sem `#`."
        } else {
            return Ok(());
        };
        Err(Failure::explained(request.service(), Reason::BadRequest, description))
    }

    /// Adds the public VAPID key to an answer to `push`, unless push is off.
    pub(super) fn add_push_key(&mut self, chat: &ChatState, reply: &mut QueryReply) {
        let QueryReply::PushStatus(info) = reply else { return };
        let Some(private) = chat.push_signing_key().filter(|_| self.push_guard.is_some()) else { return };
        // Deriving it for each page that opens would hold up the event loop.
        if self.push_keys.as_ref().is_none_or(|(known, _)| *known != private) {
            self.push_keys = papo_push::public_key(&private).map(|public| (private, public));
        }
        info.key = self.push_keys.as_ref().map(|(_, public)| public.clone());
    }

    /// Ends a subscription in its owner's name. If that fails, the next push finds it gone again.
    pub(crate) fn end_subscription(&mut self, now: Now, replica: &mut Replica, Gone { user, id }: Gone) {
        self.submit(now, replica, Some(user), Operation::from(Unsubscribe::by_id(id)).into());
    }
}
