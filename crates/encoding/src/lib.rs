//! The bytes of log entries, and of the messages between servidores, in MessagePack.
//!
//! The decoder of an entry covers every operation, and serde compiles it anew in each crate that calls it. These
//! functions are compiled once, for the disk, the archive and the network.

use std::io::ErrorKind;

use papo_core::log::{Entry, NameRef, Payload, RequestId};
use papo_core::replica::Message;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

/// Decoding skips unknown fields, which may be nested, so this limit protects the stack. A message that carries the
/// founding entry needs twelve levels.
const DEPTH: usize = 32;

/// What a disk keeps of an entry besides its numbers and texts: its author, whether the author was logged in, its
/// request and its payload.
pub type Body = (NameRef, bool, Option<RequestId>, Payload);

/// Bytes that cannot be decoded.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The bytes are not a value of the expected type.
    #[error(transparent)]
    Malformed(#[from] rmp_serde::decode::Error),
    /// The value does not take up all bytes.
    #[error("bytes follow the end of the value")]
    Trailing,
}

/// Appends an entry to `bytes`.
pub fn encode_entry(entry: &Entry, bytes: &mut Vec<u8>) {
    encode(entry, bytes);
}

/// Takes the first entry from `bytes`. Returns `None` if they begin with no entry that this release knows.
pub fn decode_entry(bytes: &mut &[u8]) -> Option<Entry> {
    // Only a stream's reader tells where a value ends, but decoding with that reader would need a second decoder.
    let mut rest = *bytes;
    let mut reader = rmp_serde::Deserializer::new(&mut rest);
    reader.set_max_depth(DEPTH);
    IgnoredAny::deserialize(&mut reader).ok()?;
    let entry = decode(&bytes[..bytes.len() - rest.len()]).ok()?;
    *bytes = rest;
    Some(entry)
}

/// Appends the [`Body`] of an entry to `bytes`.
pub fn encode_body(entry: &Entry, bytes: &mut Vec<u8>) {
    let Entry { author, is_authenticated, request_id, payload, .. } = entry;
    encode(&(author, is_authenticated, request_id, payload), bytes);
}

/// Decodes what [`encode_body`] wrote.
///
/// # Errors
/// If `bytes` are anything else.
pub fn decode_body(bytes: &[u8]) -> Result<Body, Error> {
    decode(bytes)
}

/// Encodes a message between servidores.
pub fn encode_message(message: &Message) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(128);
    encode(message, &mut bytes);
    bytes
}

/// Decodes what [`encode_message`] wrote.
///
/// # Errors
/// If `bytes` are anything else.
pub fn decode_message(bytes: &[u8]) -> Result<Message, Error> {
    decode(bytes)
}

/// Decodes a value that takes up all of `bytes`. Other crates should use this only for types that contain no entry.
///
/// # Errors
/// If `bytes` are anything else.
pub fn decode<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> Result<T, Error> {
    let mut reader = rmp_serde::Deserializer::from_read_ref(bytes);
    reader.set_max_depth(DEPTH);
    let value = T::deserialize(&mut reader)?;
    match IgnoredAny::deserialize(&mut reader) {
        Err(rmp_serde::decode::Error::InvalidMarkerRead(end)) if end.kind() == ErrorKind::UnexpectedEof => {
            Ok(value)
        }
        _ => Err(Error::Trailing),
    }
}

fn encode(value: &impl Serialize, bytes: &mut Vec<u8>) {
    rmp_serde::encode::write(bytes, value)
        .expect("the value is plain data, and memory takes any number of bytes");
}
