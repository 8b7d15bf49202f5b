//! Messages for the person at the terminal. They go to standard error, since standard output belongs to the client.

use std::io::{IsTerminal, stderr};
use std::net::SocketAddr;
use std::path::Path;
use std::time::Duration;

use papo_protocol::wire::reply::Status;
use papo_service::keys::{CLIENTS, FOLDER, Mode, NEARBY, OPERATORS};
use papo_service::{Failure, Ports, print_line};

use super::client::Client;
use super::first_run::FirstRun;
use super::system::{System, page_address};

#[derive(Debug)]
pub(super) struct Screen {
    /// Whether a client uses this terminal, so that messages must not overwrite its prompt.
    shared: bool,
}

impl Screen {
    pub(super) fn new(with_client: bool) -> Self {
        Self { shared: with_client && stderr().is_terminal() }
    }

    /// Prints the addresses and first steps.
    pub(super) fn welcome(&self, system: &System<'_>, status: &Status, took: Duration, first_run: &FirstRun) {
        print_line(stderr(), welcome(system, status, took, first_run));
    }

    /// Prints which servidores were admitted as members.
    pub(super) fn newcomers(&self, admitted: &Result<Vec<String>, Failure>) {
        match admitted {
            Ok(names) if names.is_empty() => {}
            Ok(names) => print_line(
                stderr(),
                format_args!(
                    "papo: admitted: {}. Each becomes a voter once it has the whole log; `papo members` shows the progress",
                    names.join(", ")
                ),
            ),
            Err(failure) => print_line(
                stderr(),
                format_args!(
                    "papo: some servidores could not be admitted as members: {failure}. Try `papo members admit NAME`"
                ),
            ),
        }
    }

    /// Prints a message.
    pub(super) fn tell(&self, client: Option<&Client>, text: &str) {
        let Some(client) = client.filter(|_| self.shared) else {
            return print_line(stderr(), format_args!("papo: {text}"));
        };
        // The client uses the terminal in raw mode, where a line feed does not return to the first column.
        print_line(stderr(), format_args!("\r\x1b[K\x1b[2mpapo: {}\x1b[0m\r", text.replace('\n', "\r\n")));
        if let Err(error) = client.redraw() {
            tracing::debug!("cannot make the client draw its prompt again: {error}");
        }
    }
}

fn welcome(system: &System<'_>, status: &Status, took: Duration, first_run: &FirstRun) -> String {
    let servidores = count(system.servidores, "servidor", "servidores");
    let brokers = count(system.brokers, "broker", "brokers");
    let proxies = count(system.proxies, "proxy", "proxies");
    let requests = system.ports.broker_clients(1);
    let messages = system.ports.proxy_subscribers(1);
    let command = |words| command(system, words);
    let mut lines = vec![
        ("browser", page(system.web, system.certificate.is_some())),
        ("clients", format!("requests to tcp://{requests}, messages from tcp://{messages}")),
        ("data", shown(system.home)),
        ("logs", format!("{}/*.log", shown(&system.home.join("logs")))),
        ("keys", keys(system)),
        ("talk", command("cliente")),
        ("look", command("status")),
        ("stop", "Ctrl-C; the data is kept for the next run".to_owned()),
    ];
    if let Some(calls) = system.calls {
        lines.insert(1, ("calls", calls.summary()));
    }
    let mut text = format!(
        "\nPapo is running after {:.1} s: {servidores}, {brokers}, {proxies}, 1 referencia. {} coordinates.\n\n",
        took.as_secs_f64(),
        status.coordinator
    );
    for (what, line) in lines {
        text.push_str(&format!("  {what:<8} {line}\n"));
    }
    if status.rehearsal {
        text.push_str(&format!(
            "\nThis restored chat is a rehearsal: it sends no pushes, mail or scheduled messages,\n\
             and does not continue its archive.\n\
             If the original is gone for good, run this in another terminal:\n\n  {}\n",
            command("promote")
        ));
    }
    let finish = command("upgrade finish");
    if let Some(notice) = crate::upgrade::notice(status.cluster_version, status.supported_version, &finish) {
        text.push_str(&format!("\n{notice}\n"));
    }
    // This comes last, so that it stands directly above the client's prompt.
    match first_run {
        FirstRun::Link(link) => text.push_str(&format!(
            "\nOpen this link to set up the chat and become its administrator. {}\n\n  {link}\n",
            crate::setup::validity()
        )),
        FirstRun::Command => text.push_str(&format!(
            "\nIf the chat has no administrator yet, this command prints the link that sets it up:\n\n  {}\n",
            command("setup")
        )),
        FirstRun::Done => {}
    }
    text
}

