//! Writes runs as Markdown in which a reader sees their signs, and no others.
//!
//! What a mark means depends on its neighbours, and even on other lines. So the parser checks the result, and a plainer way of
//! writing is tried if it fails.

use papo_markup::{time, write};

use super::reading::Reading;
use super::runs::{self, EMPHASES, Run, SIGNS};
use crate::fields::Origin;
use crate::{angle, quick};

/// What begins the lines of a quote or of an item.
#[derive(Clone, Copy, Default)]
pub(super) struct Margin<'a> {
    pub(super) first: &'a str,
    pub(super) others: &'a str,
}

/// A way to write runs.
#[derive(Clone, Copy)]
struct Way {
    keeps_emphasis: bool,
    signs: Signs,
}

/// What becomes of the signs in a text that Markdown might read.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Signs {
    /// They become code if they mean something within their own run.
    Checked,
    /// They always become code.
    AsCode,
    /// They stay, and nothing is marked as code. This is for lines that the parser shows verbatim.
    Bare,
}

/// The most faithful comes first.
const WAYS: [Way; 5] = [
    Way { keeps_emphasis: true, signs: Signs::Checked },
    Way { keeps_emphasis: true, signs: Signs::AsCode },
    Way { keeps_emphasis: false, signs: Signs::Checked },
    Way { keeps_emphasis: false, signs: Signs::AsCode },
    Way { keeps_emphasis: false, signs: Signs::Bare },
];

pub(super) fn write(origin: Origin, runs: &[Run<'_>], margin: Margin<'_>) -> String {
    let whole = |way_for: &dyn Fn(&[Run<'_>]) -> Way| Draft::of_section(origin, runs, margin, way_for);
    let first = whole(&|_| WAYS[0]);
    if first.reads_right() {
        return first.markdown;
    }
    // One difficult line must not cost the others their styles.
    let by_line = whole(&|line| {
        WAYS.into_iter().find(|way| Draft::of_line(line, *way).reads_right()).unwrap_or(WAYS[0])
    });
    if by_line.reads_right() {
        return by_line.markdown;
    }
    WAYS[1..].iter().map(|way| whole(&|_| *way)).find(Draft::reads_right).unwrap_or(by_line).markdown
}

#[derive(Default)]
struct Draft {
    markdown: String,
    /// What a reader is to see.
    meant: Reading,
}

impl Draft {
    fn of_section(
        origin: Origin,
        runs: &[Run<'_>],
        margin: Margin<'_>,
        way_for: &dyn Fn(&[Run<'_>]) -> Way,
    ) -> Self {
        let mut meant = Reading::default();
        let lines = runs::lines(runs).map(|line| {
            let draft = Self::of_line(&line, way_for(&line));
            meant.append_line(&draft.meant);
            draft.markdown + "\n"
        });
        // Each line of a link repeats its address.
        let text = origin.until_full(lines).concat();
        let margins = [margin.first].into_iter().chain(std::iter::repeat(margin.others));
        let mut markdown: String =
            margins.zip(text.trim().lines()).flat_map(|(margin, line)| [margin, line, "\n"]).collect();
        markdown.pop();
        Self { markdown, meant }
    }

    fn of_line(line: &[Run<'_>], way: Way) -> Self {
        let mut line =
            if way.signs == Signs::AsCode { runs::with_signs_as_code(line) } else { line.to_vec() };
        for run in &mut line {
            run.emphases = run.emphases.map(|has| has && way.keeps_emphasis);
            run.is_code &= way.signs != Signs::Bare;
        }
        runs::drop_inner_emphasis(&mut line);
        let mut draft = Self::default();
        draft.markdown = draft.emphasized(&mut line, way.signs);
        draft
    }

    /// The emphasis that reaches furthest is put outside, so that the fewest marks stand between two runs.
    fn emphasized(&mut self, mut rest: &mut [Run<'_>], signs: Signs) -> String {
        let mut markdown = String::new();
        while !rest.is_empty() {
            let extents = (0..EMPHASES.len()).map(|kind| (runs::extent(rest, kind), kind));
            let furthest = extents.max().filter(|(length, _)| *length > 0);
            let is_plain = |run: &&Run<'_>| !run.emphases.contains(&true);
            let length = furthest.map_or_else(|| rest.iter().take_while(is_plain).count(), |it| it.0);
            let inner;
            (inner, rest) = rest.split_at_mut(length);
            if let Some((_, kind)) = furthest {
                inner.iter_mut().for_each(|run| run.emphases[kind] = false);
                let (mark, start) = (EMPHASES[kind].1, self.meant.text.len());
                markdown +=
                    &within_spaces(&self.emphasized(inner, signs), |text| format!("{mark}{text}{mark}"));
                self.meant.emphasize(kind, start);
            } else {
                markdown.extend(inner.chunk_by(Run::joins).map(|joined| self.joined(joined, signs)));
            }
        }
        markdown
    }

    /// Writes runs that are one text, one piece of code or one link.
    fn joined(&mut self, runs: &[Run<'_>], signs: Signs) -> String {
        let Run { address, is_code, is_mention, .. } = runs[0];
        let text: String = runs.iter().map(|run| run.text).collect();
        let begins_line = self.meant.text.trim_start().is_empty();
        let markdown = within_spaces(&text, |text| {
            let needs_check = signs == Signs::Checked && text.contains(SIGNS)
                || begins_line && text.starts_with(['#', '>']);
            let label = if is_code {
                write::code(text)
            } else if needs_check && !is_mention {
                quick::plain(text)
            } else {
                text.to_owned()
            };
            if address.is_empty() { label } else { angle::link(&label, address) }
        });
        // A link may change its label, and show its address.
        self.meant.text += &match (address, is_code) {
            ("", true) => text,
            ("", false) => time::in_utc(&text),
            _ => within_spaces(&markdown, |link| Reading::of(link).text.trim().to_owned()),
        };
        markdown
    }

    fn reads_right(&self) -> bool {
        // Most messages have no mark at all, and an export has millions.
        !self.markdown.contains(['*', '_', '~', '`', '['])
            || Reading::of(&self.markdown).agrees_with(&self.meant)
    }
}

/// Marks must touch their text, so the spaces around it stay outside.
fn within_spaces(text: &str, write: impl FnOnce(&str) -> String) -> String {
    let (before, rest) = text.split_at(text.len() - text.trim_start().len());
    let (content, after) = rest.split_at(rest.trim_end().len());
    if content.is_empty() { text.to_owned() } else { format!("{before}{}{after}", write(content)) }
}
