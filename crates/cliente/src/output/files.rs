//! Files of messages, and transfers.

use std::path::Path;

use papo_protocol::FileInfo;

use super::clean;
use super::records::Message;
use super::text::Writer;
use crate::language::{Both, say};
use crate::transfer::Progress;

/// The prefix of the line of a file. No line of a text has it.
const ATTACHED: &str = "      📎 ";
/// The most characters of a name behind the line that is being typed.
const STATUS_NAME: usize = 16;

impl Writer<'_> {
    /// What follows the text of a message: how people get its files, and a line for each.
    pub(super) fn files(&self, message: &Message<'_>) -> String {
        let count = match message.files.len() {
            0 => return String::new(),
            1 => say!("1 arquivo", "1 file"),
            count => say!("{count} arquivos", "{count} files"),
        };
        let note = match message.label.as_ref().filter(|_| self.text.terminal) {
            Some(label) => say!("({count}: /baixar {label})", "({count}: /download {label})"),
            None => format!("({count})"),
        };
        let gap = if message.text == Some("") { "" } else { " " };
        let lines = message.files.iter().map(|file| {
            let link = clean::line(file.url.as_deref().unwrap_or_default());
            let details = self.text.paint.dim(format!("({}) {link}", size(file.size)).trim_end());
            format!("\n{ATTACHED}{} {details}", self.file_name(&file.name))
        });
        format!("{gap}{}{}", self.text.paint.dim(&note), lines.collect::<String>())
    }

    pub(super) fn transfer_started(&self, number: u32, progress: &Progress) -> String {
        let verb =
            if progress.is_upload { Both("enviando", "sending") } else { Both("baixando", "downloading") };
        let what = format!("{} {} ({})", verb.said(), clean::line(&progress.name), size(progress.size));
        self.remark(&say!(
            "{what}; para interromper: /cancelar {number}",
            "{what}; to stop it: /cancel {number}"
        ))
    }

    pub(super) fn saved(&self, file: &FileInfo, path: &Path) -> String {
        let (path, size) = (clean::line(&path.to_string_lossy()), size(file.size));
        format!("{} {}", self.text.paint.good("✓"), say!("salvo: {path} ({size})", "saved: {path} ({size})"))
    }
}

/// How far a transfer is, and how many `others` run.
pub(crate) fn progress_status(progress: &Progress, others: usize) -> String {
    let name = clean::line(&progress.name);
    let short: String = name.chars().take(STATUS_NAME).collect();
    let cut = if short.len() < name.len() { "…" } else { "" };
    let percent = u128::from(progress.bytes) * 100 / u128::from(progress.size.max(1));
    let others = if others == 0 { String::new() } else { format!(" +{others}") };
    format!("{} {short}{cut} {percent}%{others}", if progress.is_upload { "↑" } else { "↓" })
}

/// A number of bytes, in the largest unit that it fills.
pub(crate) fn size(bytes: u64) -> String {
    let power = bytes.max(1).ilog(1024).min(4);
    let number = format!("{:.1}", bytes as f64 / 1024_f64.powi(power as i32));
    let number = number.trim_end_matches(".0").replace('.', Both(",", ".").said());
    format!("{number} {}", ["B", "KiB", "MiB", "GiB", "TiB"][power as usize])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_short() {
        assert_eq!(
            [0, 1000, 1536, 100 << 20, 10 << 30].map(size),
            ["0 B", "1000 B", "1,5 KiB", "100 MiB", "10 GiB"]
        );
    }
}
