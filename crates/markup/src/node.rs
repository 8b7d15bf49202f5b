//! The tree of a message.

use serde::Serialize;

/// A part of a message. In JSON, plain text is a string, and everything else is an object with a `type`.
///
/// A client shows the children of a type that it does not know, so those must make sense by themselves.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
#[expect(missing_docs, reason = "the variants describe their fields")]
pub enum Node {
    /// Lines between blank lines.
    Paragraph { children: Vec<Self> },
    /// Lines that start with `> `.
    Quote { children: Vec<Self> },
    /// A line that starts with `level` times `#`.
    Heading { level: u8, children: Vec<Self> },
    /// Items with numbers from `start`, or with bullets.
    List { start: Option<u64>, children: Vec<Self> },
    /// An item of a list. It holds text directly, or paragraphs and other blocks.
    Item { children: Vec<Self> },
    /// The box that starts an item. It holds `[ ] ` or `[x] `.
    Task { done: bool, children: Vec<Self> },
    /// Rows, each a paragraph of cells with ` | ` between them. They may differ in length. The first is the head, unless `align` is empty.
    Table { align: Vec<Align>, children: Vec<Self> },
    /// A cell of a table.
    Cell { children: Vec<Self> },
    /// Code that was pasted without backticks. It holds one paragraph, with links and mentions but no Markdown.
    Verbatim { children: Vec<Self> },
    /// `**text**`.
    Strong { children: Vec<Self> },
    /// `*text*` or `_text_`.
    Emphasis { children: Vec<Self> },
    /// `~~text~~` or `~text~`.
    Strike { children: Vec<Self> },
    /// A link whose scheme is `http`, `https` or `mailto`.
    Link { href: String, children: Vec<Self> },
    /// Code within a line.
    Code { text: String },
    /// Lines of code.
    Block {
        text: String,
        #[serde(skip_serializing_if = "Option::is_none")]
        language: Option<String>,
        /// The parser leaves this empty. The gateway fills it.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        tokens: Vec<Token>,
    },
    /// A mention of `user`. `text` is what was typed, with the `@`.
    Mention { user: String, text: String },
    /// A [time](crate::time), in seconds since 1970. Its child says it in UTC.
    Time { timestamp: i64, format: String, children: Vec<Self> },
    /// A line break.
    Break,
    /// A horizontal line.
    Rule,
    /// Plain text.
    #[serde(untagged)]
    Text(String),
}

/// Where the text of a column stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Align {
    /// `---` or `:--`.
    Start,
    /// `:-:`.
    Center,
    /// `--:`.
    End,
}

/// A coloured part of code: its start and its end in UTF-16 units, as a page counts, and its kind.
pub type Token = (usize, usize, &'static str);

impl Node {
    /// The nodes directly inside this one.
    pub fn children(&self) -> &[Self] {
        match self {
            Self::Paragraph { children }
            | Self::Quote { children }
            | Self::Heading { children, .. }
            | Self::Task { children, .. }
            | Self::Table { children, .. }
            | Self::Cell { children }
            | Self::Verbatim { children }
            | Self::List { children, .. }
            | Self::Item { children }
            | Self::Strong { children }
            | Self::Emphasis { children }
            | Self::Strike { children }
            | Self::Time { children, .. }
            | Self::Link { children, .. } => children,
            _ => &[],
        }
    }

    /// The text of this node, without formatting.
    pub fn plain(&self) -> String {
        match self {
            Self::Text(text)
            | Self::Code { text }
            | Self::Block { text, .. }
            | Self::Mention { text, .. } => text.clone(),
            Self::Break => "\n".to_owned(),
            _ => self.children().iter().map(Self::plain).collect(),
        }
    }
}

/// Appends a node, and joins neighbouring texts.
pub(crate) fn push(nodes: &mut Vec<Node>, node: Node) {
    match (nodes.last_mut(), node) {
        (_, Node::Text(text)) if text.is_empty() => {}
        (Some(Node::Text(last)), Node::Text(text)) => last.push_str(&text),
        (_, node) => nodes.push(node),
    }
}
