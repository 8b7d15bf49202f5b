//! The input thread: prompts, reads lines, executes commands, and waits for their results.

use std::collections::VecDeque;
use std::io::{BufReader, Stdin, stdin};
use std::sync::Arc;
use std::time::Duration;

use papo_protocol::wire::Secret;

use super::{FINAL_OUTPUT, FOR_EVER, Shared};
use crate::command::{Line, without_colours};
use crate::controller::{Controller, Flow, Question};
use crate::language::say;
use crate::output::Paint;
use crate::settings::ClienteSettings;
use crate::state::StateDir;
use crate::terminal::{self, LineEditor, LineRead, LineReader, Without};
use crate::{invitation, token};

/// How long to wait for the answer to a message before it is shown as pending.
const SOON: Duration = Duration::from_millis(250);
/// How often to check for new input after its end, with `--stay`.
const AGAIN: Duration = Duration::from_secs(1);

/// Reads and executes lines until the user leaves.
pub(super) struct Input {
    shared: Arc<Shared>,
    settings: ClienteSettings,
    paint: Paint,
    state: Option<StateDir>,
    reader: Reader,
    /// The remaining lines of a paste.
    pasted: VecDeque<String>,
    /// The text with which the next line begins.
    draft: String,
}

enum Reader {
    /// A line editor on a terminal.
    Editor(Box<LineEditor>),
    /// Lines of a stream, with a prompt if a person types them.
    Lines { lines: LineReader<BufReader<Stdin>>, prompt: bool },
}

impl Input {
    pub(super) fn new(
        shared: Arc<Shared>,
        settings: ClienteSettings,
        paint: Paint,
        state: Option<StateDir>,
    ) -> Self {
        let mut input = Self {
            shared,
            settings,
            paint,
            state,
            reader: Reader::lines(false),
            pasted: VecDeque::new(),
            draft: String::new(),
        };
        input.look_for_terminal();
        input
    }

    /// Logs in, and waits for the result.
    pub(super) fn begin(&mut self, token: Option<Secret>) {
        self.shared.log_in(token, self.settings.user.clone());
        self.wait();
    }

    pub(super) fn run(&mut self) {
        loop {
            self.ask_in_secret();
            let flow = match self.read() {
                // If the session ended while the line was typed, ask for the password first.
                LineRead::Line(line) if self.ask_in_secret() => self.carry_out(&line),
                LineRead::Line(_) => Flow::GoOn,
                LineRead::Unreadable(why) => {
                    self.shared.with(|controller| controller.mistake(why.said()));
                    Flow::GoOn
                }
                LineRead::Interrupted if self.shared.with(|it| it.cancel(None)) && self.is_editing() => {
                    Flow::GoOn
                }
                LineRead::Interrupted => Flow::Quit,
                LineRead::End if self.is_editing() => Flow::Quit,
                LineRead::End | LineRead::Gone if self.settings.stay => {
                    self.shared.pause(AGAIN);
                    self.look_for_terminal();
                    Flow::GoOn
                }
                LineRead::End | LineRead::Gone => Flow::Quit,
            };
            let ended = self.shared.screen().is_closed() && !self.settings.stay;
            if flow == Flow::Quit || ended {
                self.leave();
                if !self.settings.stay {
                    return;
                }
            }
        }
    }

