//! Gives what [`write`](mod@write) gives, without parsing texts that have no marks. An export has millions of those.

use papo_markup::write;

const MARKS: [char; 4] = ['*', '_', '~', '`'];

pub(crate) fn protect(text: &str) -> String {
    if text.contains(MARKS) { write::protect(text) } else { text.to_owned() }
}

pub(crate) fn plain(text: &str) -> String {
    if text.bytes().any(|it| matches!(it, b'*' | b'_' | b'~' | b'`' | b'#' | b'>' | b']')) {
        write::plain(text)
    } else {
        text.to_owned()
    }
}

pub(crate) fn emphasis(mark: &str, line: &str) -> String {
    let link = line.strip_prefix('[').and_then(|it| it.strip_suffix(')')?.split_once("](https://"));
    let is_address =
        |text: &str| text.bytes().all(|it| it.is_ascii_alphanumeric() || b"/.-_?=&%#".contains(&it));
    let is_link = |(label, address): (&str, &str)| {
        is_words(label) && address.starts_with(char::is_alphanumeric) && is_address(address)
    };
    if is_words(line) || link.is_some_and(is_link) {
        format!("{mark}{line}{mark}")
    } else {
        write::emphasis(mark, line)
    }
}

fn is_words(text: &str) -> bool {
    text.starts_with(char::is_alphabetic)
        && !text.ends_with([' ', '\''])
        && text.chars().all(|c| c.is_alphanumeric() || " ,:-'\"!?".contains(c))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..papo_fuzz::cases(1000) })]

        #[test]
        fn no_shortcut_changes_the_result(
            words in "[aé田1][a1 ,:'\"!?-]{0,4}[ -~]?",
            address in "[a/][a/._?=&%#-]{0,5}",
            mark in r"\*\*|_|~~",
        ) {
            for text in [format!("[{words}](https://{address})"), words] {
                prop_assert_eq!(emphasis(&mark, &text), write::emphasis(&mark, &text));
                prop_assert_eq!((plain(&text), protect(&text)), (write::plain(&text), write::protect(&text)));
            }
        }
    }
}
