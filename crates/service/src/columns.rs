use comfy_table::{Table, presets};

/// Formats rows of cells as aligned columns, one line per row, without trailing spaces.
pub fn columns<const N: usize>(rows: impl IntoIterator<Item = [String; N]>) -> String {
    let mut table = Table::new();
    table.load_style(presets::NOTHING).add_rows(rows.into_iter().map(|row| row.map(|cell| harmless(&cell))));
    for column in table.column_iter_mut() {
        column.set_padding((0, 2));
    }
    let mut text = table.trim_fmt();
    text.push('\n');
    text
}

/// People choose what many cells say. No cell may steer the terminal, begin a row, or reverse the rest of its own.
fn harmless(cell: &str) -> String {
    let mut text = String::with_capacity(cell.len());
    for c in cell.chars() {
        if c.is_control() || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}') {
            text.extend(c.escape_default());
        } else {
            text.push(c);
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_cell_changes_how_the_others_are_shown() {
        let text = columns([["a\u{202e}b", "\x1b[2J\n", "👩‍💻"].map(str::to_owned)]);
        assert_eq!(text, "a\\u{202e}b  \\u{1b}[2J\\n  👩‍💻\n");
    }

    #[test]
    fn columns_are_as_wide_as_their_widest_cell() {
        let rows = [["NAME", "RANK"], ["servidor-1", "1"], ["joão", ""], ["", "22"]];
        let text = columns(rows.map(|row| row.map(str::to_owned)));
        assert_eq!(text, "NAME        RANK\nservidor-1  1\njoão\n            22\n");
    }
}
