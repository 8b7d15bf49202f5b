use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::timestamp;
use papo_protocol::query::{QueryReply, TokenInfo, TokenList, Tokens};
use papo_protocol::{ConversationId, Refusal};

use crate::programs::tokens::{Purpose, Token};
use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, programs};

impl QueryRule for Tokens {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user.unwrap_or(OPERATOR));
        let channel =
            match self.channel.as_ref().map(|channel| asker.conversation(Some(channel), None)).transpose()? {
                Some(ConversationId::Channel(channel)) if programs::may_manage_hooks(chat, user, channel) => {
                    Some(channel)
                }
                Some(_) => return Err(Refusal::Denied),
                None => None,
            };
        let mut tokens = match channel {
            Some(channel) => programs::hooks_of(chat, channel),
            None if self.hooks => programs::managed_hooks(chat, user),
            None => programs::managed_tokens(chat, user),
        };
        tokens.sort_by_key(|token| token.entry);
        let bots = programs::managed_bots(chat, user).into_iter();
        Ok(Plan::Reply(QueryReply::Tokens(Box::new(TokenList {
            tokens: tokens.into_iter().map(|token| describe(chat, token)).collect(),
            bots: bots.map(|bot| chat.accounts.user_names().display(bot).to_owned()).collect(),
            may_create_bot: programs::may_create_bot(chat, user),
        }))))
    }
}

fn describe(chat: &ChatState, token: &Token) -> TokenInfo {
    let user = chat.accounts.user_names().display(token.user).to_owned();
    let (name, channel) = match &token.purpose {
        Purpose::Account(label) => (label.text.to_string(), None),
        Purpose::Hook(id) => (user.clone(), Some(chat.channels.present_name(*id))),
    };
    let (id, created) = (token.digest.id(), timestamp::format(token.created));
    let by = (token.author != OPERATOR).then(|| chat.accounts.user_names().display(token.author).to_owned());
    TokenInfo { id, name, user, channel, created, by, bot: chat.accounts.is_bot(token.user) }
}
