//! What a takeout holds, whichever format it is written in, and how a format gets it.

use std::collections::BTreeMap;
use std::io::{self, Write};

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::{FileId, Profile};
use serde::{Deserialize, Serialize};

use crate::mentions::Mentions;
use crate::quotes::Quotes;
use crate::restrictions::Restrictions;

/// A folder or a zip, which takes one file at a time. What is written goes into the file that was begun last.
pub(crate) trait Output: Write {
    /// Ends the file before. The path is relative, has `/` between its parts, and is used once. With a `/` at its end, it is an empty folder.
    fn begin(&mut self, path: &str) -> io::Result<()> {
        self.begin_sized(path, 0)
    }

    /// Like [`Output::begin`], for a file that may have gigabytes. A zip must know that beforehand.
    fn begin_sized(&mut self, path: &str, size: u64) -> io::Result<()>;
}

/// Writes one format. The bytes of all files are in the output before its first call.
pub(crate) trait Writer {
    /// Begins each of [`Contents::conversations`] in turn, also an empty one.
    fn conversation(&mut self, out: &mut dyn Output, conversation: &Conversation) -> io::Result<()>;

    /// Takes the messages of that conversation by their times, except that each is followed by all its replies.
    fn message(&mut self, out: &mut dyn Output, message: Message) -> io::Result<()>;

    /// Comes after the last message.
    fn finish(&mut self, out: &mut dyn Output) -> io::Result<()>;
}

/// Everything but the messages, which may not fit in memory.
#[derive(Debug, Default)]
pub(crate) struct Contents {
    /// Digits and capitals, like all keys. They are the same in every takeout of a chat, also after a restore.
    pub(crate) team_key: String,
    pub(crate) team_name: Option<String>,
    /// When the takeout began.
    pub(crate) time: WallTime,
    pub(crate) limits: Limits,
    /// Everybody to whom a conversation or a message refers is among them.
    pub(crate) people: BTreeMap<Index, Person>,
    pub(crate) conversations: Vec<Conversation>,
    /// The paths of the custom emoji, by their names without colons.
    pub(crate) emoji: BTreeMap<String, String>,
    pub(crate) quotes: Quotes,
    pub(crate) restrictions: Restrictions,
}

impl Contents {
    /// The names of the other accounts of [`Limits::user`], if there are any.
    pub(crate) fn duplicates(&self) -> Option<String> {
        let duplicates = self.people.values().filter(|person| person.is_duplicate);
        let names: Vec<_> = duplicates.filter_map(|person| person.name.as_deref()).collect();
        (!names.is_empty()).then(|| names.join(", "))
    }

    /// The messages that are shown under this one, because it forwards them or links to them.
    pub(crate) fn quoted_by(&self, message: &Message) -> Vec<&Message> {
        self.quotes.under(message, &self.conversations)
    }
}

/// Which part of the history is written.
#[derive(Clone, Debug, Default)]
pub struct Limits {
    /// Only what this account and its duplicates wrote, and all of their direct conversations and groups.
    pub user: Option<String>,
    /// Only this channel.
    pub channel: Option<String>,
    /// The earliest time.
    pub since: Option<WallTime>,
    /// The latest time.
    pub until: Option<WallTime>,
    /// Whether private channels, groups and direct conversations are included.
    pub private: bool,
    /// Whether the bytes of files are left out.
    pub no_files: bool,
    /// Whether web pages have the e-mail addresses of others than `user`.
    pub addresses: bool,
}

/// A person, a bot or a hook.
#[derive(Clone, Debug, Default)]
pub(crate) struct Person {
    pub(crate) key: String,
    /// The name after an `@`; `None` if the account is deleted.
    pub(crate) name: Option<String>,
    pub(crate) display_name: Option<String>,
    pub(crate) email: Option<String>,
    pub(crate) profile: Profile,
    /// The path of their picture in the output.
    pub(crate) picture: Option<String>,
    pub(crate) is_admin: bool,
    pub(crate) is_guest: bool,
    pub(crate) is_bot: bool,
    pub(crate) is_deactivated: bool,
    /// Whether it is another account of [`Limits::user`].
    pub(crate) is_duplicate: bool,
}

