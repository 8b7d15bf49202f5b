//! The subcommands of `papo`.
//!
//! Only the first argument is parsed here. A subcommand parses the others itself, since its settings also come from
//! variables and from a file.

mod groups;
mod suggestions;

use std::ffi::OsString;
use std::process::ExitCode;

use clap::{Command, CommandFactory, FromArgMatches, Parser};
use papo_service::{Exit, Settings, service_command, tool_command};

use self::groups::Group;
use crate::{
    apply, archive, archives, audit, backup, call_config, clock, completions, deactivation, disk, doubles,
    export, files, health, import, invitations, invite, keys, local, logins, logout, make_public, members,
    others, passwords, people, promote, relay, restore, retention, review, second_factor, setup, status,
    tokens, upgrade,
};

const AFTER_HELP: &str = "\
Start with `papo local`. `papo COMMAND --help` shows the details of a command.

Settings:
  A flag overrides its variable, which overrides the file of --config. These three mean the same:
    --max-file-size 1GiB      PAPO_MAX_FILE_SIZE=1GiB      max-file-size: 1GiB
  A flag without a value is `true` or `false` there. An empty variable counts as absent.
  A variable reaches every command that has its flag, so do not export one such as PAPO_YES.
  Lists have commas. Times look like 250ms, 5s or 1h30m, and sizes like 100MiB, 2Gi or 5GB.

Exit codes, unless a command lists others:
  0 success, 1 failure, 64 wrong command line, 70 a bug in Papo, 74 a failed or full disk,
  78 a wrong setting, or one that names something unavailable, such as a port in use";

/// Runs the whole chat on one machine, and operates a running one
#[derive(Clone, Copy, Parser)]
#[command(name = "papo", version, no_binary_name = true, disable_help_subcommand = true)]
#[command(after_help = AFTER_HELP)]
enum Papo {
    /// Run the whole chat on this machine, with its web app
    Local,
    /// Print the link that sets up a new chat, and makes you its administrator
    Setup,
    /// Chat in this terminal (also `papo client`)
    #[command(alias = "client")]
    Cliente,
    /// Show whether the chat is healthy, and what needs an operator
    Status,
    /// Create an invitation: for a new user, an administrator, or a lost password
    Invite,
    /// List the accounts and their roles
    People,

    /// Write a verified backup to a folder or a bucket, and remove the oldest
    Backup,
    /// Make the key that encrypts an archive
    ArchiveKey,
    /// Keep an archive: copy the chat every second, encrypted, to a folder or a bucket
    Archive,
    /// List the destinations that `archive` writes to, or retire one
    Archives,
    /// Bring a chat back from its archive, or check that this would work
    Restore,
    /// Make a restored chat the real one, which ends its rehearsal
    Promote,

    /// Read an export of Slack or Mattermost, or a backup, into a running chat
    Import,
    /// Write the history in Slack's format or as web pages, or write one backup
    Export,

    /// Change a person's role
    Role,
    /// List, resend or revoke open invitations (`invite` creates them)
    Invitations,
    /// End all access of an account, and show what passes to whom
    Deactivate,
    /// Let a deactivated account back in
    Reactivate,
    /// List duplicate accounts, and decide about them (also `papo duplicates`)
    #[command(alias = "duplicates")]
    Doubles,
    /// Make channels, groups, bots and webhooks match a file
    Apply,
    /// Make a private channel public, with its history
    MakePublic,
    /// Show or set the age at which messages and files are erased
    Retention,
    /// Show what administrators, owners and operators have done
    Audit,

    /// Show or set the password policy, or turn passwords off
    Passwords,
    /// Reset somebody's second factor, or require one of everybody
    SecondFactor,
    /// List the refused logins of single sign-on, and connect them to accounts
    Logins,
    /// End one person's sessions and tokens, or everybody's sessions
    Logout,
    /// List the access that an account has given in the last 30 days
    Review,

    /// Create a webhook that posts to a channel
    Hook,
    /// Create an account for a program, and print its token
    Bot,
    /// Create another token for a bot
    Token,
    /// List tokens and webhooks (`bot`, `token` and `hook` create them)
    Tokens,
    /// End a token or a webhook
    Revoke,
    /// Post events and commands to a Slack app that takes HTTP requests
    Relay,

    /// Show whether an upgrade is finished, and finish it
    Upgrade,
    /// End the wait after the servidores' clocks have jumped ahead
    Clock,
    /// List, add, remove or replace servidores (for accounts, see `people`)
    Members,
    /// Move a servidor's unreadable data aside or back, or give a restored disk a new identity
    Disk,
    /// Check and repair files and the log; list and give up what is lost
    Files,
    /// Create or replace the keys of services, operators and clients
    Keys,
    /// Write the secret and the configuration of LiveKit, the server for calls
    CallConfig,
    /// Query a service's health endpoint, for container health checks
    Health,
    /// Measure how fast it is on this machine (needs the sources)
    Bench,

