use std::cmp::Reverse;

use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::name_search::{Fit, NameQuery, fold};
use papo_protocol::query::{ChannelKind, FindChannels, FoundChannels, QueryReply};

use super::directory::{abandoned_channels, channel_seen_by};
use crate::ChatState;
use crate::channels::name_order::ByName;
use crate::name_search::page_of;
use crate::query::{Asker, Plan, QueryRule};

/// A result. Its fields are in the order by which results are sorted.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Ranked {
    is_by_subject: bool,
    fit: Fit,
    is_archived: bool,
    size: Reverse<usize>,
    name: ByName<String>,
    channel: Index,
}

fn kind_of(chat: &ChatState, channel: Index) -> ChannelKind {
    if chat.channels.is_archived(channel) {
        ChannelKind::Archived
    } else if chat.channels.may_read(None, channel) {
        ChannelKind::Public
    } else {
        ChannelKind::Private
    }
}

fn search_channels(
    query: &FindChannels,
    chat: &ChatState,
    user: Index,
    fit: impl Fn(&str) -> Option<Fit>,
) -> Vec<Ranked> {
    let rank = |channel| {
        let first_name = fold(chat.channels.names.display(channel));
        let title = chat.channels.title(channel).map(fold);
        let by_name = title.iter().chain([&first_name]).filter_map(|name| fit(name)).min();
        let by_subject =
            || fit(&fold(&chat.channels.subjects.get(&channel).filter(|_| !query.by_name)?.text));
        let best = by_name.or_else(by_subject)?;
        let is_visible = chat.channels.may_read(Some(user), channel) && !chat.channels.is_group(channel);
        let is_wanted = (query.kinds.is_empty() || query.kinds.contains(&kind_of(chat, channel)))
            && (!query.default || chat.channels.defaults.contains(&channel));
        (is_visible && is_wanted).then(|| Ranked {
            is_by_subject: by_name.is_none(),
            fit: best,
            is_archived: chat.channels.is_archived(channel),
            size: Reverse(if query.largest { chat.channels.memberships.count(channel) } else { 0 }),
            name: ByName(title.unwrap_or(first_name)),
            channel,
        })
    };
    match &query.member {
        // An unknown name gets no refusal, because a guest must not learn which accounts exist.
        Some(name) => {
            let member = chat.accounts.named_user(name).into_iter();
            member.flat_map(|member| chat.channels.channels_of(member)).filter_map(rank).collect()
        }
        None => chat.channels.names.listed().filter_map(rank).collect(),
    }
}

impl QueryRule for FindChannels {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let query = NameQuery::new(&self.query);
        let mut results = search_channels(self, chat, user, |name| query.fit(name));
        if results.is_empty() && self.similar {
            results = search_channels(self, chat, user, |name| query.near_fit(name));
        }
        let total = results.len() as u64;
        let best = page_of(results, self.offset.unwrap_or(0), self.limit.get());
        let channels = best.map(|result| channel_seen_by(chat, user, result.channel)).collect();
        let abandoned = if self.query.is_empty() { abandoned_channels(chat, user) } else { Vec::new() };
        Ok(Plan::Reply(QueryReply::FindChannels(Box::new(FoundChannels { channels, total, abandoned }))))
    }
}
