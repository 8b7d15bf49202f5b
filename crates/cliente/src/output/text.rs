//! Text output for people.

use jiff::tz::TimeZone;
use papo_client::json::is_message;
use papo_client::{
    Answer, Answered, ChannelInfo, ConversationName, Failure, Operation, Reason, Record, Refusal,
    RequestOutcome,
};
use papo_protocol::wire::names;

use super::clean;
use super::lists::{announcements, kind};
use super::paint::Paint;
use crate::command::{ReadHistory, quoted};
use crate::controller::Notice;
use crate::known::KnownNames;
use crate::language::{Both, say};

/// The prefix of every further line of a message.
pub(super) const INDENT: &str = "      │ ";

/// What precedes the name of a bot.
const BOT: &str = "[bot] ";

const BELL: &str = "\x07";

/// The settings of text output.
#[derive(Clone, Debug)]
pub(crate) struct Text {
    pub(crate) paint: Paint,
    pub(crate) zone: TimeZone,
    /// Whether a person reads it. Lines for scripts keep their form: no labels, and channels by their first names.
    pub(crate) terminal: bool,
}

/// Formats notices for one user, with what is known at that moment.
pub(super) struct Writer<'a> {
    pub(super) text: &'a Text,
    pub(super) me: Option<&'a str>,
    pub(super) known: &'a KnownNames,
    /// What stands out in a message that a search has found.
    pub(super) highlights: &'a [String],
}

impl Text {
    pub(super) fn tell(&self, notice: &Notice, me: Option<&str>, known: &KnownNames) -> Option<String> {
        Writer { text: self, me, known, highlights: &[] }.notice(notice)
    }
}

