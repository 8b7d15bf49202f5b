//! Cuts JSON into records before it is parsed, so that a file of any size fits in memory, and an odd record spoils no other.

use std::borrow::Cow;
use std::fmt;
use std::io::{self, BufRead, BufReader, Read};

use encoding_rs::{Encoding, UTF_8};
use encoding_rs_io::DecodeReaderBytes;
use papo_protocol::wire::json::Bounds;
use papo_slack::guess_encoding;
use serde::de::{Deserializer, MapAccess, Visitor};
use serde_json::Value;
use serde_json::value::RawValue;

use crate::error::RECORD_BYTES;
use crate::text::label;
use crate::{Error, Notes};

/// The most that is kept of one message, person or conversation. Its text is copied several times.
const OBJECT_BYTES: usize = 4 << 20;
pub(crate) const ODD: &str = "records that are no valid JSON object";

/// Drops a byte order mark, and converts to UTF-8 if it is that of UTF-16. All other bytes pass unchanged.
///
/// # Errors
/// If the first bytes cannot be read.
pub fn decoded<'a>(bytes: impl Read + 'a) -> io::Result<Box<dyn BufRead + 'a>> {
    let mut reader = BufReader::with_capacity(32 << 10, bytes);
    match Encoding::for_bom(reader.fill_buf()?) {
        Some((encoding, mark)) if encoding == UTF_8 => reader.consume(mark),
        Some(_) => return Ok(Box::new(BufReader::new(DecodeReaderBytes::new(reader)))),
        None => {}
    }
    Ok(Box::new(reader))
}

/// Visits the lines that are not blank, with their ends and their numbers.
pub(crate) fn each_line(
    mut reader: impl BufRead,
    path: &str,
    mut visit: impl FnMut(&[u8], u64) -> Result<(), Error>,
) -> Result<(), Error> {
    let (mut line, mut number) = (Vec::new(), 0);
    loop {
        line.clear();
        number += 1;
        let length = read_line(reader.by_ref().take(RECORD_BYTES as u64), &mut line);
        match length.map_err(|error| Error::reading(path, error))? {
            0 => return Ok(()),
            RECORD_BYTES => return Err(Error::Record(label(path))),
            _ if line.trim_ascii().is_empty() => {}
            _ => visit(&line, number)?,
        }
    }
}

/// Appends a line, and returns its length. Its end becomes LF, also if it was CR or CRLF.
fn read_line(mut reader: impl BufRead, line: &mut Vec<u8>) -> io::Result<usize> {
    loop {
        let block = reader.fill_buf()?;
        let end = memchr::memchr2(b'\n', b'\r', block);
        let length = end.map_or(block.len(), |at| at + 1);
        line.extend_from_slice(&block[..length]);
        reader.consume(length);
        if end.is_some() || length == 0 {
            break;
        }
    }
    if let Some(end @ b'\r') = line.last_mut() {
        *end = b'\n';
        let has_line_feed = reader.fill_buf()?.starts_with(b"\n");
        reader.consume(usize::from(has_line_feed));
    }
    Ok(line.len())
}

/// Visits the items of a list. Returns whether it was a whole list, or `null`.
pub(crate) fn each_item(
    mut reader: impl BufRead,
    path: &str,
    mut visit: impl FnMut(&[u8]) -> Result<(), Error>,
) -> Result<bool, Error> {
    let (mut item, mut scanner, mut has_ended, mut is_whole) = (Vec::new(), Scanner::default(), false, true);
    loop {
        let block = reader.fill_buf().map_err(|error| Error::reading(path, error))?;
        if block.is_empty() {
            let rest: &[u8] = if has_ended { b"" } else { b"null" };
            return Ok(is_whole && !scanner.is_in_list && item.trim_ascii() == rest);
        }
        let was_in_list = scanner.is_in_list;
        let end = scanner.next_separator(block);
        let length = end.unwrap_or(block.len());
        if item.len() + length > RECORD_BYTES {
            return Err(Error::Record(label(path)));
        }
        item.extend_from_slice(&block[..length]);
        reader.consume(length + usize::from(end.is_some()));
        if end.is_some() {
            match item.trim_ascii() {
                [] => {}
                item if was_in_list => visit(item)?,
                _ => is_whole = false,
            }
            has_ended = !scanner.is_in_list;
            item.clear();
        }
    }
}

#[derive(Default)]
struct Scanner {
    is_in_list: bool,
    /// Within an item.
    depth: usize,
    is_in_string: bool,
    is_escaped: bool,
}

