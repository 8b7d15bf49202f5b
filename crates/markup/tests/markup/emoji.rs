use papo_markup::{all_emoji, emoji};

#[test]
fn every_spelling_gives_the_fully_qualified_emoji() {
    for text in ["\u{2764}", "\u{2764}\u{fe0f}", ":heart:"] {
        assert_eq!(emoji(text), Some("\u{2764}\u{fe0f}"));
    }
    assert_eq!(emoji("👍\u{fe0f}"), Some("👍"));
    assert_eq!(emoji("👍🏽"), Some("👍🏽"));
    for text in ["", ":", "::", "heart", ":no_such:", "👍👍", "👍 ", "1"] {
        assert_eq!(emoji(text), None, "{text:?}");
    }
}

#[test]
fn all_that_is_listed_is_accepted() {
    for listed in all_emoji() {
        for text in listed.skin_tones.iter().chain([&listed.emoji]) {
            assert_eq!(emoji(text), Some(*text));
        }
        for shortcode in listed.shortcodes {
            assert_eq!(emoji(&format!(":{shortcode}:")), Some(listed.emoji));
        }
    }
    let thumb = all_emoji().find(|listed| listed.name == "thumbs up").expect("it is listed");
    assert_eq!((thumb.group, thumb.skin_tones), ("people", vec!["👍🏻", "👍🏼", "👍🏽", "👍🏾", "👍🏿"]));
}
