//! What a reader sees of a text, as far as a misplaced mark could change it.

use papo_markup::Node;

use super::runs::SIGNS;
use crate::outgoing::is_block;

#[derive(Default)]
pub(super) struct Reading {
    pub(super) text: String,
    /// The characters that have each of the [`EMPHASES`](super::runs::EMPHASES), without whitespace.
    emphasized: [String; 3],
}

impl Reading {
    pub(super) fn of(markdown: &str) -> Self {
        let mut reading = Self::default();
        reading.add(&papo_markup::parse_keeping_shortcodes(markdown, |_| None));
        reading
    }

    fn add(&mut self, nodes: &[Node]) {
        for node in nodes {
            self.text.extend((is_block(node) || matches!(node, Node::Item { .. })).then_some('\n'));
            let start = self.text.len();
            if node.children().is_empty() {
                self.text += &node.plain();
            }
            self.add(node.children());
            match node {
                Node::Emphasis { .. } => self.emphasize(0, start),
                Node::Strong { .. } => self.emphasize(1, start),
                Node::Strike { .. } => self.emphasize(2, start),
                _ => {}
            }
        }
    }

    /// Gives the text from `start` on this kind of emphasis.
    pub(super) fn emphasize(&mut self, kind: usize, start: usize) {
        self.emphasized[kind].extend(self.text[start..].split_whitespace());
    }

    pub(super) fn append_line(&mut self, line: &Self) {
        self.text.extend([&line.text, "\n"]);
        self.emphasized.iter_mut().zip(&line.emphasized).for_each(|(all, more)| *all += more);
    }

    /// Other words are not compared, because the markers of a typed list are no text.
    pub(super) fn agrees_with(&self, other: &Self) -> bool {
        self.emphasized == other.emphasized && self.words_with_signs().eq(other.words_with_signs())
    }

    /// A star that stands alone may be such a marker too.
    fn words_with_signs(&self) -> impl Iterator<Item = &str> {
        self.text.split_whitespace().filter(|word| *word != "*" && word.contains(SIGNS))
    }
}
