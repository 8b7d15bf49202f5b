//! The logs of a rescue, which are read side by side.

use std::collections::VecDeque;
use std::io;
use std::path::PathBuf;
use std::sync::Arc;

use papo_chat::ChatState;
use papo_protocol::log::{Entry, Index, Position, StoredEntry};
use papo_protocol::voters::DiskId;
use papo_store::{ScratchLog, StoppedLog};

/// How many entries of one log are read at a time.
const WINDOW: usize = 256;

/// One `log.db`. No servidor can start in its folder until this is dropped.
pub(crate) struct Source {
    /// The folder that the operator has named.
    pub(crate) folder: PathBuf,
    /// Whether it is the damaged file that the servidor has replaced by a fresh one.
    pub(crate) is_superseded: bool,
    /// Its entries after this one do not belong to the history that is saved.
    pub(crate) reach: Index,
    log: StoppedLog,
    translation: Option<Translation>,
}

/// A log of the first release in today's format. The original can be read only from its beginning.
struct Translation {
    entries: ScratchLog,
    last: Index,
    /// The committed index, or why the next entry is not there.
    end: Result<Index, String>,
}

/// What one source has at an index.
pub(crate) struct Found {
    /// The position of the source in the list.
    pub(crate) source: usize,
    pub(crate) copy: StoredEntry,
}

impl Source {
    pub(crate) const fn new(folder: PathBuf, log: StoppedLog, is_superseded: bool) -> Self {
        Self { folder, is_superseded, reach: Index::MAX, log, translation: None }
    }

    /// Translates the entries before `stop` if the first release has written them, and passes the index of each to `done`.
    pub(crate) fn translate(&mut self, stop: Index, done: impl Fn(Index)) -> io::Result<()> {
        let (mut entries, mut state) = (ScratchLog::new()?, ChatState::new());
        let mut has_stopped = false;
        let mut copied = Ok(());
        let is_wanted = |index| {
            has_stopped = index >= stop;
            !has_stopped
        };
        let end = papo_migrate::disk::scan(&self.log, &self.folder, is_wanted, |entry| {
            copied = entries.append(&entry, &state.apply(&entry));
            done(entry.index);
            copied.is_ok()
        });
        let end = if has_stopped { Some(Err(format!("entry {stop} was not read"))) } else { end };
        self.translation = end.map(|end| Translation { entries, last: state.last_applied(), end });
        copied
    }

    pub(crate) const fn is_of_first_release(&self) -> bool {
        self.translation.is_some()
    }

    pub(crate) fn disk(&self) -> Option<DiskId> {
        self.log.disk()
    }

    /// A lower bound of the committed index, by what has been read.
    pub(crate) fn committed(&self) -> Index {
        match &self.translation {
            Some(translation) => *translation.end.as_ref().unwrap_or(&0),
            None => self.log.committed(),
        }
    }

    /// Returns where the log ended before any damage, or why that is unknown. `last` is its last readable entry.
    pub(crate) fn end(&mut self, last: Position) -> Result<Position, String> {
        if let Some(translation) = &self.translation {
            return translation.end.clone().map(|_| last);
        }
        if let Some(end) = self.log.end().filter(|end| *end > last) {
            return Ok(end);
        }
        let checked = self.log.scan(last.index + 1, |_| true).and_then(|()| self.log.check_end());
        checked.map(|()| last).map_err(|error| error.to_string())
    }

    /// The next readable entries from `from` on. Fewer than [`WINDOW`] are the last ones.
    fn window(&mut self, from: Index) -> io::Result<VecDeque<StoredEntry>> {
        if let Some(Translation { entries, last, .. }) = &self.translation {
            let whole = |entry: Entry| StoredEntry { entry: Arc::new(entry), is_whole: true };
            let indices = (from..=self.reach.min(*last)).take(WINDOW);
            return entries.tables(|tables| indices.filter_map(|it| tables.entry(it)).map(whole).collect());
        }
        let mut window = VecDeque::new();
        if from <= self.reach {
            self.log.copies(from..=self.reach, |copy| {
                window.push_back(copy);
                window.len() < WINDOW
            });
        }
        Ok(window)
    }
}

/// Passes the readable copies of each entry from `from` on to `each`, until that returns false. It skips an entry that has none.
pub(crate) fn walk(
    sources: &mut [Source],
    from: Index,
    mut each: impl FnMut(Index, &[Found]) -> io::Result<bool>,
) -> io::Result<()> {
    let mut cursors: Vec<_> = sources.iter().map(|_| (VecDeque::new(), Some(from))).collect();
    let mut found = Vec::new();
    loop {
        for (source, (window, next)) in sources.iter_mut().zip(&mut cursors) {
            if let Some(from) = next.filter(|_| window.is_empty()) {
                *window = source.window(from)?;
                *next = window.get(WINDOW - 1).map(|last| last.entry.index + 1);
            }
        }
        let firsts = cursors.iter().filter_map(|(window, _)| window.front());
        let Some(index) = firsts.map(|copy| copy.entry.index).min() else { return Ok(()) };
        found.clear();
        for (source, (window, _)) in cursors.iter_mut().enumerate() {
            if window.front().is_some_and(|copy| copy.entry.index == index) {
                found.extend(window.pop_front().map(|copy| Found { source, copy }));
            }
        }
        if !each(index, &found)? {
            return Ok(());
        }
    }
}
