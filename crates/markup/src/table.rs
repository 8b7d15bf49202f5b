//! Finds tables: those of Markdown, and the cells of a spreadsheet, which have tabs between them.
//!
//! The tables of `pulldown-cmark` drop the cells that the head lacks, cut code at a pipe, and take the next sentence for a row.

use crate::node::Align;

/// The source of a table.
pub(crate) struct Table<'a> {
    /// Empty for a spreadsheet, which has no head and no Markdown.
    pub(crate) align: Vec<Align>,
    pub(crate) rows: Vec<Vec<&'a str>>,
}

impl<'a> Table<'a> {
    /// Reads the table that starts with the first line.
    pub(crate) fn read(lines: &[&'a str]) -> Option<Self> {
        with_pipes(lines).or_else(|| with_tabs(lines))
    }

    /// How many lines it takes.
    pub(crate) fn lines(&self) -> usize {
        self.rows.len() + usize::from(!self.align.is_empty())
    }
}

fn with_pipes<'a>(lines: &[&'a str]) -> Option<Table<'a>> {
    let [head, rule, body @ ..] = lines else { return None };
    if !head.contains('|') || !rule.contains('|') || head.starts_with("    ") {
        return None;
    }
    let align: Vec<_> = cells(rule).into_iter().map(alignment).collect::<Option<_>>()?;
    let has_border = |line: &str| line.trim_start().starts_with('|');
    let is_row = |line: &&&str| has_border(line) || cells(line).len() >= align.len().max(2);
    let rows = [head].into_iter().chain(body.iter().take_while(is_row)).map(|line| cells(line)).collect();
    Some(Table { align, rows })
}

fn alignment(rule: &str) -> Option<Align> {
    let dashes = rule.trim_matches(':');
    let align = match (rule.starts_with(':'), rule.ends_with(':')) {
        (true, true) => Align::Center,
        (false, true) => Align::End,
        _ => Align::Start,
    };
    (!dashes.is_empty() && dashes.bytes().all(|byte| byte == b'-')).then_some(align)
}

/// Splits a row at the pipes that are neither in code nor after a backslash.
fn cells(line: &str) -> Vec<&str> {
    let line = line.trim();
    let line = line.strip_prefix('|').unwrap_or(line);
    let (mut cells, mut start, mut code_end) = (Vec::new(), 0, 0);
    for (at, sign) in line.match_indices(['|', '`']) {
        if at < code_end {
            continue;
        }
        if sign == "`" {
            let rest = line[at..].trim_start_matches('`');
            let ticks = &line[at..line.len() - rest.len()];
            code_end = at + ticks.len() + rest.find(ticks).map_or(0, |length| length + ticks.len());
        } else if !line[..at].ends_with('\\') {
            cells.push(line[start..at].trim());
            start = at + 1;
        }
    }
    if start < line.len() || cells.is_empty() {
        cells.push(line[start..].trim());
    }
    cells
}

fn with_tabs<'a>(lines: &[&'a str]) -> Option<Table<'a>> {
    let [first, second, ..] = lines else { return None };
    let tabs = |line: &str| line.matches('\t').count();
    let width = tabs(first);
    // A tab at the start is indentation, unless it leaves the row as wide as the first one.
    let is_row = |line: &&str| if line.starts_with('\t') { tabs(line) == width } else { line.contains('\t') };
    if !first.trim().contains('\t')
        || !is_row(second)
        || !starts_with_cell(first) && !starts_with_cell(second)
    {
        return None;
    }
    let rows = lines.iter().copied().take_while(is_row).map(|line| line.split('\t').collect()).collect();
    Some(Table { align: Vec::new(), rows })
}

/// Diffs, and lists from a word processor, also have a tab after their first mark.
fn starts_with_cell(line: &str) -> bool {
    let cell = line.split('\t').next().unwrap_or_default().trim();
    let is_number =
        cell.strip_suffix(['.', ')']).is_some_and(|mark| mark.len() == 1 || mark.parse::<u32>().is_ok());
    !(is_number
        || matches!(cell, "" | "-" | "+" | "*" | "•" | "·")
        || cell.starts_with("- ")
        || cell.starts_with("--- ")
        || cell.starts_with("+++ "))
}
