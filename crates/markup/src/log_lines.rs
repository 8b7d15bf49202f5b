//! Recognizes the lines of logs, and those of stack traces that look like nothing else.
//!
//! People write times too, in agendas and in copied chats. So a time counts only with its seconds, and with a second sign of a program.

use crate::verbatim::{indentation, is_formatted, is_item};

const LEVELS: [&str; 12] = [
    "TRACE", "DEBUG", "INFO", "WARN", "WARNING", "ERROR", "FATAL", "SEVERE", "CRITICAL", "INF", "WRN", "ERR",
];
const METHODS: [&str; 6] = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"];
/// How lines of particular programs start.
const OPENINGS: [&str; 9] = [
    "[pod/",
    "npm ERR! ",
    "npm error ",
    "panic: ",
    "fatal error: ",
    "stack backtrace:",
    "note: run with `RUST_BACKTRACE",
    "During handling of the above exception",
    "The above exception was the direct cause",
];
/// The time and the level of an entry are among its first words.
const HEAD_WORDS: usize = 7;

/// Whether a log starts with the first of these lines. One entry alone is not enough, and one other line may part it from the next.
pub(crate) fn begins_log(lines: &[&str]) -> bool {
    let [first, second, ..] = lines else { return false };
    let has_details = !second.trim().is_empty()
        && (is_panic(first) || indentation(second) > 0 && !is_item(second.trim_start()));
    is_log(first) && (has_details || lines[1..].iter().take(2).any(|line| is_log(line)))
}

/// Whether a program has written this line.
pub(crate) fn is_log(line: &str) -> bool {
    let words: Vec<&str> = line.split([' ', '\t']).filter(|word| !word.is_empty()).take(HEAD_WORDS).collect();
    if words.is_empty() || is_formatted(line) || is_item(line.trim_start()) {
        return false;
    }
    OPENINGS.iter().any(|opening| line.starts_with(opening))
        || is_panic(line)
        || line.starts_with("{\"") && line.trim_end().ends_with('}')
        || line.contains("] \"") && line.contains(" HTTP/")
        || is_kernels(line)
        || starts_with_level(line)
        || has_known_form(&words)
        || has_timestamp(&words, line.contains('\t'))
}

/// The head of a trace of Rust or Go.
fn is_panic(line: &str) -> bool {
    line.starts_with("thread '") && line.contains(" panicked at ")
        || line.starts_with("goroutine ") && line.ends_with("]:")
}

/// `[   12.345678] usb 1-1: new device`
fn is_kernels(line: &str) -> bool {
    let uptime = line
        .strip_prefix('[')
        .and_then(|rest| rest.split_once(']'))
        .map_or("", |(uptime, _)| uptime.trim_start_matches(' '));
    uptime
        .split_once('.')
        .is_some_and(|(seconds, micros)| is_number(seconds) && is_number(micros) && micros.len() == 6)
}

fn starts_with_level(line: &str) -> bool {
    let rest = line.trim_start_matches([' ', '[']);
    rest.split_once([' ', '\t', ':', '[', ']']).is_some_and(|(word, _)| LEVELS.contains(&word))
}

/// A line with the prefix of Docker Compose, a line of logfmt, or a request with its status.
fn has_known_form(words: &[&str]) -> bool {
    match words {
        [service, "|", ..] => service.rsplit_once(['-', '_']).is_some_and(|(_, replica)| is_number(replica)),
        [method, path, status, ..] if METHODS.contains(method) => {
            path.starts_with('/') && is_number(status) && status.len() == 3
        }
        [first, ..] => {
            let least =
                if ["time=", "ts=", "level="].iter().any(|key| first.starts_with(key)) { 2 } else { 3 };
            is_pair(first) && words.iter().filter(|word| is_pair(word)).count() >= least
        }
        [] => false,
    }
}

fn has_timestamp(words: &[&str], has_tabs: bool) -> bool {
    let Some((at, fraction)) =
        words.iter().enumerate().find_map(|(at, word)| Some((at, fraction_of_time(word)?)))
    else {
        return false;
    };
    let (before, after) = (&words[..at], &words[at + 1..]);
    // In a sentence, ordinary words come before the time. In a log, only the short names of days and months do.
    let is_ordinary = |word: &&str| word.len() != 3 && word.bytes().all(|byte| byte.is_ascii_alphabetic());
    if before.iter().any(is_ordinary) && !before.contains(&"|") {
        return false;
    }
    if after.iter().any(|word| is_level(word)) {
        return true;
    }
    // The rows of a spreadsheet have tabs, and subtitles have an arrow.
    if has_tabs || after.is_empty() || after[0] == "-->" {
        return false;
    }
    let is_syslog = matches!((before, after), ([_, day], [_, tag, ..]) if is_number(day) && tag.ends_with(':') && !is_speaker(tag));
    let is_dated =
        at <= 1 && starts_with_year(words[0]) && !after.iter().take(2).any(|word| is_speaker(word));
    fraction >= 3 || is_syslog || is_dated
}

/// If a word has a time with seconds, returns how many digits their fraction has.
fn fraction_of_time(word: &str) -> Option<usize> {
    let is_time = |part: &[u8]| {
        part.iter()
            .zip(b"0:00:00")
            .all(|(byte, form)| if *form == b'0' { byte.is_ascii_digit() } else { byte == form })
    };
    let end = word.as_bytes().windows(7).position(is_time)? + 7;
    Some(
        word[end..]
            .strip_prefix(['.', ','])
            .map_or(0, |rest| rest.bytes().take_while(u8::is_ascii_digit).count()),
    )
}

/// `ERROR`, `app.ERROR:` or `[error]`, but not the word in a sentence.
fn is_level(word: &str) -> bool {
    let is_marked = word.starts_with('[') || word.ends_with(':');
    word.split(|c: char| !c.is_ascii_alphabetic()).any(|part| {
        LEVELS.iter().any(|level| *level == part || is_marked && level.eq_ignore_ascii_case(part))
    })
}

/// `Ana:` or `<ana>`, as in a copied chat.
fn is_speaker(word: &str) -> bool {
    word.starts_with('<')
        || word.starts_with(char::is_uppercase) && word.ends_with(':') && !word.contains('[')
}

fn starts_with_year(word: &str) -> bool {
    word.trim_start_matches('[')
        .split_once(['-', '/'])
        .is_some_and(|(year, _)| is_number(year) && year.len() == 4)
}

fn is_pair(word: &str) -> bool {
    word.split_once('=').is_some_and(|(key, _)| {
        !key.is_empty() && key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_.".contains(&byte))
    })
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}
