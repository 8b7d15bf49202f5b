//! Runs the program `papo`.

use std::ffi::OsStr;
use std::fs;
use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;

use papo_kit::Reach;
use papo_kit::cluster::beside;

/// The files of an export.
const FILES: [&str; 3] = ["users.json", "channels.json", "messages.jsonl"];

/// Runs `papo` with these keys. Returns its output, followed by its error message if it fails.
pub(crate) fn run(keys: &Path, arguments: &[&OsStr]) -> Result<String, String> {
    let program = beside("papo");
    let ran = Command::new(&program).args(arguments).env("PAPO_KEYS", keys).output();
    let ran = ran.map_err(|error| format!("{}: {error}", program.display()))?;
    let told = |bytes: &[u8]| String::from_utf8_lossy(bytes).trim().to_owned();
    if ran.status.success() { Ok(told(&ran.stdout)) } else { Err(told(&[ran.stdout, ran.stderr].concat())) }
}

/// Runs a command of `papo` that asks the servidores.
pub(crate) fn at_servidores(reach: &Reach, words: &[&str]) -> Result<String, String> {
    let addresses: Vec<String> = reach.servidores.values().map(ToString::to_string).collect();
    let from = format!("--from={}", addresses.join(","));
    let arguments: Vec<_> = words.iter().map(OsStr::new).chain([from.as_ref()]).collect();
    run(&reach.keys, &arguments)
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
