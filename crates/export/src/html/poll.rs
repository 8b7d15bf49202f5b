//! A poll is a text with 📊 and a question, and a numbered line for each option. Its votes are reactions.

use maud::{Markup, html};
use papo_protocol::log::Index;

use super::Site;
use crate::model::Message;

/// Keyboards differ in whether they put this into a numbered emoji.
const VARIATION_SELECTOR: char = '\u{fe0f}';

pub(super) struct Poll<'a> {
    question: &'a str,
    /// The number and the whole line of each option.
    options: Vec<(u32, &'a str)>,
}

impl<'a> Poll<'a> {
    pub(super) fn parse(text: &'a str) -> Option<Self> {
        let (question, rest) = text.split_once('\n').filter(|_| text.starts_with('📊'))?;
        let mut poll = Self { question, options: Vec::new() };
        for line in rest.lines().map(str::trim).filter(|line| !line.is_empty()) {
            if poll.has_option(line) {
                return None;
            }
            poll.options.push((number(line)?, line));
        }
        (poll.options.len() > 1).then_some(poll)
    }

    fn has_option(&self, emoji: &str) -> bool {
        self.options.iter().any(|(option, _)| number(emoji) == Some(*option))
    }
}

/// Whether a reaction to a poll is a vote. That for an option which an edit has removed is not shown.
pub(super) fn is_vote(emoji: &str) -> bool {
    number(emoji).is_some()
}

/// The value of the numbered emoji with which a text begins.
fn number(text: &str) -> Option<u32> {
    let mut signs = text.chars().filter(|sign| *sign != VARIATION_SELECTOR);
    match (signs.next()?, signs.next()) {
        ('🔟', _) => Some(10),
        (digit @ '1'..='9', Some('\u{20e3}')) => digit.to_digit(10),
        _ => None,
    }
}

fn voters(message: &Message, option: u32) -> Vec<Index> {
    let votes = message.reactions.iter().filter(|(emoji, _)| number(emoji) == Some(option));
    let mut voters: Vec<_> = votes.flat_map(|(_, people)| people).copied().collect();
    voters.sort_unstable();
    voters.dedup();
    voters
}

impl Site<'_> {
    pub(super) fn poll(self, poll: &Poll<'_>, message: &Message) -> Markup {
        let total: usize = poll.options.iter().map(|(option, _)| voters(message, *option).len()).sum();
        html! {
            (self.text(message, poll.question))
            @for (option, line) in &poll.options {
                @let voters = voters(message, *option);
                div.option style={ "--share:" (100 * voters.len() / total.max(1)) "%" } {
                    (self.text(message, line))
                    div.note {
                        (self.count(voters.len() as u64, ["voto", "votos"], ["vote", "votes"]))
                        @if !voters.is_empty() { ": " (self.names(&voters)) }
                    }
                }
            }
        }
    }
}
