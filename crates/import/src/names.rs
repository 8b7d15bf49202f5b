//! Maps the names of another system to names that are valid and unique here.
//!
//! The other system may have names that are invalid here, or two names that are the same here (`Ana` and `ana`). Each
//! gets its own name, as similar as possible; the first to use a name keeps it. Importing the same files again gives
//! the same names.

use std::collections::{HashMap, HashSet};

use papo_protocol::log::{Name, NameKind};
use papo_protocol::wire::limits::NAME_BYTES;
use papo_protocol::wire::names::{self, NameError};

/// The name of a user whose own name has no valid characters.
const NAMELESS: &str = "sem nome";

/// The names assigned so far.
#[derive(Debug, Default)]
pub(crate) struct Names {
    given: HashMap<(NameKind, String), Name>,
    taken: HashSet<(NameKind, String)>,
    /// No number is added to make one of these.
    wanted: HashSet<(NameKind, String)>,
    changed: Vec<String>,
}

impl Names {
    /// Avoids the names with these keys.
    pub(crate) fn beside<'a>(kind: NameKind, keys: impl Iterator<Item = &'a String>) -> Self {
        Self { taken: keys.map(|key| (kind, key.clone())).collect(), ..Self::default() }
    }

    /// Keeps a second `ana` from taking the name of the `ana-2` who is still to come.
    pub(crate) fn keep_for_later<'a>(&mut self, kind: NameKind, wanted: impl Iterator<Item = &'a String>) {
        self.wanted.extend(wanted.map(|name| (kind, names::key(name))));
    }

    /// Returns another name at each call, for a system in which several may have the same.
    pub(crate) fn take(&mut self, kind: NameKind, old: &str) -> Name {
        // Names that begin like that of deleted accounts would pass for one.
        let name = self.free(kind, old.trim_start_matches(Name::DELETED_USER));
        self.taken.insert((kind, name.key.clone()));
        name
    }

    /// Returns the new name for `old`.
    pub(crate) fn give(&mut self, kind: NameKind, old: &str) -> Name {
        let old = names::refer(old).map_or_else(|_| old.to_owned(), |name| name.display);
        if let Some(name) = self.given.get(&(kind, old.clone())) {
            return name.clone();
        }
        let name = self.free(kind, &old);
        self.taken.insert((kind, name.key.clone()));
        if name.display != old {
            let kind = match kind {
                NameKind::User => "user",
                NameKind::Channel => "channel",
            };
            self.changed.push(format!("the {kind} {old:?} is named {:?} here", name.display));
        }
        self.given.insert((kind, old), name.clone());
        name
    }

    /// One sentence for each name that changed.
    pub(crate) fn changed(&self) -> &[String] {
        &self.changed
    }

    fn free(&self, kind: NameKind, old: &str) -> Name {
        // The only reserved name that is kept, since no one can log in under it.
        if let (NameKind::User, Name::DELETED_USER, Ok(name)) = (kind, old, names::refer(old)) {
            return name;
        }
        let mut base = match names::parse(kind, old) {
            Ok(_) | Err(NameError::Reserved) => old.to_owned(),
            Err(_) => mended(kind, old),
        };
        let (mut suffix, mut number) = (String::new(), 1);
        loop {
            let is_free = |key| !self.taken.contains(&key) && (number == 1 || !self.wanted.contains(&key));
            match names::parse(kind, &format!("{base}{suffix}")) {
                Ok(name) if is_free((kind, name.key.clone())) => return name,
                Err(NameError::TooLong) => {
                    base.pop();
                    base.truncate(base.trim_end().len());
                }
                _ => {
                    number += 1;
                    suffix = format!("-{number}");
                }
            }
        }
    }
}

/// Removes or replaces the characters that are not allowed in names.
fn mended(kind: NameKind, old: &str) -> String {
    let fitting = |c| match names::parse(kind, &format!("a{c}a")) {
        Ok(_) => Some(c),
        Err(NameError::Colon) => Some('-'),
        Err(NameError::Invisible) => None,
        Err(_) => Some(' '),
    };
    let text: String = old.chars().take(NAME_BYTES).filter_map(fitting).collect();
    let words = text.split_whitespace().collect::<Vec<_>>().join(" ");
    if names::key(&words).is_empty() { NAMELESS.to_owned() } else { words }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn given(kind: NameKind, old: &[&str]) -> Vec<String> {
        let mut names = Names::default();
        old.iter().map(|old| names.give(kind, old).display).collect()
    }

    #[test]
    fn valid_names_are_unchanged() {
        let mut names = Names::default();
        for name in ["ana", "João", "ti", "a b", "servers"] {
            assert_eq!(names.give(NameKind::User, name).display, name);
        }
        assert_eq!(names.give(NameKind::User, "Joa\u{303}o").display, "João");
        assert_eq!(names.give(NameKind::Channel, "ana").display, "ana", "channels are named apart");
        assert!(names.changed().is_empty(), "{:?}", names.changed());
    }

    #[test]
    fn the_second_user_of_a_name_is_renamed_consistently() {
        assert_eq!(
            given(NameKind::User, &["Ana", "ana", "ANA", "Ana", "ana"]),
            ["Ana", "ana-2", "ANA-3", "Ana", "ana-2"]
        );
        assert_eq!(
            given(NameKind::User, &["rui ", "rui", "ana-2", "Ana", "ana"]),
            ["rui", "rui-2", "ana-2", "Ana", "ana-3"]
        );
    }

    #[test]
    fn an_invalid_name_is_corrected() {
        let old = ["servers", "18:00", " dev\u{a0}\t ops ", "a\u{0}b\u{202e}c", "", " ", "\u{3164}"];
        let new = ["servers-2", "18-00", "dev ops", "a bc", "sem nome", "sem nome-2", "sem nome-3"];
        assert_eq!(given(NameKind::Channel, &old), new);
        let long = "ç".repeat(100_000);
        let new = given(NameKind::User, &[&long, &long[..1000]]);
        assert_eq!(new, ["ç".repeat(64), "ç".repeat(62) + "-2"]);
    }

    #[test]
    fn changed_names_are_reported() {
        let mut names = Names::default();
        names.give(NameKind::User, "Ana");
        names.give(NameKind::User, "ana");
        assert_eq!(names.changed(), ["the user \"ana\" is named \"ana-2\" here"]);
    }
}