impl Scanner {
    /// The place of the next bracket or comma of the outermost list.
    fn next_separator(&mut self, block: &[u8]) -> Option<usize> {
        let mut at = 0;
        while at < block.len() {
            if self.is_escaped {
                self.is_escaped = false;
            } else if self.is_in_string {
                at += memchr::memchr2(b'"', b'\\', &block[at..])?;
                self.is_escaped = block[at] == b'\\';
                self.is_in_string = self.is_escaped;
            } else {
                match (block[at], self.depth, self.is_in_list) {
                    (b'[', 0, false) | (b',' | b']', 0, true) => {
                        self.is_in_list = block[at] != b']';
                        return Some(at);
                    }
                    (b'"', ..) => self.is_in_string = true,
                    (b'[' | b'{', ..) => self.depth += 1,
                    (b']' | b'}', 1.., _) => self.depth -= 1,
                    _ => {}
                }
            }
            at += 1;
        }
        None
    }
}

/// Decodes a record, and replaces the halves of emoji that a shortened text leaves.
pub(crate) fn repaired<'a>(bytes: &'a [u8], place: &str, notes: &mut Notes) -> Cow<'a, str> {
    let mut text = str::from_utf8(bytes).map(Cow::Borrowed).unwrap_or_else(|_| {
        notes.changed.add("records that are not in UTF-8, read in a guessed encoding", place);
        guess_encoding(bytes).decode(bytes).0
    });
    let mut at = 0;
    while let Some(found) = text.as_bytes().get(at..).and_then(|rest| memchr::memchr(b'\\', rest)) {
        at += found;
        let unit = |at: usize| u16::from_str_radix(text.get(at..at + 6)?.strip_prefix("\\u")?, 16).ok();
        match (unit(at), unit(at + 6)) {
            (Some(0xd800..0xdc00), Some(0xdc00..0xe000)) => at += 12,
            (Some(0xd800..0xe000), _) => {
                notes.changed.add("broken characters, now \u{fffd}", place);
                text.to_mut().replace_range(at..at + 6, "\\ufffd");
            }
            _ => at += 2,
        }
    }
    text
}

/// Parses an object, or only some of its keys. Anything else is counted.
pub(crate) fn object(
    json: &str,
    keys: Option<&'static [&'static str]>,
    place: &str,
    notes: &mut Notes,
) -> Option<Value> {
    // An object takes ten times the memory of another value, such as a member of a channel.
    let has_many_objects = memchr::memchr_iter(b'{', json.as_bytes()).nth(20_000).is_some();
    let bounds =
        Bounds { keys, shorten_after: usize::MAX, values: if has_many_objects { 40_000 } else { 200_000 } };
    let is_long =
        json.len() > OBJECT_BYTES && json.len() - member(json, "replies").map_or(0, str::len) > OBJECT_BYTES;
    let what = match (!is_long).then(|| bounds.parse(json.as_bytes())) {
        Some(Ok(value)) if value.is_object() => return Some(value),
        Some(Ok(_)) => ODD,
        Some(Err(error)) if !error.is_data() => ODD,
        _ => "records of over 4 MiB, or with too many values",
    };
    notes.left_out.add(what, place);
    None
}

/// The JSON under one key of an object, which takes no memory.
pub(crate) fn member<'a>(json: &'a str, key: &str) -> Option<&'a str> {
    struct Member<'k>(&'k str);

    impl<'de> Visitor<'de> for Member<'_> {
        type Value = Option<&'de str>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("an object")
        }

        fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<Self::Value, A::Error> {
            let mut found = None;
            while let Some((key, value)) = object.next_entry::<&RawValue, &RawValue>()? {
                found = found.or((key.get().trim_matches('"') == self.0).then(|| value.get()));
            }
            Ok(found)
        }
    }

    let mut parser = serde_json::Deserializer::from_str(json);
    parser.deserialize_map(Member(key)).ok()?.filter(|_| parser.end().is_ok())
}

/// A string, or a number as one. Anything else is empty.
pub(crate) fn string(value: &Value) -> Cow<'_, str> {
    match value {
        Value::Number(number) => number.to_string().into(),
        _ => value.as_str().unwrap_or_default().into(),
    }
}

/// The items of a list. A single value counts as a list of one.
pub(crate) fn items(value: &Value) -> &[Value] {
    match value {
        Value::Array(items) => items,
        Value::Null => &[],
        _ => std::slice::from_ref(value),
    }
}

/// Whether a value is neither missing, false, zero nor empty.
pub(crate) fn is_set(value: &Value) -> bool {
    match value {
        Value::Null => false,
        Value::Bool(value) => *value,
        Value::Number(number) => number.as_f64() != Some(0.0),
        Value::String(text) => !matches!(text.as_str(), "" | "0" | "false"),
        Value::Array(items) => !items.is_empty(),
        Value::Object(fields) => !fields.is_empty(),
    }
}
