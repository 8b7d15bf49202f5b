//! Searches people by their names and profiles. It starts from the shortest list that has all results.

use std::collections::BTreeSet;
use std::sync::Arc;

use papo_protocol::log::{Index, NameRef};
use papo_protocol::name_search::{Fit, fold};
use papo_protocol::query::{AccountKind, FindPeople};
use papo_protocol::{ConversationId, ProfileField, Refusal};

use super::Matches;
use crate::ChatState;
use crate::descriptions::reads::people::sees_profile;
use crate::name_search::{ByName, Catalog, Listing, NameMatcher, page_of};
use crate::query::Asker;

/// The kinds of listed accounts.
const KINDS: [AccountKind; 4] =
    [AccountKind::Person, AccountKind::Guest, AccountKind::Bot, AccountKind::Deactivated];
/// A channel is small if the chat has this many times its members. Otherwise the catalog finds them sooner.
const SMALL_SHARE: usize = 16;
/// A part of a telephone number has at least this many digits.
const PHONE_DIGITS: usize = 3;

type Ranked = (FoundBy, ByName<Arc<str>>, Index);

/// How somebody fits a query, the best first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum FoundBy {
    Name(Fit),
    Profile(Fit),
}

pub(super) fn search_people(keys: &FindPeople, asker: &Asker<'_>, me: Index) -> Result<Matches, Refusal> {
    let channel_named = |name: Option<&NameRef>| {
        Ok(match name.map(|name| asker.conversation(Some(name), None)).transpose()? {
            Some(ConversationId::Channel(channel)) => Some(channel),
            Some(ConversationId::User(_)) | None => None,
        })
    };
    let (among, outside) = (channel_named(keys.channel.as_ref())?, channel_named(keys.outside.as_ref())?);
    let chat = asker.chat;
    let catalog = &chat.accounts.indexes.spellings.catalog;
    let by_address = keys.by_address && !keys.query.is_empty() && asker.administrator().is_ok();
    let search = Search { keys, chat, catalog, me, among, outside, by_address };
    let (results, total) = match search.run(&NameMatcher::exact(&keys.query)) {
        (_, 0) if keys.similar => search.run(&NameMatcher::with_typos(&keys.query)),
        found => found,
    };
    let users = page_of(results, keys.offset, keys.limit.get()).map(|(.., user)| user).collect();
    Ok(Matches { users, total, missing: Vec::new() })
}

struct Search<'a> {
    keys: &'a FindPeople,
    chat: &'a ChatState,
    catalog: &'a Catalog<AccountKind>,
    me: Index,
    among: Option<Index>,
    outside: Option<Index>,
    by_address: bool,
}

