//! Splits a conversation into numbered pages, and lists those in its `index.html`.

use std::{io, mem};

use jiff::civil::Date;
use maud::{Markup, PreEscaped, Render, html};
use papo_protocol::log::Index;

use super::layout::tag;
use super::{ROOT, Site, write_file};
use crate::model::{Conversation, Kind, Message, Output};
use crate::paths::safe_name;

/// A page ends at this size, which holds some hundreds of messages. To keep a thread together, it may grow to twice as much.
pub(super) const PAGE_BYTES: usize = 256 * 1024;

/// The key keeps apart the names that a file system takes for the same.
pub(super) fn folder(conversation: &Conversation) -> String {
    let name = match conversation.kind {
        Kind::Public | Kind::Private => &conversation.name,
        Kind::Group => "group",
        Kind::Direct => "direct",
    };
    format!("conversations/{}-{}", safe_name(name), conversation.key)
}

pub(super) struct ConversationPages<'a> {
    site: Site<'a>,
    conversation: Conversation,
    /// The first day of each page so far.
    starts: Vec<Date>,
    /// The HTML of the last page's messages. It waits until it is known whether another page follows.
    messages: String,
    /// The latest day that has a heading on that page.
    day: Option<Date>,
    /// The page and the index of the latest message that is no reply.
    thread: (usize, Index),
}

impl<'a> ConversationPages<'a> {
    pub(super) fn new(site: Site<'a>, conversation: Conversation) -> Self {
        Self { site, conversation, starts: Vec::new(), messages: String::new(), day: None, thread: (0, 0) }
    }

    pub(super) fn add(&mut self, out: &mut dyn Output, message: &Message) -> io::Result<()> {
        let limit = if message.is_reply { 2 * PAGE_BYTES } else { PAGE_BYTES };
        if self.messages.len() >= limit {
            self.end_page(out, true)?;
        }
        let day = self.site.local(message.time).date();
        let begins_page = self.messages.is_empty();
        if begins_page {
            self.starts.push(day);
        }
        if !message.is_reply {
            self.thread = (self.starts.len(), message.index);
            if self.day.replace(day) != Some(day) {
                html! { h2.day { (self.site.day(day)) } }.render_to(&mut self.messages);
            }
        } else if begins_page {
            self.link_to_thread().render_to(&mut self.messages);
        }
        self.site.message(message).render_to(&mut self.messages);
        Ok(())
    }

    pub(super) fn finish(mut self, out: &mut dyn Output) -> io::Result<()> {
        self.end_page(out, false)?;
        let site = self.site;
        let content = html! {
            h2 { (site.message_count(self.conversation.messages)) }
            ul.rows {
                @for (number, start) in (1_usize..).zip(&self.starts) {
                    li {
                        div { a href={ (number) ".html" } { (site.say("Página ", "Page ")) (number) } }
                        span.note { (site.say("desde ", "from ")) (site.day(*start)) }
                    }
                }
            }
            @if !self.conversation.members.is_empty() {
                h2 { (site.say("Membros nesta exportação", "Members in this export")) }
                p { (site.names(&self.conversation.members)) }
            }
        };
        self.write(out, "index", &content)
    }

    fn link_to_thread(&self) -> Markup {
        let (page, index) = self.thread;
        let label =
            self.site.say("Mais respostas a uma mensagem da página ", "More replies to a message on page ");
        html! {
            p { a href={ (page) ".html#m" (index) } { (label) (page) } }
        }
    }

    fn end_page(&mut self, out: &mut dyn Output, has_next: bool) -> io::Result<()> {
        let site = self.site;
        let number = self.starts.len().max(1);
        let messages = mem::take(&mut self.messages);
        self.day = None;
        let navigation = html! {
            div.pager {
                span {
                    (site.say("Página ", "Page ")) (number)
                    a href="index.html" { (site.say("Páginas e membros", "Pages and members")) }
                }
                @if number > 1 {
                    a rel="prev" href={ (number - 1) ".html" } { (site.say("← Anterior", "← Previous")) }
                }
                @if has_next {
                    a rel="next" href={ (number + 1) ".html" } { (site.say("Próxima →", "Next →")) }
                }
            }
        };
        let content = html! {
            nav { (navigation) }
            @if messages.is_empty() {
                p { (site.say("Nenhuma mensagem nesta exportação.", "No messages in this export.")) }
            } @else {
                (PreEscaped(messages))
                (navigation)
            }
        };
        self.write(out, &number.to_string(), &content)
    }

    fn write(&self, out: &mut dyn Output, name: &str, content: &Markup) -> io::Result<()> {
        let Self { site, conversation, .. } = self;
        let content = html! {
            (tag(conversation.kind != Kind::Public, site.say("Conversa privada", "Private conversation")))
            (site.description(conversation))
            // A page may be printed or passed on alone, and must not look complete then.
            @if site.omits_messages() { dl.note { (site.message_limits()) } }
            (content)
        };
        let document = site.document(ROOT, &site.title(conversation), &content);
        write_file(out, &format!("{}/{name}.html", folder(conversation)), &document)
    }
}
