//! Links that apps build in the form of Slack's permalinks, from the ids of this chat.

use papo_protocol::LastingId;

/// What `/archives/ID` or `/archives/ID/pTS` leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ArchiveLink<'a> {
    /// The id of a conversation, with its letter.
    pub conversation: &'a str,
    /// The time of a message there, in microseconds.
    pub micros: Option<u64>,
}

impl<'a> ArchiveLink<'a> {
    /// Reads a path. Slack's own ids are shorter than those of Papo, and give `None`.
    pub fn of_path(path: &'a str) -> Option<Self> {
        let rest = path.strip_prefix("/archives/")?.trim_end_matches('/');
        let (conversation, micros) = match rest.split_once("/p") {
            Some((conversation, ts)) => (conversation, Some(ts.replacen('.', "", 1).parse().ok()?)),
            None => (rest, None),
        };
        let id =
            conversation.strip_prefix(['C', 'D']).filter(|id| id.starts_with(|c: char| c.is_ascii_digit()));
        LastingId::parse(id?).map(|_| Self { conversation, micros })
    }

    /// Reads an address at Slack. Its query adds nothing, because a reply knows its thread.
    pub fn of_address(address: &'a str) -> Option<Self> {
        let rest = address.strip_prefix("https://").or_else(|| address.strip_prefix("http://"))?;
        let (host, path) = rest.split_at(rest.find('/')?);
        let host = host.to_ascii_lowercase();
        Self::of_path(path.split('?').next()?).filter(|_| host == "slack.com" || host.ends_with(".slack.com"))
    }

    /// What follows the address of the web app, which finds the message with the rights of its reader.
    pub fn route(&self) -> String {
        let message = self.micros.map(|micros| format!("/p{micros}")).unwrap_or_default();
        format!("#/m/{}{message}", self.conversation)
    }

    /// Replaces the addresses of such links in a text.
    pub fn replace_all(
        text: &str,
        mut replace: impl FnMut(&str, ArchiveLink<'_>) -> Option<String>,
    ) -> String {
        let mut replaced = String::new();
        let mut rest = text;
        while let Some(start) = rest.find("http") {
            let is_end = |c: char| !c.is_ascii_alphanumeric() && !":/?=&;%._-".contains(c);
            let word = rest[start..].split(is_end).next().unwrap_or_default();
            let address = word.trim_end_matches(['.', ';', ':', '?', '_']);
            let new = ArchiveLink::of_address(address).and_then(|link| replace(address, link));
            replaced.extend([&rest[..start], new.as_deref().unwrap_or(address)]);
            rest = &rest[start + address.len()..];
        }
        replaced + rest
    }
}
