//! Finds the encoding and the separator of a table, and splits it into cells.

use papo_protocol::accounts::address;
use papo_slack::guess_encoding;

use super::TableError;

/// Of equally good ones, the last is taken.
const SEPARATORS: [u8; 4] = *b"|,;\t";

pub(super) struct Row {
    pub(super) line: u64,
    pub(super) cells: Vec<String>,
}

impl Row {
    pub(super) fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    /// The columns that are not empty.
    pub(super) fn filled(&self) -> impl Iterator<Item = usize> {
        (0..self.cells.len()).filter(|column| !self.cells[*column].is_empty())
    }
}

/// Returns the rows that are not empty. Titles and notes may hold any separator, so the right one is that which reveals people.
pub(super) fn read(bytes: &[u8], is_person: impl Fn(&str) -> bool) -> Result<Vec<Row>, TableError> {
    let text = decode(bytes)?;
    let score = |separator: &u8| {
        let rows = split(&text, *separator).filter(|row| row.cells.len() > 1);
        rows.fold((0, 0), |(named, all), row| {
            (named + u64::from(row.cells.iter().any(|it| is_person(it))), all + 1)
        })
    };
    // Excel's own line has one cell, and so passes as a title later.
    let separator = match text.trim_start_matches('"').as_bytes() {
        [b's', b'e', b'p', b'=', separator, b'\n' | b'"', ..] => *separator,
        _ => SEPARATORS.into_iter().max_by_key(score).unwrap_or(b','),
    };
    // `csv` takes the end of the text for a closing quote. An added row shows whether it has done so.
    let mut rows: Vec<_> = split(&format!("{text}\nend"), separator).collect();
    match rows.pop() {
        Some(last) if last.line <= text.split('\n').count() as u64 => Err(TableError::OpenQuote(last.line)),
        _ => Ok(rows),
    }
}

fn decode(bytes: &[u8]) -> Result<String, TableError> {
    let (text, ..) = guess_encoding(bytes).decode(bytes);
    if text.contains('\0') {
        Err(TableError::NotText)
    } else {
        Ok(text.replace("\r\n", "\n").replace('\r', "\n"))
    }
}

fn split(text: &str, separator: u8) -> impl Iterator<Item = Row> {
    let reader = csv::ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .delimiter(separator)
        .from_reader(text.as_bytes());
    reader.into_records().filter_map(|record| {
        let record = record.ok()?;
        // A record's position is before the empty lines that precede it.
        let start = record.position()?;
        let empty = text.bytes().skip(start.byte() as usize).take_while(|byte| *byte == b'\n').count();
        let row = Row { line: start.line() + empty as u64, cells: record.iter().map(clean).collect() };
        Some(row).filter(|row| row.filled().next().is_some())
    })
}

/// Quotes remain after a space, and spreadsheets need an apostrophe before an `@`.
fn clean(cell: &str) -> String {
    let cell = cell.trim_matches(|c: char| c.is_whitespace() || "\"\u{feff}\u{200b}".contains(c));
    address::repair(["@", "'@"].iter().find_map(|start| cell.strip_prefix(start)).unwrap_or(cell))
}
