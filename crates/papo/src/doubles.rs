//! `papo doubles`: decides about pairs of accounts that may belong to one person.

use std::ffi::OsString;
use std::io::stdout;
use std::process::ExitCode;

use papo_protocol::Refusal;
use papo_protocol::operation::{KeepAccount, SetTwin};
use papo_protocol::query::{self, Double, DoubleList, QueryReply};
use papo_service::stage::note;
use papo_service::{Boot, Failure, Settings, columns, print_line};
use serde_json::json;

use crate::operator::{Operator, Servidores, about_account, checked, unexpected, word};

/// List duplicate accounts, which may belong to one person, and decide about them
///
/// NAME is the older account. If a verified address or an administrator has CONFIRMED the pair, deactivating one deactivates both.
/// Confirming a pair of which the directory has deactivated one account deactivates the other at once. If `keep` deactivates a guest,
/// the account that stays becomes a guest.
#[derive(clap::Parser)]
#[command(name = "papo doubles", version)]
pub(crate) struct Doubles {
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
    /// Confirm that both belong to one person
    Same(Pair),
    /// Say that they are two people, which removes the pair from the list
    Different(Pair),
    /// Move the single sign-on of OTHER to NAME, and deactivate only OTHER. Messages stay where they are
    Keep(Pair),
}

#[derive(clap::Args)]
struct Pair {
    /// The name of one account, as `papo people` shows it
    name: String,
    /// The name of the other one
    other: String,
}

impl Settings for Doubles {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Doubles>| -> Result<(), Failure> {
        let Doubles { action, json, servidores } = boot.settings;
        let mut operator = Operator::new(&boot.context, servidores)?;
        if let Some(action) = action {
            return decide(&mut operator, &action);
        }
        let list = read(&mut operator, None)?;
        let text = if json { format!("{:#}", json!(list)) } else { table(&list.doubles) };
        print_line(stdout(), text.trim_end());
        if list.total > list.doubles.len() {
            note(format_args!("There are {} pairs. Decide about these to see the others.", list.total));
        }
        Ok(())
    })
}

/// Returns all pairs, or those of one account.
pub(crate) fn read(operator: &mut Operator, person: Option<&str>) -> Result<DoubleList, Failure> {
    let query = query::Doubles { person: person.map(Into::into) };
    let QueryReply::Doubles(list) = operator.get(query)? else { return Err(unexpected()) };
    Ok(*list)
}

fn decide(operator: &mut Operator, action: &Action) -> Result<(), Failure> {
    let (Action::Same(pair) | Action::Different(pair) | Action::Keep(pair)) = action;
    let (name, other) = (pair.name.as_str(), pair.other.as_str());
    let twin = |is_same| checked(SetTwin::new(name.into(), other.into(), is_same));
    let (operation, result) = match action {
        Action::Same(_) => {
            (twin(true)?, format!("From now on, deactivating {name} or {other} deactivates both."))
        }
        Action::Different(_) => (twin(false)?, format!("{name} and {other} are two people.")),
        Action::Keep(_) => (
            checked(KeepAccount::new(name.into(), other.into()))?,
            format!("{other} is deactivated. If it had single sign-on, that now enters {name}."),
        ),
    };
    operator.write(operation, |refusal| match refusal {
        Refusal::Denied => Some("this needs two different accounts, and neither may be a bot".to_owned()),
        _ => Some(about_account(&format!("{name} or {other}"), refusal)),
    })?;
    print_line(stdout(), result);
    Ok(())
}

fn table(doubles: &[Double]) -> String {
    let row = |pair: &Double| {
        let confirmed = if pair.confirmed { "yes" } else { "no" };
        [&pair.user, &pair.other, &word(pair.reason), confirmed].map(str::to_owned)
    };
    let head = ["NAME", "OTHER", "REASON", "CONFIRMED"].map(str::to_owned);
    columns([head].into_iter().chain(doubles.iter().map(row)))
}
