//! `papo setup`: prints the link that gives a chat its first administrator.

use std::ffi::OsString;
use std::io::stdout;
use std::process::ExitCode;

use papo_chat::SETUP_LINK_LIFETIME;
use papo_protocol::Refusal;
use papo_protocol::query::{MakeSetupLink, QueryReply};
use papo_service::stage::note;
use papo_service::{Boot, Failure, Settings, print_line};

use crate::invite::start_of_link;
use crate::operator::{Operator, Servidores, unexpected};

/// Where the page is if no servidor knows its address: the port that the chart's notes forward.
const FORWARDED_PAGE: &str = "http://127.0.0.1:8080";

/// Print the link that sets up a new chat, and makes you its administrator
///
/// Open it in a browser. It works once, within 24 hours, and only while the chat has no administrator. You can create an account
/// with it, or use one that you have. Keep it to yourself: whoever uses it administers the chat.
#[derive(clap::Parser)]
#[command(name = "papo setup", version)]
pub(crate) struct Setup {
    /// The address at which you open the web app [default: the --page-url of the servidores, or else `http://127.0.0.1:8080`]
    #[arg(long, value_name = "URL")]
    page_url: Option<String>,
    #[command(flatten)]
    servidores: Servidores,
}

impl Settings for Setup {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, setup)
}

fn setup(boot: Boot<Setup>) -> Result<(), Failure> {
    let Setup { page_url, servidores } = boot.settings;
    let start = page_url.as_deref().map(start_of_link).transpose()?;
    let mut operator = Operator::new(&boot.context, servidores)?;
    print_line(stdout(), link(&mut operator, start)?);
    note(format_args!("Open this link to set up the chat and become its administrator. {}", validity()));
    Ok(())
}

/// Makes a setup link. `start` is all of it but the code; without it, the servidor's address of the page is used.
pub(crate) fn link(operator: &mut Operator, start: Option<String>) -> Result<String, Failure> {
    let link = match operator.read(MakeSetupLink::default())? {
        Ok(QueryReply::MakeSetupLink(link)) => link,
        Ok(_) => return Err(unexpected()),
        Err(Refusal::SetupEnded) => {
            return Err(Failure::failed(
                "this chat has an administrator already, whom `papo people` shows. \
                 `papo role NAME admin` appoints another, and `papo invite NAME` replaces a lost password",
            ));
        }
        Err(refusal) => return Err(Failure::failed(refusal.english())),
    };
    let start = match start {
        Some(start) => start,
        None => start_of_link(link.page_url.as_deref().unwrap_or(FORWARDED_PAGE))?,
    };
    Ok(format!("{start}{}", link.invitation))
}

/// The sentence that says how long a link works.
pub(crate) fn validity() -> String {
    format!("It works once, within {} hours.", SETUP_LINK_LIFETIME.as_secs() / 3600)
}
