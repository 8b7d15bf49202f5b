//! Makes room in a ranking, so that a few long texts do not push out the other hits. `lookup` has a whole text, but not the excerpts
//! of a hit's files.

use serde_json::Value;

use crate::routes::mcp::budget::fitting;

/// The lengths to which texts are cut, until all hits have room.
const TEXT_BYTES: [usize; 4] = [4000, 2000, 1000, 500];

pub(super) fn shorten_texts(hits: &mut [Value], room: usize) {
    for bytes in TEXT_BYTES {
        if fitting(&*hits, room) == hits.len() {
            return;
        }
        for hit in &mut *hits {
            shorten_text(hit, bytes);
        }
    }
}

/// Keeps the piece around the longest matched word, because short words such as "the" say least.
fn shorten_text(hit: &mut Value, bytes: usize) {
    let Some(text) = hit["message"].as_str().filter(|text| text.len() > bytes) else { return };
    let words = hit["highlights"].as_array().into_iter().flatten().filter_map(Value::as_str);
    let longest = words.filter(|word| text.contains(word)).max_by_key(|word| word.len());
    let place = longest.and_then(|word| text.find(word)).unwrap_or(0);
    let start = place.saturating_sub(bytes / 2).min(text.len() - bytes);
    hit["message"] = text[text.floor_char_boundary(start)..text.floor_char_boundary(start + bytes)].into();
    hit["shortened"] = ["message"].into();
}
