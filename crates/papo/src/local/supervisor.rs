//! Keeps the services running, and stops them without losing requests in flight.
//!
//! It runs on the main thread, because Linux ties children to the thread that started them. It polls them every [`TICK`].

use std::io;
use std::process::ExitStatus;
use std::sync::mpsc::Receiver;
use std::time::{Duration, Instant};

use papo_service::{Exit, Failure, Shutdown};
use papo_store::StoppedLog;
use rustix::process::Signal;

use super::calls::LIVEKIT;
use super::child::{Child, describe};
use super::client::Client;
use super::home::{Home, RunningProcess, last_failure};
use super::probe::{ProbeAnswer, ProbeEvent};
use super::screen::Screen;
use super::system::{Program, StopOrder};

/// How often the children are polled.
const TICK: Duration = Duration::from_millis(20);
/// The pause before a service is restarted. It doubles with each crash, up to the longest.
const FIRST_PAUSE: Duration = Duration::from_millis(100);
const LONGEST_PAUSE: Duration = Duration::from_secs(5);
/// A service that ran for this long starts with the first pause again.
const STEADY: Duration = Duration::from_secs(30);
/// How long the other services may take to stop, after the servidores have.
const SUPPORT_GRACE: Duration = Duration::from_secs(3);
/// How often the length of the logs is checked.
const LOG_CHECK: Duration = Duration::from_secs(10);
/// How many lines of its log are shown when a service cannot run.
const SHOWN_LINES: usize = 5;

/// All services.
#[derive(Debug)]
pub(super) struct Supervisor<'a> {
    home: &'a Home,
    services: Vec<Service>,
    client: Option<Client>,
    grace: Duration,
    next_log_check: Instant,
    /// Whether the chat has answered, which shows that it exists.
    has_answered: bool,
    /// Whether `processes.json` lacks a process.
    is_list_outdated: bool,
}

#[derive(Debug)]
struct Service {
    program: Program,
    state: State,
    /// How many times in a row it ended soon after its start.
    crashes: u32,
    /// The reason for its end that was shown last.
    shown_reason: Option<String>,
}

#[derive(Debug)]
enum State {
    Running { child: Child, since: Instant },
    Pausing { until: Instant },
    Stopped,
}

impl<'a> Supervisor<'a> {
    /// Starts all services.
    pub(super) fn start(home: &'a Home, programs: Vec<Program>, grace: Duration) -> Result<Self, Failure> {
        let mut supervisor = Self {
            home,
            services: Vec::new(),
            client: None,
            grace,
            next_log_check: Instant::now(),
            has_answered: false,
            is_list_outdated: false,
        };
        supervisor.add(programs)?;
        Ok(supervisor)
    }

    /// Starts those of the programs that are not among the services yet.
    pub(super) fn add(&mut self, programs: Vec<Program>) -> Result<(), Failure> {
        let now = Instant::now();
        for program in programs {
            if self.services.iter().all(|service| service.program.name != program.name) {
                let state = State::Pausing { until: now };
                self.services.push(Service { program, state, crashes: 0, shown_reason: None });
            }
        }
        self.start_due(now)
    }

    /// Waits until the system answers. Returns `None` if it is stopped before.
    ///
    /// After `patience`, it fails unless a servidor keeps running. That one may be repairing its log, which a restart would only
    /// begin anew, and `status_command` needs it to say what is wrong.
    pub(super) fn until_answering(
        &mut self,
        shutdown: &Shutdown,
        probe: &Receiver<ProbeEvent>,
        patience: Duration,
        screen: &Screen,
        status_command: &str,
    ) -> Result<Option<ProbeAnswer>, Failure> {
        let mut deadline = Some(Instant::now() + patience);
        while !shutdown.wait_at_most(TICK) {
            match probe.try_recv() {
                Ok(ProbeEvent::Answered(answered)) => return Ok(Some(*answered)),
                Ok(ProbeEvent::Damage(problems)) => {
                    problems.iter().for_each(|problem| screen.tell(None, problem));
                }
                Err(_) => self.tend(screen)?,
            }
            if deadline.take_if(|deadline| Instant::now() >= *deadline).is_none() {
                continue;
            }
            let late = format!("the system did not answer within {patience:?}");
            if !self.has_servidor_run_for(patience / 2) {
                return Err(Failure::failed(format!(
                    "{late}, and no servidor keeps running; see {}. If their disks are damaged, keep them all, and see \
                     docs/troubleshooting.md#most-disks-are-lost",
                    self.home.path().join("logs").display()
                )));
            }
            screen.tell(None, &format!("{late}, and keeps trying. This command says why: {status_command}"));
        }
        Ok(None)
    }

