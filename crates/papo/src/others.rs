//! The other programs, built into `papo`, so that it is all that has to be installed. It runs the one whose name it is
//! called by. In the image, links to `papo` have these names.

use std::ffi::{OsStr, OsString};
use std::io;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

use papo_service::Exit;

type Main = fn() -> ExitCode;

const PROGRAMS: &[(&str, Main)] = &[
    ("broker", papo_broker::main),
    ("cliente", papo_cliente::main),
    #[cfg(feature = "all")]
    ("cliente_automatico", papo_cliente_automatico::main),
    #[cfg(feature = "all")]
    ("drill", papo_drill::main),
    ("gateway", papo_gateway::main),
    ("proxy", papo_proxy::main),
    ("referencia", papo_referencia::main),
    ("servidor", papo_servidor::main),
];

fn find(name: &OsStr) -> Option<&'static (&'static str, Main)> {
    PROGRAMS.iter().find(|(program, _)| name == *program)
}

/// The program that this one was called as. The process takes its name.
pub(crate) fn called() -> Option<Main> {
    let path = std::env::args_os().next()?;
    let (name, main) = find(Path::new(&path).file_name()?)?;
    // Otherwise `top` and `pgrep` would know it as `exe`. Only Linux has this file.
    let _cosmetic = std::fs::write("/proc/self/comm", name);
    Some(*main)
}

/// The path of this very program. On Linux it holds even if the file was replaced since, as by an upgrade.
pub(crate) fn this_program() -> io::Result<PathBuf> {
    if cfg!(target_os = "linux") { Ok("/proc/self/exe".into()) } else { std::env::current_exe() }
}

/// Replaces this process by `program`: the name of one that is built in, or a path. Returns only on failure.
pub(crate) fn run(program: impl AsRef<OsStr>, arguments: Vec<OsString>) -> ExitCode {
    let program = program.as_ref();
    let file = if find(program).is_some() { this_program() } else { Ok(program.into()) };
    let error = match file {
        Ok(file) => Command::new(file).arg0(program).args(arguments).exec(),
        Err(error) => error,
    };
    eprintln!("papo: cannot start {}: {error}", program.display());
    Exit::Config.into()
}

/// Replaces this process by the benchmark. That is not built in, because it is made of the tests' tools.
pub(crate) fn bench(arguments: Vec<OsString>) -> ExitCode {
    let error = match std::env::current_exe() {
        Ok(this) => Command::new(this.with_file_name("bench")).args(arguments).exec(),
        Err(error) => error,
    };
    eprintln!(
        "papo bench: the benchmark is a separate program, which is not installed with papo. \
         Run `make bench` in a copy of Papo's sources (cannot start `bench` beside `papo`: {error})"
    );
    Exit::Failed.into()
}
