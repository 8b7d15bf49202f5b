use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{Index, NameKind, NameRef};
use crate::operation::Color;
use crate::query::{
    Audience, BadKey, CallSummary, Limit, LinkPreview, QueryFacts, QueryHandler, conversation_names,
    require_conversation,
};
use crate::search::Excerpt;
use crate::{Control, FileId, FileInfo, Layout, ReactionGroup, Rights};

/// Reads a page of messages as they are now: the newest ones, unless a key says otherwise.
///
/// To keep a page current, apply the events after the reply's `index`, or ask `lookup` for their messages.
///
/// The lists in `may` hold the names of services, and the words `post`, `reply` and `call`, so that a client can offer only what
/// will succeed. Whoever may `rename` may also request `announcements`. Ask again after the records `archive`, `unarchive`,
/// `transfer`, `invite`, `remove`, `announcements` and `make_public`, and after the signals `person` and `member_left`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Messages {
    /// The channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, if there is no channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<NameRef>,
    /// Only the replies to this message. Otherwise replies are left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<Index>,
    /// Only pinned messages, including replies.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub pinned: bool,
    /// The first messages after this index.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<Index>,
    /// The last messages before this index.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<Index>,
    /// The messages on both sides of this index.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub around: Option<Index>,
    /// The messages around the one with this link, in its conversation or thread. It replaces `channel`, `with`, `thread`,
    /// `pinned`, `after`, `before` and `around`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
    /// Whether the page ends where it has no room for more events, instead of leaving them out. It may then have no message.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub all_events: bool,
    /// The most messages to return.
    #[serde(default)]
    pub limit: Limit,
}

/// A page of messages.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MessagePage {
    /// The first name of the channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// Its present name, if it was renamed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The other person of a private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// Ascending by index. A deleted message is among them only while it has replies.
    pub messages: Vec<PresentMessage>,
    /// The first message of the thread, if the page is of one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub root: Option<PresentMessage>,
    /// What else happened in the stretch that the page covers.
    pub events: Vec<ChannelEvent>,
    /// Whether some of that is left out, because there are over 500 events. Ask with `all_events` to get it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub events_omitted: bool,
    /// Whether there are older messages, or with `all_events` older events. Ask for them `before` the first message, or the
    /// first event of a page without messages.
    pub older: bool,
    /// The same for newer ones, with `after` and the last message or event.
    pub newer: bool,
    /// `newer` if the page was read forwards, otherwise `older`.
    pub more: bool,
    /// The index of the message with the link that was asked for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub found: Option<Index>,
    /// Whether the asker follows the thread, if the page is of one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub following: bool,
    /// What the asker may do here.
    pub may: Rights,
}

impl MessagePage {
    /// The `before` of the page with what is older.
    pub fn first_index(&self) -> Option<Index> {
        self.messages.first().map(|message| message.index).or_else(|| Some(self.events.first()?.index))
    }

    /// The `after` of the page with what is newer.
    pub fn last_index(&self) -> Option<Index> {
        self.messages.last().map(|message| message.index).or_else(|| Some(self.events.last()?.index))
    }
}

/// A message as it is now.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PresentMessage {
    /// Its index.
    pub index: Index,
    /// Its author.
    pub user: String,
    /// Its text; `None` if it is deleted, or if the text is lost.
    pub message: Option<String>,
    /// When it was written.
    pub timestamp: String,
    /// Names it for ever, even after a restore. Its address is that of the web app, then `#/m/`, then this.
    pub link: String,
    /// The request id, by which its author recognises it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub request_id: Option<String>,
    /// When it was last edited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub edited: Option<String>,
    /// The root of its thread, if it is a reply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reply_to: Option<Index>,
    /// Whether it is a reply that its conversation shows too.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub also_to_channel: bool,
    /// The users whom it mentions.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mentions: Vec<String>,
    /// Whether it mentions all members.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub mentions_all: bool,
    /// Whether its author is a bot.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub bot: bool,
    /// Whether it is a reply of a hook that notifies nobody, and is never unread.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub quiet: bool,
    /// The colour of a bar beside it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub color: Option<Color>,
    /// Its files.
    #[serde(default)]
    pub files: Vec<FileInfo>,
    /// The users who reacted with each emoji, in the order in which they did.
    pub reactions: BTreeMap<String, Vec<String>>,
    /// The same as people see them: in the order given, with the skin tones of an emoji together.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reaction_groups: Vec<ReactionGroup>,
    /// The number of its replies.
    pub replies: u64,
    /// The latest of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_reply: Option<LastReply>,
    /// Whether it is pinned.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub pinned: bool,
    /// Who pinned it. This and `pinned_at` are unknown for a pin that was imported from another chat.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pinned_by: Option<String>,
    /// When it was pinned.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pinned_at: Option<String>,
    /// The preview of its link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub preview: Option<LinkPreview>,
    /// Its buttons and menus.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub controls: Vec<Control>,
    /// What a client that draws the controls shows instead of the message's text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub caption: Option<String>,
    /// The blocks that a client can draw instead of the text and the controls.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub layout: Option<Layout>,
    /// The first part of the long text that it continues.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub continues: Option<Index>,
    /// Up to three different authors of its last 1000 replies, the latest first. The events of bots and exports lack this key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub repliers: Option<Vec<String>>,
    /// Those of its files and their thumbnails that are known to be lost.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lost_files: Vec<FileId>,
    /// The ids of the handles that it has mentioned, and that were renamed or removed since.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub former_handles: Vec<Index>,
    /// In the reply to a search, the pieces of its text files that match.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub excerpts: Vec<Excerpt>,
    /// The title of its thread, in a private conversation with a bot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread_title: Option<String>,
    /// The call that it has started.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub call_state: Option<CallSummary>,
    /// Whether damaged disks have lost its text. The message is not deleted, and its author can edit it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub text_lost: bool,
}

impl PresentMessage {
    /// Its text, for a format that cannot mark a lost one in any other way. `None` if it is deleted.
    pub fn text_or_loss(&self) -> Option<&str> {
        self.message.as_deref().or(self.text_lost.then_some("(The text of this message is lost.)"))
    }

    /// The message without what other entries and the servidor have added to it: its preview, controls, repliers and the like.
    #[must_use]
    pub fn without_details(self) -> Self {
        Self {
            preview: None,
            controls: Vec::new(),
            caption: None,
            layout: None,
            continues: None,
            repliers: None,
            lost_files: Vec::new(),
            former_handles: Vec::new(),
            excerpts: Vec::new(),
            thread_title: None,
            call_state: None,
            ..self
        }
    }
}

/// The latest reply of a thread.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LastReply {
    /// Its index.
    pub index: Index,
    /// Its author.
    pub user: String,
    /// When it was written.
    pub timestamp: String,
}

/// Something that happened to a channel.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChannelEvent {
    /// Its index.
    pub index: Index,
    /// When it happened.
    pub timestamp: String,
    /// The name of the operation.
    pub service: String,
    /// Its author.
    pub by: String,
    /// The users and texts of the operation, by their keys. Erased texts are left out.
    #[serde(flatten)]
    pub details: BTreeMap<String, String>,
}

impl QueryHandler for Messages {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        conversation_names(&mut self.channel, &mut self.with)
    }

    fn check(&self) -> Result<(), BadKey> {
        if self.link.is_some() {
            Ok(())
        } else {
            require_conversation(self.channel.as_ref(), self.with.as_ref())
        }
    }
}
