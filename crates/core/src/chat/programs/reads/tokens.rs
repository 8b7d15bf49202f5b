use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::roles::OPERATOR;
use crate::chat::programs::tokens::{Purpose, Token};
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ChatState, ConversationId, Refusal};
use crate::clock::timestamp;
use crate::log::{NameKind, NameRef};

/// Lists the asker's tokens and those of the bots that they manage, or the hooks of a channel. An operator gets all.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Tokens {
    /// The channel whose hooks are wanted. The asker moderates it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
}

/// Tokens, without their secrets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct TokenList {
    /// Oldest first.
    pub tokens: Vec<TokenInfo>,
    /// The names of the bots that the asker manages.
    pub bots: Vec<String>,
    /// Whether the asker may create a bot.
    pub may_create_bot: bool,
}

/// One token or hook.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct TokenInfo {
    /// What revokes it.
    pub id: u64,
    /// Its label, or the name of the hook.
    pub name: String,
    /// The account that it speaks for.
    pub user: String,
    /// The present name of the channel, if it is a hook.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// When it was created.
    pub created: String,
    /// Whether that account is a bot's or a hook's.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub bot: bool,
    /// Who made it, unless an operator did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
}

impl QueryHandler for Tokens {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        self.channel.iter_mut().map(|channel| (NameKind::Channel, channel)).collect()
    }
}

impl QueryRule for Tokens {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user.unwrap_or(OPERATOR));
        let channel =
            match self.channel.as_ref().map(|channel| asker.conversation(Some(channel), None)).transpose()? {
                Some(ConversationId::Channel(channel)) if chat.may_manage_hooks(user, channel) => {
                    Some(channel)
                }
                Some(_) => return Err(Refusal::Denied),
                None => None,
            };
        let is_wanted = |token: &&Token| match token.purpose {
            Purpose::Hook(of) => channel.map_or(user == OPERATOR, |channel| channel == of),
            Purpose::Account(_) => channel.is_none() && chat.may_manage_token(user, token),
        };
        let mut tokens: Vec<_> = chat.programs.tokens.by_id.values().filter(is_wanted).collect();
        tokens.sort_by_key(|token| token.entry);
        let bots = chat.bots().filter(|bot| chat.may_manage_bot(user, *bot));
        Ok(Plan::Reply(QueryReply::Tokens(Box::new(TokenList {
            tokens: tokens.into_iter().map(|token| describe(chat, token)).collect(),
            bots: bots.map(|bot| chat.user_names().display(bot).to_owned()).collect(),
            may_create_bot: chat.may_create_bot(user),
        }))))
    }
}

fn describe(chat: &ChatState, token: &Token) -> TokenInfo {
    let user = chat.user_names().display(token.user).to_owned();
    let (name, channel) = match &token.purpose {
        Purpose::Account(label) => (label.text.to_string(), None),
        Purpose::Hook(id) => (user.clone(), Some(chat.present_name(*id))),
    };
    let (id, created) = (token.digest.id(), timestamp::format(token.created));
    let by = (token.author != OPERATOR).then(|| chat.user_names().display(token.author).to_owned());
    TokenInfo { id, name, user, channel, created, by, bot: chat.is_bot(token.user) }
}
