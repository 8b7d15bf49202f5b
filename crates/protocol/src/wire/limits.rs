//! Limits on incoming messages, checked in one pass over the bytes before anything is built from them.

pub use crate::query::{PAGE_BYTES, PAGE_DEFAULT, PAGE_ITEMS};
use thiserror::Error;

use crate::codec::tokens::{Malformed, Reader, Token};

/// Longest request of a client, in bytes.
pub const REQUEST_BYTES: usize = 64 * 1024;
/// Longest request that carries a chunk of a file, in bytes.
pub const CHUNK_REQUEST_BYTES: usize = crate::CHUNK_BYTES + 4096;
/// Longest request that carries a view, or what was typed into one, in bytes.
pub const VIEW_REQUEST_BYTES: usize = 600 * 1024;
/// Longest name of a file, in characters.
pub const FILE_NAME_CHARS: usize = 255;
/// Longest frame that services read, in bytes, if only to answer that it is too long. The socket disconnects a peer
/// that sends a longer one, without an answer. This limits how much memory a stranger can use up.
pub const REFUSED_BYTES: usize = 4 * 1024 * 1024;
/// Longest name of a user or channel, in letters as people count them (grapheme clusters): a letter with all its marks
/// is one, and so is the emoji of a whole family.
pub const NAME_LETTERS: usize = 64;
/// Longest name of a user or channel, in bytes.
pub const NAME_BYTES: usize = 512;
/// Longest text of a message, in bytes.
pub const MESSAGE_BYTES: usize = 8192;
/// Longest emoji of a reaction, in bytes.
pub const EMOJI_BYTES: usize = papo_markup::EMOJI_NAME_BYTES + 2;
/// Longest text of a subscription to Web Push, in bytes.
pub const SUBSCRIPTION_BYTES: usize = 2048;
/// Longest request id, in bytes.
pub const REQUEST_ID_BYTES: usize = 64;
/// Longest password, in bytes.
pub const PASSWORD_BYTES: usize = 1024;
/// Longest password hash, in bytes.
pub const HASH_BYTES: usize = 256;
/// Longest session token, in bytes.
pub const SESSION_BYTES: usize = 1024;

/// How deep arrays and maps may be nested. A request needs three.
pub const DEPTH: usize = 8;
/// The same for replies, which may hold layouts.
const REPLY_DEPTH: usize = 16;

/// Bounds on one MessagePack value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Total bytes.
    pub bytes: usize,
    /// Total values, including keys and containers.
    pub items: usize,
    /// Levels of nested containers, at most as many as a reply may have.
    pub depth: usize,
}

impl Limits {
    /// For requests of clients.
    pub const REQUEST: Self = Self { bytes: REQUEST_BYTES, items: 1024, depth: DEPTH };
    /// For requests that carry a chunk of a file.
    pub const CHUNK: Self = Self { bytes: CHUNK_REQUEST_BYTES, ..Self::REQUEST };
    /// For requests that carry a view. No others are longer.
    pub const VIEW: Self = Self { bytes: VIEW_REQUEST_BYTES, ..Self::REQUEST };
    /// For publications, and the small maps between servidores and the referencia.
    pub const SMALL: Self = Self { bytes: REQUEST_BYTES, items: 16 * 1024, depth: DEPTH };
    /// For replies to clients. Lists of all users may be long.
    pub const REPLY: Self = Self { bytes: 64 * 1024 * 1024, items: 4 * 1024 * 1024, depth: REPLY_DEPTH };
}

/// Why a message is refused before it is decoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum Exceeded {
    /// More bytes than allowed.
    #[error("{0} bytes are more than allowed")]
    Bytes(usize),
    /// Containers nested too deeply.
    #[error("nested too deeply")]
    Depth,
    /// More values than allowed, or a container that claims more than could follow.
    #[error("too many values")]
    Items,
    /// Not one MessagePack value.
    #[error(transparent)]
    Malformed(#[from] Malformed),
}

