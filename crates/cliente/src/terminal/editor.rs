use std::borrow::Cow;
use std::cell::{Cell, RefCell};
use std::io::stdout;
use std::path::PathBuf;
use std::sync::Arc;

use rustix::termios::tcgetwinsize;
use rustyline::completion::{Completer, Pair};
use rustyline::error::ReadlineError;
use rustyline::highlight::{CmdKind, Highlighter};
use rustyline::hint::Hinter;
use rustyline::history::FileHistory;
use rustyline::validate::{ValidationContext, ValidationResult, Validator};
use rustyline::{
    Cmd, ColorMode, CompletionType, ConditionalEventHandler, Config, Context, Editor, Event, EventContext,
    EventHandler, Helper, KeyCode, KeyEvent, Modifiers, RepeatCount,
};

use super::resize::Typed;
use super::{LineRead, NOT_UTF8, Screen};
use crate::complete::listed;
use crate::output::Paint;
use crate::token;

/// The number of lines kept in the history.
const HISTORY: usize = 1000;

/// What the editor needs from the rest of the client.
pub(crate) trait Assistant: Send + Sync {
    /// See [`crate::complete::complete`].
    fn complete(&self, line: &str) -> (usize, Vec<String>);
    /// Whether the chat has stopped answering.
    fn is_lost(&self) -> bool;
    /// The user has changed the line.
    fn typed(&self, line: &str);
    /// A short text to show behind the line, if there is room.
    fn status(&self) -> Option<String>;
    /// What Up puts into an empty line, before it goes through the history.
    fn correction(&self) -> Option<String>;
}

/// A line editor on this process's terminal.
pub(crate) struct LineEditor {
    editor: Editor<Help, FileHistory>,
    screen: Screen,
    history: Option<PathBuf>,
}

impl LineEditor {
    /// Opens the editor, and redirects the screen's output through it.
    ///
    /// # Errors
    /// Fails if there is no terminal, or if it cannot move its cursor.
    pub(crate) fn open(
        screen: &Screen,
        assistant: Arc<dyn Assistant>,
        paint: Paint,
        history: Option<PathBuf>,
    ) -> rustyline::Result<Self> {
        let config = Config::builder()
            .max_history_size(HISTORY)?
            .history_ignore_space(false)
            .completion_type(CompletionType::List)
            // The highlighter also draws the status. `Paint` decides about colours.
            .color_mode(ColorMode::Forced)
            .build();
        let mut editor = Editor::with_config(config)?;
        let correct = Box::new(Correcting { assistant: Arc::clone(&assistant) });
        editor.bind_sequence(KeyEvent(KeyCode::Up, Modifiers::NONE), EventHandler::Conditional(correct));
        editor.set_helper(Some(Help {
            screen: screen.clone(),
            assistant,
            paint,
            prompt: String::new(),
            columns: Cell::default(),
            form: false,
            line: RefCell::default(),
            has_status: Cell::default(),
            is_ended: Cell::default(),
        }));
        for key in ['c', 'd'] {
            let leave = Box::new(Leaving { screen: screen.clone(), only_empty: key == 'd' });
            editor.bind_sequence(
                KeyEvent(KeyCode::Char(key.to_ascii_uppercase()), Modifiers::CTRL),
                EventHandler::Conditional(leave),
            );
        }
        if let Some(path) = history.as_ref().filter(|path| path.exists())
            && let Err(error) = editor.load_history(path)
        {
            tracing::debug!(%error, "cannot load the input history");
        }
        screen.attach(editor.create_external_printer()?);
        Ok(Self { editor, screen: screen.clone(), history })
    }

    /// Reads a line. A line of a `form` or with a token is not added to the history. A line that `is_shown_again` is erased from
    /// the screen. The line begins as `draft`.
    pub(crate) fn read(
        &mut self,
        prompt: &str,
        draft: &str,
        form: bool,
        is_shown_again: &dyn Fn(&str) -> bool,
    ) -> LineRead {
        if let Some(help) = self.editor.helper_mut() {
            prompt.clone_into(&mut help.prompt);
            help.columns.set(columns());
            help.form = form;
            help.line.take();
            help.is_ended.set(false);
        }
        let read = self.editor.readline_with_initial(prompt, (draft, ""));
        if let Ok(line) = &read
            && is_shown_again(line)
            && self.is_one_row(&[prompt, line])
        {
            self.screen.erase_row();
        }
        self.screen.between();
        match read {
            Ok(line) => {
                if !form && !token::is_in(&line) {
                    self.remember(&line);
                }
                LineRead::Line(line)
            }
            Err(ReadlineError::Interrupted) => LineRead::Interrupted,
            Err(ReadlineError::Eof) if super::is_terminal() => LineRead::End,
            Err(ReadlineError::Io(error)) if error.kind() == std::io::ErrorKind::InvalidData => {
                LineRead::Unreadable(NOT_UTF8)
            }
            Err(error) => {
                tracing::debug!(%error, "the terminal is gone");
                LineRead::Gone
            }
        }
    }

