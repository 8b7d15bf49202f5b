//! The state files of release 3e71388. They were named after the spelling of a name (`Ana.json`), not after its key (`ana.json`).

use std::fs::{self, File};
use std::io;
use std::path::Path;

use papo_protocol::wire::names;
use percent_encoding::percent_decode_str;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::replace;

#[derive(Default, Serialize, Deserialize)]
struct State {
    #[serde(default)]
    saved: Vec<Value>,
    #[serde(flatten)]
    rest: Map<String, Value>,
}

/// Adds the sessions in the old files of `user` to the file at `path`. The old files stay, for the old client.
pub(super) fn adopt(path: &Path, user: &str) -> io::Result<()> {
    let Some(dir) = path.parent() else { return Ok(()) };
    let key = names::key(user);
    for file in fs::read_dir(dir)? {
        let file = file?.path();
        // Without this mark, a session that the user has dropped would come back.
        let adopted = file.with_extension("adopted");
        if file == path || key_of(&file).as_ref() != Some(&key) || adopted.exists() {
            continue;
        }
        let (Some(mut old), Some(mut state)) = (read(&file)?, read(path)?) else { continue };
        if state.saved.is_empty() {
            state.rest.append(&mut old.rest);
        }
        old.saved.retain(|session| !state.saved.contains(session));
        state.saved.append(&mut old.saved);
        replace(path, &serde_json::to_vec(&state)?)?;
        File::open(path)?.sync_all()?;
        File::create(adopted)?;
    }
    Ok(())
}

fn key_of(file: &Path) -> Option<String> {
    let name = file.file_name()?.to_str()?.strip_suffix(".json")?;
    Some(names::key(&percent_decode_str(name).decode_utf8().ok()?))
}

/// Returns `None` for a damaged file, which is left as it is.
fn read(path: &Path) -> io::Result<Option<State>> {
    let bytes = match fs::read(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Some(State::default())),
        read => read?,
    };
    let state = serde_json::from_slice(&bytes);
    Ok(state
        .inspect_err(|error| tracing::warn!(%error, path = %path.display(), "unreadable state file"))
        .ok())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn an_old_state_file_is_adopted_once_and_replaces_no_newer_session() {
        let release = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../testing/releases/3e71388");
        let dir = tempfile::tempdir().unwrap();
        let (old, new) = (dir.path().join("Z%c3%a9.json"), dir.path().join("z%c3%a9.json"));
        fs::copy(release.join("terminal/users/Z%c3%a9.json"), &old).unwrap();
        let content = |path: &Path| serde_json::from_slice::<Value>(&fs::read(path).unwrap()).unwrap();
        let adopted = |user, state: &str| {
            fs::write(&new, state).unwrap();
            adopt(&new, user).unwrap();
            content(&new)
        };
        assert_eq!(adopted("Ze", "{}"), json!({}));
        assert_eq!(
            adopted("ZÉ", r#"{"saved": ["newer"]}"#),
            json!({"saved": ["newer", content(&old)["saved"][0]]})
        );
        assert_eq!(adopted("ZÉ", "{}"), json!({}));
    }
}
