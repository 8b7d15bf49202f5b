//! Measures `papo export` of an old chat, and `papo import` of that backup into an empty one.

use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;
use std::time::Instant;

use papo_kit::cluster::{Cluster, Process, ProcessExit, local};
use papo_service::Failure;
use serde::Serialize;

use crate::footprint::{self, Memory};
use crate::old_chat::{MAJORITY, OldChat, patience};
use crate::{Bench, system};

/// How much longer than a replay of the same entries a tool may take.
const SLOWER: u32 = 10;

/// The results for a backup.
#[derive(Debug, Serialize)]
pub(crate) struct Import {
    messages: u64,
    export: Tool,
    import: Tool,
    /// The servidores that took the import. The importer runs in the pod of one of them, and shares its limit.
    memory: BTreeMap<String, Memory>,
}

#[derive(Debug, Serialize)]
struct Tool {
    seconds: f64,
    /// Its peak memory, in MiB.
    peak: f64,
}

pub(crate) fn measure(bench: &Bench, messages: u64) -> Result<Import, Failure> {
    let backup = tempfile::Builder::new().prefix("papo-backup-").tempdir_in(&bench.settings.dir)?;
    let mut chat = OldChat::open(bench, messages)?;
    let messages = chat.history.messages;
    // A majority is enough for reading, and needs less disk.
    chat.system.expect_members(&MAJORITY);
    chat.start(bench)?;
    let export = run(&chat.system, bench, "export", backup.path(), messages)?;
    drop(chat);

    let servidores = if bench.settings.two_disks { 2 } else { 3 };
    let mut system = system::start_with(bench, servidores, &[footprint::servidor_limit()?])?;
    let import = run(&system, bench, "import", backup.path(), messages)?;
    Ok(Import { messages, export, import, memory: footprint::of_servidores(&mut system)? })
}

fn run(
    system: &Cluster,
    bench: &Bench,
    command: &str,
    backup: &Path,
    messages: u64,
) -> Result<Tool, Failure> {
    eprintln!("papo bench: papo {command} of {messages} messages");
    let arguments = vec![
        command.to_owned(),
        backup.display().to_string(),
        format!("--broker={}", local(system.port("broker-1"))),
        format!("--keys={}", system.reach().keys.display()),
    ];
    let mut tool = Process::new(command, "papo", arguments, system.folder().join(format!("{command}.log")));
    let (began, mut peak) = (Instant::now(), 0.0);
    tool.start();
    bench.until(&format!("papo {command} ends"), SLOWER * patience(messages), || {
        // The kernel shows the peak only as long as the process runs.
        peak = footprint::peak(&tool).unwrap_or(peak);
        Ok(tool.ended().is_some())
    })?;
    if tool.ended() != Some(ProcessExit::Exited(0)) {
        return Err(Failure::failed(format!("papo {command} failed:\n{}", tool.log_tail(20))));
    }
    Ok(Tool { seconds: began.elapsed().as_secs_f64(), peak })
}

impl fmt::Display for Import {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { messages, export, import, memory } = self;
        for (command, Tool { seconds, peak }) in [("export", export), ("import", import)] {
            let rate = *messages as f64 / seconds;
            writeln!(
                f,
                "papo {command} of {messages} messages: {seconds:.1} s, {rate:.0} a second, peak memory {peak:.0} MiB"
            )?;
        }
        let peaks = footprint::list(memory);
        writeln!(
            f,
            "peak memory while importing, and the chart's limit, which the importer shares (MiB): {peaks}"
        )
    }
}
