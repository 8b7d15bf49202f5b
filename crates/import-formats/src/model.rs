//! What an export holds, whichever chat has made it.
//!
//! Each `key` is the same in all exports of one team, and no other thing of its kind has it. Imports remember hashes of the keys,
//! so a change in how one is made would import things twice.

use std::fmt;

use papo_protocol::Profile;
use papo_protocol::clock::WallTime;

/// A position in [`Contents::people`].
pub type PersonId = usize;
/// A position in [`Contents::conversations`].
pub type ConversationId = usize;

/// The chat that has made an export.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::Display)]
pub enum Format {
    /// Slack, or a tool that writes its format.
    Slack,
    /// Mattermost's bulk export.
    Mattermost,
}

/// Everything but the messages, which may not fit in memory.
#[derive(Debug)]
pub struct Contents {
    /// Where it is from.
    pub format: Format,
    /// Tells teams with equal keys apart; empty if the export does not say.
    pub team: String,
    /// Everybody whom it lists, then those whom it only refers to.
    pub people: Vec<Person>,
    /// Channels and private conversations.
    pub conversations: Vec<Conversation>,
    /// The teams that have channels. An ordinary workspace of Slack has none.
    pub teams: Vec<Team>,
    /// Custom emoji.
    pub emoji: Vec<CustomEmoji>,
    /// Whether the export lists those. Slack's own does not.
    pub lists_emoji: bool,
    /// Slack's user groups, if somebody has added their list. Its own export has none.
    pub user_groups: Option<Vec<UserGroup>>,
    /// The number of messages, with replies.
    pub messages: u64,
    /// The time of the newest one.
    pub newest: Option<WallTime>,
}

/// A team of Mattermost, or a workspace of Slack's Enterprise Grid.
#[derive(Clone, Debug)]
pub struct Team {
    /// Its name in Mattermost's addresses, or that of its folder.
    pub name: String,
    /// The channels that were public within it.
    pub channels: Vec<ConversationId>,
    /// The first of the active people who were only in other teams. If there are any, its channels are private, unless it is chosen.
    pub outsiders: Vec<PersonId>,
    /// Whether there are further ones.
    pub has_more_outsiders: bool,
    /// Whether it is one of [`Options::public_teams`](crate::Options::public_teams).
    pub is_chosen: bool,
}

/// People who were mentioned by one handle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UserGroup {
    /// Slack's id.
    pub key: String,
    /// The word after the `@`, which may be invalid or taken in Papo.
    pub handle: String,
    /// Its name and its description, as one line of plain text.
    pub subject: Option<String>,
    /// The keys of its people.
    pub members: Vec<String>,
}

/// A person or a bot.
#[derive(Clone, Debug, Default)]
pub struct Person {
    /// Slack's id, or Mattermost's user name.
    pub key: String,
    /// The name after an `@`, which may be invalid or taken in Papo.
    pub name: String,
    /// The name that others saw.
    pub display_name: Option<String>,
    /// The e-mail address.
    pub email: Option<String>,
    /// The title, the department and the telephone number, in the form that Papo takes.
    pub profile: Profile,
    /// The name of their time zone, which Papo may not know.
    pub time_zone: Option<String>,
    /// What they could do.
    pub role: Role,
    /// Whether the export has a record of them. Otherwise it only refers to them.
    pub is_listed: bool,
    /// Whether the account was turned off.
    pub is_deactivated: bool,
    /// Whether they were in no [`Team`], and so could read no public channel.
    pub is_teamless: bool,
    /// A picture that they have chosen.
    pub picture: Option<File>,
}

/// What somebody was in the other chat.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Role {
    /// They could read all public channels.
    #[default]
    Member,
    /// A member who administered it.
    Admin,
    /// They could read only their own channels.
    Guest,
    /// A program.
    Bot,
    /// Somebody whom the export does not list, or who is of another organisation. Nobody may log in as them.
    Outsider,
}

/// A channel, or a private conversation.
#[derive(Clone, Debug, Default)]
pub struct Conversation {
    /// Slack's id, or Mattermost's team and name, or its members.
    pub key: String,
    /// It may be invalid or taken in Papo, and is empty for [`Audience::Direct`].
    pub name: String,
    /// Who could read it.
    pub audience: Audience,
    /// Each once.
    pub members: Vec<PersonId>,
    /// Who has made it, or administers it.
    pub owner: Option<PersonId>,
    /// When it was made.
    pub created: Option<WallTime>,
    /// The time of its newest message.
    pub newest: Option<WallTime>,
    /// Its topic and its purpose, as one line of plain text.
    pub subject: Option<String>,
    /// Whether it was read-only.
    pub is_archived: bool,
    /// Whether every newcomer joined it.
    pub is_default: bool,
    /// The number of its messages, with replies.
    pub messages: u64,
    /// The cause, if it has no messages.
    pub emptiness: Emptiness,
}

