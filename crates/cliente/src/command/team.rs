//! The commands for the people of a team: their names and roles, and how newcomers arrive.

use papo_client::operation::{
    CreateInvitationLink, RevokeInvitation, SetDefaultChannel, SetProfile, SetRole,
};
use papo_client::query::Invitations;

use super::{Action, Command, Here, NONE, Takes, is_blank, period, words};
use crate::language::{Both, say};

/// The word for an invitation link that does not expire.
pub(crate) const NEVER: Both = Both("nunca", "never");

pub(super) const COMMANDS: &[Command] = &[
    Command {
        words: &["pessoas", "people"],
        usage: NONE,
        help: Both(
            "mostra todos, com os apelidos, e quem administra",
            "shows everybody, with their display names, and who administers",
        ),
        fields: &[],
        run: |_, _, _| Ok(Action::People),
    },
    Command {
        words: &["apelido", "nick"],
        usage: Both("NOME", "NAME"),
        help: Both(
            "define o apelido que aparece ao lado do seu nome; com -, tira o apelido",
            "sets the display name that is shown beside your name; - removes it",
        ),
        fields: &[(Both("Apelido (- para nenhum)", "Display name (- for none)"), Takes::Name)],
        run: |_, name, _| {
            let display_name = Some(name).filter(|name| !["-", ""].contains(name)).map(Into::into);
            Ok(Action::Do(
                SetProfile { display_name, display_key: None }.into(),
                Both("o apelido não mudou", "the display name did not change"),
            ))
        },
    },
    Command {
        words: &["promover", "promote"],
        usage: Both("USUÁRIO", "USER"),
        help: Both(
            "para quem administra: deixa alguém administrar também",
            "for administrators: appoints another administrator",
        ),
        fields: &[(Both("Usuário", "User"), Takes::User)],
        run: |_, user, _| Ok(set_role(user, true)),
    },
    Command {
        words: &["rebaixar", "demote"],
        usage: Both("USUÁRIO", "USER"),
        help: Both(
            "para quem administra: tira alguém da administração",
            "for administrators: dismisses an administrator",
        ),
        fields: &[(Both("Usuário", "User"), Takes::User)],
        run: |_, user, _| Ok(set_role(user, false)),
    },
    Command {
        words: &["canal-padrao", "default-channel", "canal-padrão"],
        usage: Both("[CANAL]", "[CHANNEL]"),
        help: Both(
            "para quem administra: contas novas já começam nesse canal",
            "for administrators: new accounts start in this channel",
        ),
        fields: &[(NONE, Takes::Channel)],
        run: |here, channel, _| set_default(here, channel, false),
    },
    Command {
        words: &["canal-opcional", "optional-channel"],
        usage: Both("[CANAL]", "[CHANNEL]"),
        help: Both(
            "para quem administra: contas novas não começam mais nesse canal",
            "for administrators: new accounts no longer start in this channel",
        ),
        fields: &[(NONE, Takes::Channel)],
        run: |here, channel, _| set_default(here, channel, true),
    },
    Command {
        words: &["link-de-convite", "invitation-link"],
        usage: Both("[USOS] [PRAZO|nunca]", "[USES] [TIME|never]"),
        help: Both(
            "para quem administra: convida várias pessoas, como em 20 3d; senão, sem limite, por 7d",
            "for administrators: invites several people, as in 20 3d; otherwise any number, for 7d",
        ),
        fields: &[(NONE, Takes::Limits)],
        run: |_, limits, _| {
            Ok(Action::Do(link(limits)?.into(), Both("não há convite", "there is no invitation")))
        },
    },
    Command {
        words: &["convites", "invitations"],
        usage: NONE,
        help: Both(
            "para quem administra: mostra os links de convite que ainda valem",
            "for administrators: shows the invitation links that still work",
        ),
        fields: &[],
        run: |_, _, _| Ok(Action::Query(Invitations::default().into())),
    },
    Command {
        words: &["revogar", "revoke"],
        usage: Both("NÚMERO", "NUMBER"),
        help: Both(
            "para quem administra: cancela um link de convite",
            "for administrators: ends an invitation link",
        ),
        fields: &[(Both("Número do convite", "Number of the invitation"), Takes::Invitation)],
        run: |_, number, _| {
            let id = number.trim_start_matches('#').parse().map_err(|_| {
                say!(
                    "Isso não é o número de um convite. Veja: /convites",
                    "That is not the number of an invitation. See: /invitations"
                )
            })?;
            Ok(Action::Do(
                RevokeInvitation { id }.into(),
                Both("o convite não foi revogado", "the invitation was not revoked"),
            ))
        },
    },
];

fn set_role(user: &str, admin: bool) -> Action {
    Action::Do(
        SetRole { user: user.into(), admin }.into(),
        Both("o papel não mudou", "the role did not change"),
    )
}

fn set_default(here: &Here<'_>, channel: &str, remove: bool) -> Result<Action, String> {
    Ok(Action::Do(
        SetDefaultChannel { channel: here.channel_or(channel)?.into(), remove }.into(),
        Both("os canais padrão não mudaram", "the default channels did not change"),
    ))
}

/// Parses the limits of a link, in any order. `20 days` is refused: it must not admit 20 people for 7 days.
fn link(limits: &str) -> Result<CreateInvitationLink, String> {
    let (mut uses, mut expires_in) = (None, None);
    for word in limits.split(is_blank).filter(|word| !word.is_empty()) {
        let is_never = [NEVER.0, NEVER.1].contains(&words::plain(word).as_str());
        let seconds = if is_never { Some(0) } else { period::seconds(word) };
        match (word.parse().ok().filter(|number| *number > 0), seconds) {
            (Some(number), _) if uses.is_none() => uses = Some(number),
            (_, Some(seconds)) if expires_in.is_none() => expires_in = Some(seconds),
            _ => {
                return Err(say!(
                    "Não entendi \"{word}\". Diga um número de usos, como 20, e um prazo, como 12h, 30d ou nunca.",
                    "\"{word}\" is not understood. Give a number of uses, like 20, and a time, like 12h, 30d or never."
                ));
            }
        }
    }
    if expires_in > Some(CreateInvitationLink::MAX_SECONDS) {
        return Err(say!(
            "O prazo máximo é de 10 anos; ou diga: nunca",
            "The longest time is 10 years; or say: never"
        ));
    }
    Ok(CreateInvitationLink::new(uses, expires_in))
}
