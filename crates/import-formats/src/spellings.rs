//! What packing and unpacking make of the name of a file.
//!
//! A zip does not say in which code page its names are, and programs that unpack one guess. The export's records have the true names.
//! So those are garbled in each known way and then looked for, which needs no guess.

use std::borrow::Cow;
use std::collections::BTreeSet;

use encoding_rs::Encoding;
use unicode_normalization::UnicodeNormalization;
use yore::CodePage;
use yore::code_pages::{CP437, CP737, CP850, CP852, CP855, CP857, CP860, CP862, CP865, CP866};

use crate::container::normal;

const DOS_PAGES: [&dyn CodePage; 10] =
    [&CP437, &CP737, &CP850, &CP852, &CP855, &CP857, &CP860, &CP862, &CP865, &CP866];
const OTHER_PAGES: [&Encoding; 14] = [
    encoding_rs::WINDOWS_874,
    encoding_rs::WINDOWS_1250,
    encoding_rs::WINDOWS_1251,
    encoding_rs::WINDOWS_1252,
    encoding_rs::WINDOWS_1253,
    encoding_rs::WINDOWS_1254,
    encoding_rs::WINDOWS_1255,
    encoding_rs::WINDOWS_1256,
    encoding_rs::WINDOWS_1257,
    encoding_rs::MACINTOSH,
    encoding_rs::SHIFT_JIS,
    encoding_rs::GBK,
    encoding_rs::BIG5,
    encoding_rs::EUC_KR,
];
/// No file system has longer names, and few have longer paths.
pub(crate) const PATH_BYTES: usize = 1024;

/// Reads a name as UTF-8, which Slack and macOS write without the flag that says so, or else in a zip's default code page.
pub(crate) fn decode(name: &[u8]) -> Cow<'_, str> {
    str::from_utf8(name).map_or_else(|_| from_dos(name), Cow::Borrowed)
}

/// Reads a name in code page 437, which has a character for every byte.
pub(crate) fn from_dos(name: &[u8]) -> Cow<'_, str> {
    CP437.decode(name)
}

/// The [`normal`] paths under which a container may have this one, in lower case.
pub(crate) fn all(path: &str) -> BTreeSet<String> {
    let mut all = vec![path.to_owned(), path.to_uppercase()];
    if is_device(path) {
        all.push(format!("_{path}"));
    }
    if !path.is_ascii() && path.len() <= PATH_BYTES {
        let composed: String = path.nfc().collect();
        all.extend(in_code_pages(&composed));
        for form in [composed, path.nfd().collect()] {
            all.extend(misread(form.as_bytes()));
            all.push(escaped(&form));
            all.push(converted_to_latin1(form.as_bytes()));
        }
    }
    all.iter().filter_map(|it| normal(it).ok()).map(|it| it.to_lowercase()).collect()
}

/// Windows has no folders of these names, so 7-Zip puts `_` before them.
fn is_device(name: &str) -> bool {
    matches!(name, "aux" | "con" | "nul" | "prn")
}

/// The path as each code page that has its characters writes it.
fn in_code_pages(path: &str) -> impl Iterator<Item = String> {
    let of_dos = DOS_PAGES.into_iter().filter_map(|page| page.encode(path).ok());
    let others = OTHER_PAGES.into_iter().filter_map(|page| {
        let (bytes, _, has_losses) = page.encode(path);
        (!has_losses).then_some(bytes)
    });
    of_dos.chain(others).map(|bytes| decode(&bytes).into_owned())
}

/// UTF-8 as each code page reads it.
fn misread(bytes: &[u8]) -> Vec<String> {
    let mut all: Vec<String> = vec![encoding_rs::mem::decode_latin1(bytes).into()];
    all.extend(DOS_PAGES.map(|page| page.decode_lossy(bytes).into()));
    all.extend(OTHER_PAGES.map(|page| page.decode_without_bom_handling(bytes).0.into()));
    // A name may have been through this twice.
    all.push(from_dos(from_dos(bytes).as_bytes()).into());
    all
}

/// The path as Info-ZIP's `unzip` writes it in a locale without Unicode.
fn escaped(path: &str) -> String {
    let escape = |c: char| match u32::from(c) {
        ..0x80 => c.to_string(),
        code @ 0x80..0x1_0000 => format!("#U{code:04x}"),
        code => format!("#L{code:06x}"),
    };
    path.chars().map(escape).collect()
}

/// What Info-ZIP's `unzip` makes of a zip from Windows: it converts code page 850 to Latin-1, with look-alikes for what that lacks.
fn converted_to_latin1(bytes: &[u8]) -> String {
    let convert = |c: char| match c {
        'ÿ' => None,
        'ƒ' => Some(0x83),
        'ı' => Some(b'i'),
        '▄' => Some(b'_'),
        '▀' => Some(0xaf),
        '‗' => Some(b'='),
        _ if "╗╝┐└├┼╚╔╬┘┌".contains(c) => Some(b'+'),
        _ if "┴┬─╩╦═".contains(c) => Some(b'-'),
        _ => Some(u8::try_from(c).unwrap_or(0xa6)),
    };
    let converted: Vec<_> = CP850.decode(bytes).chars().filter_map(convert).collect();
    decode(&converted).into_owned()
}
