//! Reads the files as sequences of records, each with its location.
//!
//! Editors may have saved the files in another encoding: UTF-16 with a byte order mark, and code pages such as Latin-1.

use std::fmt;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Cursor, Read};
use std::path::Path;

use papo_import_formats::decoded;
use papo_service::Failure;
use papo_slack::guess_encoding;
use serde::de::IgnoredAny;
use serde_json::{Map, Value};

use super::shape::{self, Old};
use crate::backup::read::is_end;
use crate::backup::{CHANNELS, USERS};

/// The longest line. A file that is not text must not fill the memory.
const LINE_BYTES: u64 = 32 << 20;

/// The location of a record.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct SourceLocation {
    pub(crate) file: &'static str,
    pub(crate) unit: Unit,
    /// Counts from 1.
    pub(crate) number: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Unit {
    Line,
    Entry,
}

/// A record, or the reason why it is invalid.
#[derive(Debug)]
pub(crate) struct Item<T> {
    pub(crate) place: SourceLocation,
    pub(crate) record: Result<T, String>,
}

pub(crate) type Items<T> = Box<dyn Iterator<Item = Item<T>>>;

impl Item<Value> {
    fn shaped(self, shape: fn(&Value) -> Result<Old, String>) -> Item<Old> {
        Item { place: self.place, record: self.record.and_then(|value| shape(&value)) }
    }
}

/// Reads the records of one file. Returns `None` if the file does not exist.
pub(crate) fn open(dir: &Path, file: &'static str) -> Result<Option<Items<Old>>, Failure> {
    let shape = match file {
        USERS => shape::user,
        CHANNELS => shape::channel,
        _ => shape::operation,
    };
    Ok(values(dir, file)?.map(|items| Box::new(items.map(move |item| item.shaped(shape))) as _))
}

/// Reads the records of one file as they are. Returns `None` if the file does not exist.
pub(crate) fn values(dir: &Path, file: &'static str) -> Result<Option<Items<Value>>, Failure> {
    let path = dir.join(file);
    let open = || decoded(File::open(&path)?);
    let items =
        open().and_then(|mut text| match file {
            // The check consumes nothing, so line numbers stay correct.
            _ if without_mark(text.fill_buf()?).trim_ascii_start().starts_with(b"[") => {
                if is_document(text)? { list(file, open()?) } else { Ok(lines(file, open()?)) }
            }
            USERS => document(file, text, "user"),
            CHANNELS => document(file, text, "channel"),
            _ => Ok(lines(file, text)),
        });
    match items {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        items => items.map(Some).map_err(|error| Failure::failed(format!("{}: {error}", path.display()))),
    }
}

/// Reads the output of `papo export -`. If the last line is missing or more lines follow it, the last item is an error.
pub(crate) fn stream(name: &'static str, reader: impl BufRead + 'static) -> Items<Old> {
    let mut lines = lines(name, reader);
    let mut last = Some(SourceLocation { file: name, unit: Unit::Line, number: 1 });
    Box::new(std::iter::from_fn(move || {
        let place = last.take()?;
        match lines.next() {
            // Records that two backups have in common would be imported twice.
            Some(item) if item.record.as_ref().is_ok_and(is_end) => {
                if item.record.is_ok_and(|end| end["file_bytes"].is_u64()) {
                    return None;
                }
                let record = Err("here another export begins: import it by itself".to_owned());
                Some(Item { place: lines.next()?.place, record })
            }
            Some(item) => {
                last = Some(item.place);
                Some(item.shaped(shape::operation))
            }
            None => Some(Item {
                place,
                record: Err("the export is incomplete: it ends here. Export again".to_owned()),
            }),
        }
    }))
}

/// Converts a line that is not valid UTF-8, as older Windows and Linux programs wrote them.
fn utf8(bytes: Vec<u8>) -> Vec<u8> {
    let convert = |bytes: &[u8]| guess_encoding(bytes).decode(bytes).0.into_owned();
    String::from_utf8(bytes).unwrap_or_else(|error| convert(error.as_bytes())).into_bytes()
}

fn without_mark(text: &[u8]) -> &[u8] {
    text.strip_prefix("\u{feff}".as_bytes()).unwrap_or(text)
}

