use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::{Index, NameKind};
use papo_protocol::operation::CreateHook;

use crate::accounts::bots::Bot;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::programs::tokens::{MAX_TOKENS, Purpose, Token};
use crate::{ChatState, accounts, channels, invitations, programs};

impl Rule for CreateHook {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let channel = self.channel.name().and_then(|name| channels::id_of(chat, NameKind::Channel, name));
        let is_allowed = channel.is_some_and(|channel| programs::may_manage_hooks(chat, author, channel));
        if is_allowed && invitations::is_promised(chat, &self.name) {
            Err(Refusal::UserExists)
        } else {
            Ok(())
        }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = channels::require_writer_or_operator(chat, context, &self.channel)?;
        let is_new = chat.programs.tokens.is_new(&self.digest);
        context.require(is_new && programs::may_manage_hooks(chat, context.author, channel))?;
        let purpose = Purpose::Hook(channel);
        if !context.is_restored && programs::hooks_of(chat, channel).len() >= MAX_TOKENS {
            return Err(Refusal::TooManyTokens);
        }
        let user = programs::add_bot(chat, context, &self.name, Bot::Hook)?;
        let (entry, created) = (context.index, context.time);
        chat.channels.add_hook(channel, user, self.digest.id());
        chat.programs.tokens.add(Token {
            entry,
            user,
            author: context.author,
            purpose,
            digest: self.digest.clone(),
            created,
            only_reads: false,
        });
        accounts::note_person(chat, context.author);
        Ok(())
    }
}

impl Consequences for CreateHook {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::CreateHook))
    }
}
