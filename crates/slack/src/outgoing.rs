//! Writes our Markdown as the mrkdwn that a bot gets from Slack. Bots parse arguments, so plain words stay as they were typed.

use std::cell::RefCell;

use papo_markup::{AT_SIGNS, Crowd, MAX_MENTIONS, Node};

use crate::angle::encode;
use crate::emoji;

const FENCE: &str = "```";

/// Functions that return the whole id for a name as it was typed.
#[derive(Clone, Copy)]
pub struct Ids<'a> {
    /// For accounts.
    pub user: &'a dyn Fn(&str) -> Option<String>,
    /// For handles, which Slack calls user groups.
    pub handle: &'a dyn Fn(&str) -> Option<String>,
    /// For channels.
    pub channel: &'a dyn Fn(&str) -> Option<String>,
}

impl Ids<'_> {
    /// What stands between the angle brackets for the name after an `@`.
    pub(crate) fn mention(self, name: &str) -> Option<String> {
        let user = (self.user)(name).map(|id| format!("@{id}"));
        let handle = || (self.handle)(name).map(|id| format!("!subteam^{id}|@{}", encode(name)));
        let crowd =
            || Crowd::of(name).map(|crowd| if crowd == Crowd::All { "!channel" } else { "!here" }.to_owned());
        user.or_else(handle).or_else(crowd)
    }
}

/// Converts a message. `user_id` and `channel_id` return the whole id for a name as it was typed.
pub fn to_mrkdwn(
    markdown: &str,
    user_id: &dyn Fn(&str) -> Option<String>,
    channel_id: &dyn Fn(&str) -> Option<String>,
) -> String {
    convert(markdown, "", false, Ids { user: user_id, handle: &|_| None, channel: channel_id }, &|_| None)
}

/// The same for an app, which also gets the ids of handles, and the names of the emoji outside code.
pub fn to_app_mrkdwn(markdown: &str, ids: Ids<'_>) -> String {
    convert(markdown, "", true, ids, &|_| None)
}

/// The same for an export. Importers hand code blocks to Markdown, which needs their fences on lines of their own.
///
/// They recognise the mention of a channel only under the name in the export's list, which `listed_name` returns.
pub fn to_exported_mrkdwn(
    markdown: &str,
    user_id: &dyn Fn(&str) -> Option<String>,
    channel_id: &dyn Fn(&str) -> Option<String>,
    listed_name: &dyn Fn(&str) -> Option<String>,
) -> String {
    convert(markdown, "\n", false, Ids { user: user_id, handle: &|_| None, channel: channel_id }, listed_name)
}

fn convert(
    markdown: &str,
    fence_gap: &str,
    names_emoji: bool,
    ids: Ids<'_>,
    listed_name: &dyn Fn(&str) -> Option<String>,
) -> String {
    if is_plain(markdown) && (!names_emoji || emoji::with_names(markdown) == markdown) {
        return encode(markdown);
    }
    let nodes = papo_markup::parse_keeping_shortcodes(markdown, |name| ids.mention(name));
    let mut writer = Writer {
        mrkdwn: String::with_capacity(markdown.len()),
        source: markdown,
        fence_gap,
        margin: String::new(),
        marks: Vec::new(),
        is_in_link: false,
        has_dates: fence_gap.is_empty(),
        names_emoji,
        channel_id: ids.channel,
        listed_name,
        lookups: 0,
    };
    writer.blank_lines();
    writer.nodes(&nodes);
    writer.mrkdwn.truncate(writer.mrkdwn.trim_end().len());
    writer.mrkdwn + &markdown[markdown.trim_end().len()..]
}

/// Returns the names that [`to_mrkdwn`] looks up as channels, each once. As in Slack, such a name is one word.
pub fn channel_names(markdown: &str) -> Vec<String> {
    let names = RefCell::new(Vec::<String>::new());
    if markdown.contains('#') {
        to_mrkdwn(markdown, &|_| None, &|name| {
            let mut names = names.borrow_mut();
            if !names.iter().any(|known| known == name) {
                names.push(name.to_owned());
            }
            None
        });
    }
    names.into_inner()
}

/// Yields each `#name` that may mean a channel, with the position of its sign.
pub(crate) fn channel_links(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let ends_name = |c: char| {
        c.is_whitespace() || c.is_ascii_punctuation() && !"-_.".contains(c) || "…”’»。、，！？".contains(c)
    };
    text.match_indices('#').filter_map(move |(at, _)| {
        let name = text[at + 1..].split(ends_name).next().unwrap_or_default().trim_end_matches('.');
        let is_inside_word = text[..at].ends_with(|c: char| c.is_alphanumeric() || "/\\&#<=_".contains(c));
        (!name.is_empty() && !is_inside_word).then_some((at, name))
    })
}

