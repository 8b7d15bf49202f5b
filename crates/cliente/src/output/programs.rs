//! Tokens, bots and webhooks.

use papo_client::Operation;
use papo_client::operation::OperationReply;
use papo_client::query::{TokenInfo, TokenList};
use papo_protocol::clock::timestamp;

use super::clean;
use super::text::{Writer, account, list};
use crate::language::{Both, say};

impl Writer<'_> {
    /// What the user did to a bot or a token, if the operation is of that kind and has no secret to show.
    pub(super) fn program_change(&self, operation: &Operation) -> Option<String> {
        Some(match operation {
            Operation::CreateBot(bot) => {
                let name = clean::line(bot.name.display());
                say!("o bot {name} foi criado", "the bot {name} was created")
            }
            Operation::RevokeToken(revoke) => {
                let id = revoke.id;
                say!("o token {id} não vale mais", "token {id} no longer works")
            }
            _ => return None,
        })
    }

    /// The secret of a new token or webhook, and how to use it.
    pub(super) fn new_secret(&self, operation: &Operation, done: &OperationReply) -> Option<String> {
        let (what, listing, revoke) = match operation {
            Operation::CreateToken(token) => {
                let whom = self.name(token.bot.as_ref().map_or(self.me?, |bot| bot.display()));
                (
                    say!("um token para {whom}", "a token for {whom}"),
                    "/tokens",
                    Both("/revogar-token", "/revoke-token"),
                )
            }
            Operation::CreateHook(hook) => {
                let channel = self.channel(hook.channel.display());
                let what = say!("um webhook para {channel}", "a webhook for {channel}");
                (what, "/webhooks", Both("/revogar-webhook", "/revoke-hook"))
            }
            _ => return None,
        };
        let revoke = revoke.said();
        let (Some(secret), Some(id)) = (done.token.as_deref().map(clean::line), done.id) else {
            return Some(self.text.paint.open(&say!(
                "* {what} foi criado, mas o segredo se perdeu; ache o número em {listing}, cancele com {revoke} e crie outro",
                "* {what} was created, but its secret was lost; find it in {listing}, end it with {revoke}, and create another"
            )));
        };
        let head = self.remark(&say!(
            "{what}; copie agora, pois só aparece esta vez (para cancelar: {revoke} {id}):",
            "{what}; copy it now, since it is shown only once (to end it: {revoke} {id}):"
        ));
        let usage = if matches!(operation, Operation::CreateHook(_)) {
            let how = say!(
                "para testar, com o endereço do aplicativo web em PAPO_URL:",
                "to try it, with the web app's address in PAPO_URL:"
            );
            let hello = say!("Olá", "Hello");
            format!(
                "{}\ncurl -H 'Content-Type: application/json' -d '{{\"text\": \"{hello}\"}}' \"$PAPO_URL/hooks/{secret}\"",
                self.remark(&how)
            )
        } else {
            self.remark(&say!(
                "vale em login>, com cliente --token-file ARQUIVO, e na API HTTP como Authorization: Bearer",
                "it works at login>, with cliente --token-file FILE, and in the HTTP API as Authorization: Bearer"
            ))
        };
        Some(format!("{head}\n{secret}\n{usage}"))
    }

    pub(super) fn tokens(&self, TokenList { tokens, bots, .. }: &TokenList) -> String {
        let mut lines = if tokens.is_empty() {
            vec![self.remark(&say!(
                "não há tokens; crie um: /token NOME",
                "there are no tokens; create one: /token NAME"
            ))]
        } else {
            let head = say!(
                "tokens (para cancelar: /revogar-token NÚMERO):",
                "tokens (to end one: /revoke-token NUMBER):"
            );
            let line = |token: &TokenInfo| format!("{}: {}", self.listed(token), clean::line(&token.name));
            vec![self.remark(&head), list(tokens.iter().map(line))]
        };
        if !bots.is_empty() {
            lines.push(self.remark(&say!(
                "seus bots (mais um token: /token-de-bot BOT NOME; para apagar: /apagar-conta BOT):",
                "your bots (another token: /bot-token BOT NAME; to delete one: /delete-account BOT):"
            )));
            lines.push(list(bots.iter().map(|bot| account(bot, true))));
        }
        lines.join("\n")
    }

    pub(super) fn hooks(&self, channel: &str, hooks: &[TokenInfo]) -> String {
        let channel = self.channel(channel);
        if hooks.is_empty() {
            return self.remark(&say!(
                "{channel} não tem webhooks; crie um lá: /webhook NOME",
                "{channel} has no webhooks; create one there: /hook NAME"
            ));
        }
        let head = say!(
            "webhooks de {channel} (para cancelar: /revogar-webhook NÚMERO):",
            "webhooks of {channel} (to end one: /revoke-hook NUMBER):"
        );
        format!("{}\n{}", self.remark(&head), list(hooks.iter().map(|hook| self.listed(hook))))
    }

    /// The number, the age, the account and the maker of a token.
    fn listed(&self, TokenInfo { id, user, created, bot, by, .. }: &TokenInfo) -> String {
        let created = timestamp::parse(created).map(|time| self.time(time)).unwrap_or_default();
        // Scripts read these lines, and find the maker with --json.
        let maker = by.as_deref().filter(|by| by != user && self.text.terminal).map(clean::line);
        let maker = maker.map(|by| say!(" (criado por {by})", " (made by {by})")).unwrap_or_default();
        format!("{id}  {created}  {}{maker}", account(user, *bot))
    }
}
