//! The commands for programs in the chat: tokens, bots and webhooks.

use papo_client::operation::{CreateBot, CreateHook, CreateToken, RevokeToken};
use papo_client::query::Tokens;
use papo_protocol::wire::limits::NAME_LETTERS;

use super::{Action, Command, NONE, Takes};
use crate::language::{Both, say};
use crate::token;

pub(crate) const NO_TOKEN: Both = Both("o token não foi criado", "the token was not created");

const LABEL: (Both, Takes) =
    (Both("Nome do token (para que ele serve)", "Name of the token (what it is for)"), Takes::Name);

pub(super) const COMMANDS: &[Command] = &[
    Command {
        words: &["token"],
        usage: Both("NOME", "NAME"),
        help: Both(
            "cria um token, com o qual um script ou um terminal entra como você",
            "creates a token, with which a script or a terminal logs in as you",
        ),
        fields: &[LABEL],
        run: |_, name, _| create_token(name, None),
    },
    Command {
        words: &["bot"],
        usage: Both("NOME", "NAME"),
        help: Both(
            "para quem administra: cria a conta de um programa, e o primeiro token dela",
            "for administrators: creates an account for a program, and its first token",
        ),
        fields: &[(Both("Nome do bot", "Name of the bot"), Takes::Name)],
        run: |_, name, _| {
            Ok(Action::Do(
                CreateBot { name: name.into() }.into(),
                Both("o bot não foi criado", "the bot was not created"),
            ))
        },
    },
    Command {
        words: &["token-de-bot", "bot-token"],
        usage: Both("BOT NOME", "BOT NAME"),
        help: Both("cria mais um token para um bot seu", "creates another token for a bot of yours"),
        fields: &[(Both("Bot", "Bot"), Takes::Bot), LABEL],
        run: |_, bot, name| create_token(name, Some(bot)),
    },
    Command {
        words: &["tokens"],
        usage: NONE,
        help: Both("mostra os seus tokens, e os dos seus bots", "shows your tokens, and those of your bots"),
        fields: &[],
        run: |_, _, _| Ok(Action::Query(Tokens::default().into())),
    },
    Command {
        words: &["revogar-token", "revoke-token"],
        usage: Both("NÚMERO", "NUMBER"),
        help: Both(
            "cancela um token; no lugar do número vale o próprio token",
            "ends a token; the token itself works in place of its number",
        ),
        fields: &[(Both("Número do token", "Number of the token"), Takes::Token)],
        run: |_, number, _| revoke(number),
    },
    Command {
        words: &["webhook", "hook"],
        usage: Both("NOME", "NAME"),
        help: Both(
            "cria um webhook no canal atual, se ele for seu; as mensagens aparecem com esse nome",
            "creates a webhook in the current channel, if it is yours; its messages have this name",
        ),
        fields: &[(Both("Nome de quem publica", "Name to post under"), Takes::Name)],
        run: |here, name, _| {
            Ok(Action::Do(
                CreateHook::new(here.channel()?.into(), name.into()).into(),
                Both("o webhook não foi criado", "the webhook was not created"),
            ))
        },
    },
    Command {
        words: &["webhooks", "hooks"],
        usage: Both("[CANAL]", "[CHANNEL]"),
        help: Both("mostra os webhooks de um canal seu", "shows the webhooks of a channel of yours"),
        fields: &[(NONE, Takes::Channel)],
        run: |here, channel, _| {
            Ok(Action::Query(Tokens { channel: Some(here.channel_or(channel)?.into()), hooks: false }.into()))
        },
    },
    Command {
        words: &["revogar-webhook", "revoke-hook", "revoke-webhook"],
        usage: Both("NÚMERO", "NUMBER"),
        help: Both("cancela um webhook", "ends a webhook"),
        fields: &[(Both("Número do webhook", "Number of the webhook"), Takes::Token)],
        run: |_, number, _| revoke(number),
    },
];

fn create_token(name: &str, bot: Option<&str>) -> Result<Action, String> {
    if name.chars().count() > NAME_LETTERS {
        return Err(say!(
            "O nome de um token tem no máximo {NAME_LETTERS} letras.",
            "A token's name has at most {NAME_LETTERS} letters."
        ));
    }
    Ok(Action::Do(CreateToken::new(name.into(), bot.map(Into::into)).into(), NO_TOKEN))
}

fn revoke(number: &str) -> Result<Action, String> {
    let id = token::id(number).or_else(|| number.trim_start_matches('#').parse().ok()).ok_or_else(|| {
        say!(
            "Isso não é o número de um token ou webhook. Veja: /tokens e /webhooks",
            "That is not the number of a token or a webhook. See: /tokens and /hooks"
        )
    })?;
    Ok(Action::Do(RevokeToken { id }.into(), Both("nada foi revogado", "nothing was revoked")))
}
