//! Converts one line: emphasis, code, links and mentions.

use papo_markup::{may_close, may_open, write};

use crate::angle::{self, Angle, decode};
use crate::quick;

/// Markdown in two versions. The safe one shows leftover marks as code, which is only needed if they would pair up.
#[derive(Default)]
pub(crate) struct Draft {
    simple: String,
    safe: String,
}

impl Draft {
    pub(crate) fn push_markdown(&mut self, markdown: &str) {
        self.simple.push_str(markdown);
        self.safe.push_str(markdown);
    }

    fn push_text(&mut self, text: &str) {
        let text = decode(text);
        self.safe.push_str(&quick::protect(&text));
        self.simple.push_str(&text);
    }

    /// Appends a line. In Markdown, `*` is italic and emphasis may go on in the next line.
    pub(crate) fn push_line(&mut self, line: &str, is_markdown: bool) {
        let mut done = 0;
        for span in spans(line, is_markdown) {
            let Some(markdown) = span.markdown else { continue };
            self.push_text(&line[done..span.start]);
            self.push_markdown(&markdown);
            done = span.end;
        }
        self.push_text(&line[done..]);
    }

    pub(crate) fn finish(self) -> String {
        write::simplest(self.simple, self.safe)
    }
}

/// A part of a line that is not plain text.
struct Span {
    start: usize,
    end: usize,
    /// `None` for a mark that has no partner.
    markdown: Option<String>,
}

fn spans(line: &str, is_markdown: bool) -> Vec<Span> {
    let mut spans: Vec<Span> = Vec::new();
    // The latest unpaired opening mark of each kind, with its place in `spans`.
    let mut open: Vec<(&str, usize)> = Vec::new();
    let mut end = 0;
    for (start, sign) in line.match_indices(['<', '`', '*', '_', '~']) {
        if start < end {
            continue;
        }
        let rest = &line[start..];
        if sign == "<" {
            if let Some((angle, length)) = Angle::read(rest) {
                end = start + length;
                let markdown = Some(render(angle, &line[..start], &line[end..], is_markdown));
                spans.push(Span { start, end, markdown });
            }
            continue;
        }
        let run = &rest[..rest.len() - rest.trim_start_matches(sign).len()];
        end = start + run.len();
        if sign == "`" {
            if let Some(length) = code_length(&line[end..], run.len()) {
                end += length;
                spans.push(Span { start, end, markdown: Some(decode(&line[start..end])) });
            }
            continue;
        }
        let mark = match run {
            "*" if !is_markdown => "**",
            "~" if !is_markdown => "~~",
            "*" | "**" | "***" | "_" | "~" | "~~" => run,
            _ => continue,
        };
        let (opens, closes) = sides(&line[..start], &line[end..]);
        let mut markdown = (is_markdown && (opens || closes)).then(|| mark.to_owned());
        if let Some(at) = open.iter().position(|(other, _)| closes && *other == run) {
            markdown = Some(mark.to_owned());
            spans[open[at].1].markdown.clone_from(&markdown);
            open.truncate(at);
        } else if opens {
            open.retain(|(other, _)| *other != run);
            open.push((run, spans.len()));
        }
        spans.push(Span { start, end, markdown });
    }
    spans
}

/// Whether a mark between two texts may open emphasis, and whether it may close it.
///
/// Those in `http_*_total`, `count(*)`, `job="*"` and `"api.*"` do neither.
fn sides(before: &str, after: &str) -> (bool, bool) {
    let (previous, next) = (before.chars().next_back().unwrap_or(' '), after.chars().next().unwrap_or(' '));
    let ends_quotation =
        before.strip_suffix(['"', '\'']).is_some_and(|quoted| quoted.ends_with(char::is_alphanumeric));
    let is_wildcard = "\"'([{.".contains(previous) && "\"'".contains(next)
        || "\"'([{".contains(previous) && ")]},".contains(next) && !ends_quotation;
    let opens = !next.is_whitespace() && may_open(beyond_marks(before.chars().rev()), next);
    let closes = !previous.is_whitespace() && may_close(previous, beyond_marks(after.chars()));
    (opens && !is_wildcard, closes && !is_wildcard)
}

/// The first character after the marks of nested emphasis.
fn beyond_marks(chars: impl Iterator<Item = char>) -> char {
    chars.take(6).find(|c| !"*_~".contains(*c)).unwrap_or(' ')
}

/// The length of a text up to the end of its first run of exactly this many backticks.
pub(crate) fn code_length(text: &str, backticks: usize) -> Option<usize> {
    let mut end = 0;
    loop {
        let start = end + text[end..].find('`')?;
        end = text.len() - text[start..].trim_start_matches('`').len();
        if end - start == backticks {
            return Some(end);
        }
    }
}

fn render(angle: Angle<'_>, before: &str, after: &str, is_markdown: bool) -> String {
    match angle {
        Angle::Text(text) => text,
        Angle::Date { text, address } => angle::link(&quick::plain(&text), &address),
        Angle::Link { address, label: "" } => {
            write::address(before, &address, after).unwrap_or_else(|| angle::link("", &address))
        }
        Angle::Link { address, label } => {
            let mut draft = Draft::default();
            draft.push_line(label, is_markdown);
            angle::link(&draft.finish(), &address)
        }
    }
}
