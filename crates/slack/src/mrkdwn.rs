//! Converts Slack's mrkdwn, Mattermost's Markdown and plain text into our Markdown.

use std::borrow::Cow;

use papo_markup::write;

use crate::angle::{self, Angle, decode};
use crate::calls::CALL;
use crate::inline::Draft;
use crate::{code, quick};

const FENCE: &str = "```";

/// How a text is written.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Dialect {
    Slack,
    /// Mrkdwn that Slack itself has shown, so nothing in it is meant as Markdown.
    Typed,
    Markdown,
    /// Slack's mrkdwn or Markdown: senders use the same fields for both.
    Unknown,
    /// Only links and entities mean something.
    Plain,
}

/// Returns Markdown without blank lines at its ends, and with every code block closed.
pub(crate) fn convert(text: &str, dialect: Dialect) -> String {
    let markdown = match dialect {
        _ if text.trim().is_empty() => return String::new(),
        Dialect::Plain => plain(text),
        Dialect::Unknown if is_markdown(text) => formatted(text, Dialect::Markdown),
        Dialect::Typed if !text.contains(['*', '_', '~', '`', '<', '>', '&', '#']) => text.to_owned(),
        Dialect::Typed => formatted(&without_dead_links(&code::as_typed(text)), dialect),
        Dialect::Unknown => formatted(&code::with_names(text), dialect),
        Dialect::Slack | Dialect::Markdown => formatted(text, dialect),
    };
    let indentation = markdown.len() - markdown.trim_start().len();
    let first_line = markdown[..indentation].rfind('\n').map_or(0, |at| at + 1);
    markdown[first_line..].trim_end().to_owned()
}

/// Returns plain text as one line. It is a link if it has an address, or contains a link.
pub(crate) fn label(text: &str, address: &str) -> String {
    if text.is_empty() && address.is_empty() {
        return String::new();
    }
    let (mut words, mut address) = (String::new(), address.to_owned());
    for (before, link) in between_links(text) {
        words.push_str(&decode(before));
        if let Some((inner, label)) = link {
            words.push_str(if label.is_empty() { &inner } else { &label });
            address = if address.is_empty() { inner } else { address };
        }
    }
    let line = words.split_whitespace().collect::<Vec<_>>().join(" ");
    angle::link(&quick::plain(&line), &address)
}

/// Returns a bold [`label`].
pub(crate) fn title(text: &str, address: &str) -> String {
    let label = label(text, address);
    if label.is_empty() { label } else { quick::emphasis("**", &label) }
}

fn plain(text: &str) -> String {
    let mut markdown = String::new();
    for (before, link) in between_links(text) {
        markdown.push_str(&quick::plain(&decode(before)));
        markdown.extend(link.map(|(address, label)| angle::link(&quick::plain(&label), &address)));
    }
    markdown
}

/// Splits a text into parts, each with the address and the label of the link or the date that follows it.
fn between_links(text: &str) -> Vec<(&str, Option<(String, String)>)> {
    let (mut parts, mut done) = (Vec::new(), 0);
    for (at, _) in text.match_indices('<') {
        let (link, length) = match Angle::read(&text[at..]) {
            Some((Angle::Link { address, label }, length)) => ((address, decode(label)), length),
            Some((Angle::Date { text, address }, length)) => ((address, text), length),
            Some((Angle::Text(_), _)) | None => continue,
        };
        parts.push((&text[done..at], Some(link)));
        done = at + length;
    }
    parts.push((&text[done..], None));
    parts
}

/// Whether a text has something that only Markdown has, and nothing that only Slack has.
fn is_markdown(text: &str) -> bool {
    let has_heading =
        text.lines().any(|line| line.starts_with('#') && line.trim_start_matches('#').starts_with(' '));
    let has_pair = ["**", "~~"].iter().any(|mark| text.matches(mark).count() > 1);
    let is_slack = text
        .match_indices('<')
        .filter_map(|(at, _)| Angle::read(&text[at..]))
        .any(|(angle, _)| !matches!(angle, Angle::Link { label: "", .. }));
    (has_heading || has_pair || text.contains("](http")) && !is_slack
}

/// Slack's code blocks may begin and end anywhere in a line. Ours get lines of their own.
fn formatted(text: &str, dialect: Dialect) -> String {
    let (mut markdown, mut done, mut searched) = (String::new(), 0, 0);
    while let Some(start) = text[searched..].find(FENCE).map(|at| searched + at) {
        let inner = text[start..].trim_start_matches('`');
        let fence = &text[start..text.len() - inner.len()];
        let closed = inner.split_once(fence).map(|(code, after)| (code, after.trim_start_matches('`')));
        let (code, after) = closed.unwrap_or((inner, ""));
        let before = text[done..start].trim_end_matches([' ', '\t', '>']);
        let begins_line = before.ends_with('\n') || before.is_empty() && done == 0;
        let ends_line = after.trim_start_matches(' ').chars().next().is_none_or(|c| c == '\n');
        let is_block = begins_line && ends_line || closed.is_some() && code.contains('\n');
        searched = text.len() - after.len();
        if !is_block {
            continue;
        }
        let (before, margin) =
            text[done..start].split_at(if begins_line { before.len() } else { start - done });
        markdown.push_str(&prose(before, dialect));
        if !markdown.is_empty() && !markdown.ends_with('\n') {
            markdown.push('\n');
        }
        markdown.push_str(&code_block(code, margin, dialect));
        if !ends_line {
            markdown.push('\n');
        }
        done = text.len() - after.trim_start_matches(' ').len();
    }
    markdown + &prose(&text[done..], dialect)
}

