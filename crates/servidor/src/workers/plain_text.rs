//! Reads text files whose encoding is not known. Only the bytes decide, because many such files have no extension.

#[cfg(test)]
mod tests;

use chardetng::EncodingDetector;

/// PDF, PostScript and RTF may consist of printable characters, but those are not what their readers see.
const DOCUMENT_SIGNATURES: [&str; 3] = ["%PDF-", "%!PS", "{\\rtf"];
/// A text may have one stray character, and one more for every so many characters.
const CHARS_PER_STRAY: usize = 50;

/// Returns the text in the first `limit` bytes of a file, without a terminal's colours. `None` if it is no text file.
///
/// If the file is longer than the limit, `bytes` must be too. A character that the limit cuts is then left out.
pub(super) fn decode(bytes: &[u8], limit: usize) -> Option<String> {
    let is_whole = bytes.len() <= limit;
    let bytes = bytes.get(..limit).unwrap_or(bytes);
    let mut detector = EncodingDetector::new();
    detector.feed(bytes, is_whole);
    let (decoded, ..) = detector.guess(None, true).decode(bytes);
    let text = decoded.trim_end_matches(char::REPLACEMENT_CHARACTER);
    let is_document = DOCUMENT_SIGNATURES.iter().any(|signature| text.trim_start().starts_with(signature));
    let is_binary = text.matches(is_stray).count() > 1 + text.chars().count() / CHARS_PER_STRAY;
    if is_document || is_binary {
        return None;
    }
    // An escape sequence that lacks its end must not swallow the lines after it.
    Some(text.split_inclusive('\n').flat_map(anstream::adapter::strip_str).collect())
}

/// Whether a character is typical of binary data that was read as text.
const fn is_stray(c: char) -> bool {
    match c {
        // Terminals use the bell, the backspace and the escape, besides white space.
        '\u{7}'..='\r' | '\u{1b}' => false,
        '\0'..='\u{1f}' | char::REPLACEMENT_CHARACTER => true,
        _ => false,
    }
}
