use papo_markup::{OMISSION, shorten, write};

#[test]
fn plain_text_becomes_code_only_where_it_would_change() {
    for (text, expected) in [
        ("rm *.log _private 2 * 3", "rm *.log _private 2 * 3"),
        ("a *b* snake_case", "a `*b*` snake_case"),
        ("$ ls *b*\nabc", "$ ls *b*\nabc"),
        ("a ~b~", "a `~b~`"),
        ("run `ls` now", "run `` `ls` `` now"),
        ("[a](https://a.org)", "`[a](https://a.org)`"),
        ("# one\n> two\n#three", "#\u{a0}one\n>\u{a0}two\n#three"),
    ] {
        assert_eq!(write::plain(text), expected);
    }
}

#[test]
fn a_link_survives_its_label_and_its_address() {
    for (label, address, expected) in [
        ("[a] b", "https://a.org/x_(y)", Some("[[a] b](https://a.org/x_(y))")),
        ("a] b", "https://a.org/x y)", Some("[a) b](https://a.org/x%20y%29)")),
        ("Down (node db.example)", "https://a.org", Some("[Down](https://a.org) (node db.example)")),
        ("b.org is down", "https://a.org", Some("[b.org is down](https://a.org)")),
        ("**see b.org**", "https://a.org", Some("[**see b.org**](https://a.org)")),
        ("a", "javascript:alert(1)", None),
        ("a", "/relative", None),
    ] {
        assert_eq!(write::link(label, address).as_deref(), expected);
    }
    assert_eq!(write::address("(", "https://a.org/x", ").").as_deref(), Some("https://a.org/x"));
    assert_eq!(write::address("", "https://a.org/x", "y").as_deref(), Some("[](https://a.org/x)"));
}

#[test]
fn shortening_closes_what_is_open_and_keeps_links_whole() {
    let words = "é word ".repeat(500);
    let address = format!("https://a.org/{}", "x".repeat(2000));
    for (text, ending) in [
        (format!("```\n{}```", "a line\n".repeat(500)), "a line\n```"),
        (format!("**`{}`**", "x".repeat(3000)), "x`**"),
        (format!("~~{}~~", words.trim_end()), "~~"),
        (format!("see [the graph]({address})"), "see"),
        (format!("see {address}"), "see"),
        ("é".repeat(3000), "é"),
    ] {
        let short = shorten(&text, 2000);
        assert!(short.len() <= 2000 && short.ends_with(&format!("{ending}\n\n{OMISSION}")), "{short}");
    }
    assert_eq!(shorten(&words, words.len()), words);
}
