//! `papo bot`, `token`, `hook`, `tokens` and `revoke`: let programs into the chat, and out again.
//!
//! They ask a servidor directly, which requires an operator's key. Only standard output gets a secret, and nothing else with it, so
//! that scripts can keep it in a file or a variable.

use std::ffi::OsString;
use std::io::{Write, stderr, stdout};
use std::process::ExitCode;

use papo_protocol::operation::{
    CreateBot, CreateHook, CreateReadToken, CreateToken, OperationReply, RevokeToken,
};
use papo_protocol::query::{QueryReply, ReadTokenList, ReadTokens, TokenInfo, TokenList, Tokens};
use papo_protocol::wire::reply::Answer;
use papo_protocol::wire::request::Body;
use papo_protocol::{HOOK_PREFIX, Refusal, TOKEN_PREFIX, TokenDigest};
use papo_service::{Boot, Failure, Settings, columns, print_line};

use crate::operator::{Operator, Servidores, checked, done, unexpected};

/// Create an account for a program, and print its first token
///
/// The token is shown only this once, and is all that goes to standard output: `papo bot deploy > token`. It works in the HTTP API
/// as `Authorization: Bearer TOKEN`, and with `cliente --token-file`. The bot's messages are marked as a bot's.
#[derive(clap::Parser)]
#[command(name = "papo bot", version)]
pub(crate) struct NewBot {
    /// The name of the account, which must be free
    name: String,
    /// What the token is for, as `papo tokens` shows it [default: the bot's name]
    label: Option<String>,
    #[command(flatten)]
    servidores: Servidores,
}

/// Create another token for a bot, and print it
///
/// The token is shown only this once. The bot's other tokens keep working until `papo revoke` ends them. People create their own
/// tokens, in the web app or with `/token` in `cliente`.
#[derive(clap::Parser)]
#[command(name = "papo token", version)]
pub(crate) struct NewToken {
    /// The name of the bot
    bot: String,
    /// What the token is for, as `papo tokens` shows it [default: the bot's name]
    label: Option<String>,
    /// Make a token that can search and read but changes nothing, such as for an assistant
    #[arg(long)]
    read_only: bool,
    #[command(flatten)]
    servidores: Servidores,
}

/// Create a Slack-compatible webhook for a channel, and print its token
///
/// The token is shown only this once. Programs post to the web app's address, followed by /hooks/TOKEN.
#[derive(clap::Parser)]
#[command(name = "papo hook", version)]
pub(crate) struct NewHook {
    /// The channel that it posts to
    channel: String,
    /// The name that its messages appear under. Other webhooks may have it, but no person or bot
    name: String,
    #[command(flatten)]
    servidores: Servidores,
}

/// List the tokens of people and bots, and the webhooks, without their secrets
///
/// BY is who made it, or `-` for an operator. A token ends when its maker is deactivated.
#[derive(clap::Parser)]
#[command(name = "papo tokens", version)]
pub(crate) struct List {
    #[command(flatten)]
    servidores: Servidores,
}

/// End a token or a webhook, at once and for good
#[derive(clap::Parser)]
#[command(name = "papo revoke", version)]
pub(crate) struct Revoke {
    /// Its id, as `papo tokens` shows it, or the token itself
    id: String,
    #[command(flatten)]
    servidores: Servidores,
}

impl Settings for NewBot {}
impl Settings for NewToken {}
impl Settings for NewHook {}
impl Settings for List {}
impl Settings for Revoke {}

pub(crate) fn bot(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<NewBot>| -> Result<(), Failure> {
        let NewBot { name, label, servidores } = boot.settings;
        let bot = checked(CreateBot { name: name.as_str().into() })?;
        // Checked first, so that a wrong label leaves no bot without a token.
        let token = checked(token_for(&name, label.as_deref()))?;
        let mut operator = Operator::new(&boot.context, servidores)?;
        operator.write(bot, |_| None)?;
        let done = operator.write(token, |_| None).map_err(|error| {
            Failure::failed(format!(
                "the bot {name} was created, but may lack a token (`papo token`): {error}"
            ))
        })?;
        print_secret(done)
    })
}

