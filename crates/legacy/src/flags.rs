//! Old flags and commands. `--help` does not show them. Like every flag, each is also a variable and a key of the settings file.
#![expect(missing_docs, reason = "`clap` would use the comment of a struct as the program's description")]

use std::net::SocketAddr;
use std::time::Duration;

#[derive(clap::Args, Clone, Debug)]
pub struct OldProxyFlags {
    #[arg(long, hide = true, value_parser = subscriptions)]
    subscriptions: Option<String>,
}

/// Ignoring `strict` would show private messages to subscribers who could not have them before.
fn subscriptions(rules: &str) -> Result<String, &'static str> {
    match rules {
        "open" => Ok(rules.to_owned()),
        _ => Err(
            "only `open` is left. In place of `strict`, have users set a password, which makes the topic of their private \
                  messages secret, and refuse clients without keys with `--mode strict`. Then remove this setting",
        ),
    }
}

#[derive(clap::Args, Clone, Debug)]
pub struct OldServidorFlags {
    #[arg(long, hide = true)]
    drill_hooks: Option<bool>,
    #[arg(long, hide = true)]
    drill_listen: Option<SocketAddr>,
}

impl OldServidorFlags {
    /// Says so if they ask for something that no longer exists.
    pub fn warn(&self) {
        if self.drill_hooks == Some(true) || self.drill_listen.is_some() {
            tracing::warn!(
                "drill-hooks and drill-listen have no effect: drills need no port now (see --drill-cut)"
            );
        }
    }
}

#[derive(clap::Args, Clone, Debug)]
pub struct OldDrillFlags {
    /// Replaces --duration for the drill `freeze`
    #[arg(long, hide = true, value_parser = papo_service::duration)]
    pub freeze: Option<Duration>,
}

/// Returns today's name of a subcommand of `drill`.
pub fn drill_command(name: &str) -> &str {
    if name == "suite" { "run" } else { name }
}

/// Reads `--max-fill`: a number of MiB, or a number with one of the old units, rounded down.
///
/// # Errors
/// If it is neither.
pub fn mebibytes(text: &str) -> Result<u64, &'static str> {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let mebibytes = number.parse().ok().and_then(|number: u64| match unit {
        "Ki" => Some(number / 1024),
        "" | "Mi" => Some(number),
        "Gi" => number.checked_mul(1024),
        _ => None,
    });
    mebibytes.ok_or("give a number of MiB, or a size such as 64Mi or 1Gi")
}
