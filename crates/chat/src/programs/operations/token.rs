use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::{NameRef, Text};
use papo_protocol::operation::CreateToken;

use crate::consequences::{Act, Consequences, Context};
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};
use crate::programs::tokens::{MAX_TOKENS, Purpose, Token};
use crate::{ChatState, accounts, programs};

impl Rule for CreateToken {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        // It had ended when the backup was made. A text that was erased in this log has its hash.
        if context.is_restored && self.name == Text::Erased([0; 16]) {
            programs::note_ended_token(chat, self.digest.id());
            return Ok(());
        }
        let user = self.bot.as_ref().map_or(context.author, |bot| bot.id(context.index));
        chat.accounts.user_names().require(&NameRef::ById(user), Refusal::NoSuchUser)?;
        let is_new = chat.programs.tokens.is_new(&self.digest);
        let is_allowed = self.bot.is_none() || programs::may_manage_bot(chat, context.author, user);
        context.require(is_new && is_allowed && !chat.accounts.is_removed(user))?;
        if !context.is_restored {
            // Everybody may speak for a name without a password.
            chat.accounts.require_protected(user)?;
            if chat.programs.tokens_of(user).count() >= MAX_TOKENS {
                return Err(Refusal::TooManyTokens);
            }
        }
        let (entry, purpose) =
            (context.index, Purpose::Account(ErasableText::new(context.index, &self.name)));
        chat.programs.tokens.add(Token {
            entry,
            user,
            author: context.author,
            purpose,
            digest: self.digest.clone(),
            created: context.time,
            only_reads: false,
        });
        accounts::note_person(chat, context.author);
        Ok(())
    }
}

impl Consequences for CreateToken {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        context.unless_personal(context.own_act(AuditAction::CreateToken))
    }
}
