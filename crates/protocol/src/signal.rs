use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::CallInfo;
use crate::{Control, InteractionKind, InteractionState, Prompt};

/// Something that is published but not logged. It may be lost, or arrive twice.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "service", rename_all = "snake_case")]
pub enum Signal {
    /// The receiver has read something, perhaps on another device.
    Read {
        /// The channel, if it is in one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        channel: Option<String>,
        /// The other person of a private conversation.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        with: Option<String>,
        /// The root of the thread, if only that was read.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        thread: Option<Index>,
        /// The last index that was read.
        upto: Index,
    },
    /// Somebody is typing.
    Typing {
        /// Who.
        user: String,
        /// The channel; `None` in a private conversation with the receiver.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        channel: Option<String>,
        /// The root of the thread, if it is a reply.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        thread: Option<Index>,
    },
    /// Somebody has joined a channel without an invitation.
    MemberJoined {
        /// The channel.
        channel: String,
        /// Who.
        user: String,
        /// The index of the event in `messages`. A key `index` would be taken for a tip.
        at: Index,
    },
    /// Somebody has left a channel.
    MemberLeft {
        /// The channel.
        channel: String,
        /// Who.
        user: String,
        /// Who has removed them. Only their own devices get such a signal.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        by: Option<String>,
    },
    /// The display name, the role or the access of somebody has changed.
    Person {
        /// Who.
        user: String,
    },
    /// The receiver has changed what they are notified of, perhaps on another device.
    PreferencesChanged,
    /// What is unread, followed or saved has changed for the receiver, other than by a marker or by what the record of a message says.
    MarksChanged,
    /// Retention is erasing the messages of a conversation that were written before a time.
    Expired {
        /// The channel, if it is in one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        channel: Option<String>,
        /// The other person of a private conversation.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        with: Option<String>,
        /// The time, in the form of a message's `timestamp`.
        before: String,
    },
    /// A custom emoji was added or removed. Only users who have sent `presence` get it.
    EmojiChanged {
        /// The picture of the one that was removed.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        removed: Option<String>,
    },
    /// The team has another name, picture or rule for registration, retention or copies on devices, or other handles, `apps` or public
    /// channels. Only users who have sent `presence` get it.
    TeamChanged,
    /// A bot has answered a command or a press of the receiver, or has let it expire. A bot gets this while one waits for it.
    Interaction {
        /// The index of the command or the press.
        interaction: Index,
        /// What has become of it.
        state: InteractionState,
        /// The bot.
        bot: String,
        /// The name of the command, if it is one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        command: Option<String>,
        /// Its kind, if it is an `interact`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        kind: Option<InteractionKind>,
        /// The channel, if it was in one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        channel: Option<String>,
        /// The other person of a private conversation.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        with: Option<String>,
        /// The root of the thread, if it was in one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        thread: Option<Index>,
    },
    /// A bot shows a message to the receiver alone. It replaces an earlier one with the same `user` and `id`.
    Ephemeral {
        /// Tells it from the bot's other ephemeral messages.
        id: u64,
        /// The bot.
        user: String,
        /// The channel, if it is in one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        channel: Option<String>,
        /// The other person of a private conversation.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        with: Option<String>,
        /// The root of the thread, if it is in one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        thread: Option<Index>,
        /// Its text. Without text and controls, the earlier message is only removed.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        message: Option<String>,
        /// Its buttons and menus.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        controls: Vec<Control>,
        /// The blocks to draw instead of the text and the controls. They are a JSON text, because clients limit nesting.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        layout: Option<String>,
        /// The `id` of the first part, if this is a later part of a long message.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        continues: Option<u64>,
        /// What `press` and `interact` need instead of a `target`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        proof: Option<String>,
    },
    /// A scheduled message of the receiver was added, changed, withdrawn, sent or returned.
    ScheduledChanged,
    /// A modal or a Home tab of the receiver was shown, changed or closed. `views` has it as it is now.
    View {
        /// The bot.
        bot: String,
        /// The view, unless it could not be opened.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        view: Option<Index>,
        /// The interaction that has asked for the modal.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        trigger: Option<Index>,
        /// Why the bot's view cannot be shown: `view_too_large`, `invalid_view`, or the name of what Papo lacks.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        problem: Option<String>,
    },
    /// The receiver, a bot, has an event about people, channels or emoji in `bot_events`.
    BotEvent {
        /// The index of that event.
        at: Index,
    },
    /// A bot is at work in a thread. Clients show that for two minutes, or until it writes there.
    AssistantStatus {
        /// The bot.
        user: String,
        /// The channel; `None` in a private conversation with the receiver.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        channel: Option<String>,
        /// The root of the thread.
        thread: Index,
        /// What follows the bot's name. An empty text removes the status.
        text: String,
    },
    /// A bot suggests questions in its private conversation with the receiver. They replace its earlier ones there.
    AssistantPrompts {
        /// The bot.
        user: String,
        /// The root of the thread, if they are for one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        thread: Option<Index>,
        /// Their heading.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        title: Option<String>,
        /// The questions.
        prompts: Vec<Prompt>,
    },
    /// A call has started, or has other people. It is repeated every ten seconds while the call runs.
    CallChanged(CallInfo),
    /// A call has ended.
    CallEnded {
        /// The index of its message.
        call: Index,
        /// The channel, if it was in one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        channel: Option<String>,
        /// The other person of a private conversation.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        with: Option<String>,
        /// How long it took.
        seconds: u32,
        /// The people for whom it rang, and who never joined.
        missed: Vec<String>,
    },
    /// Somebody wants the receiver to be notified of a message, whatever the hour is.
    NotifiedAnyway {
        /// The author of the message.
        user: String,
        /// Its index.
        target: Index,
        /// The channel; `None` in a private conversation with the receiver.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        channel: Option<String>,
        /// The index of the `notify_anyway`, which its push has too.
        at: Index,
    },
}

impl Signal {
    /// The values of `service` that signals have.
    pub const WIRE_NAMES: [&str; 20] = [
        "read",
        "typing",
        "member_joined",
        "member_left",
        "person",
        "preferences_changed",
        "expired",
        "marks_changed",
        "emoji_changed",
        "team_changed",
        "interaction",
        "ephemeral",
        "scheduled_changed",
        "view",
        "bot_event",
        "assistant_status",
        "assistant_prompts",
        "call_changed",
        "call_ended",
        "notified_anyway",
    ];
}