/// Reads a map by name, or such a map or an array under a single key. If the file is not one JSON document, it is
/// read line by line.
fn document(file: &'static str, mut reader: Box<dyn BufRead>, key: &'static str) -> io::Result<Items<Value>> {
    let mut text = Vec::new();
    reader.read_to_end(&mut text)?;
    let text = utf8(text);
    let Ok(document) = serde_json::from_slice(without_mark(&text)) else {
        return Ok(lines(file, Cursor::new(text)));
    };
    Ok(Box::new(entries(document, key).into_iter().zip(1..).map(move |(entry, number)| Item {
        place: SourceLocation { file, unit: Unit::Entry, number },
        record: Ok(entry),
    })))
}

/// Whether the text is one JSON document. None of it is kept.
fn is_document(mut reader: Box<dyn BufRead>) -> io::Result<bool> {
    let head = reader.fill_buf()?;
    let mark = head.len() - without_mark(head).len();
    reader.consume(mark);
    Ok(serde_json::from_reader::<_, IgnoredAny>(BufReader::new(reader)).is_ok())
}

/// Reads a JSON array that is known to be valid, one entry at a time: it may hold all messages.
fn list(file: &'static str, mut reader: Box<dyn BufRead>) -> io::Result<Items<Value>> {
    reader.skip_until(b'[')?;
    Ok(split(file, Unit::Entry, reader, read_entry))
}

/// Reads an entry of an array, and consumes the comma or bracket after it. Returns how many bytes it has consumed.
fn read_entry(reader: &mut dyn BufRead, entry: &mut Vec<u8>) -> io::Result<usize> {
    let (mut depth, mut is_text, mut is_escaped) = (0_usize, false, false);
    loop {
        let buffer = reader.fill_buf()?;
        let end = buffer.iter().position(|byte| {
            match byte {
                _ if is_escaped => is_escaped = false,
                b'\\' => is_escaped = true,
                b'"' => is_text = !is_text,
                _ if is_text => {}
                b',' | b']' if depth == 0 => return true,
                b'[' | b'{' => depth += 1,
                b']' | b'}' => depth = depth.saturating_sub(1),
                _ => {}
            }
            false
        });
        let (length, delimiter) = (end.unwrap_or(buffer.len()), usize::from(end.is_some()));
        entry.extend(&buffer[..length]);
        reader.consume(length + delimiter);
        if end.is_some() || length == 0 {
            return Ok(entry.len() + delimiter);
        }
    }
}

fn entries(document: Value, key: &'static str) -> Vec<Value> {
    match document {
        Value::Array(entries) => entries,
        Value::Object(map) => match sole_list(&map) {
            Some(list) => entries(list.clone(), key),
            None => map.into_iter().map(|(name, value)| by_name(key, name, value)).collect(),
        },
        other => vec![other],
    }
}

/// Unwraps an object like `{"users": [...]}`.
fn sole_list(map: &Map<String, Value>) -> Option<&Value> {
    let (name, value) = map.iter().next().filter(|_| map.len() == 1)?;
    let known = ["users", "channels", "messages", "data"].contains(&name.as_str());
    (known && (value.is_array() || value.is_object())).then_some(value)
}

/// Turns an entry of a map by name into an object that contains the name.
fn by_name(key: &'static str, name: String, value: Value) -> Value {
    let mut object = match value {
        Value::Object(object) => object,
        time @ (Value::String(_) | Value::Number(_)) => Map::from_iter([("timestamp".to_owned(), time)]),
        // The value is a list of members, or just a placeholder.
        _ => Map::new(),
    };
    object.insert(key.to_owned(), Value::String(name));
    Value::Object(object)
}

/// Reads one value from each line that is not blank.
pub(crate) fn lines(file: &'static str, reader: impl BufRead + 'static) -> Items<Value> {
    split(file, Unit::Line, reader, |reader, line| reader.read_until(b'\n', line))
}

/// Reads one value from each part that `read_part` returns, unless that is blank.
fn split(
    file: &'static str,
    unit: Unit,
    mut reader: impl BufRead + 'static,
    read_part: fn(&mut dyn BufRead, &mut Vec<u8>) -> io::Result<usize>,
) -> Items<Value> {
    let mut has_failed = false;
    let lines = std::iter::from_fn(move || {
        let mut line = Vec::new();
        // A reader that has failed may fail for ever.
        let limit = if has_failed { 0 } else { LINE_BYTES };
        let read = match read_part(&mut reader.by_ref().take(limit), &mut line) {
            Ok(0) => return None,
            Ok(bytes) if bytes as u64 == limit => Err(format!("it is longer than {} MiB", limit >> 20)),
            Ok(_) => Ok(utf8(line)),
            Err(error) => Err(error.to_string()),
        };
        has_failed = read.is_err();
        Some(read)
    });
    Box::new(lines.zip(1..).filter_map(move |(line, number)| {
        let record = match line.as_deref().map(|line| without_mark(line).trim_ascii()) {
            Ok([]) => return None,
            Ok(line) => serde_json::from_slice(line).map_err(|error| error.to_string()),
            Err(error) => Err(format!("{error}; nothing after it can be read")),
        };
        Some(Item { place: SourceLocation { file, unit, number }, record })
    }))
}

