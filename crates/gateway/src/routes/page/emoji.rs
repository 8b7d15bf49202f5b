//! The list of all emoji, for the page's picker.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::LazyLock;

use axum::http::HeaderMap;
use axum::response::Response;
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
    let hash = format!("{:016x}", hasher.finish());
    File::keep("emoji.json", "application/json", hash.leak(), list.as_bytes())
});

/// Serves one row per emoji: the emoji, its English name, its group, its shortcodes and its variants with skin tones.
pub(super) async fn serve(headers: HeaderMap) -> Response {
    LIST.respond(&headers)
}
