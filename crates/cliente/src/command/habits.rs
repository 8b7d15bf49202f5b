//! Commands of IRC, Slack and other chats. They are not executed, since their arguments mean other things here, and never
//! published: the user is told what the command is called.

use super::{Command, command, words};

/// The commands that send a private message elsewhere.
const PRIVATE: &[&str] = &["dm", "pm", "query", "w", "whisper", "tell", "privmsg", "notice", "sussurrar"];

/// A command of this client, and its names elsewhere.
const HABITS: &[(&str, &[&str])] = &[
    ("/msg", PRIVATE),
    ("/join", &["j"]),
    ("/leave", &["part", "close"]),
    ("/subject", &["topic"]),
    ("/remove", &["kick", "ban"]),
    ("/who", &["names", "members"]),
    ("/channels", &["list"]),
    ("/search", &["find", "grep", "lastlog"]),
    ("/people", &["whois"]),
    ("/promote", &["op", "admin"]),
    ("/demote", &["deop"]),
    ("/notify", &["mute", "unmute"]),
    ("/pause", &["dnd", "away", "snooze"]),
];

fn is_among(word: &str, names: &[&str]) -> bool {
    words::plain(word).strip_prefix('/').is_some_and(|name| names.contains(&name))
}

/// The command that does here what this word does elsewhere.
pub(super) fn meant(word: &str) -> Option<&'static Command> {
    command(HABITS.iter().find(|(_, names)| is_among(word, names))?.0, true)
}

/// Whether the line would be a private message elsewhere: a command, a name and a text.
pub(super) fn is_private(line: &str) -> bool {
    let (word, rest) = words::split_word(line);
    is_among(word, PRIVATE) && !words::split_word(rest).1.is_empty()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_habit_leads_to_a_command_and_is_none_itself() {
        for word in HABITS.iter().flat_map(|(_, names)| *names).map(|name| format!("/{name}")) {
            assert!(meant(&word).is_some() && command(&word, true).is_none(), "{word}");
        }
    }
}
