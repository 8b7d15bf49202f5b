//! The pieces of a message that have matched.

use papo_protocol::operation::NoteFileText;

const MAX_PIECES: usize = 64;
/// A piece can be as long as the text of a file, and a reply has those of many hits.
const MAX_BYTES: usize = NoteFileText::FILE_BYTES;

/// Distinct pieces as they are written, in the order in which they were found.
#[derive(Default)]
pub(super) struct Highlights {
    pub(super) pieces: Vec<String>,
    bytes: usize,
}

impl Highlights {
    pub(super) fn add(&mut self, piece: &str) {
        let has_room = self.pieces.len() < MAX_PIECES && self.bytes + piece.len() <= MAX_BYTES;
        if has_room && !self.pieces.iter().any(|known| known == piece) {
            self.pieces.push(piece.to_owned());
            self.bytes += piece.len();
        }
    }
}
