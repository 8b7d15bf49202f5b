//! Messages, and the sentences about other operations.

use jiff::Timestamp;
use papo_client::operation::{
    Ban, Color, ColorChange, DeleteAccount, EditMessage, InviteToChannel, Mentions, MentionsAll, Pin, React,
    RenameChannel, SetSubject, TransferChannel,
};
use papo_client::{ConversationName, Operation, Record};
use papo_protocol::FileInfo;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{NameRef, Text};

use super::markdown::{self, Mentioned};
use super::text::{INDENT, Writer};
use super::{clean, retention};
use crate::language::{Both, say};

/// The number of characters by which a sentence recalls a message.
const QUOTED: usize = 30;

/// A message, from a record or from a page.
pub(super) struct Message<'a> {
    /// Its name in commands, if that is to be shown.
    pub(super) label: Option<String>,
    pub(super) time: Option<WallTime>,
    pub(super) from: &'a str,
    pub(super) is_bot: bool,
    pub(super) color: Option<Color>,
    /// Its channel or its recipient.
    pub(super) to: &'a ConversationName,
    /// The name of the message that it answers, if that is to be shown.
    pub(super) answers: Option<String>,
    pub(super) text: Option<&'a str>,
    pub(super) files: Vec<&'a FileInfo>,
    pub(super) mentions: Mentioned<'a>,
}

