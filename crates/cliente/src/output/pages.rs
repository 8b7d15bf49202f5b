//! Pages of messages as they are now.

use papo_client::ConversationName;
use papo_client::query::{MessagePage, PresentMessage};
use papo_protocol::ReactionGroup;
use papo_protocol::clock::timestamp;

use super::clean;
use super::markdown::Mentioned;
use super::records::{Message, answered, channel_change};
use super::team::membership;
use super::text::Writer;
use crate::controller::PageKind;
use crate::language::say;

/// The prefix of the line below a message. No line of a text has it.
const BELOW: &str = "      └ ";
/// The most people who are named for a reaction. More are counted.
const NAMED: usize = 3;

impl Writer<'_> {
    pub(super) fn present_page(&self, of: &ConversationName, page: &MessagePage, kind: PageKind) -> String {
        if kind == PageKind::Pinned {
            return self.pins(of, page);
        }
        if page.messages.is_empty() && page.events.is_empty() && page.root.is_none() {
            return self.nothing(of, kind == PageKind::Older);
        }
        let opened = if let PageKind::Around(index) = kind { index.or(page.found) } else { None };
        let message = |message: &PresentMessage| {
            let mark =
                if Some(message.index) == opened { self.text.paint.open("▶ ") } else { String::new() };
            (message.index, mark + &self.present(of, message, page.root.is_none()))
        };
        let events = page.events.iter().filter_map(|event| {
            let what = match event.service.as_str() {
                "join" => membership(true).to_owned(),
                "tie" if event.details.contains_key("remove") => {
                    channel_change("untie", event.details.get("group").map(String::as_str))?
                }
                service => channel_change(service, event.details.values().next().map(String::as_str))?,
            };
            Some((event.index, self.did(&event.by, Some(of), &what)))
        });
        let mut rows: Vec<_> = page.messages.iter().map(message).chain(events).collect();
        rows.sort_by_key(|(index, _)| *index);

        let mut lines: Vec<_> = page.root.iter().map(|root| message(root).1).collect();
        lines.extend(page.older.then(|| self.before(of, page)));
        lines.extend(rows.into_iter().map(|(_, row)| row));
        lines.push(self.after(of, page));
        lines.join("\n")
    }

    fn pins(&self, of: &ConversationName, page: &MessagePage) -> String {
        let place = self.place(of);
        if page.messages.is_empty() {
            return self.remark(&say!("nada está fixado: {place}", "nothing is pinned: {place}"));
        }
        let mut lines = vec![self.remark(&say!("mensagens fixadas: {place}", "pinned messages: {place}"))];
        lines.extend(page.messages.iter().map(|message| self.present(of, message, true)));
        lines.join("\n")
    }

    /// Says that there are older messages.
    fn before(&self, of: &ConversationName, page: &MessagePage) -> String {
        if page.root.is_some() {
            return self.remark(&say!("(há mensagens mais antigas)", "(there are older messages)"));
        }
        let of = self.typed(of);
        self.remark(&if self.text.terminal {
            say!(
                "(há mensagens mais antigas: /historico {of} mais)",
                "(there are older messages: /history {of} more)"
            )
        } else {
            say!(
                "(há mensagens mais antigas: /mensagens {of} mais)",
                "(there are older messages: /messages {of} more)"
            )
        })
    }

    /// Says what the page was of, and how to go on.
    fn after(&self, of: &ConversationName, page: &MessagePage) -> String {
        let place = self.place(of);
        let mut text = match page.root.as_ref().map(|root| self.label(root.index)) {
            Some(root) => say!(
                "até aqui: o tópico {root}, {place}; para responder: /responder {root} MENSAGEM",
                "up to here: the thread {root}, {place}; to reply: /reply {root} MESSAGE"
            ),
            None => say!("até aqui: {place}", "up to here: {place}"),
        };
        if let Some(last) = page.messages.last().filter(|_| page.newer).map(|last| self.label(last.index)) {
            text += &say!(" (há mais novas: /abrir {last})", " (there are newer ones: /open {last})");
        }
        self.remark(&text)
    }

    /// A message, and below it what has happened to it. `alone` says that the page does not show its thread.
    pub(super) fn present(&self, of: &ConversationName, message: &PresentMessage, alone: bool) -> String {
        let to = match (of, self.me) {
            (ConversationName::User(_), Some(me)) if message.user != me => {
                &ConversationName::User(me.to_owned())
            }
            _ => of,
        };
        let label = self.label(message.index);
        let mut notes: Vec<_> = message
            .grouped_reactions()
            .iter()
            .map(|group| self.reaction(group, &message.givers(group)))
            .collect();
        notes.extend(message.edited.as_ref().map(|_| say!("editada", "edited")));
        notes.extend(message.pinned.then(|| match message.pinned_by.as_ref().map(|user| self.name(user)) {
            Some(user) => say!("fixada por {user}", "pinned by {user}"),
            None => say!("fixada", "pinned"),
        }));
        if message.message.as_deref() == Some("") && message.files.is_empty() {
            notes.push(say!("arquivo removido", "file removed"));
        }
        notes.extend(match message.replies {
            0 => None,
            _ if !alone => None,
            1 => Some(say!("1 resposta: /topico {label}", "1 reply: /thread {label}")),
            replies => {
                Some(say!("{replies} respostas: /topico {label}", "{replies} replies: /thread {label}"))
            }
        });
        let loss = message.text_lost.then(|| say!("(o texto se perdeu)", "(the text is lost)"));
        let line = self.message(&Message {
            label: Some(label),
            time: timestamp::parse(&message.timestamp),
            from: &message.user,
            is_bot: message.bot,
            color: message.color,
            to,
            answers: message.reply_to.map(|root| answered(self.label(root), message.also_to_channel)),
            text: message.message.as_deref().or(loss.as_deref()),
            files: message.files.iter().collect(),
            mentions: Mentioned {
                users: message.mentions.iter().map(String::as_str).collect(),
                all: message.mentions_all,
            },
        });
        if notes.is_empty() {
            return line;
        }
        format!("{line}\n{}", self.text.paint.dim(&format!("{BELOW}{}", notes.join(" · "))))
    }

    fn reaction(&self, group: &ReactionGroup, users: &[&str]) -> String {
        let emoji = group.variants.first().filter(|_| group.variants.len() == 1).unwrap_or(&group.emoji);
        let who = if users.len() > NAMED {
            group.count.to_string()
        } else {
            users.iter().map(|user| self.name(user)).collect::<Vec<_>>().join(", ")
        };
        format!("{} {who}", clean::line(emoji))
    }
}
