//! The borders between Slack's runs of text add no signs, split or join no words, and change no meaning.

use std::collections::BTreeSet;

use papo_markup::Node;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};

use super::*;

const STYLES: [&str; 4] = ["bold", "italic", "strike", "code"];
const PIECES: &str = "a¦bc¦é¦田¦7¦ ¦ ¦ ¦ ¦\n¦,¦.¦:¦?¦!¦(¦)¦\"¦'¦/¦\\¦&¦<¦=¦*¦**¦_¦~¦~~¦`¦```¦[¦]¦](";
const ADDRESS: &str = "https://a.example/b";

fn run(text: &str, styles: &[&str]) -> Value {
    json!({"type": "text", "text": text, "style": styles.iter().map(|style| (*style, true)).collect::<Value>()})
}

fn link(text: &str, styles: &[&str]) -> Value {
    let mut link = run(text, styles);
    (link["type"], link["url"]) = ("link".into(), ADDRESS.into());
    link
}

fn markdown(kind: &str, runs: &[Value]) -> String {
    let inner = if kind == "rich_text_list" { json!([{ "elements": runs }]) } else { json!(runs) };
    let message = json!({"blocks": [{"type": "rich_text", "elements": [{"type": kind, "elements": inner}]}]});
    papo_slack::history::slack(message, &mut |_, _, _| "ana".to_owned()).text
}

#[test]
fn neighbouring_runs_are_one_text() {
    let ana = json!({"type": "user", "user_id": "U1"});
    for (runs, expected) in [
        (vec![run("order.co", &["code"]), run("ntext", &["code"])], "`order.context`"),
        (vec![run("order.co", &["code", "bold"]), run("ntext", &["code"])], "`order.context`"),
        (vec![run("a ", &["code"]), run("", &[]), run("b ", &["code"]), run("c", &[])], "`a b` c"),
        (
            vec![run("im", &["bold"]), run("portant ", &["bold"]), run("news", &["bold"])],
            "**important news**",
        ),
        (vec![run("un", &["bold"]), run("real", &["bold", "italic"])], "**unreal**"),
        (vec![run("a", &["bold"]), run("b ", &["italic"]), run("c", &["strike"])], "ab ~~c~~"),
        (vec![run("a ", &["bold"]), run("b", &["bold", "italic"]), run(" c", &["italic"])], "**a _b_** _c_"),
        (vec![run("(", &["italic"]), run("a", &["bold", "italic"]), run(")", &["italic"])], "_(**a**)_"),
        (vec![run("see ", &["bold"]), run("a", &["bold", "code"]), run(" > b", &[])], "**see `a`** > b"),
        (vec![link("the man", &[]), link("ual", &[])], "[the manual](https://a.example/b)"),
        (vec![run("1. Plan", &["bold"])], "**1. Plan**"),
        (vec![run("#", &[]), run(" of bugs", &[])], "#\u{a0}of bugs"),
        (vec![run("*", &[]), ana, run("*", &[])], "`*`@ana`*`"),
        (vec![run("*a\nb*", &[])], "`*a`\n`b*`"),
        (vec![run("$ ls ", &[]), run("a", &["code"]), run("\nb", &["italic"])], "$ ls a\nb"),
    ] {
        assert_eq!(markdown("rich_text_section", &runs), expected);
    }
    assert_eq!(
        markdown("rich_text_list", &[run("a\nb", &["bold"]), run("c", &["bold"])]),
        "- **a**\n  **bc**"
    );
}

