use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::Arc;

use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::name_search::{Fit, fold};
use papo_protocol::query::{ChannelKind, FindChannels, FoundChannels, QueryReply};

use super::directory::{abandoned_channels, channel_seen_by};
use crate::ChatState;
use crate::name_search::{ByName, Listing, NameMatcher, page_of};
use crate::query::{Asker, Plan, QueryRule};

/// A result. Its fields are in the order by which results are sorted.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Ranked {
    is_by_subject: bool,
    fit: Fit,
    is_archived: bool,
    size: Reverse<usize>,
    name: ByName<Arc<str>>,
    channel: Index,
}

struct Search<'a> {
    keys: &'a FindChannels,
    chat: &'a ChatState,
    matcher: NameMatcher,
}

impl Search<'_> {
    fn wants(&self, kind: ChannelKind) -> bool {
        self.keys.kinds.is_empty() || self.keys.kinds.contains(&kind)
    }

    fn rank(&self, listing: &Listing<ChannelKind>) -> Option<Ranked> {
        let (channels, channel) = (&self.chat.channels, listing.id);
        if !self.wants(listing.kind) || self.keys.default && !channels.is_default_channel(channel) {
            return None;
        }
        let by_name = self.matcher.best_fit(listing);
        let by_subject =
            || self.matcher.fit(&fold(channels.subject(channel).filter(|_| !self.keys.by_name)?));
        Some(Ranked {
            is_by_subject: by_name.is_none(),
            fit: by_name.or_else(by_subject)?,
            is_archived: listing.kind == ChannelKind::Archived,
            size: Reverse(if self.keys.largest { channels.memberships.count(channel) } else { 0 }),
            name: ByName(Arc::clone(&listing.shown)),
            channel,
        })
    }

    /// A list with all results, unless the catalog of public channels is the better start.
    fn short_list(&self, user: Index) -> Option<Vec<Index>> {
        // The catalog can only count what these keys leave. A new key must be added here or to `run`.
        let FindChannels {
            member,
            default,
            query: _,
            similar: _,
            largest: _,
            by_name: _,
            kinds: _,
            offset: _,
            limit: _,
        } = self.keys;
        let channels = &self.chat.channels;
        if let Some(name) = member {
            // An unknown name gets no refusal, because a guest must not learn which accounts exist.
            let member = self.chat.accounts.named_user(name).into_iter();
            Some(member.flat_map(|member| channels.channels_of(member)).collect())
        } else if *default {
            Some(channels.defaults.iter().copied().collect())
        } else {
            channels.is_guest(user).then(|| channels.channels_of(user).collect())
        }
    }

    fn rank_among(&self, user: Index, ids: impl IntoIterator<Item = Index>) -> Vec<Ranked> {
        let channels = &self.chat.channels;
        let visible =
            ids.into_iter().filter(|id| channels.may_read(Some(user), *id) && !channels.is_group(*id));
        visible.filter_map(|id| self.rank(&channels.listing(id))).collect()
    }

    /// Returns at least the results up to the end of the page, and the number of all.
    fn run(&self, user: Index) -> (Vec<Ranked>, usize) {
        let counted = |results: Vec<Ranked>| {
            let total = results.len();
            (results, total)
        };
        if let Some(ids) = self.short_list(user) {
            return counted(self.rank_among(user, ids));
        }
        let (channels, public) = (&self.chat.channels, &self.chat.channels.indexes.public);
        let private = channels.channels_of(user).filter(|id| !channels.may_read(None, *id));
        let mut results = self.rank_among(user, private);
        if !self.matcher.fits_all() {
            results.extend(public.candidates(&self.matcher).filter_map(|listing| self.rank(listing)));
            return counted(results);
        }
        // Without a query, the catalog knows the order and the number.
        let end = self.keys.offset.unwrap_or(0).saturating_add(self.keys.limit.get());
        let mut total = results.len();
        for kind in [ChannelKind::Public, ChannelKind::Archived].into_iter().filter(|kind| self.wants(*kind))
        {
            let by_size = public.by_size(kind).take(if self.keys.largest { end } else { 0 });
            let first: BTreeSet<_> = public.by_name(kind).take(end).chain(by_size).collect();
            results.extend(first.into_iter().filter_map(|id| self.rank(public.get(id)?)));
            total += public.count(kind);
        }
        (results, total)
    }
}

impl QueryRule for FindChannels {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let search = |matcher| Search { keys: self, chat, matcher }.run(user);
        let (results, total) = match search(NameMatcher::exact(&self.query)) {
            (_, 0) if self.similar => search(NameMatcher::with_typos(&self.query)),
            found => found,
        };
        let best = page_of(results, self.offset.unwrap_or(0), self.limit.get());
        let channels = best.map(|result| channel_seen_by(chat, user, result.channel)).collect();
        let abandoned = if self.query.is_empty() { abandoned_channels(chat, user) } else { Vec::new() };
        let total = total as u64;
        Ok(Plan::Reply(QueryReply::FindChannels(Box::new(FoundChannels { channels, total, abandoned }))))
    }
}
