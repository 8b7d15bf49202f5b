use std::cmp::Reverse;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::directory::{ChannelEntry, abandoned_channels};
use crate::chat::name_search::{Fit, NameQuery, fold, page_of};
use crate::chat::query::{Asker, Audience, BadKey, Limit, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ChatState, Refusal};
use crate::log::Index;

/// Searches the channels that the asker may see, without groups. Unlike that of `directory`, its reply does not grow with the chat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FindChannels {
    /// A part of a name or a subject, in which case and accents do not count. An empty one finds every channel.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub query: String,
    /// Whether to forgive a slip or two in the query if it finds no channel otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub similar: bool,
    /// Whether equal results are in the order of their sizes, and not of their names.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub largest: bool,
    /// The most results.
    #[serde(default)]
    pub limit: Limit,
}

/// Some channels.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FoundChannels {
    /// The best results come first, and archived channels after equal ones.
    pub channels: Vec<ChannelEntry>,
    /// The number of all results.
    pub total: u64,
    /// As in `directory`, if the query is empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub abandoned: Vec<String>,
}

/// A result. Its fields are in the order by which results are sorted.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Ranked {
    is_by_subject: bool,
    fit: Fit,
    is_archived: bool,
    size: Reverse<usize>,
    name: String,
    channel: Index,
}

impl FindChannels {
    /// Finds the first channels by name.
    pub fn first(limit: Limit) -> Self {
        Self { limit, ..Self::default() }
    }

    fn search(&self, chat: &ChatState, user: Index, fit: impl Fn(&str) -> Option<Fit>) -> Vec<Ranked> {
        let rank = |channel| {
            let first_name = fold(chat.channels.names.display(channel));
            let title = chat.title(channel).map(fold);
            let by_name = title.iter().chain([&first_name]).filter_map(|name| fit(name)).min();
            let by_subject = || fit(&fold(&chat.channels.subjects.get(&channel)?.text));
            let best = by_name.or_else(by_subject)?;
            let is_visible = chat.may_read(Some(user), channel) && !chat.is_group(channel);
            is_visible.then(|| Ranked {
                is_by_subject: by_name.is_none(),
                fit: best,
                is_archived: chat.is_archived(channel),
                size: Reverse(if self.largest { chat.channels.memberships.count(channel) } else { 0 }),
                name: title.unwrap_or(first_name),
                channel,
            })
        };
        chat.channels.names.listed().filter_map(rank).collect()
    }
}

impl QueryHandler for FindChannels {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn check(&self) -> Result<(), BadKey> {
        NameQuery::check(&self.query)
    }
}

impl QueryRule for FindChannels {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let query = NameQuery::new(&self.query);
        let mut results = self.search(chat, user, |name| query.fit(name));
        if results.is_empty() && self.similar {
            results = self.search(chat, user, |name| query.near_fit(name));
        }
        let total = results.len() as u64;
        let best = page_of(results, 0, self.limit.get());
        let channels = best.map(|result| ChannelEntry::seen_by(chat, user, result.channel)).collect();
        let abandoned = if self.query.is_empty() { abandoned_channels(chat, user) } else { Vec::new() };
        Ok(Plan::Reply(QueryReply::FindChannels(Box::new(FoundChannels { channels, total, abandoned }))))
    }
}