fn is_plain(text: &str) -> bool {
    !(text.contains(['*', '_', '~', '`', '#', AT_SIGNS[0], AT_SIGNS[1]])
        || text.contains("- ")
        || text.contains("://")
        || text.contains(" UTC {")
        || text.as_bytes().windows(4).any(|bytes| bytes.eq_ignore_ascii_case(b"www.")))
}

pub(crate) const fn is_block(node: &Node) -> bool {
    matches!(
        node,
        Node::Paragraph { .. }
            | Node::Quote { .. }
            | Node::Heading { .. }
            | Node::List { .. }
            | Node::Table { .. }
            | Node::Verbatim { .. }
            | Node::Block { .. }
            | Node::Rule
    )
}

struct Writer<'a> {
    mrkdwn: String,
    /// The Markdown from the start of the current line. The tree lacks its blank lines and the spaces that end a line.
    source: &'a str,
    /// What stands between a block of code and its fences.
    fence_gap: &'a str,
    /// What begins each line in the open quotes and lists.
    margin: String,
    /// The marks of the open emphases.
    marks: Vec<char>,
    is_in_link: bool,
    /// The importers of other chats do not know Slack's dates, so an export has their words in UTC.
    has_dates: bool,
    names_emoji: bool,
    channel_id: &'a dyn Fn(&str) -> Option<String>,
    listed_name: &'a dyn Fn(&str) -> Option<String>,
    lookups: usize,
}

impl<'a> Writer<'a> {
    fn nodes(&mut self, nodes: &[Node]) {
        for (at, node) in nodes.iter().enumerate() {
            if at > 0 && (is_block(node) || is_block(&nodes[at - 1])) {
                self.line_break();
            }
            self.node(node);
        }
    }

    fn node(&mut self, node: &Node) {
        match node {
            Node::Text(text) => self.text(text),
            Node::Mention { user, .. } => self.mrkdwn.extend(["<", user, ">"]),
            Node::Time { timestamp, format, .. } if self.has_dates && !self.is_in_link => {
                self.mrkdwn.extend(["<!date^", &timestamp.to_string(), "^", format, "|", &node.plain(), ">"]);
            }
            Node::Break => self.line_break(),
            Node::Rule => self.mrkdwn.push_str(self.line().trim_start_matches(|c| c != '-').trim_end()),
            Node::Strong { children } | Node::Heading { children, .. } => self.emphasis('*', children),
            Node::Emphasis { children } => self.emphasis('_', children),
            Node::Strike { children } => self.emphasis('~', children),
            Node::Link { href, children } => self.link(href, children),
            Node::Code { text } => {
                let is_fenced = text.contains(['`', '\n']) || self.line().contains(FENCE);
                self.code(if is_fenced { FENCE } else { "`" }, text);
            }
            Node::Block { text, .. } => self.code_block(text),
            Node::Quote { children } => self.indented("&gt; ", "&gt; ", children),
            Node::List { start, children } => self.list(*start, children),
            Node::Table { align, children } if align.is_empty() => self.tabbed(children),
            Node::Table { children, .. } => self.table(children),
            Node::Verbatim { children } => {
                let names_emoji = std::mem::take(&mut self.names_emoji);
                self.nodes(children);
                self.names_emoji = names_emoji;
            }
            _ => self.nodes(node.children()),
        }
    }

