//! The words of a message as a reader sees them. The web app repeats this in `logic/passages.js`.

use std::mem::take;

use crate::link::looks_like_address;
use crate::{EMOJI_NAME_BYTES, Node};

/// A stretch of a message that is read in one go.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Passage {
    /// Words without their formatting, up to the end of their block or to the next symbol.
    Words(String),
    /// A mention, a custom emoji or the address of a link, as it was typed. A reader sees one thing, and not the words in it.
    Symbol(String),
}

/// Returns the passages of a tree. `is_custom_emoji` says whether the chat has a picture for a name.
pub fn passages(tree: &[Node], is_custom_emoji: impl Fn(&str) -> bool) -> Vec<Passage> {
    let mut reader = Reader { passages: Vec::new(), words: String::new() };
    reader.read(tree, &is_custom_emoji);
    reader.end_words();
    reader.passages
}

/// Whether the passages of a text may have a word that the text itself lacks: marks can join two words, and shortcodes become emoji.
pub fn may_form_words(text: &str) -> bool {
    text.contains(['*', '_', '~', '`', '[', ':'])
}

struct Reader {
    passages: Vec<Passage>,
    words: String,
}

impl Reader {
    fn read(&mut self, nodes: &[Node], is_custom_emoji: &dyn Fn(&str) -> bool) {
        for node in nodes {
            match node {
                Node::Text(text) => self.read_text(text, is_custom_emoji),
                Node::Code { text } => self.words.push_str(text),
                Node::Break => self.words.push('\n'),
                Node::Mention { text, .. } => self.add(Passage::Symbol(text.clone())),
                // Such a label is the link's own address, or it would not have become a link.
                Node::Link { .. } if node.plain().split_whitespace().any(looks_like_address) => {
                    self.add(Passage::Symbol(node.plain()));
                }
                Node::Link { children, .. }
                | Node::Strong { children }
                | Node::Emphasis { children }
                | Node::Strike { children } => self.read(children, is_custom_emoji),
                Node::Block { text, .. } => self.add(Passage::Words(text.clone())),
                Node::Verbatim { children } => self.read(children, &|_| false),
                Node::Task { .. } | Node::Time { .. } | Node::Rule => self.end_words(),
                Node::Paragraph { children }
                | Node::Quote { children }
                | Node::Heading { children, .. }
                | Node::List { children, .. }
                | Node::Item { children }
                | Node::Table { children, .. }
                | Node::Cell { children } => {
                    self.end_words();
                    self.read(children, is_custom_emoji);
                    self.end_words();
                }
            }
        }
    }

    fn read_text(&mut self, text: &str, is_custom_emoji: &dyn Fn(&str) -> bool) {
        let mut done = 0;
        for (start, _) in text.match_indices(':') {
            let mut at = start;
            for code in codes_at(text, start) {
                if at >= done && is_custom_emoji(code.trim_matches(':')) {
                    self.words.push_str(&text[done..at]);
                    self.add(Passage::Symbol(code.to_owned()));
                    done = at + code.len();
                }
                at += code.len();
            }
        }
        self.words.push_str(&text[done..]);
    }

    fn add(&mut self, passage: Passage) {
        self.end_words();
        self.passages.push(passage);
    }

    fn end_words(&mut self) {
        if !self.words.is_empty() {
            self.passages.push(Passage::Words(take(&mut self.words)));
        }
    }
}

/// The names in colons that follow each other from `start` on, if a page draws them as pictures. `10:30:45` and `std::io::Read` have none.
fn codes_at(text: &str, start: usize) -> Vec<&str> {
    let joins = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | ':');
    if text[..start].ends_with(|c| joins(c) || c == '/') {
        return Vec::new();
    }
    let (mut codes, mut rest) = (Vec::new(), &text[start..]);
    while let Some((name, _)) = rest.strip_prefix(':').and_then(|rest| rest.split_once(':'))
        && (1..=EMOJI_NAME_BYTES).contains(&name.len())
        && !name.contains(char::is_whitespace)
    {
        let (code, after) = rest.split_at(name.len() + 2);
        codes.push(code);
        rest = after;
    }
    if rest.starts_with(joins) { Vec::new() } else { codes }
}
