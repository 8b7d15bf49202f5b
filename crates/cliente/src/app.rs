//! The threads and their shared state: one reads input, one prints events, one handles signals, and at a
//! terminal one keeps the time. Each transfer has its own.
//!
//! They share the [`Controller`] behind a lock. Output is printed under the same lock, so that it appears in the order of events.

mod input;
mod post;
mod transfers;

use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError, mpsc};
use std::time::{Duration, Instant};
use std::{fs, thread};

use papo_client::{Client, ClientSettings, Event, Events, Handle, SessionId};
use papo_protocol::wire::Secret;
use papo_service::{Boot, Exit, Failure};

use self::input::Input;
use crate::complete::complete;
use crate::controller::{Controller, Notice, Options, TokenSource};
use crate::language::{Language, say};
use crate::output::{OutputFormat, Paint, Text};
use crate::settings::ClienteSettings;
use crate::signals::{self, Signal};
use crate::state::StateDir;
use crate::terminal::{self, Assistant, Guard, Screen, Urgency};
use crate::transfer::Protected;
use crate::{container, token};

/// Practically for ever.
const FOR_EVER: Duration = Duration::from_secs(10 * 365 * 24 * 3600);
/// How long to wait for answers to the last messages when the user leaves.
const FINAL_OUTPUT: Duration = Duration::from_secs(2);
/// How long saving the state may take when the process is told to end.
const PUT_AWAY: Duration = Duration::from_secs(1);
/// How much of that time transfers get to remove what is unfinished.
const CLEAN_UP: Duration = Duration::from_millis(700);
/// How often the controller is told the time.
const TICK: Duration = Duration::from_millis(250);
/// The maximum number of events between two updates of the saved positions.
const BATCH: usize = 256;

/// The state shared by the threads.
pub(crate) struct Shared {
    controller: Mutex<Controller<Handle>>,
    /// Signals that the controller may no longer be busy, or that Ctrl-C was pressed.
    changed: Condvar,
    /// Ctrl-C was pressed while no line was being edited. Set by the signal handler itself, so that it is visible
    /// before any later change of the terminal.
    interrupted: Arc<AtomicBool>,
    screen: Screen,
    format: OutputFormat,
    /// What is shown behind the line.
    status: Mutex<Option<String>>,
}

/// Runs the client until the user leaves.
pub(crate) fn run(boot: Boot<ClienteSettings>) -> Result<(), Failure> {
    let mut settings = boot.settings;
    settings.broker = settings.local.brokers(&settings.broker);
    settings.proxy = settings.local.proxies(&settings.proxy);
    let at_terminal = terminal::is_terminal() && !settings.json && !settings.post;
    let guard = Guard::new();
    let variable = |name: &str| std::env::var(name).ok();
    Language::choose(settings.language, variable);
    let paint = Paint::new(at_terminal, variable);
    let state = StateDir::new(settings.state.clone(), |name| std::env::var_os(name).map(Into::into));

    let (password, token) = credentials(&settings)?;
    let message = settings.post.then(|| post::Message::read(&settings, token.is_some())).transpose()?;
    if state.is_none() && token.is_none() {
        warn_of_no_state();
    }
    let unlogged_client =
        container::unlogged_client(std::process::id(), settings.stay, variable).filter(|_| at_terminal);
    let is_logged = unlogged_client.is_some();
    let _mark = state.as_ref().filter(|_| is_logged).and_then(mark_as_logged);
    let is_guest = settings.post || (!is_logged && state.as_ref().is_some_and(StateDir::has_logged_client));
    let chat = ClientSettings::new(&settings.broker, &settings.proxy);
    let (handle, events) = Client::start(&boot.context, &chat)?;
    let (start_job, jobs) = mpsc::channel();
    let controller = Controller::new(
        handle,
        Options {
            state: state.clone(),
            brokers: settings.broker.iter().map(ToString::to_string).collect::<Vec<_>>().join(", "),
            channel: settings.channel.clone(),
            is_script: password.is_some() && !at_terminal,
            password,
            login_patience: (at_terminal || settings.stay).then_some(FOR_EVER),
            unlogged_client: unlogged_client.filter(|_| !settings.unlogged),
            is_guest,
            home: std::env::home_dir(),
            jobs: Some(start_job),
        },
    );
    let format = if settings.json {
        OutputFormat::Json
    } else {
        OutputFormat::Text(Text { paint, zone: jiff::tz::TimeZone::system(), terminal: at_terminal })
    };
    let screen = Screen::new();
    screen.start()?;
    let shared = Arc::new(Shared {
        controller: Mutex::new(controller),
        changed: Condvar::new(),
        interrupted: Arc::default(),
        screen,
        format,
        status: Mutex::default(),
    });
    if at_terminal {
        keep_time(&shared)?;
    }
    tell_events(&shared, events)?;
    if let Some(message) = message {
        // Signals keep their usual effect: a run that is stopped must not exit with 0.
        return message.post(&shared, token, settings.user);
    }
    let own = [
        state.as_ref().map(StateDir::root),
        settings.password_file.as_deref(),
        settings.token_file.as_deref(),
    ];
    let protected = Protected::new(own.into_iter().flatten().map(Path::to_owned));
    transfers::run_jobs(&shared, jobs, boot.context, &settings.broker, protected)?;
    hear_signals(&shared, guard, settings.stay)?;

    let stay = settings.stay;
    let mut input = Input::new(Arc::clone(&shared), settings, paint, state.filter(|_| !is_guest));
    input.begin(token);
    input.run();
    // A person at a terminal has already seen the failures.
    let failed = shared.with(|controller| controller.has_failed()) && !at_terminal && !stay;
    if failed { Err(Failure::failed("some commands failed")) } else { Ok(()) }
}

