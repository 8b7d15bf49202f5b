//! The page's files, from [`papo_web_app`].

use std::io::{Read, Write};
use std::sync::{LazyLock, OnceLock};

use axum::body::Bytes;
use axum::http::header::{
    ACCEPT_ENCODING, CACHE_CONTROL, CONNECTION, CONTENT_ENCODING, CONTENT_TYPE, ETAG, IF_NONE_MATCH, VARY,
};
use axum::http::{HeaderMap, HeaderName, StatusCode, Uri, Version};
use axum::response::{IntoResponse, Response};
use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use papo_web_app::{FILES, VERSION};

use crate::routes::call::LIBRARY_PATH;

const INDEX: &str = "index.html";
/// The folder of the files that are named by their content. A version in the query would not do: a gateway of an earlier release would
/// ignore it, and answer with other content.
const ASSETS: &str = "assets/";

const NOT_FOUND: &str = "Esta página não existe. Se um proxy serve o Papo sob um caminho, ele precisa remover esse caminho (docs/proxies.md).\n\
                         There is no such page. If a proxy serves Papo under a path, it must strip that path (docs/proxies.md).\n";

static PAGE: LazyLock<Vec<File>> = LazyLock::new(|| FILES.iter().copied().map(File::new).collect());

/// A response that never changes while the program runs.
pub(in crate::routes) struct File {
    built: papo_web_app::File,
    plain: OnceLock<Bytes>,
}

impl File {
    const fn new(built: papo_web_app::File) -> Self {
        Self { built, plain: OnceLock::new() }
    }

    /// Compresses content that the build does not have, and keeps it until the program ends.
    pub(in crate::routes) fn keep(
        path: &'static str,
        media_type: &'static str,
        hash: &'static str,
        plain: &[u8],
    ) -> Self {
        let mut gzip = GzEncoder::new(Vec::new(), Compression::default());
        let gzip = gzip.write_all(plain).and_then(|()| gzip.finish()).expect("writing to memory cannot fail");
        Self::new(papo_web_app::File {
            path,
            media_type,
            hash,
            size: plain.len(),
            gzip: gzip.leak(),
            brotli: &[],
        })
    }

    /// Answers with the content, unless the browser has it.
    pub(in crate::routes) fn respond(&self, headers: &HeaderMap) -> Response {
        let compressed = [("br", self.built.brotli), ("gzip", self.built.gzip)]
            .into_iter()
            .find(|(coding, bytes)| (1..self.built.size).contains(&bytes.len()) && accepts(headers, coding));
        // A strong tag would promise the same bytes in all encodings.
        let tag = format!("{}\"{}\"", if compressed.is_some() { "W/" } else { "" }, self.built.hash);
        let about = [(CACHE_CONTROL, self.caching()), (VARY, "accept-encoding"), (ETAG, &tag)];
        if is_known(headers, self.built.hash) {
            return (StatusCode::NOT_MODIFIED, about).into_response();
        }
        let encoding = compressed.map(|(coding, _)| [(CONTENT_ENCODING, coding)]);
        let body = compressed.map_or_else(|| self.plain(), |(_, bytes)| Bytes::from_static(bytes));
        (about, [(CONTENT_TYPE, self.built.media_type)], encoding, body).into_response()
    }

    fn plain(&self) -> Bytes {
        let decompress = || {
            let mut plain = Vec::with_capacity(self.built.size);
            GzDecoder::new(self.built.gzip).read_to_end(&mut plain).expect("Papo has compressed it");
            plain.into()
        };
        self.plain.get_or_init(decompress).clone()
    }

    fn caching(&self) -> &'static str {
        if self.built.path.starts_with(ASSETS) || self.built.path == LIBRARY_PATH {
            "public, max-age=31536000, immutable"
        } else if self.built.media_type.starts_with("image/") || self.built.path.ends_with(".webmanifest") {
            // Installed apps remember these addresses, and an icon of last week breaks nothing.
            "public, max-age=604800"
        } else {
            // Without `private`, some CDNs replace `no-cache` with a lifetime of hours.
            "private, no-cache"
        }
    }
}

/// Tells open pages which version they would get by reloading: a hash of all files.
pub(super) async fn version(http: Version) -> Response {
    ([(CACHE_CONTROL, "no-store")], close(http), VERSION).into_response()
}

