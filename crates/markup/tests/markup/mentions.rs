use std::cell::Cell;

use papo_markup::{MAX_MENTIONS, mentions};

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
        ("@anas @ana_b @ana.souza @ana-lu @ana@example.org @ ana @ana\u{301} ana", &[]),
    ];
    for (text, expected) in cases {
        assert_eq!(mentions(text, find), *expected, "{text:?}");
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