    /// Asks for the passwords that are needed. Returns false if none was given. Scripts are not asked, since they
    /// already got the error.
    fn ask_in_secret(&mut self) -> bool {
        let mut is_given = true;
        loop {
            // After a session has ended, the controller first tries to log in again. It asks only if that fails.
            self.wait();
            let Some(question) = self.shared.with(Controller::question) else { return is_given };
            match question {
                Question::NewPassword => {
                    if let Some(new) = self.choose_password(&say!("Nova senha: ", "New password: ")) {
                        self.shared.with(|controller| controller.set_password(new));
                    }
                }
                _ if !self.is_prompting() => {}
                Question::PresentPassword { new } => {
                    let asked =
                        say!("Senha atual (vazia: deixar assim): ", "Present password (Enter to skip): ");
                    if let Some(present) = self.read_secret(&asked) {
                        self.shared.with(|controller| controller.change_password(present, new));
                    }
                }
                Question::Password(user) => {
                    let asked = say!(
                        "Senha de {user}, um token ou um convite (vazia: deixar assim): ",
                        "Password for {user}, a token or an invitation (Enter to skip): "
                    );
                    let proof = self.read_secret(&asked);
                    is_given = proof.is_some();
                    if let Some(proof) = proof {
                        self.shared.with(|controller| controller.prove(user, proof));
                    }
                }
                Question::FirstPassword { user, invitation } => {
                    let asked = say!("Nova senha para {user}: ", "New password for {user}: ");
                    let chosen = self.choose_password(&asked);
                    is_given = chosen.is_some();
                    if let Some(password) = chosen {
                        self.shared.with(|controller| controller.register(user, password, invitation));
                    }
                }
            }
        }
    }

    /// Reads a new password, twice at a terminal and once from a script.
    fn choose_password(&mut self, prompt: &str) -> Option<Secret> {
        let new = self.read_secret(prompt)?;
        // Invitations and tokens are pasted, not typed, and need no confirmation.
        if self.is_prompting()
            && invitation::find(new.reveal()).is_none()
            && !token::is_in(new.reveal())
            && self.read_secret(&say!("A mesma, outra vez: ", "Type it again: ")).as_ref() != Some(&new)
        {
            let text = say!("Não foi a mesma; nada mudou.", "The two did not match; nothing has changed.");
            self.shared.with(|controller| controller.mistake(text));
            return None;
        }
        Some(new)
    }

    /// Reads a line without echo. Returns `None` if it is empty or missing.
    fn read_secret(&mut self, prompt: &str) -> Option<Secret> {
        let hidden = Without::echo();
        if self.is_prompting() {
            self.shared.screen().prompt(prompt);
        }
        let read = match &mut self.reader {
            Reader::Editor(_) => LineReader::new(stdin().lock()).read(),
            Reader::Lines { lines, .. } => lines.read(),
        };
        drop(hidden);
        match read {
            LineRead::Line(secret) if !secret.is_empty() => Some(secret.into()),
            _ => None,
        }
    }

    fn leave(&mut self) {
        self.pasted.clear();
        self.shared.with(Controller::announce_wait);
        self.shared.wait_for_transfers(FOR_EVER);
        self.shared.with(Controller::send_markers);
        self.shared.wait_for_words(FINAL_OUTPUT);
        self.shared.with(Controller::log_out);
    }

    fn carry_out(&mut self, line: &str) -> Flow {
        let prompting = self.is_prompting();
        let mut line = self.shared.with(|controller| controller.read(line, prompting));
        loop {
            match line {
                Line::Empty => return Flow::GoOn,
                Line::Mistake(text) => {
                    self.shared.with(|controller| controller.mistake(text));
                    return Flow::GoOn;
                }
                Line::Command(command) => {
                    let flow = self.shared.with(|controller| controller.command(&command));
                    self.wait();
                    self.take_draft();
                    return flow;
                }
                Line::Ask(form) => {
                    let question = format!("{}: ", form.question());
                    line = match self.read_line(&question, true) {
                        LineRead::Line(answer) => form.fill(&answer),
                        // Cancels the command.
                        _ => Line::Empty,
                    };
                }
            }
        }
    }

    /// Keeps the text that a command wants in the next line. Only an editor can put it there.
    fn take_draft(&mut self) {
        match self.shared.with(Controller::draft) {
            Some(draft) if self.is_editing() => self.draft = draft,
            Some(_) => {
                let text = say!(
                    "Falta o novo texto: /editar [^ID] TEXTO",
                    "The new text is missing: /edit [^ID] TEXT"
                );
                self.shared.with(|controller| controller.mistake(text));
            }
            None => {}
        }
    }

