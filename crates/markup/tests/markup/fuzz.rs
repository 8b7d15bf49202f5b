use papo_markup::{MAX_DEPTH, Node, mentions, parse};
use proptest::prelude::*;
use proptest::sample::select;

use crate::find;

/// No combination of these is a shortcode, which would replace letters.
const PIECES: &[&str] = &[
    "*",
    "**",
    "_",
    "~~",
    "~",
    "`",
    "```",
    "[",
    "]",
    "](",
    "(",
    ")",
    "![",
    "<",
    ">",
    "> ",
    "- ",
    "* ",
    "+ ",
    "7. ",
    "9) ",
    "# ",
    "---",
    "=",
    "\n",
    "\n",
    "\n\n",
    "\r",
    "\r\n",
    " ",
    " ",
    "  ",
    "    ",
    "\t",
    "\\",
    "&",
    ";",
    ":",
    "\"",
    "@",
    "@ana",
    " Maria",
    "@_bia_",
    ".",
    "/",
    "q",
    "é",
    "田",
    "\0",
    "\u{a0}",
    "\u{c}",
    "\u{202e}",
    "www.",
    "https://q.org",
    "javascript:",
    "mailto:",
    "](https://q.org/é)",
    "](data:q)",
    "> > > - - ",
    "**_~~",
    " |",
    "q|q\n-|-\n",
    "q\tq\n",
    "- [ ] ",
    " ~q~ ",
    "q:\n  q: ",
    "#!/",
    "\n$ q",
    "q  q\n",
    "”",
    "’",
];

fn text() -> impl Strategy<Value = String> {
    prop::collection::vec(select(PIECES), 0..40).prop_map(|pieces| pieces.concat())
}

/// What a tree contains.
#[derive(Default)]
struct Content {
    text: String,
    mentioned: Vec<String>,
}

impl Content {
    fn of(tree: &[Node]) -> Self {
        let mut content = Self::default();
        content.add(tree, 1);
        content
    }

    fn add(&mut self, nodes: &[Node], depth: usize) {
        for node in nodes {
            assert!(depth <= MAX_DEPTH);
            self.add(node.children(), depth + 1);
            match node {
                Node::Text(text) | Node::Code { text } => self.text.push_str(text),
                Node::Block { text, language, .. } => {
                    self.text.extend(language.iter().chain([text]).cloned());
                }
                Node::Mention { user, text } => {
                    self.text.push_str(text);
                    if !self.mentioned.contains(user) {
                        self.mentioned.push(user.clone());
                    }
                }
                Node::Link { href, .. } => {
                    assert!(["http://", "https://", "mailto:"].iter().any(|scheme| href.starts_with(scheme)));
                    self.text.push_str(href);
                }
                Node::List { children, .. } => {
                    assert!(children.iter().all(|item| matches!(item, Node::Item { .. })));
                }
                _ => {}
            }
        }
    }
}

fn check(text: &str) {
    let tree = parse(text, find);
    let content = Content::of(&tree);
    let mut shown = content.text.chars();
    for letter in text.chars().filter(|c| c.is_alphabetic() || "\\&<=+;:@\"/".contains(*c)) {
        assert!(shown.any(|c| c == letter), "{letter:?} of {text:?} is lost in {tree:?}");
    }
    let mentioned = mentions(text, find);
    assert_eq!(content.mentioned, mentioned);
    // A client knows only the names that the servidor found.
    assert_eq!(parse(text, |name| find(name).filter(|user| mentioned.contains(user))), tree);
}

proptest! {
    #![proptest_config(papo_fuzz::cases(2000))]

    #[test]
    fn any_markdown_gives_a_safe_tree_with_all_its_letters(text in text()) {
        check(&text);
    }

    #[test]
    fn the_lines_of_a_diff_keep_every_character(lines in prop::collection::vec("[-+ ][-+*_~#>|q1. \t]{0,12}", 0..8)) {
        let text = format!("@@ -1 +1 @@\n q\n{}+q", lines.iter().flat_map(|line| [line, "\n"]).collect::<String>());
        prop_assert_eq!(Content::of(&parse(&text, find)).text, text);
    }

    #[test]
    fn any_characters_give_a_safe_tree(text in any::<String>()) {
        Content::of(&parse(&text, find));
    }
}

#[test]
fn the_longest_repetitions_give_a_safe_tree() {
    for piece in
        PIECES.iter().chain(&["> q\nq\n", "[q](https://q.org)", "*q **q ", "](http://(", "```\nq```\n"])
    {
        check(&format!("{}q", piece.repeat(8192 / piece.len())));
    }
}
