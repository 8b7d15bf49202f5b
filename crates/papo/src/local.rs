//! `papo local`: runs the whole system with one command, without containers.
//!
//! Every service is a child process that listens on 127.0.0.1 ([`system`]). [`supervisor`] restarts services
//! that exit, and stops the system without losing requests in flight. [`home`] is the directory that keeps the data
//! between runs. Children die with this process, however it ends ([`child`]).

mod calls;
mod child;
mod client;
mod disks;
mod files;
mod first_run;
mod home;
mod probe;
mod screen;
mod sharing;
mod supervisor;
mod system;

use std::ffi::OsString;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use clap::builder::{PossibleValuesParser, TypedValueParser};
use papo_protocol::RegistrationRule;
use papo_protocol::query::SaveMarkersNow;
use papo_protocol::voters::MAX_MEMBERS;
use papo_protocol::wire::request::{Body, Request};
use papo_service::keys::{self, Mode};
use papo_service::{Boot, Failure, Mistake, Ports, Settings};
use papo_transport::ZmqContext;
use strum::VariantNames;

use crate::ask::Client;
use crate::brief_help;
use calls::CallSettings;
use files::FileSettings;
use first_run::FirstRun;
use home::Home;
use screen::Screen;
use supervisor::Supervisor;
use system::System;

pub(crate) use child::{CHILD, be_child};
pub(crate) use home::last_failure;
pub(crate) use system::servidor_name;

const COMMON_FLAGS: &[&str] = &[
    "data",
    "no-client",
    "ports",
    "web",
    "certificate",
    "certificate-key",
    "registration",
    "calls",
    "page-url",
];

const EXAMPLES: &str = "\
Examples:
  papo local                            serve the web app at http://127.0.0.1:8080
  papo local --web 0.0.0.0:8080         let invited people on other machines in
  papo local --no-client --data DIR     run as a server, until Ctrl-C or SIGTERM

For mail, single sign-on, link previews and reverse proxies, set the variables that
`papo servidor --help` and `papo gateway --help` list.";

/// Runs the whole chat on this machine: all services, the web app, and a client in this terminal
///
/// Everything listens on 127.0.0.1 with the usual ports, so that any client can connect: requests to port 5557,
/// messages from port 5556; servidor n is on 5570+10n; browsers find the chat on http://127.0.0.1:8080. --data keeps
/// data and logs for the next run. Services that exit are restarted. Ctrl-C, SIGTERM or the client's `/quit` stop
/// everything gracefully. Without a terminal the client reads commands from standard input, and the services keep
/// running after its end.
///
/// While the chat has no administrator, a terminal shows the link that sets it up. Logs only name `papo setup`, which prints one.
///
/// If --servidores is higher than last time, the new ones are admitted as members once the others answer.
///
/// The other settings of `papo gateway --help` and `papo servidor --help` can be given as variables, such as
/// `PAPO_BEHIND_PROXY=true`, `PAPO_SMTP_URL`, `PAPO_LINK_PREVIEWS=true` or `PAPO_OIDC_ISSUER`,
/// except their names, addresses, folders, `PAPO_CONFIG` and `PAPO_HTTP`.
///
/// Exit codes: 0 stopped on request, 1 failed, 64 usage, 78 configuration (for example a port in use).
#[derive(clap::Parser)]
#[command(name = "papo local", version, after_help = EXAMPLES, disable_help_flag = true)]
#[command(mut_args = |arg| brief_help::keep(arg, COMMON_FLAGS), args = brief_help::flags())]
pub(crate) struct Local {
    /// Number of servidores, all of them members [default: as many as the chat has, or 3 for a new one]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=MAX_MEMBERS as i64))]
    servidores: Option<u16>,
    /// Number of brokers; number n is 200(n-1) ports above the first
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u16).range(1..=9))]
    brokers: u16,
    /// Number of proxies; number n is 200(n-1) ports above the first
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u16).range(1..=9))]
    proxies: u16,
    /// Directory for data and logs; created if missing
    #[arg(long, value_name = "DIR", default_value = "./papo-data")]
    data: PathBuf,
    /// Start no client; run until Ctrl-C or SIGTERM
    #[arg(long)]
    no_client: bool,
    /// The lowest port; all others move with it. Give the same to the other commands of papo
    #[arg(long, value_name = "PORT", default_value_t = Ports::USUAL.lowest())]
    #[arg(value_parser = clap::value_parser!(u16).range(Ports::RANGE))]
    ports: u16,
    /// Directory of separate programs to run [default: those built into papo]
    #[arg(long, value_name = "DIR")]
    programs: Option<PathBuf>,
    /// Whether ZeroMQ clients need the key DIR/keys/clients.yaml. Services always have keys
    #[arg(long, value_enum, default_value_t = Mode::Auto)]
    mode: Mode,
    /// Address for browsers [default: 127.0.0.1:8080; with --ports four above PORT]
    #[arg(long, value_name = "IP:PORT")]
    web: Option<SocketAddr>,
    /// Certificate chain (PEM), to serve the web app with HTTPS. Reloaded when it changes
    #[arg(long, value_name = "FILE", requires = "certificate_key")]
    certificate: Option<PathBuf>,
    /// Private key of the certificate (PEM)
    #[arg(long, value_name = "FILE", requires = "certificate")]
    certificate_key: Option<PathBuf>,
    /// Who may register: anybody (open), people invited by an administrator or by `papo invite` (invite), or only people invited by
    /// `papo invite` (closed). With `auto`, a new chat is open on this machine, and closes when it gets an administrator. The chat keeps
    /// `invite` and `closed` after the flag is gone
    #[arg(long, value_name = "WHO", default_value = "auto")]
    #[arg(value_parser = PossibleValuesParser::new(RegistrationRule::VARIANTS).try_map(|who| who.parse::<RegistrationRule>()))]
    registration: RegistrationRule,
    /// How long a graceful stop may take before the remaining processes are killed
    #[arg(long, value_name = "TIME", default_value = "10s", value_parser = papo_service::duration)]
    grace: Duration,
    /// Address of a meeting service such as Jitsi, for calls. A random name replaces `{room}` in it, or is added at its end
    #[arg(long, value_name = "URL")]
    call_url: Option<papo_gateway::CallUrl>,
    #[command(flatten)]
    calls: CallSettings,
    #[command(flatten)]
    push: papo_push::PushSettings,
    #[command(flatten)]
    files: FileSettings,
}

