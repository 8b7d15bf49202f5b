//! One message for each thing that a hook reports on, such as a group of alerts or a pull request.
//!
//! A report takes up to two entries: it starts a message and opens its thread, or it tells the thread and then edits the message. Each
//! entry has the reported state among its extras, and applying it decides again whether it is the next step. So of several deliveries at
//! once only one takes each step, and a repeated delivery takes the step that a crash has left out.
//!
//! **Keeps** nothing: the keys belong to their hooks, in `programs`.

mod judgement;
pub(super) mod operations;
mod silence;
mod writes;

use papo_protocol::log::{Entry, Index, NameRef};
use papo_protocol::operation::HookKey;
use papo_protocol::{Operation, Refusal, Reported, ReportedState, Severity};

use self::judgement::{Judgement, judge, merge};
use crate::ChatState;
use crate::operation::{ApplyContext, WithRule};
use crate::programs::hooks::{KeyedMessage, Lack};

pub use self::silence::*;
pub use self::writes::*;

/// What a report asks for next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    Start,
    /// A reply in the thread of this message.
    Tell {
        message: Index,
        is_worse: bool,
    },
    /// An edit of this message.
    Show {
        message: Index,
    },
    Nothing,
}

fn next_step(chat: &ChatState, hook: u64, state: &ReportedState) -> Step {
    let Some(held) = chat.programs.hooks.keyed(hook, state.key) else {
        return if state.only_updates { Step::Nothing } else { Step::Start };
    };
    let message = held.message;
    match judge(held, state, chat.time()) {
        Judgement::NewAlert => Step::Start,
        Judgement::Change { is_worse } => Step::Tell { message, is_worse },
        Judgement::Unchanged | Judgement::Outdated => {
            match held.lacks.filter(|_| held.state.digest == state.digest) {
                Some(Lack::Reply) => Step::Tell { message, is_worse: false },
                Some(Lack::Edit) => Step::Show { message },
                None => Step::Nothing,
            }
        }
    }
}

/// Whether the reply about a change notifies nobody. The return of a hook's calls is posted like their end.
const fn is_quiet(state: &ReportedState, is_worse: bool) -> bool {
    !is_worse && state.key != ReportedState::SILENCE
}

/// Refuses an entry in the name of a hook that has ended meanwhile.
fn require_hook(chat: &ChatState, hook: u64, context: ApplyContext) -> Result<Index, Refusal> {
    let token = chat.programs.token(hook).filter(|token| token.user() == context.author);
    token.and_then(|token| token.channel()).ok_or(Refusal::NoSuchToken)
}

/// Applies a message or an edit that was written for a report.
pub(crate) fn apply_reported(
    chat: &mut ChatState,
    Reported { hook, state }: &Reported,
    operation: &Operation,
    context: ApplyContext,
) -> Result<(), Refusal> {
    require_hook(chat, *hook, context)?;
    let step = next_step(chat, *hook, state);
    let is_that_step = match (step, operation) {
        (Step::Start, Operation::SendToChannel(post)) => post.extensions.reply_to.is_none(),
        (Step::Tell { message, is_worse }, Operation::SendToChannel(reply)) => {
            reply.extensions.reply_to == Some(message) && reply.extensions.quiet == is_quiet(state, is_worse)
        }
        (Step::Show { message }, Operation::EditMessage(edit)) => edit.target == message,
        _ => false,
    };
    if !is_that_step || state.key == ReportedState::SILENCE && !is_silence_current(chat, *hook, state) {
        return Err(Refusal::ReportOvertaken);
    }
    operation.rule().apply(chat, context)?;
    let held = chat.programs.hooks.keyed(*hook, state.key);
    let keyed = match (step, held) {
        (Step::Show { .. }, Some(held)) => KeyedMessage { lacks: None, ..held.clone() },
        (Step::Tell { .. }, Some(held)) => {
            let is_shown = held.state.digest == state.digest && held.lacks != Some(Lack::Edit);
            KeyedMessage { lacks: (!is_shown).then_some(Lack::Edit), ..changed(held, state, context) }
        }
        _ => KeyedMessage {
            mentions: operation.extensions().map_or_else(Vec::new, |it| it.mentions.ids(it.mentions_all)),
            lacks: state.opens_thread.then_some(Lack::Reply),
            ..started(context.index, held, state, context)
        },
    };
    keep(chat, *hook, keyed);
    if state.key != ReportedState::SILENCE {
        note_call(chat, *hook, context.index);
    }
    Ok(())
}

/// `earlier` is the message that the key had before.
fn started(
    message: Index,
    earlier: Option<&KeyedMessage>,
    state: &ReportedState,
    context: ApplyContext,
) -> KeyedMessage {
    KeyedMessage {
        message,
        mentions: Vec::new(),
        state: earlier.map_or_else(|| state.clone(), |earlier| merge(&earlier.state, state)),
        changed_at: context.time,
        lacks: None,
        reported_at: context.index,
    }
}

fn changed(held: &KeyedMessage, state: &ReportedState, context: ApplyContext) -> KeyedMessage {
    KeyedMessage {
        state: merge(&held.state, state),
        changed_at: context.time,
        reported_at: context.index,
        ..held.clone()
    }
}

fn keep(chat: &mut ChatState, hook: u64, keyed: KeyedMessage) {
    if keyed.state.key == ReportedState::SILENCE && keyed.lacks.is_none() {
        let is_silent = keyed.state.severity != Severity::Resolved;
        chat.programs.hooks.get_mut(hook).alarm = is_silent.then_some(keyed.message);
    }
    chat.programs.hooks.put(hook, keyed);
}

/// The record by which a backup keeps the state that an entry has set, while its message has that key. A restored key that has
/// ended gets a [blank](Operation::is_blank) record.
pub(crate) fn key_for_backup(chat: &ChatState, entry: &Entry) -> Option<HookKey> {
    present_key(chat, entry).or_else(|| {
        let Operation::HookKey(ended) = entry.payload.operation()? else { return None };
        Some(HookKey { hook: HookKey::ENDED, channel: None, ..ended.clone() })
    })
}

fn present_key(chat: &ChatState, entry: &Entry) -> Option<HookKey> {
    let (hook, target, state) = match entry.payload.operation()? {
        Operation::HookKey(key) => (key.hook, key.target, (*key.state).clone()),
        Operation::SendToChannel(post) if post.extensions.bot => {
            let Reported { hook, state } = *entry.extras().report?;
            (hook, post.extensions.reply_to.unwrap_or(entry.index), state)
        }
        _ => return None,
    };
    chat.programs.hooks.keyed(hook, state.key).filter(|held| held.message == target)?;
    let channel = chat.programs.token(hook)?.channel().map(NameRef::ById);
    Some(HookKey { hook, target, channel, state: Box::new(state) })
}