impl Writer<'_> {
    fn notice(&self, notice: &Notice) -> Option<String> {
        Some(match notice {
            Notice::Connected { again: false } | Notice::Following(_) => return None,
            Notice::Signal(signal) => self.signal(signal)?,
            Notice::Controls(message, controls) => self.controls(*message, controls)?,
            Notice::Connected { again: true } => self.remark(&say!("de volta ao chat", "connected again")),
            Notice::Lost { never_at: None } => {
                self.text.paint.bad(&say!(
                    "* sem conexão com o chat; tentando de novo…",
                    "* no connection to the chat; trying again…"
                ))
            }
            Notice::Lost { never_at: Some(brokers) } => self.text.paint.bad(&say!(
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
            Notice::Unfollowed { channel, unasked: true } if self.text.terminal => {
                let channel = self.channel(channel);
                self.text.paint.open(&say!(
                    "* você não está mais em {channel}: alguém tirou você ou apagou o canal, ou você saiu em outro aparelho",
                    "* you are no longer in {channel}: somebody removed you or deleted it, or you left on another device"
                ))
            }
            Notice::Unfollowed { channel, .. } => {
                let channel = self.channel(channel);
                self.remark(&say!("você não segue mais {channel}", "you no longer follow {channel}"))
            }
            Notice::Entered { channel, created } => {
                let channel = self.channel(channel);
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
            Notice::Message { shown, settled: true, .. } => {
                let settled = say!("foi guardada, afinal", "was stored after all");
                marked(&self.record(&shown.record)?, &self.text.paint.good("✓"), &settled)
            }
            // It expired while the user was away.
            Notice::Message { shown, .. } if shown.record.operation.extensions().is_some_and(|it| it.expired) => return None,
            // It was already shown when it was answered.
            Notice::Message { shown, .. } if shown.own.is_some() => return None,
            Notice::Message { shown, rings, .. } => self.record(&shown.record)? + if *rings { BELL } else { "" },
            Notice::Pending { late: false, .. } => return None,
            Notice::Pending { own, late: true, .. } => {
                marked(&self.record(own)?, &self.text.paint.open("…"), "")
            }
            Notice::Answered { answered, own, failed, hint } => {
                let status = self.answered(answered, own.as_deref(), failed.said(), hint.as_deref());
                let lines: Vec<_> = status.into_iter().chain(self.results(answered, own.as_deref())).collect();
                return (!lines.is_empty()).then(|| lines.join("\n"));
            }
            Notice::Channels { all, .. } if all.is_empty() => self.no_channels(),
            Notice::Channels { all, followed } => list(all.iter().map(|channel| {
                let mark = if followed.contains(channel) { " ✓" } else { "" };
                format!("#{}{mark}", clean::line(channel))
            })),
            Notice::Reply(answered) => match &answered.outcome {
                RequestOutcome::Stored(Answer::Users(users)) if users.is_empty() => {
                    self.remark(&say!("não há usuários", "there are no users"))
                }
                RequestOutcome::Stored(Answer::Users(users)) => list(users.iter().map(|user| self.plain(user))),
                RequestOutcome::Stored(Answer::About(about)) => self.about(about),
                RequestOutcome::Stored(Answer::Read(reply)) => self.reply(reply)?,
                _ => return None,
            },
            Notice::Page { of, page, kind } => self.present_page(of, page, *kind),
            Notice::Followed(reply) => {
                let reply = self.label(*reply);
                self.remark(&say!("{reply} é de um tópico que você segue", "{reply} is in a thread that you follow")) + BELL
            }
            Notice::Mentioned(message) => {
                let message = self.label(*message);
                self.remark(&say!("{message} menciona uma equipe sua", "{message} mentions a team of yours")) + BELL
            }
            Notice::Hits { page, is_older } => self.hits(page, *is_older),
            Notice::People(people) => self.people(people),
            Notice::Tokens { channel: None, list } => self.tokens(list),
            Notice::Tokens { channel: Some(channel), list } => self.hooks(channel, &list.tokens),
            Notice::Member { channel, user, has_joined } => self.member(channel, user, *has_joined),
            Notice::Expired(of) => {
                let place = self.place(of);
                self.remark(&say!(
                    "{place}: a retenção apagou mensagens antigas que estão acima",
                    "{place}: retention has erased old messages that are shown above"
                ))
            }
            Notice::Welcome(channels) => self.welcome(channels),
            Notice::Unread(counts) => self.unread(counts)?,
            Notice::Link { index, link } => {
                let (message, link) = (self.quote(*index), clean::line(link));
                let how = say!("o link de {message}, para /abrir:", "the link of {message}, for /open:");
                format!("{}\n{link}", self.remark(&how))
            }
            Notice::Emoji(found) => self.emoji(found),
            Notice::History(page) if page.messages.is_empty() => self.nothing(&page.of, page.older),
            Notice::History(page) => self.page(page),
            Notice::Invitation { user, invitation } => {
                let whom = user.as_ref().map_or_else(|| say!("uma pessoa", "one person"), |user| clean::line(user));
                let how = say!(
                    "um convite para {whom}; vale uma vez, por 7 dias, no lugar da senha:",
                    "an invitation for {whom}; it works once, for 7 days, in place of a password:"
                );
                format!("{}\n{}", self.remark(&how), invitation.reveal())
            }
            Notice::Progress { number, progress, is_first: true } if self.text.terminal => {
                self.transfer_started(*number, progress)
            }
            Notice::Progress { .. } => return None,
            Notice::Saved { file, path, .. } => self.saved(file, path),
            Notice::Cancelled { failed, .. } => {
                let failed = failed.said();
                self.remark(&say!("interrompido: {failed}", "stopped: {failed}"))
            }
            Notice::TransferFailed { failed, problem, .. } => {
                self.text.paint.bad(&format!("✗ {}: {}", failed.said(), clean::line(&problem.text)))
            }
            Notice::Mistake(text) => self.text.paint.bad(&format!("✗ {}", clean::lines(text, INDENT))),
            Notice::Warning(text) => self.text.paint.open(&clean::lines(text, "")),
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
        let own = own.and_then(|own| {
            let index = if why.is_none() { answered.index } else { own.index };
            // The user may have been logged out by it.
            Writer { me: Some(&own.from), ..*self }.record(&Record { index, ..own.clone() })
        });
        let text = match (own, why) {
            (Some(own), why) => marked(&own, &paint(self.text.paint, mark), &why.unwrap_or_default()),
            (None, Some(why)) => paint(self.text.paint, &format!("{mark} {failed}: {why}")),
            (None, None) => return self.subject(answered),
        };
        let hint = hint.map(|hint| format!(" ({})", clean::line(hint))).unwrap_or_default();
        Some(text + &hint)
    }

    /// What the answer to an operation holds beside its outcome.
    fn results(&self, answered: &Answered, own: Option<&Record>) -> Vec<String> {
        let (RequestOutcome::Stored(Answer::Done(_, done)), Some(own)) = (&answered.outcome, own) else {
            return Vec::new();
        };
        match (&own.operation, &done.invitation) {
            (Operation::CreateInvitationLink(link), Some(invitation)) => {
                vec![self.new_link(link, invitation)]
            }
            (Operation::CreateToken(_) | Operation::CreateHook(_), _) => {
                self.new_secret(&own.operation, done).into_iter().collect()
            }
            _ => done.uncalled.iter().map(|it| self.uncalled(it, own)).collect(),
        }
    }

    /// The subject of a channel that was just entered.
    fn subject(&self, answered: &Answered) -> Option<String> {
        let RequestOutcome::Stored(Answer::Done(_, done)) = &answered.outcome else { return None };
        let channel = done.channel.as_deref().filter(|_| answered.service.as_str() == "join")?;
        let subject = done.subject.as_ref()?;
        Some(self.remark(&format!("{}: {}", self.channel(channel), about(subject))))
    }

    fn about(&self, info: &ChannelInfo) -> String {
        let ChannelInfo { channel, subject, owner, users, .. } = info;
        let subject = match subject {
            Some(subject) => about(subject),
            None => say!("sem assunto; diga um: /assunto TEXTO", "no subject; set one: /subject TEXT"),
        };
        let kind = kind(info.private, info.group, info.archived, info.default && self.text.terminal)
            + announcements(info.announcements);
        let head = self.remark(&format!("{}{kind}: {subject}", self.channel(channel)));
        let age = info.retention_days.map(|days| self.remark(&super::retention::of_channel(days)) + "\n");
        let people = users.iter().map(|user| {
            let is_owner = Some(user) == owner.as_ref();
            let role = Both(" (quem cuida do canal)", " (owner of the channel)");
            // Behind a colon, which no name has, a display name cannot imitate the role.
            let display_name =
                self.known.display_names.of(user).map(|name| format!(": {}", clean::line(name)));
            self.plain(user)
                + self.guest_mark(user)
                + if is_owner { role.said() } else { "" }
                + &display_name.unwrap_or_default()
        });
        format!("{head}\n{}{}", age.unwrap_or_default(), list(people)).trim_end().to_owned()
    }

    fn page(&self, ReadHistory { of, messages, more, .. }: &ReadHistory) -> String {
        let mut lines = Vec::with_capacity(messages.len() + 2);
        if *more {
            let of = self.typed(of);
            lines.push(self.remark(&say!(
                "(há mensagens mais antigas: /historico {of} mais)",
                "(there are older messages: /history {of} more)"
            )));
        }
        lines.extend(messages.iter().filter_map(|record| self.record(record)));
        let place = self.place(of);
        lines.push(self.remark(&say!("até aqui: {place}", "up to here: {place}")));
        lines.join("\n")
    }

    pub(super) fn nothing(&self, of: &ConversationName, older: bool) -> String {
        let what = if older {
            say!("não há mensagens mais antigas", "there are no older messages")
        } else {
            say!("nada foi dito ainda", "nothing has been said yet")
        };
        self.remark(&format!("{what}: {}", self.place(of)))
    }

    pub(super) fn no_channels(&self) -> String {
        self.remark(&say!(
            "não há canais; crie um: /canal CANAL",
            "there are no channels; create one: /channel CHANNEL"
        ))
    }

    /// A user, as part of a sentence.
    pub(super) fn name(&self, user: &str) -> String {
        if self.me == Some(user) { say!("você", "you") } else { self.plain(user) }
    }

    /// A user, without colours or a display name.
    pub(super) fn plain(&self, user: &str) -> String {
        account(user, self.known.bots.is_bot(user))
    }

    /// A channel: for people by its title, for scripts by its first name, which never changes.
    pub(super) fn channel(&self, channel: &str) -> String {
        clean::line(&if self.text.terminal {
            self.known.titles.shown(channel)
        } else {
            format!("#{channel}")
        })
    }

    /// A conversation, as part of a sentence.
    pub(super) fn place(&self, of: &ConversationName) -> String {
        match of {
            ConversationName::Channel(channel) => self.channel(channel),
            ConversationName::User(user) => {
                let user = clean::line(user);
                say!("a conversa com {user}", "the conversation with {user}")
            }
        }
    }

    /// A conversation, as an argument of a command.
    pub(super) fn typed(&self, of: &ConversationName) -> String {
        clean::line(&match of {
            ConversationName::Channel(channel) => {
                quoted(self.known.titles.renamed(channel).filter(|_| self.text.terminal).unwrap_or(channel))
            }
            ConversationName::User(user) => format!("@{}", quoted(user)),
        })
    }

    pub(super) fn remark(&self, text: &str) -> String {
        self.text.paint.dim(&format!("* {text}"))
    }

    fn bad(&self, what: &str, failure: &Failure) -> String {
        self.text.paint.bad(&format!("✗ {what}: {}", explanation(failure)))
    }
}

/// An account's name, with the mark if it is a bot's. The mark comes first, where no display name stands, and a person's name
/// that could be read as one is quoted.
pub(crate) fn account(user: &str, is_bot: bool) -> String {
    let name = clean::line(user);
    if is_bot {
        format!("{BOT}{name}")
    } else if resembles_mark(user) {
        format!("“{name}”")
    } else {
        name
    }
}

/// Whether a name begins with `bot` between any signs, or with three letters of other scripts that may look like it.
fn resembles_mark(name: &str) -> bool {
    let key = names::key(name);
    let rest = key.trim_start_matches(|c: char| !c.is_alphanumeric());
    let Some((word, _)) = rest.split_once(|c: char| !c.is_alphanumeric()) else { return false };
    let fits = |(c, letter): (char, char)| c == letter || c == '0' || !c.is_ascii();
    rest.len() < key.len() && word.chars().count() == 3 && word.chars().zip("bot".chars()).all(fits)
}

/// Whether a login or a new password failed only for lack of what the user is asked for next.
fn leads_to_a_question(answered: &Answered) -> bool {
    let reason = answered.outcome.failure().map(|failure| failure.reason);
    let lacks = [Refusal::UserExists.into(), Reason::PasswordRequired, Reason::InvitationRequired];
    matches!(answered.service.as_str(), "login" | "password")
        && reason.is_some_and(|reason| lacks.contains(&reason))
}

/// A failure, explained in the chosen language.
fn explanation(failure: &Failure) -> String {
    let Failure { description, english, .. } = failure;
    clean::line(&say!("{description}", "{english}"))
}

fn about(subject: &str) -> String {
    let subject = clean::lines(subject, INDENT);
    say!("o assunto é: {subject}", "the subject is: {subject}")
}

pub(super) fn list(items: impl Iterator<Item = String>) -> String {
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
    use papo_protocol::log::Text as Words;

    use super::*;
    use crate::output::tests::{record, shown};

    fn text() -> Text {
        Text { paint: Paint::new(false, |_| None), zone: TimeZone::UTC, terminal: false }
    }

    fn geral() -> ConversationName {
        ConversationName::Channel("geral".to_owned())
    }

    /// What `ana` sees of a message from `bia` in `geral`.
    fn told(message: impl Into<Words>) -> String {
        let publish = SendToChannel::new("geral".into(), message.into());
        text()
            .tell(&shown(record("bia", publish), geral()), Some("ana"), &KnownNames::default())
            .expect("it is told")
    }

    #[test]
    fn a_message_shows_its_time_channel_author_and_text() {
        assert_eq!(told("bom dia"), "03/11/2025 21:14 #geral bia: bom dia");
        let private = record("bia", SendMessage::new("ana".into(), "oi".into()));
        let told = text().tell(
            &shown(private, ConversationName::User("ana".to_owned())),
            Some("ana"),
            &KnownNames::default(),
        );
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
            ..ChannelInfo::default()
        };
        let told = Writer { text: &text(), me: Some("ana"), known: &KnownNames::default(), highlights: &[] }
            .about(&about);
        assert_eq!(told, "* #obras (privado): o assunto é: a ponte\n  ana\n  bia (quem cuida do canal)");
    }

    #[test]
    fn an_erased_message_is_shown_as_erased() {
        assert_eq!(told(Words::Erased([0; 16])), "03/11/2025 21:14 #geral bia: (mensagem apagada)");
    }

    #[test]
    fn operations_without_a_sentence_are_not_shown() {
        let join = record("bia", Join { channel: "geral".into() });
        assert_eq!(text().tell(&shown(join, geral()), Some("ana"), &KnownNames::default()), None);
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
        text().tell(&notice, Some("ana"), &KnownNames::default())
    }

    fn refused(reason: impl Into<Reason>) -> RequestOutcome {
        RequestOutcome::Refused(Failure::new(None, reason.into()))
    }

    #[test]
    fn an_own_message_is_shown_once_with_its_status() {
        let own = || record("ana", SendMessage::new("bia".into(), "oi".into()));
        let mut delivered = shown(own(), ConversationName::User("bia".to_owned()));
        if let Notice::Message { shown, .. } = &mut delivered {
            shown.own = Some(RequestId::from("one"));
        }
        assert_eq!(text().tell(&delivered, Some("ana"), &KnownNames::default()), None);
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
