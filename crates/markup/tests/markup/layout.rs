use papo_markup::{Node, all_mentions, parse};
use serde_json::json;

use crate::find;
use crate::tree::check;

#[test]
fn a_table_loses_no_cell() {
    check(&[
        (
            "so:\n|a|b|\n|-|-|\n|**c**||e|\n|f\nthanks",
            "p(so:)table(p(cell(a) | cell(b))p(cell(strong(c)) | cell() | cell(e))p(cell(f)))p(thanks)",
        ),
        ("a | b\r\n- | -\r\n`c|d` | e\\|f", "table(p(cell(a) | cell(b))p(cell(code(c|d)) | cell(e|f)))"),
        (
            "|#|> 5_|\n|-|-|\n|@ana|http://a.org|",
            "table(p(cell(#) | cell(> 5_))p(cell(mention()) | cell(<http://a.org>(http://a.org))))",
        ),
        (
            "\ta\tb\n*c*\t\t1\nok?",
            "table(p(cell() | cell(a) | cell(b))p(cell(*c*) | cell() | cell(1)))p(ok?)",
        ),
        ("a\t[b](http://a.org)\nc\td", "table(p(cell(a) | cell(<http://a.org>(b)))p(cell(c) | cell(d)))"),
        ("```\na|b\n-|-\nc\td\ne\tf\n```", "block(a|b\n-|-\nc\td\ne\tf)"),
    ]);
    assert_eq!(json!(parse("a|b|c\n:-|:-:|-:", find))[0]["align"], json!(["start", "center", "end"]));
    assert!(matches!(parse(&format!("a|b\n-|-\n{}", "|".repeat(8000)), find)[..], [Node::Verbatim { .. }]));
}

#[test]
fn code_without_backticks_is_verbatim_and_the_remarks_around_it_are_not() {
    for code in [
        "# not in production\ndebug: true\nhosts:\n  - alpha\n  - beta",
        "kind: Pod\nspec:\n  containers:\n  - name: web\n\n    image: web\n---\nkind: Service",
        "- name: install\n  apt: nginx",
        "port: 80\nhosts:\n- a\n- b",
        "#!/bin/sh\nfind . -name core -delete\n\n# Done\nexit 0",
        "@@ -1,3 +1,3 @@\n # Shop\n\n- old\n+ new",
        "#!/bin/sh\n\n# Clean up\nrm *old* `pwd`/x\n\nfor f in *; do\n  echo $f\ndone",
        "# Install\nnpm ci\n# Run\nnpm start",
        "--- a/x\t2024\n+++ b/x\t2025\n@@ -1,2 +1 @@\n- a\n \n-\tb\n+ **c**",
        "Traceback (most recent call last):\n  File \"a.py\", line 1, in __init__\n    f(*a, **b)\nKeyError: 'a'",
        "java.io.IOException: closed\n\tat a.B.c(B.java:1)\n\tat a.B.d(B.java:2)",
        "a.rb:1:in `b'\na.rb:2:in `c'",
        "def f(a):\n    # why\n    b = a\n\n    return b",
        "{\n  \"a\": \"*b*\"\n}",
        "NAME    READY\nweb-0   1/1",
        " id | name\n----+------\n  1 | _a_\n(1 row)",
        "SELECT *\nFROM t\nWHERE a IS NULL",
        "$ ls *a*\nbar",
    ] {
        check(&[(code, &format!("verbatim(p({code}))"))]);
        for gap in ["\n", "\n\n"] {
            let text = ["@ana look at *this*:", code, "Any idea?"].join(gap);
            check(&[(
                &text,
                &format!("p(mention() look at emphasis(this):)verbatim(p({code}))p(Any idea?)"),
            )]);
        }
    }
    assert_eq!(all_mentions("a {\n  @Override // @ana\n}", find), (vec!["ana".to_owned()], Vec::new()));
}

#[test]
fn ordinary_writing_is_neither_verbatim_nor_a_table() {
    for text in [
        "todo:\n- milk\n- bread",
        "yesterday:\n  - reviews\ntoday:\n  - tests",
        "# Plan\nWe ship on Monday.\n## Risks\nOwner: Ana",
        "- a\n- b\neta: monday",
        "Backend:\n  Ana: fixed `x`",
        "Done.  Next one.\nFine.  Thanks.",
        "Options (pick one):\n  - a\n  - b",
        "1.\tfirst\n2.\tsecond",
        "-   first\n-   second",
        "**Host:**  a\n**Zone:**  b",
        "$ 5 each\nor less",
        "ls | wc\ncat | sort",
        "# Notes\ndocker is *down* again\n- fix it",
        "1. Install:\n   npm install `foo`\n2. Run it",
        "sorry :(\n I *forgot*",
        "a.\tfirst\nb.\tsecond",
        "- a\n\t- b\tc\n- d\te",
        "all:\n\tone\n\ttwo",
    ] {
        let tree = parse(text, find);
        assert!(
            !tree.iter().any(|node| matches!(node, Node::Verbatim { .. } | Node::Table { .. })),
            "{tree:?}"
        );
    }
}

#[test]
fn pasted_lines_change_nothing_about_who_is_called() {
    let called = |text| all_mentions(text, |name| ["all", "ana"].into_iter().find(|known| *known == name)).0;
    for (text, expected) in [
        ("$ ls\nfoo\nnote: never type `@all`, @ana", &["ana"][..]),
        ("Name:\tAna\nRole:\t`@all`", &[]),
        (" > a  b @all\n > c  d", &[]),
        ("def f():\n    x = 1\n\n    notify @all", &[]),
        ("@all it is down (again)\n\tat a.B.c(B.java:1)", &["all"]),
        ("1. Deploy\n   - run:\n     npm install\n     - **then** ask @ana", &["ana"]),
        ("- a\n  | a | b |\n  |-|-|\n  | 1 | 2 |\n    - sub @ana", &["ana"]),
    ] {
        assert_eq!(called(text), expected, "{text}");
    }
}

#[test]
fn a_list_stays_one_beside_a_diff_or_settings() {
    for text in ["- one\n- two\n\n+cc @ana", "- one\n```diff\n+x\n```", "status: done\ntodo:\n- [ ] fix"] {
        assert!(parse(text, find).iter().any(|node| matches!(node, Node::List { .. })), "{text}");
    }
}