/// What to say once the data folder is gone. `keys` is a path at which the operator's keys can still be read.
pub(super) fn folder_gone(system: &System<'_>, keys: &Path) -> String {
    format!(
        "the folder {} or its keys were deleted, moved or replaced. Servidores without their folder confirm nothing.\n  \
         Move it back, or save the chat BEFORE you stop it, because a copy may lack the last messages \
         (docs/troubleshooting.md#the-data-folder-is-gone):\n    \
         {} export - --ports {} --keys {} > chat.jsonl",
        shown(system.home),
        this_program(),
        system.ports.lowest(),
        keys.display()
    )
}

/// A command of `papo` as it is typed for this system.
pub(super) fn command(system: &System<'_>, words: &str) -> String {
    format!("{} {words}{}", this_program(), moved(system))
}

/// How this program was called, since it need not be on the path.
fn this_program() -> String {
    std::env::args().next().unwrap_or_else(|| "papo".to_owned())
}

/// The flags with which other commands find this system.
fn moved(system: &System<'_>) -> String {
    let mut flags = String::new();
    if system.ports != Ports::USUAL {
        flags.push_str(&format!(" --ports {}", system.ports.lowest()));
    }
    if shown(&system.keys(OPERATORS)) != format!("./{NEARBY}") {
        flags.push_str(&format!(" --data {}", shown(system.home)));
    }
    flags
}

/// Where a browser finds the page.
fn page(web: SocketAddr, has_certificate: bool) -> String {
    let address = page_address(web, has_certificate);
    if web.ip().is_unspecified() {
        format!("{address}; from other machines, port {} of this one", web.port())
    } else {
        address
    }
}

/// Where the keys are, and whether clients need them.
fn keys(system: &System<'_>) -> String {
    let dir = shown(&system.home.join(FOLDER));
    match system.mode {
        Mode::Auto => format!("{dir}; until the chat is set up, clients on this machine need none"),
        Mode::Open => format!("{dir}; clients on this machine need none; --mode strict requires them"),
        Mode::Strict => format!("{dir}; clients need {dir}/{CLIENTS}"),
    }
}

fn count(number: u16, one: &str, more: &str) -> String {
    if number == 1 { format!("1 {one}") } else { format!("{number} {more}") }
}

/// The path, relative to the current directory if possible.
fn shown(path: &Path) -> String {
    let here = std::env::current_dir().ok();
    match here.as_deref().and_then(|here| path.strip_prefix(here).ok()) {
        Some(below) => format!("./{}", below.display()),
        None => path.display().to_string(),
    }
}

#[cfg(test)]
mod tests {
    use papo_protocol::RegistrationRule;

    use super::*;

    #[test]
    fn the_first_screen_shows_all_addresses() {
        let system = System {
            home: Path::new("/srv/papo"),
            programs: None,
            ports: Ports::new(15_555),
            servidores: 3,
            brokers: 1,
            proxies: 2,
            mode: Mode::Open,
            registration: RegistrationRule::Invite,
            web: Ports::new(15_555).web(),
            certificate: None,
            call_url: None,
            calls: None,
            share_command: None,
            passed_on: &[],
        };
        let status = Status { coordinator: "servidor-3".to_owned(), ..Status::default() };
        let text = welcome(&system, &status, Duration::from_millis(840), &FirstRun::Command);
        for part in [
            "Papo is running after 0.8 s: 3 servidores, 1 broker, 2 proxies, 1 referencia. servidor-3 coordinates.",
            "tcp://127.0.0.1:15557, messages from tcp://127.0.0.1:15556",
            "http://127.0.0.1:15559",
            "/srv/papo/logs/*.log",
            " status --ports 15555 --data /srv/papo\n",
            " setup --ports 15555 --data /srv/papo\n",
        ] {
            assert!(text.contains(part), "{part} is not in:\n{text}");
        }
    }

    #[test]
    fn a_wildcard_address_is_shown_as_one_that_a_browser_can_open() {
        let shown = page("0.0.0.0:8080".parse().expect("an address"), true);
        assert!(shown.starts_with("https://127.0.0.1:8080;"), "{shown}");
    }
}
