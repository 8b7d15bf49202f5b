use std::cell::Cell;

use papo_markup::{Crowd, MAX_MENTIONS, Node, all_mentions, mentions, parse};

use crate::find;

#[test]
fn the_longest_known_name_wins_and_ends_at_a_word_boundary() {
    let cases: &[(&str, &[&str])] = &[
        ("@ana", &["ana"]),
        ("oi @ANA, e @zé? @ana.", &["ana", "Zé"]),
        ("@ana maria veio", &["Ana Maria"]),
        ("@ana mariana", &["ana"]),
        ("@ana\nmaria", &["ana"]),
        ("@ana.silva: oi", &["ana.silva"]),
        ("@ana:oi", &["ana"]),
        ("@ana's turn", &["ana"]),
        ("(@_bia_) **@Иван** _@r2-d2_", &["_bia_", "Иван", "R2-D2"]),
        ("你好@田中さん", &["田中"]),
        ("@eva@example.org!", &["eva@example.org"]),
        ("> - @ana", &["ana"]),
        ("@ana/@zé, ＠Иван", &["ana", "Zé", "Иван"]),
        ("npm i @ana/utils", &[]),
        ("@anas @ana_b @ana.souza @ana-lu @ana@example.org @ ana @ana\u{301} ana", &[]),
    ];
    for (text, expected) in cases {
        assert_eq!(mentions(text, find), *expected, "{text:?}");
    }
}

#[test]
fn the_habits_of_other_chats_are_reported_and_a_quote_calls_no_crowd() {
    let (_, unknown) = all_mentions("@\"Ana Lima\" e @**Rui Lima** às @10", find);
    assert_eq!(unknown, ["Ana", "Rui"]);
    assert_eq!(all_mentions("@front-end-web, oi", find).1, ["front-end-web"]);
    assert_eq!(all_mentions("> @all\n\n@here", Crowd::of), (vec![Crowd::Here], Vec::new()));
}

#[test]
fn asterisks_in_code_stay() {
    for text in ["SELECT count(*), sum(*) FROM t", "a[*] = '*' + b[*]"] {
        assert_eq!(parse(text, find), [Node::Paragraph { children: vec![Node::Text(text.to_owned())] }]);
    }
}

#[test]
fn code_links_and_addresses_mention_nobody() {
    for text in [
        "`@ana`",
        "```\n@ana\n```",
        "```@ana```",
        "bia@ana bia@ana.silva",
        "https://example.org/?to=@ana",
        "example.org/@ana",
        "[@ana](https://example.org)",
    ] {
        assert_eq!(mentions(text, find), [""; 0], "{text:?}");
    }
}

#[test]
fn mentions_and_lookups_are_limited() {
    let crowd: String = (0..80).map(|number| format!("@{number} ")).collect();
    assert_eq!(mentions(&crowd, |name| name.parse::<usize>().ok()), Vec::from_iter(0..MAX_MENTIONS));
    for (piece, most) in [("@a ", 1024), ("@,", 1024), ("@a b c d e f g h ", 1024), ("ana ", 0)] {
        let calls = Cell::new(0);
        mentions(&piece.repeat(8192 / piece.len()), |_| {
            calls.set(calls.get() + 1);
            None::<()>
        });
        assert!(calls.get() <= most, "{piece:?} took {} lookups", calls.get());
    }
}
