use papo_markup::{Node, parse};
use serde_json::json;

use crate::find;

/// Writes a tree on one line. Paragraphs are `p(…)`.
fn outline(nodes: &[Node]) -> String {
    let one = |node: &Node| {
        let name = match node {
            Node::Text(text) => return text.clone(),
            Node::Break => return "\n".to_owned(),
            Node::Code { text } => return format!("code({text})"),
            Node::Block { text, language: None, .. } => return format!("block({text})"),
            Node::Block { text, language: Some(language), .. } => return format!("block {language}({text})"),
            Node::Link { href, .. } => format!("<{href}>"),
            Node::List { start: Some(start), .. } => format!("list {start}"),
            Node::Paragraph { .. } => "p".to_owned(),
            _ => json!(node)["type"].as_str().expect("it has a type").to_owned(),
        };
        format!("{name}({})", outline(node.children()))
    };
    nodes.iter().map(one).collect()
}

#[track_caller]
pub(crate) fn check(cases: &[(&str, &str)]) {
    let outlines = cases.iter().map(|(text, expected)| (text, outline(&parse(text, find)), expected));
    let wrong: Vec<_> = outlines.filter(|(_, found, expected)| found != **expected).collect();
    assert!(wrong.is_empty(), "text, found, expected: {wrong:#?}");
}

#[test]
fn pasted_text_is_unchanged() {
    let texts = [
        "main.rs:100:5",
        "fd00:100::1 and :100::1 at 10:100:",
        "snake_case_name, __init__.py and _private",
        "2*3*4, (a+b)*(c+d)*(e), 2 * 3 * 4 and 2**3**4",
        "rm src/*/*.rs **/*.o a/*.c /* note */",
        "#channel",
        r"C:\Users\x\*.txt \\host\share\.git \",
        "line \\\nnext",
        r"¯\_(ツ)_/¯",
        "<div>\n<script>alert(1)</script>\n<!-- note -->",
        "&amp; &#65; &copy;",
        "  Traceback:\n    File x\n\tat y\n  # note",
        "Title\n-----\nmore\n===\nlast\n-",
        "[1]: note\nsee [1] and calls[0](x)",
        "- old\n+ new",
        ">>> 1 >= 0\n>_<",
        "~/a ~5 to 10~\n~~~~~~\nx",
        "[x](javascript:alert(1)) file:///a/_b_/:x:/",
        "git@example.org:a/b.git",
        "https://bank.example@evil.example/",
        "-",
        "***",
        ">",
        "42.",
        "```",
        "wow!",
        "find -name '*test*' or LIKE '_a_'",
        "* * * * * backup",
        "the role grants *:* on the bucket",
        "*.* */* *:*:* **:** ***?*** _._ __/__ ~~-~~ *…* *: :*",
        "Accept: */*, text/* and arn:aws:iam::*:role/*",
        "-_- so tired -_-",
        "### Part two ###",
        "-\told\n+\tnew",
        "~5 min, ~ana/notes~ or ~bia and ~/b, HEAD~1 a~ 好的~谢谢~",
    ];
    let expected = texts.map(|text| format!("p({text})"));
    check(&texts.into_iter().zip(expected.iter().map(String::as_str)).collect::<Vec<_>>());
}

#[test]
fn markdown_is_understood() {
    check(&[
        ("**a** *b* _c_ ~~d~~ ***e***", "p(strong(a) emphasis(b) emphasis(c) strike(d) emphasis(strong(e)))"),
        ("*👍* **€** **`*`** **.NET**", "p(emphasis(👍) strong(€) strong(code(*)) strong(.NET))"),
        ("*grants *:* here* and **all *.* files**", "p(emphasis(grants *:* here) and strong(all *.* files))"),
        ("**Note:** (*it is*), 这是**重点**吗", "p(strong(Note:) (emphasis(it is)), 这是strong(重点)吗)"),
        ("a  \nb\r\nc\n\n---\n# d", "p(a\nb\nc)rule()heading(d)"),
        ("- a\n  - b\n- c\nthanks", "list(item(alist(item(b)))item(c))p(thanks)"),
        ("3. a\n4. b\n9. c", "list 3(item(a)item(b))list 9(item(c))"),
        ("~not now~, (~10:00~) ~5 min", "p(strike(not now), (strike(10:00)) ~5 min)"),
        ("- [x] a\n- [ ] *b*\n- [y] c", "list(item(task([x] )a)item(task([ ] )emphasis(b))item([y] c))"),
        ("1. [X] a\n\n2. b", "list 1(item(p(task([X] )a))item(p(b)))"),
        ("> said\n> so\nanswer", "quote(p(said\nso))p(answer)"),
        (":+1: (:smile::100:), :no_such: `:x:`", "p(👍 (😄💯), :no_such: code(:x:))"),
    ]);
}

