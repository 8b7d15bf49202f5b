//! Times that each reader sees in their own zone and language.
//!
//! One is written as `<2020-06-15 12:00:00 UTC {date_num} at {time}>`, so a program that shows the text as it is still tells the time.
//! The tokens of the format are Slack's.

use std::ops::Range;

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::Offset;

use crate::Node;

const MOMENT: &str = "%Y-%m-%d %H:%M:%S UTC";
/// The seconds of the years that have four digits.
const SECONDS: Range<i64> = -30_610_224_000..253_402_300_800;

/// How a token is shown where the reader's zone and language are unknown.
fn pattern(token: &str) -> Option<&'static str> {
    match token {
        "date" | "date_num" | "date_slash" | "date_short" | "date_long" | "date_long_full" => {
            Some("%Y-%m-%d")
        }
        "date_pretty" | "date_short_pretty" | "date_long_pretty" | "day_divider_pretty" => Some("%Y-%m-%d"),
        "time" => Some("%H:%M"),
        "time_secs" => Some("%H:%M:%S"),
        "ago" => Some("%Y-%m-%d %H:%M"),
        _ => None,
    }
}

/// Returns a format with times in the place of its tokens, or `None` if it has no token or an unknown one, or the year has not four digits.
pub fn write(seconds: i64, format: &str) -> Option<String> {
    let moment =
        Timestamp::from_second(seconds).ok().filter(|_| SECONDS.contains(&seconds))?.strftime(MOMENT);
    let mut markdown = String::new();
    let mut rest = format;
    while let Some((words, after)) = rest.split_once('{') {
        let (token, after) = after.split_once('}').filter(|(token, _)| pattern(token).is_some())?;
        // Words that cannot be Markdown or a link join two tokens, which then name their zone only once.
        if !markdown.is_empty() && words.chars().all(|c| c.is_alphanumeric() || " ,-/()".contains(c)) {
            markdown.pop();
            markdown.push_str(words);
        } else {
            markdown.extend([words, "<", &moment.to_string(), " "]);
        }
        markdown.extend(["{", token, "}>"]);
        rest = after;
    }
    (!markdown.is_empty()).then(|| markdown + rest)
}

/// Replaces the times in a text by their words in UTC.
pub fn in_utc(text: &str) -> String {
    let (mut plain, mut done) = (String::new(), 0);
    for (range, time) in all_in(text) {
        plain.extend([&text[done..range.start], &time.plain()]);
        done = range.end;
    }
    plain + &text[done..]
}

pub(crate) fn all_in(text: &str) -> impl Iterator<Item = (Range<usize>, Node)> {
    text.match_indices('<').filter_map(|(at, _)| read(text, at).map(|(time, end)| (at..end, time)))
}

/// Returns the time that begins at `start`, and where it ends. It reads only what [`write()`] writes.
pub(crate) fn read(text: &str, start: usize) -> Option<(Node, usize)> {
    let inner = text[start..].strip_prefix('<')?;
    let inner = &inner[..inner.find(['<', '>'])?];
    let end = start + "<>".len() + inner.len();
    let (moment, format) = inner.split_at(inner.find(" {")?);
    let moment = DateTime::strptime(MOMENT, moment).ok()?;
    let timestamp = Offset::UTC.to_timestamp(moment).ok()?.as_second();
    let format = format.trim_start();
    if write(timestamp, format)? != text[start..end] {
        return None;
    }
    let mut words = String::new();
    for part in format.split_terminator('}') {
        let (before, token) = part.split_once('{')?;
        words.extend([before, &moment.strftime(pattern(token)?).to_string()]);
    }
    Some((
        Node::Time { timestamp, format: format.to_owned(), children: vec![Node::Text(words + " UTC")] },
        end,
    ))
}
