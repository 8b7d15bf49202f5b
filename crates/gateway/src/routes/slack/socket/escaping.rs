//! The text of a command that has `should_escape`.

use papo_client::query::{NamedId, UserId};
use papo_markup::Crowd;
use papo_slack::encode;

use crate::routes::slack::typed::{is_in_word, mark_handle};

/// Marks people, handles, channels and links as Slack does. Everything else stays as it was typed, so this is no conversion of Markdown.
pub(super) fn escape(text: &str, named: &[NamedId], handles: &[UserId]) -> String {
    let mut escaped = String::new();
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let marked = if escaped.ends_with(is_in_word) { None } else { mark(rest, named, handles) };
        let (length, written) = marked.unwrap_or_else(|| (first.len_utf8(), encode(&first.to_string())));
        escaped.push_str(&written);
        rest = &rest[length..];
    }
    escaped
}

/// Returns the length and the marked form of the name or the link with which a text begins.
fn mark(text: &str, named: &[NamedId], handles: &[UserId]) -> Option<(usize, String)> {
    if text.starts_with("https://") || text.starts_with("http://") {
        let link = text.split(|sign: char| sign.is_whitespace() || "<>|\"".contains(sign)).next()?;
        let closing = if link.contains('(') { ".,!?" } else { ".,!?)" };
        let link = link.trim_end_matches(|sign| closing.contains(sign));
        return Some((link.len(), format!("<{}>", encode(link))));
    }
    let ends_name = |rest: &str| !rest.strip_prefix('-').unwrap_or(rest).starts_with(is_in_word);
    let fitting = named.iter().filter(|known| text.strip_prefix(&known.name).is_some_and(ends_name));
    if let Some(known) = fitting.max_by_key(|known| known.name.len()) {
        let (sign, name) = known.name.split_at_checked(1)?;
        return Some((known.name.len(), format!("<{sign}{}|{}>", slack_id(known), encode(name))));
    }
    if let Some((length, handle)) = mark_handle(text.strip_prefix('@')?, handles) {
        return Some((length + 1, handle));
    }
    let word = text.strip_prefix('@')?.split(|sign| !is_in_word(sign)).next()?;
    let crowd = if Crowd::of(word)? == Crowd::All { "<!channel>" } else { "<!here>" };
    Some((word.len() + 1, crowd.to_owned()))
}

pub(super) fn slack_id(named: &NamedId) -> String {
    let letter = if named.name.starts_with('@') { 'U' } else { 'C' };
    format!("{letter}{}", named.id)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_whole_names_and_links_are_marked() {
        let named = json!([{ "name": "@Zé", "id": "1" }, { "name": "@Zé Lima", "id": "2" }, { "name": "#ops", "id": "3" }]);
        let named: Vec<NamedId> = serde_json::from_value(named).expect("names and ids");
        let handles: Vec<UserId> =
            serde_json::from_value(json!([{ "user": "on-call", "id": "4" }])).expect("handles");
        for (typed, escaped) in [
            ("@On-call. @on-call-2", "<!subteam^S4|@on-call>. @on-call-2"),
            ("(https://a.org) https://a.org/(b)", "(<https://a.org>) <https://a.org/(b)>"),
            ("@Zé-- @Zé Lima, #ops @here", "<@U1|Zé>-- <@U2|Zé Lima>, <#C3|ops> <!here>"),
            ("a@Zé @Zéca #ops-2 **<@U1>**", "a@Zé @Zéca #ops-2 **&lt;@U1&gt;**"),
            ("https://example.org/#ops&a.", "<https://example.org/#ops&amp;a>."),
        ] {
            assert_eq!(escape(typed, &named, &handles), escaped);
        }
    }
}
