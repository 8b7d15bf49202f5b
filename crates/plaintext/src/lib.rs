//! Reads text files whose encoding is not known. Only the bytes decide, because many such files have no extension.

#[cfg(test)]
mod tests;

use chardetng::EncodingDetector;
use encoding_rs::{Encoding, ISO_2022_JP, UTF_8, UTF_16BE, UTF_16LE};

/// PDF, PostScript and RTF may consist of printable characters, but those are not what their readers see.
const DOCUMENT_SIGNATURES: [&str; 3] = ["%PDF-", "%!PS", "{\\rtf"];
/// The escape sequence with which ISO-2022-JP leaves ASCII.
const SHIFT_TO_KANJI: &[u8] = b"\x1b$B";
/// How many bytes the detector of code pages gets. It is slow, and more would rarely change its guess.
const SAMPLE_BYTES: usize = 4096;
/// A text may have one stray character, and one more for every so many characters.
const CHARS_PER_STRAY: usize = 50;

/// Returns the text in the first `limit` bytes of a file, without a terminal's colours. `None` if it is no text file.
///
/// If the file is longer than the limit, `bytes` must be too. A character that the limit cuts is then left out.
pub fn decode(bytes: &[u8], limit: usize) -> Option<String> {
    let is_whole = bytes.len() <= limit;
    let bytes = bytes.get(..limit).unwrap_or(bytes);
    let (decoded, _) = guess_encoding(bytes, is_whole)?.decode_with_bom_removal(bytes);
    let text = decoded.trim_end_matches(char::REPLACEMENT_CHARACTER);
    let is_document = DOCUMENT_SIGNATURES.iter().any(|signature| text.trim_start().starts_with(signature));
    let is_binary = text.matches(is_stray).count() > 1 + text.chars().count() / CHARS_PER_STRAY;
    if is_document || is_binary {
        return None;
    }
    // An escape sequence that lacks its end must not swallow the lines after it.
    Some(text.split_inclusive('\n').flat_map(anstream::adapter::strip_str).collect())
}

fn guess_encoding(bytes: &[u8], is_whole: bool) -> Option<&'static Encoding> {
    if let Some((encoding, _)) = Encoding::for_bom(bytes) {
        Some(encoding)
    } else if bytes.contains(&0) && !is_utf8_with_few_zeros(bytes, is_whole) {
        guess_utf16(bytes)
    } else if bytes.is_ascii() && bytes.windows(SHIFT_TO_KANJI.len()).any(|window| window == SHIFT_TO_KANJI) {
        Some(ISO_2022_JP)
    } else if is_mostly_utf8(bytes, is_whole) {
        Some(UTF_8)
    } else {
        Some(guess_code_page(bytes))
    }
}

/// Logs and exports of tables may have a zero here and there. Binary data have other control characters too.
fn is_utf8_with_few_zeros(bytes: &[u8], is_whole: bool) -> bool {
    let mut strays = bytes.iter().filter(|byte| is_stray(char::from(**byte)));
    let are_few = strays.clone().count() <= 1 + bytes.len() / CHARS_PER_STRAY;
    are_few && strays.all(|byte| *byte == 0) && is_mostly_utf8(bytes, is_whole)
}

/// In every script, spaces and line ends show the byte order. A text without any must be mostly ASCII.
fn guess_utf16(bytes: &[u8]) -> Option<&'static Encoding> {
    let candidates = [UTF_16BE, UTF_16LE].into_iter().filter_map(|encoding| {
        let (text, _) = encoding.decode_without_bom_handling(bytes);
        let spaces = text.bytes().filter(u8::is_ascii_whitespace).count();
        let is_mostly_ascii = 2 * text.bytes().filter(u8::is_ascii_graphic).count() > text.chars().count();
        (spaces > 0 || is_mostly_ascii).then_some((encoding, spaces))
    });
    candidates.max_by_key(|(_, spaces)| *spaces).map(|(encoding, _)| encoding)
}

/// A log in UTF-8 may have a few broken characters. In other encodings, few characters are valid UTF-8 by chance.
fn is_mostly_utf8(bytes: &[u8], is_whole: bool) -> bool {
    let valid = bytes.utf8_chunks().flat_map(|chunk| chunk.valid().chars()).filter(|c| !c.is_ascii()).count();
    let broken = bytes.utf8_chunks().filter(|chunk| !chunk.invalid().is_empty()).count();
    let is_only_cut = !is_whole && str::from_utf8(bytes).is_err_and(|error| error.error_len().is_none());
    valid >= 2 * broken || is_only_cut
}

fn guess_code_page(bytes: &[u8]) -> &'static Encoding {
    // Words in ASCII tell nothing. No code page has these separators inside a character.
    let words = bytes.split_inclusive(|byte| byte.is_ascii_whitespace() || b",;".contains(byte));
    let sample: Vec<_> =
        words.filter(|word| !word.is_ascii()).flatten().copied().take(SAMPLE_BYTES).collect();
    let mut detector = EncodingDetector::new();
    detector.feed(&sample, false);
    detector.guess(None, false)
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