    fn line(&self) -> &'a str {
        self.source.split('\n').next().unwrap_or_default()
    }

    fn skip_line(&mut self) {
        self.source = self.source.split_once('\n').map_or("", |(_, rest)| rest);
    }

    fn blank_lines(&mut self) {
        let is_quoted = self.margin.contains('&');
        let is_blank = |c: char| " \t\r".contains(c) || is_quoted && c == '>';
        while let Some((line, rest)) = self.source.split_once('\n')
            && line.chars().all(is_blank)
        {
            self.mrkdwn.extend([&encode(line), "\n"]);
            self.source = rest;
        }
    }

    /// In Slack, neither an emphasis nor a link goes on in the next line.
    fn line_break(&mut self) {
        let line = self.line();
        self.skip_line();
        if self.is_in_link {
            return self.mrkdwn.push(' ');
        }
        self.mrkdwn.truncate(self.mrkdwn.trim_end_matches([' ', '\t', '\r']).len());
        self.mrkdwn.extend(self.marks.iter().rev());
        self.mrkdwn.extend([&line[line.trim_end_matches([' ', '\t', '\r']).len()..], "\n"]);
        self.blank_lines();
        self.mrkdwn.push_str(&self.margin);
        self.mrkdwn.extend(&self.marks);
    }

    fn literal(&mut self, text: &str) {
        text.matches('\n').for_each(|_| self.skip_line());
        self.mrkdwn.push_str(&encode(text));
    }

    fn text(&mut self, mut text: &str) {
        // Verbatim lines may begin with blank ones, which are written already.
        while (self.mrkdwn.is_empty() || self.mrkdwn.ends_with('\n'))
            && let Some(rest) = text.trim_start_matches([' ', '\t']).strip_prefix('\n')
        {
            text = rest;
        }
        let mut done = 0;
        for (at, name) in channel_links(text) {
            if self.is_in_link || self.lookups == MAX_MENTIONS {
                continue;
            }
            self.lookups += 1;
            if let Some(id) = (self.channel_id)(name) {
                self.words(&text[done..at]);
                let listed = (self.listed_name)(name);
                self.mrkdwn.extend(["<#", &id, "|", listed.as_deref().unwrap_or(name), ">"]);
                done = at + 1 + name.len();
            }
        }
        self.words(&text[done..]);
    }

    fn words(&mut self, text: &str) {
        if self.names_emoji { self.literal(&emoji::with_names(text)) } else { self.literal(text) }
    }

    fn emphasis(&mut self, mark: char, children: &[Node]) {
        if self.marks.contains(&mark) {
            return self.nodes(children);
        }
        self.mrkdwn.push(mark);
        self.marks.push(mark);
        self.nodes(children);
        self.mrkdwn.extend(self.marks.pop());
    }

    fn link(&mut self, href: &str, label: &[Node]) {
        self.mrkdwn.extend(["<", &encode(href).replace('|', "%7C")]);
        if !matches!(label, [Node::Text(text)] if text == href) {
            self.mrkdwn.push('|');
            self.is_in_link = true;
            self.nodes(label);
            self.is_in_link = false;
        }
        self.mrkdwn.push('>');
    }

    fn code(&mut self, fence: &str, text: &str) {
        self.mrkdwn.push_str(fence);
        self.literal(text);
        self.mrkdwn.push_str(fence);
    }

    /// Slack's blocks have no language. Lines that were only indented stay so.
    fn code_block(&mut self, text: &str) {
        let first = text.lines().next().unwrap_or_default().trim();
        let Some((_, after_fence)) = self.line().rsplit_once(FENCE) else { return self.literal(text) };
        if first.is_empty() || after_fence.trim() != first {
            self.skip_line();
        }
        self.mrkdwn.extend([FENCE, self.fence_gap]);
        self.literal(text);
        self.mrkdwn.extend([self.fence_gap, FENCE]);
        let rest = self.source[self.line().len()..].trim_start_matches([' ', '\t', '\r', '\n', '>']);
        if !self.line().trim_end().ends_with(FENCE) && rest.starts_with(FENCE) {
            self.source = rest;
        }
    }

    fn indented(&mut self, first: &str, others: &str, children: &[Node]) {
        self.mrkdwn.push_str(first);
        self.margin.push_str(others);
        self.nodes(children);
        self.margin.truncate(self.margin.len() - others.len());
    }

    fn list(&mut self, start: Option<u64>, items: &[Node]) {
        for (at, item) in (0..).zip(items) {
            if at > 0 {
                self.line_break();
            }
            let sign = self.line().chars().find(|c| ".)".contains(*c)).unwrap_or('.');
            let marker = start.map_or_else(|| "• ".to_owned(), |start| format!("{}{sign} ", start + at));
            self.indented(&marker, "    ", item.children());
        }
    }

    /// Slack has no tables, so each row is a line.
    fn table(&mut self, rows: &[Node]) {
        // The rule under the head is no row.
        self.skip_line();
        self.nodes(rows);
    }

    /// Writes a table that was typed with tabs. A row of empty cells looks like a blank line.
    fn tabbed(&mut self, rows: &[Node]) {
        for (at, row) in rows.iter().enumerate() {
            if at > 0 {
                self.literal("\n");
            }
            for part in row.children() {
                match part {
                    Node::Text(_) => self.mrkdwn.push('\t'),
                    cell => self.node(cell),
                }
            }
        }
    }
}
