//! Builds the tree from the events of the Markdown parser.

use std::mem::take;
use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};

use crate::mask::{Masked, is_pattern, mask};
use crate::mention::{Find, Names};
use crate::node::{Node, push};
use crate::table::Table;
use crate::verbatim::is_item;
use crate::{MAX_DEPTH, layout, link, words};

const FENCE: &str = "```";
/// The languages that people write with capitals. Any other such word after a fence is code, like `SELECT`.
const CAPITALIZED: &str = "Bash C C# C++ CSS Diff Dockerfile Go HTML Java JavaScript JS JSON Kotlin PHP Python Ruby Rust Shell SQL Swift \
                           TOML TS TypeScript XML YAML";
/// The most parts of a message. Each part costs a pass over the rest of the text.
const MAX_PARTS: usize = 16;

type Events<'a> = Vec<(Event<'a>, Range<usize>)>;

/// Returns the nodes, and the word after each `@` that named nobody.
pub(crate) fn build(source: &str, find: Find<'_>) -> (Vec<Node>, Vec<String>) {
    build_with(source, Names::new(find))
}

pub(crate) fn build_with(source: &str, mut names: Names<'_>) -> (Vec<Node>, Vec<String>) {
    let masked = mask(source);
    let events = parse_parts(&masked.text);
    let fenced = events.iter().filter(|(event, range)| {
        matches!(event, Event::Start(Tag::CodeBlock(_)) | Event::Code(_))
            && source[range.clone()].starts_with(FENCE)
    });
    let regions = layout::regions(source, &fenced.map(|(_, range)| range.clone()).collect::<Vec<_>>());
    if regions.is_empty() {
        return (Builder::run(source, &masked, events, &mut names, 0), names.unknown);
    }
    let (mut nodes, mut done) = (Vec::new(), 0);
    for region in regions {
        nodes.extend(between(&source[done..region.range.start], &mut names));
        done = region.range.end;
        nodes.push(match region.table {
            Some(source) => table(source, &mut names),
            None => verbatim(&source[region.range], &mut names),
        });
    }
    nodes.extend(between(&source[done..], &mut names));
    (nodes, names.unknown)
}

/// A region may have cut a nested list, whose next item would then be indented like code.
fn between(source: &str, names: &mut Names<'_>) -> Vec<Node> {
    markdown(Some(source.trim_start()).filter(|rest| is_item(rest)).unwrap_or(source), names)
}

/// Returns the nodes of a text without looking for tables and verbatim lines.
pub(crate) fn markdown(source: &str, names: &mut Names<'_>) -> Vec<Node> {
    let masked = mask(source);
    Builder::run(source, &masked, parse_parts(&masked.text), names, 0)
}

fn verbatim(source: &str, names: &mut Names<'_>) -> Node {
    let unknown = names.unknown.len();
    let children = unformatted(&source.replace("\r\n", "\n"), names);
    // `@Override` is not a misspelt name.
    names.unknown.truncate(unknown);
    Node::Verbatim { children: vec![Node::Paragraph { children }] }
}

fn unformatted(source: &str, names: &mut Names<'_>) -> Vec<Node> {
    let mut nodes = Vec::new();
    for line in source.split_inclusive('\n') {
        // An indented line is the body of something pasted, and no call to everybody.
        names.is_quoted = line.starts_with([' ', '\t']);
        for (position, part) in line.split_inclusive('`').enumerate() {
            if position % 2 == 1 && part.ends_with('`') {
                push(&mut nodes, Node::Text(part.to_owned()));
            } else {
                words::append(&mut nodes, part, names);
            }
        }
    }
    nodes
}

fn table(Table { align, rows }: Table<'_>, names: &mut Names<'_>) -> Node {
    let has_head = !align.is_empty();
    // The page writes the links of pasted cells in Markdown.
    let mut content = |source: &str| {
        if has_head || source.contains("](") { cell(source, names) } else { unformatted(source, names) }
    };
    let rows = rows.into_iter().map(|row| {
        let cells = row.into_iter().map(|source| Node::Cell { children: content(source) });
        Node::Paragraph {
            children: cells.flat_map(|cell| [Node::Text(" | ".to_owned()), cell]).skip(1).collect(),
        }
    });
    Node::Table { align, children: rows.collect() }
}

