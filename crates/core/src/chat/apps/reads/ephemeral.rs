use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::apps::interactions::ANSWER_TIME;
use crate::chat::apps::proof::Offer;
use crate::chat::query::{Asker, Audience, BadKey, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ChatState, Control, ConversationId, Layout, Refusal, Signal};
use crate::log::{Index, NameKind, NameRef};

/// The most bytes of the text, as for any message.
const MESSAGE_BYTES: usize = 8192;
/// A signal with a layout must fit into a publication.
const SIGNAL_BYTES: usize = 60_000;

/// Shows a message of the asker, a bot, to one person on the devices that they have open. Nothing of it is stored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ShowEphemeral {
    /// The index of the command or the press that it answers. That decides who sees it, and where.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub interaction: Option<Index>,
    /// The person who sees it, if it answers nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<NameRef>,
    /// A channel of that person. Without one, it appears in their private conversation with the bot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// The root of the thread in which it appears.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<Index>,
    /// A number that the bot chooses. The message replaces an earlier one with the same number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<u64>,
    /// The text. Without text and controls, the message with that `id` is removed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// Its buttons and menus, as in `controls`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub controls: Option<String>,
    /// The blocks that clients draw instead of the text and the controls, as a JSON text. They are left out if they are too large.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub layout: Option<String>,
    /// A text that the bot gets back when the layout is used. The person can read it, but not change it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
    /// The `id` of the first part, if this is a later part of a long message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub continues: Option<u64>,
}

impl ShowEphemeral {
    fn signal(&self, chat: &ChatState, offer: &Offer) -> Signal {
        let (channel, with) = chat.conversation_keys(offer.conversation);
        let has_elements = offer.layout.as_ref().is_some_and(|layout| layout.elements().next().is_some());
        Signal::Ephemeral {
            id: offer.id,
            user: chat.user_names().display(offer.bot).to_owned(),
            channel,
            with,
            thread: offer.thread,
            message: self.message.clone(),
            proof: if has_elements || self.controls.is_some() { chat.sign_offer(offer) } else { None },
            controls: offer.controls.clone(),
            layout: offer.layout.as_ref().map(Layout::to_json),
            continues: self.continues,
        }
    }

    /// Returns the person, their conversation and its thread.
    fn place(
        &self,
        asker: &Asker<'_>,
        bot: Index,
    ) -> Result<(Index, ConversationId, Option<Index>), Refusal> {
        let chat = asker.chat;
        if let Some(entry) = self.interaction {
            let own =
                chat.interaction(entry).filter(|it| it.bot == bot && asker.time < it.time.plus(ANSWER_TIME));
            let open = own
                .filter(|it| chat.user_names().is_listed(it.user) && chat.may_open(it.user, it.conversation));
            let interaction = open.ok_or(Refusal::NoSuchInteraction)?;
            return Ok((interaction.user, interaction.conversation, self.thread.or(interaction.thread)));
        }
        let user = self.to.as_ref().and_then(|name| chat.user_names().find_listed(name.name()?));
        let user = user.ok_or(Refusal::NoSuchRecipient)?;
        chat.require_reach(bot, user)?;
        match asker.conversation(self.channel.as_ref(), self.to.as_ref())? {
            ConversationId::User(_) => Ok((user, ConversationId::User(bot), self.thread)),
            ConversationId::Channel(channel) if chat.is_banned(bot, channel) => Err(Refusal::Banned),
            ConversationId::Channel(channel) if chat.is_archived(channel) => Err(Refusal::Archived),
            conversation if chat.may_open(user, conversation) => Ok((user, conversation, self.thread)),
            ConversationId::Channel(_) => Err(Refusal::NoSuchRecipient),
        }
    }
}

impl QueryHandler for ShowEphemeral {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: false,
            is_live: true,
            compares_timestamps: true,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        let user = self.to.as_mut().map(|name| (NameKind::User, name));
        let channel = self.channel.as_mut().map(|name| (NameKind::Channel, name));
        user.into_iter().chain(channel).collect()
    }

    fn check(&self) -> Result<(), BadKey> {
        if self.interaction.is_none() && self.to.is_none() {
            return Err(BadKey::Missing("to"));
        }
        if self.message.is_none() && self.controls.is_none() && self.id.is_none() {
            return Err(BadKey::Missing("message"));
        }
        if self.message.as_ref().is_some_and(|text| text.len() > MESSAGE_BYTES) {
            return Err(BadKey::Range("message"));
        }
        if let Some(layout) = &self.layout {
            Layout::parse(layout).map_err(|_| BadKey::Range("layout"))?;
            self.message.as_ref().or(self.controls.as_ref()).ok_or(BadKey::Missing("message"))?;
        }
        self.controls.as_deref().map_or(Ok(()), Control::check_all).map_err(|_| BadKey::Range("controls"))
    }
}

impl QueryRule for ShowEphemeral {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let bot = chat.require_bot(asker.user()?)?;
        let (user, conversation, thread) = self.place(&asker, bot)?;
        let id = self.id.unwrap_or_else(|| asker.time.as_micros());
        let controls = self.controls.as_deref().map(Control::parse_all).unwrap_or_default();
        let layout = self.layout.as_deref().and_then(|json| Layout::parse(json).ok());
        let source = layout.as_ref().and_then(|_| self.source.clone());
        let offer = Offer { id, bot, user, conversation, thread, controls, layout, source };
        let mut signal = self.signal(chat, &offer);
        if rmp_serde::to_vec_named(&signal).is_ok_and(|bytes| bytes.len() > SIGNAL_BYTES) {
            signal = self.signal(chat, &Offer { layout: None, source: None, ..offer });
        }
        asker.live.change(|live| live.signal(chat, ConversationId::User(user), signal));
        Ok(Plan::Reply(QueryReply::ShowEphemeral(Box::default())))
    }
}
