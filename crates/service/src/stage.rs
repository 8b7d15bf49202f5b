//! Shows the progress of a long step on standard error. A short one shows nothing.

use std::fmt::Display;
use std::io::stderr;
use std::sync::LazyLock;
use std::time::{Duration, Instant};

use indicatif::{MultiProgress, ProgressBar, ProgressStyle};

use crate::{Meter, print_line};

const SILENCE: Duration = Duration::from_secs(1);
/// The time between two reports. On a terminal each replaces the last one.
const ON_TERMINAL: Duration = Duration::from_millis(250);
const IN_LOGS: Duration = Duration::from_secs(5);
const WITH_TOTAL: &str = "[{bar:10}] {wide_msg}";
const WITHOUT_TOTAL: &str = "{wide_msg}";

/// The bars on standard error. They are hidden unless that is a terminal.
static BARS: LazyLock<MultiProgress> = LazyLock::new(MultiProgress::new);

/// A step whose progress is shown until it is dropped.
pub struct Stage {
    what: &'static str,
    unit: &'static str,
    /// With the time of the next report. It starts with the first step, so that preparations do not count as a low rate.
    meter: Option<(Meter, Instant)>,
    done: u64,
    total: Option<u64>,
    /// It starts with the first report.
    bar: Option<ProgressBar>,
}

impl Stage {
    /// A step that does `what`, and counts in `unit`.
    pub const fn new(what: &'static str, unit: &'static str) -> Self {
        Self { what, unit, meter: None, done: 0, total: None, bar: None }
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
        let (meter, due) = self.meter.get_or_insert_with(|| (Meter::new(self.unit, done), now + SILENCE));
        if now < *due {
            return;
        }
        let line = format!("{}: {}", self.what, meter.read(done, total));
        let bar = self.bar.get_or_insert_with(|| BARS.add(ProgressBar::no_length()));
        if BARS.is_hidden() {
            *due = now + IN_LOGS;
            print_line(stderr(), line);
        } else {
            *due = now + ON_TERMINAL;
            let style = ProgressStyle::with_template(total.map_or(WITHOUT_TOTAL, |_| WITH_TOTAL));
            bar.set_style(style.expect("the template is valid").progress_chars("#-"));
            bar.set_message(line);
            bar.update(|state| {
                state.set_len(total.unwrap_or(done));
                state.set_pos(done);
            });
        }
    }
}

impl Drop for Stage {
    fn drop(&mut self) {
        if let (Some((meter, _)), Some(bar)) = (&self.meter, &self.bar) {
            bar.finish_and_clear();
            note(format_args!("{}: {}", self.what, meter.read(self.done, self.total)));
        }
    }
}

/// Prints a line on standard error while a stage may be shown there. Its next report draws it again.
pub fn note(line: impl Display) {
    let _nobody = BARS.clear();
    print_line(stderr(), line);
}