fn warn_of_no_state() {
    let text = say!(
        "sem HOME, o login não pode ser guardado, e um nome sem senha se perde ao sair. Use --state PASTA.",
        "without HOME the login cannot be kept, and a name without a password is lost when you leave. Use --state DIR."
    );
    eprintln!("cliente: {text}");
}

/// Tells other clients that one whose screen is logged uses the state directory, until the returned file is closed.
fn mark_as_logged(state: &StateDir) -> Option<fs::File> {
    // The login reports a directory that cannot be written.
    let mark = state.note_logged_client();
    mark.inspect_err(|error| tracing::debug!(%error, "cannot mark the state directory")).ok()
}

/// Reads the password and the token that the settings give.
fn credentials(settings: &ClienteSettings) -> Result<(Option<Secret>, Option<Secret>), Failure> {
    let (password_file, token_file) = (settings.password_file.as_deref(), settings.token_file.as_deref());
    let password = password_file.map(read_password).transpose()?;
    if password.as_ref().is_some_and(|password| token::is_in(password.reveal())) {
        return Ok((None, token::given(token_file.or(password_file), None)?));
    }
    // The variable may be meant for other programs, so a script that has a password keeps using that.
    let variable = std::env::var(token::VARIABLE).ok().filter(|_| password.is_none());
    Ok((password, token::given(token_file, variable)?))
}

/// Reads the password from the first line of a file.
fn read_password(path: &Path) -> Result<Secret, Failure> {
    let text = fs::read_to_string(path).map_err(|error| {
        Failure::failed(format!("cannot read the password from {}: {error}", path.display()))
    })?;
    let line = text.trim_start_matches('\u{feff}').lines().next().unwrap_or_default();
    if line.is_empty() {
        return Err(Failure::failed(format!("no password in {}: the first line is empty", path.display())));
    }
    Ok(line.to_owned().into())
}

fn tell_events(shared: &Arc<Shared>, events: Events) -> Result<(), Failure> {
    let shared = Arc::clone(shared);
    thread::Builder::new().name("events".to_owned()).spawn(move || {
        while let Some(first) = events.next() {
            shared.happened(first, &events);
        }
    })?;
    Ok(())
}

fn keep_time(shared: &Arc<Shared>) -> Result<(), Failure> {
    let shared = Arc::clone(shared);
    thread::Builder::new().name("time".to_owned()).spawn(move || {
        loop {
            thread::sleep(TICK);
            shared.with(|controller| controller.tick(Instant::now()));
        }
    })?;
    Ok(())
}

/// Ends the process after `limit`, even if a blocked terminal accepts no output.
fn exit_within(limit: Duration) {
    let exit = move || {
        thread::sleep(limit);
        std::process::exit(Exit::Ok as i32);
    };
    if let Err(error) = thread::Builder::new().spawn(exit) {
        tracing::debug!(%error, "no thread for the time limit");
    }
}

fn hear_signals(shared: &Arc<Shared>, guard: Guard, stay: bool) -> Result<(), Failure> {
    let shared = Arc::clone(shared);
    if stay {
        signals::note_interrupts(&shared.interrupted)?;
    }
    signals::hear(move |signal| match signal {
        Signal::Window => shared.screen.redraw(),
        Signal::Interrupt if stay => {
            // Taking the lock ensures that a thread about to wait has either seen the flag or is already waiting.
            drop(shared.lock());
            shared.changed.notify_all();
        }
        Signal::HangUp if stay => {}
        Signal::Interrupt | Signal::HangUp | Signal::Terminate => {
            // The input thread may be blocked in the middle of a line, and cannot be interrupted from here.
            exit_within(PUT_AWAY);
            guard.restore();
            shared.put_away(signal == Signal::Interrupt);
            shared.wait_for_transfers(CLEAN_UP);
            std::process::exit(Exit::Ok as i32);
        }
    })?;
    Ok(())
}

impl Shared {
    /// Calls the controller, and prints the resulting notices.
    pub(crate) fn with<T>(&self, act: impl FnOnce(&mut Controller<Handle>) -> T) -> T {
        let mut controller = self.lock();
        let result = act(&mut controller);
        self.tell(&mut controller);
        result
    }

