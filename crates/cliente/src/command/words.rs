//! Splits lines into words and names, which may contain spaces.

use papo_protocol::wire::names;

/// Whether a character separates words. Pasted text contains not only spaces, but also non-breaking and invisible ones.
/// No name contains any of them.
pub(crate) fn is_blank(c: char) -> bool {
    let unseen =
        matches!(c, '\u{180e}' | '\u{200b}' | '\u{2060}' | '\u{2800}' | '\u{3164}' | '\u{ffa0}' | '\u{feff}');
    unseen || c.is_whitespace()
}

/// Whether a character is invisible but does not separate words, such as the marks in text copied from a chat. Names
/// and texts may contain some.
pub(super) fn is_mark(c: char) -> bool {
    names::key(c.encode_utf8(&mut [0; 4])).is_empty()
}

/// Normalizes what keyboards and web pages change: capitals, full-width letters, other slashes, and long dashes.
pub(super) fn plain(word: &str) -> String {
    let plain = |c| match c {
        '\u{2044}' | '\u{2215}' | '\u{29f8}' => '/',
        '\u{2010}'..='\u{2015}' | '\u{2212}' => '-',
        c => c,
    };
    names::key(word).chars().map(plain).collect()
}

pub(super) fn begins_with_slash(word: &str) -> bool {
    plain(word).starts_with('/')
}

/// Splits off the first word.
pub(crate) fn split_word(line: &str) -> (&str, &str) {
    let (word, rest) = line.split_once(is_blank).unwrap_or((line, ""));
    (word, rest.trim_start_matches(is_blank))
}

/// Removes the escape sequences of a coloured log, which no servidor accepts.
pub(crate) fn without_colours(text: String) -> String {
    if text.contains('\x1b') { anstream::adapter::strip_str(&text).to_string() } else { text }
}

/// Splits off the first word, or the first quoted name, which may follow its sign. The rest begins after the following space.
pub(super) fn split_name(line: &str) -> (String, &str) {
    let (sign, quoted) = line.split_at(usize::from(line.starts_with(['@', '#'])));
    for quote in ['"', '\''] {
        if let Some((name, rest)) = quoted.strip_prefix(quote).and_then(|line| line.split_once(quote))
            && (rest.is_empty() || rest.starts_with(is_blank))
        {
            return (sign.to_owned() + &spaced(name), rest.trim_start_matches(is_blank));
        }
    }
    let (name, rest) = split_word(line);
    (name.to_owned(), rest)
}

/// Splits a line into names. Outside quotes, commas separate them too, and an `@` before one is ignored.
pub(super) fn split_names(mut line: &str) -> Vec<String> {
    let mut names = Vec::new();
    while !line.is_empty() {
        let (name, rest) = split_name(line);
        if line.starts_with(['"', '\'']) {
            names.push(name);
        } else {
            let bare = name.split(',').map(|name| name.trim_start_matches('@'));
            names.extend(bare.filter(|name| !name.is_empty()).map(str::to_owned));
        }
        line = rest;
    }
    names
}

/// Parses the whole line as one name, with or without quotes.
pub(super) fn unquote(line: &str) -> String {
    match split_name(line) {
        (name, "") => name,
        _ => spaced(line),
    }
}

/// Reduces gaps to single spaces, as in names.
fn spaced(name: &str) -> String {
    name.split(is_blank).filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Quotes a name, if that is necessary for it to be followed by other arguments.
pub(crate) fn quoted(name: &str) -> String {
    if !name.contains(' ') && !name.starts_with(['"', '\'']) {
        return name.to_owned();
    }
    let quote = if name.contains('"') { '\'' } else { '"' };
    format!("{quote}{name}{quote}")
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_coloured_log_keeps_its_words_and_lines() {
        let log = "\x1b[0m\x1b[1;38;5;9merro\x1b[0m: ação\n\t\x1b[2K\x1b]8;;file:///a\x1b\\main.rs:100:5\x1b]8;;\x07";
        assert_eq!(without_colours(log.to_owned()), "erro: ação\n\tmain.rs:100:5");
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(256))]

        #[test]
        fn no_escape_sequence_is_left(text in "(\x1b|\x1b\\[|\x1b\\]|[0-9;m\x07é\u{9c}👍]|.){0,16}") {
            let plain = without_colours(text);
            prop_assert!(!plain.contains('\x1b') && std::str::from_utf8(plain.as_bytes()).is_ok());
        }
    }

    #[test]
    fn quoted_names_can_be_parsed() {
        for name in ["ana", "ana maria", "d'artagnan", "\"ana\"", "a \"b\" c", "o'neil silva"] {
            assert_eq!(split_name(&format!("{} oi", quoted(name))), (name.to_owned(), "oi"));
        }
    }

    #[test]
    fn an_apostrophe_is_not_always_a_quote() {
        assert_eq!(split_name("'t hooft"), ("'t".to_owned(), "hooft"));
        assert_eq!(unquote("bate papo"), "bate papo");
    }

    #[test]
    fn all_kinds_of_blanks_separate_words() {
        for gap in [" ", "  ", "\t", "\u{a0}", "\u{202f}", "\u{3000}", "\u{200b}", "\u{2800}", " \u{feff}"] {
            assert_eq!(split_word(&format!("msg{gap}ana")), ("msg", "ana"), "{gap:?}");
            assert_eq!(unquote(&format!("ana{gap}maria")), "ana maria", "{gap:?}");
        }
    }
}
