//! Tab completion.

use papo_wire::names;

use crate::command::{Command, OLDER, Takes, command, is_blank, offered, quoted, split_word};
use crate::known::KnownNames;

/// Returns where the word to complete begins, and its candidates. `open` says whether a channel is open, in which
/// messages are not completed.
pub(crate) fn complete(line: &str, known: &KnownNames, open: bool) -> (usize, Vec<String>) {
    if !line.contains(is_blank) {
        return (0, commands(line, known, open));
    }
    let (word, begun) = split_word(line);
    let start = line.len() - begun.len();
    let takes = command(word, open).and_then(|command| command.fields.first()).map(|(_, takes)| *takes);
    let (users, channels) = (known.users.iter(), known.channels.iter());
    let fits = match takes {
        Some(Takes::User) => fitting(begun, users),
        Some(Takes::Channel) => fitting(begun, channels),
        Some(Takes::Conversation) => fitting(begun, channels.chain(users)),
        Some(Takes::History) => return history(line, start, channels.chain(users)),
        Some(Takes::Command) => fitting(begun, offered(&known.features).map(Command::name)),
        Some(Takes::NewChannel | Takes::Text) | None => Vec::new(),
    };
    (start, fits)
}

/// The names that begin with `begun`, quoted if necessary.
fn fitting<'a>(begun: &str, names: impl IntoIterator<Item = &'a str>) -> Vec<String> {
    let wanted = names::key(begun.trim_start_matches(['"', '\'']));
    let fits = names.into_iter().filter(|name| names::key(name).starts_with(&wanted));
    fits.map(|name| format!("{} ", quoted(name))).collect()
}

/// Completes a name, or the word that asks for older messages.
fn history<'a>(line: &str, start: usize, names: impl Iterator<Item = &'a str>) -> (usize, Vec<String>) {
    let begun = &line[start..];
    let mut fits = fitting(begun, names);
    let last = line.rfind(' ').map_or(start, |space| space + 1);
    if OLDER.said().starts_with(&line[last..]) && (last == start || fits.is_empty()) {
        fits.push(format!("{} ", OLDER.said()));
        return (last, fits);
    }
    (start, fits)
}

/// The commands that begin with `line`. In a channel they get a slash.
fn commands(line: &str, known: &KnownNames, open: bool) -> Vec<String> {
    let begun = line.trim_start_matches('/').to_lowercase();
    let slash = if open || line.starts_with('/') { "/" } else { "" };
    let mut fits: Vec<_> = offered(&known.features).map(Command::name).collect();
    fits.sort_unstable();
    fits.into_iter().filter(|word| word.starts_with(&begun)).map(|word| format!("{slash}{word} ")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn complete(line: &str) -> (usize, Vec<String>) {
        super::complete(line, &known(), false)
    }

    fn known() -> KnownNames {
        let mut known = KnownNames::default();
        ["ana", "Ana Maria", "bia"].iter().for_each(|user| known.users.insert(user));
        ["geral", "jogos"].iter().for_each(|channel| known.channels.insert(channel));
        known
    }

    #[test]
    fn the_first_word_is_completed_to_a_command() {
        assert_eq!(complete("ca"), (0, vec!["canais ".to_owned(), "canal ".to_owned()]));
        assert_eq!(complete("/his"), (0, vec!["/historico ".to_owned()]));
    }

    #[test]
    fn arguments_are_completed_by_their_kind() {
        assert_eq!(complete("msg b"), (4, vec!["bia ".to_owned()]));
        assert_eq!(complete("entrar ").1, ["geral ", "jogos "]);
        assert_eq!(complete("historico g").1, ["geral "]);
        assert_eq!(complete("historico geral m"), (16, vec!["mais ".to_owned()]));
        assert_eq!(complete("historico @\"ana maria\" ").1, ["mais "]);
        assert_eq!(complete("historico ").1.last().map(String::as_str), Some("mais "));
        assert_eq!(complete("canal g").1, Vec::<String>::new(), "it is to be a new one");
    }

    #[test]
    fn names_with_spaces_are_completed_in_quotes() {
        assert_eq!(complete("msg a").1, ["ana ", "\"Ana Maria\" "]);
        assert_eq!(complete("msg \"ana m"), (4, vec!["\"Ana Maria\" ".to_owned()]));
    }

    #[test]
    fn in_a_channel_only_commands_are_completed_and_get_their_slash() {
        let complete = |line| super::complete(line, &known(), true).1;
        assert_eq!(complete("ent"), ["/entrar "]);
        assert_eq!(complete("/entrar g"), ["geral "]);
        assert_eq!(complete("entrar g"), Vec::<String>::new());
        assert_eq!(complete("bom d"), Vec::<String>::new());
    }
}
