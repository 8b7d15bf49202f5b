//! The message, the reply or the edit that a report asks for next.

use papo_markup::MAX_MENTIONS;
use papo_protocol::log::{Index, MessageExtras, NameRef, Payload, Text};
use papo_protocol::operation::{
    ColorChange, EVERYBODY, EditMessage, Extensions, Mentions, MentionsAll, ReportFields, SendToChannel,
};
use papo_protocol::wire::limits::MESSAGE_BYTES;
use papo_protocol::{BaseLanguage, Operation, Reported, ReportedState, Severity};

use super::{Step, is_quiet, next_step};
use crate::{ChatState, handles, preferences};

/// One write for a report.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReportWrite {
    /// The account of the hook.
    pub author: Index,
    /// The message or the edit.
    pub operation: Operation,
    reported: Reported,
    /// Whom it mentions by the hook's settings.
    chosen: Vec<Index>,
}

/// Returns `None` once the chat shows all that a report has to say.
pub fn next_write(chat: &ChatState, report: &ReportFields) -> Option<ReportWrite> {
    let (state, token) = (report.state.as_ref()?, chat.programs.token(report.hook)?);
    let channel: NameRef = chat.channels.channel_names().name(token.channel()?).into();
    let language = chat.programs.hooks.get(report.hook).and_then(|hook| hook.language);
    let in_portuguese = report.portuguese.as_ref().filter(|_| language == Some(BaseLanguage::Portuguese));
    let wording = in_portuguese.or(report.english.as_ref())?;
    let step = next_step(chat, report.hook, state);
    let mut chosen = chosen_by(chat, report.hook, token.channel()?);
    let post = Extensions { color: report.color, bot: true, ..Extensions::default() };
    let operation = match step {
        Step::Nothing => return None,
        Step::Start => {
            chosen.retain(|_| state.severity >= Severity::Warning);
            let message = with_names(chat, &wording.message, &chosen);
            SendToChannel { channel, message, extensions: post }.into()
        }
        Step::Tell { message, is_worse } => {
            chosen.retain(|_| is_worse);
            let extensions = Extensions {
                reply_to: Some(message),
                quiet: is_quiet(state, is_worse),
                also_to_channel: state.key == ReportedState::SILENCE,
                ..post
            };
            SendToChannel { channel, message: with_names(chat, &wording.history, &chosen), extensions }.into()
        }
        Step::Show { message } => {
            let mentions = &chat.programs.hooks.keyed(report.hook, state.key)?.mentions;
            chosen.retain(|name| mentions.contains(name));
            let names = mentions.iter().filter(|name| handles::present_id(chat, **name).is_some());
            EditMessage {
                channel: Some(channel),
                mentions: Mentions(names.map(|name| NameRef::ById(*name)).collect()),
                mentions_all: MentionsAll(mentions.contains(&EVERYBODY)),
                color: ColorChange::To(report.color),
                ..EditMessage::new(message, with_names(chat, &wording.message, &chosen))
            }
            .into()
        }
    };
    let reported = Reported { hook: report.hook, state: state.clone() };
    Some(ReportWrite { author: token.user(), operation, reported, chosen })
}

impl ReportWrite {
    /// Returns what is logged. `find_mentions` sets whom the text of a message mentions, and is only asked if this one notifies.
    pub fn payload(self, chat: &ChatState, find_mentions: impl FnOnce(&mut Operation)) -> Payload {
        let Self { mut operation, reported, chosen, .. } = self;
        let mut extras = MessageExtras { report: Some(Box::new(reported)), ..MessageExtras::default() };
        if operation.extensions().is_some_and(|extensions| !extensions.quiet) {
            find_mentions(&mut operation);
            extras.keywords = preferences::match_keywords(chat, &operation, None);
        }
        if let Some(Extensions { mentions: Mentions(names), .. }) = operation.extensions_mut() {
            // The names at the end of a text may be inside its unclosed block of code.
            let chosen: Vec<NameRef> =
                chosen.into_iter().map(|name| chat.accounts.account_name(name).into()).collect();
            names.retain(|name| !chosen.contains(name));
            names.splice(..0, chosen);
            names.truncate(MAX_MENTIONS);
        }
        Payload::message(operation, extras)
    }
}

/// The handles and the people that a hook's settings name, as far as they can still be called to its channel.
fn chosen_by(chat: &ChatState, hook: u64, channel: Index) -> Vec<Index> {
    let names = chat.programs.hooks.get(hook).into_iter().flat_map(|hook| &hook.notify);
    let may_be_called = |name: &Index| {
        chat.accounts.is_handle(*name)
            || !chat.accounts.is_removed(*name) && chat.channels.may_read(Some(*name), channel)
    };
    names.filter_map(|name| handles::present_id(chat, *name)).filter(may_be_called).collect()
}

/// Shows who is called, in a last paragraph, if that fits.
fn with_names(chat: &ChatState, text: &Text, names: &[Index]) -> Text {
    let mentions: Vec<_> =
        names.iter().map(|name| format!("@{}", chat.accounts.user_names().display(*name))).collect();
    let longer = format!("{}\n\n{}", text.as_str().unwrap_or_default(), mentions.join(" "));
    if names.is_empty() || longer.len() > MESSAGE_BYTES { text.clone() } else { longer.into() }
}
