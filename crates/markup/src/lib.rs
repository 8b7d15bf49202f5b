//! What the text of a message means: Markdown, links, mentions and emoji.
//!
//! A message is stored as it was typed. The servidor asks [`mentions`] who is mentioned, and clients show the tree of
//! [`parse`]. Both run the same code, so they agree.
//!
//! People paste paths, logs and formulas into a chat, and those must arrive unchanged. So this is a subset of
//! CommonMark: there is no HTML, no entity, no backslash escape, no link reference and no underlined heading, emphasis
//! does not start or end inside a word, and line breaks stay. Lines that are evidently code are not read as Markdown at all.

mod emoji;
mod layout;
mod link;
mod log_lines;
mod mask;
mod mention;
mod node;
mod passage;
mod shorten;
mod silence;
mod split;
mod table;
pub mod time;
mod tree;
mod verbatim;
mod words;
pub mod write;

pub use emoji::{EMOJI_NAME_BYTES, Emoji, all_emoji, between_colons, emoji, is_emoji_name};
pub use mask::{may_close, may_open};
pub use mention::{AT_SIGNS, Crowd};
pub use node::{Align, Node, Token};
pub use passage::{Passage, may_form_words, passages};
pub use shorten::{OMISSION, shorten};
pub use silence::silence;
pub use split::{Piece, ends, split};

/// The most levels of a tree, counting its leaves. A time counts as a leaf. Deeper nesting is flattened.
pub const MAX_DEPTH: usize = 8;
/// The most people that one message mentions.
pub const MAX_MENTIONS: usize = 50;

/// Parses a message. `find` returns the user that a name after an `@` refers to.
pub fn parse(text: &str, find: impl Fn(&str) -> Option<String>) -> Vec<Node> {
    tree::build(text, &mut |name| find(name)).0
}

/// Parses a message for a program, which expects `:name:` as it was typed. Only the labels of links get emoji.
pub fn parse_keeping_shortcodes(text: &str, mut find: impl FnMut(&str) -> Option<String>) -> Vec<Node> {
    let mut names = mention::Names::new(&mut find);
    names.keeps_shortcodes = true;
    tree::build_with(text, names).0
}

/// Replaces the shortcodes in a text that has no Markdown.
pub fn with_emoji(text: &str) -> String {
    let mut nodes = Vec::new();
    words::append_between_links(&mut nodes, text, None);
    nodes.iter().map(Node::plain).collect()
}

/// Returns who is mentioned, each once, in order, and at most [`MAX_MENTIONS`].
///
/// A mention is `@name` outside code, links and e-mail addresses. The longest name that `find` knows and that ends at a
/// word boundary wins. `find` is called at most 1024 times, whatever the text.
pub fn mentions<T: PartialEq>(text: &str, find: impl Fn(&str) -> Option<T>) -> Vec<T> {
    let (mut mentioned, _) = all_mentions(text, find);
    mentioned.truncate(MAX_MENTIONS);
    mentioned
}

/// Returns the [`mentions`] without their limit, and the word after each `@` that named nobody.
pub fn all_mentions<T: PartialEq>(text: &str, find: impl Fn(&str) -> Option<T>) -> (Vec<T>, Vec<String>) {
    let mut mentioned = Vec::new();
    if !text.contains(AT_SIGNS) {
        return (mentioned, Vec::new());
    }
    let (_, unknown) = tree::build(text, &mut |name| {
        let user = find(name)?;
        if !mentioned.contains(&user) {
            mentioned.push(user);
        }
        Some(String::new())
    });
    (mentioned, unknown)
}

/// Whether a letter can be part of a longer word. Chinese, Japanese and Korean put no space around marked text.
fn is_word_letter(c: char) -> bool {
    c.is_alphanumeric() && c < '\u{2e80}'
}
