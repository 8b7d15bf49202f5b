//! The compression and the character set of a body.

use std::io::Read;

use chardetng::EncodingDetector;
use encoding_rs::Encoding;
use flate2::bufread::{DeflateDecoder, MultiGzDecoder, ZlibDecoder};

/// How many bytes the detector gets. It takes up to 10 ms for them.
const SAMPLE_BYTES: usize = 64 * 1024;
/// Tells the detector what to prefer where a text has few accents. Without it, `manhã` becomes `manhă`.
const WESTERN_DOMAIN: &[u8] = b"br";

/// Returns the first `most` bytes of what gzip or deflate has compressed, or `None` if it is neither. Deflate may lack zlib's header.
pub fn decompress(body: &[u8], most: usize) -> Option<Vec<u8>> {
    let read = |decoder: &mut dyn Read| {
        let mut bytes = Vec::new();
        decoder.take(most as u64).read_to_end(&mut bytes).ok().map(|_| bytes)
    };
    read(&mut MultiGzDecoder::new(body))
        .or_else(|| read(&mut ZlibDecoder::new(body)))
        .or_else(|| read(&mut DeflateDecoder::new(body)))
}

/// Returns the `charset` of the content type, or else a guess. In [`Encoding::decode`], a byte order mark overrules both.
pub(crate) fn encoding_of(bytes: &[u8], content_type: &str) -> &'static Encoding {
    declared(content_type).unwrap_or_else(|| guess_encoding(bytes))
}

/// Guesses the encoding of a whole text.
pub fn guess_encoding(bytes: &[u8]) -> &'static Encoding {
    let mut detector = EncodingDetector::new();
    detector.feed(&bytes[..bytes.len().min(SAMPLE_BYTES)], bytes.len() <= SAMPLE_BYTES);
    detector.guess(Some(WESTERN_DOMAIN), true)
}

fn declared(content_type: &str) -> Option<&'static Encoding> {
    let mut parameters = content_type.split(';').filter_map(|it| it.split_once('='));
    let (_, label) = parameters.find(|(name, _)| name.trim().eq_ignore_ascii_case("charset"))?;
    Encoding::for_label_no_replacement(label.trim().trim_matches('"').as_bytes())
}
