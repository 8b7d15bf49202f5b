//! Finds the place that an operator means. Its folder may be gone, or on another machine.

use std::path::{Component, Path, PathBuf};

/// Returns the position of the one name that fits. A closer match wins over a looser one.
pub(super) fn find(names: &[String], typed: &str) -> Result<usize, String> {
    let folder = resolved(typed);
    let rules: [&dyn Fn(&str) -> bool; 4] = [
        &|name| name == typed,
        &|name| Path::new(name) == Path::new(typed),
        &|name| Path::new(name).is_absolute() && resolved(name) == folder,
        // The name of a bucket goes on with its server.
        &|name| name.starts_with("s3://") && name.split(' ').next().map(Path::new) == Some(Path::new(typed)),
    ];
    for fits in rules {
        let found: Vec<_> = (0..names.len()).filter(|position| fits(&names[*position])).collect();
        match found[..] {
            [] => {}
            [position] => return Ok(position),
            _ => return Err(format!("{typed:?} fits several destinations; give one of {names:?} in full")),
        }
    }
    let known = if names.is_empty() { "none".to_owned() } else { names.join(", ") };
    Err(format!("the chat has no destination {typed:?}, so nothing has changed; it has {known}"))
}

/// The absolute path, with its links followed as far as it exists.
fn resolved(path: &str) -> PathBuf {
    let mut resolved = PathBuf::new();
    for part in std::path::absolute(path).unwrap_or_default().components() {
        if part == Component::ParentDir {
            resolved.pop();
        } else {
            resolved.push(part);
        }
        resolved = resolved.canonicalize().unwrap_or(resolved);
    }
    resolved
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_place_is_found_as_people_type_it() {
        let here = std::env::current_dir().expect("a folder").join("gone").display().to_string();
        let names = [&here, "/mnt/my disk", "s3://a/b at one", "s3://c at one", "s3://c at two", "nas"];
        let names = names.map(str::to_owned);
        for (typed, position) in [
            ("gone", Some(0)),
            ("./other/../gone/", Some(0)),
            ("/mnt//my disk/", Some(1)),
            ("s3://a/b/", Some(2)),
            ("s3://c at two", Some(4)),
            ("nas/", Some(5)),
            ("s3://c", None),
            ("s3://a", None),
            ("/mnt/my", None),
            ("", None),
        ] {
            assert_eq!(find(&names, typed).ok(), position, "{typed}");
        }
    }
}
