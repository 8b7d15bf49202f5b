//! One message. Nothing of it hides in a tooltip, so a print is complete.

use maud::{Markup, html};

use super::layout::tag;
use super::poll::{self, Poll};
use super::{ROOT, Site};
use crate::model::{Absence, Message};

impl Site<'_> {
    pub(super) fn message(self, message: &Message) -> Markup {
        html! {
            article.reply[message.is_reply] id={ "m" (message.index) } {
                @if let Some(absence) = message.absence {
                    span.avatar {}
                    em.note { (self.absence(absence)) }
                } @else {
                    (self.avatar(ROOT, message.author))
                    (self.message_head(message))
                    (self.message_body(message))
                }
                @if message.replies > 0 {
                    div.replies.note { (self.count(message.replies, ["resposta", "respostas"], ["reply", "replies"])) }
                }
            }
            // With a line for each message, `grep` can search the pages.
            "\n"
        }
    }

    fn absence(self, absence: Absence) -> &'static str {
        match absence {
            Absence::Deleted => self.say("Mensagem apagada", "Message deleted"),
            Absence::OutsideLimits => {
                self.say("Mensagem fora desta exportação", "Message outside this export")
            }
        }
    }

    fn message_head(self, message: &Message) -> Markup {
        let pinned = match message.pinned_by {
            Some(person) => format!("{} {}", self.say("Fixada por", "Pinned by"), self.name(person)),
            None => self.say("Fixada", "Pinned").to_owned(),
        };
        html! {
            div.head {
                (self.signature(message.author)) " "
                a.note href={ "#m" (message.index) } { (self.time(message.time)) }
                (tag(message.is_pinned, &pinned))
                (tag(message.also_to_channel, self.say("Enviada também para a conversa", "Also sent to the conversation")))
            }
        }
    }

    fn message_body(self, message: &Message) -> Markup {
        let poll = Poll::parse(&message.text);
        let is_vote = |emoji: &str| poll.is_some() && poll::is_vote(emoji);
        let text = match &poll {
            Some(poll) => self.poll(poll, message),
            None => self.text(message, &message.text),
        };
        html! {
            @if let Some(title) = &message.thread_title { div { strong { bdi { (title) } } } }
            @if let Some(color) = &message.color {
                div.colored style={ "border-color:" (color) } { (text) }
            } @else {
                (text)
            }
            @if let Some(edited) = message.edited {
                div.note { (self.say("Editada em ", "Edited ")) (self.time(edited)) }
            }
            @for file in &message.files { (self.file(file)) }
            (self.cards(message))
            @for (emoji, people) in message.reactions.iter().filter(|(emoji, _)| !is_vote(emoji)) {
                span.reaction {
                    (self.with_custom_emoji(emoji)) " " (people.len()) " "
                    span.note { (self.names(people)) }
                }
            }
        }
    }
}