#[test]
fn code_is_unchanged() {
    check(&[
        (r"`a\_<b> &amp; *c*` `` ` ``", r"p(code(a\_<b> &amp; *c*) code(`))"),
        ("```one line```", "p(code(one line))"),
        ("```rust\n  a <b>\n\n+ c\n---\n```\nd", "block rust(  a <b>\n\n+ c\n---)p(d)"),
        ("```let a = 1;\nlet b;```\n*after*", "block(let a = 1;\nlet b;)p(emphasis(after))"),
        ("```SQL\na\n```\n```SELECT\na\n```", "block SQL(a)block(SELECT\na)"),
        ("```never closed", "block(never closed)"),
        ("````\n```\na```\n````", "block(```\na```)"),
        ("    if a:\n        b\nc", "block(    if a:\n        b)p(c)"),
        ("- a\n  ```\n  b\n  ```", "list(item(ablock(b)))"),
    ]);
}

#[test]
fn links_show_where_they_lead() {
    check(&[
        (
            "https://a.org/_b_/:x:/*c*/?d&amp;e.",
            "p(<https://a.org/_b_/:x:/*c*/?d&amp;e>(https://a.org/_b_/:x:/*c*/?d&amp;e).)",
        ),
        (
            "“http://a.org/b.” ‘www.a.org/c’, ",
            "p(“<http://a.org/b>(http://a.org/b).” ‘<https://www.a.org/c>(www.a.org/c)’,)",
        ),
        (
            "http://a.org/b，http://c.org…",
            "p(<http://a.org/b>(http://a.org/b)，<http://c.org>(http://c.org)…)",
        ),
        ("«http://a.org/l’été–1»", "p(«<http://a.org/l’été–1>(http://a.org/l’été–1)»)"),
        ("(www.a.org) a.org", "p((<https://www.a.org>(www.a.org)) a.org)"),
        ("_http://a.org/b_", "p(emphasis(<http://a.org/b>(http://a.org/b)))"),
        ("**https://a.org/**", "p(strong(<https://a.org/>(https://a.org/)))"),
        ("a_b@a.org", "p(<mailto:a_b@a.org>(a_b@a.org))"),
        ("[the *plan*](https://a.org/b_(c))", "p(<https://a.org/b_(c)>(the emphasis(plan)))"),
        ("![cat](https://a.org/c.png)", "p(<https://a.org/c.png>(cat))"),
        ("[](https://a.org)", "p(<https://a.org>(https://a.org))"),
        ("[a.org](https://a.org/)", "p(<https://a.org/>(a.org))"),
        ("[https://a.org](https://b.org)", "p(https://a.org (<https://b.org>(https://b.org)))"),
        ("[v1.2.3 at 99.5%](https://a.org)", "p(<https://a.org>(v1.2.3 at 99.5%))"),
        ("[10.0.0.1](https://b.org)", "p(10.0.0.1 (<https://b.org>(https://b.org)))"),
        ("[a1.2a.org](https://b.org)", "p(a1.2a.org (<https://b.org>(https://b.org)))"),
        ("[see a。org](https://b.org)", "p(see a。org (<https://b.org>(https://b.org)))"),
    ]);
}

#[test]
fn deep_nesting_is_flattened() {
    check(&[(
        "> > > > > > > > a\n> > > > > > > > 7. b",
        "quote(quote(quote(quote(quote(quote(a\n7. b))))))",
    )]);
}

#[test]
fn the_tree_is_json() {
    assert_eq!(
        json!(parse("@ANA\n`a`\n- b\n```\nc\n```", find)),
        json!([
            { "type": "paragraph", "children": [
                { "type": "mention", "user": "ana", "text": "@ANA" }, { "type": "break" }, { "type": "code", "text": "a" },
            ] },
            { "type": "list", "start": null, "children": [{ "type": "item", "children": ["b"] }] },
            { "type": "block", "text": "c" },
        ])
    );
}

#[test]
fn the_examples_for_the_drafts_of_the_web_app_have_the_right_trees() {
    let examples: Vec<(String, serde_json::Value)> =
        serde_json::from_str(include_str!("../../../../testing/web/markup.json")).unwrap();
    for (text, tree) in examples {
        let find = |name: &str| Some(name.to_lowercase()).filter(|name| ["qa", "qa qu"].contains(&&**name));
        assert_eq!(json!(parse(&text, find)), tree, "{text}");
    }
}
