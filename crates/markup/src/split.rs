//! Divides a long text among several messages, without breaking a link, code, emphasis or a table.

use std::ops::Range;

use crate::mention::{AT_SIGNS, SILENCER};
use crate::shorten::elements;

/// The most bytes that are given up to end at a good place, and the most that are repeated after it.
const NEAR: usize = 1024;
/// The bytes that are kept free for closing marks.
const RESERVE: usize = 64;
/// The good places, the best first. Their punctuation stays before the cut.
const BREAKS: [&str; 5] = ["\n\n", "\n", ". ", "。", " "];

/// The share of one message in a text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Piece {
    /// Opens again what the cut before it has closed.
    pub opening: String,
    /// Its place in the text.
    pub range: Range<usize>,
    /// Closes what goes on in the next piece.
    pub closing: String,
}

impl Piece {
    /// Its Markdown, given the whole text.
    pub fn of(&self, text: &str) -> String {
        [&self.opening, &text[self.range.clone()], &self.closing].concat()
    }
}

/// Returns pieces of at most `most` bytes, which must be over 4096. Each has room to be [silenced](crate::silence()).
pub fn split(text: &str, most: usize) -> Vec<Piece> {
    let elements = if reach(text, most) < text.len() { elements(text) } else { Vec::new() };
    let mut pieces = Vec::new();
    let mut start = 0;
    let mut opening = String::new();
    loop {
        let rest = &text[start..];
        let room = most - opening.chars().map(cost).sum::<usize>();
        if reach(rest, room) == rest.len() {
            pieces.push(Piece { opening, range: start..text.len(), closing: String::new() });
            break;
        }
        let end = start + good_end(&rest[..reach(rest, room - RESERVE)]);
        let (piece, next) = divide(text, Piece { opening, range: start..end, ..Piece::default() }, &elements);
        pieces.push(piece);
        start = next.range.start;
        opening = next.opening;
    }
    pieces.retain(|piece| !text[piece.range.clone()].trim().is_empty());
    pieces
}

/// Returns the beginning and the end of a text, which together have at most `most` bytes, as for [`split`]. Returns `None` if all of it fits.
pub fn ends(text: &str, most: usize) -> Option<[Piece; 2]> {
    if reach(text, most) == text.len() {
        return None;
    }
    let elements = elements(text);
    let mut used = 0;
    let beyond = text.rfind(|letter| {
        used += cost(letter);
        used > most / 2 - NEAR
    })?;
    let before = text.floor_char_boundary(beyond.saturating_sub(NEAR / 2));
    let range = before..before + good_end(&text[before..beyond]);
    let (_, last) = divide(text, Piece { range, ..Piece::default() }, &elements);
    let room = most.saturating_sub(last.of(text).chars().map(cost).sum::<usize>() + RESERVE);
    let rest = &text[..last.range.start];
    let range = 0..good_end(&rest[..reach(rest, room)]);
    let (first, _) = divide(text, Piece { range, ..Piece::default() }, &elements);
    Some([first, last])
}

/// Ends a piece at or shortly before the end of its range. Returns it, and all that follows it.
fn divide(text: &str, piece: Piece, elements: &[(Range<usize>, Option<String>)]) -> (Piece, Piece) {
    let start = piece.range.start;
    let cut = Cut::near(text, piece.range, elements);
    let after = &text[cut.at..];
    // The spaces of code have a meaning. Elsewhere, a space beside a mark would undo that mark.
    let (kept, after) = if cut.closing.starts_with('\n') {
        (&text[start..cut.at], after.strip_prefix('\n').unwrap_or(after))
    } else {
        (text[start..cut.at].trim_end(), after.trim_start_matches(' ').trim_start_matches('\n'))
    };
    let next = text.len() - after.len();
    let opening = table_head(text, next).filter(|_| cut.opening.is_empty()).unwrap_or(cut.opening);
    (
        Piece { opening: piece.opening, range: start..start + kept.len(), closing: cut.closing },
        Piece { opening, range: next..text.len(), closing: String::new() },
    )
}

fn cost(letter: char) -> usize {
    letter.len_utf8() + if AT_SIGNS.contains(&letter) { SILENCER.len_utf8() } else { 0 }
}

/// How many bytes of the text fit into the room.
fn reach(text: &str, room: usize) -> usize {
    let mut used = 0;
    let beyond = text.find(|letter| {
        used += cost(letter);
        used > room
    });
    beyond.unwrap_or(text.len())
}

fn good_end(text: &str) -> usize {
    let mut ends = BREAKS.iter().filter_map(|place| Some(text.rfind(place)? + place.trim_end().len()));
    ends.find(|end| *end > 0 && text.len() - end <= NEAR).unwrap_or(text.len())
}

struct Cut {
    at: usize,
    closing: String,
    opening: String,
}

impl Cut {
    /// Moves the end of a piece before a short element or a link. A long element is closed there, and opened again.
    fn near(text: &str, piece: Range<usize>, elements: &[(Range<usize>, Option<String>)]) -> Self {
        let mut cut = Self { at: piece.end, closing: String::new(), opening: String::new() };
        for (range, mark) in elements {
            if range.start >= cut.at || range.end <= cut.at {
                continue;
            }
            let mark = mark.as_deref().filter(|mark| mark.len() + cut.closing.len() < RESERVE / 4);
            if range.start > piece.start && (mark.is_none() || cut.at - range.start <= NEAR) {
                cut.at = range.start;
                continue;
            }
            let Some(mark) = mark else { continue };
            if &text[cut.at..range.end] == mark {
                cut.at = range.end;
                continue;
            }
            cut.closing.insert_str(0, mark);
            if let Some(fence) = mark.strip_prefix('\n') {
                let with_language = text[range.clone()].lines().next().filter(|line| line.len() <= RESERVE);
                cut.opening.push_str(with_language.unwrap_or(fence));
                cut.opening.push('\n');
            } else {
                cut.opening.push_str(mark);
            }
        }
        cut
    }
}

/// The first two lines of the table that goes on at `start`.
fn table_head(text: &str, start: usize) -> Option<String> {
    let (before, after) = text.split_at(start);
    let rows: Vec<_> = before.lines().rev().take_while(|line| line.starts_with('|')).collect();
    let [.., rule, head] = rows[..] else { return None };
    let is_table = after.starts_with('|') && rule.chars().all(|letter| "|-: ".contains(letter));
    Some(format!("{head}\n{rule}\n")).filter(|lines| is_table && lines.len() <= NEAR)
}
