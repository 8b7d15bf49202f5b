//! Reads paths as people type them, and as terminals paste a dragged file: in quotes, with backslashes, or as a `file://` address.

use std::ffi::OsString;
use std::fs;
use std::os::unix::ffi::OsStringExt;
use std::path::{Path, PathBuf};

use percent_encoding::percent_decode_str;

use crate::language::say;

/// The word between files and a text.
const SEPARATOR: &str = "--";
/// No system has longer paths.
const PATH_BYTES: usize = 4096;

/// Only ASCII separates paths: the names of macOS's screenshots contain another space, which its terminal does not escape.
const fn is_gap(c: char) -> bool {
    c.is_ascii_whitespace()
}

/// Splits off the first word as a shell does, except that an apostrophe inside a bare word, as in `it's.png`, is no quote.
fn split_word(line: &str) -> (String, &str) {
    let has_quotes = line.strip_prefix("~/").unwrap_or(line).starts_with(['"', '\'']);
    let (mut word, mut quote) = (String::new(), None);
    let mut chars = line.chars();
    while let Some(c) = chars.next() {
        match (quote, c) {
            (Some(open), c) if c == open => quote = None,
            (None, '"' | '\'') if has_quotes => quote = Some(c),
            (None, c) if is_gap(c) => break,
            (None, '\\') => word.extend(chars.next()),
            (Some('"'), '\\') if chars.as_str().starts_with(['"', '\\', '$', '`']) => {
                word.extend(chars.next());
            }
            (_, c) => word.push(c),
        }
    }
    (word, chars.as_str().trim_start_matches(is_gap))
}

fn expand(word: &str, home: Option<&Path>) -> PathBuf {
    if let Some(address) = word.strip_prefix("file://") {
        let path = percent_decode_str(address.strip_prefix("localhost").unwrap_or(address));
        return OsString::from_vec(path.collect()).into();
    }
    match (Path::new(word).strip_prefix("~"), home) {
        (Ok(rest), Some(home)) => home.join(rest),
        _ => word.into(),
    }
}

/// Reads the whole text as one path, whose spaces need no quotes.
pub(crate) fn one(text: &str, home: Option<&Path>) -> PathBuf {
    match split_word(text) {
        (word, "") => expand(&word, home),
        _ => expand(text, home),
    }
}

/// Splits a line into files, and the text that follows them.
///
/// In `error.png config.yaml is broken`, nobody can tell whether the second file is meant to be sent. So a text follows several
/// files only after `--`.
pub(crate) fn files_and_text<'a>(
    line: &'a str,
    home: Option<&Path>,
) -> Result<(Vec<PathBuf>, &'a str), String> {
    let (first, mut rest) = first_file(line, home);
    let (mut files, mut further) = (vec![first], None);
    while !rest.is_empty() {
        let (word, after) = split_word(rest);
        if word == SEPARATOR {
            return Ok((files, after));
        }
        let path = expand(&word, home);
        let is_path = ["/", "./", "../", "~/", "file://"].iter().any(|start| word.starts_with(start));
        if is_path || word.contains(['.', '/']) && path.is_file() {
            files.push(path);
            (further, rest) = (Some(word), after);
        } else if let Some(word) = further {
            return Err(say!(
                "Nada foi enviado: {word} é mais um arquivo, ou parte do texto? Ponha -- antes do texto.",
                "Nothing was sent: is {word} another file, or part of the text? Put -- before the text."
            ));
        } else {
            break;
        }
    }
    Ok((files, rest))
}

/// The first word or, if that names no file, the first words that together do.
fn first_file<'a>(line: &'a str, home: Option<&Path>) -> (PathBuf, &'a str) {
    let (word, rest) = split_word(line);
    let path = expand(&word, home);
    if path.is_file() {
        return (path, rest);
    }
    let ends = line.match_indices(is_gap).map(|(at, _)| at).chain([line.len()]);
    let mut unquoted = (ends.take_while(|end| *end <= PATH_BYTES))
        .map(|end| (expand(&line[..end], home), line[end..].trim_start_matches(is_gap)));
    unquoted.find(|(path, _)| path.is_file()).unwrap_or((path, rest))
}

