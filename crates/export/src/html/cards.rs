//! What the chat shows in a frame under a text: a call, the preview of a link, or another message.

use maud::{Markup, html};

use super::Site;
use crate::model::{Call, Message, Preview};

impl Site<'_> {
    pub(super) fn cards(self, message: &Message) -> Markup {
        html! {
            @if let Some(call) = &message.call { (self.call(call)) }
            @if let Some(preview) = &message.preview { (link_preview(preview)) }
            @for original in self.contents.quoted_by(message) { (self.quote(original)) }
        }
    }

    fn call(self, call: &Call) -> Markup {
        html! {
            div.card {
                @if let Some(duration) = call.duration() {
                    strong { (self.say("Chamada encerrada", "Call ended")) } " · " (duration)
                } @else {
                    strong { (self.say("Em chamada", "Ongoing call")) }
                }
                @if !call.missed.is_empty() {
                    " · " (self.say("Perdida por ", "Missed by ")) (self.names(&call.missed))
                }
            }
        }
    }

    fn quote(self, original: &Message) -> Markup {
        let conversation = &self.contents.conversations[original.conversation];
        html! {
            div.card {
                div.head {
                    (self.signature(original.author)) " "
                    span.note { bdi { (self.title(conversation)) } " · " (self.time(original.time)) }
                }
                (self.text(original, &original.text))
                @for file in &original.files { (self.file(file)) }
            }
        }
    }
}

/// The text above has the link itself.
fn link_preview(Preview { title, description, .. }: &Preview) -> Markup {
    html! {
        div.card {
            strong { bdi { (title) } }
            @if let Some(description) = description { div.note dir="auto" { (description) } }
        }
    }
}