/// Serves the file at the request's path.
pub(super) async fn serve(uri: Uri, http: Version, headers: HeaderMap) -> Response {
    let path = uri.path().trim_start_matches('/');
    let path = if path.is_empty() { INDEX } else { path };
    match FILES.binary_search_by_key(&path, |file| file.path) {
        Ok(found) => PAGE[found].respond(&headers),
        // A gateway of another release may have the asset. The guard forbids caching this answer.
        Err(_) => (StatusCode::NOT_FOUND, close(http).filter(|_| path.starts_with(ASSETS)), NOT_FOUND)
            .into_response(),
    }
}

/// Closes the connection, so that a balancer passes the next request to another gateway.
fn close(http: Version) -> Option<[(HeaderName, &'static str); 1]> {
    (http < Version::HTTP_2).then_some([(CONNECTION, "close")])
}

/// Reads `Accept-Encoding` (RFC 9110, 12.5.3).
fn accepts(headers: &HeaderMap, coding: &str) -> bool {
    let weight_of = |coding: &str| {
        entries(headers, ACCEPT_ENCODING).find_map(|entry| {
            let (name, weight) = entry.split_once(';').unwrap_or((entry, "q=1"));
            let weight: f32 = weight.split_once('=')?.1.trim().parse().ok()?;
            name.trim().eq_ignore_ascii_case(coding).then_some(weight)
        })
    };
    let weight = weight_of(coding).or_else(|| weight_of("*"));
    weight > Some(0.0) && weight >= weight_of("identity")
}

/// The entries of a header that is a list.
fn entries(headers: &HeaderMap, name: HeaderName) -> impl Iterator<Item = &str> {
    let lists = headers.get_all(name).into_iter().filter_map(|list| list.to_str().ok());
    lists.flat_map(|list| list.split(',')).map(str::trim)
}

/// Compares weakly (RFC 9110, 13.1.2). Proxies that compress make a tag weak, or append the encoding to it.
pub(in crate::routes) fn is_known(headers: &HeaderMap, hash: &str) -> bool {
    entries(headers, IF_NONE_MATCH).any(|tag| {
        tag == "*" || tag.trim_start_matches("W/").trim_matches('"').split('-').next() == Some(hash)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::admission::forwarded::tests::headers;

    #[test]
    fn a_tag_is_recognized_after_a_proxy_has_changed_it() {
        let file = File::keep("a", "text/plain", "ab12", &[]);
        let status = |tags| file.respond(&headers(&format!("if-none-match: {tags}"))).status();
        for tags in [r#""ab12""#, r#"W/"ab12""#, r#""ab12-gzip""#, r#""cd34", W/"ab12""#, "*"] {
            assert_eq!(status(tags), StatusCode::NOT_MODIFIED, "{tags}");
        }
        for tags in [r#""ab123""#, r#"W/"cd34""#, r#""""#] {
            assert_eq!(status(tags), StatusCode::OK, "{tags}");
        }
    }

    #[tokio::test]
    async fn a_client_without_gzip_gets_the_content_as_it_was() {
        let content = "a line\n".repeat(1000);
        let response = File::keep("a", "text/plain", "ab12", content.as_bytes()).respond(&HeaderMap::new());
        assert!(!response.headers().contains_key(CONTENT_ENCODING));
        let body = axum::body::to_bytes(response.into_body(), usize::MAX).await;
        assert_eq!(body.unwrap(), content);
    }

    #[test]
    fn only_a_client_that_accepts_gzip_gets_it() {
        let gets_gzip = |codings| accepts(&headers(&format!("accept-encoding: {codings}")), "gzip");
        for codings in ["gzip", "br, GZIP ; q=0.5", "*", "*;q=0, gzip", "identity, gzip"] {
            assert!(gets_gzip(codings), "{codings}");
        }
        for codings in ["br", "gzipped", "gzip;q=0", "*, gzip;q=0.0", "gzip;q=0.5, identity", "gzip;q=much"] {
            assert!(!gets_gzip(codings), "{codings}");
        }
        assert!(!accepts(&HeaderMap::new(), "gzip"));
    }

    proptest::proptest! {
        #![proptest_config(papo_fuzz::cases(500))]

        #[test]
        fn fuzz_a_refusal_of_gzip_stands(others in "(br|identity|q=|NaN|inf|[-*,;=. 0-9]){0,12}") {
            assert!(!accepts(&headers(&format!("accept-encoding: {others},gzip;q=0")), "gzip"));
        }
    }
}
