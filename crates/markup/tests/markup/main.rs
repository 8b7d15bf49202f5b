//! Tests of Markdown, links, mentions and emoji.

mod emoji;
mod fuzz;
mod layout;
mod log_lines;
mod mentions;
mod tree;
mod write;

const USERS: [&str; 9] =
    ["ana", "Ana Maria", "ana.silva", "_bia_", "Zé", "田中", "Иван", "eva@example.org", "R2-D2"];

fn find(name: &str) -> Option<String> {
    USERS.into_iter().find(|user| user.to_lowercase() == name.to_lowercase()).map(str::to_owned)
}
