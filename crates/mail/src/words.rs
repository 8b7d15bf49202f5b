//! What each mail says, in Portuguese and in English.

use papo_chat::{AccountChange, Mail, MailContent, Missed, RESET_LINK_LIFETIME, ReportedChange};
use papo_protocol::MailLanguage;
use papo_protocol::clock::{WallTime, timestamp};

use crate::layout::Block::{self, Button, Link, Note, Text};
use crate::layout::Version;

/// Formats the Portuguese or the English text.
macro_rules! say {
    ($writer:expr, $portuguese:literal, $english:literal) => {
        if $writer.is_portuguese { format!($portuguese) } else { format!($english) }
    };
}

/// The mail in its reader's language, or in both if that is unknown.
pub(crate) fn versions(mail: &Mail, page: &str) -> Vec<Version> {
    let languages =
        mail.language.map_or_else(|| vec![MailLanguage::Portuguese, MailLanguage::English], |it| vec![it]);
    let writer = |language| Writer {
        mail,
        page,
        team: team(mail),
        user: mail.user.as_deref().unwrap_or_default(),
        is_portuguese: language == MailLanguage::Portuguese,
    };
    languages.into_iter().map(|language| writer(language).write()).collect()
}

pub(crate) fn team(mail: &Mail) -> &str {
    mail.team.as_deref().unwrap_or("Papo")
}

struct Writer<'a> {
    mail: &'a Mail,
    page: &'a str,
    team: &'a str,
    user: &'a str,
    is_portuguese: bool,
}

