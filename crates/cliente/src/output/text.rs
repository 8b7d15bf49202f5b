//! Text output for people.

use jiff::Timestamp;
use jiff::tz::TimeZone;
use papo_client::operation::{Ban, DeleteAccount, InviteToChannel, SetSubject};
use papo_client::{
    Answer, Answered, ChannelInfo, ConversationName, Failure, Operation, Reason, Record, Refusal,
    RequestOutcome,
};
use papo_core::clock::WallTime;

use super::paint::Paint;
use super::{clean, is_message};
use crate::command::{ReadHistory, quoted};
use crate::controller::Notice;
use crate::language::{Both, say};

/// The prefix of every further line of a message.
const INDENT: &str = "      │ ";

/// The settings of text output.
#[derive(Clone, Debug)]
pub(crate) struct Text {
    pub(crate) paint: Paint,
    pub(crate) zone: TimeZone,
}

impl Text {
    pub(super) fn tell(&self, notice: &Notice, me: Option<&str>) -> Option<String> {
        Some(match notice {
            Notice::Connected { again: false } | Notice::Following(_) => return None,
            Notice::Connected { again: true } => self.remark(&say!("de volta ao chat", "connected again")),
            Notice::Lost { never_at: None } => {
                self.paint.bad(&say!(
                    "* sem conexão com o chat; tentando de novo…",
                    "* no connection to the chat; trying again…"
                ))
            }
            Notice::Lost { never_at: Some(brokers) } => self.paint.bad(&say!(
                "* esperando pelo chat: ninguém responde em {brokers}. Ele já está no ar? O endereço (--broker) está certo?",
                "* waiting for the chat: nobody answers at {brokers}. Is it running? Is the address (--broker) right?"
            )),
            Notice::Unavailable(why) => {
                self.bad(&say!("o chat está no ar, mas não atende agora", "the chat is running, but cannot serve now"), why)
            },
            Notice::LoggedIn { user } => {
                let user = clean::line(user);
                self.remark(&say!("você entrou como {user}", "you are logged in as {user}"))
            }
            Notice::LoggedOut { user } => {
                let user = clean::line(user);
                self.remark(&say!("{user} saiu", "{user} has left"))
            }
            Notice::SessionRejected(failure) => {
                self.bad(&say!("a sessão não vale mais", "you were logged out"), failure)
            }
            Notice::Restored(_) => self.remark(&say!(
                "o chat voltou a um backup: as últimas mensagens acima podem não existir mais",
                "the chat was restored from a backup: the latest messages above may no longer exist"
            )),
            Notice::Unfollowed(channel) => {
                let channel = channel_name(channel);
                self.remark(&say!("você não segue mais {channel}", "you no longer follow {channel}"))
            }
            Notice::Entered { channel, created } => {
                let channel = channel_name(channel);
                self.remark(&if *created {
                    say!("{channel} foi criado, e você está nele", "{channel} was created, and you are in it")
                } else {
                    say!("você está em {channel}", "you are in {channel}")
                })
            }
            Notice::CaughtUp { missed: 0, back: true, .. } => {
                self.remark(&say!("você não perdeu nada", "you have missed nothing"))
            }
            Notice::CaughtUp { missed: 0, .. } => return None,
            Notice::CaughtUp { missed: 1, .. } => {
                self.remark(&say!("1 mensagem de enquanto você esteve fora", "1 message while you were away"))
            }
            Notice::CaughtUp { missed, .. } => self.remark(&say!(
                "{missed} mensagens de enquanto você esteve fora",
                "{missed} messages while you were away"
            )),
            Notice::Message { shown, settled: true } => {
                let settled = say!("foi guardada, afinal", "was stored after all");
                marked(&self.record(&shown.record, me)?, &self.paint.good("✓"), &settled)
            }
            // It was already shown when it was answered.
            Notice::Message { shown, .. } if shown.own.is_some() => return None,
            Notice::Message { shown, .. } => self.record(&shown.record, me)?,
            Notice::Pending { late: false, .. } => return None,
            Notice::Pending { own, late: true, .. } => {
                marked(&self.record(own, me)?, &self.paint.open("…"), "")
            }
            Notice::Answered { answered, own, failed, hint } => {
                return self.answered(answered, own.as_deref(), failed.said(), hint.as_deref());
            }
            Notice::Users(users) if users.is_empty() => self.remark(&say!("não há usuários", "there are no users")),
            Notice::Users(users) => list(users.iter().map(|user| clean::line(user))),
            Notice::Channels { all, .. } if all.is_empty() => {
                self.remark(&say!(
                    "não há canais; crie um: /canal CANAL",
                    "there are no channels; create one: /channel CHANNEL"
                ))
            }
            Notice::Channels { all, followed } => list(all.iter().map(|channel| {
                let mark = if followed.contains(channel) { " ✓" } else { "" };
                channel_name(channel) + mark
            })),
            Notice::About(about) => self.about(about),
            Notice::History(page) if page.messages.is_empty() => self.nothing(&page.of, page.older),
            Notice::History(page) => self.page(page, me),
            Notice::Invitation { user, invitation } => {
                let whom = user.as_ref().map_or_else(|| say!("uma pessoa", "one person"), |user| clean::line(user));
                let how = say!(
                    "um convite para {whom}; vale uma vez, por 7 dias, no lugar da senha:",
                    "an invitation for {whom}; it works once, for 7 days, in place of a password:"
                );
                format!("{}\n{}", self.remark(&how), invitation.reveal())
            }
            Notice::Mistake(text) => self.paint.bad(&format!("✗ {}", clean::lines(text, INDENT))),
            Notice::Remark(text) => clean::lines(text, ""),
        })
    }

