//! The state kept on disk between runs: the last user, and the sessions of each user.
//!
//! Each user has one file, which is replaced atomically and readable only by its owner, since it contains tokens. A
//! user with accounts in several clusters has one token for each, latest first. If two clients on one machine run as
//! the same user, the second one uses the same token and saves nothing.
//!
//! A message is printed before it is saved as shown. So after a crash it may be shown again, but it is never skipped.

mod old_files;

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

use papo_client::Saved;
use papo_protocol::wire::names;
use rustix::fs::{FlockOperation, flock};
use serde::{Deserialize, Serialize};

/// The maximum number of clusters remembered per user.
const CLUSTERS: usize = 8;

/// The maximum number of writes remembered while the positions stand still.
const WRITTEN: usize = 4096;

/// The file that a client whose screen is logged keeps locked.
const LOGGED: &str = "logged";

/// The state directory.
#[derive(Clone, Debug)]
pub(crate) struct StateDir {
    root: PathBuf,
}

/// The saved state of a user.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct UserState {
    /// The sessions, latest first.
    pub(crate) saved: Vec<Saved>,
    /// The request id of a first login whose result is unknown, so that it can be retried.
    pub(crate) login: Option<String>,
    /// The last current channel.
    pub(crate) channel: Option<String>,
}

/// A user's file. It can be written unless another process holds its lock.
#[derive(Debug)]
pub(crate) struct UserFile {
    path: PathBuf,
    lock: Option<File>,
}

impl StateDir {
    /// Uses `--state`, or the default directory of the desktop.
    pub(crate) fn new(given: Option<PathBuf>, variable: impl Fn(&str) -> Option<PathBuf>) -> Option<Self> {
        let set = |name: &str| variable(name).filter(|path| path.is_absolute());
        let default = || {
            let base = set("XDG_STATE_HOME").or_else(|| set("HOME").map(|home| home.join(".local/state")));
            base.map(|base| base.join("papo"))
        };
        given.or_else(default).map(|root| Self { root })
    }

    pub(crate) fn root(&self) -> &Path {
        &self.root
    }

    /// The file of the input history.
    pub(crate) fn history(&self) -> PathBuf {
        self.root.join("history")
    }

    pub(crate) fn create(&self) -> io::Result<()> {
        let mut builder = fs::DirBuilder::new();
        builder.recursive(true).mode(0o700).create(self.root.join("users"))
    }

    /// Notes that a client whose screen is logged uses this directory, until the returned file is closed.
    pub(crate) fn note_logged_client(&self) -> io::Result<File> {
        self.create()?;
        let file = File::options().read(true).append(true).create(true).open(self.root.join(LOGGED))?;
        file.lock_shared()?;
        Ok(file)
    }

    /// Whether such a client uses it. That one would print the lines in the history, and the messages of the last user.
    pub(crate) fn has_logged_client(&self) -> bool {
        File::options().write(true).open(self.root.join(LOGGED)).is_ok_and(|it| it.try_lock().is_err())
    }

    /// The user of the last run, if they did not log out.
    pub(crate) fn current(&self) -> Option<String> {
        let name = fs::read_to_string(self.root.join("current")).ok()?;
        Some(name).filter(|name| !name.is_empty())
    }

    pub(crate) fn set_current(&self, user: Option<&str>) -> io::Result<()> {
        let path = self.root.join("current");
        match user {
            Some(user) => replace(&path, user.as_bytes()),
            None => match fs::remove_file(path) {
                Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
                _ => Ok(()),
            },
        }
    }

    /// Opens a user's file, whatever the spelling of the name. An unreadable file is renamed, not deleted.
    pub(crate) fn open(&self, user: &str) -> io::Result<(UserState, UserFile)> {
        self.create()?;
        let path = self.root.join("users").join(format!("{}.json", file_name(&names::key(user))));
        let lock = OpenOptions::new()
            .create(true)
            .truncate(false)
            .write(true)
            .mode(0o600)
            .open(path.with_extension("lock"))?;
        let lock = flock(&lock, FlockOperation::NonBlockingLockExclusive).is_ok().then_some(lock);
        if lock.is_some() {
            old_files::adopt(&path, user)?;
        }
        let state = match fs::read(&path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => UserState::default(),
            Err(error) => return Err(error),
            Ok(bytes) => match serde_json::from_slice(&bytes) {
                Ok(state) => state,
                Err(error) => {
                    tracing::warn!(%error, path = %path.display(), "unreadable state file, renamed");
                    fs::rename(&path, path.with_extension("bad"))?;
                    UserState::default()
                }
            },
        };
        Ok((state, UserFile { path, lock }))
    }
}

