//! Runs the program `papo`.

use std::ffi::OsStr;
use std::fs;
use std::net::SocketAddr;
use std::path::Path;
use std::process::{Child, Command, Stdio};

use papo_kit::Reach;
use papo_kit::cluster::beside;

use crate::cluster::Cluster;

/// The files of an export.
const FILES: [&str; 3] = ["users.json", "channels.json", "messages.jsonl"];

/// Runs `papo` with these keys. Returns its output, followed by its error message if it fails.
pub(crate) fn run(keys: &Path, arguments: &[&OsStr]) -> Result<String, String> {
    finish(start(keys, arguments)?)
}

fn start(keys: &Path, arguments: &[&OsStr]) -> Result<Child, String> {
    let program = beside("papo");
    let mut command = Command::new(&program);
    command.args(arguments).env("PAPO_KEYS", keys);
    command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
    command.spawn().map_err(|error| format!("{}: {error}", program.display()))
}

fn finish(child: Child) -> Result<String, String> {
    let ran = child.wait_with_output().map_err(|error| format!("papo: {error}"))?;
    let told = |bytes: &[u8]| String::from_utf8_lossy(bytes).trim().to_owned();
    if ran.status.success() { Ok(told(&ran.stdout)) } else { Err(told(&[ran.stdout, ran.stderr].concat())) }
}

/// Runs a command of `papo` that asks the servidores.
pub(crate) fn at_servidores(cluster: &Cluster, words: &[&str]) -> Result<String, String> {
    let reach = cluster.reach();
    let addresses: Vec<String> = reach.servidores.values().map(ToString::to_string).collect();
    let from = format!("--from={}", addresses.join(","));
    let arguments: Vec<_> = words.iter().map(OsStr::new).chain([from.as_ref()]).collect();
    let child = start(&reach.keys, &arguments)?;
    // Some commands go on to the advertised addresses, where the network carries only the processes that it knows.
    cluster.network().is_process("operator", child.id());
    finish(child)
}

/// The result of comparing the exports of all servidores.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Exports {
    /// All are identical. This is the output of one export.
    Equal(String),
    /// A file differs between servidores, in one sentence.
    Differ(String),
    /// An export failed, in one sentence.
    Missing(String),
}

/// Exports the history of each servidor, and compares the files.
pub fn compare_exports(reach: &Reach, folder: &Path) -> Exports {
    let mut first: Option<(&str, Vec<Vec<u8>>, String)> = None;
    for (name, address) in &reach.servidores {
        let (files, told) = match export(&reach.keys, *address, &folder.join(name)) {
            Ok(exported) => exported,
            Err(why) => return Exports::Missing(format!("no export from {name}: {why}")),
        };
        match &first {
            None => first = Some((name, files, told)),
            Some((other, expected, _)) => {
                if let Some(n) = (0..FILES.len()).find(|n| expected[*n] != files[*n]) {
                    let sentence = format!("{} of {other} and of {name} are not the same", FILES[n]);
                    return Exports::Differ(sentence);
                }
            }
        }
    }
    first.map_or_else(
        || Exports::Missing("there are no servidores".to_owned()),
        |(_, _, told)| Exports::Equal(told),
    )
}

fn export(keys: &Path, from: SocketAddr, to: &Path) -> Result<(Vec<Vec<u8>>, String), String> {
    let from = format!("--from={from}");
    let told = run(keys, &["export".as_ref(), to.as_os_str(), from.as_ref(), "--timeout=30s".as_ref()])?;
    let read = FILES.iter().map(|file| fs::read(to.join(file)).map_err(|error| format!("{file}: {error}")));
    Ok((read.collect::<Result<_, _>>()?, told))
}
