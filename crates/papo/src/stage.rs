//! Shows the progress of a long step on standard error. A short one shows nothing.

use std::fmt::Display;
use std::io::{IsTerminal, Write, stderr};
use std::time::{Duration, Instant};

use papo_service::{Meter, print_line};

const SILENCE: Duration = Duration::from_secs(1);
/// The time between two reports. On a terminal each replaces the last one.
const ON_TERMINAL: Duration = Duration::from_millis(250);
const IN_LOGS: Duration = Duration::from_secs(5);
const ERASE_LINE: &str = "\r\x1b[K";

pub(crate) struct Stage {
    what: &'static str,
    unit: &'static str,
    /// With the time of the next report. It starts with the first step, so that preparations do not count as a low rate.
    meter: Option<(Meter, Instant)>,
    done: u64,
    total: Option<u64>,
    is_shown: bool,
}

impl Stage {
    pub(crate) const fn new(what: &'static str, unit: &'static str) -> Self {
        Self { what, unit, meter: None, done: 0, total: None, is_shown: false }
    }

    pub(crate) fn with_total(mut self, total: u64) -> Self {
        self.total = Some(total);
        self
    }

    /// Counts one more.
    pub(crate) fn advance(&mut self) {
        self.reached(self.done + 1, self.total);
    }

    pub(crate) fn reached(&mut self, done: u64, total: Option<u64>) {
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
            // Wrapping is off meanwhile, or a narrow terminal would scroll.
            let _nobody = write!(stderr(), "{ERASE_LINE}\x1b[?7l{line}\x1b[?7h");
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

/// Prints a line on standard error while a stage may be shown there.
pub(crate) fn note(line: impl Display) {
    let erase = if stderr().is_terminal() { ERASE_LINE } else { "" };
    print_line(stderr(), format_args!("{erase}{line}"));
}
