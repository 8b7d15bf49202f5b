//! The right to send the bytes of one upload, as part of an address. Slack's SDK for Python sends them without a bearer.
//!
//! A gateway stores nothing, so the ticket carries the bearer. It is encrypted, because proxies and SDKs log addresses. The addresses of
//! Socket Mode are sealed with the same key, each for its own purpose.

use std::time::{Duration, SystemTime};

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use papo_client::Refusal;
use papo_protocol::FileId;
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::random::random;
use crate::routes::refused::Refused;

const LIFETIME: Duration = Duration::from_hours(1);
/// The purpose of a [`Ticket`]. Gateways of earlier releases name none.
const UPLOAD: &str = "";

#[derive(Serialize, Deserialize)]
pub(in crate::routes) struct Ticket {
    pub(in crate::routes) bearer: String,
    pub(in crate::routes) file: FileId,
}

#[derive(Debug)]
pub(in crate::routes) struct TicketKey(LessSafeKey);

impl TicketKey {
    /// Derives it from the secret that all gateways share. Without keys, a ticket works only at the gateway that made it.
    pub(super) fn new(secret: Option<&str>) -> Self {
        let key = secret.map_or_else(random, |it| blake3::derive_key("papo upload ticket", it.as_bytes()));
        Self(LessSafeKey::new(UnboundKey::new(&CHACHA20_POLY1305, &key).expect("it has 32 bytes")))
    }

    pub(in crate::routes) fn seal(&self, ticket: &Ticket, now: SystemTime) -> String {
        self.seal_for(UPLOAD, ticket, now + LIFETIME)
    }

    pub(in crate::routes) fn seal_for(
        &self,
        purpose: &str,
        ticket: &impl Serialize,
        end: SystemTime,
    ) -> String {
        let mut bytes = serde_json::to_vec(&(ticket, end)).expect("the clock is past 1970");
        let nonce = random();
        self.0
            .seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), Aad::from(purpose), &mut bytes)
            .expect("it is short");
        BASE64_URL_SAFE_NO_PAD.encode([&nonce[..], &bytes].concat())
    }

    pub(super) fn open(&self, sealed: &str, now: SystemTime) -> Result<Ticket, Refused> {
        self.open_for(UPLOAD, sealed, now).ok_or_else(|| {
            Refused::new(
                Refusal::NoSuchFile.into(),
                "This address for an upload is wrong, or older than an hour. Ask for a new one.",
                "Este endereço de envio está errado, ou tem mais de uma hora. Peça um novo.",
            )
        })
    }

    pub(in crate::routes) fn open_for<T: DeserializeOwned>(
        &self,
        purpose: &str,
        sealed: &str,
        now: SystemTime,
    ) -> Option<T> {
        let mut bytes = BASE64_URL_SAFE_NO_PAD.decode(sealed).ok()?;
        let (nonce, rest) = bytes.split_first_chunk_mut::<NONCE_LEN>()?;
        let json =
            self.0.open_in_place(Nonce::assume_unique_for_key(*nonce), Aad::from(purpose), rest).ok()?;
        let (ticket, end): (T, SystemTime) = serde_json::from_slice(json).ok()?;
        (now < end).then_some(ticket)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ticket_opens_only_unchanged_in_time_and_with_the_same_secret() {
        let (key, now) = (TicketKey::new(Some("shared")), SystemTime::UNIX_EPOCH);
        let sealed = key.seal(&Ticket { bearer: "papo_1".to_owned(), file: FileId(7) }, now);
        let opened = TicketKey::new(Some("shared")).open(&sealed, now).unwrap();
        assert_eq!((opened.bearer.as_str(), opened.file), ("papo_1", FileId(7)));
        assert!(key.open_for::<Ticket>("another purpose", &sealed, now).is_none());
        assert!(key.open(&sealed, now + LIFETIME).is_err());
        assert!([Some("other"), None].iter().all(|it| TicketKey::new(*it).open(&sealed, now).is_err()));
        for at in 0..sealed.len() {
            let other = if sealed[at..].starts_with('A') { "B" } else { "A" };
            assert!(key.open(&[&sealed[..at], other, &sealed[at + 1..]].concat(), now).is_err());
            assert!(key.open(&sealed[..at], now).is_err());
        }
    }
}