fn cell(source: &str, names: &mut Names<'_>) -> Vec<Node> {
    let source = source.replace("\\|", "|");
    if source.contains(['*', '_', '~', '`', '[']) {
        let masked = mask(&source);
        let events = parse(&masked.text, 0..source.len());
        // In a cell, `> 5` is no quote.
        if matches!(events.first(), Some((Event::Start(Tag::Paragraph), _))) {
            return Builder::run(&source, &masked, events, names, 2)
                .iter()
                .flat_map(Node::children)
                .cloned()
                .collect();
        }
    }
    unformatted(&source, names)
}

fn parse_parts(text: &str) -> Events<'_> {
    let (mut all, mut start) = (Vec::new(), 0);
    for part in 1..=MAX_PARTS {
        let events = parse(text, start..text.len());
        let Some(end) = end_of_part(text, &events).filter(|_| part < MAX_PARTS) else {
            all.extend(events);
            break;
        };
        all.extend(parse(text, start..end));
        start = end;
    }
    all
}

pub(crate) fn parse(text: &str, part: Range<usize>) -> Events<'_> {
    let start = part.start;
    let events = Parser::new_ext(&text[part], Options::ENABLE_STRIKETHROUGH).into_offset_iter();
    events.map(|(event, range)| (event, start + range.start..start + range.end)).collect()
}

/// Finds the first place where the writer ends a block that CommonMark continues: an answer right under a quote or a
/// list, or three backticks at the end of a line of code.
fn end_of_part(text: &str, events: &Events<'_>) -> Option<usize> {
    let (mut containers, mut fenced) = (0, false);
    for (event, range) in events {
        match event {
            Event::Start(Tag::BlockQuote(_) | Tag::Item) => containers += 1,
            Event::End(TagEnd::BlockQuote(_) | TagEnd::Item) => containers -= 1,
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(_))) => {
                fenced = has_short_fence(&text[range.clone()]);
            }
            Event::End(TagEnd::CodeBlock) => fenced = false,
            Event::SoftBreak | Event::HardBreak
                if containers > 0 && !text[range.end..].starts_with([' ', '\t', '>']) =>
            {
                return Some(range.end);
            }
            Event::Text(_) if fenced => {
                let mut end = range.start;
                for line in text[range.clone()].split_inclusive('\n') {
                    end += line.len();
                    if without_closing_fence(line).is_some() {
                        return Some(end);
                    }
                }
            }
            _ => {}
        }
    }
    None
}

/// A longer fence is for code that contains fences.
fn has_short_fence(block: &str) -> bool {
    block.strip_prefix(FENCE).is_some_and(|rest| !rest.starts_with('`'))
}

fn without_closing_fence(code: &str) -> Option<&str> {
    let code = code.trim_end().strip_suffix(FENCE)?;
    let line = code.rsplit('\n').next()?;
    (!line.contains('`') && !line.trim().is_empty()).then_some(code)
}

/// An element whose end has not come yet.
struct Open<'a> {
    tag: Tag<'a>,
    /// The nodes before the element. `None` if it is too deep, and so adds its children to its parent.
    siblings: Option<Vec<Node>>,
}

struct Builder<'a, 'f> {
    source: &'a str,
    masked: &'a Masked,
    names: &'a mut Names<'f>,
    open: Vec<Open<'a>>,
    /// The children of the innermost element so far.
    nodes: Vec<Node>,
    /// Text that follows `nodes`. The parser delivers it in pieces, which may cut a link or a name.
    text: String,
    /// How many of the open elements become nodes.
    depth: usize,
}

impl<'a, 'f> Builder<'a, 'f> {
    fn run(
        source: &'a str,
        masked: &'a Masked,
        events: Events<'a>,
        names: &'a mut Names<'f>,
        depth: usize,
    ) -> Vec<Node> {
        let mut builder =
            Self { source, masked, names, open: Vec::new(), nodes: Vec::new(), text: String::new(), depth };
        events.into_iter().for_each(|(event, range)| builder.add(&event, range));
        builder.nodes
    }