impl Settings for Local {
    fn has_public_output(&self) -> bool {
        self.no_client
    }

    fn mistakes(&self) -> Vec<Mistake> {
        let found = home::servidores_in(&self.data);
        match self.servidores {
            Some(asked) if asked < found => vec![Mistake::new(
                "servidores",
                format!(
                    "{} has the data of {found} servidores, and {asked} of them may be no majority: \
                     start {found} or more, or use another --data. To have fewer, start all, `papo members dismiss` those \
                     that are too many, stop, and delete their directories",
                    self.data.display()
                ),
            )],
            _ => self.files.bucket.mistakes(),
        }
    }
}

/// How long the system may take until it answers, before its start counts as troubled.
const PATIENCE: Duration = Duration::from_secs(30);
/// How long a stop waits for the read markers to be logged.
const MARKERS_LIMIT: Duration = Duration::from_secs(3);

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, local)
}

fn local(boot: Boot<Local>) -> Result<(), Failure> {
    boot.stop_on_signals()?;
    let Boot { settings, shutdown, .. } = boot;
    papo_store::refuse_unfinished_restore(&settings.data).map_err(Failure::config)?;
    let begun = Instant::now();
    let found = home::servidores_in(&settings.data);
    let servidores = settings.servidores.unwrap_or(if found == 0 { 3 } else { found });
    let ports = Ports::new(settings.ports);
    let home = Home::open(&settings.data)?;
    let web = settings.web.unwrap_or_else(|| ports.web());
    settings.files.check_for_mail(web.ip(), &std::env::var("PAPO_SMTP_URL").unwrap_or_default())?;
    let certificate = settings.certificate.as_deref().zip(settings.certificate_key.as_deref());
    let page = system::page_address(web, certificate.is_some());
    let calls = settings.calls.prepare(home.path(), ports, web.ip(), settings.files.page_url.as_deref())?;
    let passed_on = [&settings.push.flags()[..], &settings.files.flags(page)].concat();
    let share_command = sharing::command(web, home.path());
    let mut system = System {
        home: home.path(),
        programs: settings.programs.as_deref(),
        ports,
        servidores,
        brokers: settings.brokers,
        proxies: settings.proxies,
        mode: settings.mode,
        registration: settings.registration,
        web,
        certificate,
        call_url: settings.call_url.as_ref().map(papo_gateway::CallUrl::template),
        calls: calls.as_ref(),
        share_command: share_command.as_deref(),
        passed_on: &passed_on,
    };
    system.check(!settings.no_client)?;
    let disks: Vec<_> = (1..=found).map(|number| home.path().join(servidor_name(number))).collect();
    disks::refuse_emptied(&disks)?;
    papo_migrate::disk::convert_all(home.path(), &disks)?;

    let screen = Screen::new(!settings.no_client);
    let mut supervisor = Supervisor::start(&home, system.services(), settings.grace)?;
    // The members are stored in the log and do not depend on how many servidores run. A dismissed servidor is admitted
    // again only if --servidores asks for it.
    let wanted = settings.servidores.filter(|_| found > 0).map(|_| system.servidores()).unwrap_or_default();
    let context =
        ZmqContext::with_keys(keys::read(&system.keys(keys::SERVICES))?).map_err(Failure::config)?;
    let probe = probe::start(context.clone(), ports, wanted, PATIENCE);
    let mut has_answered = false;
    let answered =
        supervisor.until_answering(&shutdown, &probe, PATIENCE, &screen, &screen::command(&system, "status"));
    let outcome = answered.and_then(|answered| {
        let Some(answered) = answered else { return Ok(()) };
        has_answered = true;
        if settings.servidores.is_none() {
            system.servidores = servidores.max(disks::last_missing_voter(&answered.status));
            supervisor.add(system.services())?;
        }
        let took = begun.elapsed();
        screen.welcome(&system, &answered.status, took, &FirstRun::of(&system));
        screen.newcomers(&answered.admitted);
        if !settings.no_client {
            supervisor.attach(&system.client())?;
        }
        supervisor.watch(&shutdown, &screen, &screen::folder_gone(&system, &home.open_keys()))
    });
    supervisor.stop(&screen, || {
        if has_answered {
            save_markers(&context, ports.broker_clients(1));
        }
    });
    outcome
}

/// Has the read markers logged while there is a majority: servidores that all stop at once cannot do that.
fn save_markers(context: &ZmqContext, broker: SocketAddr) {
    let reply = Client::new(context, &[broker.into()], MARKERS_LIMIT)
        .and_then(|mut client| client.ask(&Request::new(Body::read(SaveMarkersNow {}))));
    if let Err(failure) = reply {
        tracing::debug!("read markers were not saved: {failure}");
    }
}