impl Writer<'_> {
    /// Formats a record: a message, or a sentence about another operation. Returns `None` for operations that are not shown.
    pub(super) fn record(&self, record: &Record) -> Option<String> {
        let did = |what: &str| Some(self.did(&record.from, record.conversation().as_ref(), what));
        let change = |detail: Option<&str>| did(&channel_change(record.operation.wire_name(), detail)?);
        match &record.operation {
            Operation::SendToChannel(_) | Operation::SendMessage(_) => {
                // Scripts read these lines, and know neither labels nor replies.
                let label = |index| {
                    self.known.seen.label(index).filter(|_| self.text.terminal).map(|it| it.to_string())
                };
                let extensions = record.operation.extensions()?;
                Some(
                    self.message(&Message {
                        label: label(record.index),
                        time: Some(record.time),
                        from: &record.from,
                        // The user's own message is shown from the request, which has no mark.
                        is_bot: extensions.bot
                            || self.me == Some(&record.from) && self.known.bots.is_bot(&record.from),
                        color: extensions.color,
                        to: &record.conversation()?,
                        answers: record
                            .thread()
                            .and_then(label)
                            .map(|root| answered(root, extensions.also_to_channel)),
                        text: record.text(),
                        files: record.files().collect(),
                        mentions: mentioned(&extensions.mentions, extensions.mentions_all),
                    }),
                )
            }
            Operation::EditMessage(EditMessage {
                target, message, mentions, mentions_all, color, ..
            }) => {
                let message_name = self.label(*target);
                let head = did(&say!("editou {message_name}", "edited {message_name}"))?;
                // A later edit or a deletion has erased the text.
                let Some(text) = message.as_str() else { return Some(head) };
                let bar = self.text.paint.bar(if let ColorChange::To(color) = color { *color } else { None });
                Some(format!("{head}: {}", self.body(text, &mentioned(mentions, *mentions_all), &bar)))
            }
            Operation::TieGroup(tie) => {
                did(&channel_change(if tie.remove { "untie" } else { "tie" }, tie.group.as_str())?)
            }
            Operation::React(React { target, emoji, remove, .. }) => {
                let (emoji, message) = (clean::line(emoji), self.quote(*target));
                did(&if *remove {
                    say!("tirou {emoji} de {message}", "took {emoji} back from {message}")
                } else {
                    say!("reagiu com {emoji} a {message}", "reacted with {emoji} to {message}")
                })
            }
            Operation::Pin(Pin { target, remove, .. }) => {
                let message = self.quote(*target);
                did(&if *remove {
                    say!("soltou {message}", "unpinned {message}")
                } else {
                    say!("fixou {message}", "pinned {message}")
                })
            }
            Operation::MentionNewcomer(mention) => {
                let user = clean::line(mention.user.display());
                let message = self.quote(mention.target);
                did(&say!("mencionou {user} em {message}", "mentioned {user} in {message}"))
            }
            // A message with a caption names its controls in its own text.
            Operation::SetControls(set) if set.caption.is_none() => self.controls(set.target, &set.parsed()),
            // Scripts would take the line for something that somebody has done.
            Operation::AddPreview(preview) if self.text.terminal => {
                let title = clean::line(preview.0.title.as_ref()?.as_str()?);
                let message = self.label(preview.0.target);
                Some(self.remark(&say!("o link em {message}: {title}", "the link in {message}: {title}")))
            }
            Operation::DetachFile(detach) => {
                let message = self.quote(detach.target);
                did(&say!("removeu um arquivo de {message}", "removed a file from {message}"))
            }
            Operation::DeleteMessage(delete) => {
                let label = self.known.seen.label(delete.target).filter(|_| self.text.terminal);
                let label = label.map(|label| format!(" ({label})")).unwrap_or_default();
                did(&say!("apagou uma mensagem{label}", "deleted a message{label}"))
            }
            Operation::SetSubject(SetSubject { subject, .. }) => {
                change(subject.as_ref().and_then(Text::as_str))
            }
            Operation::RenameChannel(RenameChannel { title, .. }) => change(title.as_str()),
            Operation::InviteToChannel(InviteToChannel { user, .. })
            | Operation::Ban(Ban { user, .. })
            | Operation::TransferChannel(TransferChannel { user, .. }) => change(Some(user.display())),
            Operation::SetAnnouncements(setting) => change(setting.remove.then_some("true")),
            Operation::SetRetention(setting) => match setting.channel {
                Some(_) => did(&retention::change(setting.days)),
                None => Some(self.remark(&retention::of_chat(setting.days))),
            },
            Operation::DeleteChannel(delete) => {
                let channel = self.channel(delete.channel.display());
                did(&say!("apagou o canal {channel}", "deleted the channel {channel}"))
            }
            Operation::DeleteAccount(DeleteAccount { user: Some(user) }) => {
                let user = clean::line(user.display());
                did(&say!("apagou a conta {user}", "deleted the account {user}"))
            }
            operation => {
                self.setting(operation).map(|setting| self.remark(&setting)).or_else(|| change(None))
            }
        }
    }

    /// A sentence about another operation.
    pub(super) fn did(&self, from: &str, of: Option<&ConversationName>, what: &str) -> String {
        let who = if from.is_empty() { say!("um operador", "an operator") } else { self.name(from) };
        match of {
            Some(of) if matches!(of, ConversationName::Channel(_)) || self.me == Some(from) => {
                self.remark(&format!("{}: {who} {what}", self.place(of)))
            }
            _ => self.remark(&format!("{who} {what}")),
        }
    }

    pub(super) fn message(&self, message: &Message<'_>) -> String {
        let paint = self.text.paint;
        let from = self.person(message.from, message.is_bot);
        let head = match message.to {
            ConversationName::Channel(channel) => format!("{} {from}", paint.dim(&self.channel(channel))),
            ConversationName::User(user) if self.me == Some(message.from) => {
                format!("{} → {}", self.name(message.from), self.name(user))
            }
            ConversationName::User(user) => format!("{from} → {}", self.name(user)),
        };
        let text = match message.text {
            Some(text) => {
                self.body(text, &message.mentions, &paint.bar(message.color)) + &self.files(message)
            }
            None => paint.dim(&say!("(mensagem apagada)", "(deleted message)")),
        };
        let time = message.time.map(|time| self.time(time)).unwrap_or_default();
        let label = message.label.as_ref().map(|label| format!(" {label}")).unwrap_or_default();
        let answers =
            message.answers.as_ref().map(|root| paint.dim(&format!(" ↳ {root}"))).unwrap_or_default();
        format!("{} {head}{answers}: {text}", paint.dim(&(time + &label)))
    }

    /// The text of a message, with a bar before each line. Without styles, the marks of Markdown say more than their absence.
    pub(super) fn body(&self, text: &str, mentions: &Mentioned<'_>, bar: &str) -> String {
        if !self.text.paint.is_on() {
            return clean::lines(&self.bracketed(text), INDENT);
        }
        let lines = markdown::lines(
            text,
            mentions,
            &self.known.display_names,
            self.me,
            self.text.paint,
            self.highlights,
        );
        format!("{bar}{}", lines.join(&format!("\n{INDENT}{bar}")))
    }

    /// The name of a message in commands: its label for people, its index for scripts.
    pub(super) fn label(&self, index: u64) -> String {
        let label = self.known.seen.label(index).filter(|_| self.text.terminal);
        label.map_or_else(|| format!("^{index}"), |label| label.to_string())
    }

    /// The name of a message, and its first words if they are known.
    pub(super) fn quote(&self, index: u64) -> String {
        let label = self.label(index);
        let text = self.known.seen.get(index).and_then(|seen| seen.text.as_ref());
        let Some(text) = text.filter(|text| !text.is_empty()) else { return label };
        let start: String = text.chars().take_while(|c| *c != '\n').take(QUOTED).collect();
        let more = if start.len() < text.len() { "…" } else { "" };
        format!("{label} “{}{more}”", clean::line(&start))
    }

    /// The time of day, with the date if it is not today.
    pub(super) fn time(&self, time: WallTime) -> String {
        let Ok(timestamp) = Timestamp::from_nanosecond(i128::from(time.as_nanos())) else {
            return String::new();
        };
        let local = timestamp.to_zoned(self.text.zone.clone());
        let today = Timestamp::now().to_zoned(self.text.zone.clone()).date();
        let shape =
            if local.date() == today { "%H:%M" } else { Both("%d/%m/%Y %H:%M", "%Y-%m-%d %H:%M").said() };
        local.strftime(shape).to_string()
    }
}

