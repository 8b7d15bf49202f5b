//! The headers of a download.

use std::ops::Range;

use axum::http::HeaderMap;
use axum::http::header::{IF_RANGE, RANGE};
use papo_service::contain_panic;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// What is escaped in `filename*` (RFC 8187).
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'.').remove(b'-').remove(b'_');

/// The bytes that a request asks for.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Wanted {
    All,
    Part(Range<u64>),
    /// Only bytes that the file does not have.
    Beyond,
}

/// Reads `Range`. RFC 9110 allows the whole file as the answer to one that is malformed, or has several ranges.
pub(super) fn wanted(headers: &HeaderMap, tag: &str, size: u64) -> Wanted {
    let is_current = headers.get(IF_RANGE).is_none_or(|known| known == tag);
    let header = headers.get(RANGE).filter(|_| is_current).and_then(|range| range.to_str().ok());
    header.and_then(|range| contain_panic("range", || parse_range(range, size))).unwrap_or(Wanted::All)
}

fn parse_range(range: &str, size: u64) -> Wanted {
    let ranges = http_range_header::parse_range_header(range).ok();
    match ranges.filter(|ranges| ranges.len() == 1).map(|ranges| ranges.validate(size)) {
        Some(Ok(ranges)) => ranges.first().map_or(Wanted::All, |it| Wanted::Part(*it.start()..it.end() + 1)),
        Some(Err(_)) => Wanted::Beyond,
        None => Wanted::All,
    }
}

/// Returns `Content-Disposition` (RFC 6266). `filename*` has the exact name. `filename` is for clients such as `curl -J`, and has
/// nothing that one of them could take for a path, an escape or another parameter.
pub(super) fn disposition(name: &str, is_inline: bool) -> String {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || " !#&'()+,-.=@[]_~".contains(letter);
    let mut plain = name.replace(|letter| !is_plain(letter), "_");
    if plain.trim_matches(['.', ' ']).is_empty() {
        plain.insert(0, '_');
    }
    let kind = if is_inline { "inline" } else { "attachment" };
    format!("{kind}; filename=\"{plain}\"; filename*=UTF-8''{}", utf8_percent_encode(name, ESCAPED))
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;
    use percent_encoding::percent_decode_str;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;
    use crate::admission::forwarded::tests::headers;

    #[test]
    fn one_range_of_the_same_file_is_served() {
        for (lines, size, expected) in [
            ("range: bytes=0-1", 10, Wanted::Part(0..2)),
            ("range: bytes=4-99", 10, Wanted::Part(4..10)),
            ("range: bytes=-3", 10, Wanted::Part(7..10)),
            ("range: bytes=-30", 10, Wanted::Part(0..10)),
            ("range: bytes=4-\nif-range: \"a\"", 10, Wanted::Part(4..10)),
            ("range: bytes=4-\nif-range: \"b\"", 10, Wanted::All),
            ("range: bytes=0-1,4-5", 10, Wanted::All),
            ("range: bytes=5-4", 10, Wanted::All),
            ("range: lines=0-1", 10, Wanted::All),
            ("range: bytes=10-", 10, Wanted::Beyond),
            ("range: bytes=-0", 10, Wanted::Beyond),
            ("range: bytes=1-", 0, Wanted::Beyond),
        ] {
            assert_eq!(wanted(&headers(lines), "\"a\"", size), expected, "{lines}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn a_part_is_never_empty_or_outside(range in "(0|1|9|18446744073709551615|[-, ]){0,5}", size in 0..20_u64) {
            if let Wanted::Part(part) = wanted(&headers(&format!("range: bytes={range}")), "", size) {
                prop_assert!(part.start < part.end && part.end <= size);
            }
        }

        #[test]
        fn any_name_stays_text(name in "(\\PC|[\"\\\\/;%.\r\n\0]){1,20}") {
            let header = disposition(&name, false);
            prop_assert!(HeaderValue::from_str(&header).is_ok() && header.is_ascii());
            prop_assert!(!header.contains(['/', '\\']));
            prop_assert_eq!((header.matches('"').count(), header.matches(';').count()), (2, 2));
            let (_, exact) = header.rsplit_once("UTF-8''").unwrap();
            prop_assert_eq!(percent_decode_str(exact).decode_utf8().unwrap(), name.as_str());
        }
    }
}
