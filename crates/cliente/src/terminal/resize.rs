//! Handles changes of the window's width while a long line is being typed.
//!
//! After a change, the editor clears as many rows as the line had before. Most terminals have already rewrapped the
//! line by then, so some of these rows contain messages. Therefore this module clears the line first, and leaves empty
//! rows for the editor to clear.

use rustyline::GraphemeClusterMode;
use unicode_segmentation::UnicodeSegmentation;

/// The line being typed, with its prompt.
pub(super) struct Typed<'a> {
    pub(super) prompt: &'a str,
    pub(super) line: &'a str,
    /// The cursor's position in the line, in bytes.
    pub(super) cursor: usize,
}

impl Typed<'_> {
    /// Returns what to write before the editor clears the rows of the line, after the window's width has changed from
    /// `before` to `now` columns. Returns `None` if the editor clears nothing.
    pub(super) fn make_room(&self, before: usize, now: usize) -> Option<String> {
        let (end, column) = self.position(self.line, before);
        if before == now || (end == 0 && column < now) {
            return None;
        }
        let cursor = |columns| self.position(&self.line[..self.cursor], columns).0;
        // Some terminals do not rewrap lines. The smaller number of rows is used: leaving a part of the line on the
        // screen is better than erasing a message.
        let up = "\x1b[A".repeat(cursor(before).min(cursor(now)));
        let back = "\x1b[A".repeat(end - cursor(before));
        Some(format!("{up}\r\x1b[J{}{back}", "\n".repeat(end)))
    }

    /// Whether the prompt and the line fit into one row.
    pub(super) fn is_one_row(&self, columns: usize) -> bool {
        self.position(self.line, columns).0 == 0
    }

    /// The row and column after the prompt and `part`, computed like the editor does.
    fn position(&self, part: &str, columns: usize) -> (usize, usize) {
        const TAB: usize = 8;
        let widths = GraphemeClusterMode::from_env();
        let (mut row, mut column) = (0, 0);
        for letter in self.prompt.graphemes(true).chain(part.graphemes(true)) {
            let width = match letter {
                "\n" => {
                    (row, column) = (row + 1, 0);
                    continue;
                }
                "\t" => TAB - column % TAB,
                letter => usize::from(widths.width(letter)),
            };
            column += width;
            if column > columns {
                (row, column) = (row + 1, width);
            }
        }
        if column == columns { (row + 1, 0) } else { (row, column) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LINE: &str = "0123456789012345678901234567";

    fn room(line: &str, cursor: usize, before: usize, now: usize) -> Option<String> {
        Typed { prompt: "> ", line, cursor }.make_room(before, now)
    }

    #[test]
    fn only_the_rows_of_the_line_are_cleared() {
        // Four rows become two. The cursor is in the last one, and the editor will clear four rows.
        assert_eq!(room(LINE, 28, 8, 20).as_deref(), Some("\x1b[A\r\x1b[J\n\n\n"));
        assert_eq!(room(LINE, 0, 8, 20).as_deref(), Some("\r\x1b[J\n\n\n\x1b[A\x1b[A\x1b[A"));
        // Two rows become four, unless the terminal does not rewrap them.
        assert_eq!(room(LINE, 28, 20, 8).as_deref(), Some("\x1b[A\r\x1b[J\n"));
    }

    #[test]
    fn lines_that_the_editor_does_not_redraw_are_kept() {
        assert_eq!(room("olá", 4, 20, 10), None);
        assert_eq!(room(LINE, 28, 20, 20), None);
    }
}