    fn answered(
        &self,
        answered: &Answered,
        own: Option<&Record>,
        failed: &str,
        hint: Option<&str>,
    ) -> Option<String> {
        let (mark, paint): (_, fn(Paint, &str) -> String) = match &answered.outcome {
            RequestOutcome::Stored(_) => ("✓", Paint::good),
            RequestOutcome::Refused(_) | RequestOutcome::Failed(_) => ("✗", Paint::bad),
            RequestOutcome::Unknown(_) => ("?", Paint::open),
        };
        let why = answered.outcome.failure().map(explanation);
        if let Some(why) = why.as_ref().filter(|_| leads_to_a_question(answered)) {
            return Some(self.remark(why));
        }
        // A failed operation must not be shown as if it had happened.
        let own = own.filter(|own| why.is_none() || is_message(own));
        let text = match (own.and_then(|own| self.record(own, Some(&own.from))), why) {
            (Some(own), why) => marked(&own, &paint(self.paint, mark), &why.unwrap_or_default()),
            (None, Some(why)) => paint(self.paint, &format!("{mark} {failed}: {why}")),
            (None, None) => return self.subject(answered),
        };
        let hint = hint.map(|hint| format!(" ({})", clean::line(hint))).unwrap_or_default();
        Some(text + &hint)
    }

    /// The subject of a channel that was just entered.
    fn subject(&self, answered: &Answered) -> Option<String> {
        let RequestOutcome::Stored(Answer::Done(_, done)) = &answered.outcome else { return None };
        let channel = done.channel.as_deref().filter(|_| answered.service.as_str() == "join")?;
        let subject = done.subject.as_ref()?;
        Some(self.remark(&format!("{}: {}", channel_name(channel), about(subject))))
    }

    fn about(&self, ChannelInfo { channel, subject, owner, private, users }: &ChannelInfo) -> String {
        let subject = match subject {
            Some(subject) => about(subject),
            None => say!("sem assunto; diga um: /assunto TEXTO", "no subject; set one: /subject TEXT"),
        };
        let kind = if *private { Both(" (privado)", " (private)").said() } else { "" };
        let head = self.remark(&format!("{}{kind}: {subject}", channel_name(channel)));
        let people = users.iter().map(|user| {
            let is_owner = Some(user) == owner.as_ref();
            let role = Both(" (quem cuida do canal)", " (owner of the channel)");
            clean::line(user) + if is_owner { role.said() } else { "" }
        });
        format!("{head}\n{}", list(people)).trim_end().to_owned()
    }

    fn page(&self, ReadHistory { of, messages, more, .. }: &ReadHistory, me: Option<&str>) -> String {
        let mut lines = Vec::with_capacity(messages.len() + 2);
        if *more {
            let of = typed(of);
            lines.push(self.remark(&say!(
                "(há mensagens mais antigas: /historico {of} mais)",
                "(there are older messages: /history {of} more)"
            )));
        }
        lines.extend(messages.iter().filter_map(|record| self.record(record, me)));
        let place = place(of);
        lines.push(self.remark(&say!("até aqui: {place}", "up to here: {place}")));
        lines.join("\n")
    }

    fn nothing(&self, of: &ConversationName, older: bool) -> String {
        let what = if older {
            say!("não há mensagens mais antigas", "there are no older messages")
        } else {
            say!("nada foi dito ainda", "nothing has been said yet")
        };
        self.remark(&format!("{what}: {}", place(of)))
    }

