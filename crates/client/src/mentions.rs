use papo_markup::Crowd;
use papo_protocol::wire::names;

/// Returns which of the users that a message mentions is meant by a spelling after an `@`: the one with that name, or else the
/// only one whose name begins with these words. The result is empty for a word such as `all`.
pub fn mentioned<'a>(spelling: &str, users: impl IntoIterator<Item = &'a str>) -> Option<String> {
    let mut users = users.into_iter().peekable();
    let key = if users.peek().is_some() { names::key(spelling) } else { String::new() };
    let mut longer = Vec::new();
    for user in users {
        match names::key(user).strip_prefix(&key) {
            Some("") => return Some(user.to_owned()),
            Some(rest) if rest.starts_with(' ') => longer.push(user),
            _ => {}
        }
    }
    match longer[..] {
        _ if Crowd::of(spelling).is_some() => Some(String::new()),
        [user] => Some(user.to_owned()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_spelling_means_a_whole_name_a_unique_beginning_or_a_crowd() {
        let users = ["Tom Baker", "Ana Lima", "Ana Souza", "Zé Maria", "Zé"];
        let found = ["tom", "Ana", "ana lima", "ZÉ", "To", "here"].map(|spelling| mentioned(spelling, users));
        let expected = [Some("Tom Baker"), None, Some("Ana Lima"), Some("Zé"), None, Some("")];
        assert_eq!(found.each_ref().map(Option::as_deref), expected);
    }
}
