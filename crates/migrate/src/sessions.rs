//! Old login tokens: `v1.<index of the login>.<HMAC-SHA256, in hexadecimal>`.
//!
//! There were no passwords, so a token is all that its owner has. Where a request enters, it is exchanged for a session that began with
//! the same login. So it ends when that would: with a password, an expulsion, the account, or the session key.

use caseless::Caseless;
use hmac::{Hmac, KeyInit, Mac};
use papo_chat::{ChatState, channels, credentials};
use papo_protocol::Operation;
use papo_protocol::log::{Index, NameKind};
use papo_protocol::wire::names;
use papo_protocol::wire::reply::Answer;
use papo_protocol::wire::request::{Body, Request};
use sha2::Sha256;
use unicode_normalization::UnicodeNormalization;

/// The old token of a request and the session that stands for it, if it had one.
#[derive(Default)]
pub struct Exchanged(Option<(String, String)>);

/// Replaces a genuine old token in a request by a session.
pub fn exchange(chat: &ChatState, request: &mut Request) -> Exchanged {
    let Some(session) = session_for(chat, request) else { return Exchanged::default() };
    Exchanged(request.session.replace(session.clone()).zip(Some(session)))
}

/// Like [`exchange`], for a request that has just arrived. A login keeps its token until it is answered.
pub fn exchange_on_arrival(chat: &ChatState, request: &mut Request) {
    if !matches!(request.body, Body::Write(Operation::Login(_))) {
        exchange(chat, request);
    }
}

impl Exchanged {
    /// Gives a login its old token back. Old clients take another token for another chat, and would show every message again.
    #[must_use]
    pub fn restore(self, mut answer: Answer) -> Answer {
        if let (Some((token, session)), Answer::Done(_, reply)) = (self.0, &mut answer)
            && reply.session == Some(session)
        {
            reply.session = Some(token);
        }
        answer
    }
}

fn session_for(chat: &ChatState, request: &Request) -> Option<String> {
    let (login, signature) = request.session.as_deref()?.strip_prefix("v1.")?.split_once('.')?;
    // Only for its parser of 32 bytes in hexadecimal.
    let signature = blake3::Hash::from_hex(signature).ok()?;
    let login: Index = login.parse().ok().filter(|login| *login <= chat.last_applied())?;
    let author = request.author.as_ref();
    // The login gave the user's id, unless the name had written something before.
    let user = author.and_then(|author| channels::id_of(chat, NameKind::User, author)).unwrap_or(login);
    credentials::sign_session_if(chat, user, login, |session_key, name| {
        let mut mac = Hmac::<Sha256>::new_from_slice(session_key).expect("HMAC takes keys of any length");
        mac.update(b"papo session v1\0");
        mac.update(&login.to_le_bytes());
        mac.update(old_key(&author.unwrap_or(name).display).as_bytes());
        mac.verify_slice(signature.as_bytes()).is_ok()
    })
}

/// The key that a name had: today's, but with the dotted and the dotless `i` apart.
pub(crate) fn old_key(name: &str) -> String {
    let counts = |letter: &char| !names::key(letter.encode_utf8(&mut [0; 4])).is_empty();
    name.nfd().default_case_fold().nfkc().default_case_fold().filter(counts).nfkc().collect()
}
