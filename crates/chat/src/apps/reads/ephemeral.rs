use papo_protocol::log::Index;
use papo_protocol::query::{QueryReply, ShowEphemeral};
use papo_protocol::{ANSWER_TIME, Control, ConversationId, Layout, Refusal, Signal};

use crate::apps::proof::Offer;
use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, apps, channels};

/// A signal with a layout must fit into a publication.
const SIGNAL_BYTES: usize = 60_000;

fn ephemeral_signal(query: &ShowEphemeral, chat: &ChatState, offer: &Offer) -> Signal {
    let (channel, with) = channels::conversation_keys(chat, offer.conversation);
    let has_elements = offer.layout.as_ref().is_some_and(|layout| layout.elements().next().is_some());
    Signal::Ephemeral {
        id: offer.id,
        user: chat.accounts.user_names().display(offer.bot).to_owned(),
        channel,
        with,
        thread: offer.thread,
        message: query.message.clone(),
        proof: if has_elements || query.controls.is_some() { apps::sign_offer(chat, offer) } else { None },
        controls: offer.controls.clone(),
        layout: offer.layout.as_ref().map(Layout::to_json),
        continues: query.continues,
    }
}

/// Returns the person, their conversation and its thread.
fn ephemeral_place(
    query: &ShowEphemeral,
    asker: &Asker<'_>,
    bot: Index,
) -> Result<(Index, ConversationId, Option<Index>), Refusal> {
    let chat = asker.chat;
    if let Some(entry) = query.interaction {
        let own =
            chat.apps.interaction(entry).filter(|it| it.bot == bot && asker.time < it.time.plus(ANSWER_TIME));
        let open = own.filter(|it| {
            chat.accounts.user_names().is_listed(it.user)
                && channels::may_open(chat, it.user, it.conversation)
        });
        let interaction = open.ok_or(Refusal::NoSuchInteraction)?;
        return Ok((interaction.user, interaction.conversation, query.thread.or(interaction.thread)));
    }
    let user = query.to.as_ref().and_then(|name| chat.accounts.user_names().find_listed(name.name()?));
    let user = user.ok_or(Refusal::NoSuchRecipient)?;
    chat.channels.require_reach(bot, user)?;
    match asker.conversation(query.channel.as_ref(), query.to.as_ref())? {
        ConversationId::User(_) => Ok((user, ConversationId::User(bot), query.thread)),
        ConversationId::Channel(channel) if channels::is_banned(chat, bot, channel) => Err(Refusal::Banned),
        ConversationId::Channel(channel) if chat.channels.is_archived(channel) => Err(Refusal::Archived),
        conversation if channels::may_open(chat, user, conversation) => {
            Ok((user, conversation, query.thread))
        }
        ConversationId::Channel(_) => Err(Refusal::NoSuchRecipient),
    }
}

impl QueryRule for ShowEphemeral {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let bot = apps::require_bot(chat, asker.user()?)?;
        let (user, conversation, thread) = ephemeral_place(self, &asker, bot)?;
        let id = self.id.unwrap_or_else(|| asker.time.as_micros());
        let controls = self.controls.as_deref().map(Control::parse_all).unwrap_or_default();
        let layout = self.layout.as_deref().and_then(|json| Layout::parse(json).ok());
        let source = layout.as_ref().and_then(|_| self.source.clone());
        let offer = Offer { id, bot, user, conversation, thread, controls, layout, source };
        let mut signal = ephemeral_signal(self, chat, &offer);
        if rmp_serde::to_vec_named(&signal).is_ok_and(|bytes| bytes.len() > SIGNAL_BYTES) {
            signal = ephemeral_signal(self, chat, &Offer { layout: None, source: None, ..offer });
        }
        asker.live.change(|live| live.signals.send(chat, ConversationId::User(user), signal));
        Ok(Plan::Reply(QueryReply::ShowEphemeral(Box::default())))
    }
}