    fn add(&mut self, event: &Event<'a>, range: Range<usize>) {
        if let Some(mark) = self.literal_mark(event, range.clone()) {
            if matches!(event, Event::Start(_)) {
                self.keep_indentation(range.start);
            }
            return self.text.push_str(mark);
        }
        match event {
            Event::Start(tag) => self.start(tag.clone(), range),
            Event::End(_) => self.end(range),
            Event::SoftBreak | Event::HardBreak => self.leaf(Node::Break),
            Event::Code(_) => self.leaf(Node::Code { text: code(&self.source[range]).to_owned() }),
            Event::Rule => self.leaf(Node::Rule),
            _ => {
                self.keep_indentation(range.start);
                self.text.push_str(&self.source[range]);
            }
        }
    }

    /// The mark with which an event begins or ends an emphasis, if that mark stays text.
    fn literal_mark(&self, event: &Event<'a>, range: Range<usize>) -> Option<&'a str> {
        let source = &self.source[range.clone()];
        let length = match event {
            Event::Start(Tag::Emphasis) | Event::End(TagEnd::Emphasis) => 1,
            Event::Start(Tag::Strong) | Event::End(TagEnd::Strong) => 2,
            Event::Start(Tag::Strikethrough) | Event::End(TagEnd::Strikethrough) => {
                1 + usize::from(source.starts_with("~~"))
            }
            _ => return None,
        };
        source.get(..length).filter(|mark| is_pattern(self.source, range, mark))
    }

    /// Restores the whitespace that starts a line, except where it marks the content of a list or a fence.
    fn keep_indentation(&mut self, at: usize) {
        let before = self.source[..at].trim_end_matches([' ', '\t']);
        let first_on_line = before.is_empty() || before.ends_with('\n');
        let has_text = self.text.ends_with(|c| c != '\n');
        if let [Open { tag: Tag::Paragraph | Tag::CodeBlock(CodeBlockKind::Indented), .. }] = self.open[..]
            && first_on_line
            && !has_text
        {
            self.text.push_str(&self.source[before.len()..at]);
        }
    }

    fn leaf(&mut self, node: Node) {
        self.flush();
        self.nodes.push(node);
    }

    fn flush(&mut self) {
        let text = take(&mut self.text);
        if text.is_empty() {
            return;
        }
        if self.open.iter().any(|open| matches!(open.tag, Tag::Link { .. })) {
            words::append_between_links(&mut self.nodes, &text, None);
        } else {
            self.names.is_quoted = self.open.iter().any(|open| matches!(open.tag, Tag::BlockQuote(_)));
            words::append(&mut self.nodes, &text, self.names);
        }
    }

    fn start(&mut self, tag: Tag<'a>, range: Range<usize>) {
        // An image is shown as a link.
        if matches!(tag, Tag::Link { .. }) && (self.text == "!" || self.text.ends_with(" !")) {
            self.text.pop();
        }
        self.flush();
        // The last two levels are for a link and its text.
        let fits = match tag {
            Tag::Link { .. } | Tag::CodeBlock(_) => true,
            Tag::Item => self.open.last().is_some_and(|list| list.siblings.is_some()),
            Tag::List(_) => self.depth + 2 <= MAX_DEPTH - 2,
            _ => self.depth < MAX_DEPTH - 2,
        };
        let marker = self.source[range].split_whitespace().next().filter(|_| tag == Tag::Item);
        if fits {
            self.keep_number(marker);
            self.depth += 1;
        } else if !matches!(tag, Tag::Emphasis | Tag::Strong | Tag::Strikethrough) {
            if self.nodes.last().is_some_and(|last| *last != Node::Break) {
                self.nodes.push(Node::Break);
            }
            self.text.extend(marker.map(|marker| format!("{marker} ")));
        }
        self.open.push(Open { tag, siblings: fits.then(|| take(&mut self.nodes)) });
    }

    /// Starts a new list at an item whose number is not the next one, because a list would renumber it.
    fn keep_number(&mut self, marker: Option<&str>) {
        if let Some(number) = marker.and_then(|marker| marker.trim_end_matches(['.', ')']).parse().ok())
            && let Some(Open { tag: Tag::List(Some(start)), siblings: Some(siblings) }) = self.open.last_mut()
            && number != *start + self.nodes.len() as u64
        {
            siblings.push(Node::List { start: Some(*start), children: take(&mut self.nodes) });
            *start = number;
        }
    }

    fn end(&mut self, range: Range<usize>) {
        if !matches!(self.open.last(), Some(Open { tag: Tag::CodeBlock(_), .. })) {
            self.flush();
        }
        let Some(Open { tag, siblings: Some(siblings) }) = self.open.pop() else { return };
        self.depth -= 1;
        let mut children = std::mem::replace(&mut self.nodes, siblings);
        let source = &self.source[range.clone()];
        let node = match tag {
            Tag::CodeBlock(kind) => block(&kind, source, &take(&mut self.text)),
            Tag::Link { .. } => {
                let destination =
                    self.masked.destinations.iter().find(|address| address.end + 1 == range.end);
                let nodes = match destination {
                    Some(address) => link::labelled(&self.source[address.clone()], children),
                    None => vec![Node::Text(source.to_owned())],
                };
                return nodes.into_iter().for_each(|node| push(&mut self.nodes, node));
            }
            Tag::Item => {
                mark_task(&mut children);
                Node::Item { children }
            }
            _ if children.is_empty() => literal(source),
            Tag::List(start) => Node::List { start, children },
            Tag::BlockQuote(_) => Node::Quote { children },
            Tag::Heading { level, .. } => Node::Heading { level: level as u8, children },
            Tag::Strong => Node::Strong { children },
            Tag::Emphasis => Node::Emphasis { children },
            Tag::Strikethrough => Node::Strike { children },
            _ => Node::Paragraph { children },
        };
        self.nodes.push(node);
    }
}

/// Makes a box of the brackets that start an item.
fn mark_task(nodes: &mut Vec<Node>) {
    match nodes.first_mut() {
        Some(Node::Paragraph { children }) => mark_task(children),
        Some(Node::Text(text)) if ["[ ] ", "[x] ", "[X] "].iter().any(|mark| text.starts_with(mark)) => {
            let rest = Some(text.split_off(4)).filter(|rest| !rest.is_empty());
            let task = Node::Task { done: text != "[ ] ", children: vec![Node::Text(take(text))] };
            nodes.splice(..1, [task].into_iter().chain(rest.map(Node::Text)));
        }
        _ => {}
    }
}

/// Shows the marks of an element that has no content.
fn literal(source: &str) -> Node {
    Node::Paragraph { children: vec![Node::Text(source.trim_end().to_owned())] }
}

/// The text between the backticks of a code span.
fn code(source: &str) -> &str {
    let text = source.trim_matches('`');
    let unpadded = text.strip_prefix(' ').and_then(|text| text.strip_suffix(' '));
    unpadded.filter(|text| !text.trim().is_empty()).unwrap_or(text)
}

fn block(kind: &CodeBlockKind<'_>, source: &str, text: &str) -> Node {
    let text = without_closing_fence(text).filter(|_| has_short_fence(source)).unwrap_or(text);
    let text = text.trim_end_matches(['\r', '\n']);
    let info = match kind {
        CodeBlockKind::Fenced(_) => source.lines().next().unwrap_or_default().trim_start_matches('`').trim(),
        CodeBlockKind::Indented => "",
    };
    let is_language = info.len() <= 20
        && (info.starts_with(|c: char| c.is_ascii_lowercase())
            || CAPITALIZED.split(' ').any(|name| name.eq_ignore_ascii_case(info)))
        && info.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+#-".contains(&byte));
    let (text, language) = match (info, text) {
        ("", "") => return literal(source),
        (text, "") | ("", text) => (text.to_owned(), None),
        _ if is_language => (text.to_owned(), Some(info.to_owned())),
        // The code starts on the line of the fence.
        _ => (format!("{info}\n{text}"), None),
    };
    Node::Block { text, language, tokens: Vec::new() }
}