/// What somebody did to a channel. `detail` is the user or the text of the operation, unless that is erased.
pub(super) fn channel_change(service: &str, detail: Option<&str>) -> Option<String> {
    Some(match (service, detail.map(|detail| clean::lines(detail, INDENT))) {
        ("subject", Some(subject)) => {
            say!("mudou o assunto para: {subject}", "changed the subject to: {subject}")
        }
        ("subject", None) => say!("mudou o assunto", "changed the subject"),
        ("rename", Some(title)) => {
            say!("mudou o nome do canal para #{title}", "renamed the channel to #{title}")
        }
        ("rename", None) => say!("mudou o nome do canal", "renamed the channel"),
        ("invite", Some(user)) => say!("trouxe {user}", "invited {user}"),
        ("remove", Some(user)) => say!("tirou {user}", "removed {user}"),
        ("transfer", Some(user)) => say!("passou o canal para {user}", "handed the channel over to {user}"),
        ("archive", _) => say!("arquivou o canal", "archived the channel"),
        ("unarchive", _) => say!("desarquivou o canal", "unarchived the channel"),
        ("make_public", _) => say!(
            "tornou o canal público: todos podem ler todo o histórico dele",
            "made the channel public: everybody can read its whole history"
        ),
        ("announcements", None) => say!(
            "reservou o canal para anúncios: só alguns publicam, e todos reagem e respondem",
            "reserved the channel for announcements: only some post, and everybody reacts and replies"
        ),
        ("announcements", Some(_removed)) => {
            say!("deixou todos publicarem de novo", "let everybody post again")
        }
        ("tie", Some(group)) => say!(
            "ligou o grupo {group} ao canal: quem está nele entra aqui",
            "tied the group {group} to the channel: its people enter here"
        ),
        ("untie", Some(group)) => {
            say!("desligou o grupo {group} do canal", "untied the group {group} from the channel")
        }
        ("retention", Some(days)) => retention::change(days.parse().ok()?),
        _ => return None,
    })
}

/// The name of the message that a reply answers, and whether the reply is in the conversation too.
pub(super) fn answered(root: String, also_to_channel: bool) -> String {
    if also_to_channel {
        say!("{root} (também na conversa)", "{root} (also in the conversation)")
    } else {
        root
    }
}

fn mentioned(mentions: &Mentions, MentionsAll(all): MentionsAll) -> Mentioned<'_> {
    Mentioned { users: mentions.0.iter().map(NameRef::display).collect(), all }
}