/// `margin` is what stands before the opening fence, in a list or a quote.
fn code_block(code: &str, margin: &str, dialect: Dialect) -> String {
    let mut lines: Vec<_> = code.split('\n').map(|line| line.strip_prefix(margin).unwrap_or(line)).collect();
    let has_own_last_line = lines.pop_if(|line| line.trim().is_empty()).is_some();
    let first = lines.first().map_or("", |line| line.trim_end());
    // Slack has no languages: there, the first line is code too.
    let is_language = first.starts_with(|c: char| c.is_ascii_lowercase())
        && first.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+#-".contains(&byte))
        && dialect != Dialect::Typed
        && has_own_last_line
        && lines.len() > 1;
    let language = if is_language { first } else { "" };
    let code = lines[usize::from(first == language).min(lines.len())..].join("\n");
    if code.trim().is_empty() { String::new() } else { write::code_block(&decode(&code), language) }
}

fn prose(text: &str, dialect: Dialect) -> String {
    let (is_markdown, mut quotes_rest) = (dialect == Dialect::Markdown, false);
    let mut draft = Draft::default();
    // Several such lines are a transcript of Python.
    let has_long_quote = text.lines().filter_map(after_long_quote).count() == 1;
    let mut previous: Option<&str> = None;
    for line in text.split('\n') {
        if let Some(previous) = previous {
            // Grafana goes on right under each of its lists, and a message may end only a few lists that way.
            let ends_list = previous.starts_with(" - ") && line.starts_with(char::is_alphanumeric);
            draft.push_markdown(if ends_list { "\n\n" } else { "\n" });
        }
        let tidied = match dialect {
            Dialect::Markdown => line.into(),
            Dialect::Typed => typed(line, &mut quotes_rest),
            _ if quotes_rest => format!("> {line}").into(),
            _ => {
                let quoted = after_long_quote(line).filter(|_| has_long_quote);
                quotes_rest = quoted.is_some();
                quoted.map_or_else(|| tidy(line), |quoted| format!("> {quoted}").into())
            }
        };
        draft.push_line(&tidied, is_markdown);
        previous = Some(line);
    }
    draft.finish()
}

/// Returns the rest of a line that begins with `>>>`, which quotes all that follows. More signs mark a conflict in Git.
fn after_long_quote(line: &str) -> Option<&str> {
    let rest = line.strip_prefix(">>>").or_else(|| line.strip_prefix("&gt;&gt;&gt;"))?;
    (!rest.starts_with('>') && !rest.starts_with("&gt;")).then(|| rest.trim_start())
}

/// Slack also shows the label of a link that has no scheme, such as `<photo.png|label>`.
fn without_dead_links(text: &str) -> String {
    let rewritten = |part: &str| {
        let (before, rest) = part.split_at(part.rfind('<')?);
        let (target, label) = rest[1..].strip_suffix('>')?.split_once('|')?;
        let is_dead = target.contains(['.', ':']) && !rest.contains('\n') && Angle::read(rest).is_none();
        is_dead.then(|| format!("{before}{label} ({target})"))
    };
    text.split_inclusive('>').map(|part| rewritten(part).map_or(part.into(), Cow::Owned)).collect()
}

/// Slack has no headings, its quotes need no space, and `>>>` quotes all that follows.
fn typed<'a>(line: &'a str, quotes_rest: &mut bool) -> Cow<'a, str> {
    let first = line.strip_prefix("&gt;&gt;&gt;");
    *quotes_rest |= first.is_some();
    match first.or_else(|| line.strip_prefix("&gt;")).or(quotes_rest.then_some(line)) {
        Some(quoted) => format!("> {}", quoted.trim_start()).into(),
        None if line.starts_with('#') && line.trim_start_matches('#').starts_with(' ') => {
            line.replacen(' ', "\u{a0}", 1).into()
        }
        None => tidy(line),
    }
}

/// Rewrites a line that Slack shows differently from Markdown.
fn tidy(line: &str) -> Cow<'_, str> {
    let content = line.trim_start_matches([' ', '\t']);
    let quoted = content.strip_prefix('>').or_else(|| content.strip_prefix("&gt;"));
    let starts_title = |text: &str| text.starts_with(|c: char| c.is_alphabetic() || "[:".contains(c));
    let bold = content.strip_prefix('*').and_then(|rest| rest.strip_suffix(" *"));
    let is_formatted = || [" *", "\t*", "`", "<http"].iter().any(|mark| line.contains(mark));
    if let Some(quoted) = quoted.filter(|text| starts_title(text) || text.starts_with(['*', '`', '<', CALL]))
    {
        format!("> {quoted}").into()
    } else if let Some(bold) = bold.filter(|text| starts_title(text) && !text.contains('*')) {
        // The default titles of alerts end with a space.
        format!("*{}*", bold.trim_end()).into()
    } else if (line.starts_with("    ") || line.starts_with('\t')) && is_formatted() {
        // Templates indent their lines, which would make them code.
        format!("  {content}").into()
    } else {
        line.into()
    }
}