    /// Run one servidor, which keeps a copy of the chat
    Servidor,
    /// Run one broker, which passes requests to the servidores
    Broker,
    /// Run one proxy, which passes messages to the clients
    Proxy,
    /// Run the referencia, which gives servidores their ranks
    Referencia,
    /// Run one gateway, which serves the web app and the HTTP API
    Gateway,

    /// Print a script that lets a shell complete these commands and their flags
    Completions,
    /// Show this list, or the details of a command
    Help,
}

/// What is behind a subcommand.
struct Program {
    flags: fn() -> Command,
    /// Receives the arguments after the subcommand's name.
    main: fn(Vec<OsString>) -> ExitCode,
}

impl Papo {
    fn of(listed: &Command) -> Self {
        let parser = Command::new("papo").disable_help_subcommand(true).subcommand(listed.clone());
        let matches = parser.get_matches_from(["papo", listed.get_name()]);
        Self::from_arg_matches(&matches).expect("it is a subcommand")
    }

    fn group(self) -> Group {
        match self {
            Self::Local | Self::Setup | Self::Cliente | Self::Status | Self::Invite | Self::People => {
                Group::Everyday
            }
            Self::Backup
            | Self::ArchiveKey
            | Self::Archive
            | Self::Archives
            | Self::Restore
            | Self::Promote => Group::Archive,
            Self::Import | Self::Export => Group::Moving,
            Self::Role
            | Self::Invitations
            | Self::Deactivate
            | Self::Reactivate
            | Self::Doubles
            | Self::Apply
            | Self::MakePublic
            | Self::Retention
            | Self::Audit => Group::Team,
            Self::Passwords | Self::SecondFactor | Self::Logins | Self::Logout | Self::Review => {
                Group::Logins
            }
            Self::Hook | Self::Bot | Self::Token | Self::Tokens | Self::Revoke | Self::Relay => {
                Group::Programs
            }
            Self::Upgrade
            | Self::Clock
            | Self::Members
            | Self::Disk
            | Self::Files
            | Self::Keys
            | Self::CallConfig
            | Self::Health
            | Self::Bench => Group::Servers,
            Self::Servidor | Self::Broker | Self::Proxy | Self::Referencia | Self::Gateway => Group::Services,
            Self::Completions | Self::Help => Group::Help,
        }
    }

