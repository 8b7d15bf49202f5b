//! Keeps a service without keys on its own machine. It cannot tell an operator from a stranger, and encrypts nothing.

use std::net::IpAddr;

use clap::builder::ArgPredicate;
use clap::{Arg, ArgAction, ArgMatches, Command};

use crate::Mistake;

const LISTEN: &str = "listen";
const TRUST_EVERYBODY: &str = "trust-everybody";

/// Lets the default of `--listen` depend on `--keys`, if the service has that flag.
pub(crate) fn with_flags(command: Command) -> Command {
    let listen = command.get_arguments().find(|arg| arg.get_id() == LISTEN);
    let Some(everywhere) = listen.and_then(|arg| arg.get_default_values().first().cloned()) else {
        return command;
    };
    let shown = everywhere.to_string_lossy().into_owned();
    let loopback = shown.replace("0.0.0.0", "127.0.0.1");
    let with_defaults = |arg: Arg| {
        let help = format!(
            "{} [default: {shown}, or {loopback} without --keys]",
            arg.get_help().cloned().unwrap_or_default()
        );
        arg.help(help)
            .hide_default_value(true)
            .default_value(loopback)
            .default_value_if("keys", ArgPredicate::IsPresent, everywhere.clone())
            .default_value_if(TRUST_EVERYBODY, "true", everywhere)
    };
    command.mut_arg(LISTEN, with_defaults).arg(
        Arg::new(TRUST_EVERYBODY).long(TRUST_EVERYBODY).action(ArgAction::SetTrue).help(
            "Listen beyond this machine without --keys. Everybody who connects can then read and change the whole chat",
        ),
    )
}

/// Refuses an address beyond loopback for a service without keys, unless the operator has accepted the risk.
pub(crate) fn mistake_without_keys(address: IpAddr, matches: &ArgMatches) -> Option<Mistake> {
    let is_allowed = address.is_loopback() || matches.get_flag(TRUST_EVERYBODY);
    (!is_allowed).then(|| {
        Mistake::new(
            LISTEN,
            "without --keys, everybody who reaches this address could read and change the whole chat: \
             make keys with `papo keys`, or accept that with --trust-everybody",
        )
    })
}