    fn has_servidor_run_for(&self, time: Duration) -> bool {
        let mut servidores =
            self.services.iter().filter(|service| service.program.name.starts_with("servidor-"));
        servidores
            .any(|service| matches!(service.state, State::Running { since, .. } if since.elapsed() >= time))
    }

    /// Starts the client in the terminal.
    pub(super) fn attach(&mut self, client: &Program) -> Result<(), Failure> {
        self.client = Some(Client::start(self.home, client)?);
        Ok(())
    }

    /// Keeps everything running until a signal or the end of the client stops it. `if_gone` is told when the data folder goes.
    pub(super) fn watch(
        &mut self,
        shutdown: &Shutdown,
        screen: &Screen,
        if_gone: &str,
    ) -> Result<(), Failure> {
        self.has_answered = true;
        let mut is_gone = false;
        while !shutdown.wait_at_most(TICK) {
            if self.home.is_gone() != is_gone {
                is_gone = !is_gone;
                screen.tell(self.client.as_ref(), if is_gone { if_gone } else { "the data folder is back" });
            }
            self.tend(screen)?;
            let Some(client) = &mut self.client else { continue };
            if let Some(status) = client.ended()? {
                let is_interactive = client.is_interactive();
                self.client = None;
                if !is_interactive {
                    let how = describe(status);
                    screen.tell(
                        None,
                        &format!(
                            "the client's input has ended ({how}); the services run until Ctrl-C or SIGTERM"
                        ),
                    );
                    continue;
                }
                return if status.success() {
                    Ok(())
                } else {
                    Err(self.broken("cliente", status, Exit::Failed))
                };
            }
        }
        Ok(())
    }

    /// Stops everything: the client, then the servidores, which finish their requests, then the services that they need for that.
    /// `prepare` runs when only the client has stopped.
    pub(super) fn stop(&mut self, screen: &Screen, prepare: impl FnOnce()) {
        if let Some(client) = self.client.take()
            && let Err(error) = client.stop()
        {
            tracing::warn!("the client may still be running: {error}");
        }
        screen.tell(None, "stopping");
        prepare();
        self.stop_all(StopOrder::First, self.grace, screen);
        self.stop_all(StopOrder::Last, SUPPORT_GRACE.min(self.grace), screen);
        self.stop_all(StopOrder::Killed, SUPPORT_GRACE, screen);
        if let Err(error) = self.home.remove_processes() {
            tracing::warn!("cannot remove processes.json: {error}");
        }
    }

    fn tend(&mut self, screen: &Screen) -> Result<(), Failure> {
        let now = Instant::now();
        for at in 0..self.services.len() {
            let service = &mut self.services[at];
            let Some((status, ran)) = service.ended(now)? else { continue };
            let name = service.program.name.clone();
            // The chat goes on without calls.
            let is_needed = name != LIVEKIT;
            if let Some(exit) = hopeless(status).filter(|_| is_needed && !self.home.is_gone()) {
                service.state = State::Stopped;
                return Err(self.broken(&name, status, exit));
            }
            let pause = service.pause_after(ran, now);
            let reason = status.code().and_then(|_| service.new_reason(self.home));
            let when = if self.may_start(&name) {
                format!("in {pause:?}")
            } else {
                "once its folder is back".to_owned()
            };
            let mut text = format!("{name} ended ({}); it is started again {when}", describe(status));
            if let Some(reason) = reason {
                text = format!("{text}\n  | {reason}");
            }
            screen.tell(self.client.as_ref(), &text);
        }
        if now >= self.next_log_check {
            self.next_log_check = now + LOG_CHECK;
            self.rotate_logs();
        }
        self.start_due(now)
    }

    fn rotate_logs(&self) {
        for name in self.services.iter().map(|service| service.program.name.as_str()).chain(["cliente"]) {
            if let Err(error) = self.home.rotate_log(name) {
                tracing::warn!("cannot rotate the log of {name}: {error}");
            }
        }
    }

    /// Nothing starts in a data folder that is gone. A servidor starts without its log only if a majority can refill it.
    fn may_start(&self, name: &str) -> bool {
        let names = self.services.iter().map(|service| service.program.name.as_str());
        let (with_log, without_log): (Vec<_>, Vec<_>) = names
            .filter(|name| name.starts_with("servidor-"))
            .partition(|name| StoppedLog::is_in(&self.home.path().join(name)));
        let would_stay_empty =
            self.has_answered && without_log.contains(&name) && with_log.len() <= without_log.len();
        !would_stay_empty && !self.home.is_gone()
    }