    fn program(self) -> Program {
        fn tool<S: Settings>(main: fn(Vec<OsString>) -> ExitCode) -> Program {
            Program { flags: tool_command::<S>, main }
        }
        match self {
            Self::Local => tool::<local::Local>(local::run),
            Self::Setup => tool::<setup::Setup>(setup::run),
            Self::Status => tool::<status::StatusSettings>(status::run),
            Self::Members => tool::<members::Members>(members::run),
            Self::Files => tool::<files::Files>(files::run),
            Self::Upgrade => tool::<upgrade::Upgrade>(upgrade::run),
            Self::Invite => tool::<invite::Invite>(invite::run),
            Self::Invitations => tool::<invitations::Invitations>(invitations::run),
            Self::People => tool::<people::People>(people::people),
            Self::Role => tool::<people::Role>(people::role),
            Self::Deactivate => tool::<deactivation::Deactivate>(deactivation::deactivate),
            Self::Reactivate => tool::<deactivation::Reactivate>(deactivation::reactivate),
            Self::Logins => tool::<logins::Logins>(logins::run),
            Self::Doubles => tool::<doubles::Doubles>(doubles::run),
            Self::Passwords => tool::<passwords::Passwords>(passwords::run),
            Self::SecondFactor => tool::<second_factor::SecondFactor>(second_factor::run),
            Self::Audit => tool::<audit::Audit>(audit::run),
            Self::Bot => tool::<tokens::NewBot>(tokens::bot),
            Self::Token => tool::<tokens::NewToken>(tokens::token),
            Self::Hook => tool::<tokens::NewHook>(tokens::hook),
            Self::Tokens => tool::<tokens::List>(tokens::list),
            Self::Revoke => tool::<tokens::Revoke>(tokens::revoke),
            Self::Relay => Program { flags: service_command::<relay::Relay>, main: relay::run },
            Self::Apply => tool::<apply::Apply>(apply::run),
            Self::MakePublic => tool::<make_public::MakePublicSettings>(make_public::run),
            Self::Retention => tool::<retention::Retention>(retention::run),
            Self::Export => tool::<export::Export>(export::run),
            Self::Import => tool::<import::ImportSettings>(import::run),
            Self::Backup => tool::<backup::Backup>(backup::run),
            Self::ArchiveKey => tool::<archive::key::ArchiveKey>(archive::key::run),
            Self::Archive => {
                Program { flags: service_command::<archive::ArchiveSettings>, main: archive::run }
            }
            Self::Archives => tool::<archives::Archives>(archives::run),
            Self::Restore => tool::<restore::Restore>(restore::run),
            Self::Promote => tool::<promote::Promote>(promote::run),
            Self::Clock => tool::<clock::ClockSettings>(clock::run),
            Self::Keys => tool::<keys::KeySettings>(keys::run),
            Self::CallConfig => tool::<call_config::CallConfig>(call_config::run),
            Self::Logout => tool::<logout::Logout>(logout::run),
            Self::Review => tool::<review::Review>(review::run),
            Self::Health => tool::<health::Health>(health::run),
            Self::Disk => tool::<disk::Disk>(disk::run),
            Self::Completions => tool::<completions::Completions>(completions::run),
            Self::Cliente => Program { flags: papo_cliente::command, main: |it| others::run("cliente", it) },
            Self::Servidor => {
                Program { flags: papo_servidor::command, main: |it| others::run("servidor", it) }
            }
            Self::Broker => Program {
                flags: service_command::<papo_broker::BrokerSettings>,
                main: |it| others::run("broker", it),
            },
            Self::Proxy => Program {
                flags: service_command::<papo_proxy::ProxySettings>,
                main: |it| others::run("proxy", it),
            },
            Self::Referencia => {
                Program { flags: papo_referencia::command, main: |it| others::run("referencia", it) }
            }
            Self::Gateway => Program {
                flags: service_command::<papo_gateway::GatewaySettings>,
                main: |it| others::run("gateway", it),
            },
            Self::Bench => Program { flags: || Command::new("bench"), main: others::bench },
            Self::Help => Program { flags: || Command::new("help"), main: help },
        }
    }
}

/// Runs the subcommand that the first of `arguments` names.
pub(crate) fn run(mut arguments: Vec<OsString>) -> ExitCode {
    let rest = arguments.split_off(arguments.len().min(1));
    if arguments.first().is_some_and(|first| first == "version") {
        arguments = vec!["--version".into()];
    }
    let command = groups::with_grouped_help(Papo::command(), |listed| Papo::of(listed).group());
    match command.try_get_matches_from(arguments).and_then(|matches| Papo::from_arg_matches(&matches)) {
        Ok(chosen) => (chosen.program().main)(rest),
        // The help, the version, or a mistake.
        Err(mut told) => {
            suggestions::amend(&mut told);
            if let Err(error) = told.print() {
                tracing::debug!("cannot print: {error}");
            }
            if told.use_stderr() { Exit::Usage.into() } else { ExitCode::SUCCESS }
        }
    }
}

fn help(arguments: Vec<OsString>) -> ExitCode {
    // After `--`, the command would take `--help` for a value, and run.
    let names = arguments.into_iter().take_while(|name| !name.as_encoded_bytes().starts_with(b"-"));
    run(names.chain(["--help".into()]).collect())
}

/// All subcommands with their flags.
pub(crate) fn with_flags() -> Command {
    Papo::command().no_binary_name(false).mut_subcommands(|listed| {
        let name = listed.get_name().to_owned();
        let chosen = Papo::of(&listed);
        (chosen.program().flags)().name(name).about(listed.get_about().cloned().unwrap_or_default())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_subcommand_has_conflicting_flags() {
        with_flags().debug_assert();
    }

    #[test]
    fn every_listed_flag_has_help() {
        fn check(command: &Command) {
            for arg in command.get_arguments().filter(|arg| !arg.is_hide_set()) {
                assert!(arg.get_help().is_some(), "{} of {} has no help", arg.get_id(), command.get_name());
            }
            command.get_subcommands().for_each(check);
        }
        check(&with_flags());
    }

    #[test]
    fn every_tool_that_asks_a_chat_takes_its_ports_and_data() {
        let services = ["servidor", "gateway"];
        for command in with_flags().get_subcommands().filter(|it| !services.contains(&it.get_name())) {
            let has = |flag: &str| command.get_arguments().any(|arg| arg.get_long() == Some(flag));
            if has("broker") || has("from") {
                assert!(has("ports") && has("data"), "{}", command.get_name());
            }
        }
    }
}
