//! Keeps other users of the machine out of what Papo writes.

use std::fs::{self, Metadata, Permissions};
use std::io;
use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::path::Path;
use std::process::Command;
use std::sync::OnceLock;

use rustix::fs::{FileType, Mode, fchmod, fstat};
use rustix::process::{geteuid, umask};

use crate::mounts::is_mount_point;

const GROUP_AND_OTHERS: Mode = Mode::RWXG.union(Mode::RWXO);

/// The umask with which this program was started.
static INHERITED_UMASK: OnceLock<Mode> = OnceLock::new();

/// Gives new folders the mode 700 and new files 600, also those that libraries and child processes make.
pub(crate) fn restrict_new_files() {
    let previous = umask(GROUP_AND_OTHERS);
    INHERITED_UMASK.get_or_init(|| previous);
}

/// Returns a shell that runs an operator's command under the operator's umask. What the command starts may need to share its files.
pub fn operators_shell(command: &str) -> Command {
    let restore = INHERITED_UMASK.get().map(|mask| format!("umask {:03o}; ", mask.bits()));
    let mut shell = Command::new("sh");
    shell.arg("-c").arg(restore.unwrap_or_default() + command);
    shell
}

/// Restricts standard output if it is a regular file, which the shell has made under its own umask.
pub(crate) fn restrict_output() {
    let Ok(output) = fstat(io::stdout()) else { return };
    let mode = Mode::from_raw_mode(output.st_mode);
    if FileType::from_raw_mode(output.st_mode) == FileType::RegularFile
        && mode.intersects(GROUP_AND_OTHERS)
        && let Err(error) = fchmod(io::stdout(), mode - GROUP_AND_OTHERS)
    {
        tracing::warn!("other users may be able to read the file that gets the output: chmod: {error}");
    }
}

/// Restricts the entries of `dir` whose names are Papo's own, with everything in them. Earlier releases left them open to other users.
///
/// The folder itself follows if some of them were open and it holds nothing else. Symbolic links, mount points and the files of other users
/// stay as they are. A failure is only logged.
pub fn restrict_existing(dir: &Path, is_own: impl Fn(&str) -> bool) {
    let Ok(entries) = fs::read_dir(dir) else { return };
    let mut walk = Walk::default();
    let mut has_foreign = false;
    for entry in entries.flatten() {
        if entry.file_name().to_str().is_some_and(&is_own) {
            walk.visit(&entry.path());
        } else {
            has_foreign = true;
        }
    }
    if walk.has_changed
        && !has_foreign
        && let Ok(dir) = dir.canonicalize()
        && let Some(metadata) = if_open(&dir)
    {
        walk.restrict(&dir, &metadata);
    }
    if let Some(failure) = walk.first_failure {
        tracing::warn!("other users may be able to read {failure}");
    }
}

#[derive(Default)]
struct Walk {
    has_changed: bool,
    first_failure: Option<String>,
}

impl Walk {
    /// A restricted folder is not entered, so that later starts cost nothing. So a folder comes after its entries.
    fn visit(&mut self, path: &Path) {
        let Some(metadata) = if_open(path) else { return };
        if metadata.is_dir() {
            fs::read_dir(path).into_iter().flatten().flatten().for_each(|entry| self.visit(&entry.path()));
        }
        self.restrict(path, &metadata);
    }

    fn restrict(&mut self, path: &Path, metadata: &Metadata) {
        match fs::set_permissions(path, Permissions::from_mode(metadata.mode() & 0o7700)) {
            Ok(()) => self.has_changed = true,
            // Another process of the chat may have removed it.
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) => {
                self.first_failure.get_or_insert_with(|| format!("{}: chmod: {error}", path.display()));
            }
        }
    }
}

/// Returns the metadata of a file or folder that is open to other users, and that Papo may restrict.
fn if_open(path: &Path) -> Option<Metadata> {
    let metadata = path.symlink_metadata().ok()?;
    let is_open = metadata.mode() & 0o077 != 0 && !metadata.is_symlink();
    (is_open && metadata.uid() == geteuid().as_raw() && !is_mount_point(path)).then_some(metadata)
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::{chown, symlink};

    use super::*;

    /// A folder with these entries, as under the umask 022. The names of folders end in a slash.
    fn open_folder(names: &[&str]) -> tempfile::TempDir {
        let dir = tempfile::tempdir().unwrap();
        fs::set_permissions(&dir, Permissions::from_mode(0o755)).unwrap();
        for name in names {
            let (path, is_folder) = (dir.path().join(name), name.ends_with('/'));
            if is_folder { fs::create_dir(&path) } else { fs::write(&path, "") }.unwrap();
            fs::set_permissions(path, Permissions::from_mode(if is_folder { 0o755 } else { 0o644 })).unwrap();
        }
        dir
    }

    fn modes<const N: usize>(dir: &Path, names: [&str; N]) -> [u32; N] {
        names.map(|name| dir.join(name).metadata().unwrap().mode() & 0o777)
    }

    #[test]
    fn a_folder_with_only_our_entries_is_restricted_with_them() {
        let dir = open_folder(&["log", "files/", "files/0/", "files/0/7"]);
        restrict_existing(dir.path(), |_| true);
        let found = modes(dir.path(), [".", "log", "files", "files/0", "files/0/7"]);
        assert_eq!(found, [0o700, 0o600, 0o700, 0o700, 0o600]);
    }

    #[test]
    fn what_somebody_else_made_stays() {
        let (dir, elsewhere) = (open_folder(&["log", "notes"]), open_folder(&["file"]));
        symlink(elsewhere.path(), dir.path().join("link")).unwrap();
        restrict_existing(dir.path(), |name| name != "notes");
        let found = modes(dir.path(), [".", "log", "notes", "link", "link/file"]);
        assert_eq!(found, [0o755, 0o600, 0o644, 0o755, 0o644]);

        let given = open_folder(&["log"]);
        fs::set_permissions(given.path().join("log"), Permissions::from_mode(0o600)).unwrap();
        restrict_existing(given.path(), |_| true);
        assert_eq!(modes(given.path(), ["."]), [0o755]);
    }

    #[test]
    fn mount_points_and_the_files_of_other_users_are_not_ours() {
        assert!(if_open(Path::new("/dev")).is_none());
        let dir = open_folder(&["theirs"]);
        // Only root can give a file away.
        let is_given_away = chown(dir.path().join("theirs"), Some(geteuid().as_raw() + 1), None).is_ok();
        assert_eq!(if_open(&dir.path().join("theirs")).is_none(), is_given_away);
    }
}
