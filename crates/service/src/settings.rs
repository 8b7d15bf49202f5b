//! Settings from flags, the environment and a YAML file, in this order of precedence. Each key is declared once.
//!
//! A key is a field of a `clap` struct with `#[arg(long)]`. Its flag is `--some-key`, its environment variable `PAPO_SOME_KEY`,
//! and its name in the file `some-key`. `clap` reads flags and variables; keys that only the file has are added to the command
//! line. An empty environment variable counts as absent, because Compose writes `${X:-}` that way.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fmt;
use std::net::IpAddr;
use std::path::{Path, PathBuf};

use clap::builder::BoolishValueParser;
use clap::error::{ContextKind, ContextValue};
use clap::{Arg, ArgAction, ArgMatches, Command};
use serde_yaml::Value;

use crate::Exit;

/// The settings of a binary, declared as a `clap` struct.
pub trait Settings: clap::Parser {
    /// Returns conflicts between keys that are valid on their own, such as two equal ports.
    fn mistakes(&self) -> Vec<Mistake> {
        Vec::new()
    }

    /// Whether a tool's standard output has no secrets, texts or names of people. Otherwise a file that gets it is restricted to its owner.
    fn has_public_output(&self) -> bool {
        false
    }

    /// The address in its `--listen`, if it is a service that has this flag. Without keys, that must be a loopback address.
    fn listens_on(&self) -> Option<IpAddr> {
        None
    }
}

/// An invalid setting, and what would be valid.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mistake {
    key: String,
    text: String,
}

impl Mistake {
    /// Creates a mistake. `key` is the name of the flag without its dashes; `text` says what is wrong and what would be valid.
    pub fn new(key: &str, text: impl Into<String>) -> Self {
        Self { key: key.to_owned(), text: text.into() }
    }
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.key, self.text)
    }
}

/// Why a process does not start: the text to print, and the exit code.
#[derive(Debug)]
pub(crate) enum Stop {
    /// `--help`, `--version`, or an invalid command line, with the text from `clap`.
    Clap(clap::Error),
    /// Invalid settings, each with its source.
    Wrong(String, Exit),
}

/// Reads the settings of `command`. `judge` converts the matches to settings, and returns conflicts between keys.
pub(crate) fn read<T>(
    command: Command,
    arguments: Vec<OsString>,
    judge: impl FnOnce(&ArgMatches) -> Result<(T, Vec<Mistake>), clap::Error>,
) -> Result<T, Stop> {
    // Without this name, the usage of `papo members admit` would begin with `admit`.
    let name = command.get_name().to_owned();
    let command = with_environment(command.no_binary_name(true).bin_name(name));
    // This first pass only finds the file. Mistakes are reported below.
    let early = command.clone().ignore_errors(true).try_get_matches_from(&arguments).map_err(Stop::Clap)?;
    let file = early.get_one::<PathBuf>("config").map(|path| File::read(path)).transpose()?;
    let sources = Sources { arguments, file };
    let line = sources.command_line(&command)?;
    let read = command.try_get_matches_from(line).and_then(|matches| judge(&matches));
    let (settings, mistakes) = read.map_err(|error| sources.blame(error))?;
    if mistakes.is_empty() {
        return Ok(settings);
    }
    let is_usage = mistakes.iter().any(|mistake| sources.is_argument(&mistake.key));
    let lines: Vec<String> =
        mistakes.iter().map(|Mistake { key, text }| format!("{}: {text}", sources.place(key))).collect();
    Err(Stop::Wrong(lines.join("\n"), if is_usage { Exit::Usage } else { Exit::Config }))
}

/// Gives every flag its `PAPO_` variable, unless it has `hide_env`.
fn with_environment(command: Command) -> Command {
    let named = |arg: Arg| match arg.get_long().filter(|_| !arg.is_hide_env_set()).map(variable) {
        Some(variable) if std::env::var_os(&variable).is_none_or(|value| !value.is_empty()) => {
            let arg = arg.env(variable);
            if is_switch(&arg) { arg.value_parser(BoolishValueParser::new()) } else { arg }
        }
        _ => arg,
    };
    command.mut_args(named).mut_subcommands(with_environment)
}

