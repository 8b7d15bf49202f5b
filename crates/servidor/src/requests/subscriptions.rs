//! The parts of Web Push's requests that depend on this servidor's settings, or on cryptography that the core lacks.

use papo_chat::{ChatState, credentials};
use papo_protocol::log::Text;
use papo_protocol::operation::Subscribe;
use papo_protocol::query::QueryReply;
use papo_protocol::wire::reply::{Failure, Reason};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{Operation, Refusal};
use papo_push::Guard;

#[derive(Default)]
pub(super) struct Subscriptions {
    /// `None` if push is off.
    pub(super) guard: Option<Guard>,
    /// The private VAPID key that was last asked for, and its public key.
    keys: Option<([u8; 32], String)>,
}

impl Subscriptions {
    /// Refuses a `subscribe` to which no push could be sent.
    pub(super) fn check(&self, request: &Request) -> Result<(), Failure> {
        let Body::Write(Operation::Subscribe(Subscribe(fields))) = &request.body else { return Ok(()) };
        let texts = [&fields.endpoint, &fields.p256dh, &fields.auth, &fields.page];
        let [endpoint, p256dh, auth, page] = texts.map(|text| Text::as_str(text).unwrap_or_default());
        if self.guard.as_ref().is_none_or(|guard| guard.check(endpoint).is_err()) {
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
    pub(super) fn add_public_key(&mut self, chat: &ChatState, reply: &mut QueryReply) {
        let QueryReply::PushStatus(info) = reply else { return };
        let Some(private) = credentials::push_signing_key(chat).filter(|_| self.guard.is_some()) else {
            return;
        };
        // Deriving it for each page that opens would hold up the event loop.
        if self.keys.as_ref().is_none_or(|(known, _)| *known != private) {
            self.keys = papo_push::public_key(&private).map(|public| (private, public));
        }
        info.key = self.keys.as_ref().map(|(_, public)| public.clone());
    }
}
