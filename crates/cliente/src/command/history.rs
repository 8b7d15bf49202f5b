//! The command `historico [place] [mais] [number]`.

use papo_client::{ConversationName, Record};

use super::{ConversationArgument, is_blank, words};
use crate::language::{Both, say};

/// The default number of messages shown.
const HISTORY: usize = 20;

/// The maximum number of messages shown at once.
pub(crate) const MOST_HISTORY: usize = 10_000;

/// The word that requests older messages than those already shown.
pub(crate) const OLDER: Both = Both("mais", "more");

/// The messages read from a conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ReadHistory {
    pub(crate) of: ConversationName,
    pub(crate) messages: Vec<Record>,
    /// Whether the request was for messages older than those already shown.
    pub(crate) older: bool,
    /// Whether there are more, older messages.
    pub(crate) more: bool,
}

/// Which messages to show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct HistoryArguments {
    pub(crate) of: ConversationArgument,
    pub(crate) number: usize,
    /// Whether to read the messages before those shown last, instead of the newest.
    pub(crate) older: bool,
}

pub(super) fn arguments(rest: &str) -> Result<HistoryArguments, String> {
    let (before, last) = last_word(rest);
    let count = last.parse::<usize>().ok().filter(|number| *number > 0);
    let rest = if count.is_some() { before } else { rest };
    if count.is_some_and(|count| count > MOST_HISTORY) {
        return Err(say!(
            "São no máximo {MOST_HISTORY} mensagens de uma vez; depois, as mais antigas: /historico mais",
            "At most {MOST_HISTORY} messages are shown at once; for older ones: /history more"
        ));
    }
    let (before, last) = last_word(rest);
    let older = [OLDER.0, OLDER.1].contains(&last);
    let of = place(if older { before } else { rest });
    Ok(HistoryArguments { of, number: count.unwrap_or(HISTORY), older })
}

/// Parses a conversation: `#channel`, `@user`, a name, or nothing for the current channel.
pub(super) fn place(text: &str) -> ConversationArgument {
    match (text.strip_prefix('#'), text.strip_prefix('@')) {
        _ if text.is_empty() => ConversationArgument::Here,
        (Some(channel), _) => {
            ConversationArgument::Exactly(ConversationName::Channel(words::unquote(channel)))
        }
        (_, Some(user)) => ConversationArgument::Exactly(ConversationName::User(words::unquote(user))),
        _ => ConversationArgument::Named(words::unquote(text)),
    }
}

/// Splits off the last word.
pub(super) fn last_word(text: &str) -> (&str, &str) {
    text.rsplit_once(is_blank).map_or(("", text), |(before, last)| (before.trim_end_matches(is_blank), last))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(rest: &str) -> (ConversationArgument, usize, bool) {
        let HistoryArguments { of, number, older } = arguments(rest).expect("they are valid");
        (of, number, older)
    }

    fn named(name: &str) -> ConversationArgument {
        ConversationArgument::Named(name.to_owned())
    }

    #[test]
    fn a_history_command_accepts_a_place_and_a_length() {
        assert_eq!(read(""), (ConversationArgument::Here, HISTORY, false));
        assert_eq!(read("50"), (ConversationArgument::Here, 50, false));
        assert_eq!(read("geral"), (named("geral"), HISTORY, false));
        assert_eq!(read("geral\u{a0}5"), (named("geral"), 5, false));
        assert_eq!(
            read("#geral 5"),
            (ConversationArgument::Exactly(ConversationName::Channel("geral".to_owned())), 5, false)
        );
        let user = ConversationArgument::Exactly(ConversationName::User("ana maria".to_owned()));
        assert_eq!(read("@\"ana maria\""), (user, HISTORY, false));
    }

    #[test]
    fn a_history_continues_with_older_messages() {
        assert_eq!(read("mais"), (ConversationArgument::Here, HISTORY, true));
        assert_eq!(read("mais 5"), (ConversationArgument::Here, 5, true));
        assert_eq!(read("geral mais"), (named("geral"), HISTORY, true));
        assert_eq!(read("geral mais 1000"), (named("geral"), 1000, true));
        assert_eq!(read("\"ana maria\" mais"), (named("ana maria"), HISTORY, true));
        assert_eq!(read("\"mais\""), (named("mais"), HISTORY, false), "a channel of that name is quoted");
    }

    #[test]
    fn the_length_of_a_history_is_limited() {
        assert_eq!(read("10000").1, MOST_HISTORY);
        assert!(arguments("geral 10001").is_err());
    }
}