impl Search<'_> {
    /// Returns at least the results up to the end of the page, and the number of all.
    fn run(&self, matcher: &NameMatcher) -> (Vec<Ranked>, usize) {
        let rank = |listing: &Listing<AccountKind>| {
            let address = self.by_address.then(|| self.chat.accounts.email(listing.id)).flatten();
            let by_address = address.and_then(|address| matcher.fit(&fold(address)));
            let by_name = matcher.best_fit(listing).into_iter().chain(by_address).min();
            let by_profile = || self.fit_of_profile(matcher, listing).map(FoundBy::Profile);
            let best = by_name.map(FoundBy::Name).or_else(by_profile)?;
            Some((best, ByName(Arc::clone(&listing.shown)), listing.id))
        };
        let rank_wanted = |listing: &Listing<AccountKind>| rank(listing).filter(|_| self.wants(listing));
        let mut beyond_page = 0;
        let mut results: Vec<_> = match self.short_list(matcher) {
            Some(users) => {
                users.into_iter().filter_map(|user| rank_wanted(self.catalog.get(user)?)).collect()
            }
            None if matcher.fits_all() => {
                let first: Vec<_> = self.first_of_each_kind().filter_map(rank).collect();
                beyond_page = self.count() - first.len();
                first
            }
            None => self.catalog.candidates(matcher).filter_map(rank_wanted).collect(),
        };
        results.extend(self.hooks().filter_map(|hook| rank(&hook)));
        let total = results.len() + beyond_page;
        (results, total)
    }

    /// The words of a query may be spread over the name and the fields. A number fits however it is grouped.
    fn fit_of_profile(&self, matcher: &NameMatcher, listing: &Listing<AccountKind>) -> Option<Fit> {
        if !self.keys.by_profile || !sees_profile(self.chat, self.me, listing.id) {
            return None;
        }
        let fields = &self.chat.accounts.profile_fields;
        let values: Vec<_> = fields.values(listing.id).map(|(_, value)| value).collect();
        if values.is_empty() {
            return None;
        }
        matcher.fit(&format!("{} {}", fold(&values.join(" ")), listing.shown)).or_else(|| {
            let digits = |text: &str| text.replace(|c: char| !c.is_ascii_digit(), "");
            let (typed, phone) = (digits(&self.keys.query), fields.value(listing.id, ProfileField::Phone)?);
            let is_number = typed.len() >= PHONE_DIGITS && !self.keys.query.contains(char::is_alphabetic);
            (is_number && digits(phone).contains(&typed)).then_some(Fit::Inside)
        })
    }

    fn wants_kind(&self, kind: AccountKind) -> bool {
        if self.keys.kinds.is_empty() {
            self.among.is_some() || kind != AccountKind::Deactivated
        } else {
            self.keys.kinds.contains(&kind)
        }
    }

    fn wants(&self, listing: &Listing<AccountKind>) -> bool {
        let (channels, user) = (&self.chat.channels, listing.id);
        self.wants_kind(listing.kind)
            && !(self.keys.others && user == self.me)
            && self.among.is_none_or(|channel| channels.is_member(user, channel))
            && self.outside.is_none_or(|channel| !channels.is_member(user, channel))
            && (!self.keys.admins || self.chat.accounts.is_admin(user))
            && (!self.keys.unclaimed || self.chat.accounts.is_unused(user))
            && channels.may_see(self.me, user)
    }

    /// A list with all results, unless the catalog is the better start.
    fn short_list(&self, matcher: &NameMatcher) -> Option<BTreeSet<Index>> {
        // The catalog can only count what these keys leave. A new key must be added here or to `count`.
        let FindPeople {
            admins,
            unclaimed,
            by_address: _,
            by_profile: _,
            users: _,
            since: _,
            query: _,
            similar: _,
            channel: _,
            outside: _,
            kinds: _,
            others: _,
            offset: _,
            limit: _,
        } = self.keys;
        let channels = &self.chat.channels;
        let is_small = |members: usize| members * SMALL_SHARE <= self.catalog.len();
        if *admins {
            Some(self.chat.accounts.admins().collect())
        } else if *unclaimed {
            Some(self.chat.accounts.unclaimed().into_iter().collect())
        } else if let Some(channel) = self.among {
            is_small(channels.memberships.count(channel)).then(|| channels.members(channel).collect())
        } else if channels.is_guest(self.me) {
            let seen = channels.channels_of(self.me).map(|channel| channels.memberships.count(channel)).sum();
            (matcher.fits_all() || is_small(seen)).then(|| channels.seen_by_guest(self.me).collect())
        } else {
            None
        }
    }

    /// Enough wanted accounts to fill the page, if all names fit.
    fn first_of_each_kind(&self) -> impl Iterator<Item = &Listing<AccountKind>> {
        let end = self.keys.offset.saturating_add(self.keys.limit.get());
        KINDS.into_iter().filter(|kind| self.wants_kind(*kind)).flat_map(move |kind| {
            let listings = self.catalog.by_name(kind).filter_map(|user| self.catalog.get(user));
            listings.filter(|listing| self.wants(listing)).take(end)
        })
    }

    /// The number of wanted accounts. It is found by those that are not wanted, because they are few.
    fn count(&self) -> usize {
        let channels = &self.chat.channels;
        let outsiders = self.outside.into_iter().flat_map(|channel| channels.members(channel));
        let mut doubtful: BTreeSet<_> = outsiders.chain([self.me]).collect();
        let (wanted, unwanted): (Vec<_>, Vec<_>) = KINDS.into_iter().partition(|kind| self.wants_kind(*kind));
        let all = if let Some(channel) = self.among {
            doubtful.extend(unwanted.into_iter().flat_map(|kind| self.catalog.by_name(kind)));
            // An import can make somebody a member who has never logged in.
            doubtful.extend(self.chat.accounts.user_names().unlisted());
            doubtful.retain(|user| channels.is_member(*user, channel));
            channels.memberships.count(channel)
        } else {
            doubtful.retain(|user| self.catalog.get(*user).is_some_and(|it| self.wants_kind(it.kind)));
            wanted.into_iter().map(|kind| self.catalog.count(kind)).sum()
        };
        doubtful.retain(|user| !self.catalog.get(*user).is_some_and(|listing| self.wants(listing)));
        all - doubtful.len()
    }

    /// Hooks are not listed, and so not in the catalog.
    fn hooks(&self) -> impl Iterator<Item = Listing<AccountKind>> {
        let are_wanted = self.keys.kinds.contains(&AccountKind::Hook)
            && self.among.is_none()
            && !self.keys.admins
            && !self.keys.unclaimed;
        let hooks = are_wanted.then(|| self.chat.channels.hooks_seen_by(self.me)).into_iter().flatten();
        hooks.map(|hook| {
            Listing::new(hook, AccountKind::Hook, self.chat.accounts.user_names().display(hook), None)
        })
    }
}
