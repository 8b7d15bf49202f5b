use std::collections::BTreeSet;
use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, Consequences, Effects, Matter, Scene};
use crate::chat::messages::operations::target;
use crate::chat::operation::invalid::{normalize_time, require};
use crate::chat::operation::{
    ApplyContext, Color, ConversationRef, Extensions, Field, InvalidKey, OperationHandler, Requester,
    SetControls,
};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::schedule::{MAX_SCHEDULED, Scheduled};
use crate::chat::views::Change;
use crate::chat::{ChatState, FileId, MAX_FILES, Record, Refusal};
use crate::clock::{WallTime, timestamp};
use crate::log::{Index, Name, NameRef, Text};

/// How far a time may have passed while its request was on its way.
const TOLERANCE: Duration = Duration::from_secs(30);

/// Sends a message later, if its author may still post then. Until then nobody else sees it. The reply's `index` names it.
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

/// What goes with a scheduled message, from cluster version 5 on.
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

    fn destination(&self) -> Result<ConversationRef<'_>, Refusal> {
        target::conversation(self.0.channel.as_ref(), self.0.dst.as_ref()).ok_or(Refusal::NoSuchChannel)
    }

    fn extensions(&self) -> Extensions {
        Extensions {
            reply_to: self.0.reply_to,
            also_to_channel: self.0.also_to_channel,
            ..Extensions::default()
        }
    }

    /// Checks what a backup need not prove again.
    fn require_acceptable(
        &self,
        chat: &ChatState,
        context: ApplyContext,
        new: &Scheduled,
    ) -> Result<(), Refusal> {
        let find = |target| {
            chat.schedule
                .all
                .get(&(context.author, target))
                .filter(|old| old.conversation == new.conversation)
        };
        let replaced = self.0.target.map(|target| find(target).ok_or(Refusal::NotScheduled)).transpose()?;
        if new.at.plus(TOLERANCE) < chat.wall_time_of(context) {
            return Err(Refusal::TimeHasPassed);
        }
        if replaced.is_none() && chat.schedule.of(context.author).count() >= MAX_SCHEDULED {
            return Err(Refusal::TooManyScheduled);
        }
        for file in &new.files {
            chat.require_complete_upload(context.author, *file)?;
            if chat.is_held_upload(*file) && !replaced.is_some_and(|old| old.files.contains(file)) {
                return Err(Refusal::NoSuchFile);
            }
        }
        Ok(())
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
        let effects = Effects::new().yields_to(Matter::BulkDeletion.of_user(author)).confidential();
        match self.0.target {
            Some(replaced) => effects.ends(Matter::Existence.of_entry(replaced)),
            None => effects,
        }
    }
}

impl Rule for ScheduleMessage {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        let mut extensions = self.extensions();
        extensions.authorize(chat, author, self.destination()?, entry)?;
        self.0.reply_to = extensions.reply_to;
        Ok(())
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let ApplyContext { author, index, .. } = context;
        context.require(true)?;
        self.extensions().require_sender(chat, context, self.destination()?)?;
        let mut new = Scheduled {
            at: self.0.at.as_deref().and_then(timestamp::parse).unwrap_or(chat.wall_time_of(context)),
            conversation: self.destination()?.id(index),
            files: self.0.files.clone(),
            continues: self.0.additions.as_ref().and_then(|additions| additions.continues),
            // Since the backup was made, the message may have been sent or withdrawn.
            refusal: context.is_restored.then_some(Refusal::Restored),
        };
        if !context.is_restored {
            self.require_acceptable(chat, context, &new)?;
        }
        if let Some(replaced) = self.0.target {
            chat.end_scheduled(author, replaced, &new.files);
        }
        if self.0.message.is_none() {
            return Ok(());
        }
        new.files.retain(|file| chat.hold_upload(author, *file));
        if new.refusal.is_none() {
            chat.schedule.queue.insert((new.at, index, author));
        }
        chat.schedule.all.insert((author, index), new);
        chat.note(Change::Scheduled { user: author });
        Ok(())
    }
}

impl Consequences for ScheduleMessage {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        self.0.target.map(|_| format!("a scheduled message of {} was changed", scene.author()))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
