//! The list of all emoji, for the page's picker.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::Write;
use std::sync::LazyLock;

use axum::http::HeaderMap;
use axum::response::Response;
use flate2::Compression;
use flate2::write::GzEncoder;
use papo_markup::{Emoji, all_emoji};
use serde_json::{Value, json};

use super::files::File;

/// The list as JSON.
static LIST: LazyLock<File> = LazyLock::new(|| {
    let row = |Emoji { emoji, name, group, shortcodes, skin_tones }| {
        json!([emoji, name, group, shortcodes, skin_tones])
    };
    let list = all_emoji().map(row).collect::<Value>().to_string();
    let mut hasher = DefaultHasher::new();
    list.hash(&mut hasher);
    let mut gzip = GzEncoder::new(Vec::new(), Compression::default());
    let gzip =
        gzip.write_all(list.as_bytes()).and_then(|()| gzip.finish()).expect("writing to memory cannot fail");
    File {
        path: "emoji.json",
        media_type: "application/json",
        hash: format!("{:016x}", hasher.finish()).leak(),
        plain: list.into_bytes().leak(),
        gzip: gzip.leak(),
    }
});

/// Serves one row per emoji: the emoji, its English name, its group, its shortcodes and its variants with skin tones.
pub(super) async fn serve(headers: HeaderMap) -> Response {
    LIST.respond(&headers)
}
