use std::ffi::OsString;
use std::process::ExitCode;

use papo_service::{Settings, columns};

use crate::faults::{FAULTS, Fault, Promise};
use crate::stop::Ending;

/// Lists all drills, what they do, what they need, and what they expect
///
/// Every drill expects each acknowledged message on every servidor, once, in order and unchanged. Each confirmed file must
/// be intact there, and no deleted one may be served. An upload may be refused for a quota or a lack of room.
///
/// A short pause means that no client waits more than a second longer than usual, and that a lost coordinator is replaced
/// within a second. Drills that expect no failed request have the same limits.
///
/// Build the image for control-broken with `docker build --build-arg FEATURES=papo-servidor/sabotage -t papo:sabotaged .`
#[derive(clap::Parser)]
#[command(name = "drill list", version)]
struct List {}

impl Settings for List {}

pub(super) fn run(arguments: Vec<OsString>) -> ExitCode {
    super::tool(arguments, async |_: List| {
        let rows = FAULTS.iter().map(|fault| [fault.name.to_owned(), describe(fault)]);
        print!("{}", columns(rows));
        Ok(Ending::Pass)
    })
}

fn describe(fault: &Fault) -> String {
    let needs = if fault.needs.is_empty() { String::new() } else { format!("; needs {}", fault.needs) };
    let expects = match fault.promise {
        Promise::Refusal => "; expects refused writes",
        Promise::Safety => "",
        Promise::Service => "; expects a short pause at most",
        Promise::Requests | Promise::EveryRequest => "; expects no failed request",
    };
    format!("{}{needs}{expects}", fault.about)
}
