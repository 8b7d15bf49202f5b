//! Lists: what is unread, the channels, who is online, and emoji.

use papo_client::query::{ChannelEntry, QueryReply, Unread, UnreadCounts};
use papo_markup::Emoji;

use super::clean;
use super::text::{Writer, list};
use crate::language::{Both, say};

/// The most emoji that a search shows.
const MOST_EMOJI: usize = 40;

impl Writer<'_> {
    pub(super) fn reply(&self, reply: &QueryReply) -> Option<String> {
        Some(match reply {
            QueryReply::Unread(counts) => self
                .unread(counts)
                .unwrap_or_else(|| self.remark(&say!("você já leu tudo", "you have read everything"))),
            QueryReply::Activity(page) => self.activity(page),
            QueryReply::MarkRead(_) => self.remark(&say!("marcado como lido", "marked as read")),
            QueryReply::Directory(directory) if directory.channels.is_empty() => self.no_channels(),
            QueryReply::Directory(directory) => {
                let (groups, channels): (Vec<_>, Vec<_>) =
                    directory.channels.iter().partition(|entry| entry.group);
                list(channels.into_iter().chain(groups).map(|entry| self.entry(entry)))
            }
            QueryReply::Invitations(open) => self.invitations(&open.invitations),
            QueryReply::Preferences(chosen) => self.preferences(chosen),
            QueryReply::RetentionPolicy(ages) => self.retention(ages),
            QueryReply::Presence(presence) => {
                let names: Vec<_> = presence.online.iter().map(|user| self.name(user)).collect();
                self.remark(&format!("online: {}", names.join(", ")))
            }
            _ => return None,
        })
    }

    /// Returns `None` if nothing is unread.
    pub(super) fn unread(&self, counts: &UnreadCounts) -> Option<String> {
        let mut lines = Vec::new();
        for counts in &counts.conversations {
            let name = match (&counts.channel, &counts.with) {
                (Some(channel), _) => self.channel(channel),
                (None, with) => format!("@{}", self.plain(with.as_deref().unwrap_or_default())),
            };
            if counts.unread > 0 {
                lines.push(format!("{name}: {}", self.count(counts.unread, counts.mentions)));
            }
            for thread in &counts.threads {
                let (root, count) = (self.quote(thread.thread), self.count(thread.unread, thread.mentions));
                lines.push(say!("{name}, tópico {root}: {count}", "{name}, thread {root}: {count}"));
            }
        }
        let head = say!(
            "não lidas (para ler: /historico NOME ou /topico ^ID; para pular: /lido NOME):",
            "unread (to read: /history NAME or /thread ^ID; to skip: /read NAME):"
        );
        (!lines.is_empty()).then(|| format!("{}\n{}", self.remark(&head), list(lines.into_iter())))
    }

    fn count(&self, unread: u64, mentions: u64) -> String {
        let unread = if unread < Unread::MAX_COUNT { unread.to_string() } else { format!("{unread}+") };
        let mentions = match mentions {
            0 => return unread,
            1 => say!("1 menção", "1 mention"),
            _ => say!("{mentions} menções", "{mentions} mentions"),
        };
        format!("{unread} ({})", self.text.paint.open(&mentions))
    }

    fn entry(&self, entry: &ChannelEntry) -> String {
        let name = match &entry.title {
            Some(title) => format!("#{}", clean::line(title)),
            None => self.channel(&entry.channel),
        };
        let joined = if entry.joined { " ✓" } else { "" };
        let subject = entry.subject.as_deref().and_then(|subject| subject.lines().next());
        let subject = subject.map(|subject| self.text.paint.dim(&format!(" — {}", clean::line(subject))));
        format!(
            "{name}{joined}{}{}",
            kind(entry.private, entry.group, entry.archived, entry.default)
                + announcements(entry.announcements),
            subject.unwrap_or_default()
        )
    }

    pub(super) fn emoji(&self, found: &[Emoji]) -> String {
        if found.is_empty() {
            return self.remark(&say!("nenhum emoji tem esse nome em inglês", "no emoji has that name"));
        }
        let lines = list(found.iter().take(MOST_EMOJI).map(|Emoji { emoji, name, shortcodes, .. }| {
            let shortcodes: String = shortcodes.iter().map(|code| format!(":{code}: ")).collect();
            format!("{emoji} {shortcodes}{}", self.text.paint.dim(name))
        }));
        match found.len().saturating_sub(MOST_EMOJI) {
            0 => lines,
            more => {
                let more = say!(
                    "e mais {more}; procure com mais palavras",
                    "and {more} more; search with more words"
                );
                format!("{lines}\n{}", self.remark(&more))
            }
        }
    }
}

/// What is special about a channel, to follow its name.
pub(super) fn kind(private: bool, group: bool, archived: bool, default: bool) -> String {
    let kinds = [
        (private && !group, Both(" (privado)", " (private)")),
        (group, Both(" (grupo)", " (group)")),
        (archived, Both(" (arquivado)", " (archived)")),
        (default, Both(" (padrão)", " (default)")),
    ];
    kinds.into_iter().filter(|(is, _)| *is).map(|(_, kind)| kind.said()).collect()
}

/// What follows the name of a channel in which only some may post.
pub(super) fn announcements(is_for_them: bool) -> &'static str {
    if is_for_them { Both(" (anúncios)", " (announcements)").said() } else { "" }
}
