//! Finds the parts of a message that the Markdown parser does not get: tables and verbatim lines.

use std::ops::Range;

use crate::log_lines::begins_log;
use crate::table::Table;
use crate::verbatim::{continues, indentation, is_evident, is_formatted, is_prose};

/// The most cells in one message. A cell takes one byte to type, and forty in a tree.
const MAX_CELLS: usize = 2000;

/// Whole lines of a message, without the last line break.
pub(crate) struct Region<'a> {
    pub(crate) range: Range<usize>,
    /// `None` for verbatim lines.
    pub(crate) table: Option<Table<'a>>,
}

/// Returns the regions outside fenced code. Both are in order.
pub(crate) fn regions<'a>(text: &'a str, fenced: &[Range<usize>]) -> Vec<Region<'a>> {
    let (mut starts, mut lines, mut end) = (Vec::new(), Vec::new(), 0);
    for line in text.split_inclusive('\n') {
        let code = fenced.get(fenced.partition_point(|code| code.end <= end));
        starts.push(end);
        end += line.len();
        let is_taken = code.is_some_and(|code| code.start < end) || line.starts_with("> ");
        lines.push(if is_taken { "" } else { line.trim_end_matches(['\r', '\n']) });
    }
    let bytes = |part: Range<usize>| starts[part.start]..starts[part.end - 1] + lines[part.end - 1].len();
    let mut regions: Vec<Region<'_>> = Vec::new();
    let (mut at, mut done, mut cells) = (0, 0, 0);
    while at < lines.len() {
        let adjoins = |last: &Region<'_>, line: usize| {
            last.table.is_none() && text[last.range.end..starts[line]].trim_end().is_empty()
        };
        if lines[at].trim().is_empty() {
            at += 1;
            continue;
        }
        let goes_on = regions.last().is_some_and(|last| adjoins(last, at));
        let is_log = begins_log(&lines[at..]);
        // Some logs part their fields with tabs.
        let may_be_table = !(is_log && lines[at].contains('\t'));
        if let Some(table) = may_be_table.then(|| Table::read(&lines[at..])).flatten() {
            done = at + table.lines();
            cells += table.rows.iter().map(Vec::len).sum::<usize>();
            regions.push(Region { range: bytes(at..done), table: (cells <= MAX_CELLS).then_some(table) });
        } else if is_log
            || is_evident(lines[at], lines.get(at + 1).unwrap_or(&""))
            || goes_on && continues(paragraph(&lines[at..]))
        {
            let before = lines[done..at].iter().rev().take_while(|line| !line.is_empty() && !is_prose(line));
            let start = at - before.count();
            done = at + 1 + paragraph(&lines[at..]).iter().rposition(|line| !is_prose(line)).unwrap_or(0);
            match regions.last_mut().filter(|last| adjoins(last, start)) {
                Some(last) => last.range.end = bytes(start..done).end,
                // Markdown makes code of these itself.
                None if lines[start..done].iter().all(|line| indentation(line) >= 4) => {}
                None => regions.push(Region { range: bytes(start..done), table: None }),
            }
        }
        at = done.max(at + 1);
    }
    regions
}

/// The lines before the next empty or formatted one. A diff may be that of a Markdown file.
fn paragraph<'l, 'a>(lines: &'l [&'a str]) -> &'l [&'a str] {
    let is_diff = ["diff ", "--- ", "@@ "].iter().any(|start| lines[0].starts_with(start));
    &lines[..lines.iter().take_while(|line| !line.is_empty() && (is_diff || !is_formatted(line))).count()]
}
