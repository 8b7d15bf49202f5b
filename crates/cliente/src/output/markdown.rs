//! Shows the Markdown of a message with a terminal's styles.

use papo_client::mentioned;
use papo_markup::{Align, Crowd, Node};
use unicode_width::UnicodeWidthStr;

use super::clean;
use super::paint::{Paint, Style};
use super::search::highlighted;
use crate::known::DisplayNames;

/// The widest that a column is padded. One long cell would otherwise wrap every row.
const COLUMN: usize = 40;

/// The people that the servidor found in a message.
pub(super) struct Mentioned<'a> {
    pub(super) users: Vec<&'a str>,
    /// Whether it calls all members.
    pub(super) all: bool,
}

/// Returns the lines of a message.
pub(super) fn lines(
    text: &str,
    mentions: &Mentioned<'_>,
    display_names: &DisplayNames,
    me: Option<&str>,
    paint: Paint,
    highlights: &[String],
) -> Vec<String> {
    let users = || mentions.users.iter().copied();
    let by_display_name = |spelling: &str| {
        let name = mentioned(spelling, users().filter_map(|user| display_names.of(user)))?;
        users().find(|user| display_names.of(user) == Some(&name)).map(str::to_owned)
    };
    let nodes = papo_markup::parse(text, |spelling| {
        mentioned(spelling, users()).or_else(|| by_display_name(spelling))
    });
    let shown = Markdown { paint, me, mentions, highlights }.nodes(&nodes, &[]);
    let mut lines: Vec<_> = shown.split('\n').map(str::to_owned).collect();
    // The first line of a list or of code belongs above the others, not beside the author's name.
    if lines.len() > 1
        && matches!(
            nodes.first(),
            Some(
                Node::List { .. }
                    | Node::Block { .. }
                    | Node::Quote { .. }
                    | Node::Table { .. }
                    | Node::Verbatim { .. }
            )
        )
    {
        lines.insert(0, String::new());
    }
    lines
}

struct Markdown<'a> {
    paint: Paint,
    me: Option<&'a str>,
    mentions: &'a Mentioned<'a>,
    highlights: &'a [String],
}

impl Markdown<'_> {
    fn nodes(&self, nodes: &[Node], styles: &[Style]) -> String {
        let mut shown = String::new();
        for (at, node) in nodes.iter().enumerate() {
            shown += match (nodes[..at].last(), node) {
                (Some(Node::Paragraph { .. }), Node::Paragraph { .. }) => "\n\n",
                (Some(before), _) if is_block(before) || is_block(node) => "\n",
                _ => "",
            };
            shown += &self.node(node, styles);
        }
        shown
    }

    fn node(&self, node: &Node, styles: &[Style]) -> String {
        let and = |style| [styles, &[style]].concat();
        match node {
            Node::Text(text) => self.text(text, styles),
            Node::Paragraph { children }
            | Node::Item { children }
            | Node::Task { children, .. }
            | Node::Time { children, .. }
            | Node::Cell { children } => self.nodes(children, styles),
            Node::Verbatim { children } => self.nodes(children, &and(Style::Code)),
            Node::Table { align, children } => self.table(children, align),
            Node::Strong { children } | Node::Heading { children, .. } => {
                self.nodes(children, &and(Style::Bold))
            }
            Node::Emphasis { children } => self.nodes(children, &and(Style::Italic)),
            Node::Strike { children } => self.nodes(children, &and(Style::Strike)),
            Node::Code { text } | Node::Block { text, .. } => self.text(text, &and(Style::Code)),
            Node::Mention { user, text } if user.is_empty() => {
                let is_listed = self.me.is_some_and(|me| self.mentions.users.contains(&me));
                let is_here = Crowd::of(text.trim_start_matches('@')) == Some(Crowd::Here);
                if self.mentions.all || is_here && is_listed {
                    self.text(text, &and(Style::Alert))
                } else {
                    self.text(text, styles)
                }
            }
            Node::Mention { user, text } if Some(user.as_str()) == self.me => {
                self.text(text, &and(Style::Alert))
            }
            Node::Mention { text, .. } => self.text(text, &and(Style::Mention)),
            Node::Link { href, children } => {
                let label = self.nodes(children, &and(Style::Underline));
                // A label must not hide where a link leads.
                match children.as_slice() {
                    [Node::Text(text)] if is_address(text, href) => label,
                    _ => format!("{label} ({})", clean::line(href)),
                }
            }
            Node::Quote { children } => {
                let bar = self.paint.dim("▎ ");
                prefixed(&self.nodes(children, styles), &bar, &bar)
            }
            Node::List { start, children } => {
                let items = children.iter().zip(0..).map(|(item, number)| {
                    let mark = start
                        .map_or("• ".to_owned(), |start| format!("{}. ", start.saturating_add(number)));
                    prefixed(&self.node(item, styles), &mark, &" ".repeat(mark.chars().count()))
                });
                items.collect::<Vec<_>>().join("\n")
            }
            Node::Break => "\n".to_owned(),
            Node::Rule => self.paint.dim("────────"),
        }
    }

    fn table(&self, rows: &[Node], align: &[Align]) -> String {
        let width =
            |cell: &str| anstream::adapter::strip_str(cell).map(UnicodeWidthStr::width).sum::<usize>();
        let cells = |(at, row): (usize, &Node)| -> Vec<String> {
            let styles: &[Style] = if at == 0 && !align.is_empty() { &[Style::Bold] } else { &[] };
            row.children()
                .iter()
                .filter(|it| matches!(it, Node::Cell { .. }))
                .map(|it| self.node(it, styles))
                .collect()
        };
        let mut rows: Vec<_> = rows.iter().enumerate().map(cells).collect();
        for column in 0..rows.iter().map(Vec::len).max().unwrap_or(0) {
            let widest =
                rows.iter().filter_map(|row| row.get(column)).map(|cell| width(cell)).max().unwrap_or(0);
            for cell in rows.iter_mut().filter_map(|row| row.get_mut(column)) {
                let room = widest.min(COLUMN).saturating_sub(width(cell));
                let before = match align.get(column) {
                    Some(Align::End) => room,
                    Some(Align::Center) => room / 2,
                    _ => 0,
                };
                *cell = format!("{}{cell}{}", " ".repeat(before), " ".repeat(room - before));
            }
        }
        rows.iter()
            .map(|row| row.join(&self.paint.dim(" │ ")).trim_end().to_owned())
            .collect::<Vec<_>>()
            .join("\n")
    }

    /// Each line is styled by itself, so that no style reaches what is put before the next one.
    fn text(&self, text: &str, styles: &[Style]) -> String {
        let lines = text.split('\n').map(|line| highlighted(self.paint, styles, line, self.highlights));
        lines.collect::<Vec<_>>().join("\n")
    }
}

