//! `papo review`: shows what the thief of an account may have set up, and reinstates what was the owner's.

use std::ffi::OsString;
use std::io::stdout;
use std::process::ExitCode;

use papo_protocol::operation::Reinstate;
use papo_protocol::query::{Limit, PAGE_ITEMS, QueryReply, ReviewAccount, ReviewItem, ReviewPage};
use papo_service::{Boot, Failure, Settings, columns, print_line};
use serde_json::json;

use crate::operator::{Operator, Servidores, about_account, checked, unexpected};

/// List the access that an account has given in the last 30 days
///
/// Go through it with the owner after `papo logout NAME`, which suspends the addresses and logins in it. Everything else keeps working
/// until you end it: a hook with `papo revoke ID`, and an account or a bot with `papo deactivate` or `papo logout`.
///
/// The list includes what was done through other accounts and bots. If nobody recognises an `address`, `login`, `password` or
/// `second_factor`, recover that account too. If an address or a login is neither suspended nor replaced, also recover the account
/// that set it. An address that an operator has set is never suspended, and neither is the login with which an account was made or
/// claimed. If the account itself was claimed in those 30 days, the address that it came with is suspended, because an administrator
/// can decide who claims an unused account.
///
/// Every administrator can copy a link, so an administrator's list has all who came through a link after that appointment. It also
/// has the people whose inviter is unknown, as after a backup was restored.
#[derive(clap::Parser)]
#[command(name = "papo review", version)]
pub(crate) struct Review {
    /// The name of the account, as `papo people` shows it
    name: String,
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
    /// Let a suspended address or login work again, because no thief has set it
    Reinstate {
        /// What is suspended
        #[arg(value_parser = ["address", "login"])]
        kind: String,
        /// Whose it is, or `*` for all of this kind in the list
        account: String,
    },
}

impl Settings for Review {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Review>| -> Result<(), Failure> {
        let Review { name, action, json, servidores } = boot.settings;
        let mut operator = Operator::new(&boot.context, servidores)?;
        let items = read_all(&mut operator, &name)?;
        match action {
            Some(Action::Reinstate { kind, account }) => reinstate(&mut operator, &items, &kind, &account)?,
            None if json => print_line(stdout(), format!("{:#}", json!({"items": items}))),
            None => print_line(stdout(), table(&items).trim_end()),
        }
        Ok(())
    })
}

pub(crate) fn read_page(operator: &mut Operator, name: &str, offset: usize) -> Result<ReviewPage, Failure> {
    let query = ReviewAccount { person: Some(name.into()), offset, limit: Limit::new(PAGE_ITEMS) };
    let reply = operator.read(query)?.map_err(|refusal| Failure::failed(about_account(name, refusal)))?;
    let QueryReply::ReviewAccount(page) = reply else { return Err(unexpected()) };
    Ok(*page)
}

fn read_all(operator: &mut Operator, name: &str) -> Result<Vec<ReviewItem>, Failure> {
    let mut items = Vec::new();
    loop {
        let page = read_page(operator, name, items.len())?;
        items.extend(page.items);
        if items.len() >= page.total {
            return Ok(items);
        }
    }
}

fn reinstate(
    operator: &mut Operator,
    items: &[ReviewItem],
    kind: &str,
    account: &str,
) -> Result<(), Failure> {
    let suspended = items.iter().filter(|item| item.suspended && item.kind == kind);
    let mut users: Vec<_> = suspended.filter_map(|item| item.user.as_deref()).collect();
    users.retain(|user| account == "*" || user.to_lowercase() == account.to_lowercase());
    if users.is_empty() {
        return Err(Failure::failed(format!("this review has no suspended {kind} of {account}")));
    }
    for user in users {
        let operation = checked(Reinstate::new(user.into(), kind == "login"))?;
        operator.write(operation, |refusal| Some(about_account(user, refusal)))?;
        print_line(stdout(), format_args!("The {kind} of {user} works again."));
    }
    Ok(())
}

pub(crate) fn table(items: &[ReviewItem]) -> String {
    let cell = |text: Option<String>| text.unwrap_or_else(|| "-".to_owned());
    let row = |item: &ReviewItem| {
        let state = match (item.suspended, item.replaced) {
            (true, _) => "suspended",
            (false, true) => "replaced",
            (false, false) => "-",
        };
        [
            item.timestamp.clone(),
            item.action.as_ref().unwrap_or(&item.kind).clone(),
            state.to_owned(),
            cell(item.id.map(|id| id.to_string())),
            cell(item.user.clone()),
            cell(item.channel.clone()),
            cell(item.by.clone()),
            cell(item.email.clone()),
        ]
    };
    let head = ["TIME", "KIND", "STATE", "ID", "ACCOUNT", "CHANNEL", "BY", "ADDRESS"].map(str::to_owned);
    let table = columns([head].into_iter().chain(items.iter().map(row)));
    [table].into_iter().chain(items.iter().filter_map(note)).collect::<Vec<_>>().join("\n")
}

/// What the row of an item does not show.
fn note(item: &ReviewItem) -> Option<String> {
    let user = item.user.as_ref()?;
    if item.through_address {
        return Some(format!(
            "The password of {user} was reset through an address in this list. Recover that account too: `papo logout NAME`, then `papo invite NAME`."
        ));
    }
    item.link_by
        .as_ref()
        .map(|author| format!("{user} came through a link of {author}, which this account could copy."))
}