    /// Waits for the result of the command. Messages are not waited for beyond a moment.
    fn wait(&mut self) {
        let talking = self.shared.with(|controller| controller.is_talking());
        if talking && !self.shared.wait_while_busy(SOON) {
            self.shared.with(Controller::go_on);
        }
        if self.is_editing() {
            // All requests time out except logins, which may wait for ever until Ctrl-C is pressed.
            self.shared.wait_while_busy(FOR_EVER);
        } else {
            self.shared.wait_for_answers(FOR_EVER);
        }
    }

    fn read(&mut self) -> LineRead {
        let prompt = self.shared.with(|controller| controller.prompt());
        self.read_line(&prompt, false)
    }

    fn read_line(&mut self, prompt: &str, form: bool) -> LineRead {
        if let Some(line) = self.pasted.pop_front() {
            return LineRead::Line(line);
        }
        match self.read_new(prompt, form) {
            LineRead::Line(text) if text.contains('\n') && !form => {
                let lines = |controller: &mut Controller<_>| {
                    controller.lines(&text).into_iter().map(str::to_owned).collect()
                };
                self.pasted = self.shared.with(lines);
                self.pasted.pop_front().map_or(LineRead::Line(text), LineRead::Line)
            }
            read => read,
        }
    }

    fn read_new(&mut self, prompt: &str, form: bool) -> LineRead {
        let shared = Arc::clone(&self.shared);
        // The line of a message is erased, since the message is printed again with its status.
        let is_shown_again = |line: &str| {
            let is_said = |controller: &mut Controller<_>| match controller.read(line, true) {
                Line::Command(command) => controller.is_said(&command),
                _ => false,
            };
            !form && shared.with(is_said)
        };
        // Disable the signal first and check the flag then. In the other order, a Ctrl-C in between would be lost.
        let keys = self.is_editing().then(Without::signals);
        if self.shared.take_interrupt() {
            return LineRead::Interrupted;
        }
        let read = match &mut self.reader {
            Reader::Editor(editor) => {
                editor.read(prompt, &std::mem::take(&mut self.draft), form, &is_shown_again)
            }
            Reader::Lines { lines, prompt: shown } => {
                if *shown {
                    self.shared.screen().prompt(prompt);
                }
                lines.read()
            }
        };
        drop(keys);
        // Before the line is parsed, so that no colour hides a command.
        match read {
            LineRead::Line(line) => LineRead::Line(without_colours(line)),
            read => read,
        }
    }

    /// Switches to a line editor when there is a terminal, and back when it is gone.
    fn look_for_terminal(&mut self) {
        if self.settings.json || !terminal::is_terminal() {
            if self.is_editing() {
                self.reader = Reader::lines(false);
            }
            self.shared.with(|controller| controller.set_interactive(false));
            return;
        }
        self.shared.with(|controller| controller.set_interactive(true));
        if self.is_editing() {
            return;
        }
        let assistant = Arc::clone(&self.shared);
        let history = self.state.as_ref().map(StateDir::history);
        self.reader = match LineEditor::open(self.shared.screen(), assistant, self.paint, history) {
            Ok(editor) => Reader::Editor(Box::new(editor)),
            Err(error) => {
                tracing::debug!(%error, "no line editor on this terminal");
                Reader::lines(true)
            }
        };
    }

    fn is_editing(&self) -> bool {
        matches!(self.reader, Reader::Editor(_))
    }

    fn is_prompting(&self) -> bool {
        matches!(self.reader, Reader::Editor(_) | Reader::Lines { prompt: true, .. })
    }
}

impl Reader {
    fn lines(prompt: bool) -> Self {
        Self::Lines { lines: LineReader::new(BufReader::new(stdin())), prompt }
    }
}
