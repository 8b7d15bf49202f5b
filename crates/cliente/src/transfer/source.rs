//! A file on this machine that is being sent.

use std::fs::{self, File, Metadata};
use std::io::{self, Read};
use std::path::Path;

use papo_client::transfer::SourceChanged;
use rustix::fs::{Mode, OFlags};

use super::problem::Problem;
use super::protected::{Protected, is_key_file};
use crate::language::Both;

/// An open regular file. Reading fails once it has changed, so that nobody gets a mix of two versions.
#[derive(Debug)]
pub(super) struct Source {
    /// The last part of the path as it was typed.
    pub(super) name: String,
    file: File,
    opened: Metadata,
}

impl Source {
    pub(super) fn open(path: &Path, protected: &Protected) -> Result<Self, Problem> {
        let failed = |error: io::Error| Problem::io(path, &error);
        let real = fs::canonicalize(path).map_err(failed)?;
        protected.check(&real).map_err(|problem| problem.about(path))?;
        // Opening a device may have an effect.
        require_regular(path, &fs::metadata(&real).map_err(failed)?)?;
        // The flags matter if a link or a pipe has replaced the file since.
        let flags = OFlags::RDONLY | OFlags::CLOEXEC | OFlags::NOFOLLOW | OFlags::NONBLOCK;
        let file = File::from(rustix::fs::open(&real, flags, Mode::empty()).map_err(|it| failed(it.into()))?);
        let opened = file.metadata().map_err(failed)?;
        require_regular(path, &opened)?;
        if is_key_file(&file) {
            return Err(Problem::protected().about(path));
        }
        let name = path.file_name().unwrap_or(path.as_os_str()).to_string_lossy().into_owned();
        Ok(Self { name, file, opened })
    }

    pub(super) fn size(&self) -> u64 {
        self.opened.len()
    }
}

fn require_regular(path: &Path, metadata: &Metadata) -> Result<(), Problem> {
    let why = match metadata.file_type() {
        kind if kind.is_file() => return Ok(()),
        kind if kind.is_dir() => {
            Both("é uma pasta; junte tudo num arquivo antes", "it is a folder; pack it into one file first")
        }
        _ => Both("não é um arquivo comum", "it is not a regular file"),
    };
    Err(Problem::new("not_a_file", why.said()).about(path))
}

impl Read for Source {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.file.read(buffer)?;
        let now = self.file.metadata()?;
        if now.len() != self.opened.len() || now.modified()? != self.opened.modified()? {
            return Err(SourceChanged.into());
        }
        Ok(count)
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::symlink;
    use std::os::unix::net::UnixListener;
    use std::time::SystemTime;

    use super::*;

    #[test]
    fn only_regular_files_without_the_secrets_of_the_client_are_opened() {
        let folder = tempfile::tempdir().expect("a directory");
        let at = |name: &str| folder.path().join(name);
        fs::create_dir_all(at("state/users")).expect("it is created");
        for name in ["state/users/bia.json", "token", "state.txt"] {
            fs::write(at(name), "text").expect("it is written");
        }
        papo_service::keys::create(&at("keys")).expect("they are written");
        symlink(at("state"), at("shortcut")).expect("it is linked");
        fs::hard_link(at("token"), at("twin")).expect("it is linked");
        let _socket = UnixListener::bind(at("socket")).expect("it is bound");
        let protected = Protected::new([at("state"), at("token")]);
        let reason = |name: &str| Source::open(&at(name), &protected).err().map(|problem| problem.reason);

        for name in
            ["keys/../state/users/bia.json", "shortcut/users/bia.json", "token", "twin", "keys/clients.yaml"]
        {
            assert_eq!(reason(name), Some("protected"), "{name}");
        }
        if cfg!(target_os = "linux") {
            assert_eq!(reason("/proc/self/status"), Some("protected"));
        }
        assert_eq!([reason("keys"), reason("socket")], [Some("not_a_file"); 2]);
        assert_eq!([reason("missing"), reason("state.txt")], [Some("io"), None]);
    }

    #[test]
    fn reading_fails_once_the_file_has_changed() {
        let file = tempfile::NamedTempFile::new().expect("a file");
        fs::write(&file, "one two").expect("it is written");
        file.as_file().set_modified(SystemTime::UNIX_EPOCH).expect("it is ours");
        let mut source = Source::open(file.path(), &Protected::new([])).expect("it opens");
        source.read_exact(&mut [0; 3]).expect("it is unchanged");
        fs::write(&file, "six ten").expect("it is written");
        let error = source.read(&mut [0; 3]).expect_err("it has changed");
        assert_eq!(Problem::io(file.path(), &error).reason, "changed");
    }
}