    /// Formats a record: a message, or a sentence about another operation. Returns `None` for operations that are not shown.
    fn record(&self, record: &Record, me: Option<&str>) -> Option<String> {
        match &record.operation {
            Operation::SendToChannel(_) | Operation::SendMessage(_) => self.message(record, me),
            Operation::SetSubject(SetSubject { subject, .. }) => {
                let subject = subject.as_ref().and_then(|subject| subject.as_str());
                let subject = subject.map(|subject| clean::lines(subject, INDENT));
                let what = match subject {
                    Some(subject) => {
                        say!("mudou o assunto para: {subject}", "changed the subject to: {subject}")
                    }
                    // There is no subject, or a later one has replaced it.
                    None => say!("mudou o assunto", "changed the subject"),
                };
                Some(self.did(record, me, &what))
            }
            Operation::DeleteMessage(_) => {
                Some(self.did(record, me, &say!("apagou uma mensagem", "deleted a message")))
            }
            Operation::InviteToChannel(InviteToChannel { user, .. }) => {
                let user = clean::line(user.display());
                Some(self.did(record, me, &say!("trouxe {user}", "invited {user}")))
            }
            Operation::Ban(Ban { user, .. }) => {
                let user = clean::line(user.display());
                Some(self.did(record, me, &say!("tirou {user}", "removed {user}")))
            }
            Operation::DeleteAccount(DeleteAccount { user: Some(user) }) => {
                let user = clean::line(user.display());
                Some(self.did(record, me, &say!("apagou a conta {user}", "deleted the account {user}")))
            }
            _ => None,
        }
    }

    /// A sentence about another operation.
    fn did(&self, record: &Record, me: Option<&str>, what: &str) -> String {
        let who = name(&record.from, me);
        match record.conversation() {
            Some(ConversationName::Channel(channel)) => {
                self.remark(&format!("{}: {who} {what}", channel_name(&channel)))
            }
            Some(of) if me == Some(record.from.as_str()) => {
                self.remark(&format!("{}: {who} {what}", place(&of)))
            }
            _ => self.remark(&format!("{who} {what}")),
        }
    }

    fn message(&self, record: &Record, me: Option<&str>) -> Option<String> {
        let from = self.paint.person(&record.from, &clean::line(&record.from));
        let head = match record.conversation()? {
            ConversationName::Channel(channel) => {
                format!("{} {from}", self.paint.dim(&channel_name(&channel)))
            }
            ConversationName::User(user) if me == Some(record.from.as_str()) => {
                format!("{} → {}", name(&record.from, me), name(&user, me))
            }
            ConversationName::User(user) => format!("{from} → {}", name(&user, me)),
        };
        let text = match record.text() {
            Some(text) => clean::lines(text, INDENT),
            None => self.paint.dim(&say!("(mensagem apagada)", "(deleted message)")),
        };
        Some(format!("{} {head}: {text}", self.paint.dim(&self.time(record.time))))
    }

    /// The time of day, with the date if it is not today.
    fn time(&self, time: WallTime) -> String {
        let Ok(timestamp) = Timestamp::from_nanosecond(i128::from(time.as_nanos())) else {
            return String::new();
        };
        let local = timestamp.to_zoned(self.zone.clone());
        let today = Timestamp::now().to_zoned(self.zone.clone()).date();
        let shape =
            if local.date() == today { "%H:%M" } else { Both("%d/%m/%Y %H:%M", "%Y-%m-%d %H:%M").said() };
        local.strftime(shape).to_string()
    }

    fn remark(&self, text: &str) -> String {
        self.paint.dim(&format!("* {text}"))
    }

    fn bad(&self, what: &str, failure: &Failure) -> String {
        self.paint.bad(&format!("✗ {what}: {}", explanation(failure)))
    }
}

/// Whether the login failed only for lack of what the user is asked for next.
fn leads_to_a_question(answered: &Answered) -> bool {
    let reason = answered.outcome.failure().map(|failure| failure.reason);
    let lacks = [Refusal::UserExists.into(), Reason::PasswordRequired, Reason::InvitationRequired];
    answered.service.as_str() == "login" && reason.is_some_and(|reason| lacks.contains(&reason))
}

/// A failure, explained in the chosen language.
fn explanation(failure: &Failure) -> String {
    let Failure { description, english, .. } = failure;
    clean::line(&say!("{description}", "{english}"))
}

/// A user, as part of a sentence.
fn name(user: &str, me: Option<&str>) -> String {
    if me == Some(user) { say!("você", "you") } else { clean::line(user) }
}

fn about(subject: &str) -> String {
    let subject = clean::lines(subject, INDENT);
    say!("o assunto é: {subject}", "the subject is: {subject}")
}

/// A conversation, as part of a sentence.
fn place(of: &ConversationName) -> String {
    match of {
        ConversationName::Channel(channel) => channel_name(channel),
        ConversationName::User(user) => {
            let user = clean::line(user);
            say!("a conversa com {user}", "the conversation with {user}")
        }
    }
}

/// A conversation, as an argument of a command.
fn typed(of: &ConversationName) -> String {
    clean::line(&match of {
        ConversationName::Channel(channel) => quoted(channel),
        ConversationName::User(user) => format!("@{}", quoted(user)),
    })
}

fn channel_name(channel: &str) -> String {
    format!("#{}", clean::line(channel))
}