/// Completes the last word of `line` to a path. Returns where that word begins, and the candidates.
pub(crate) fn complete(line: &str, home: Option<&Path>) -> (usize, Vec<String>) {
    let mut last = line;
    let word = loop {
        match split_word(last) {
            // A gap that belongs to the word is escaped or quoted. Any other one ends it.
            (word, "") if last.ends_with(is_gap) && !word.ends_with(is_gap) => last = "",
            (word, "") => break word,
            (_, rest) => last = rest,
        }
    };
    let (folder, begun) = word.split_at(word.rfind('/').map_or(0, |slash| slash + 1));
    let entries = fs::read_dir(Path::new(".").join(expand(folder, home))).into_iter().flatten().flatten();
    let mut fits: Vec<_> = entries
        .filter_map(|entry| {
            let name = entry.file_name().into_string().ok()?;
            let is_hidden = name.starts_with('.') && begun.is_empty();
            let fits = name.starts_with(begun) && !is_hidden && !name.contains(char::is_control);
            fits.then(|| escaped(&format!("{folder}{name}")) + if entry.path().is_dir() { "/" } else { " " })
        })
        .collect();
    fits.sort_unstable();
    (line.len() - last.len(), fits)
}

fn escaped(path: &str) -> String {
    let is_special = |c| is_gap(c) || matches!(c, '"' | '\'' | '\\' | '#' | '@' | '^');
    path.chars().flat_map(|c| is_special(c).then_some('\\').into_iter().chain([c])).collect()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// A home folder with these files.
    fn home(names: &[&str]) -> tempfile::TempDir {
        let home = tempfile::tempdir().expect("a directory");
        names.iter().for_each(|name| fs::write(home.path().join(name), "").expect("it is written"));
        home
    }

    #[test]
    fn a_path_is_read_as_each_terminal_pastes_it() {
        for (typed, path) in [
            (r"/tmp/my\ photo\ \(1\).png", "/tmp/my photo (1).png"),
            (r"'/tmp/it'\''s mine.png'", "/tmp/it's mine.png"),
            (r#""/tmp/a \"b\" c\d.png""#, r#"/tmp/a "b" c\d.png"#),
            ("file:///tmp/a%20%C3%A7.png", "/tmp/a ç.png"),
            ("/tmp/9.41\u{202f}AM.png", "/tmp/9.41\u{202f}AM.png"),
            ("it's.png", "it's.png"),
            ("\"~/my photo.png\"", "/home/ana/my photo.png"),
            ("~/'my photo.png'", "/home/ana/my photo.png"),
            ("~notes", "~notes"),
        ] {
            let (home, line) = (Some(Path::new("/home/ana")), format!("{typed} that's  \"it\""));
            assert_eq!(one(typed, home), Path::new(path), "{typed}");
            assert_eq!(files_and_text(&line, home), Ok((vec![path.into()], "that's  \"it\"")), "{typed}");
        }
    }

    #[test]
    fn spaces_need_no_quotes_if_the_file_exists() {
        let home = home(&["my photo.png"]);
        let read = files_and_text("~/my photo.png look", Some(home.path()));
        assert_eq!(read, Ok((vec![home.path().join("my photo.png")], "look")));
    }

    #[test]
    fn a_file_that_the_text_begins_with_is_never_sent_unasked() {
        let read = |line| files_and_text(line, None).map(|(files, text)| (files.len(), text));
        // Tests run in the folder of their crate.
        assert_eq!(read("a.png Cargo.toml '/tmp/b c'"), Ok((3, "")));
        assert_eq!(read("a.png Cargo.toml -- both"), Ok((2, "both")));
        assert_eq!(read("a.png -- Cargo.toml is broken"), Ok((1, "Cargo.toml is broken")));
        assert_eq!(read("a.png v1.2 is out -- at last"), Ok((1, "v1.2 is out -- at last")));
        assert!(read("a.png Cargo.toml is broken").is_err_and(|text| text.contains("Cargo.toml")));
    }

    #[test]
    fn paths_are_completed_with_their_spaces_escaped() {
        let home = home(&["my photo.png", ".hidden"]);
        fs::create_dir(home.path().join("music")).expect("it is created");
        let complete = |line| complete(line, Some(home.path()));
        assert_eq!(complete("@bia ~/"), (5, vec!["~/music/".to_owned(), r"~/my\ photo.png ".to_owned()]));
        for begun in [r"~/my\ ", "'~/my p"] {
            assert_eq!(complete(begun), (0, vec![r"~/my\ photo.png ".to_owned()]), "{begun}");
        }
        assert_eq!(complete("~/music ").0, 8);
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(256))]

        #[test]
        fn any_line_is_read_and_an_escaped_path_stays_the_same(line in "(~/|file://|--|%ff|[ \n'\"\\\\é#]|.){1,12}") {
            let typed = escaped(&line);
            prop_assert_eq!(split_word(&typed), (line.clone(), ""));
            prop_assert!(line.is_char_boundary(complete(&line, None).0));
            if let Ok((files, text)) = files_and_text(&line, None) {
                prop_assert!(!files.is_empty() && line.ends_with(text));
            }
        }
    }
}
