//! MessagePack: the bytes of log entries, of the messages between servidores, and of what clients send.
//!
//! `rmp-serde` writes them, and one decoder reads them all. JSON becomes MessagePack first. serde compiles a decoder anew in each
//! crate that calls it, so other crates get entries, operations and queries only from functions that are not generic.

mod decoder;
mod error;
mod map;
pub(crate) mod tokens;

use serde::{Deserialize, Serialize, de};

use self::decoder::Decoder;
pub use self::error::{DecodeError, FieldError};
pub(crate) use self::map::{Map, Value};
pub use self::tokens::Malformed;
use crate::log::{Entry, NameRef, Payload, RequestId, WriteRequest};

/// What a disk keeps of an entry besides its numbers and texts: its author, whether the author was logged in, its
/// request and its payload.
pub type Body = (NameRef, bool, Option<RequestId>, Payload);

/// One message from servidor to servidor.
pub type Message = papo_replica::replica::Message<Entry, WriteRequest>;

/// Appends an entry to `bytes`.
pub fn encode_entry(entry: &Entry, bytes: &mut Vec<u8>) {
    encode(entry, bytes);
}

/// Takes the first entry from `bytes`. Returns `None` if they begin with no entry that this release knows.
pub fn decode_entry(bytes: &mut &[u8]) -> Option<Entry> {
    let mut decoder = Decoder::of_stored(bytes);
    let entry = Entry::deserialize(&mut decoder).ok()?;
    *bytes = decoder.finish().ok()?;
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
pub fn decode_body(bytes: &[u8]) -> Result<Body, DecodeError> {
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
pub fn decode_message(bytes: &[u8]) -> Result<Message, DecodeError> {
    decode(bytes)
}

/// Decodes a value that `rmp-serde` has written, and that takes up all of `bytes`. Other crates should use this only for types that
/// contain no entry.
///
/// # Errors
/// If `bytes` are anything else.
pub fn decode<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> Result<T, DecodeError> {
    let mut decoder = Decoder::of_stored(bytes);
    let value = T::deserialize(&mut decoder)?;
    if decoder.finish()?.is_empty() { Ok(value) } else { Err(Malformed::Trailing.into()) }
}

/// Encodes a value the way clients read it: structs are maps with named keys.
pub(crate) fn encode_named(value: &impl Serialize) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(256);
    let mut serializer = rmp_serde::Serializer::new(&mut bytes).with_struct_map().with_human_readable();
    value.serialize(&mut serializer).expect("messages are plain data, and a Vec takes all of it");
    bytes
}

/// Gives `read` the keys of a JSON object as if a client had sent them.
pub(crate) fn read_keys<T>(
    keys: &impl Serialize,
    read: impl FnOnce(&Map<'_>) -> Result<T, DecodeError>,
) -> Result<T, DecodeError> {
    read(
        &Map::parse(&encode_named(keys))
            .ok_or_else(|| <DecodeError as de::Error>::custom("not an object"))?,
    )
}

fn encode(value: &impl Serialize, bytes: &mut Vec<u8>) {
    rmp_serde::encode::write(bytes, value)
        .expect("the value is plain data, and memory takes any number of bytes");
}
