//! The address of the page at which a login has begun.
//!
//! A proxy may serve the page under a path that the gateway never sees, so the page names its own address.

use axum::http::header::ORIGIN;
use axum::http::{HeaderMap, HeaderValue, Uri};
use serde::{Deserialize, Serialize};
use url::Url;

use super::failure::{Cause, Failure};
use crate::admission::visit::{Exposure, Visit};

/// The longest address in bytes. It travels in a cookie.
const LONGEST: usize = 700;

/// An address with the place in the page that the person wants to open.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Url")]
pub(super) struct Page(Url);

impl TryFrom<Url> for Page {
    type Error = &'static str;

    fn try_from(mut url: Url) -> Result<Self, Self::Error> {
        if url.as_str().len() > LONGEST {
            url.set_fragment(None);
            url.set_query(None);
        }
        // A semicolon would end the path of a cookie.
        let is_plain =
            url.as_str().len() <= LONGEST && !url.path().contains(';') && !url.authority().contains('@');
        (is_plain && ["http", "https"].contains(&url.scheme()))
            .then_some(Self(url))
            .ok_or("it is not the address of a page")
    }
}

impl Page {
    /// Checks that an address is at the site to which the request went. Without one, the headers name the page.
    pub(super) fn of_request(
        exposure: Exposure,
        headers: &HeaderMap,
        uri: &Uri,
        given: Option<String>,
    ) -> Result<Self, Failure> {
        let visit = Visit::new(exposure, headers, uri);
        let address = given.unwrap_or_else(|| visit.root());
        let is_own = |page: &Self| {
            HeaderValue::try_from(page.0.origin().ascii_serialization()).is_ok_and(|origin| {
                let mut headers = headers.clone();
                headers.insert(ORIGIN, origin);
                !Visit::new(exposure, &headers, uri).is_foreign()
            })
        };
        let page = Url::parse(&address).ok().and_then(|url| Self::try_from(url).ok());
        page.filter(|page| is_own(page) && !visit.is_foreign()).ok_or_else(|| {
            Cause::ForeignOrigin.because("the web app's address and the Host header differ (docs/proxies.md)")
        })
    }

    /// The address to which the provider sends the browser back.
    pub(super) fn callback(&self) -> Url {
        self.0.join("oidc/callback").expect("an http address can be a base")
    }

    /// The path that browsers give to the cookies of `/session`.
    pub(super) fn cookie_path(&self) -> &str {
        self.0
            .path()
            .rsplit_once('/')
            .map(|(folder, _)| folder)
            .filter(|folder| !folder.is_empty())
            .unwrap_or("/")
    }
}

/// Returns the way from `/oidc/...` back to the page, which is told the `outcome`. It is relative, so it never leads to another site.
pub(super) fn way_back(page: Option<&Page>, outcome: Option<&str>) -> String {
    let outcome = outcome.map(|word| format!("sso={word}"));
    let kept = page.and_then(|page| page.0.query()).into_iter().flat_map(|query| query.split('&'));
    let query: Vec<_> =
        kept.filter(|pair| !pair.is_empty() && !pair.starts_with("sso=")).chain(outcome.as_deref()).collect();
    let query = if query.is_empty() { String::new() } else { format!("?{}", query.join("&")) };
    // Without a fragment of its own, a redirect would inherit one that the provider has added.
    format!("../{query}#{}", page.and_then(|page| page.0.fragment()).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;
    use crate::admission::forwarded::tests::headers;

    fn page(lines: &str, address: Option<&str>) -> Option<Page> {
        let exposure = Exposure { proxy_hops: Some(1), ..Exposure::default() };
        let headers = headers(&format!("host: chat.example\n{lines}"));
        Page::of_request(exposure, &headers, &Uri::from_static("/oidc/login"), address.map(str::to_owned))
            .ok()
    }

    #[test]
    fn a_page_under_a_path_keeps_its_path_and_its_place() {
        let page = page("", Some("https://chat.example/team/index.html?lang=en&sso=clock#/c/geral")).unwrap();
        assert_eq!(page.callback().as_str(), "https://chat.example/team/oidc/callback");
        assert_eq!(page.cookie_path(), "/team");
        assert_eq!(way_back(Some(&page), Some("refused")), "../?lang=en&sso=refused#/c/geral");
    }

    #[test]
    fn the_headers_name_the_page_if_the_link_does_not() {
        let behind_proxy = page("x-forwarded-proto: https\nx-forwarded-prefix: /team", None).unwrap();
        assert_eq!(behind_proxy.callback().as_str(), "https://chat.example/team/oidc/callback");
        assert_eq!(page("", None).unwrap().cookie_path(), "/");
    }

    #[test]
    fn other_sites_are_refused() {
        for address in [
            "https://other.example/",
            "https://chat.example:8443/",
            "https://chat.example/a;b/",
            "javascript:1",
            "/",
        ] {
            assert_eq!(page("", Some(address)), None, "{address}");
        }
        assert_eq!(page("origin: https://other.example", Some("https://chat.example/")), None);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn every_address_leads_back_to_the_page(rest in "(?s)([/?#&;@\\\\.\r\n]|.){0,200}") {
            if let Some(page) = page("", Some(&format!("https://chat.example/{rest}"))) {
                let back = way_back(Some(&page), None);
                prop_assert!(HeaderValue::try_from(&back).is_ok() && HeaderValue::try_from(page.cookie_path()).is_ok());
                let reached = page.callback().join(&back).unwrap();
                prop_assert_eq!(reached.host_str(), Some("chat.example"));
            }
        }
    }
}
