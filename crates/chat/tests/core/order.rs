//! The structure of the rules: what a subject may touch, and who may compile them. These tests read the source.

#![allow(clippy::disallowed_methods, clippy::disallowed_types, reason = "only the rules must do without I/O")]

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The crate's documentation declares the order.
const LIB: &str = include_str!("../../src/lib.rs");

/// The modules in a table of that documentation, from top to bottom.
fn table(heading: &str) -> Vec<&'static str> {
    let (_, rest) = LIB.split_once(&format!("//! | {heading} |")).expect("the table exists");
    let rows = rest.lines().skip(2).map_while(|line| line.strip_prefix("//! | "));
    rows.flat_map(|row| row.split('|').next().unwrap_or_default().split('`').skip(1).step_by(2)).collect()
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}

/// The module behind each name that can follow `crate::`.
fn owners() -> BTreeMap<&'static str, &'static str> {
    let mut owners = BTreeMap::new();
    for item in LIB.split(';').map(|item| item.rsplit("\n\n").next().unwrap_or(item)) {
        if let Some((_, module)) = item.split_once("mod ") {
            owners.insert(module, module);
        } else if let Some((_, path)) = item.split_once(" use ") {
            let module = words(path).next().expect("a path");
            for name in words(path.rsplit("::").next().expect("a path")) {
                owners.entry(name).or_insert(module);
            }
        }
    }
    owners
}

/// The source files of a module, without comments and tests.
fn sources(module: &str) -> Vec<(PathBuf, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut waiting = vec![root.join(module), root.join(format!("{module}.rs"))];
    let mut found = Vec::new();
    while let Some(path) = waiting.pop() {
        if path.file_stem().is_some_and(|name| name == "tests") {
            continue;
        }
        if let Ok(folder) = fs::read_dir(&path) {
            waiting.extend(folder.map(|entry| entry.expect("it can be listed").path()));
        } else if let Ok(text) = fs::read_to_string(&path) {
            let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
            let lines = code.lines().map(str::trim).filter(|line| !line.starts_with("//"));
            found.push((path.strip_prefix(&root).expect("it is below").to_owned(), lines.collect()));
        }
    }
    assert!(!found.is_empty(), "there is no module {module}");
    found
}

/// What code names at the root of the crate or of the state: `a` in `crate::a::b`, `crate::{a::b, c}` and `chat.a.b()`.
fn named<'a>(code: &'a str, file: &Path) -> Vec<&'a str> {
    let depth = file.components().count() - usize::from(file.ends_with("mod.rs"));
    let mut names = Vec::new();
    for root in ["crate::", "chat.", "state.", &"super::".repeat(depth)] {
        for rest in code.split(root).skip(1) {
            let paths = rest.strip_prefix('{').and_then(|list| list.split(';').next());
            let paths = paths.map_or_else(|| vec![rest], |list| list.split(',').collect());
            names.extend(paths.into_iter().filter_map(|path| words(path).next()));
        }
    }
    names
}

#[test]
fn every_module_has_its_place_in_the_order() {
    let mut declared = [table("subject"), table("shared"), table("combining")].concat();
    declared.sort_unstable();
    let modules = owners().into_iter().filter(|(name, module)| name == module && *name != "tests");
    assert_eq!(declared, modules.map(|(name, _)| name).collect::<Vec<_>>());
}

#[test]
fn a_subject_calls_only_the_subjects_before_it() {
    let (subjects, owners) = (table("subject"), owners());
    let mut faults = Vec::new();
    for (position, subject) in subjects.iter().enumerate() {
        let later = [&subjects[position + 1..], &table("combining")].concat();
        for (file, code) in sources(subject) {
            let used = named(&code, &file).into_iter().filter_map(|name| owners.get(name));
            let against = used.filter(|module| later.contains(module));
            faults.extend(against.map(|module| format!("{} uses {module}", file.display())));
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn no_subject_adds_methods_to_the_whole_state() {
    for (file, code) in table("subject").into_iter().flat_map(sources) {
        assert!(!code.contains("impl ChatState") && !code.contains("impl Live "), "{}", file.display());
    }
}

#[test]
fn only_the_named_rules_compare_the_cluster_version() {
    for (file, code) in table("subject").into_iter().chain(table("shared")).flat_map(sources) {
        let mut uses = code.split("cluster_version()").skip(1);
        assert!(!uses.any(|rest| rest.trim_start().starts_with(['<', '>', '=', '!'])), "{}", file.display());
    }
}

#[test]
fn clients_and_carriers_do_not_compile_the_rules() {
    let mut tree = Command::new(env!("CARGO"));
    tree.args(["tree", "--offline", "--locked", "--edges", "normal,build", "--prefix", "none"]);
    for name in ["gateway", "client", "cliente", "broker", "proxy"] {
        tree.args(["--package", &format!("papo-{name}")]);
    }
    let output = tree.current_dir(env!("CARGO_MANIFEST_DIR")).output().expect("cargo runs");
    let packages = String::from_utf8_lossy(&output.stdout);
    assert!(packages.contains("papo-protocol "), "{}", String::from_utf8_lossy(&output.stderr));
    assert!(!packages.contains("papo-chat "));
}
