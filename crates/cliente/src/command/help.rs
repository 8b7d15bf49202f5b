//! The text of the command `ajuda`.

use super::{Command, SECTIONS, command};
use crate::language::say;

/// The help of one command, or of all.
pub(crate) fn help(about: &str) -> String {
    command(&format!("/{}", about.strip_prefix('/').unwrap_or(about)), false)
        .map_or_else(all, |command| format!("{}: {}", usage(command), command.help.said()))
}

pub(super) fn usage(command: &Command) -> String {
    format!("/{} {}", command.name(), command.usage.said()).trim_end().to_owned()
}

fn all() -> String {
    let mut text = String::new();
    for (heading, commands) in SECTIONS {
        let width = commands.iter().map(|command| usage(command).chars().count()).max().unwrap_or(0);
        let lines: String = commands
            .iter()
            .map(|command| format!("  {:width$}  {}\n", usage(command), command.help.said()))
            .collect();
        text += &format!("{}\n{lines}", heading.said());
    }
    text + &say!(
        "Num canal, o resto é conversa; fora dele, os comandos valem também sem a /.\n\
         Nomes com espaços vão entre aspas: /msg \"ana maria\" olá. Tab completa; ↑ repete.\n\
         … a caminho   ✓ guardada   ✗ não foi   ? não se sabe",
        "In a channel, everything else is a message; outside, commands also work without the /.\n\
         Quote names with spaces: /msg \"ana maria\" hello. Tab completes; ↑ repeats.\n\
         … on its way   ✓ stored   ✗ not sent   ? unknown"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_command_has_help() {
        for command in crate::command::all() {
            let usage = usage(command);
            assert!(help(command.words[0]).starts_with(&usage), "{usage} has no help");
            assert!(help("").contains(&format!("\n  {usage} ")));
        }
        assert!(help("/HISTÓRICO").starts_with("/historico"));
    }
}