/// Checks that `bytes` are exactly one MessagePack value within `limits`. Allocates nothing, and reads each byte at most once.
///
/// # Errors
/// Returns the first limit that is exceeded, or why the bytes are not MessagePack.
pub fn check(bytes: &[u8], limits: &Limits) -> Result<(), Exceeded> {
    if bytes.len() > limits.bytes {
        return Err(Exceeded::Bytes(bytes.len()));
    }
    let mut reader = Reader::new(bytes);
    // How many values are still missing in each open container. The first entry is the document itself.
    let mut open = [0_u64; REPLY_DEPTH + 1];
    open[0] = 1;
    let mut depth = 0;
    let mut items = 0;
    loop {
        while open[depth] == 0 {
            if depth == 0 {
                return if reader.is_at_end() { Ok(()) } else { Err(Malformed::Trailing.into()) };
            }
            depth -= 1;
        }
        open[depth] -= 1;
        items += 1;
        if items > limits.items {
            return Err(Exceeded::Items);
        }
        let children = match reader.token()? {
            Token::Array(count) => u64::from(count),
            Token::Map(count) => 2 * u64::from(count),
            _ => continue,
        };
        if depth == limits.depth.min(REPLY_DEPTH) {
            return Err(Exceeded::Depth);
        }
        depth += 1;
        open[depth] = children;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LIMITS: Limits = Limits { bytes: 100, items: 10, depth: 3 };

    #[test]
    fn a_value_at_every_limit_passes() {
        assert_eq!(check(b"\x91\x91\x91\xc0", &LIMITS), Ok(()));
        assert_eq!(check(b"\x99\x00\x00\x00\x00\x00\x00\x00\x00\x00", &LIMITS), Ok(()));
        let text = [&b"\xd9\x62"[..], &[b'a'; 98]].concat();
        assert_eq!(check(&text, &LIMITS), Ok(()));
    }

    #[test]
    fn a_value_beyond_a_limit_is_refused() {
        assert_eq!(check(b"\x91\x91\x91\x90", &LIMITS), Err(Exceeded::Depth));
        assert_eq!(check(b"\x9a\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00", &LIMITS), Err(Exceeded::Items));
        let text = [&b"\xd9\x63"[..], &[b'a'; 99]].concat();
        assert_eq!(check(&text, &LIMITS), Err(Exceeded::Bytes(101)));
    }

    #[test]
    fn nesting_is_refused_beyond_the_depth_limit() {
        let bomb = vec![0x91; REQUEST_BYTES];
        assert_eq!(check(&bomb, &Limits::REQUEST), Err(Exceeded::Depth));
        let maps = b"\x81\xa1a".repeat(1000);
        assert_eq!(check(&maps, &Limits::REQUEST), Err(Exceeded::Depth));
    }

    #[test]
    fn a_container_that_claims_four_billion_values_allocates_no_memory() {
        for bomb in [
            &b"\xdd\xff\xff\xff\xff"[..],
            b"\xdf\xff\xff\xff\xff",
            b"\xdb\xff\xff\xff\xff",
            b"\xc9\xff\xff\xff\xff",
        ] {
            assert_eq!(check(bomb, &Limits::REQUEST), Err(Malformed::Truncated.into()));
        }
        let many = [&b"\xdd\xff\xff\xff\xff"[..], &[0xc0; 60_000]].concat();
        assert_eq!(check(&many, &Limits::REQUEST), Err(Exceeded::Items));
    }

    #[test]
    fn input_must_be_exactly_one_value() {
        assert_eq!(check(b"", &LIMITS), Err(Malformed::Truncated.into()));
        assert_eq!(check(b"\x81\xa1a", &LIMITS), Err(Malformed::Truncated.into()));
        assert_eq!(check(b"\x80\xc0", &LIMITS), Err(Malformed::Trailing.into()));
        assert_eq!(check(b"\x91\xc1", &LIMITS), Err(Malformed::Reserved.into()));
    }
}
