use papo_protocol::apps::choices::MenuChoice;
use papo_protocol::log::{Index, Name, Text};
use papo_protocol::operation::Press;
use papo_protocol::{Control, ConversationId, Layout, Operation, Record, Refusal};

use crate::apps::interactions::Interaction;
use crate::apps::{self, new_interaction};
use crate::consequences::NoConsequences;
use crate::messages::operations::target;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels};

/// `message` is an index, or the id of an ephemeral message.
fn note_menus(request: &mut Press, chat: &ChatState, user: Index, message: u64, controls: &[Control]) {
    let is_menu =
        |control: &&Control| !control.options.is_empty() && control.style.as_deref() != Some("overflow");
    let (pressed, others): (Vec<_>, Vec<_>) =
        controls.iter().filter(is_menu).partition(|menu| request.names(menu));
    if pressed.is_empty() && others.is_empty() {
        return;
    }
    let value = request.option.as_ref().and_then(Text::as_str).unwrap_or_default();
    request.choice = pressed.first().and_then(|menu| MenuChoice::new(message, menu, value));
    let menus: Vec<_> = others.iter().map(|menu| chat.apps.choices.as_chosen(user, message, menu)).collect();
    request.menus = Some(serde_json::json!(menus).to_string().into());
}

/// Leaves out the buttons that the message's layout hides from the user.
fn shown_to(
    chat: &ChatState,
    user: Index,
    mut controls: Vec<Control>,
    layout: Option<&Layout>,
) -> Vec<Control> {
    controls.retain(|control| {
        let element = layout.and_then(|layout| layout.element(&control.block_id, &control.action_id));
        !element.is_some_and(|element| apps::is_hidden_from(chat, user, element))
    });
    controls
}

impl Rule for Press {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let Some(proof) = &self.proof else { return Ok(()) };
        let offer = apps::verify_offer(chat, proof).filter(|offer| offer.user == author);
        let offer = offer.ok_or(Refusal::NoSuchControl)?;
        self.choose(shown_to(chat, author, offer.controls, offer.layout.as_ref())).map(drop)
    }

    fn use_state(&mut self, chat: &ChatState) {
        let offer = self.proof.take().and_then(|proof| apps::verify_offer(chat, &proof));
        // What was deleted since has no name that the request could hold.
        let offer = offer.filter(|offer| {
            chat.accounts.is_bot(offer.bot) && channels::may_open(chat, offer.user, offer.conversation)
        });
        let Some(offer) = offer else { return };
        match offer.conversation {
            ConversationId::Channel(channel) => {
                self.channel = Some(chat.channels.channel_names().name(channel).into());
            }
            ConversationId::User(other) => self.dst = Some(channels::partner_ref(chat, other)),
        }
        self.bot = Some(chat.accounts.user_names().name(offer.bot).into());
        self.thread = offer.thread;
        self.ephemeral = Some(offer.id);
        note_menus(self, chat, offer.user, offer.id, &offer.controls);
        self.control = self.choose(shown_to(chat, offer.user, offer.controls, offer.layout.as_ref())).ok();
    }

    fn entry_to_authorize(&self, chat: &ChatState) -> Option<Index> {
        self.target.map(|message| chat.messages.controls_of(message).unwrap_or(message))
    }

    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        (self.channel, self.dst) = target::locate_record(chat, author, entry)?;
        match &entry.operation {
            Operation::SetControls(set) if Some(set.target) == self.target => {
                let user = chat.accounts.user_names().find(author).ok_or(Refusal::NotAuthenticated)?;
                let controls = shown_to(chat, user, set.parsed(), set.parsed_layout().as_ref());
                note_menus(self, chat, user, set.target, &controls);
                self.control = Some(self.choose(controls)?);
                self.bot = Some(entry.from.as_str().into());
                self.thread = set.thread;
                Ok(())
            }
            _ => Err(Refusal::NoSuchControl),
        }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let conversation = papo_protocol::messages::operations::target::conversation(
            self.channel.as_ref(),
            self.dst.as_ref(),
        );
        let (Some(bot), Some(conversation), Some(_)) = (&self.bot, conversation, &self.control) else {
            return Err(Refusal::NoSuchControl);
        };
        let bot = bot.id(context.index);
        let interaction = Interaction {
            thread: self.thread,
            message: self.target,
            ..new_interaction(chat, context, bot, conversation)?
        };
        if self.target.is_some_and(|message| chat.messages.controls_of(message).is_none()) {
            return Err(Refusal::NoSuchControl);
        }
        let has_lost_message =
            self.target.is_some() && !channels::may_open(chat, bot, interaction.conversation);
        if has_lost_message || !apps::may_use_bot(chat, context.author, bot) {
            return Err(Refusal::BotGone);
        }
        if let Some(choice) = self.choice {
            chat.apps.choices.remember(context.author, context.index, choice);
        }
        apps::add_interaction(chat, context, interaction);
        Ok(())
    }
}

impl NoConsequences for Press {}
