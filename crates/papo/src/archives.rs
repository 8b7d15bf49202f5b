//! `papo archives`: lists the places to which the chat is archived, and retires one.

mod lookup;

use std::ffi::OsString;
use std::io::stdout;
use std::process::ExitCode;

use papo_protocol::operation::RetireArchive;
use papo_service::{Boot, Failure, Settings, columns, print_line};
use papo_status::{Flaw, Place};
use serde_json::json;

use crate::operator::{Operator, Servidores};
use crate::status::{self, place_name};

/// List the destinations to which the chat is archived, or retire one
///
/// The chat remembers up to 32 destinations that `papo archive` has written to. `papo status` complains of one until it is whole again,
/// or retired.
#[derive(clap::Parser)]
#[command(name = "papo archives", version)]
pub(crate) struct Archives {
    #[command(subcommand)]
    action: Option<Action>,
    /// Print JSON instead of a table
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    servidores: Servidores,
}

#[derive(clap::Subcommand)]
enum Action {
    /// Make the chat forget a destination. Stop its archiver first. Nothing is deleted there
    ///
    /// What people delete is not erased there any more, so delete the archive yourself. If an archiver writes there again, it is listed
    /// again. The audit trail notes the retirement.
    Retire {
        /// As `papo archives` shows it, or as `papo archive` was given it
        #[arg(value_name = "DESTINATION")]
        place: String,
    },
}

impl Settings for Archives {
    fn has_public_output(&self) -> bool {
        true
    }
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Archives>| -> Result<(), Failure> {
        let Archives { action, json, servidores } = boot.settings;
        let places = status::places(&boot.context, &servidores.clone().addresses())?;
        let text = match action {
            Some(Action::Retire { place }) => {
                let names: Vec<_> = places.iter().map(|place| place_name(&place.name)).collect();
                let position = lookup::find(&names, &place).map_err(Failure::failed)?;
                retire(&mut Operator::new(&boot.context, servidores)?, &places[position])?
            }
            None if json => format!("{:#}", json!({ "archives": places })),
            None => table(&places),
        };
        print_line(stdout(), text.trim_end());
        Ok(())
    })
}

fn retire(operator: &mut Operator, place: &Place) -> Result<String, Failure> {
    operator.write(RetireArchive::new(place.name.clone()).into(), |_| None)?;
    let mut text = format!(
        "The chat has forgotten {}. What is stored there stays, even if it is deleted in the chat.\n",
        place_name(&place.name)
    );
    if place.has_archiver() {
        text += "Its archiver was heard a moment ago. If it still runs, the chat remembers the destination again.";
    }
    Ok(text)
}

fn table(places: &[Place]) -> String {
    if places.is_empty() {
        return "This chat knows of no archive. `papo archive --help` shows how to begin.".to_owned();
    }
    let row = |place: &Place| {
        let entry = (place.archive.index > 0).then(|| place.archive.index.to_string());
        let verified = Some(place.archive.verified.clone()).filter(|time| !time.is_empty());
        let dash = || "-".to_owned();
        [
            place_name(&place.name),
            state(place).to_owned(),
            entry.unwrap_or_else(dash),
            verified.unwrap_or_else(dash),
        ]
    };
    let head = ["DESTINATION", "STATE", "ENTRY", "VERIFIED"].map(str::to_owned);
    let mut text = columns([head].into_iter().chain(places.iter().map(row)));
    if places.iter().any(|place| place.flaw.is_some()) {
        text += "\n`papo status` says what to do.";
    }
    text
}

const fn state(place: &Place) -> &'static str {
    match place.flaw {
        None if place.of_original => "the original's",
        None => "good",
        Some(Flaw::Unverified) => "not verified yet",
        Some(Flaw::NotRemembered) => "not remembered",
        Some(Flaw::SharedName) => "several archivers",
        Some(Flaw::Behind) => "behind",
        Some(Flaw::Failing) => "failing",
        Some(Flaw::Silent) => "silent",
        Some(Flaw::Unheard) => "no archiver",
    }
}
