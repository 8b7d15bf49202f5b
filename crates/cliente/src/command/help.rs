//! The text of the command `ajuda`.

use papo_client::Features;

use super::{Command, SECTIONS, command};
use crate::language::say;

/// The help of one command, or of all that the cluster supports.
pub(crate) fn help(about: &str, features: &Features) -> String {
    command(&format!("/{}", about.strip_prefix('/').unwrap_or(about)), false)
        .map_or_else(|| all(features), |command| format!("{}: {}", usage(command), command.help.said()))
}

pub(super) fn usage(command: &Command) -> String {
    format!("/{} {}", command.name(), command.usage.said()).trim_end().to_owned()
}

fn all(features: &Features) -> String {
    let mut text = String::new();
    for (heading, commands) in SECTIONS {
        let width = commands.iter().map(|command| usage(command).chars().count()).max().unwrap_or(0);
        let offered = commands.iter().filter(|command| command.is_offered(features));
        let lines: String = offered
            .map(|command| format!("  {:width$}  {}\n", usage(command), command.help.said()))
            .collect();
        if !lines.is_empty() {
            text += &format!("{}\n{lines}", heading.said());
        }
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
        let help = |about| help(about, &Features::at(papo_core::chat::CLUSTER_VERSION));
        for command in crate::command::all() {
            let usage = usage(command);
            assert!(help(command.words[0]).starts_with(&usage), "{usage} has no help");
            assert!(help("").contains(&format!("\n  {usage} ")));
        }
        assert!(help("/HISTÓRICO").starts_with("/historico"));
    }
}
