//! The session cookies. The page's scripts cannot read them.
//!
//! All ports of a host share cookies, so each chat has its own: `papo-<id of the chat>`. Gateways of release 2ec15c8 know only `papo`.
//! They may serve beside this one, or after a rollback, so `papo` gets a copy unless another chat uses it.

use axum::http::header::{COOKIE, SET_COOKIE};
use axum::http::{HeaderMap, HeaderValue};
use axum_extra::extract::cookie::{Cookie, SameSite};
use papo_protocol::{DeviceLabel, SESSION_LIFETIME};

use crate::routes::user_agent;

/// The name that all chats share.
const SHARED: &str = "papo";
/// The beginning of the name of one chat's cookie.
const PREFIX: &str = "papo-";

/// A user's name and session token.
#[derive(Clone, PartialEq, Eq)]
pub(in crate::routes) struct Proof {
    pub(in crate::routes) user: String,
    pub(in crate::routes) token: String,
}

/// The session cookies of a request, of any chat.
#[derive(Default)]
pub(in crate::routes) struct Cookies {
    /// Each with its chat's id.
    named: Vec<(String, Proof)>,
    /// A chat under a path also receives the one of a chat at the root.
    shared: Vec<Proof>,
    /// The browser that has sent them.
    pub(super) device: DeviceLabel,
}

/// The cookies that one chat may set and delete in one browser.
pub(super) struct OwnCookies {
    pub(super) chat: String,
    /// Whether the shared name is free, or holds a session of this chat.
    pub(super) has_shared: bool,
}

impl Proof {
    fn fill(&self, cookie: &mut Cookie<'static>, secure: bool) {
        cookie.set_value(format!("{} {}", self.token, self.user));
        cookie.set_secure(secure);
    }
}

impl Cookies {
    pub(in crate::routes) fn read(headers: &HeaderMap) -> Self {
        let mut cookies = Self { device: user_agent::extras(headers).device, ..Self::default() };
        for header in headers.get_all(COOKIE) {
            // Other programs on this host may set cookies that are not ASCII.
            let header = String::from_utf8_lossy(header.as_bytes());
            for cookie in Cookie::split_parse_encoded(header).flatten() {
                let Some((token, user)) = cookie.value().split_once(' ') else { continue };
                let proof = Proof { user: user.to_owned(), token: token.to_owned() };
                match cookie.name().strip_prefix(PREFIX) {
                    Some(chat) => cookies.named.push((chat.to_owned(), proof)),
                    None if cookie.name() == SHARED => cookies.shared.push(proof),
                    None => {}
                }
            }
        }
        cookies
    }

    pub(super) fn is_empty(&self) -> bool {
        self.named.is_empty() && self.shared.is_empty()
    }

    /// Returns the proof if all cookies hold the same one.
    pub(super) fn only(&self) -> Option<&Proof> {
        let mut all = self.named.iter().map(|(_, proof)| proof).chain(&self.shared);
        let first = all.next()?;
        all.all(|proof| proof == first).then_some(first)
    }

    /// Returns the tokens in the order in which to try them: an older gateway's is of a later login.
    pub(in crate::routes) fn tokens(&self) -> Vec<&str> {
        let named = self.named.iter().map(|(_, proof)| proof);
        self.of_older_gateway().into_iter().chain(named).map(|proof| proof.token.as_str()).collect()
    }

    /// Returns the proof under this chat's name.
    pub(super) fn of(&self, chat: &str) -> Option<&Proof> {
        self.named.iter().find(|(id, _)| id == chat).map(|(_, proof)| proof)
    }

    /// Returns a proof under the shared name that is not a copy. An older gateway wrote it, and only the servidores can tell for which chat.
    pub(super) fn of_older_gateway(&self) -> Option<&Proof> {
        self.shared.iter().find(|shared| self.named.iter().all(|(_, proof)| proof != *shared))
    }

    /// `is_older_valid`: whether this chat has accepted [`Self::of_older_gateway`].
    pub(super) fn own(&self, chat: String, is_older_valid: bool) -> OwnCookies {
        let is_copy = self.of(&chat).is_some_and(|own| self.shared.contains(own));
        OwnCookies { chat, has_shared: self.shared.is_empty() || is_copy || is_older_valid }
    }
}

impl OwnCookies {
    /// Returns the headers that store a proof. If `secure`, the browser sends it only over TLS.
    pub(super) fn store(&self, proof: &Proof, secure: bool) -> HeaderMap {
        self.headers(|cookie| proof.fill(cookie, secure))
    }

    /// Like [`Self::store`], for a request in another directory than the page's, whose path is `path`.
    pub(super) fn store_under(&self, path: &str, proof: &Proof, secure: bool) -> HeaderMap {
        self.headers(|cookie| {
            proof.fill(cookie, secure);
            cookie.set_path(path.to_owned());
        })
    }

    /// Returns the headers that delete the cookies.
    pub(super) fn forget(&self) -> HeaderMap {
        self.headers(Cookie::make_removal)
    }

    fn headers(&self, fill: impl Fn(&mut Cookie<'static>)) -> HeaderMap {
        let names = [Some(format!("{PREFIX}{}", self.chat)), self.has_shared.then(|| SHARED.to_owned())];
        let mut headers = HeaderMap::new();
        for name in names.into_iter().flatten() {
            // Without a path, the browser takes the directory of the request, which includes a prefix that a proxy has stripped.
            let mut cookie = Cookie::build((name, ""))
                .http_only(true)
                .same_site(SameSite::Strict)
                // A restored chat has a new id, so nobody deletes the cookie of the old one.
                .max_age(SESSION_LIFETIME.try_into().expect("it is some days"))
                .build();
            fill(&mut cookie);
            let value = HeaderValue::try_from(cookie.encoded().to_string()).expect("it is percent-encoded");
            headers.append(SET_COOKIE, value);
        }
        headers
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    fn read(header: &[u8]) -> Cookies {
        Cookies::read(&HeaderMap::from_iter([(COOKIE, HeaderValue::from_bytes(header).unwrap())]))
    }

    #[test]
    fn the_shared_name_is_used_only_if_no_other_chat_has_it() {
        for (header, expected) in [
            ("", true),
            ("papo-b=t%20rui", true),
            ("papo-a=t%20ana; papo=t%20ana", true),
            ("papo=t%20ana; papo-a=t%20ana; papo=u%20rui; papo-b=u%20rui", true),
            ("papo-b=u%20rui; papo=u%20rui", false),
            ("papo-a=t%20ana; papo=u%20rui", false),
        ] {
            assert_eq!(read(header.as_bytes()).own("a".to_owned(), false).has_shared, expected, "{header}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn a_stored_proof_is_found_among_any_other_cookies(user in "\\PC{0,20}\\w", other in prop::collection::vec(0x80..=0xff_u8, 0..9)) {
            let proof = Proof { user, token: "v2.abc".to_owned() };
            let stored = Cookies::default().own("a".to_owned(), false).store(&proof, true);
            let pairs = stored.values().map(|header| header.to_str().unwrap().split(';').next().unwrap().as_bytes());
            let other = [b"other=", other.as_slice()].concat();
            let cookies = read(&pairs.chain([other.as_slice(), b"papo-b", b"="]).collect::<Vec<_>>().join(&b';'));
            prop_assert!(cookies.of("a") == Some(&proof) && cookies.only() == Some(&proof));
        }
    }
}