    /// Whether these texts certainly fit into one row. That is unknown for scripts with wide or zero-width characters.
    fn is_one_row(&mut self, texts: &[&str]) -> bool {
        let narrow =
            |c: char| (' '..='~').contains(&c) || ('\u{a1}'..='\u{2ff}').contains(&c) && c != '\u{ad}';
        let width: usize = texts.iter().map(|text| text.chars().count()).sum();
        let columns = self.editor.dimensions().map_or(0, |(columns, _)| usize::from(columns));
        width < columns && texts.iter().all(|text| text.chars().all(narrow))
    }

    fn remember(&mut self, line: &str) {
        let added = self.editor.add_history_entry(line);
        let (Ok(true), Some(path)) = (added, &self.history) else { return };
        if let Err(error) = self.editor.append_history(path) {
            tracing::debug!(%error, "cannot save the input history");
            self.history = None;
        }
    }
}

impl Drop for LineEditor {
    fn drop(&mut self) {
        self.screen.detach();
    }
}

struct Help {
    screen: Screen,
    assistant: Arc<dyn Assistant>,
    paint: Paint,
    /// The prompt of the current line.
    prompt: String,
    /// The width of the window when the line was last drawn.
    columns: Cell<usize>,
    /// Whether the line answers a question.
    form: bool,
    /// The line when it was last drawn.
    line: RefCell<String>,
    /// Whether the status is on the screen.
    has_status: Cell<bool>,
    is_ended: Cell<bool>,
}

/// The width of the window.
fn columns() -> usize {
    tcgetwinsize(stdout()).map_or(0, |size| usize::from(size.ws_col))
}

impl Helper for Help {}

impl Completer for Help {
    type Candidate = Pair;

    fn complete(&self, line: &str, pos: usize, _: &Context<'_>) -> rustyline::Result<(usize, Vec<Pair>)> {
        let (start, candidates) = self.assistant.complete(&line[..pos]);
        let pair = |replacement: String| Pair { display: listed(&replacement), replacement };
        Ok((start, candidates.into_iter().map(pair).collect()))
    }
}

impl Hinter for Help {
    type Hint = String;

    /// Gives no hints. The editor calls this when the terminal is in raw mode, before it draws the prompt or a changed
    /// line. That moment matters here.
    fn hint(&self, line: &str, cursor: usize, _: &Context<'_>) -> Option<String> {
        self.screen.typing();
        let now = columns();
        let typed = Typed { prompt: &self.prompt, line, cursor };
        if let Some(room) = typed.make_room(self.columns.replace(now), now) {
            self.screen.prompt(&room);
        }
        let before = self.line.replace(line.to_owned());
        // A line from the history replaces the line as a whole, and is not typing.
        if !self.form && !before.is_empty() && line.len() > before.len() && line.starts_with(&before) {
            self.assistant.typed(line);
        }
        None
    }
}

impl Validator for Help {
    /// Called when a line is ended.
    fn validate(&self, _: &mut ValidationContext<'_>) -> rustyline::Result<ValidationResult> {
        self.screen.closing();
        self.is_ended.set(true);
        // A message makes the editor draw the line once more, now without the status.
        Ok(ValidationResult::Valid(self.has_status.get().then(String::new)))
    }
}

impl Highlighter for Help {
    fn highlight_prompt<'b, 's: 'b, 'p: 'b>(&'s self, prompt: &'p str, _: bool) -> Cow<'b, str> {
        Cow::Owned(if self.assistant.is_lost() { self.paint.bad(prompt) } else { self.paint.good(prompt) })
    }

    /// Masks tokens, and appends the status. A hint could not show it, since hints only change when a key is pressed. The editor
    /// does not count its width, which is harmless as long as it stays in the line's only row.
    fn highlight<'l>(&self, line: &'l str, cursor: usize) -> Cow<'l, str> {
        let status = self.assistant.status().filter(|_| !self.is_ended.get());
        let status = status.map(|status| format!("   {status}")).filter(|status| {
            Typed { prompt: &self.prompt, line: &format!("{line}{status}"), cursor }.is_one_row(columns())
        });
        self.has_status.set(status.is_some());
        let line = token::masked(line);
        match status {
            Some(status) => Cow::Owned(format!("{line}{}", self.paint.dim(&status))),
            None => line,
        }
    }

    /// Makes the editor draw the whole line for each key, so that the status moves along and a token stays masked.
    fn highlight_char(&self, line: &str, _: usize, _: CmdKind) -> bool {
        self.has_status.get() || token::masked(line) != line
    }
}

/// Makes Up in an empty line offer to edit the message that was just sent.
struct Correcting {
    assistant: Arc<dyn Assistant>,
}

impl ConditionalEventHandler for Correcting {
    fn handle(&self, _: &Event, _: RepeatCount, _: bool, context: &EventContext<'_>) -> Option<Cmd> {
        let line = context.line().is_empty().then(|| self.assistant.correction())??;
        Some(Cmd::Insert(1, line))
    }
}

/// Detects the keys that end input without accepting the line. Their effect does not change.
struct Leaving {
    screen: Screen,
    only_empty: bool,
}

impl ConditionalEventHandler for Leaving {
    fn handle(&self, _: &Event, _: RepeatCount, _: bool, context: &EventContext<'_>) -> Option<Cmd> {
        if !self.only_empty || context.line().is_empty() {
            self.screen.closing();
        }
        None
    }
}
