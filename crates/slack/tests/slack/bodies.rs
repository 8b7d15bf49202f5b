//! The forms and the faults of a body.

use std::io::Read;

use flate2::Compression;
use flate2::read::{DeflateEncoder, GzEncoder, ZlibEncoder};
use papo_slack::{Message, PayloadError, arguments, decompress};
use serde_json::{Value, json};

pub(crate) const MULTIPART: &str = "multipart/form-data; boundary=\"x\"";

pub(crate) fn multipart(fields: &[(&str, &str)]) -> Vec<u8> {
    let part = |(name, value): &(&str, &str)| {
        format!("--x\r\nContent-Disposition: form-data; name={name}\r\n\r\n{value}\r\n")
    };
    (fields.iter().map(part).collect::<String>() + "--x--\r\n").into_bytes()
}

fn text(body: &[u8], content_type: &str) -> String {
    let message = Message::read_as(body, content_type);
    message.map_or_else(|error| error.to_string(), |it| it.text)
}

#[track_caller]
fn check(cases: &[(&str, &str)]) {
    for (body, expected) in cases {
        assert_eq!(text(body.as_bytes(), ""), *expected, "{body}");
    }
}

#[test]
fn a_raw_control_character_reads_like_its_escape() {
    for control in '\0'..' ' {
        let raw = format!("a{control}[0mb");
        check(&[(&format!(r#"{{"x":"{raw}","text":"{raw}"}}"#), &crate::read(&json!({ "text": raw })).text)]);
    }
}

#[test]
fn handwritten_json_is_repaired() {
    check(&[
        (r#"{"text": "C:\users\x \d+ it\'s \u+123 \é"}"#, r"C:\users\x \d+ it's \u+123 \é"),
        (r#"{"text": "\ud83d \udd25 \ud83d\ud83d\udd25"}"#, "� � �🔥"),
        (r#"{"attachments": [{"text": "a,]",}, ],};"#, "a,]"),
        ("{\"text\": \"a\"}\n{\"text\": \"b\"}", "a\n\n[…]"),
        ("{\u{a0}text: 'a \"b\"'}\0", "a \"b\""),
        (r#"'{"text": "a=b"}'"#, "a=b"),
        (r#"{"Text": "a", "ATTACHMENTS": [{"Title": 5}]}"#, "a\n\n**5**"),
        (r#"{"text": "a", "Text": ""}"#, "a"),
        (r#"{"attachments": "[{\"text\": \"a\"}]", "blocks": "{\"text\": \"b\"}"}"#, "b\n\na"),
        (r#"{"attachments": "[1] failed", "blocks": "null"}"#, "[1] failed"),
        (r#"{"text": "a", "blocks": "[{broken"}"#, "a\n\n[{broken"),
        (
            r#"{"text": NaN, "x": [-Infinity, -1e-3], "priority": {"priority": "Urgent"}}"#,
            "[priority: urgent]\n\nNaN",
        ),
        (r#"{"attachments": [{"color": "danger"}]}"#, "[…]"),
    ]);
}

#[test]
fn forms_need_no_payload_and_no_encoding() {
    check(&[
        (r#"payload={"text": "R&D: C++ at 95%, a=b&text=c"}&x=1"#, "R&D: C++ at 95%, a=b&text=c"),
        (r#"x=1&payload={"text": "a %26 b"}"#, "a & b"),
        (r#"payload={"text":"a+b"}"#, "a b"),
        (r#"payload={"text": "100%ca %22"}"#, "100%ca %22"),
        ("payload=%7B%22text%22:%22c%F3pia%0Ab%22%7D", "cópia\nb"),
        ("Text=a & b&attachments=%5B%7B%22text%22:%22c+d%22%7D%5D", "a & b\n\nc d"),
        (r#"payload={"text": "disk+is+full%21"}"#, "disk is full!"),
        ("text=R&D: a && b failed&channel=x&", "R&D: a && b failed"),
        ("markdown_text=*a*", "*a*"),
    ]);
    assert_eq!(text(&multipart(&[("payload", r#"{"text": "a+%26"}"#)]), MULTIPART), "a+%26");
    let form = multipart(&[("text", "a"), ("file; filename=b.log", "b")]);
    assert_eq!(text(&form, MULTIPART), "a\n\n[…]");
    assert!(matches!(arguments(&form[..70], MULTIPART), Err(PayloadError::Multipart)));
    let found = arguments(br#"ts=1.10&files=[{"id":"F1"}]&other=1"#, "").unwrap();
    assert_eq!(Value::from(found), json!({ "ts": "1.10", "files": [{ "id": "F1" }] }));
}

#[test]
fn other_character_sets_are_decoded() {
    let json = r#"{"text": "cópia €"}"#;
    let utf16 = |text: &str, bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect();
    let latin = b"{\"text\": \"c\xf3pia \x80\"}";
    let cases: [(Vec<u8>, &[&str]); 4] = [
        (json.into(), &["", "utf-8", "unknown"]),
        (latin.into(), &["", "ISO-8859-1", "unknown"]),
        (utf16(&format!("\u{feff}{json}"), u16::to_be_bytes), &["", "utf-8", "ISO-8859-1", "utf-16"]),
        (utf16(json, u16::to_le_bytes), &["utf-16"]),
    ];
    for (body, charsets) in cases {
        for charset in charsets {
            assert_eq!(text(&body, &format!("application/json; charset={charset}")), "cópia €");
        }
    }
    assert_eq!(text(b"text=manh%E3", ""), "manhã");
    // Its second byte is that of a backslash.
    assert_eq!(text(b"{\"text\": \"\x95\x5c\"}", "text/plain;Charset=\"Shift_JIS\""), "表");
}

#[test]
fn decompression_stops_at_its_limit() {
    let (plain, level) = (&[b'a'; 1000][..], Compression::fast());
    let encoders: [&mut dyn Read; 3] = [
        &mut GzEncoder::new(plain, level),
        &mut ZlibEncoder::new(plain, level),
        &mut DeflateEncoder::new(plain, level),
    ];
    for encoder in encoders {
        let mut body = Vec::new();
        encoder.read_to_end(&mut body).unwrap();
        assert_eq!(decompress(&body, 2000).unwrap(), plain);
        assert_eq!(decompress(&body, 10).unwrap(), plain[..10]);
        assert_eq!(decompress(&body[..body.len() / 2], 2000), None);
    }
}
