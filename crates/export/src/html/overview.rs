//! The first page, which says what the export covers, and the list of people.

use std::io;

use maud::{Markup, Render, html};
use papo_markup::with_emoji;

use super::conversation::folder;
use super::files::address;
use super::layout::tag;
use super::{Site, write_file};
use crate::model::{Conversation, Kind, Output};

/// A longer list of conversations is split into pages of its own.
pub(super) const LIST_LENGTH: usize = 1000;

impl Site<'_> {
    pub(super) fn write_index(self, out: &mut dyn Output) -> io::Result<()> {
        let limits = &self.contents.limits;
        let messages: u64 =
            self.contents.conversations.iter().map(|conversation| conversation.messages).sum();
        let answer = |is_included| if is_included { self.say("Sim", "Yes") } else { self.say("Não", "No") };
        let content = html! {
            dl {
                (fact(self.say("Exportado em", "Exported"), self.time(self.contents.time)))
                @if let Some(zone) = self.style.zone.iana_name() {
                    (fact(self.say("Fuso horário", "Time zone"), zone))
                }
                @if let Some(channel) = &limits.channel {
                    (fact(self.say("Só o canal", "Only the channel"), channel))
                }
                (self.message_limits())
                (fact(self.say("Mensagens", "Messages"), messages))
                (fact(self.say("Conversas privadas", "Private conversations"), answer(limits.private)))
                (fact(self.say("Arquivos", "Files"), answer(!limits.no_files)))
            }
            p.note {
                (self.say(
                    "Mensagens apagadas e versões anteriores das editadas ficam de fora. Arquivos executáveis ou de tipo desconhecido têm .txt no fim do nome.",
                    "Deleted messages and earlier versions of edited ones are not included. Files of active or unknown kinds have .txt added to their names.",
                ))
            }
            (self.section(out, Kind::Public, self.say("Canais", "Channels"))?)
            (self.section(out, Kind::Private, self.say("Canais privados", "Private channels"))?)
            (self.section(out, Kind::Group, self.say("Grupos", "Groups"))?)
            (self.section(out, Kind::Direct, self.say("Mensagens diretas", "Direct messages"))?)
        };
        write_file(
            out,
            "index.html",
            &self.document("", self.say("Histórico do chat", "Chat history"), &content),
        )
    }

    pub(super) fn omits_messages(self) -> bool {
        let limits = &self.contents.limits;
        limits.user.is_some() || limits.since.is_some() || limits.until.is_some()
    }

    /// The limits that leave out messages within a conversation.
    pub(super) fn message_limits(self) -> Markup {
        let limits = &self.contents.limits;
        html! {
            @if let Some(user) = &limits.user { (fact(self.say("Só a pessoa", "Only the person"), user)) }
            @if let Some(duplicates) = limits.user.as_ref().and_then(|_| self.contents.duplicates()) {
                (fact(self.say("Outras contas da pessoa", "The person's other accounts"), duplicates))
            }
            @if let Some(since) = limits.since { (fact(self.say("Desde", "From"), self.time(since))) }
            @if let Some(until) = limits.until { (fact(self.say("Até", "Until"), self.time(until))) }
        }
    }

    fn section(self, out: &mut dyn Output, kind: Kind, heading: &str) -> io::Result<Markup> {
        let mut listed: Vec<_> =
            self.contents.conversations.iter().filter(|conversation| conversation.kind == kind).collect();
        if listed.is_empty() {
            return Ok(html! {});
        }
        listed.sort_by_cached_key(|conversation| self.title(conversation).to_lowercase());
        if listed.len() <= LIST_LENGTH {
            return Ok(html! { h2 { (heading) } (self.list(&listed)) });
        }
        let mut links = Vec::new();
        for (number, part) in (1..).zip(listed.chunks(LIST_LENGTH)) {
            let path = format!("{kind:?}-{number}.html").to_lowercase();
            write_file(out, &path, &self.document("", heading, &self.list(part)))?;
            links.push(html! { a href=(path) { bdi { (self.title(part[0])) } " …" } });
        }
        Ok(html! {
            h2 { (heading) }
            ul.rows {
                @for link in links { li { (link) } }
            }
        })
    }

    fn list(self, listed: &[&Conversation]) -> Markup {
        html! {
            ul.rows {
                @for conversation in listed {
                    li {
                        div {
                            a href={ (address("", &folder(conversation))) "/1.html" } { bdi { (self.title(conversation)) } }
                            (self.description(conversation))
                        }
                        span.note { (self.message_count(conversation.messages)) }
                    }
                }
            }
        }
    }

    pub(super) fn description(self, conversation: &Conversation) -> Markup {
        html! {
            (tag(conversation.is_archived, self.say("Arquivado", "Archived")))
            @if let Some(subject) = &conversation.subject { div.note { (with_emoji(subject)) } }
        }
    }

    pub(super) fn people_page(self) -> String {
        let mut people: Vec<_> =
            self.contents.people.iter().filter(|(_, person)| person.name.is_some()).collect();
        people.sort_by_cached_key(|(id, _)| self.name(**id).to_lowercase());
        let content = html! {
            ul.rows {
                @for (id, person) in people {
                    li {
                        (self.avatar("", *id))
                        div {
                            (self.signature(*id))
                            (tag(person.is_admin, self.say("Administrador", "Administrator")))
                            (tag(person.is_guest, self.say("Convidado", "Guest")))
                            (tag(person.is_deactivated, self.say("Conta desativada", "Deactivated")))
                            @if let Some(email) = &person.email { div.note { (email) } }
                        }
                    }
                }
            }
        };
        self.document("", self.say("Pessoas", "People"), &content)
    }
}

fn fact(label: &str, value: impl Render) -> Markup {
    html! {
        dt { (label) }
        dd { (value) }
    }
}