fn variable(key: &str) -> String {
    format!("PAPO_{}", key.replace('-', "_").to_uppercase())
}

fn is_switch(arg: &Arg) -> bool {
    matches!(arg.get_action(), ArgAction::SetTrue)
}

/// A file of `key: value` lines.
struct File {
    path: PathBuf,
    values: BTreeMap<String, Value>,
}

impl File {
    fn read(path: &Path) -> Result<Self, Stop> {
        let wrong =
            |error: &dyn fmt::Display| Stop::Wrong(format!("{}: {error}", path.display()), Exit::Config);
        let text = std::fs::read_to_string(path).map_err(|error| wrong(&error))?;
        let values: Option<_> = serde_yaml::from_str(&text).map_err(|error| wrong(&error))?;
        Ok(Self { path: path.to_owned(), values: values.unwrap_or_default() })
    }
}

/// The sources of values, in order of precedence. The environment is between the two.
struct Sources {
    arguments: Vec<OsString>,
    file: Option<File>,
}

impl Sources {
    /// Returns the arguments, with flags added for keys that only the file has.
    fn command_line(&self, command: &Command) -> Result<Vec<OsString>, Stop> {
        let mut flags = Vec::new();
        for (key, value) in self.file.iter().flat_map(|file| &file.values) {
            if self.is_argument(key) || in_environment(key) {
                continue;
            }
            let is_switch = command.get_arguments().any(|arg| arg.get_long() == Some(key) && is_switch(arg));
            let values = value.as_sequence().map_or(std::slice::from_ref(value), Vec::as_slice);
            for value in values {
                match value {
                    Value::Null => {}
                    Value::Bool(false) if is_switch => {}
                    Value::Bool(true) if is_switch => flags.push(format!("--{key}").into()),
                    Value::Bool(value) => flags.push(format!("--{key}={value}").into()),
                    Value::Number(value) => flags.push(format!("--{key}={value}").into()),
                    Value::String(value) => flags.push(format!("--{key}={value}").into()),
                    _ => {
                        let text = format!("{}: it takes a plain value, or a list of them", self.place(key));
                        return Err(Stop::Wrong(text, Exit::Config));
                    }
                }
            }
        }
        let mut line = self.arguments.clone();
        // Nothing after `--` is a flag.
        let end = line.iter().position(|argument| argument == "--").unwrap_or(line.len());
        line.splice(end..end, flags);
        Ok(line)
    }

    /// Converts an error from `clap`, which attributes every value to the command line. If the value is from a variable or the
    /// file, the message names that instead.
    fn blame(&self, error: clap::Error) -> Stop {
        // The text is `--key <VALUE>`, as in the help.
        let shown = match error.get(ContextKind::InvalidArg) {
            Some(ContextValue::String(shown)) => shown.trim_start_matches('-'),
            _ => return Stop::Clap(error),
        };
        let key = shown.split([' ', '=', '[']).next().unwrap_or_default();
        let place = self.place(key);
        if self.is_argument(key) || place == key {
            return Stop::Clap(error);
        }
        let text = error.to_string();
        Stop::Wrong(format!("{place}: {}", text.trim_start_matches("error: ").trim_end()), Exit::Config)
    }

    /// Returns a key as it is written in its source.
    fn place(&self, key: &str) -> String {
        match &self.file {
            _ if self.is_argument(key) => format!("--{key}"),
            _ if in_environment(key) => variable(key),
            Some(file) if file.values.contains_key(key) => format!("{}: {key}", file.path.display()),
            _ => key.to_owned(),
        }
    }

    fn is_argument(&self, key: &str) -> bool {
        let flags = self.arguments.iter().filter_map(|argument| argument.to_str()?.strip_prefix("--"));
        flags.filter_map(|flag| flag.split('=').next()).any(|flag| flag == key)
    }
}

fn in_environment(key: &str) -> bool {
    std::env::var_os(variable(key)).is_some_and(|value| !value.is_empty())
}

#[cfg(test)]
mod tests;
