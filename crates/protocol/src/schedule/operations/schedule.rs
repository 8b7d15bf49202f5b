use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::clock::{WallTime, timestamp};
use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameRef, Text};
use crate::messages::operations::target;
use crate::operation::invalid::{normalize_time, require};
use crate::operation::{
    Color, ConversationRef, Extensions, Field, InvalidKey, OperationFacts, OperationHandler, Requester,
    SetControls,
};
use crate::{FileId, MAX_FILES, Refusal};

/// Sends a message later, if its author may still post then. Until then nobody else sees it. The reply's `index` names it.
///
/// `at` needs a zone, as in `2027-01-04T09:00:00-03:00`, and may have passed by at most 30 seconds. An account can have 1000
/// scheduled messages. A `target` that was sent meanwhile gets `no_such_message`, and a replaced message gets a new index.
///
/// The message appears once, as an ordinary `publish` or `message`. If the chat is down at its time, it appears when the chat is
/// back. Its mentions are decided then, and `uncalled` lists those that would notify nobody now. A message to its own author
/// mentions them, so it arrives unread.
///
/// A refused message stays in `scheduled`, with the reason in `refused`. That also happens after a restore, after `end_sessions`,
/// a new password or a logout everywhere, and when its channel is deleted. Revoking a token leaves it scheduled.
/// If its channel is deleted, its `dst` becomes the author's own name.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct ScheduleMessage(pub Box<ScheduleFields>);

/// The fields of [`ScheduleMessage`]. They are boxed, because every entry in memory is as large as the largest operation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct ScheduleFields {
    /// The channel.
    pub channel: Option<NameRef>,
    /// The recipient, if there is no channel.
    pub dst: Option<NameRef>,
    /// The text. With `files` it may be left out.
    pub message: Option<Text>,
    /// When it is to be sent, in RFC 3339.
    pub at: Option<String>,
    /// A message of the thread, if it is a reply.
    pub reply_to: Option<Index>,
    /// Whether a reply is shown in its conversation too.
    pub also_to_channel: bool,
    /// The ids of up to 20 files that the author has uploaded. They are kept as long as the message waits.
    pub files: Vec<FileId>,
    /// The scheduled message that this one replaces as a whole, in the same conversation.
    pub target: Option<Index>,
    /// Whether it is sent at once. Then it needs no `at`.
    pub now: bool,
    /// What a program sends with the text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub additions: Option<ScheduledAdditions>,
}

/// What goes with a scheduled message.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct ScheduledAdditions {
    /// The scheduled first part of the long text that it continues. Withdrawing that part withdraws this one too.
    pub continues: Option<Index>,
    /// The colour of a bar beside it.
    pub color: Option<Color>,
    /// The `controls` that follow the message of a bot. Their `target` is ignored.
    pub controls: Option<SetControls>,
}

impl ScheduleMessage {
    /// The request, which still needs `channel` or `dst`.
    pub fn new(message: Text, at: WallTime) -> Self {
        let at = Some(timestamp::format(at));
        Self(Box::new(ScheduleFields { message: Some(message), at, ..ScheduleFields::default() }))
    }

    /// The conversation to which it is to be sent.
    ///
    /// # Errors
    /// If it names none.
    pub fn destination(&self) -> Result<ConversationRef<'_>, Refusal> {
        target::conversation(self.0.channel.as_ref(), self.0.dst.as_ref()).ok_or(Refusal::NoSuchChannel)
    }

    /// What the message will have besides its text.
    pub fn extensions(&self) -> Extensions {
        Extensions {
            reply_to: self.0.reply_to,
            also_to_channel: self.0.also_to_channel,
            ..Extensions::default()
        }
    }
}

impl OperationHandler for ScheduleMessage {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let keys = &mut *self.0;
        let mut fields = target::fields(&mut keys.channel, &mut keys.dst);
        fields.extend(keys.message.as_mut().map(|text| Field::Text("message", text)));
        let controls = keys.additions.as_mut().and_then(|additions| additions.controls.as_mut());
        fields.extend(controls.into_iter().flat_map(SetControls::fields_mut));
        fields
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        let keys = &mut *self.0;
        require(
            keys.channel.is_some() != keys.dst.is_some(),
            "channel",
            "informado, ou então `dst`",
            "given, or else `dst`",
        )?;
        require(
            keys.files.len() <= MAX_FILES,
            "files",
            "uma lista de até 20 arquivos",
            "a list of up to 20 files",
        )?;
        if let Some(controls) = keys.additions.as_mut().and_then(|additions| additions.controls.as_mut()) {
            controls.channel = None;
            controls.dst = None;
            controls.caption.take_if(|caption| caption.is_empty());
            controls.check(is_restored)?;
        }
        let mut seen = BTreeSet::new();
        keys.files.retain(|file| seen.insert(*file));
        keys.also_to_channel &= keys.reply_to.is_some();
        // A backup has no text of a message that was sent or withdrawn.
        if !is_restored {
            keys.message.get_or_insert_with(|| "".into());
        }
        keys.at = if keys.now { None } else { Some(keys.at.take().unwrap_or_default()) };
        // Taking a local time for UTC would move it silently.
        keys.at.iter_mut().filter(|at| at.parse::<jiff::Timestamp>().is_err()).for_each(String::clear);
        normalize_time("at", &mut keys.at)
    }

    fn target_entry(&self) -> Option<Index> {
        self.0.reply_to
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        let keys = &mut *self.0;
        let first = keys.additions.as_mut().and_then(|additions| additions.continues.as_mut());
        keys.reply_to.iter_mut().chain(&mut keys.target).chain(first).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let effects = Effects::new().yields_to(ConflictKey::BulkDeletion.of_user(author)).confidential();
        match self.0.target {
            Some(replaced) => effects.ends(ConflictKey::Existence.of_entry(replaced)),
            None => effects,
        }
    }
}
