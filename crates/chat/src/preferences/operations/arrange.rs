use papo_protocol::log::{Name, NameRef};
use papo_protocol::operation::Arrange;
use papo_protocol::{ConversationId, Refusal};

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, channels, preferences};

const MAX_ARRANGED: usize = 1000;

impl Rule for Arrange {
    fn use_state(&mut self, chat: &ChatState) {
        // The log must not hold a name that is never checked: a restore would list it.
        self.with.take_if(|_| self.channel.is_some());
        let deleted = self.with.as_ref().and_then(|with| Name::id_in_handle(with.display()));
        if let Some(deleted) = deleted.filter(|user| channels::is_deleted_partner(chat, *user)) {
            self.with = Some(NameRef::ById(deleted));
        }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        let (conversation, missing) = match (&self.channel, &self.with) {
            (Some(channel), _) => (ConversationId::Channel(channel.id(0)), Refusal::NoSuchChannel),
            (None, with) => {
                (ConversationId::User(with.as_ref().map_or(0, |with| with.id(0))), Refusal::NoSuchUser)
            }
        };
        if !context.is_restored && !channels::may_open(chat, user, conversation) {
            return Err(missing);
        }
        if self.closed == Some(true) && !preferences::is_private_conversation(chat, conversation) {
            return Err(Refusal::NotClosable);
        }
        let own = chat.preferences.personal(user);
        let mut placement = own.arranged.get(&conversation).copied().unwrap_or_default();
        placement.favourite = self.favourite.unwrap_or(placement.favourite);
        placement.closed =
            self.closed.map_or(placement.closed, |is_closed| is_closed.then_some(context.index));
        placement.section = self.section.or(placement.section).filter(|section| *section != 0);
        placement.section.map(|section| own.position_of_section(section)).transpose()?;
        let mut removed = Some(conversation);
        if own.arranged.len() >= MAX_ARRANGED
            && !own.arranged.contains_key(&conversation)
            && !placement.is_default()
        {
            // The user can neither see nor remove what they have lost access to.
            removed = own.arranged.keys().copied().find(|of| !channels::may_open(chat, user, *of));
        }
        let arranged = &mut chat.preferences.personal.entry(user).or_default().arranged;
        arranged.remove(&removed.ok_or(Refusal::TooManyArranged)?);
        arranged.extend((!placement.is_default()).then_some((conversation, placement)));
        chat.note(Change::Preferences { user });
        Ok(())
    }
}

impl NoConsequences for Arrange {}