pub(crate) fn token(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<NewToken>| -> Result<(), Failure> {
        let NewToken { bot, label, read_only, servidores } = boot.settings;
        let token = token_for(&bot, label.as_deref());
        let token = if read_only { checked(CreateReadToken::from(token)) } else { checked(token) }?;
        let done = Operator::new(&boot.context, servidores)?.write(token, |refusal| match refusal {
            Refusal::NoSuchUser => Some(format!("there is no bot {bot}; `papo bot` creates one")),
            Refusal::Denied => {
                Some(format!("{bot} is not a bot, or is deactivated. People create their own tokens"))
            }
            _ => None,
        })?;
        print_secret(done)
    })
}

pub(crate) fn hook(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<NewHook>| -> Result<(), Failure> {
        let NewHook { channel, name, servidores } = boot.settings;
        let answer = Operator::new(&boot.context, servidores)?
            .write_in(&channel, |channel| CreateHook::new(channel.into(), name.as_str().into()))?;
        print_secret(done(answer, |refusal| match refusal {
            Refusal::NoSuchChannel => Some(format!("there is no channel {channel}")),
            _ => None,
        })?)?;
        print_line(
            stderr(),
            r#"To try it: curl -H 'Content-Type: application/json' -d '{"text": "Hello"}' WEB-ADDRESS/hooks/TOKEN"#,
        );
        Ok(())
    })
}

pub(crate) fn list(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<List>| -> Result<(), Failure> {
        let mut operator = Operator::new(&boot.context, boot.settings.servidores)?;
        match operator.send(Body::read(Tokens::default()))? {
            Ok(Answer::Read(QueryReply::Tokens(list))) => {
                print!("{}", table(&list, &read_tokens(&mut operator)?));
            }
            Ok(_) => return Err(unexpected()),
            Err(refusal) => return Err(Failure::failed(refusal.english())),
        }
        Ok(())
    })
}

pub(crate) fn revoke(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Revoke>| -> Result<(), Failure> {
        let Revoke { id, servidores } = boot.settings;
        let id = if id.starts_with(TOKEN_PREFIX) || id.starts_with(HOOK_PREFIX) {
            TokenDigest::of(id.trim()).id()
        } else {
            id.parse().map_err(|_| Failure::usage("that is neither a token nor an id from `papo tokens`"))?
        };
        Operator::new(&boot.context, servidores)?.write(RevokeToken { id }.into(), |refusal| {
            (refusal == Refusal::NoSuchToken)
                .then(|| "there is no such token or webhook; `papo tokens` lists those that work".to_owned())
        })?;
        println!("Revoked {id}.");
        Ok(())
    })
}

/// Returns the tokens that only read or are paused.
fn read_tokens(operator: &mut Operator) -> Result<ReadTokenList, Failure> {
    let QueryReply::ReadTokens(list) = operator.get(ReadTokens::default())? else { return Err(unexpected()) };
    Ok(*list)
}

fn token_for(bot: &str, label: Option<&str>) -> CreateToken {
    CreateToken::new(label.unwrap_or(bot).into(), Some(bot.into()))
}

fn print_secret(done: OperationReply) -> Result<(), Failure> {
    let lost = "find it with `papo tokens`, end it with `papo revoke`, and create another";
    let token = done.token.ok_or_else(|| Failure::failed(format!("the token's secret was lost: {lost}")))?;
    writeln!(stdout(), "{token}")
        .map_err(|error| Failure::failed(format!("cannot print the token ({error}): {lost}")))
}

/// One row for each token, and one for each bot that has none.
fn table(TokenList { tokens, bots, .. }: &TokenList, limited: &ReadTokenList) -> String {
    let row = |TokenInfo { id, name, user, channel, created, bot, by, .. }: &TokenInfo| {
        let (kind, purpose) = match channel {
            Some(channel) => ("hook", format!("#{channel}")),
            None => (if *bot { "bot" } else { "person" }, name.clone()),
        };
        let read_only = if limited.ids.contains(id) { " (read-only)" } else { "" };
        let paused = if limited.paused.contains(id) { " (paused until the next single sign-on)" } else { "" };
        [
            id.to_string(),
            kind.to_owned(),
            user.clone(),
            format!("{purpose}{read_only}{paused}"),
            created.clone(),
            by.as_deref().unwrap_or("-").to_owned(),
        ]
    };
    let idle = bots.iter().filter(|bot| !tokens.iter().any(|token| token.user == **bot));
    let idle = idle.map(|bot| ["-", "bot", bot, "(no token)", "-", "-"].map(str::to_owned));
    let head = ["ID", "KIND", "ACCOUNT", "FOR", "CREATED", "BY"].map(str::to_owned);
    columns([head].into_iter().chain(tokens.iter().map(row)).chain(idle))
}
