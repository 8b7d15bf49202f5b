use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::log::{Index, NameKind, NameRef};

/// Tells what deactivating an account would pass on or end. For administrators and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Departure {
    /// The account.
    pub person: NameRef,
}

/// What passes on or ends with an account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Handover {
    /// The channels that it owns.
    pub channels: Vec<PassedChannel>,
    /// How many more it owns that the asker cannot see.
    pub hidden_channels: u64,
    /// The hooks that it has made, or that are in its channels. They go on posting.
    pub hooks: Vec<PassedHook>,
    /// Its bots, which pass to the administrators.
    pub bots: Vec<String>,
    /// How many tokens of its own end.
    pub tokens: u64,
    /// The bots that lose a token which it has made.
    pub bot_tokens: Vec<String>,
    /// How many invitation links end, because it has made or used them.
    pub invitation_links: u64,
}

/// A channel and its next owner.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PassedChannel {
    /// Its present name.
    pub channel: String,
    /// The heir; the administrators if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// Whether it is private and has no heir, so that administrators can only delete it.
    pub abandoned: bool,
}

/// A hook, and who can revoke it afterwards.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PassedHook {
    /// Its name.
    pub name: String,
    /// The present name of its channel.
    pub channel: String,
    /// The owner of that; the administrators if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
}

impl QueryHandler for Departure {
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
        vec![(NameKind::User, &mut self.person)]
    }
}

impl QueryRule for Departure {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, reader) = (asker.chat, asker.administrator()?);
        let user = self
            .person
            .name()
            .and_then(|name| chat.user_names().find_listed(name))
            .ok_or(Refusal::NoSuchUser)?;
        let name = |user: Index| chat.user_names().display(user).to_owned();
        let owns = |channel| chat.owner_of(channel) == Some(user);
        let next_owner = |channel| chat.owner_after(user, channel).map(name);
        let mut handover = Handover::default();
        for id in chat.channel_names().listed().filter(|id| owns(*id)) {
            if chat.may_oversee(reader, id) {
                let to = next_owner(id);
                let abandoned = to.is_none() && !chat.may_read(None, id);
                handover.channels.push(PassedChannel { channel: chat.present_name(id), to, abandoned });
            } else {
                handover.hidden_channels += 1;
            }
        }
        for token in chat.tokens() {
            match token.channel() {
                Some(id) if (token.author() == user || owns(id)) && chat.may_oversee(reader, id) => {
                    handover.hooks.push(PassedHook {
                        name: name(token.user()),
                        channel: chat.present_name(id),
                        to: next_owner(id),
                    });
                }
                _ if token.user() == user => handover.tokens += 1,
                _ if token.gives_access_to(user) => handover.bot_tokens.push(name(token.user())),
                _ => {}
            }
        }
        handover.bot_tokens.sort();
        handover.bot_tokens.dedup();
        handover.bots = chat.bots().filter(|bot| chat.owner_of_bot(*bot) == Some(user)).map(name).collect();
        handover.invitation_links = chat.open_links_of(user, asker.time) as u64;
        Ok(Plan::Reply(QueryReply::Departure(Box::new(handover))))
    }
}