impl UserState {
    /// Like [`UserState::note`], but keeps the saved session of that cluster in place of the new one.
    pub(crate) fn note_positions(&mut self, saved: Saved) {
        let old = self.saved.iter().find(|old| old.cluster == saved.cluster);
        self.note(Saved { token: old.map(|old| old.token.clone()).unwrap_or_default(), ..saved });
    }

    /// Returns the session with the positions that were saved before, so that what has arrived since is still to be shown.
    pub(crate) fn with_old_positions(&self, saved: Saved) -> Saved {
        let Some(old) = self.saved.iter().find(|old| old.cluster == saved.cluster) else { return saved };
        Saved { token: saved.token, seen: saved.seen, ..old.clone() }
    }

    /// Notes a confirmed write in the latest session, whose positions may not cover it yet.
    pub(crate) fn note_written(&mut self, index: u64, request: String) {
        let Some(Saved { written, .. }) = self.saved.first_mut() else { return };
        written.insert(index, request);
        while written.len() > WRITTEN {
            written.pop_first();
        }
    }

    /// Adds a session as the latest one, and removes the old one of the same cluster.
    pub(crate) fn note(&mut self, saved: Saved) {
        // Release 3e71388 saved no cluster.
        self.saved.retain(|old| {
            old.cluster != saved.cluster && !(old.cluster.is_empty() && old.token == saved.token)
        });
        self.saved.insert(0, saved);
        self.saved.truncate(CLUSTERS);
    }
}

impl UserFile {
    /// Whether another process saves this user's state.
    pub(crate) fn is_shared(&self) -> bool {
        self.lock.is_none()
    }

    pub(crate) fn write(&self, state: &UserState) -> io::Result<()> {
        if self.is_shared() {
            return Ok(());
        }
        replace(&self.path, &serde_json::to_vec(state)?)
    }
}

/// Replaces a file atomically.
fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let new = path.with_extension("new");
    let mut file = OpenOptions::new().create(true).truncate(true).write(true).mode(0o600).open(&new)?;
    file.write_all(bytes)?;
    drop(file);
    fs::rename(new, path)
}