impl Person {
    /// The name that the chat shows; `None` if the account is deleted.
    pub(crate) fn shown_name(&self) -> Option<&str> {
        self.display_name.as_deref().or(self.name.as_deref())
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Kind {
    #[default]
    Public,
    Private,
    Group,
    /// It has two members, or one for somebody's notes.
    Direct,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Conversation {
    pub(crate) key: String,
    pub(crate) kind: Kind,
    /// The present name of a channel; empty for a group or a direct conversation.
    pub(crate) name: String,
    /// The name with which a channel was made, if it was renamed.
    pub(crate) first_name: Option<String>,
    pub(crate) subject: Option<String>,
    pub(crate) owner: Option<Index>,
    pub(crate) members: Vec<Index>,
    pub(crate) created: WallTime,
    pub(crate) is_archived: bool,
    pub(crate) is_default: bool,
    /// How many of its messages and replies are written, without stand-ins.
    pub(crate) messages: u64,
}

/// Why the first message of a thread is missing, although replies are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Absence {
    /// It is deleted, or has expired.
    Deleted,
    OutsideLimits,
}

/// A message as it is now.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Message {
    /// Unique in the takeout.
    pub(crate) index: Index,
    /// Its position in [`Contents::conversations`].
    pub(crate) conversation: usize,
    /// What ends its address in the chat.
    pub(crate) link: String,
    /// Whole microseconds, and unique in its conversation.
    pub(crate) time: WallTime,
    /// If set, this only stands in for the first message of a thread. It has an index, a time and `replies`. Only a deleted one has an author.
    pub(crate) absence: Option<Absence>,
    pub(crate) author: Index,
    /// Markdown, as it was typed. A poll is a text with reactions.
    pub(crate) text: String,
    pub(crate) mentions: Mentions,
    pub(crate) edited: Option<WallTime>,
    /// As `#rrggbb`.
    pub(crate) color: Option<String>,
    pub(crate) is_pinned: bool,
    /// It is unknown for a pin from another chat.
    pub(crate) pinned_by: Option<Index>,
    pub(crate) is_reply: bool,
    pub(crate) also_to_channel: bool,
    /// How many replies follow it.
    pub(crate) replies: u64,
    /// Each emoji or `:custom:` with its people, in the order given. Skin tones are apart.
    pub(crate) reactions: Vec<(String, Vec<Index>)>,
    pub(crate) files: Vec<File>,
    pub(crate) preview: Option<Preview>,
    pub(crate) call: Option<Call>,
    /// The title that a bot has given its thread.
    pub(crate) thread_title: Option<String>,
}

/// What the page behind a message's link says of itself, as plain texts.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Preview {
    pub(crate) address: String,
    pub(crate) title: String,
    pub(crate) description: Option<String>,
}

/// The call that a message has started.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Call {
    /// `None` while it is going on.
    pub(crate) seconds: Option<u32>,
    /// The people for whom it rang, and who never joined.
    pub(crate) missed: Vec<Index>,
}

impl Call {
    /// How long it took, rounded as in the chat.
    pub(crate) fn duration(&self) -> Option<String> {
        let seconds = self.seconds?;
        Some(match seconds.saturating_add(30) / 60 {
            _ if seconds < 60 => format!("{seconds} s"),
            minutes @ ..60 => format!("{minutes} min"),
            minutes => format!("{} h {} min", minutes / 60, minutes % 60),
        })
    }
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct File {
    pub(crate) id: FileId,
    /// As it was sent, so it may have any character.
    pub(crate) name: String,
    pub(crate) size: u64,
    /// Only if its bytes show it to be a picture, a sound or a video.
    pub(crate) media_type: Option<String>,
    /// Whether its bytes begin like HTML or XML. This is known before its path is chosen.
    pub(crate) begins_with_tag: bool,
    /// Where its bytes are in the output; `None` if they are lost or left out.
    pub(crate) path: Option<String>,
}
