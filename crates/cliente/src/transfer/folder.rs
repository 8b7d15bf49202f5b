//! The folder that downloads are saved in. Other people choose the names, so no name may lead out of it or replace a file.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use tempfile::NamedTempFile;

use super::problem::Problem;
use super::protected::Protected;
use crate::output::clean;

/// The longest name that file systems take.
const NAME_BYTES: usize = 255;
/// What follows the last dot is no extension if it is longer.
const EXTENSION_BYTES: usize = 16;

/// A folder that exists, by its canonical path.
#[derive(Debug)]
pub(super) struct Folder(PathBuf);

impl Folder {
    /// Creates the folder if only its last part is missing.
    pub(super) fn open(path: &Path, protected: &Protected) -> Result<Self, Problem> {
        let allowed = |it: &Path| {
            let real = fs::canonicalize(it).map_err(|error| Problem::io(path, &error))?;
            protected.check(&real).map_err(|problem| problem.about(path)).map(|()| real)
        };
        let whole = Path::new(".").join(path);
        if let Some(parent) = whole.parent().filter(|_| !whole.exists()) {
            allowed(parent)?;
            fs::create_dir_all(&whole).map_err(|error| Problem::io(path, &error))?;
        }
        allowed(&whole).map(Self)
    }

    pub(super) fn path(&self) -> &Path {
        &self.0
    }

    /// Creates a hidden file for its owner alone, which disappears unless it is [kept](Self::keep).
    pub(super) fn begin(&self) -> io::Result<NamedTempFile> {
        tempfile::Builder::new().prefix(".papo-").suffix(".part").tempfile_in(&self.0)
    }

    /// Gives a complete file the first free name that resembles `name`.
    pub(super) fn keep(&self, mut file: NamedTempFile, name: &str) -> io::Result<PathBuf> {
        file.as_file().sync_all()?;
        let mut copy = 0;
        loop {
            let path = self.0.join(safe_name(name, copy));
            match file.persist_noclobber(&path) {
                Ok(_) => return Ok(path),
                Err(taken) if taken.error.kind() == io::ErrorKind::AlreadyExists => file = taken.file,
                Err(failed) => return Err(failed.error),
            }
            copy += 1;
        }
    }
}

/// One part of a path that is neither hidden, like `.bashrc`, nor looks like an option. Copies get their number: `a (1).png`.
fn safe_name(name: &str, copy: u64) -> String {
    let name = clean::line(name).replace(['/', '\\'], "_");
    let name = match name.trim() {
        name if name.is_empty() || name.starts_with(['.', '-', '~']) => format!("_{name}"),
        name => name.to_owned(),
    };
    let dot =
        name.rfind(".tar.").or_else(|| name.rfind('.')).filter(|dot| name.len() - dot <= EXTENSION_BYTES);
    let (stem, extension) = name.split_at(dot.unwrap_or(name.len()));
    let end = if copy == 0 { extension.to_owned() } else { format!(" ({copy}){extension}") };
    let fitting = stem.char_indices().take_while(|(at, c)| at + c.len_utf8() + end.len() <= NAME_BYTES);
    fitting.map(|(_, c)| c).chain(end.chars()).collect()
}

#[cfg(test)]
mod tests {
    use std::io::Write;
    use std::os::unix::fs::{MetadataExt, symlink};

    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_name_stays_as_it_is_unless_it_could_do_harm() {
        for (name, safe) in [
            ("relatório final.pdf", "relatório final.pdf"),
            ("../../x", "_.._.._x"),
            ("/etc/x", "_etc_x"),
            (".bashrc", "_.bashrc"),
            ("-rf", "_-rf"),
            ("..", "_.."),
            (" \u{200b}", "_"),
        ] {
            assert_eq!(safe_name(name, 0), safe);
        }
        assert_eq!(safe_name("logs.tar.gz", 2), "logs (2).tar.gz");
        assert_eq!(safe_name(&("é".repeat(251) + ".png"), 1), "é".repeat(123) + " (1).png");
    }

    #[test]
    fn nothing_is_replaced_and_no_partial_file_stays() {
        let home = tempfile::tempdir().expect("a directory");
        let folder = Folder::open(&home.path().join("new"), &Protected::new([])).expect("it is created");
        fs::write(folder.path().join("a.txt"), "mine").expect("it is written");
        symlink(home.path().join("outside"), folder.path().join("a (1).txt")).expect("it is linked");
        drop(folder.begin().expect("it is created"));
        let mut file = folder.begin().expect("it is created");
        file.write_all(b"theirs").expect("it is written");
        assert_eq!(folder.keep(file, "a.txt").expect("it is kept"), folder.path().join("a (2).txt"));
        let read = |name| fs::read_to_string(folder.path().join(name)).ok();
        assert_eq!(
            ["a.txt", "a (1).txt", "a (2).txt"].map(read),
            [Some("mine".into()), None, Some("theirs".into())]
        );
        assert_eq!(fs::read_dir(folder.path()).expect("it is there").count(), 3);
        assert_eq!(folder.path().join("a (2).txt").metadata().expect("it is there").mode() & 0o777, 0o600);
    }

    #[test]
    fn nothing_is_saved_or_created_in_the_state_directory() {
        let state = tempfile::tempdir().expect("a directory");
        let protected = Protected::new([state.path().to_owned()]);
        for path in [state.path().to_owned(), state.path().join("new")] {
            assert_eq!(Folder::open(&path, &protected).expect_err("it is refused").reason, "protected");
        }
        assert!(!state.path().join("new").exists());
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(256))]

        #[test]
        fn every_name_becomes_one_visible_part_of_a_path(name in "([./\\\\ \0-]|\\.tar\\.|👍{60}|.){0,12}", copy: u64) {
            let safe = safe_name(&name, copy);
            prop_assert!((1..=NAME_BYTES).contains(&safe.len()) && !safe.starts_with(['.', '-']));
            prop_assert!(!safe.contains(|c: char| c == '/' || c.is_control()));
        }
    }
}
