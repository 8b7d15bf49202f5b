//! The tree of a message.

use serde::Serialize;

/// A part of a message. In JSON, plain text is a string, and everything else is an object with a `type`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
#[expect(missing_docs, reason = "the variants describe their fields")]
pub enum Node {
    /// Lines between blank lines.
    Paragraph { children: Vec<Self> },
    /// Lines that start with `> `.
    Quote { children: Vec<Self> },
    /// A line that starts with `# `, of any level.
    Heading { children: Vec<Self> },
    /// Items with numbers from `start`, or with bullets.
    List { start: Option<u64>, children: Vec<Self> },
    /// An item of a list. It holds text directly, or paragraphs and other blocks.
    Item { children: Vec<Self> },
    /// `**text**`.
    Strong { children: Vec<Self> },
    /// `*text*` or `_text_`.
    Emphasis { children: Vec<Self> },
    /// `~~text~~`.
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
    },
    /// A mention of `user`. `text` is what was typed, with the `@`.
    Mention { user: String, text: String },
    /// A line break.
    Break,
    /// A horizontal line.
    Rule,
    /// Plain text.
    #[serde(untagged)]
    Text(String),
}

impl Node {
    /// The nodes directly inside this one.
    pub fn children(&self) -> &[Self] {
        match self {
            Self::Paragraph { children }
            | Self::Quote { children }
            | Self::Heading { children }
            | Self::List { children, .. }
            | Self::Item { children }
            | Self::Strong { children }
            | Self::Emphasis { children }
            | Self::Strike { children }
            | Self::Link { children, .. } => children,
            _ => &[],
        }
    }

    /// The text of this node, without formatting.
    pub(crate) fn plain(&self) -> String {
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
