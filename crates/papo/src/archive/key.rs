//! `papo archive-key`.

use std::ffi::OsString;
use std::fs::File;
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::PathBuf;
use std::process::ExitCode;

use papo_archive::Key;
use papo_service::{Boot, Failure, Settings};

/// Make a key for `papo archive` and `papo restore`
///
/// Keep a copy away from the chat's machines. Nothing can be restored without it, and with it the whole archive can be read.
/// A key from `age-keygen` works too. To change the key, archive to a new destination.
#[derive(clap::Parser)]
#[command(name = "papo archive-key", version)]
pub(crate) struct ArchiveKey {
    /// A new file, or - for standard output
    file: PathBuf,
}

impl Settings for ArchiveKey {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<ArchiveKey>| {
        let (path, key) = (boot.settings.file, Key::generate());
        if path.as_os_str() == "-" {
            print!("{key}");
            return Ok(());
        }
        let file = File::options().write(true).create_new(true).mode(0o600).open(&path);
        let written = file.and_then(|mut file| file.write_all(key.as_bytes()).and_then(|()| file.sync_all()));
        let path = path.display();
        written.map_err(|error| match error.kind() {
            io::ErrorKind::AlreadyExists => {
                Failure::failed(format!("{path} exists, and an archive may need it: choose another name"))
            }
            _ => Failure::failed(format!("{path}: {error}")),
        })?;
        println!(
            "Wrote {path}. Keep a copy away from the chat's machines: nothing can be restored without it."
        );
        Ok(())
    })
}
