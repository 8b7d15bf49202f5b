//! `papo completions`: prints a shell's script for the Tab key.

use std::ffi::OsString;
use std::process::ExitCode;

use clap_complete::Shell;
use papo_service::{Boot, Failure, Settings};

/// Prints a script that lets a shell complete the commands of papo and their flags
///
/// For bash, add this line to ~/.bashrc: `source <(papo completions bash)`
///
/// For zsh, add this line to ~/.zshrc, after compinit: `source <(papo completions zsh)`
///
/// For fish, run: `papo completions fish > ~/.config/fish/completions/papo.fish`
#[derive(clap::Parser)]
#[command(name = "papo completions", version)]
pub(crate) struct Completions {
    /// The shell
    #[arg(value_name = "SHELL")]
    shell: Shell,
}

impl Settings for Completions {
    fn has_public_output(&self) -> bool {
        true
    }
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Completions>| -> Result<(), Failure> {
        // Into memory first, because the library panics if it cannot write.
        let mut script = Vec::new();
        clap_complete::generate(boot.settings.shell, &mut crate::commands::with_flags(), "papo", &mut script);
        print!("{}", String::from_utf8(script)?);
        Ok(())
    })
}
