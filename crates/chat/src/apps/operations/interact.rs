mod admit;
mod apply;

use papo_protocol::log::{Index, Name};
use papo_protocol::operation::Interact;
use papo_protocol::{InteractionKind as Kind, Record, Refusal};

use self::admit::{admit_in_message, admit_in_offer, admit_in_view, admit_shortcut, reported_view};
use self::apply::{close_view, open_home, run_shortcut, submit_view, use_element};
use crate::consequences::NoConsequences;
use crate::messages::operations::target;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, apps};

impl Rule for Interact {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let Some(proof) = &self.proof else { return Ok(()) };
        let offer = apps::verify_offer(chat, proof).filter(|offer| offer.user == author);
        admit_in_offer(&mut self.clone(), chat, offer.ok_or(Refusal::NoSuchControl)?)
    }

    fn use_state(&mut self, chat: &ChatState) {
        if let Some(offer) = self.proof.take().and_then(|proof| apps::verify_offer(chat, &proof)) {
            // A failure leaves no details, and so applying refuses the request.
            let _refused = admit_in_offer(self, chat, offer);
        } else if self.kind == Kind::Shortcut {
            admit_shortcut(self, chat);
        }
    }

    fn entry_to_authorize(&self, chat: &ChatState) -> Option<Index> {
        match self.target {
            Some(message) if self.kind == Kind::Shortcut => Some(message),
            Some(message) => Some(chat.messages.controls_of(message).unwrap_or(message)),
            None => reported_view(self, chat).map(|view| view.content.entry),
        }
    }

    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        let user = chat.accounts.user_names().find(author).ok_or(Refusal::NotAuthenticated)?;
        if self.view.is_some() {
            return admit_in_view(self, chat, user, entry);
        }
        if self.kind == Kind::Shortcut {
            (self.channel, self.dst) = target::locate(chat, author, entry)?;
            self.thread = entry.thread();
            return Ok(());
        }
        (self.channel, self.dst) = target::locate_record(chat, author, entry)?;
        admit_in_message(self, chat, user, entry)
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if context.is_imported || chat.accounts.is_bot(context.author) {
            return Err(Refusal::Denied);
        }
        match self.kind {
            Kind::Action | Kind::Suggest => use_element(self, chat, context),
            Kind::Submit => submit_view(self, chat, context),
            Kind::Close => close_view(self, chat, context),
            Kind::Shortcut => run_shortcut(self, chat, context),
            Kind::OpenHome => open_home(self, chat, context),
        }
    }
}

impl NoConsequences for Interact {}
