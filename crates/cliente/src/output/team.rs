//! People, their roles and invitations, and the user's notifications.

use std::time::Duration;

use papo_client::operation::{CreateInvitationLink, LevelChoice, Uncalled};
use papo_client::query::{ChosenPreferences, OpenInvitation, Person};
use papo_client::{ConversationName, NotifyLevel, Operation, Record};
use papo_markup::Crowd;
use papo_protocol::INVITATION_LIFETIME;
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::{Name, Text};
use papo_protocol::wire::names;

use super::clean;
use super::paint::Paint;
use super::text::{Writer, account, list};
use crate::command::{LEVELS, quoted};
use crate::controller::conversation;
use crate::invitation::IN_ADDRESS;
use crate::language::{Both, say};

/// The most channels that the first screen names.
const MOST_WELCOME: usize = 10;

impl Writer<'_> {
    /// A user's name, and at a terminal their display name behind it.
    pub(super) fn person(&self, user: &str, is_bot: bool) -> String {
        if !self.text.terminal {
            return self.text.paint.person(user, &account(user, is_bot));
        }
        self.named(user, is_bot, self.known.display_names.of(user)) + self.guest_mark(user)
    }

    /// What follows the name of a guest. Scripts expect names alone.
    pub(super) fn guest_mark(&self, user: &str) -> &'static str {
        let is_marked = self.text.terminal && self.known.guests.contains(user);
        if is_marked { Both(" [convidado]", " [guest]").said() } else { "" }
    }

    /// The account's name comes first, and is quoted if it could be read as another name with a display name.
    fn named(&self, user: &str, is_bot: bool, display_name: Option<&str>) -> String {
        let key = names::key(user);
        let name = match (key.contains('(') && user != Name::DELETED_USER, format!("“{}”", clean::line(user)))
        {
            (true, quoted) if is_bot => account(&quoted, true),
            (true, quoted) => quoted,
            (false, _) => account(user, is_bot),
        };
        let name = self.text.paint.person(user, &name);
        match display_name.filter(|display_name| names::key(display_name) != key) {
            Some(display_name) => format!("{name} ({})", clean::line(display_name)),
            None => name,
        }
    }

    pub(super) fn people(&self, people: &[Person]) -> String {
        list(people.iter().map(|person| {
            // No name has a colon, so nobody can give themselves a role.
            let role = match person {
                Person { removed: true, .. } => Both(": conta desativada", ": deactivated"),
                Person { admin: true, by_operator: true, .. } => Both(
                    ": administra, por escolha de um operador",
                    ": administrator, appointed by an operator",
                ),
                Person { admin: true, .. } => Both(": administra", ": administrator"),
                Person { guest: true, .. } => Both(": convidado", ": guest"),
                _ => Both("", ""),
            };
            let owner = person.owner.as_deref().map(clean::line);
            let owner = owner.map(|owner| say!(": de {owner}", ": owned by {owner}")).unwrap_or_default();
            self.named(&person.user, person.bot, person.display_name.as_deref()) + role.said() + &owner
        }))
    }

    pub(super) fn member(&self, channel: &str, user: &str, has_joined: bool) -> String {
        // A colour would end the dim style of the line.
        let plain = super::Text { paint: Paint::new(false, |_| None), ..self.text.clone() };
        let who = Writer { text: &plain, ..*self }.person(user, self.known.bots.is_bot(user));
        self.remark(&format!("{}: {who} {}", self.channel(channel), membership(has_joined)))
    }

    /// The first screen of somebody who follows these channels, and is in none.
    pub(super) fn welcome(&self, channels: &[String]) -> String {
        let is_group = |channel: &&String| self.known.titles.is_group(channel);
        let channels: Vec<_> = channels.iter().filter(|channel| !is_group(channel)).collect();
        let first = match channels.first() {
            Some(first) => {
                let mut all: Vec<_> = channels.iter().take(MOST_WELCOME).map(|it| self.channel(it)).collect();
                all.extend((channels.len() > MOST_WELCOME).then(|| "…".to_owned()));
                let (all, first) = (all.join(", "), self.typed(&ConversationName::Channel((*first).clone())));
                say!(
                    "seus canais: {all}; para escrever num deles: /entrar {first}",
                    "your channels: {all}; to write in one: /join {first}"
                )
            }
            None if self.known.channels.iter().next().is_none() => say!(
                "ainda não há canais; crie um com /canal CANAL, e com /canal-padrao quem chegar começa nele",
                "there are no channels yet; create one with /channel CHANNEL, and /default-channel puts newcomers in it"
            ),
            None => say!(
                "você ainda não está em nenhum canal; entre em um: /entrar CANAL",
                "you are in no channel yet; join one: /join CHANNEL"
            ),
        };
        let more = say!(
            "todos os canais: /canais; quem está aqui: /pessoas; seu apelido: /apelido NOME; o resto: /ajuda",
            "all channels: /channels; who is here: /people; your display name: /nick NAME; the rest: /help"
        );
        format!("{}\n{}", self.remark(&first), self.remark(&more))
    }

    /// What the user did to the team or to their notifications, if the operation is of that kind.
    pub(super) fn setting(&self, operation: &Operation) -> Option<String> {
        Some(match operation {
            Operation::SetProfile(profile) => match profile.display_name.as_ref().and_then(Text::as_str) {
                Some(name) => {
                    let name = clean::line(name);
                    say!("seu apelido agora é {name}", "your display name is now {name}")
                }
                None => say!("você não tem mais apelido", "you no longer have a display name"),
            },
            Operation::SetAvatar(avatar) => match avatar.file {
                Some(_) => say!("sua foto de perfil mudou", "your profile picture has changed"),
                None => say!("você não tem mais foto de perfil", "you no longer have a profile picture"),
            },
            Operation::SetRole(role) => {
                let user = clean::line(role.user.display());
                if role.admin {
                    say!("{user} agora administra o chat", "{user} is now an administrator")
                } else {
                    say!("{user} não administra mais o chat", "{user} is no longer an administrator")
                }
            }
            Operation::SetDefaultChannel(default) => {
                let channel = self.channel(default.channel.display());
                if default.remove {
                    say!(
                        "contas novas não começam mais em {channel}",
                        "new accounts no longer start in {channel}"
                    )
                } else {
                    say!("contas novas começam em {channel}", "new accounts start in {channel}")
                }
            }
            Operation::RevokeInvitation(revoke) => {
                let id = revoke.id;
                say!("o convite {id} não vale mais", "invitation {id} no longer works")
            }
            Operation::SetNotifyLevel(notify) => {
                let [channel, with] =
                    [&notify.channel, &notify.with].map(|it| Some(it.as_ref()?.display().to_owned()));
                let (place, level) =
                    (self.place(&conversation(channel.as_ref(), with.as_ref())?), word(notify.level));
                say!("avisos para {place}: {level}", "notifications for {place}: {level}")
            }
            Operation::PauseNotifications(pause) => match pause.seconds {
                Some(0) => say!("os avisos voltaram", "notifications are back on"),
                seconds => self.paused(seconds.map(from_now)),
            },
            operation => return self.program_change(operation),
        })
    }

    pub(super) fn new_link(&self, link: &CreateInvitationLink, invitation: &str) -> String {
        let uses = match link.uses {
            None => say!("quantas pessoas quiser", "any number of people"),
            Some(1) => say!("uma pessoa", "one person"),
            Some(uses) => say!("{uses} pessoas", "{uses} people"),
        };
        let until = self.until(match link.expires_in {
            None => Some(papo_service::wall_time().plus(INVITATION_LIFETIME)),
            Some(0) => None,
            Some(seconds) => Some(from_now(seconds)),
        });
        let head = say!(
            "um convite para {uses}, {until}; vale no lugar da senha:",
            "an invitation for {uses}, {until}; it works in place of a password:"
        );
        let page = say!(
            "o link para navegadores é ENDEREÇO-WEB{IN_ADDRESS}CONVITE; para revogar, veja /convites",
            "the link for browsers is WEB-ADDRESS{IN_ADDRESS}INVITATION; to revoke it, see /invitations"
        );
        format!("{}\n{}\n{}", self.remark(&head), clean::line(invitation), self.remark(&page))
    }

    pub(super) fn invitations(&self, open: &[OpenInvitation]) -> String {
        if open.is_empty() {
            return self.remark(&say!(
                "nenhum link de convite vale agora; crie um: /link-de-convite",
                "there are no open invitation links; create one: /invitation-link"
            ));
        }
        let head = say!(
            "links de convite (para cancelar: /revogar NÚMERO):",
            "invitation links (to end one: /revoke NUMBER):"
        );
        let lines = open.iter().map(
            |OpenInvitation { id, invitation, by, expires, uses, used, guest_of, obstacle, .. }| {
                let (by, invitation) = (clean::line(by), clean::line(invitation));
                let used = uses.map_or_else(|| used.to_string(), |uses| format!("{used}/{uses}"));
                let mut until = self.until(expires.as_deref().and_then(timestamp::parse));
                if let Some(channels) = guest_of {
                    let channels: String =
                        channels.iter().flat_map(|it| [" #".to_owned(), clean::line(it)]).collect();
                    until += &say!(", para convidados:{channels}", ", for guests:{channels}");
                }
                if let Some(obstacle) = obstacle.as_deref().map(clean::line) {
                    until += &say!(", não funciona agora ({obstacle})", ", does not work now ({obstacle})");
                }
                say!(
                    "{id}: de {by}, usos: {used}, {until}\n    {invitation}",
                    "{id}: by {by}, uses: {used}, {until}\n    {invitation}"
                )
            },
        );
        format!("{}\n{}", self.remark(&head), list(lines))
    }

    pub(super) fn preferences(&self, preferences: &ChosenPreferences) -> String {
        let until = preferences.paused_until.as_deref().and_then(timestamp::parse);
        let mut lines = Vec::from_iter(preferences.paused.then(|| self.remark(&self.paused(until))));
        let in_channels = match preferences.default_level {
            Some(NotifyLevel::All) => say!("tudo", "all"),
            Some(NotifyLevel::None) => say!("nada", "none"),
            Some(NotifyLevel::Mentions) | None => {
                say!("menções e os seus tópicos", "mentions and your threads")
            }
        };
        lines.push(self.remark(&say!(
            "avisos por padrão: tudo em conversas privadas e grupos; em canais, {in_channels}",
            "notifications by default: all in private conversations and groups; in channels, {in_channels}"
        )));
        lines.extend(preferences.conversations.iter().filter_map(|chosen| {
            let of = conversation(chosen.channel.as_ref(), chosen.with.as_ref())?;
            let level = match chosen.level {
                NotifyLevel::All => LevelChoice::All,
                NotifyLevel::Mentions => LevelChoice::Mentions,
                NotifyLevel::None => LevelChoice::None,
            };
            Some(format!("  {}: {}", self.place(&of), word(level)))
        }));
        if !preferences.keywords.is_empty() {
            let keywords = preferences.keywords.join(", ");
            lines.push(self.remark(&say!("palavras-chave: {keywords}", "keywords: {keywords}")));
        }
        lines.join("\n")
    }

    /// Tells the author that an `@word` in their message called nobody, and what to do.
    pub(super) fn uncalled(&self, uncalled: &Uncalled, own: &Record) -> String {
        let (text, of) = (clean::line(&uncalled.text), own.conversation());
        let crowd = Crowd::of(text.trim_start_matches('@'));
        let is_for_all = matches!(own.operation, Operation::SendToChannel(_)) && own.thread().is_none();
        let why = match (uncalled.user.as_deref().map(|user| clean::line(&quoted(user))), &of) {
            (Some(user), Some(ConversationName::Channel(channel)))
                if !self.known.titles.is_group(channel) =>
            {
                let channel = self.channel(channel);
                say!(
                    "{user} não está em {channel}; para trazer, diga lá: /convidar {user}",
                    "{user} is not in {channel}; to add them, type there: /invite {user}"
                )
            }
            (Some(user), _) => say!(
                "{user} não está nesta conversa; para escrever: /msg {user} MENSAGEM",
                "{user} is not in this conversation; to write to them: /msg {user} MESSAGE"
            ),
            _ if uncalled.ambiguous => say!(
                "várias pessoas têm esse nome; Tab completa o nome",
                "several people have that name; Tab completes the name"
            ),
            _ if crowd == Some(Crowd::Here) && is_for_all => say!(
                "ninguém mais está online; @todos menciona todos",
                "nobody else is online; @all mentions everybody"
            ),
            _ if crowd.is_some() => {
                say!(
                    "isso só menciona os outros de um canal ou grupo, fora de tópicos",
                    "it mentions the others only in a channel or group, outside threads"
                )
            }
            _ => {
                say!("ninguém aqui tem esse nome; veja: /pessoas", "nobody here has that name; see: /people")
            }
        };
        // The answer also warns of handles, and the terminal does not know their names.
        if uncalled.user.is_none() && crowd.is_none() {
            return self.text.paint.open(&say!(
                "* {text} não mencionou ninguém (se é de um canal, só os membros dele que estão aqui): {why}",
                "* {text} mentioned nobody (if it is a channel's handle, only its members who are here): {why}"
            ));
        }
        self.text
            .paint
            .open(&say!("* {text} não mencionou ninguém: {why}", "* {text} mentioned nobody: {why}"))
    }

    fn paused(&self, until: Option<WallTime>) -> String {
        match until.map(|until| self.time(until)) {
            Some(until) => {
                say!("os avisos estão pausados até {until}", "notifications are paused until {until}")
            }
            None => say!(
                "os avisos estão pausados até você dizer /retomar",
                "notifications are paused until you /resume"
            ),
        }
    }

    fn until(&self, time: Option<WallTime>) -> String {
        match time.map(|time| self.time(time)) {
            Some(time) => say!("até {time}", "until {time}"),
            None => say!("sem prazo", "without an end"),
        }
    }
}

pub(super) fn membership(has_joined: bool) -> &'static str {
    if has_joined {
        Both("entrou no canal", "joined the channel")
    } else {
        Both("saiu do canal", "left the channel")
    }
    .said()
}

fn word(level: LevelChoice) -> &'static str {
    LEVELS.into_iter().find(|(_, it)| *it == level).map_or("", |(word, _)| word.said())
}

fn from_now(seconds: u32) -> WallTime {
    papo_service::wall_time().plus(Duration::from_secs(seconds.into()))
}
