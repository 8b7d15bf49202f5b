//! The file of `papo apply`: what it may say, and the writes that make a chat match it.
//!
//! [`Team::read`] finds every mistake that the file has by itself, and [`plan()`] every one that depends on the chat. Neither writes,
//! so a wrong file changes nothing. A plan has only what is missing. So a run that has stopped halfway is simply run again.

mod plan;
mod syntax;
mod team;
mod tokens;

use std::fmt;
use std::io::{self, Read};

use encoding_rs_io::DecodeReaderBytesBuilder;

pub use self::plan::{Chat, Consents, Plan, Step, plan};
pub use self::team::Team;
pub use self::tokens::TokenSource;

/// Something to say about a line of the file.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Remark {
    /// The line, from 1.
    pub line: u64,
    /// A sentence, which has no secret.
    pub text: String,
}

impl Remark {
    fn new(line: u64, text: impl Into<String>) -> Self {
        Self { line, text: text.into() }
    }
}

/// Follows the name of the file and a colon, as editors expect it.
impl fmt::Display for Remark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.line, self.text)
    }
}

/// The longest file, in bytes.
pub const MAX_BYTES: u64 = 4 * 1024 * 1024;

/// Reads a text as editors and shells save it: in UTF-8, or with a byte order mark in UTF-16.
///
/// # Errors
/// If it is in another encoding, or longer than [`MAX_BYTES`].
pub fn read_text(file: impl Read) -> io::Result<String> {
    let mut text = String::new();
    let decoder = DecodeReaderBytesBuilder::new().utf8_passthru(true).strip_bom(true).build(file);
    if decoder.take(MAX_BYTES + 1).read_to_string(&mut text)? as u64 > MAX_BYTES {
        return Err(io::Error::other("it is longer than 4 MiB"));
    }
    Ok(text)
}
