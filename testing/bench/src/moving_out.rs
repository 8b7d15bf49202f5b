//! Measures `papo export --format` of both histories. Its memory should not grow with them.

use std::{fmt, fs};

use papo_service::Failure;
use serde::Serialize;

use crate::Bench;
use crate::old_chat::OldChat;
use crate::tool::{self, Tool};

#[derive(Debug, Serialize)]
pub(crate) struct MovingOut(Vec<Run>);

/// The results for one history in one format.
#[derive(Debug, Serialize)]
struct Run {
    format: &'static str,
    messages: u64,
    export: Tool,
    /// The size of the zip.
    bytes: u64,
}

pub(crate) fn measure(bench: &Bench) -> Result<MovingOut, Failure> {
    let mut runs = Vec::new();
    for messages in [bench.settings.short_history(), bench.settings.messages] {
        let mut chat = OldChat::open(bench, messages)?;
        chat.start(bench)?;
        let messages = chat.history.messages;
        for format in ["slack", "html"] {
            let zip = chat.system.folder().join(format!("{format}.zip"));
            let mut exporter = tool::transfer(&chat.system, "export", &zip);
            exporter.add_arguments(&[format!("--format={format}"), "--private".to_owned()]);
            let export = tool::run(bench, &mut exporter, messages)?;
            runs.push(Run { format, messages, export, bytes: fs::metadata(&zip)?.len() });
        }
    }
    runs.sort_by_key(|run| run.format);
    Ok(MovingOut(runs))
}

impl fmt::Display for MovingOut {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "papo export --format  messages  seconds  peak memory, MiB  zip, MiB")?;
        for Run { format, messages, export: Tool { seconds, peak }, bytes } in &self.0 {
            let size = *bytes as f64 / (1024.0 * 1024.0);
            writeln!(f, "{format:>20}  {messages:>8}  {seconds:>7.1}  {peak:>16.0}  {size:>8.1}")?;
        }
        Ok(())
    }
}