const fn is_block(node: &Node) -> bool {
    matches!(
        node,
        Node::Paragraph { .. }
            | Node::Quote { .. }
            | Node::Heading { .. }
            | Node::List { .. }
            | Node::Block { .. }
            | Node::Table { .. }
            | Node::Verbatim { .. }
            | Node::Rule
    )
}

fn is_address(text: &str, href: &str) -> bool {
    href.strip_suffix(text).is_some_and(|scheme| ["", "http://", "https://", "mailto:"].contains(&scheme))
}

fn prefixed(text: &str, first: &str, others: &str) -> String {
    format!("{first}{}", text.replace('\n', &format!("\n{others}")))
}

#[cfg(test)]
mod tests {
    use papo_client::query::Person;
    use proptest::prelude::*;

    use super::*;

    fn shown(text: &str, colours: bool) -> Vec<String> {
        calling(text, &Mentioned { users: vec!["ana", "bia"], all: false }, colours)
    }

    /// What `ana`, who is displayed as Aninha Lima, sees.
    fn calling(text: &str, mentions: &Mentioned<'_>, colours: bool) -> Vec<String> {
        let ana = Person {
            user: "ana".to_owned(),
            display_name: Some("Aninha Lima".to_owned()),
            ..Person::default()
        };
        lines(text, mentions, &DisplayNames::new(&[ana]), Some("ana"), Paint::new(colours, |_| None), &[])
    }

    #[test]
    fn a_crowd_or_a_display_name_is_highlighted_if_it_calls_the_user() {
        for (text, users, all, is_highlighted) in [
            ("@all", vec![], true, true),
            ("@todos", vec!["ana"], false, false),
            ("@here", vec!["ana"], false, true),
            ("@here", vec!["bia"], false, false),
            ("@aninha", vec!["ana"], false, true),
            ("@aninha", vec![], false, false),
        ] {
            let expected = if is_highlighted { format!("\x1b[1;7m{text}\x1b[0m") } else { text.to_owned() };
            assert_eq!(calling(text, &Mentioned { users, all }, true), [expected]);
        }
    }

    #[test]
    fn styles_nest_and_end_with_their_text() {
        assert_eq!(
            shown("**a *b*** `c` :+1:", true),
            ["\x1b[1ma \x1b[0m\x1b[1;3mb\x1b[0m \x1b[36mc\x1b[0m 👍"]
        );
    }

    #[test]
    fn only_mentions_that_the_servidor_found_are_highlighted() {
        assert_eq!(shown("@Ana @bia @caio", true), ["\x1b[1;7m@Ana\x1b[0m \x1b[1;34m@bia\x1b[0m @caio"]);
    }

    #[test]
    fn blocks_keep_their_shape() {
        let text = "3. um\n   - dentro\n4. dois\n\n> alguém\n> disse\n\nfim\n\nmesmo";
        let expected = ["", "3. um", "   • dentro", "4. dois", "▎ alguém", "▎ disse", "fim", "", "mesmo"];
        assert_eq!(shown(text, false), expected);
    }

    #[test]
    fn columns_line_up_and_tasks_and_pasted_code_keep_their_marks() {
        let text = "a|b\n-|-:\n田中|10|c\n- [x] d\n\n# e\nf: 1";
        assert_eq!(shown(text, false), ["", "a    │  b", "田中 │ 10 │ c", "• [x] d", "# e", "f: 1"]);
    }

    #[test]
    fn a_link_shows_where_it_leads() {
        let text = "[o banco](https://ladrao.example) https://papo.example";
        assert_eq!(shown(text, false), ["o banco (https://ladrao.example) https://papo.example"]);
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(256))]

        #[test]
        fn no_control_character_is_passed_on(
            text in "(\\*\\*|`|```|> |- |\\[a\\]\\(http://a.b/|\\)|@ana|[\n\r\t\x07\x1b\u{9b}\u{202e}a ]){0,30}",
        ) {
            for line in shown(&text, false) {
                prop_assert_eq!(clean::line(&line), line);
            }
        }
    }
}
