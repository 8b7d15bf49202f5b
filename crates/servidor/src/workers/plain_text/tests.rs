use encoding_rs::Encoding;

use super::*;

const PORTUGUESE: &str = "A reunião aprovou o orçamento de São Paulo.\r\n";
const RUSSIAN: &str = "Мы выбрали склад в Роттердаме.\n";
const JAPANESE: &str = "　来週の会議の資料を一つ送ります。\n";

fn whole(bytes: &[u8]) -> Option<String> {
    decode(bytes, bytes.len())
}

#[test]
fn code_pages_are_recognised_also_after_much_ascii() {
    for (label, words) in [
        ("windows-1252", PORTUGUESE),
        ("windows-1252", "Die Prüfung kostet 5 €, Herr Müller.\n"),
        ("windows-1252", "Meet me at the café"),
        ("windows-1250", "Zażółć gęślą jaźń, proszę.\n"),
        ("windows-1251", RUSSIAN),
        ("koi8-r", RUSSIAN),
        ("ibm866", RUSSIAN),
        ("shift_jis", JAPANESE),
        ("euc-jp", JAPANESE),
        ("iso-2022-jp", JAPANESE),
        ("gbk", "我们明天去北京开会，讨论预算。\n"),
        ("big5", "我們明天去台北開會，討論預算。\n"),
        ("euc-kr", "내일 서울에서 회의가 있습니다.\n"),
    ] {
        let encoding = Encoding::for_label(label.as_bytes()).expect("a known label");
        for preamble in [String::new(), "ok\n".repeat(4096)] {
            let text = whole(&encoding.encode(&format!("{preamble}{words}")).0).expect(label);
            assert_eq!(text.strip_prefix(&preamble), Some(words), "{label}");
        }
    }
}

#[test]
fn utf8_is_read_and_utf16_with_a_byte_order_mark() {
    for text in [PORTUGUESE, RUSSIAN, JAPANESE, "word", "a\tb 🎉"] {
        let marked = format!("\u{feff}{text}");
        let utf16 = |order: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(order).collect::<Vec<_>>();
        for bytes in [text.into(), marked.clone().into(), utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)] {
            assert_eq!(whole(&bytes).as_deref(), Some(text));
        }
    }
}

#[test]
fn a_zero_or_a_cut_character_spoils_no_other() {
    assert_eq!(whole("João\0\n12".as_bytes()).as_deref(), Some("João\n12"));
    assert_eq!(decode("um café".as_bytes(), 7).as_deref(), Some("um caf"));
    let (bytes, ..) = encoding_rs::SHIFT_JIS.encode(JAPANESE);
    assert_eq!(decode(&bytes, bytes.len() - 2).as_deref(), JAPANESE.strip_suffix("。\n"));
}

#[test]
fn colours_are_taken_out() {
    let log = "\x1b[1;31merro\x1b[0m:\tconexão\n\x1b]0;a title without an end\nnext\n";
    assert_eq!(whole(log.as_bytes()).as_deref(), Some("erro:\tconexão\nnext\n"));
}

#[test]
fn documents_and_binary_files_are_not_read() {
    let every_byte: Vec<_> = (1..=u8::MAX).collect();
    for bytes in [
        b"%PDF-1.4\n1 0 obj (budget)".as_slice(),
        b"{\\rtf1\\ansi budget}",
        b"PK\x03\x04\x14\0\0\0\x08\0 \0word/document.xml",
        b"\x7fELF\x02\x01\x01\0 and a long string of plain words",
        &every_byte,
    ] {
        assert_eq!(whole(bytes), None, "{bytes:?}");
    }
}
