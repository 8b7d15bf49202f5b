//! The help of a command with many flags: `--help` shows the common ones, and `--help-all` shows everything.

use clap::{Arg, ArgAction};

/// Replaces clap's own flag, so the command needs `disable_help_flag`.
pub(crate) fn flags() -> [Arg; 2] {
    // With `hide_env`, a flag gets no `PAPO_` variable.
    let flag = |name: &'static str| Arg::new(name).long(name).hide_env(true);
    [
        flag("help").short('h').action(ArgAction::HelpShort).help("Print the common flags"),
        flag("help-all").action(ArgAction::HelpLong).help("Print all flags, the details and the exit codes"),
    ]
}

/// Leaves `arg` out of `--help` unless it is positional or one of `common`.
pub(crate) fn keep(arg: Arg, common: &[&str]) -> Arg {
    let is_rare = arg.get_long().is_some_and(|long| !common.contains(&long));
    arg.hide_short_help(is_rare)
}
