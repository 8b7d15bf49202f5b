//! The headings of `papo --help`. clap itself lists all subcommands under one heading.

use std::collections::BTreeMap;

use clap::Command;

/// A task that some subcommands serve. The help shows the groups in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Group {
    Everyday,
    Archive,
    Moving,
    Team,
    Logins,
    Programs,
    Servers,
    Services,
    Help,
}

impl Group {
    fn heading(self) -> &'static str {
        match self {
            Self::Everyday => "Everyday commands",
            Self::Archive => "Back up and restore (`import` reads a backup, `restore` reads an archive)",
            Self::Moving => "Move in or out",
            Self::Team => "Manage people and channels",
            Self::Logins => "Control how people log in",
            Self::Programs => "Connect programs",
            Self::Servers => "Maintain the servers",
            Self::Services => "Run one service (`local`, Compose and the Helm chart do this for you)",
            Self::Help => "Get help",
        }
    }
}

/// Makes the help of `command` list each subcommand under the heading of its group.
pub(super) fn with_grouped_help(command: Command, group_of: impl Fn(&Command) -> Group) -> Command {
    let width = command.get_subcommands().map(|listed| listed.get_name().len()).max().unwrap_or_default();
    let mut groups: BTreeMap<Group, Vec<Command>> = BTreeMap::new();
    for listed in command.get_subcommands() {
        // The padding aligns the descriptions of all groups.
        let padded = listed.clone().name(format!("{:width$}", listed.get_name()));
        groups.entry(group_of(listed)).or_default().push(padded);
    }
    let sections: Vec<String> = groups.into_iter().map(|(group, listed)| section(group, listed)).collect();
    let sections = sections.join("\n");
    let style = *command.get_styles().get_header();
    command.help_template(format!(
        "{{about}}\n\n{{usage-heading}} {{usage}}\n\n{sections}\n{style}Options:{style:#}\n{{options}}{{after-help}}"
    ))
}

fn section(group: Group, subcommands: Vec<Command>) -> String {
    let mut section = Command::new("section")
        .subcommands(subcommands)
        .subcommand_help_heading(group.heading())
        .disable_help_flag(true)
        .disable_help_subcommand(true)
        .help_template("{all-args}");
    section.render_help().ansi().to_string()
}