    /// Logs in the user given by the settings, or the user of an interrupted run.
    fn log_in(&self, token: Option<Secret>, user: Option<String>) {
        self.with(|controller| match (token, user) {
            (Some(token), user) => controller.log_in_with_token(token, TokenSource::Settings, user),
            (None, Some(user)) => controller.log_in(&user),
            (None, None) => controller.come_back(),
        });
    }

    /// Waits until the controller is not busy. Returns false after `limit` or on Ctrl-C.
    pub(crate) fn wait_while_busy(&self, limit: Duration) -> bool {
        self.wait_while(limit, Controller::is_busy)
    }

    /// Waits until all requests are answered. Returns false after `limit` or on Ctrl-C.
    pub(crate) fn wait_for_answers(&self, limit: Duration) -> bool {
        self.wait_while(limit, Controller::is_waiting)
    }

    /// Waits until all sent messages are answered. Returns false after `limit` or on Ctrl-C.
    pub(crate) fn wait_for_words(&self, limit: Duration) -> bool {
        self.wait_while(limit, Controller::is_speaking)
    }

    /// Waits until all transfers have ended. Returns false after `limit` or on Ctrl-C.
    pub(crate) fn wait_for_transfers(&self, limit: Duration) -> bool {
        self.wait_while(limit, Controller::is_transferring)
    }

    /// Returns and clears whether Ctrl-C was pressed while no line was being edited.
    pub(crate) fn take_interrupt(&self) -> bool {
        self.interrupted.swap(false, Ordering::SeqCst)
    }

    /// Sleeps for `limit`, or until Ctrl-C is pressed.
    pub(crate) fn pause(&self, limit: Duration) {
        self.wait_while(limit, |_| true);
    }

    /// Saves the state and prints what waits for the next prompt, before the process ends. Ctrl-C also logs out. After other
    /// signals, the next run resumes the session.
    fn put_away(&self, leave: bool) {
        let mut controller = self.lock();
        controller.save();
        controller.stop_transfers();
        if leave {
            controller.log_out();
        }
        self.tell(&mut controller);
        // Those messages count as shown.
        self.screen.detach();
    }

    pub(crate) fn screen(&self) -> &Screen {
        &self.screen
    }

    fn wait_while(&self, limit: Duration, condition: impl Fn(&Controller<Handle>) -> bool) -> bool {
        let deadline = Instant::now() + limit;
        let mut controller = self.lock();
        while condition(&controller) {
            let left = deadline.saturating_duration_since(Instant::now());
            if left.is_zero() || self.interrupted.load(Ordering::SeqCst) {
                return false;
            }
            controller =
                self.changed.wait_timeout(controller, left).unwrap_or_else(PoisonError::into_inner).0;
        }
        true
    }

    /// Handles an event and those queued behind it, and then saves the positions.
    fn happened(&self, first: (SessionId, Event), events: &Events) {
        let mut controller = self.lock();
        let mut next = Some(first);
        let mut handled = 0;
        // The position comes right after the messages it covers. If the user left in between, the next run would show them again.
        let mut position_follows = false;
        while let Some((session, event)) = next {
            position_follows = match event {
                Event::Message(_) => true,
                Event::Progress(_) => false,
                _ => position_follows,
            };
            controller.event(session, event);
            self.tell(&mut controller);
            handled += 1;
            next = match handled {
                _ if position_follows => events.next(),
                BATCH.. => None,
                _ => events.next_now().ok(),
            };
        }
        controller.tick(Instant::now());
        controller.save();
        self.tell(&mut controller);
        drop(controller);
        self.changed.notify_all();
    }

    fn tell(&self, controller: &mut Controller<Handle>) {
        for notice in controller.notices() {
            if let Some(text) = self.format.tell(&notice, controller.user(), controller.known()) {
                self.screen.print(urgency(&notice), &text);
            }
        }
        let status = controller.status();
        let mut shown = self.status.lock().unwrap_or_else(PoisonError::into_inner);
        if *shown != status {
            *shown = status;
            self.screen.redraw();
        }
    }

    fn lock(&self) -> MutexGuard<'_, Controller<Handle>> {
        self.controller.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Assistant for Shared {
    fn complete(&self, line: &str) -> (usize, Vec<String>) {
        let controller = self.lock();
        complete(line, controller.known(), controller.is_open())
    }

    fn is_lost(&self) -> bool {
        self.lock().is_lost()
    }

    fn typed(&self, line: &str) {
        self.lock().typed(line);
    }

    fn status(&self) -> Option<String> {
        self.lock().status()
    }

    fn correction(&self) -> Option<String> {
        self.lock().correction()
    }
}

/// The results of a command are printed at once, and so are the reasons for delays and for asking for a password.
fn urgency(notice: &Notice) -> Urgency {
    match notice {
        Notice::Restored(_)
        | Notice::Unfollowed { .. }
        | Notice::CaughtUp { .. }
        | Notice::Unread(_)
        | Notice::Member { .. }
        | Notice::Welcome(_)
        | Notice::Followed(_)
        | Notice::Mentioned(_)
        | Notice::Message { .. } => Urgency::InTurn,
        _ => Urgency::Now,
    }
}
