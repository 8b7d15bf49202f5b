//! Finds the message that a command names, and acts on it. Remembers the messages that are shown.

use papo_client::operation::{
    DeleteMessage, EditMessage, Extensions, Pin, React, SendMessage, SendToChannel,
};
use papo_client::query::{MarkRead, MessagePage, PresentMessage};
use papo_client::{ConversationName, Operation, Record};
use papo_protocol::log::NameRef;

use super::pages::{PageKind, PageQuery, Purpose};
use super::pending::Pending;
use super::{Chat, Controller, Notice};
use crate::command::{EDIT, LOG_IN_FIRST, MessageAction, MessageArgument, NOT_SENT};
use crate::known::SeenMessage;
use crate::language::{Both, say};

/// The keys `channel`, and `dst` or `with`.
pub(super) fn keys(of: &ConversationName) -> (Option<NameRef>, Option<NameRef>) {
    match of {
        ConversationName::Channel(channel) => (Some(channel.as_str().into()), None),
        ConversationName::User(user) => (None, Some(user.as_str().into())),
    }
}

/// The conversation that has these keys.
pub(crate) fn conversation(channel: Option<&String>, with: Option<&String>) -> Option<ConversationName> {
    channel.cloned().map(ConversationName::Channel).or_else(|| with.cloned().map(ConversationName::User))
}

/// A message to a channel or a user.
pub(super) fn message_to(of: &ConversationName, text: &str, extensions: Extensions) -> Operation {
    let (to, message) = (of.name().into(), text.into());
    match of {
        ConversationName::Channel(_) => SendToChannel { channel: to, message, extensions }.into(),
        ConversationName::User(_) => SendMessage { dst: to, message, extensions }.into(),
    }
}

/// The operation that changes a message, and the text that describes its failure. The servidor knows where the message
/// is: `of` is for what the user is shown.
fn change(target: u64, of: Option<&ConversationName>, action: &MessageAction) -> Option<(Operation, Both)> {
    let (channel, dst) = of.map(keys).unwrap_or_default();
    Some(match action {
        MessageAction::Edit(text) => (
            EditMessage { channel, dst, ..EditMessage::new(target, text.as_str().into()) }.into(),
            Both("a mensagem não mudou", "the message did not change"),
        ),
        MessageAction::Delete => (
            DeleteMessage { channel, dst, ..DeleteMessage::new(target) }.into(),
            Both("a mensagem não foi apagada", "the message was not deleted"),
        ),
        MessageAction::React { emoji, remove } => (
            React { channel, dst, ..React::new(target, emoji, *remove) }.into(),
            Both("as reações não mudaram", "the reactions did not change"),
        ),
        MessageAction::Pin { remove } => (
            Pin { channel, dst, ..Pin::new(target, *remove) }.into(),
            Both("as mensagens fixadas não mudaram", "the pinned messages did not change"),
        ),
        _ => return None,
    })
}

impl<C: Chat> Controller<C> {
    /// Takes the text with which the next line begins.
    pub(crate) fn draft(&mut self) -> Option<String> {
        self.draft.take()
    }

    /// The command that edits the user's message, if the last line sent or edited one.
    pub(crate) fn correction(&self) -> Option<String> {
        self.me.as_ref().filter(|me| me.has_just_written)?;
        self.edit_command(self.seen(MessageArgument::LastOwn)?)
    }

    fn edit_command(&self, message: &SeenMessage) -> Option<String> {
        // The editor would pass control characters on to the terminal.
        let text = message.text.as_ref()?.replace(|c: char| c.is_control() && c != '\n' && c != '\t', "");
        Some(format!("/{} {} {text}", EDIT.name(), self.known.seen.label(message.index)?))
    }

    /// The message, if it is known without asking.
    pub(super) fn seen(&self, message: MessageArgument) -> Option<&SeenMessage> {
        let seen = &self.known.seen;
        match message {
            MessageArgument::Last => None,
            MessageArgument::LastOwn => {
                seen.get(self.me.as_ref()?.last_own?).filter(|own| own.text.is_some())
            }
            MessageArgument::Label(label) => seen.labelled(label),
            MessageArgument::Index(index) => seen.get(index),
        }
    }

    pub(super) fn on_message(
        &mut self,
        message: MessageArgument,
        action: MessageAction,
    ) -> Result<(), String> {
        self.user().ok_or(LOG_IN_FIRST.said())?;
        match (self.seen(message).cloned(), message) {
            (Some(seen), _) => self.act(&seen, action),
            (None, MessageArgument::Label(label)) => Err(say!(
                "Não há mensagem {label}. Os nomes ficam depois da hora: /historico",
                "There is no message {label}. Names follow the time: /history"
            )),
            (None, MessageArgument::Index(index)) => match change(index, None, &action) {
                Some((operation, failed)) => {
                    self.do_it(operation, failed);
                    Ok(())
                }
                None => {
                    let of = self.current()?;
                    self.act(
                        &SeenMessage { index, of, thread: None, text: None, time: None, is_shown: false },
                        action,
                    )
                }
            },
            (None, MessageArgument::Last | MessageArgument::LastOwn) => {
                self.read_page(PageQuery::find(&self.current()?, None, message, action));
                Ok(())
            }
        }
    }

    pub(super) fn current(&self) -> Result<ConversationName, String> {
        Ok(ConversationName::Channel(self.context().channel()?.to_owned()))
    }

