//! Shows the progress of a long step on standard error. A short one shows nothing.

use std::fmt::Display;
use std::io::{IsTerminal, Write, stderr};
use std::time::{Duration, Instant};

use crate::{Meter, print_line};

const SILENCE: Duration = Duration::from_secs(1);
/// The time between two reports. On a terminal each replaces the last one.
const ON_TERMINAL: Duration = Duration::from_millis(250);
const IN_LOGS: Duration = Duration::from_secs(5);
const ERASE_LINE: &str = "\r\x1b[K";
/// The narrowest and the widest bar. It leaves room for this much text, if it can.
const BAR_CELLS: (usize, usize) = (10, 30);
const TEXT_COLUMNS: usize = 90;

/// A step whose progress is shown until it is dropped.
pub struct Stage {
    what: &'static str,
    unit: &'static str,
    /// With the time of the next report. It starts with the first step, so that preparations do not count as a low rate.
    meter: Option<(Meter, Instant)>,
    done: u64,
    total: Option<u64>,
    is_shown: bool,
}

impl Stage {
    /// A step that does `what`, and counts in `unit`.
    pub const fn new(what: &'static str, unit: &'static str) -> Self {
        Self { what, unit, meter: None, done: 0, total: None, is_shown: false }
    }

    /// Sets the count at which the step ends.
    pub fn with_total(mut self, total: u64) -> Self {
        self.total = Some(total);
        self
    }

    /// Counts one more.
    pub fn advance(&mut self) {
        self.reached(self.done + 1, self.total);
    }

    /// Sets the count and the total.
    pub fn reached(&mut self, done: u64, total: Option<u64>) {
        (self.done, self.total) = (done, total);
        let now = Instant::now();
        let (meter, due) = self.meter.get_or_insert((Meter::new(self.unit, now, done), now + SILENCE));
        if now < *due {
            return;
        }
        self.is_shown = true;
        let line = format!("{}: {}", self.what, meter.read(now, done, total));
        if stderr().is_terminal() {
            *due = now + ON_TERMINAL;
            let columns = rustix::termios::tcgetwinsize(stderr()).map_or(0, |size| size.ws_col.into());
            let bar = total.map(|total| bar(done, total, columns)).unwrap_or_default();
            // Wrapping is off meanwhile, or a narrow terminal would scroll.
            let _nobody = write!(stderr(), "{ERASE_LINE}\x1b[?7l{bar}{line}\x1b[?7h");
        } else {
            *due = now + IN_LOGS;
            print_line(stderr(), line);
        }
    }
}

impl Drop for Stage {
    fn drop(&mut self) {
        if let (Some((meter, _)), true) = (&mut self.meter, self.is_shown) {
            note(format_args!("{}: {}", self.what, meter.read(Instant::now(), self.done, self.total)));
        }
    }
}

fn bar(done: u64, total: u64, columns: usize) -> String {
    let cells = columns.saturating_sub(TEXT_COLUMNS).clamp(BAR_CELLS.0, BAR_CELLS.1);
    let full = if done < total { (done as f64 / total as f64 * cells as f64) as usize } else { cells };
    format!("[{:-<cells$}] ", "#".repeat(full))
}

/// Prints a line on standard error while a stage may be shown there.
pub fn note(line: impl Display) {
    let erase = if stderr().is_terminal() { ERASE_LINE } else { "" };
    print_line(stderr(), format_args!("{erase}{line}"));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_bar_is_full_only_at_the_end() {
        let bars = [(0, 100), (99, 100), (101, 100), (0, 0)].map(|(done, total)| bar(done, total, 80));
        assert_eq!(bars, ["[----------] ", "[#########-] ", "[##########] ", "[##########] "]);
        assert_eq!(bar(1, 2, 500).matches('#').count(), 15);
    }
}
