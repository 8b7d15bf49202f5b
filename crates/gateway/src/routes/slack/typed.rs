//! The names in texts whose mentions the chat does not store: commands and subjects.

use papo_client::query::UserId;
use papo_markup::MAX_MENTIONS;
use papo_protocol::wire::names;

use super::names::Names;

/// The words of a text that may name people or handles.
pub(super) fn possible_names(text: &str) -> impl Iterator<Item = String> {
    text.split('@').skip(1).take(MAX_MENTIONS).map(|rest| first_word(rest).to_owned())
}

/// Returns the length and the marked form of the handle with which a text begins, after its `@`.
pub(super) fn mark_handle(text: &str, handles: &[UserId]) -> Option<(usize, String)> {
    let (length, handle) = find(text, handles)?;
    Some((length, format!("<!subteam^S{}|@{}>", handle.id, papo_slack::encode(&handle.user))))
}

/// Returns a subject with ids and Slack's names of emoji. Bots keep there who is on call, and read that again.
pub(super) fn subject(text: &str, names: &Names) -> String {
    if !names.has_slack_ids {
        return text.to_owned();
    }
    let mut pieces = text.split('@');
    let mut marked = pieces.next().unwrap_or_default().to_owned();
    for rest in pieces {
        let person =
            find(rest, &names.known.users).map(|(length, user)| (length, format!("<@U{}>", user.id)));
        match person.or_else(|| mark_handle(rest, &names.known.handles)) {
            Some((length, id)) if !marked.ends_with(is_in_word) && !marked.ends_with('/') => {
                marked.extend([id.as_str(), &rest[length..]]);
            }
            _ => marked.extend(["@", rest]),
        }
    }
    papo_slack::emoji::with_names(&marked)
}

fn find<'a>(text: &str, known: &'a [UserId]) -> Option<(usize, &'a UserId)> {
    let word = first_word(text);
    let key = names::key(word);
    Some((word.len(), known.iter().find(|known| names::key(&known.user) == key)?))
}

fn first_word(text: &str) -> &str {
    let end = text.find(|sign| !is_in_word(sign) && !"-.".contains(sign)).unwrap_or(text.len());
    text[..end].trim_end_matches(['-', '.'])
}

pub(super) fn is_in_word(sign: char) -> bool {
    sign.is_alphanumeric() || sign == '_'
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_subject_has_ids_only_for_whole_names() {
        let known = json!({ "team": "0", "channels": [], "users": [{ "user": "zé", "id": "1" }], "handles": [{ "user": "sre", "id": "2" }] });
        let names = Names::new(true, serde_json::from_value(known).expect("ids"));
        assert_eq!(
            subject("🌮 @Zé. @sre a@zé a.org/@zé @zéca @", &names),
            ":taco: <@U1>. <!subteam^S2|@sre> a@zé a.org/@zé @zéca @"
        );
    }
}