impl Writer<'_> {
    fn write(&self) -> Version {
        let (subject, blocks) = match &self.mail.content {
            MailContent::Invitation { by, code, until, confirmation } => {
                let mut blocks = vec![self.greeting(), self.inviter(by.as_deref())];
                blocks.extend(match code {
                    Some(code) => self.invitation_link(code, confirmation.as_deref(), *until),
                    None => self.single_sign_on(),
                });
                (say!(self, "Convite para o chat", "Invitation to the chat"), blocks)
            }
            MailContent::Reset { code } => {
                (say!(self, "Escolha uma senha nova", "Choose a new password"), self.reset(code))
            }
            MailContent::Confirmation { code } => {
                (say!(self, "Confirme o seu e-mail", "Confirm your e-mail address"), self.confirmation(code))
            }
            MailContent::Unread { missed, more, stop } => (
                say!(self, "Você tem mensagens não lidas", "You have unread messages"),
                self.unread(missed, *more, stop),
            ),
            MailContent::Alert { changes, time } => (
                say!(self, "O acesso à sua conta mudou", "Access to your account has changed"),
                self.alert(changes, *time),
            ),
            MailContent::Test => (say!(self, "E-mail de teste", "Test mail"), self.test()),
        };
        Version { language: if self.is_portuguese { "pt-BR" } else { "en" }, subject, blocks }
    }

    fn greeting(&self) -> Block {
        Text(match self.mail.display_name.as_ref().or(self.mail.user.as_ref()) {
            Some(name) => say!(self, "Olá, {name}!", "Hello {name},"),
            None => say!(self, "Olá!", "Hello,"),
        })
    }

    fn open_chat(&self) -> Block {
        Button(say!(self, "Abrir o chat", "Open the chat"), format!("{}/", self.page))
    }

    fn inviter(&self, by: Option<&str>) -> Block {
        let team = self.team;
        Text(match by {
            Some(by) => say!(
                self,
                "{by} convidou você para o chat {team}.",
                "{by} has invited you to the {team} chat."
            ),
            None => say!(
                self,
                "Você recebeu um convite para o chat {team}.",
                "You are invited to the {team} chat."
            ),
        })
    }

    fn invitation_link(&self, code: &str, confirmation: Option<&str>, until: Option<WallTime>) -> Vec<Block> {
        let Self { page, user, .. } = self;
        let email = confirmation.map(|code| format!("&email={code}")).unwrap_or_default();
        let mut blocks = vec![
            Text(if user.is_empty() {
                say!(
                    self,
                    "Para entrar, escolha um nome e uma senha.",
                    "To join, choose a name and a password."
                )
            } else {
                say!(
                    self,
                    "A sua conta “{user}” já existe. Só falta escolher uma senha.",
                    "Your account “{user}” is ready. You only need to choose a password."
                )
            }),
            Button(
                say!(self, "Aceitar o convite", "Accept the invitation"),
                format!("{page}/#convite={code}{email}"),
            ),
        ];
        if let Some(until) = until.map(|until| self.moment(until)) {
            blocks.push(Note(say!(
                self,
                "O convite vale até {until}.",
                "The invitation is valid until {until}."
            )));
        }
        blocks.push(Note(say!(
            self,
            "Não encaminhe este e-mail: quem tem o link pode entrar no seu lugar.",
            "Do not forward this mail: anybody with the link can join in your place."
        )));
        blocks
    }

    fn single_sign_on(&self) -> Vec<Block> {
        let advice = say!(
            self,
            "Entre com a conta da sua organização.",
            "Log in with the account of your organization."
        );
        vec![Text(advice), self.open_chat()]
    }

    fn reset(&self, code: &str) -> Vec<Block> {
        let Self { page, team, user, .. } = self;
        let minutes = RESET_LINK_LIFETIME.as_secs() / 60;
        vec![
            self.greeting(),
            Text(say!(
                self,
                "Alguém pediu uma senha nova para a sua conta “{user}” no chat {team}.",
                "Somebody has asked for a new password for your account “{user}” in the {team} chat."
            )),
            Button(
                say!(self, "Escolher uma senha nova", "Choose a new password"),
                format!("{page}/#convite={code}"),
            ),
            Note(say!(
                self,
                "O link funciona uma vez, e vale por {minutes} minutos. Se não foi você, ignore este e-mail: a sua senha continua a mesma.",
                "The link works once, within {minutes} minutes. If you did not ask for it, ignore this mail: your password stays the same."
            )),
        ]
    }

    /// This mail has no greeting, because the address may be a stranger's.
    fn confirmation(&self, code: &str) -> Vec<Block> {
        let Self { page, team, user, .. } = self;
        vec![
            Text(say!(
                self,
                "A conta “{user}” do chat {team} quer usar este endereço de e-mail.",
                "The account “{user}” in the {team} chat wants to use this e-mail address."
            )),
            Button(
                say!(self, "Confirmar o endereço", "Confirm the address"),
                format!("{page}/#email={code}"),
            ),
            Note(say!(
                self,
                "Se a conta não é sua, ignore este e-mail.",
                "If that account is not yours, ignore this mail."
            )),
        ]
    }

    fn unread(&self, missed: &[Missed], more: usize, stop: &str) -> Vec<Block> {
        let Self { page, team, .. } = self;
        let opening = say!(
            self,
            "Veja o que espera por você no chat {team}.",
            "Here is what is waiting for you in the {team} chat."
        );
        let mut blocks = vec![self.greeting(), Text(opening)];
        blocks.extend(missed.iter().map(|it| Link(self.conversation(it), format!("{page}/#/m/{}", it.link))));
        match more {
            0 => {}
            1 => blocks.push(Text(say!(self, "Há mais 1 conversa.", "There is 1 more conversation."))),
            _ => blocks.push(Text(say!(
                self,
                "Há mais {more} conversas.",
                "There are {more} more conversations."
            ))),
        }
        blocks.extend([
            self.open_chat(),
            Note(say!(
                self,
                "Você só recebe outro e-mail como este depois de voltar ao chat.",
                "You will get no other mail like this until you have been back to the chat."
            )),
            Link(
                say!(self, "Parar de receber estes e-mails", "Stop these mails"),
                format!("{page}/#parar={stop}"),
            ),
        ]);
        blocks
    }

    fn conversation(&self, Missed { channel, authors, count, .. }: &Missed) -> String {
        let authors = authors.join(", ");
        match (channel, count) {
            (Some(channel), 1) => {
                say!(self, "1 menção em #{channel}, de {authors}", "1 mention in #{channel}, from {authors}")
            }
            (Some(channel), _) => say!(
                self,
                "{count} menções em #{channel}, de {authors}",
                "{count} mentions in #{channel}, from {authors}"
            ),
            (None, 1) => say!(self, "1 mensagem privada de {authors}", "1 private message from {authors}"),
            (None, _) => say!(
                self,
                "{count} mensagens privadas de {authors}",
                "{count} private messages from {authors}"
            ),
        }
    }

    fn moment(&self, time: WallTime) -> String {
        let text = timestamp::format(time);
        let (year, month, day, time) = (&text[..4], &text[5..7], &text[8..10], &text[11..16]);
        say!(self, "{day}/{month}/{year}, às {time} UTC", "{year}-{month}-{day}, {time} UTC")
    }

    /// This mail has no greeting, because a thief may have chosen the display name.
    fn alert(&self, changes: &[ReportedChange], time: WallTime) -> Vec<Block> {
        let Self { team, user, .. } = self;
        let time = self.moment(time);
        let mut blocks = vec![Text(say!(
            self,
            "A sua conta “{user}” no chat {team} foi alterada em {time}.",
            "Your account “{user}” in the {team} chat was changed on {time}."
        ))];
        blocks.extend(changes.iter().map(|change| Text(self.change(*change))));
        blocks.push(Text(say!(
            self,
            "Se você não fez nem pediu isso, outra pessoa pode estar com a sua conta. Peça agora a quem administra o chat que encerre todas as suas sessões.",
            "If you neither did this nor asked for it, somebody else may have your account. Ask an administrator now to end all your sessions."
        )));
        blocks.push(self.open_chat());
        blocks
    }

    fn change(&self, change: ReportedChange) -> String {
        match (change.kind, change.is_removal) {
            (AccountChange::Address, false) => say!(
                self,
                "Este endereço de e-mail foi trocado por outro.",
                "This e-mail address was replaced by another one."
            ),
            (AccountChange::Address, true) => {
                say!(self, "Este endereço de e-mail foi removido.", "This e-mail address was removed.")
            }
            (AccountChange::Password, false) => {
                say!(self, "Uma senha nova foi definida.", "A new password was set.")
            }
            (AccountChange::Password, true) => {
                say!(self, "A senha foi removida.", "The password was removed.")
            }
            (AccountChange::SecondFactor, false) => {
                say!(self, "A verificação em duas etapas foi ativada.", "The second factor was turned on.")
            }
            (AccountChange::SecondFactor, true) => say!(
                self,
                "A verificação em duas etapas foi desativada.",
                "The second factor was turned off."
            ),
            (AccountChange::Login, false) => {
                say!(self, "Um login único foi conectado.", "A login of single sign-on was connected.")
            }
            (AccountChange::Login, true) => {
                say!(self, "O login único foi desconectado.", "The login of single sign-on was disconnected.")
            }
        }
    }

    fn test(&self) -> Vec<Block> {
        let team = self.team;
        vec![
            Text(say!(self, "O chat {team} consegue enviar e-mails.", "The {team} chat can send mail.")),
            self.open_chat(),
            Note(say!(
                self,
                "Se o link não abrir o chat, peça ao operador que corrija PAPO_PAGE_URL.",
                "If the link does not open the chat, ask its operator to correct PAPO_PAGE_URL."
            )),
        ]
    }
}