    /// Starts the services whose pause is over.
    fn start_due(&mut self, now: Instant) -> Result<(), Failure> {
        for at in 0..self.services.len() {
            let Service { state, program, .. } = &self.services[at];
            if matches!(state, State::Pausing { until } if *until <= now) && self.may_start(&program.name) {
                let service = &mut self.services[at];
                let failed = |error: io::Error| Failure::failed(format!("{}: {error}", service.program.name));
                let log = self.home.log(&service.program.name).map_err(failed)?;
                let child = Child::service(&service.program, log).map_err(failed)?;
                service.state = State::Running { child, since: now };
                self.is_list_outdated = true;
            }
        }
        if self.is_list_outdated {
            match self.home.write_processes(&self.running()) {
                Ok(()) => self.is_list_outdated = false,
                // The chat must start even so, and the servidores make some room.
                Err(error) if error.kind() == io::ErrorKind::StorageFull => {}
                Err(error) => return Err(error.into()),
            }
        }
        Ok(())
    }

    fn running(&self) -> Vec<RunningProcess> {
        let running = self.services.iter().filter_map(|service| match &service.state {
            State::Running { child, .. } => Some((service, child.pid())),
            _ => None,
        });
        running
            .map(|(Service { program, .. }, pid)| RunningProcess {
                name: program.name.clone(),
                pid,
                listens: program.listens.clone(),
            })
            .collect()
    }

    fn stop_all(&mut self, stop: StopOrder, grace: Duration, screen: &Screen) {
        let deadline = Instant::now() + grace;
        for service in self.services.iter_mut().filter(|service| service.program.stop == stop) {
            match &service.state {
                State::Running { child, .. } => {
                    let sent = if stop == StopOrder::Killed {
                        child.signal(Signal::KILL)
                    } else {
                        child.terminate()
                    };
                    if let Err(error) = sent {
                        tracing::warn!("cannot stop {}: {error}", service.program.name);
                    }
                }
                _ => service.state = State::Stopped,
            }
        }
        while self.services.iter_mut().any(|service| service.program.stop == stop && service.is_running()) {
            if Instant::now() >= deadline {
                self.kill_all(stop, grace, screen);
                return;
            }
            std::thread::sleep(Duration::from_millis(5));
        }
    }

    fn kill_all(&mut self, stop: StopOrder, grace: Duration, screen: &Screen) {
        for service in self.services.iter_mut().filter(|service| service.program.stop == stop) {
            let State::Running { child, .. } = &mut service.state else { continue };
            screen
                .tell(None, &format!("{} did not stop within {grace:?} and is killed", service.program.name));
            if let Err(error) = child.kill() {
                tracing::warn!("{} may still run: {error}", service.program.name);
            }
            service.state = State::Stopped;
        }
    }

    /// Returns the error for a service that cannot run, with the end of its log.
    fn broken(&self, name: &str, status: ExitStatus, exit: Exit) -> Failure {
        let mut text = format!("{name} cannot run ({})", describe(status));
        for line in self.home.last_lines(name, SHOWN_LINES) {
            text.push_str("\n  | ");
            text.push_str(&line);
        }
        text.push_str(&format!("\n  full log: {}", self.home.log_path(name).display()));
        Failure::new(exit, text)
    }
}

impl Service {
    /// Returns, once, how the service ended and how long it ran.
    fn ended(&mut self, now: Instant) -> io::Result<Option<(ExitStatus, Duration)>> {
        let State::Running { child, since } = &mut self.state else { return Ok(None) };
        Ok(child.ended()?.map(|status| (status, now.duration_since(*since))))
    }

    /// Returns the error with which the service ended, unless that was shown already.
    fn new_reason(&mut self, home: &Home) -> Option<String> {
        let reason = match self.program.name.as_str() {
            LIVEKIT => home.last_lines(LIVEKIT, 1).pop()?,
            name => last_failure(home.path(), name)?,
        };
        (self.shown_reason.replace(reason.clone()).as_ref() != Some(&reason)).then_some(reason)
    }

    fn pause_after(&mut self, ran: Duration, now: Instant) -> Duration {
        self.crashes = if ran >= STEADY { 1 } else { self.crashes + 1 };
        let pause = FIRST_PAUSE.saturating_mul(1 << (self.crashes - 1).min(16)).min(LONGEST_PAUSE);
        self.state = State::Pausing { until: now + pause };
        pause
    }

    fn is_running(&mut self) -> bool {
        let State::Running { child, .. } = &mut self.state else { return false };
        match child.ended() {
            Ok(None) => true,
            Ok(Some(_)) => {
                self.state = State::Stopped;
                false
            }
            Err(error) => {
                tracing::warn!("cannot wait for {}: {error}", self.program.name);
                self.state = State::Stopped;
                false
            }
        }
    }
}

/// Returns the exit code if a restart cannot help, because the command line or the configuration is wrong.
fn hopeless(status: ExitStatus) -> Option<Exit> {
    [Exit::Usage, Exit::Config].into_iter().find(|exit| status.code() == Some(*exit as i32))
}
