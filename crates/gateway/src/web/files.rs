//! The page's files. They are embedded in the program. A debug build reads them from the source directory each time, so
//! that changes take effect at once.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::LazyLock;

use axum::http::header::{CACHE_CONTROL, CONNECTION, CONTENT_TYPE, ETAG, IF_NONE_MATCH};
use axum::http::{HeaderMap, StatusCode, Uri, Version};
use axum::response::{IntoResponse, Response};
use rust_embed::Embed;

#[derive(Embed)]
#[folder = "page"]
struct PageFiles;

const INDEX: &str = "index.html";

const NOT_FOUND: &str = "Esta página não existe. Se um proxy serve o Papo sob um caminho, ele precisa remover esse caminho (docs/proxies.md).\n\
                         There is no such page. If a proxy serves Papo under a path, it must strip that path (docs/proxies.md).\n";

/// The version of the page: a hash of all its files.
static VERSION: LazyLock<String> = LazyLock::new(|| {
    let mut paths: Vec<_> = PageFiles::iter().collect();
    paths.sort();
    let mut hasher = DefaultHasher::new();
    for path in paths {
        PageFiles::get(&path).map(|file| file.metadata.sha256_hash()).hash(&mut hasher);
    }
    format!("{:016x}", hasher.finish())
});

/// Tells open pages which version they would get by reloading. Closes the connection, so that a balancer passes their next question to
/// another gateway.
pub(super) async fn version(http: Version) -> Response {
    let close = (http < Version::HTTP_2).then_some([(CONNECTION, "close")]);
    ([(CACHE_CONTROL, "no-store")], close, VERSION.as_str()).into_response()
}

/// Serves the file at the request's path.
pub(super) async fn serve(uri: Uri, headers: HeaderMap) -> Response {
    let path = uri.path().trim_start_matches('/');
    let path = if path.is_empty() { INDEX } else { path };
    let Some(mut file) = PageFiles::get(path) else {
        return (StatusCode::NOT_FOUND, NOT_FOUND).into_response();
    };
    let mut hash: String =
        file.metadata.sha256_hash()[..16].iter().map(|byte| format!("{byte:02x}")).collect();
    if path == INDEX {
        file.data = String::from_utf8_lossy(&file.data).replace("{version}", &VERSION).into_bytes().into();
        hash.push_str(&VERSION);
    }
    cacheable(&headers, &hash, file.metadata.mimetype(), file.data)
}

/// Answers with a body, unless the browser has the one with this hash.
pub(super) fn cacheable(headers: &HeaderMap, hash: &str, mime: &str, body: impl IntoResponse) -> Response {
    // Browsers revalidate each file every time, so that all files of a page are from the same release.
    let about = [(CACHE_CONTROL, "no-cache".to_owned()), (ETAG, format!("\"{hash}\""))];
    if is_known(headers, hash) {
        return (StatusCode::NOT_MODIFIED, about).into_response();
    }
    (about, [(CONTENT_TYPE, mime.to_owned())], body).into_response()
}

/// Compares weakly (RFC 9110, 13.1.2). Proxies that compress make a tag weak, or append the encoding to it.
pub(super) fn is_known(headers: &HeaderMap, hash: &str) -> bool {
    let lists = headers.get_all(IF_NONE_MATCH).into_iter().filter_map(|list| list.to_str().ok());
    let mut tags = lists.flat_map(|list| list.split(',')).map(str::trim);
    tags.any(|tag| {
        tag == "*" || tag.trim_start_matches("W/").trim_matches('"').split('-').next() == Some(hash)
    })
}

#[cfg(test)]
mod tests {
    use super::super::forwarded::tests::headers;
    use super::*;

    #[test]
    fn a_tag_is_recognized_after_a_proxy_has_changed_it() {
        let status =
            |tags| cacheable(&headers(&format!("if-none-match: {tags}")), "ab12", "text/plain", "").status();
        for tags in [r#""ab12""#, r#"W/"ab12""#, r#""ab12-gzip""#, r#""cd34", W/"ab12""#, "*"] {
            assert_eq!(status(tags), StatusCode::NOT_MODIFIED, "{tags}");
        }
        for tags in [r#""ab123""#, r#"W/"cd34""#, r#""""#] {
            assert_eq!(status(tags), StatusCode::OK, "{tags}");
        }
    }
}