/// Escapes all bytes except letters and digits as `%xx`, so that every name has its own file in the directory.
fn file_name(user: &str) -> String {
    let plain = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
    let mut name = String::new();
    for byte in user.bytes() {
        if plain(&byte) {
            name.push(char::from(byte));
        } else {
            name.push_str(&format!("%{byte:02x}"));
        }
    }
    name
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    fn saved(cluster: &str, complete: u64) -> Saved {
        Saved { user: "ana".to_owned(), cluster: cluster.to_owned(), complete, ..Saved::default() }
    }

    fn dir() -> (tempfile::TempDir, StateDir) {
        let temp = tempfile::tempdir().expect("a directory");
        let root = temp.path().join("state");
        (temp, StateDir { root })
    }

    #[test]
    fn the_state_is_private_and_survives_a_restart() {
        let (_temp, dir) = dir();
        let (mut state, file) = dir.open("ana").expect("it opens");
        assert_eq!(state, UserState::default());
        state.note(saved("here", 7));
        file.write(&state).expect("it is written");
        drop(file);
        let (read, file) = dir.open("ana").expect("it opens");
        assert_eq!(read, state);
        let mode = fs::metadata(&file.path).expect("it is there").permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
    }

    #[test]
    fn a_second_client_of_the_same_user_saves_no_state() {
        let (_temp, dir) = dir();
        let (_, first) = dir.open("ana").expect("it opens");
        let (mut state, second) = dir.open("ana").expect("it opens");
        assert!(second.is_shared() && !first.is_shared());
        state.note(saved("here", 7));
        second.write(&state).expect("nothing is written");
        assert!(!second.path.exists());
    }

    #[test]
    fn a_corrupt_file_is_renamed() {
        let (_temp, dir) = dir();
        let (_, file) = dir.open("ana").expect("it opens");
        fs::write(&file.path, b"{\"saved\": [").expect("it is written");
        let (state, _) = dir.open("ana").expect("it opens");
        assert_eq!(state, UserState::default());
        assert!(file.path.with_extension("bad").exists());
    }

    #[test]
    fn one_position_is_saved_per_cluster() {
        let mut state = UserState::default();
        state.note(saved("here", 1));
        state.note(saved("there", 2));
        state.note(saved("here", 3));
        assert_eq!(state.saved, [saved("here", 3), saved("there", 2)]);
    }

    #[test]
    fn after_a_logout_there_is_no_current_user() {
        let (_temp, dir) = dir();
        dir.create().expect("it is created");
        dir.set_current(Some("ana")).expect("it is written");
        assert_eq!(dir.current().as_deref(), Some("ana"));
        dir.set_current(None).expect("it is removed");
        dir.set_current(None).expect("once more");
        assert_eq!(dir.current(), None);
    }

    #[test]
    fn user_names_cannot_escape_the_directory() {
        assert_eq!(file_name("../ana maria"), "%2e%2e%2fana%20maria");
    }

    #[test]
    fn the_directory_defaults_to_the_desktop_standard() {
        let from = |variables: &[(&str, &str)]| {
            let variables = variables.to_vec();
            let dir = StateDir::new(None, move |name| {
                variables.iter().find(|(known, _)| *known == name).map(|(_, value)| PathBuf::from(value))
            });
            dir.map(|dir| dir.root)
        };
        assert_eq!(from(&[("XDG_STATE_HOME", "/x"), ("HOME", "/h")]), Some("/x/papo".into()));
        assert_eq!(
            from(&[("XDG_STATE_HOME", "relative"), ("HOME", "/h")]),
            Some("/h/.local/state/papo".into())
        );
        assert_eq!(from(&[]), None);
        let given = StateDir::new(Some("here".into()), |_| None).map(|dir| dir.root);
        assert_eq!(given, Some("here".into()));
    }

    mod fuzz {
        //! Files on a user's machine may be corrupt, and users may type anything.

        use papo_fuzz::{corrupted, corruptions};
        use proptest::prelude::*;

        use super::*;

        proptest! {
            #![proptest_config(papo_fuzz::cases(128))]

            /// Any file is either read, or renamed with its content intact.
            #[test]
            fn every_state_file_is_read_or_renamed(bytes: Vec<u8>, whole in any::<bool>(), corruptions in corruptions()) {
                let (_temp, dir) = dir();
                let (mut state, file) = dir.open("ana").expect("it opens");
                state.note(saved("here", 7));
                file.write(&state).expect("it is written");
                let written = fs::read(&file.path).expect("it is there");
                let path = file.path.clone();
                drop(file);
                let content = if whole { bytes } else { corrupted(&written, &written, &corruptions) };
                fs::write(&path, &content).expect("it is written");
                let (read, _file) = dir.open("ana").expect("it opens");
                if read == UserState::default() && path.with_extension("bad").exists() {
                    prop_assert_eq!(fs::read(path.with_extension("bad")).expect("it is there"), content);
                } else {
                    let again = serde_json::to_vec(&read).expect("it is plain data");
                    prop_assert_eq!(serde_json::from_slice::<UserState>(&again).expect("it was just written"), read);
                }
            }

            #[test]
            fn different_users_have_different_files(one in any::<String>(), other in any::<String>()) {
                prop_assert_eq!(file_name(&one) == file_name(&other), one == other);
                prop_assert!(!file_name(&one).contains(['/', '.', '\0']));
            }

            #[test]
            fn no_input_line_causes_a_panic(line in any::<String>(), word in "/?[a-zç-]{0,12}", talking in any::<bool>()) {
                for line in [line.clone(), format!("{word} {line}"), format!("{word} \"{line}"), format!("/reply ^{line}"), format!("/group {line}"), format!("/upload {line}")] {
                    let _ = crate::command::parse(&line, talking, &crate::command::TALK);
                    let _ = crate::complete::complete(&line, &crate::known::KnownNames::default(), talking);
                }
            }
        }
    }
}