fn list(items: impl Iterator<Item = String>) -> String {
    items.map(|item| format!("  {item}")).collect::<Vec<_>>().join("\n")
}

/// The user's own record with its status.
fn marked(own: &str, mark: &str, remark: &str) -> String {
    let dash = if remark.is_empty() { "" } else { " — " };
    format!("{own} {mark}{dash}{remark}")
}

#[cfg(test)]
mod tests {
    use papo_client::operation::{Join, Leave, OperationReply, SendMessage, SendToChannel};
    use papo_client::{Answer, Reason, Refusal, RequestId, Service};
    use papo_core::log::Text as Words;

    use super::*;
    use crate::output::tests::{record, shown};

    fn text() -> Text {
        Text { paint: Paint::new(false, |_| None), zone: TimeZone::UTC }
    }

    fn geral() -> ConversationName {
        ConversationName::Channel("geral".to_owned())
    }

    /// What `ana` sees of a message from `bia` in `geral`.
    fn told(message: impl Into<Words>) -> String {
        let publish = SendToChannel { channel: "geral".into(), message: message.into() };
        text().tell(&shown(record("bia", publish), geral()), Some("ana")).expect("it is told")
    }

    #[test]
    fn a_message_shows_its_time_channel_author_and_text() {
        assert_eq!(told("bom dia"), "03/11/2025 21:14 #geral bia: bom dia");
        let private = record("bia", SendMessage { dst: "ana".into(), message: "oi".into() });
        let told = text().tell(&shown(private, ConversationName::User("ana".to_owned())), Some("ana"));
        assert_eq!(told.as_deref(), Some("03/11/2025 21:14 bia → você: oi"));
    }

    #[test]
    fn channel_members_are_listed_with_the_subject() {
        let users = vec!["ana".to_owned(), "bia".to_owned()];
        let about = ChannelInfo {
            channel: "obras".to_owned(),
            subject: Some("a ponte".to_owned()),
            owner: Some("bia".to_owned()),
            private: true,
            users,
        };
        let told = text().tell(&Notice::About(about.into()), Some("ana")).expect("it is told");
        assert_eq!(told, "* #obras (privado): o assunto é: a ponte\n  ana\n  bia (quem cuida do canal)");
    }

    #[test]
    fn an_erased_message_is_shown_as_erased() {
        assert_eq!(told(Words::Erased([0; 16])), "03/11/2025 21:14 #geral bia: (mensagem apagada)");
    }

    #[test]
    fn operations_without_a_sentence_are_not_shown() {
        let join = record("bia", Join { channel: "geral".into() });
        assert_eq!(text().tell(&shown(join, geral()), Some("ana")), None);
    }

    #[test]
    fn a_message_cannot_imitate_another_users_line() {
        let told = told("oi\n03/11/2025 21:15 #geral ana: \u{1b}[31meu devo 100");
        let lines: Vec<_> = told.lines().collect();
        assert_eq!(lines[1], "      │ 03/11/2025 21:15 #geral ana: ␛[31meu devo 100");
    }

    fn answered(own: Record, outcome: RequestOutcome) -> Option<String> {
        let service = Service::from(&own.operation);
        let answered = Answered { request: RequestId::from("one"), service, seen: 0, index: 7, outcome };
        let notice = Notice::Answered {
            answered: Box::new(answered),
            own: Some(own.into()),
            failed: Both("não deu para sair", "you could not leave"),
            hint: None,
        };
        text().tell(&notice, Some("ana"))
    }

    fn refused(reason: impl Into<Reason>) -> RequestOutcome {
        RequestOutcome::Refused(Failure::new(None, reason.into()))
    }

    #[test]
    fn an_own_message_is_shown_once_with_its_status() {
        let own = || record("ana", SendMessage { dst: "bia".into(), message: "oi".into() });
        let mut delivered = shown(own(), ConversationName::User("bia".to_owned()));
        if let Notice::Message { shown, .. } = &mut delivered {
            shown.own = Some(RequestId::from("one"));
        }
        assert_eq!(text().tell(&delivered, Some("ana")), None);
        let stored =
            RequestOutcome::Stored(Answer::Done(Service::from(&own().operation), OperationReply::default()));
        for (outcome, expected) in [
            (stored, "você → bia: oi ✓"),
            (refused(Refusal::NoSuchRecipient), "você → bia: oi ✗ — Usuário de destino não existe."),
        ] {
            let told = answered(own(), outcome).expect("it is told");
            assert!(told.ends_with(expected), "{told}");
        }
    }

    #[test]
    fn failures_of_operations_without_a_sentence_are_shown() {
        let told = answered(record("ana", Leave { channel: "nada".into() }), refused(Refusal::NoSuchChannel));
        assert_eq!(told.as_deref(), Some("✗ não deu para sair: Canal não existe."));
    }
}
