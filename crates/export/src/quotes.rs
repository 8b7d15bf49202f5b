//! The messages that others forward or link to. A text holds only their addresses, which lead nowhere without the chat.

use std::collections::HashMap;

use crate::model::{Conversation, Kind, Message};

/// What stands before a message's link in its address.
const ROUTE: &str = "#/m/";
/// The chat shows three linked messages under a text, and the one that it forwards.
const MOST: usize = 4;
/// Quotes stay in memory, and the export has the whole original anyway.
const TEXT_BYTES: usize = 1000;

/// Those messages, by their links. One that is not in the export stays `None`.
#[derive(Debug, Default)]
pub(crate) struct Quotes(HashMap<String, Option<Box<Message>>>);

impl Quotes {
    /// Notes what a text refers to. This must be done for all texts before the first [`Quotes::offer`].
    pub(crate) fn expect(&mut self, text: &str) {
        self.0.extend(links(text).into_iter().map(|link| (link.to_owned(), None)));
    }

    pub(crate) fn offer(&mut self, message: &Message) {
        if let Some(quote) = self.0.get_mut(&message.link).filter(|_| message.absence.is_none()) {
            let text = papo_markup::shorten(&message.text, TEXT_BYTES);
            *quote = Some(Box::new(Message { text, reactions: Vec::new(), ..message.clone() }));
        }
    }

    /// A conversation may be passed on alone, so it never quotes another one that is private.
    pub(crate) fn under(&self, message: &Message, conversations: &[Conversation]) -> Vec<&Message> {
        let is_shown = |original: &&Message| {
            original.conversation == message.conversation
                || conversations[original.conversation].kind == Kind::Public
        };
        links(&message.text)
            .into_iter()
            .filter_map(|link| self.0.get(link)?.as_deref())
            .filter(is_shown)
            .collect()
    }
}

/// The last different links, since that of a forward ends its text.
fn links(text: &str) -> Vec<&str> {
    let mut links = Vec::new();
    for (at, _) in text.rmatch_indices(ROUTE) {
        let link = text[at + ROUTE.len()..].split(|c: char| !c.is_ascii_hexdigit() && c != '-').next();
        links.extend(link.filter(|link| !link.is_empty() && links.len() < MOST && !links.contains(link)));
    }
    links.reverse();
    links
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_private_message_is_quoted_only_in_its_own_conversation() {
        let conversations =
            [Kind::Public, Kind::Private].map(|kind| Conversation { kind, ..Conversation::default() });
        let text = "https://a.org/#/m/a-0, [b](https://a.org/#/m/a-1) https://a.org/#/m/a-2\n\n↪ https://a.org/#/m/a-0";
        let mut quotes = Quotes::default();
        quotes.expect(text);
        for conversation in [0, 1] {
            quotes.offer(&Message { conversation, link: format!("a-{conversation}"), ..Message::default() });
        }
        for (conversation, expected) in [(0, vec!["a-0"]), (1, vec!["a-1", "a-0"])] {
            let message = Message { conversation, text: text.to_owned(), ..Message::default() };
            let shown: Vec<_> = quotes.under(&message, &conversations).iter().map(|it| &it.link).collect();
            assert_eq!(shown, expected);
        }
    }
}