/// Each character that a reader sees, with its styles.
type Letters = Vec<(char, Vec<&'static str>)>;

fn read(nodes: &[Node], outer: &[&'static str], letters: &mut Letters) {
    for node in nodes {
        let style = match node {
            Node::Strong { .. } => Some("bold"),
            Node::Emphasis { .. } => Some("italic"),
            Node::Strike { .. } => Some("strike"),
            Node::Code { .. } => Some("code"),
            Node::Link { .. } => Some("link"),
            _ => None,
        };
        let styles: Vec<_> = outer.iter().copied().chain(style).collect();
        let is_block = matches!(node, Node::Paragraph { .. } | Node::Block { .. } | Node::Item { .. });
        letters.extend(is_block.then(|| (' ', Vec::new())));
        if node.children().is_empty() {
            letters.extend(node.plain().chars().map(|letter| (letter, styles.clone())));
        }
        read(node.children(), &styles, letters);
    }
}

fn words(letters: &Letters) -> Vec<String> {
    letters
        .iter()
        .map(|(letter, _)| letter)
        .collect::<String>()
        .split_whitespace()
        .map(str::to_owned)
        .collect()
}

fn any_run() -> impl Strategy<Value = (String, Vec<&'static str>)> {
    let text = vec(select(Vec::from_iter(PIECES.split('¦'))), 0..4).prop_map(|pieces| pieces.concat());
    // A label with a dot or a bracket is changed on purpose.
    let label = "[ab *_`]{1,4}".prop_map(|label| (label, vec!["link"]));
    let run = prop_oneof![6 => text.prop_map(|text| (text, Vec::new())), 1 => label];
    (run, subsequence(STYLES.to_vec(), 0..3))
        .prop_map(|((text, kind), styles)| (text, [kind, styles].concat()))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 5 * fuzz::config().cases, ..fuzz::config() })]

    #[test]
    fn whole_words_keep_their_styles_however_they_are_split(
        words in vec(("[aé]{2}", subsequence(STYLES.to_vec(), 0..=4), 0..3_usize, any::<bool>()), 1..6),
    ) {
        let (mut runs, mut meant) = (Vec::new(), Vec::new());
        for (word, styles, border, has_space) in &words {
            let (head, tail) = word.split_at(word.floor_char_boundary(*border));
            runs.extend([run(head, styles), run(tail, styles), run(" ", if *has_space { styles } else { &[] })]);
            meant.extend(word.chars().map(|letter| (letter, BTreeSet::from_iter(styles.clone()))));
        }
        let (markdown, mut shown) = (markdown("rich_text_section", &runs), Letters::new());
        read(&papo_markup::parse(&markdown, |_| None), &[], &mut shown);
        let shown = shown.into_iter().filter(|(letter, _)| *letter != ' ');
        let shown: Vec<_> = shown.map(|(letter, styles)| (letter, BTreeSet::from_iter(styles))).collect();
        prop_assert_eq!(shown, meant, "{:?}", markdown);
    }

    #[test]
    fn any_runs_show_their_words_and_no_other_style(
        mut runs in vec(any_run(), 1..7),
        kind in select(vec!["rich_text_section", "rich_text_quote", "rich_text_list"]),
    ) {
        // An item of mere signs, or one that continues after a bracket, is taken for pasted code.
        if kind == "rich_text_list" {
            runs.iter_mut().for_each(|(text, _)| *text = text.replace('\n', " "));
            runs.insert(0, ("a ".to_owned(), Vec::new()));
        }
        let meant: Letters = runs.iter().flat_map(|(text, styles)| text.chars().map(|it| (it, styles.clone()))).collect();
        // Typed lists stay lists, whose markers are no text.
        let text: String = meant.iter().map(|(letter, _)| letter).collect();
        let is_marker = |word: &str| word == "*" || word.starts_with('7') && word.ends_with(['.', ')']);
        prop_assume!(!text.lines().any(|line| line.split_whitespace().next().is_some_and(is_marker)));
        let element = |(text, styles): &(String, Vec<&str>)| if styles.contains(&"link") { link(text, styles) } else { run(text, styles) };
        let markdown = markdown(kind, &runs.iter().map(element).collect::<Vec<_>>());
        let mut shown = Letters::new();
        read(&papo_markup::parse_keeping_shortcodes(&markdown, |_| None), &[], &mut shown);
        prop_assert_eq!(words(&shown), words(&meant), "{:?}", markdown);
        let visible = |letters: Letters| letters.into_iter().filter(|(letter, _)| !letter.is_whitespace());
        for ((_, shown), (_, meant)) in visible(shown).zip(visible(meant)) {
            // A word with a sign may have become code.
            prop_assert!(shown.iter().all(|style| *style == "code" || meant.contains(style)), "{markdown:?}");
            prop_assert_eq!(shown.contains(&"link"), meant.contains(&"link"), "{:?}", markdown);
        }
    }
}
