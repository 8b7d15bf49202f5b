//! A login that has begun. The browser keeps it in a cookie, so it can end at any gateway.
//!
//! The cookie is `Lax`, because browsers send no `Strict` cookie when they return from another site. Each attempt has its own, so
//! several tabs can log in at once. It needs no signature: state and nonce are hashes of its secret, which no address shows, so
//! nobody can make up the cookie for another browser's login.

use std::time::Duration;

use axum::http::header::{COOKIE, SET_COOKIE};
use axum::http::{HeaderMap, HeaderValue};
use axum_extra::extract::cookie::{Cookie, SameSite};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use ring::digest::{SHA256, digest};
use serde::{Deserialize, Serialize};

use super::page::Page;
use super::renewal::Renewal;
use crate::random::random_text;

/// The beginning of a cookie's name. The state follows.
const PREFIX: &str = "papo_login_";
/// How long a person may take at the provider.
pub(super) const LIFETIME: Duration = Duration::from_mins(15);
/// How many attempts a browser keeps. Proxies refuse requests with more than 8 KiB of cookies.
const KEPT: usize = 5;

#[derive(Serialize, Deserialize)]
pub(super) struct Attempt {
    secret: String,
    pub(super) page: Page,
    /// The session of the account that is being connected to the provider.
    pub(super) connects: Option<String>,
    /// The session that is being renewed without the person's help.
    pub(super) renews: Option<Renewal>,
    /// Whether the cookie `papo` belongs to this chat. The request that returns cannot tell.
    pub(super) has_shared_cookie: bool,
}

impl Attempt {
    pub(super) fn new(page: Page) -> Self {
        Self { secret: random_text(), page, connects: None, renews: None, has_shared_cookie: false }
    }

    /// Finds the attempt that a state belongs to among a request's cookies.
    pub(super) fn find(headers: &HeaderMap, state: &str) -> Option<Self> {
        let read = |cookie: &Cookie<'_>| {
            serde_json::from_slice(&BASE64_URL_SAFE_NO_PAD.decode(cookie.value()).ok()?).ok()
        };
        cookies(headers, PREFIX).iter().filter_map(read).find(|attempt: &Self| attempt.state() == state)
    }

    pub(super) fn state(&self) -> String {
        // A gateway that knows no renewals must not find one, since it would finish it as an ordinary login.
        let purpose = if self.renews.is_some() { "papo oidc renewal state" } else { "papo oidc state" };
        self.derive(purpose)[..32].to_owned()
    }

    pub(super) fn nonce(&self) -> String {
        self.derive("papo oidc nonce")
    }

    pub(super) fn verifier(&self) -> String {
        self.derive("papo oidc verifier")
    }

    /// The challenge of PKCE, by the method S256 of RFC 7636.
    pub(super) fn challenge(&self) -> String {
        BASE64_URL_SAFE_NO_PAD.encode(digest(&SHA256, self.verifier().as_bytes()))
    }

    /// Returns the headers that store this attempt, and delete the oldest of those that the request has.
    pub(super) fn store(&self, request: &HeaderMap, secure: bool) -> HeaderMap {
        let value = BASE64_URL_SAFE_NO_PAD.encode(serde_json::to_vec(self).expect("it has only texts"));
        // Without a path, the browser takes the directory of the request: `oidc`, under whatever path the page has.
        let cookie = Cookie::build((self.cookie_name(), value))
            .http_only(true)
            .secure(secure)
            .same_site(SameSite::Lax)
            .max_age(LIFETIME.try_into().expect("it is some minutes"));
        // Browsers send the oldest cookie first.
        let old = cookies(request, PREFIX)
            .into_iter()
            .rev()
            .skip(KEPT - 1)
            .map(|old| removal(old.name().to_owned()));
        headers(old.chain([cookie.build()]))
    }

    /// Returns the header that deletes this attempt.
    pub(super) fn forget(&self) -> HeaderMap {
        headers([removal(self.cookie_name())])
    }

    fn cookie_name(&self) -> String {
        format!("{PREFIX}{}", self.state())
    }

    fn derive(&self, purpose: &str) -> String {
        blake3::Hash::from(blake3::derive_key(purpose, self.secret.as_bytes())).to_string()
    }
}

pub(super) fn cookies(headers: &HeaderMap, prefix: &str) -> Vec<Cookie<'static>> {
    let lines =
        headers.get_all(COOKIE).into_iter().map(|line| String::from_utf8_lossy(line.as_bytes()).into_owned());
    lines
        .flat_map(|line| Cookie::split_parse(line).flatten())
        .filter(|cookie| cookie.name().starts_with(prefix))
        .collect()
}

pub(super) fn removal(name: String) -> Cookie<'static> {
    Cookie::build(name).removal().build()
}

pub(super) fn headers(cookies: impl IntoIterator<Item = Cookie<'static>>) -> HeaderMap {
    let values = cookies.into_iter().filter_map(|cookie| HeaderValue::try_from(cookie.to_string()).ok());
    values.map(|value| (SET_COOKIE, value)).collect()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;
    use url::Url;

    use super::*;

    fn attempt() -> Attempt {
        Attempt::new(Url::parse("https://chat.example/#/c/geral").unwrap().try_into().unwrap())
    }

    /// The name and value of the cookie that stores an attempt.
    fn pair(attempt: &Attempt) -> String {
        attempt.store(&HeaderMap::new(), true)[SET_COOKIE]
            .to_str()
            .unwrap()
            .split(';')
            .next()
            .unwrap()
            .to_owned()
    }

    fn request(cookies: &[String]) -> HeaderMap {
        HeaderMap::from_iter([(COOKIE, HeaderValue::from_bytes(cookies.join("; ").as_bytes()).unwrap())])
    }

    #[test]
    fn a_cookie_cannot_be_made_up_for_a_known_state() {
        let (theirs, mine) = (attempt(), attempt());
        let forged = pair(&mine).replace(&mine.state(), &theirs.state());
        assert!(Attempt::find(&request(&[forged]), &theirs.state()).is_none());
    }

    #[test]
    fn the_oldest_attempt_makes_room() {
        let earlier: Vec<_> = (0..KEPT).map(|_| attempt()).collect();
        let stored = attempt().store(&request(&earlier.iter().map(pair).collect::<Vec<_>>()), true);
        let lines: Vec<_> = stored.values().map(|line| line.to_str().unwrap()).collect();
        assert_eq!(lines.len(), 2);
        assert!(lines[0].starts_with(&format!("{}=; Max-Age=0", earlier[0].cookie_name())), "{}", lines[0]);
        assert!(lines[1].ends_with("; HttpOnly; SameSite=Lax; Secure; Max-Age=900"), "{}", lines[1]);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn an_attempt_is_found_among_damaged_ones(text in "\\PC{0,40}", cut in 0..150_usize) {
            let (wanted, other) = (attempt(), pair(&attempt()));
            let encoded = format!("{PREFIX}a={}", BASE64_URL_SAFE_NO_PAD.encode(&text));
            let headers = request(&[format!("{PREFIX}{text}"), encoded, other[..cut].to_owned(), other, pair(&wanted)]);
            prop_assert_eq!(Attempt::find(&headers, &wanted.state()).map(|found| found.secret), Some(wanted.secret));
            prop_assert!(Attempt::find(&headers, &text).is_none());
        }
    }
}
