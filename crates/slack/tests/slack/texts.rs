use papo_markup::{Node, OMISSION};
use papo_protocol::wire::limits::MESSAGE_BYTES;
use serde_json::json;

use crate::{links, nodes, read, shown};

fn convert(text: &str) -> String {
    read(&json!({ "text": text })).text
}

#[track_caller]
fn check(cases: &[(&str, &str)]) {
    let found = cases.iter().map(|(text, expected)| (text, convert(text), expected));
    let wrong: Vec<_> = found.filter(|(_, found, expected)| found != **expected).collect();
    assert!(wrong.is_empty(), "text, found, expected: {wrong:#?}");
}

#[test]
fn emphasis_and_quotes_are_converted() {
    check(&[
        ("*bold* _italic_ ~gone~ (*two words*).", "**bold** _italic_ ~~gone~~ (**two words**)."),
        ("*_both_* _*both*_ *`code`*", "**_both_** _**both**_ **`code`**"),
        ("*Alert:* down, *done.*", "**Alert:** down, **done.**"),
        ("(_in 'a' or 'b'_): *say \"c\"*, please", "(_in 'a' or 'b'_): **say \"c\"**, please"),
        ("Thanks\n>>>*well*\ndone", "Thanks\n> **well**\n> done"),
        (">>> a = 1\n>>> a", ">>> a = 1\n>>> a"),
        (">>>>>>> main\nb", ">>>>>>> main\nb"),
        ("&gt;*said* so\n>5 errors", "> **said** so\n>5 errors"),
        ("a\n\n    *b:* c\n\n    at main()", "a\n\n  **b:** c\n\n    at main()"),
        ("**already** *bold* <!here>", "**already** **bold** @here"),
    ]);
}

#[test]
fn angle_brackets_become_links_and_mentions() {
    check(&[
        ("<https://a.org/?a=1&amp;b=2|A &amp; B>", "[A & B](https://a.org/?a=1&b=2)"),
        ("see <https://a.org/x_y>.", "see https://a.org/x_y."),
        ("*<https://a.org|a>* <https://a.org|*b*|c>", "**[a](https://a.org)** [*b*|c](https://a.org)"),
        ("<https://a.org|*View* `1a`>", "[**View** `1a`](https://a.org)"),
        ("<mailto:ana@a.org|Ana>", "[Ana](mailto:ana@a.org)"),
        ("<ssh://db|the host> <javascript:x()|y>", "the host (ssh://db) <javascript:x()|y>"),
        ("<!channel> <!here|here> <!everyone>", "@channel @here @everyone"),
        ("<@ana> <@U1|bia> <#C1|ops> <!subteam^S1|@dba>", "@ana @bia #ops @dba"),
        ("&lt;!channel&gt; &amp;lt; &copy;", "<!channel> &lt; &copy;"),
    ]);
}

#[test]
fn code_keeps_its_content_and_gets_its_own_lines() {
    check(&[
        ("`*a* <!here> &lt;b&gt;`", "`*a* <!here> <b>`"),
        ("`<@ana>` `<#C1|ops> <!subteam^S1|@dba>`", "`@ana` `#ops @dba`"),
        ("```\n<@ana> <#if a> <@b/> &lt;@c&gt;\n```", "```\n@ana <#if a> <@b/> <@c>\n```"),
        ("Log: ```error\n*b*``` *done*", "Log: \n```\nerror\n*b*\n```\n**done**"),
        ("```make *all*```", "```\nmake *all*\n```"),
        ("run ```make``` now", "run ```make``` now"),
        ("```\nnever closed", "```\nnever closed\n```"),
        ("1. a\n   ```sh\n   b\n   ```\n2. c", "1. a\n```sh\nb\n```\n2. c"),
    ]);
}

#[test]
fn labels_paths_and_markdown_are_unchanged() {
    let texts = [
        "node_cpu_seconds_total{job=~\"api.*\", mode!~\"idle\"} > 0.9",
        "rm /var/log/*.log /tmp/*/* and src/**/*.rs",
        "__name__ _private 2*3*4 2 * 3 * 4 */5 * * * *",
        "~/a ~/b in ~5 min or ~10 min",
        r"C:\Users\x\*.txt <none> <nil> <b>a</b> 1 < 2 > 0 <!-- x -->",
        "https://a.org/_b_/*c*/~d~?e=1&f=2",
        "# Title\n\n**bold** *italic* ~~gone~~ [a](https://a.org/b_(c)) <x>\n\n- one\n    - *two*\n\n> quote",
        "**bold\nover lines** and **a *b***",
        "```rust\nlet a = *b * *c;\n```\n\n````\n```\n````",
        "| a | b |\n|---|---|\n| 1 | 2 |",
    ];
    check(&texts.map(|text| (text, text)));
}

#[test]
fn wildcards_that_would_pair_up_stay_visible() {
    for text in [
        "a=\"*\", b=\"*\"",
        "http_*_total / grpc_*_total",
        "{a=~\"x.*\", b=~\"y.*\"}",
        "count(*) + sum(*)",
        "*one\ntwo*",
    ] {
        assert_eq!(shown(&convert(text)), text.split_whitespace().collect::<String>());
    }
}

#[test]
fn without_mrkdwn_marks_are_text() {
    let message = read(&json!({ "mrkdwn": false, "text": "# *a* _b_ `c` &amp; <!here> <https://a.org|d>" }));
    assert_eq!(shown(&message.text), "#*a*_b_`c`&<!here>d");
    assert_eq!(links(&message.text), ["https://a.org"]);
}

#[test]
fn control_characters_and_colour_codes_are_dropped() {
    check(&[
        ("\u{1b}[1;31mFAIL\u{1b}[0m\u{1b}(B\0\u{7}\u{9b}\ta\r\nb\rc\u{2028}d", "FAIL\ta\nb\nc\nd"),
        ("\u{1b}]8;;https://a.org\u{1b}\\name\u{1b}]8;;\u{7}!", "name!"),
    ]);
}

#[test]
fn a_long_text_is_shortened_visibly() {
    let exact = "x".repeat(MESSAGE_BYTES);
    assert_eq!(convert(&exact), exact);
    for lines in [1000, 50_000] {
        let text = convert(&format!("*Log*\n```\n{}```\nend", "línea *1*\n".repeat(lines)));
        assert!((MESSAGE_BYTES - 1024..=MESSAGE_BYTES).contains(&text.len()));
        assert!(text.contains(&format!("línea *1*\n```\n\n{OMISSION}\n\n```\nlínea *1*\n")), "{text}");
        assert!(text.starts_with("**Log**") && text.ends_with("end"), "{text}");
        assert!(nodes(&text).contains(&Node::Text(OMISSION.to_owned())));
    }
}
