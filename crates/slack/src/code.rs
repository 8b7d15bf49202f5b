//! Code in mrkdwn. Slack reads angle brackets even there, and puts them around addresses and phone numbers.

use papo_markup::time::in_utc;

use crate::angle::{Angle, replace_angles};
use crate::calls;
use crate::inline::code_length;

/// Takes Slack's brackets out of all code in a text of mrkdwn. The entities stay.
pub(crate) fn as_typed(text: &str) -> String {
    replace(text, &mut |code| {
        let mut typed = String::new();
        push_code(&mut typed, code);
        typed
    })
}

/// Shows the people, handles and channels in a program's code as names that call nobody, and its dates in UTC.
/// Other brackets may belong to the code.
pub(crate) fn with_names(text: &str) -> String {
    replace(text, &mut |code| {
        replace_angles(&calls::without_tags(code), |angle, inner| {
            let target = inner.split('|').next()?;
            let id = target.strip_prefix(['@', '#']).or_else(|| target.strip_prefix("!subteam^"));
            match angle {
                Angle::Text(name) if !id?.contains([' ', '/', '=']) => Some(name),
                Angle::Date { text, .. } => Some(in_utc(&text)),
                _ => None,
            }
        })
    })
}

/// Replaces each piece of code in a text of mrkdwn.
pub(crate) fn replace(text: &str, change: &mut dyn FnMut(&str) -> String) -> String {
    let mut replaced = String::new();
    let fences = text.matches("```").count();
    for (number, part) in text.split("```").enumerate() {
        if number > 0 {
            replaced += "```";
        }
        // A fence that is not closed begins a block only at the start of a line.
        let is_block =
            number % 2 == 1 && (number < fences || replaced == "```" || replaced.ends_with("\n```"));
        if is_block {
            replaced += &change(part);
        } else {
            part.split_inclusive('\n').for_each(|line| push_line(&mut replaced, line, change));
        }
    }
    replaced
}

fn push_line(replaced: &mut String, mut line: &str, change: &mut dyn FnMut(&str) -> String) {
    while let Some(start) = line.find('`') {
        let inner = line[start..].trim_start_matches('`');
        let opened = line.len() - inner.len();
        let length = code_length(inner, opened - start).unwrap_or(0);
        *replaced += &line[..opened];
        *replaced += &change(&inner[..length]);
        line = &inner[length..];
    }
    *replaced += line;
}

fn push_code(typed: &mut String, code: &str) {
    for part in code.split_inclusive('>') {
        let (before, brackets) = part.split_at(part.rfind('<').unwrap_or(part.len()));
        *typed += before;
        match Angle::read(brackets) {
            Some((Angle::Text(text), _)) => *typed += &text,
            Some((Angle::Date { text, .. }, _)) => *typed += &in_utc(&text),
            _ => *typed += typed_address(brackets).unwrap_or(brackets),
        }
    }
}

/// What somebody has typed for `<address>` or `<address|label>`.
fn typed_address(brackets: &str) -> Option<&str> {
    let inner = brackets.strip_prefix('<')?.strip_suffix('>').filter(|it| !it.contains('\n'))?;
    let (address, label) = inner.split_once('|').unwrap_or((inner, ""));
    let (scheme, rest) = address.split_once(':')?;
    let is_scheme = scheme.bytes().all(|it| it.is_ascii_alphanumeric() || b"+.-".contains(&it));
    let is_address = is_scheme && rest.starts_with("//") || matches!(scheme, "mailto" | "tel");
    // Slack shortens the label of a long address.
    let is_whole = !label.is_empty() && !label.contains('…');
    is_address.then_some(if is_whole { label } else { address })
}
