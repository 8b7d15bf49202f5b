//! Names for files and folders that Linux, macOS and Windows all accept.

/// File systems take 255 bytes, and callers may add a few.
const NAME_BYTES: usize = 200;
/// A long name keeps its end, which says what kind of file it is.
const END_BYTES: usize = 16;

/// One part of a path, which is as close to `name` as it can be.
pub(crate) fn safe_name(name: &str) -> String {
    let turns_text = |c: char| matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let name = name.replace(|c: char| c.is_control() || turns_text(c) || r#"/\:*?"<>|"#.contains(c), "_");
    let mut name = name.trim_start().trim_end_matches([' ', '.']).to_owned();
    if name.len() > NAME_BYTES {
        let start = name.floor_char_boundary(NAME_BYTES - END_BYTES);
        name.drain(start..name.ceil_char_boundary(name.len() - END_BYTES));
    }
    if name.starts_with('.') {
        name.replace_range(..1, "_");
    }
    if name.is_empty() || is_device(&name) {
        name.insert(0, '_');
    }
    name
}

/// Whether Windows keeps the name for a device.
fn is_device(name: &str) -> bool {
    let stem = name.split('.').next().unwrap_or_default().to_ascii_lowercase();
    let numbered = stem.strip_suffix(|c: char| c.is_ascii_digit());
    matches!(&*stem, "con" | "prn" | "aux" | "nul") || matches!(numbered, Some("com" | "lpt"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_stays_inside_its_folder() {
        let names = ["relatório 1.pdf", "../../x", "..", "C:\\a", "NUL.txt", "a.html. "];
        assert_eq!(names.map(safe_name), ["relatório 1.pdf", "_._.._x", "_", "C__a", "_NUL.txt", "a.html"]);
        let long = safe_name(&format!("{}.png", "語".repeat(100)));
        assert!(long.len() <= NAME_BYTES && long.ends_with("語.png"));
    }
}
