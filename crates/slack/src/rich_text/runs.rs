//! The runs of a section. Slack begins a new one anywhere, also inside a word and where no style changes.

use papo_markup::{may_close, may_open};
use serde_json::Value;

use crate::calls::CALL;

/// Slack's names for the kinds of emphasis, and their marks. Of two that cover the same text, the later one is outside.
pub(super) const EMPHASES: [(&str, &str); 3] = [("italic", "_"), ("bold", "**"), ("strike", "~~")];
/// The signs that Markdown may read within a line.
pub(super) const SIGNS: [char; 7] = ['*', '_', '~', '`', '[', ']', '!'];

/// A literal text with one style.
#[derive(Clone, Copy)]
pub(super) struct Run<'a> {
    pub(super) text: &'a str,
    /// Empty unless it is a link.
    pub(super) address: &'a str,
    /// Which of [`EMPHASES`] it has.
    pub(super) emphases: [bool; 3],
    pub(super) is_code: bool,
    pub(super) is_mention: bool,
}

impl<'a> Run<'a> {
    pub(super) fn new(element: &Value, text: &'a str, address: &'a str) -> Self {
        let has = |style: &str| element["style"][style] == true;
        let is_mention =
            element["type"] != "text" && address.is_empty() && text.starts_with(['@', '#', CALL]);
        Self {
            text,
            address,
            emphases: EMPHASES.map(|(name, _)| has(name)),
            is_code: has("code"),
            is_mention,
        }
    }

    /// Whether both are parts of one text, one piece of code or one link.
    pub(super) fn joins(&self, next: &Self) -> bool {
        (self.address, self.is_code) == (next.address, next.is_code)
            && (self.is_code || !self.is_mention && !next.is_mention)
    }

    /// The first and the last character of its Markdown.
    fn edges(&self) -> (char, char) {
        let edge = |own: Option<char>, of_link| match own.unwrap_or(' ') {
            space if space.is_whitespace() => space,
            _ if !self.address.is_empty() => of_link,
            _ if self.is_code => '`',
            // A mention may begin or end with a tag that is removed later.
            _ if self.is_mention => '@',
            other => other,
        };
        (edge(self.text.chars().next(), '['), edge(self.text.chars().next_back(), ')'))
    }
}

/// Returns the lines, without empty runs.
pub(super) fn lines<'a>(runs: &[Run<'a>]) -> impl Iterator<Item = Vec<Run<'a>>> {
    let pieces = runs.iter().flat_map(|run| run.text.split_inclusive('\n').map(|text| Run { text, ..*run }));
    let mut pieces = pieces.peekable();
    std::iter::from_fn(move || {
        pieces.peek()?;
        let mut line = Vec::new();
        for piece in pieces.by_ref() {
            let text = piece.text.trim_end_matches('\n');
            line.extend((!text.is_empty()).then_some(Run { text, ..piece }));
            if text.len() < piece.text.len() {
                break;
            }
        }
        Some(line)
    })
}

/// Removes each emphasis that begins or ends where its mark would show, such as inside a word.
pub(super) fn drop_inner_emphasis(line: &mut [Run<'_>]) {
    for kind in 0..EMPHASES.len() {
        let mut start = 0;
        while start < line.len() {
            let end = start + extent(&line[start..], kind).max(1);
            let before = line[..start].last().map_or(' ', |run| run.edges().1);
            let after = line.get(end).map_or(' ', |run| run.edges().0);
            let (first, last) = (line[start].edges().0, line[end - 1].edges().1);
            let opens = first.is_whitespace() || may_open(before, first);
            let closes = last.is_whitespace() || may_close(last, after);
            if !opens || !closes {
                line[start..end].iter_mut().for_each(|run| run.emphases[kind] = false);
            }
            start = end;
        }
    }
}

/// How many of the first runs have this kind of emphasis.
pub(super) fn extent(runs: &[Run<'_>], kind: usize) -> usize {
    runs.iter().take_while(|run| run.emphases[kind]).count()
}

/// Makes code of each word with a sign that might pair with one in another run. Markdown here has no escapes.
pub(super) fn with_signs_as_code<'a>(line: &[Run<'a>]) -> Vec<Run<'a>> {
    let mut words = Vec::new();
    for run in line {
        if run.is_code || run.is_mention || !run.address.is_empty() {
            words.push(Run { is_code: run.is_code || !run.is_mention && has_loose_sign(run.text), ..*run });
            continue;
        }
        for word in run.text.split_inclusive(char::is_whitespace) {
            let (text, space) = word.split_at(word.trim_end().len());
            words.extend([Run { text, is_code: has_loose_sign(text), ..*run }, Run { text: space, ..*run }]);
        }
    }
    words.retain(|word| !word.text.is_empty());
    words
}

/// `snake_case`, `Yes!` and addresses have none.
fn has_loose_sign(word: &str) -> bool {
    let is_address = word.starts_with("http") && word.contains("://");
    let is_loose = |(at, sign): (usize, &str)| {
        let follows_letter = word[..at].ends_with(char::is_alphanumeric);
        match sign {
            "!" => word == "!",
            "`" => true,
            _ if is_address => false,
            "[" | "]" => true,
            _ => !follows_letter || !word[at + 1..].starts_with(char::is_alphanumeric),
        }
    };
    word.match_indices(SIGNS).any(is_loose)
}
