use proptest::prelude::*;

use super::*;

fn parse(name: &str) -> Result<Name, NameError> {
    super::parse(NameKind::Channel, name)
}

fn error(name: &str) -> NameError {
    match parse(name) {
        Err(error) => error,
        Ok(name) => panic!("{name:?} was allowed"),
    }
}

#[test]
fn ordinary_names_are_shown_as_they_were_typed() {
    for name in [
        "ana",
        "Ana Maria",
        "joão",
        "李雷",
        "user1",
        "u1",
        "geral",
        "C++ & Rust",
        "☕",
        "❤\u{fe0f}",
        "-",
        "a_b",
    ] {
        assert_eq!(parse(name).map(|name| name.display).as_deref(), Ok(name));
    }
}

#[test]
fn names_are_shown_in_composed_form() {
    let name = parse("joa\u{303}o").expect("a name");
    assert_eq!(name.display, "joão");
    assert_eq!(refer("joa\u{303}o"), Ok(name));
}

#[test]
fn names_that_look_alike_have_the_same_key() {
    let alike = [
        ("ana", "ANA"),
        ("joão", "JOÃO"),
        ("joão", "joa\u{303}o"),
        ("straße", "STRASSE"),
        ("ﬁm", "fim"),
        ("Ａna", "ana"),
        ("Σίσυφος", "ΣΊΣΥΦΟΣ"),
        ("❤\u{fe0f}", "❤"),
        ("x²", "X2"),
        ("ana\u{34f}", "ana"),
        ("İpek", "ipek"),
        ("IŞIK", "ışık"),
    ];
    for (one, other) in alike {
        assert_eq!(parse(one).map(|name| name.key), parse(other).map(|name| name.key), "{one} and {other}");
    }
}

#[test]
fn names_that_look_different_have_different_keys() {
    for (one, other) in [("joao", "joão"), ("ana", "anna"), ("a b", "ab"), ("a", "á")] {
        assert_ne!(key(one), key(other), "{one} and {other}");
    }
}

#[test]
fn empty_names_are_refused() {
    for name in ["", " ", "   ", "\n", "\u{a0}", "\u{3000}\t"] {
        assert_eq!(error(name), NameError::Empty, "{name:?}");
    }
    for name in ["\u{3164}", "\u{115f}\u{1160}", "\u{ffa0}", "\u{fe0f}"] {
        assert_eq!(error(name), NameError::Blank, "{name:?}");
    }
}

#[test]
fn a_name_has_at_most_64_visible_letters() {
    for letter in ["a", "ã", "a\u{303}", "กี่", "👩\u{200d}👦"] {
        assert!(parse(&letter.repeat(if letter.len() > 8 { 20 } else { 64 })).is_ok(), "{letter}");
        assert_eq!(error(&letter.repeat(65)), NameError::TooLong, "{letter}");
    }
    assert_eq!(error(&"a".repeat(10_000)), NameError::TooLong);
    let marks = format!("a{}", "\u{303}".repeat(400));
    assert_eq!(error(&marks), NameError::TooLong, "one letter, and a screen full of marks");
}

#[test]
fn joiners_are_allowed_where_needed_and_do_not_change_the_key() {
    let joined = [
        ("می\u{200c}خواهم", "میخواهم"),
        ("ന\u{d4d}\u{200d}", "ന\u{d4d}"),
        ("ශ\u{dca}\u{200d}රී", "ශ\u{dca}රී"),
        ("👩\u{200d}👩\u{200d}👧", "👩👩👧"),
        ("👩🏽\u{200d}🚀", "👩🏽🚀"),
    ];
    for (name, without) in joined {
        assert_eq!(parse(name).map(|name| name.key), Ok(key(without)), "{name}");
    }
    for name in ["a\u{200d}b", "a\u{200c}b", "ana\u{200d}", "\u{200c}ana", "1\u{200d}2", "ا\u{200c}ب"] {
        assert_eq!(error(name), NameError::Invisible, "{name:?}");
    }
}

