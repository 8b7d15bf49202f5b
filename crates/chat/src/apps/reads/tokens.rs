use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::timestamp;
use papo_protocol::log::Index;
use papo_protocol::query::{HookInfo, QueryReply, TokenInfo, TokenList, Tokens};
use papo_protocol::{BaseLanguage, ConversationId, Refusal};

use crate::declarations::Declared;
use crate::programs::hooks::Hook;
use crate::programs::tokens::{Purpose, Token};
use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, handles, programs};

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
        let bots = programs::managed_bots(chat, user);
        let name = |bot: &Index| chat.accounts.user_names().display(*bot).to_owned();
        let declared = bots.iter().filter(|bot| chat.declarations.keys(Declared::Bot(**bot)).is_some());
        Ok(Plan::Reply(QueryReply::Tokens(Box::new(TokenList {
            tokens: tokens.into_iter().map(|token| describe(chat, token)).collect(),
            bots: bots.iter().map(name).collect(),
            declared_bots: declared.map(name).collect(),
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
    let settings = token.channel().map(|_| settings_of(chat, id));
    let declared = chat.declarations.keys(Declared::Token(id)).is_some();
    TokenInfo {
        id,
        name,
        user,
        channel,
        created,
        by,
        bot: chat.accounts.is_bot(token.user),
        settings,
        declared,
    }
}

fn settings_of(chat: &ChatState, id: u64) -> HookInfo {
    let unset = Hook::default();
    let hook = chat.programs.hooks.get(id).unwrap_or(&unset);
    let notified = hook.notify.iter().filter_map(|name| handles::present_id(chat, *name));
    HookInfo {
        notify: notified.map(|name| chat.accounts.user_names().display(name).to_owned()).collect(),
        expect_every: hook.expect_every,
        language: hook.language.unwrap_or(BaseLanguage::English),
        silent: hook.alarm.is_some() && !hook.have_calls_returned(),
    }
}