impl fmt::Display for SourceLocation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { file, unit, number } = self;
        let unit = match unit {
            Unit::Line => "line",
            Unit::Entry => "entry",
        };
        write!(f, "{file}, {unit} {number}")
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;
    use crate::backup::MESSAGES;

    fn read(file: &'static str, text: impl AsRef<[u8]>) -> Vec<Result<String, String>> {
        let dir = tempfile::tempdir().expect("a directory");
        fs::write(dir.path().join(file), text).expect("written");
        let items = open(dir.path(), file).expect("readable").expect("there");
        items
            .map(|item| item.record.map(|old| name_or_text(&old)).map_err(|_| item.place.to_string()))
            .collect()
    }

    fn name_or_text(old: &Old) -> String {
        let fields = serde_json::to_value(old.operation.fields()).expect("it is plain data");
        let told = [&fields["message"], &fields["channel"]].into_iter().find_map(Value::as_str);
        told.or(old.author.as_deref()).expect("it names something").to_owned()
    }

    fn all(names: &[&str]) -> Vec<Result<String, String>> {
        names.iter().map(|name| Ok((*name).to_owned())).collect()
    }

    #[test]
    fn names_can_be_lists_maps_or_lines() {
        let wanted = all(&["ana", "bruno"]);
        assert_eq!(read(USERS, r#"["ana", "bruno"]"#), wanted);
        assert_eq!(read(USERS, r#"[{"user": "ana"}, {"name": "bruno", "timestamp": "x"}]"#), wanted);
        assert_eq!(read(USERS, r#"{"ana": {"clock": 3}, "bruno": "2025-11-03T21:14:07"}"#), wanted);
        assert_eq!(read(USERS, r#"{"users": ["ana", "bruno"]}"#), wanted);
        assert_eq!(read(USERS, "\"ana\"\n{\"user\": \"bruno\"}\n"), wanted);
        assert_eq!(read(CHANNELS, r#"{"channels": {"geral": ["ana"]}}"#), all(&["geral"]));
        assert_eq!(read(CHANNELS, "[]"), all(&[]));
    }

    #[test]
    fn messages_can_be_lines_or_a_list() {
        let line = r#"{"user": "ana", "channel": "geral", "message": "oi"}"#;
        assert_eq!(read(MESSAGES, format!("{line}\n\n{line}")), all(&["oi", "oi"]));
        assert_eq!(read(MESSAGES, format!("\n[{line}, {line}]")), all(&["oi", "oi"]));
    }

    #[test]
    fn a_list_is_split_outside_of_texts_and_anything_else_is_read_as_lines() {
        let texts = ["a], \"[b\\", &"{,".repeat(10_000), "}"];
        let list = texts.map(|text| serde_json::json!({"data": {"user": "ana", "channel": "c", "message": text, "x": [[1], 2]}}));
        assert_eq!(read(MESSAGES, format!("{:#}\n", serde_json::json!(list))), all(&texts));
        assert_eq!(read(MESSAGES, format!("[{}, 7]", list[2]))[1], Err("messages.jsonl, entry 2".to_owned()));
        let log = read(MESSAGES, format!("[INFO] started\n{}", list[2]));
        assert_eq!(log, [Err("messages.jsonl, line 1".to_owned()), Ok("}".to_owned())]);
    }

    #[test]
    fn a_truncated_stream_is_detected() {
        let line = r#"{"service": "publish", "user": "ana", "channel": "geral", "message": "oi"}"#;
        let read = |text: String| -> Vec<Result<String, String>> {
            stream("input", Cursor::new(text)).map(|item| item.record.map(|old| name_or_text(&old))).collect()
        };
        assert_eq!(read(format!("{line}\n{line}\n{{\"end\":7}}\n")), all(&["oi", "oi"]));
        for text in [String::new(), format!("{line}\n{line}\n"), format!("{line}\n{{\"service\": \"publ")] {
            let records = read(text);
            let last = records.last().expect("something is told").as_ref();
            assert!(last.is_err_and(|why| why.contains("incomplete")), "{records:?}");
        }
    }

    #[test]
    fn unreadable_records_are_reported_with_their_line() {
        let line = r#"{"user": "ana", "channel": "geral", "message": "oi"}"#;
        let found = read(MESSAGES, format!("\n{line}\nnonsense\n{{}}\n\u{fffd}\n{line}"));
        assert_eq!(found[0], Ok("oi".to_owned()));
        let wrong: Vec<&String> = found.iter().filter_map(|item| item.as_ref().err()).collect();
        assert_eq!(wrong, ["messages.jsonl, line 3", "messages.jsonl, line 4", "messages.jsonl, line 5"]);
        assert_eq!(found.len(), 5);
    }

    #[test]
    fn common_text_encodings_are_read() {
        let line = r#"{"user": "ana", "channel": "ação", "message": "olá 👋"}"#;
        let files = [(USERS, r#"["ana", "joão"]"#.to_owned()), (MESSAGES, format!("{line}\r\n{line}\r\n"))];
        for (file, text) in files {
            let plain = read(file, &text);
            assert_eq!(plain.iter().filter(|item| item.is_ok()).count(), 2, "{plain:?}");
            let latin: Vec<u8> = text.replace('👋', "!").chars().map(|c| c as u8).collect();
            assert_eq!(read(file, latin), read(file, text.replace('👋', "!")), "Latin-1");
            let marked = format!("\u{feff}{text}");
            assert_eq!(read(file, &marked), plain, "UTF-8 with a mark");
            for order in [u16::to_le_bytes, u16::to_be_bytes] {
                let utf16: Vec<u8> = marked.encode_utf16().flat_map(order).collect();
                assert_eq!(read(file, utf16), plain, "UTF-16");
            }
        }
        let two_files = format!("\u{feff}{line}\n\u{feff}{line}\n");
        assert_eq!(read(MESSAGES, two_files), all(&["olá 👋", "olá 👋"]), "one after the other");
    }

    #[test]
    fn a_missing_file_is_no_error() {
        let dir = tempfile::tempdir().expect("a directory");
        assert!(open(dir.path(), USERS).expect("no failure").is_none());
    }

    mod fuzz {
        //! The files were written by other systems, and have been on disks for years.

        use papo_fuzz::{corrupted, corruptions};
        use papo_protocol::wire::request::Request;
        use proptest::prelude::*;

        use super::*;
        use crate::old_system::fit::Fitting;

        const OLD: [(&str, &str); 3] = [
            (
                USERS,
                r#"{"users": {"ana": {"clock": 3, "timestamp": 1762204447.1}, "bia": "2025-11-03T21:14:07"}}"#,
            ),
            (CHANNELS, r#"[{"channel": "geral", "clock": 7}, "ação"]"#),
            (
                MESSAGES,
                "{\"user\": \"ana\", \"channel\": \"geral\", \"message\": \"oi\", \"timestamp\": 1e300, \"clock\": -1}\n\n\
                 {\"data\": {\"src\": \"ana\", \"dst\": \"bia\", \"message\": \"oi\"}}\n",
            ),
        ];

        fn survives(file: &'static str, bytes: &[u8]) {
            let dir = tempfile::tempdir().expect("a directory");
            fs::write(dir.path().join(file), bytes).expect("written");
            if let Ok(Some(items)) = open(dir.path(), file) {
                let mut fitting = Fitting::default();
                for item in items.flat_map(|item| fitting.fit(item)) {
                    assert!(!item.place.to_string().is_empty());
                    // Each record that is read makes a valid request, which decodes to the same operation.
                    if let Ok(import) = item.record {
                        let request = import.request("id".to_owned());
                        let asked = Request::decode(&request.encode()).expect("it is a request");
                        assert_eq!((asked.author, asked.body), (request.author, request.body));
                    }
                }
            }
        }

        #[test]
        fn deeply_nested_files_are_refused() {
            for (file, _) in OLD {
                for text in ["[".repeat(100_000), "{\"data\":".repeat(100_000), "{\"users\":[".repeat(50_000)]
                {
                    survives(file, text.as_bytes());
                }
            }
        }

        proptest! {
            #![proptest_config(papo_fuzz::cases(192))]

            #[test]
            fn every_file_gives_records_or_located_errors(
                bytes: Vec<u8>,
                text in ".{0,80}",
                which in 0..3_usize,
                corruptions in corruptions(),
            ) {
                let ((file, written), (_, donor)) = (OLD[which], OLD[(which + 1) % 3]);
                survives(file, &bytes);
                survives(file, text.as_bytes());
                survives(file, &corrupted(written.as_bytes(), donor.as_bytes(), &corruptions));
            }
        }
    }
}