    fn act(&mut self, message: &SeenMessage, action: MessageAction) -> Result<(), String> {
        let SeenMessage { index, of, thread, .. } = message;
        match action {
            MessageAction::Edit(text) if self.interactive && message.text.as_ref() == Some(&text) => {
                self.notices.push(Notice::Remark(say!("(o texto é o mesmo)", "(the text is the same)")));
            }
            MessageAction::Draft if message.text.is_some() => self.draft = self.edit_command(message),
            MessageAction::Draft | MessageAction::ShowLink | MessageAction::Download(_) => {
                self.read_page(PageQuery::find(of, *thread, MessageArgument::Index(*index), action));
            }
            MessageAction::Reply(text) => {
                self.do_it(message_to(of, &text, Extensions::reply(thread.unwrap_or(*index))), NOT_SENT);
            }
            MessageAction::Upload(line) => self.upload((of.clone(), thread.or(Some(*index))), &line)?,
            MessageAction::ShowThread => self.read_page(PageQuery::thread(of, thread.unwrap_or(*index))),
            MessageAction::ShowContext => {
                let purpose = Purpose::Show(PageKind::Around(Some(*index)));
                self.read_page(PageQuery::around(of, *thread, *index, purpose));
            }
            MessageAction::MarkRead => {
                let (channel, with) = keys(of);
                let marker = MarkRead { channel, with, thread: *thread, upto: *index };
                self.request(Pending::MarkUpTo(marker));
            }
            action => {
                let (operation, failed) = change(*index, Some(of), &action).expect("the others are above");
                self.do_it(operation, failed);
            }
        }
        Ok(())
    }

    /// Continues a command with the page that was read to find its message.
    pub(super) fn found(
        &mut self,
        page: &MessagePage,
        wanted: MessageArgument,
        action: MessageAction,
    ) -> Result<(), String> {
        let wants_files = matches!(action, MessageAction::Download(_));
        let fits = |message: &&PresentMessage| match wanted {
            MessageArgument::Index(index) => message.index == index,
            MessageArgument::LastOwn => Some(message.user.as_str()) == self.user(),
            _ => !wants_files || !message.files.is_empty(),
        };
        let mut present = page.messages.iter().filter(|message| message.message.is_some());
        let of = conversation(page.channel.as_ref(), page.with.as_ref());
        let Some((message, of)) = present.rfind(fits).zip(of) else {
            return Err(match wanted {
                MessageArgument::LastOwn => {
                    say!("Nas últimas mensagens não há nenhuma sua.", "None of the last messages is yours.")
                }
                MessageArgument::Last if wants_files => {
                    say!("Nas últimas mensagens não há arquivos.", "None of the last messages has files.")
                }
                _ => say!("Não achei essa mensagem aqui.", "That message was not found here."),
            });
        };
        if action == MessageAction::ShowLink {
            self.notices.push(Notice::Link { index: message.index, link: message.link.clone() });
            return Ok(());
        }
        if let MessageAction::Download(folder) = &action {
            return self.download(message.files.iter().map(|file| file.id).collect(), folder, message.index);
        }
        let is_shown = self.known.seen.get(message.index).is_some_and(|seen| seen.is_shown);
        let seen = SeenMessage { is_shown, ..SeenMessage::present(message, &of) };
        self.known.seen.insert(seen.clone());
        self.act(&seen, action)
    }

    /// Remembers a message of a list from several conversations.
    pub(super) fn note_listed(
        &mut self,
        message: &PresentMessage,
        channel: Option<&String>,
        with: Option<&String>,
        title: Option<&str>,
    ) {
        let Some(of) = conversation(channel, with) else { return };
        if let Some(channel) = channel {
            self.learn_title(channel, title);
        }
        message.reply_to.inspect(|root| self.known.seen.refer_to(*root, &of, None));
        self.known.seen.insert(SeenMessage::present(message, &of));
    }

    /// Remembers what a record changes in what the user has seen.
    pub(super) fn note(&mut self, index: u64, record: &Record) {
        let of = match record.conversation() {
            Some(ConversationName::User(_)) if Some(record.from.as_str()) != self.user() => {
                ConversationName::User(record.from.clone())
            }
            Some(of) => of,
            None => return,
        };
        let seen = &mut self.known.seen;
        match &record.operation {
            Operation::SendToChannel(_) | Operation::SendMessage(_) => {
                let (thread, text) = (record.thread(), record.text().map(str::to_owned));
                thread.inspect(|root| seen.refer_to(*root, &of, None));
                seen.insert(SeenMessage { index, of, thread, text, time: Some(record.time), is_shown: true });
            }
            Operation::EditMessage(edit) => {
                seen.refer_to(edit.target, &of, edit.thread);
                edit.message.as_str().inspect(|text| seen.set_text(edit.target, Some(text)));
            }
            Operation::DeleteMessage(delete) => seen.set_text(delete.target, None),
            operation => {
                operation.handler().target_entry().inspect(|target| seen.refer_to(*target, &of, None));
            }
        }
    }

    /// Called when an operation of the user is stored under this index.
    pub(super) fn stored(&mut self, index: u64, own: &Record) {
        self.note(index, own);
        let written = match &own.operation {
            Operation::SendToChannel(_) => index,
            Operation::SendMessage(SendMessage { dst, .. }) => {
                // A private conversation is never the current one. The user has read it if they answer.
                self.mark_shown(&ConversationName::User(dst.display().to_owned()));
                self.warn_of_log();
                index
            }
            Operation::EditMessage(edit) => edit.target,
            _ => return,
        };
        if let Some(me) = &mut self.me {
            (me.last_own, me.has_just_written) = (Some(written), true);
        }
    }
}