#[test]
fn flags_of_regions_are_distinct_names() {
    let flag = |tags: &str| {
        let tags = tags.bytes().filter_map(|tag| char::from_u32(0xe0000 + u32::from(tag)));
        format!("🏴{}\u{e007f}", tags.collect::<String>())
    };
    let [scotland, wales] = ["gbsct", "gbwls"].map(|tags| parse(&flag(tags)).expect("a name"));
    assert_ne!(scotland.key, wales.key);
    assert_eq!(error(&format!("{}\u{e0061}", flag("gbsct"))), NameError::Invisible);
}

#[test]
fn only_single_spaces_can_separate_words() {
    for name in [" ana", "ana ", "\u{a0}ana", "ana\u{2003}"] {
        assert_eq!(error(name), NameError::Edge, "{name:?}");
    }
    for name in ["ana  maria", "ana\u{a0}maria", "ana\u{2009}maria", "ana\u{3000}maria"] {
        assert_eq!(error(name), NameError::Whitespace, "{name:?}");
    }
}

#[test]
fn control_characters_and_line_breaks_are_refused() {
    for name in
        ["a\0b", "a\nb", "ana\n", "\tana", "a\u{1b}[31mb", "a\u{7f}b", "a\u{85}b", "a\u{2028}b", "a\u{2029}b"]
    {
        assert_eq!(error(name), NameError::Control, "{name:?}");
    }
}

#[test]
fn invisible_characters_are_refused() {
    let invisible = [
        "ana\u{200b}",
        "\u{202e}ana",
        "a\u{feff}b",
        "a\u{ad}b",
        "a\u{e000}b",
        "a\u{fffe}b",
        "a\u{378}b",
        "a\u{2800}b",
        "a\u{e0041}b",
    ];
    for name in invisible {
        assert_eq!(error(name), NameError::Invisible, "{name:?}");
    }
}

#[test]
fn names_do_not_collide_with_topics() {
    for name in ["a:b", "user:", "user:ana", "tip:", "tip:geral", ":"] {
        assert_eq!(error(name), NameError::Colon, "{name:?}");
    }
    for name in ["servers", "Servers", "SERVERS", "ｓervers", "replication"] {
        assert_eq!(error(name), NameError::Reserved, "{name:?}");
        assert!(super::parse(NameKind::User, name).is_ok(), "what is said to people has a prefix");
    }
    for name in ["s", "ti", "re", "user", "tip", "serversx", "replicar"] {
        assert!(parse(name).is_ok(), "{name:?}");
    }
}

#[test]
fn each_refusal_has_its_own_text() {
    let all = [
        NameError::Empty,
        NameError::TooLong,
        NameError::Edge,
        NameError::Whitespace,
        NameError::Control,
        NameError::Invisible,
        NameError::Colon,
        NameError::Reserved,
        NameError::Blank,
    ];
    let mut sentences: Vec<String> = all.iter().map(|error| error.description(NameKind::Channel)).collect();
    assert!(sentences.iter().all(|sentence| sentence.starts_with("O nome do canal ")));
    sentences.sort();
    sentences.dedup();
    assert_eq!(sentences.len(), all.len());
}

proptest! {
    #[test]
    fn no_text_causes_a_panic(text in any::<String>()) {
        let _ = parse(&text);
        let _ = refer(&text);
    }

    #[test]
    fn a_displayed_name_is_valid_and_has_the_same_key(text in "\\PC{1,12}") {
        if let Ok(name) = parse(&text) {
            prop_assert_eq!(parse(&name.display), Ok(name.clone()));
            prop_assert_eq!(refer(&text), Ok(name.clone()));
            prop_assert_eq!(key(&name.key), name.key);
        }
    }

    #[test]
    fn the_ascii_fast_path_agrees_with_the_full_check(text in "[ -~]{1,20}") {
        let whole: String =
            text.nfd().default_case_fold().nfkc().default_case_fold().filter(|c| !is_ignorable(*c)).nfkc().collect();
        prop_assert_eq!(key(&text), whole);
    }
}

#[test]
fn the_short_way_to_a_key_gives_that_of_the_long_way() {
    let plain = || (' '..='\u{17f}').filter(|c| is_plain(*c));
    for name in plain().flat_map(|one| plain().map(move |other| String::from_iter([one, other]))) {
        assert_eq!(key(&name), fold(&name));
    }
}