impl Conversation {
    /// Notes a cause for which it may end up empty. The gravest one counts.
    pub(crate) fn suspect(&mut self, cause: Emptiness) {
        self.emptiness = self.emptiness.max(cause);
    }
}

/// Why conversations have no messages, from the most harmless cause to the gravest.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, strum::Display)]
pub enum Emptiness {
    /// Mattermost's file has no line for them.
    #[default]
    #[strum(to_string = "the export has no posts for them")]
    NoPosts,
    /// Slack writes no files for days without messages.
    #[strum(
        to_string = "their folders are missing or empty: nobody wrote in the exported period, or files were lost"
    )]
    NoFolder,
    /// Their files are empty lists.
    #[strum(to_string = "their files list no messages")]
    NoRecords,
    /// Every record is of a kind that is left out.
    #[strum(to_string = "they have only notices, such as joins, or deleted messages")]
    OnlyNotices,
    /// They have no folder, while a folder has no conversation.
    #[strum(
        to_string = "no folder has their name or id, although the export has messages that belong nowhere"
    )]
    StrayFolder,
    /// They have no posts, while some posts have no conversation.
    #[strum(
        to_string = "the export has no posts for them, except perhaps in lines that are unreadable or name an unknown channel"
    )]
    StrayPosts,
    /// Their days may have been compressed or renamed.
    #[strum(to_string = "the names of their files do not end in .json")]
    OtherFiles,
    /// No record could be read.
    #[strum(to_string = "their records are cut short, too large, no valid JSON, or without a valid time")]
    Unreadable,
    /// The export does not say whose messages the folder has.
    #[strum(to_string = "the name of their folder fits several conversations")]
    SharedFolder,
}

impl Emptiness {
    /// Whether a sound export has such conversations too.
    pub fn is_harmless(self) -> bool {
        self <= Self::OnlyNotices
    }
}

/// Who could read a conversation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Audience {
    /// Everybody but guests.
    Public,
    /// Its members.
    #[default]
    Private,
    /// Its members, of whom there is at least one. It has no name.
    Direct,
}

/// A message or a reply.
#[derive(Clone, Debug)]
pub struct Message {
    /// Which one it is.
    pub id: MessageId,
    /// Where it was written.
    pub conversation: ConversationId,
    /// Who has written it.
    pub author: PersonId,
    /// Papo's Markdown without control characters, of any length. Only a message with files may have none.
    pub text: String,
    /// The people whom the export says it mentions, each once. Any other `@name` in the text is only a word.
    pub mentioned: Vec<PersonId>,
    /// The colour of its first attachment, as `#rrggbb`.
    pub color: Option<String>,
    /// The root of its thread, if it is a reply. That comes earlier, or is not in this export.
    pub root: Option<MessageId>,
    /// Whether the reply was shown in its conversation too.
    pub also_to_channel: bool,
    /// Whether it was pinned.
    pub is_pinned: bool,
    /// Whether it only stands in for a deleted message that has replies.
    pub is_deleted: bool,
    /// Each once: an emoji, or `:name:` for a custom one.
    pub reactions: Vec<(PersonId, String)>,
    /// Also those whose bytes are lost.
    pub files: Vec<File>,
}

/// Names a message within its conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageId {
    /// When it was written, in whole microseconds.
    pub time: WallTime,
    /// It never depends on the text, which may be edited there or erased here.
    pub key: String,
}

/// A picture with a name.
#[derive(Clone, Debug)]
pub struct CustomEmoji {
    /// Without colons.
    pub name: String,
    /// What it shows.
    pub picture: File,
}

/// A file that was sent, or a picture.
#[derive(Clone, Debug)]
pub struct File {
    /// Slack's id, or the path in the export.
    pub key: String,
    /// What people saw; empty if the export does not say.
    pub name: String,
    /// Its size in bytes, if that is known.
    pub size: Option<u64>,
    /// Where its bytes are.
    pub location: Location,
}

/// Where the bytes of a file are.
#[derive(Clone, Debug)]
pub enum Location {
    /// In the export, at this path.
    Packed(String),
    /// At the other chat.
    Linked(Link),
    /// Nowhere, for this reason, such as "deleted in Slack".
    Missing(&'static str),
}

/// An address that may hold a secret, and must be neither stored nor shown.
#[derive(Clone)]
pub struct Link(pub String);

impl fmt::Debug for Link {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Link(..)")
    }
}

/// What people and conversations are called in Papo, by their positions. Mentions in texts get these names.
#[derive(Clone, Debug, Default)]
pub struct Naming {
    /// Without `@`.
    pub people: Vec<String>,
    /// Without `#`.
    pub conversations: Vec<String>,
}
