//! The state of a session that is logged in: what it follows, and how it catches up.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use papo_protocol::clock::{Instant, Now, WallTime};
use papo_protocol::log::{Index, Name};
use papo_protocol::operation::{Login, OperationReply};
use papo_protocol::wire::Service;
use papo_protocol::wire::limits::PAGE_ITEMS;
use papo_protocol::wire::reply::{Answer, Failure, Reason, SyncPage};
use papo_protocol::wire::request::{Body, RequestExtras};
use papo_protocol::{ConversationName, ConversationTopic, Record};

use super::call::{CallId, Purpose};
use super::stream::Stream;
use super::{Output, Session};
use crate::recent::Recent;
use crate::{Event, RequestOutcome, Saved};

/// How often the session token is renewed.
const RENEWAL: Duration = Duration::from_secs(24 * 3600);

/// With this many writes in [`Account::written`], a page is fetched, which keeps the saved state small.
const MANY_WRITTEN: usize = 64;

/// The account that the session is logged in to.
#[derive(Debug)]
pub(super) struct Account {
    pub(super) user: Name,
    pub(super) token: String,
    /// When the token was issued, by the chat's time: the machine of a client may sleep.
    pub(super) renewed: WallTime,
    pub(super) cluster: String,
    pub(super) stream: Stream,
    /// The topic subscribed to for each followed conversation, in order. A map would take three times the memory.
    topics: Vec<ConversationTopic>,
    pub(super) sync: Option<CallId>,
    /// The index of this session's latest join or leave. Pages made before it do not reflect it.
    pub(super) membership: Index,
    /// The number of messages that came from pages since the last [`Event::CaughtUp`].
    pub(super) missed: u64,
    /// Whether something may be missing, so that an [`Event::CaughtUp`] is due.
    pub(super) catching_up: bool,
    /// The index of the latest message that a page brought before its delivery arrived.
    pub(super) overdue: Option<Index>,
    /// See [`Saved::written`].
    pub(super) written: BTreeMap<Index, String>,
    /// Why the chat has rejected the session, until the application is told.
    pub(super) rejection: Option<Box<Failure>>,
    pub(super) postponed_tip: Option<Box<PostponedTip>>,
}

/// The highest of the tips that have revealed a gap, and count only from `due` on.
#[derive(Debug)]
pub(super) struct PostponedTip {
    pub(super) due: Instant,
    pub(super) of: ConversationName,
    pub(super) index: Index,
}

impl Account {
    /// The session token, which proves the identity.
    pub(super) fn session(&self) -> Option<String> {
        Some(self.token.clone()).filter(|token| !token.is_empty())
    }

    /// Returns whether deliveries are being lost. A page may overtake a delivery, so a message found on a page is no
    /// sign of loss by itself. It is one if nothing as new has been delivered by the next page.
    fn check_delivery(&mut self, late: &[Arc<Record>]) -> bool {
        let lost = self.overdue.take().is_some();
        let delivered_to_us = |record: &&Arc<Record>| match record.conversation() {
            Some(ConversationName::User(user)) => user == self.user.display,
            _ => true,
        };
        self.overdue = late.iter().rfind(delivered_to_us).map(|record| record.index);
        lost
    }

    fn remove_topic(&mut self, of: &ConversationName) -> Option<ConversationTopic> {
        let place = self.topics.binary_search_by(|topic| topic.of.cmp(of)).ok()?;
        Some(self.topics.remove(place))
    }

    pub(super) fn postpone_tip(&mut self, due: Instant, of: &ConversationName, index: Index) {
        let tip =
            self.postponed_tip.get_or_insert_with(|| Box::new(PostponedTip { due, of: of.clone(), index }));
        tip.due = tip.due.min(due);
        if index > tip.index {
            (tip.of, tip.index) = (of.clone(), index);
        }
    }

    pub(super) fn heard(&mut self, index: Index) {
        if self.overdue.is_some_and(|overdue| overdue <= index) {
            self.overdue = None;
        }
    }
}

impl Session {
    /// Without saved positions in this cluster, the session shows what comes after `start`.
    pub(super) fn log_in(&mut self, now: Now, user: Name, done: &OperationReply, saved: Saved, start: Index) {
        // Two logins may have been requested before either was answered.
        self.leave_all();
        let [token, cluster] = [&done.session, &done.cluster].map(|it| it.clone().unwrap_or_default());
        // Indexes of another cluster mean nothing in this one. Release 3e71388 saved no cluster, but only its own returns its token.
        let is_old = saved.cluster.is_empty() && !token.is_empty() && token == saved.token;
        let same = saved.user == user.display && (cluster == saved.cluster || is_old);
        let saved =
            if same { saved } else { Saved { token: saved.token, complete: start, ..Saved::default() } };
        let stream = Stream::resume(&user.display, &saved);
        // A browser can forge its positions, so a guest hears only what a servidor names.
        let known = stream.topics().filter(|_| !done.guest);
        // Private conversations have secret topics. The answer to the login and the first page contain them.
        let mut topics: Vec<_> = known.cloned().map(ConversationTopic::public).collect();
        topics.shrink_to_fit();
        self.out.extend(topics.iter().cloned().map(Output::Subscribe));
        self.tell(Event::LoggedIn { user: user.display.clone() });
        for (channel, after) in stream.channels() {
            let channel = channel.to_owned();
            self.out.push_back(Output::Tell(Event::Following { channel, after }));
        }
        saved.written.values().for_each(|request| self.own.insert(request.as_str().into()));
        self.account = Some(Account {
            user,
            token: if token.is_empty() { saved.token } else { token },
            renewed: self.time,
            cluster,
            stream,
            topics,
            sync: None,
            membership: 0,
            missed: 0,
            catching_up: true,
            overdue: None,
            written: saved.written,
            rejection: None,
            postponed_tip: None,
        });
        self.progressed = true;
        self.sync(now);
        // The subscriptions may have taken effect only after the first page was made.
        self.pulse.sync_soon(now.instant);
    }

    /// Replaces the session token.
    pub(super) fn renewed(&mut self, token: String) {
        if let Some(account) = self.account.as_mut().filter(|_| !token.is_empty()) {
            (account.token, account.renewed) = (token, self.time);
            self.progressed = true;
        }
    }

    /// Renews the session token regularly, since it expires after some weeks.
    fn renew(&mut self, now: Now) {
        let Some(account) = &mut self.account else { return };
        if self.time >= account.renewed.plus(RENEWAL) {
            account.renewed = self.time;
            self.open(
                now,
                Purpose::Renewal,
                Body::Write(Login::default().into()),
                RequestExtras::default(),
                None,
            );
        }
    }

    /// Notes a write whose answer has come before its record.
    pub(super) fn await_record(&mut self, now: Now, index: Index, request: String) {
        let Some(account) = self.account.as_mut().filter(|account| index > account.stream.complete()) else {
            return;
        };
        account.written.insert(index, request);
        if account.written.len() >= MANY_WRITTEN {
            self.pulse.sync_now(now.instant);
        }
        self.progress_soon(now);
    }

    pub(super) fn note_membership(&mut self, index: Index) {
        if let Some(account) = &mut self.account {
            account.membership = account.membership.max(index);
        }
    }

    pub(super) fn follow(&mut self, now: Now, topic: ConversationTopic, after: Index) {
        let Some(account) = &mut self.account else { return };
        let channel = topic.of.name().to_owned();
        let after = account.stream.follow(&channel, after);
        self.hear_at(now, Some(topic));
        if let Some(after) = after {
            self.progressed = true;
            self.tell(Event::Following { channel, after });
        }
    }

    /// Subscribes to the current topic of a conversation, if it is known and not subscribed to already.
    pub(super) fn hear_at(&mut self, now: Now, topic: Option<ConversationTopic>) {
        let (Some(account), Some(topic)) = (&mut self.account, topic) else { return };
        if account.topics.binary_search(&topic).is_err() {
            self.out.extend(account.remove_topic(&topic.of).map(Output::Unsubscribe));
            account.topics.reserve_exact(1);
            account.topics.insert(account.topics.partition_point(|it| *it < topic), topic.clone());
            self.out.push_back(Output::Subscribe(topic));
            // Something may have been published before the subscription took effect.
            self.pulse.sync_soon(now.instant);
        }
    }

    pub(super) fn unfollow(&mut self, channel: &str) {
        let Some(account) = &mut self.account else { return };
        if let Some(upto) = account.stream.unfollow(channel) {
            self.progressed = true;
            let topic = account.remove_topic(&ConversationName::Channel(channel.to_owned()));
            self.out.extend(topic.map(Output::Unsubscribe));
            self.tell(Event::Unfollowed { channel: channel.to_owned(), upto });
        }
    }

    /// Holds all deliveries until the missing messages were fetched.
    pub(super) fn catch_up(&mut self, now: Now) {
        let Some(account) = &mut self.account else { return };
        account.catching_up = true;
        account.stream.hold();
        if account.sync.is_none() {
            self.sync(now);
        }
    }

    pub(super) fn lose(&mut self) {
        self.tell(Event::Lost);
        if let Some(account) = &mut self.account {
            account.catching_up = true;
            account.stream.hold();
        }
    }

    pub(super) fn sync(&mut self, now: Now) {
        let Some(account) = &self.account else { return };
        let (since, at) = (account.stream.complete(), account.stream.complete_at());
        self.pulse.syncing();
        let call =
            self.open(now, Purpose::Sync, Body::sync(since, at, PAGE_ITEMS), RequestExtras::default(), None);
        self.account.as_mut().expect("looked at above").sync = Some(call);
    }

    pub(super) fn synced(&mut self, now: Now, seen: Index, index: Index, outcome: RequestOutcome) {
        let Some(account) = &mut self.account else { return };
        match outcome {
            RequestOutcome::Stored(Answer::Sync(page)) => {
                account.sync = None;
                self.take_page(now, seen, index, page);
                self.renew(now);
            }
            outcome => {
                let other = || Failure::new(Service::SYNC, Reason::Other);
                let failure = outcome.failure().cloned().unwrap_or_else(other);
                // `sync` stays set, so no further page is requested.
                account.rejection = Some(Box::new(failure));
                account.stream.hold();
                self.report_rejection();
            }
        }
    }

    /// Ends a rejected session, unless a write is in flight. That write may be the cause, such as a logout, and applications
    /// stop listening for its answer once they hear of the rejection.
    pub(super) fn report_rejection(&mut self) {
        if self.writing.is_none()
            && let Some(failure) = self.account.as_mut().and_then(|account| account.rejection.take())
        {
            self.refuse_waiting_writes(&failure);
            self.leave_all();
            self.tell(Event::SessionRejected(*failure));
        }
    }

    fn take_page(&mut self, now: Now, seen: Index, index: Index, page: SyncPage) {
        if let Some(account) = &mut self.account
            && let Some(last) = page.restored.or_else(|| account.stream.fork(&page, self.seen, self.time))
        {
            account.stream.rewind(last);
            account.membership = 0;
            account.catching_up = true;
            account.overdue = None;
            self.progressed = true;
            self.tell(Event::Restored { upto: last });
        }
        self.follow_exactly(now, &page.channels, page.inbox.clone(), index);
        let Some(account) = &mut self.account else { return };
        let progress = page.upto > account.stream.complete();
        let more = page.more;
        self.seen = self.seen.max(page.upto);
        self.progressed |= progress;
        let mut show = Vec::new();
        account.stream.page(page, self.time, &mut show);
        account.written.retain(|index, _| *index > account.stream.complete());
        let late = show.len();
        let missed = account.catching_up;
        let again = more && progress;
        let whole = !again && account.stream.release(&mut show) && !more;
        let lost = if missed { false } else { account.check_delivery(&show[..late]) };
        for (number, record) in show.into_iter().enumerate() {
            self.show(now, record, missed && number < late);
        }
        if again {
            return self.sync(now);
        }
        self.pulse.synced(now.instant);
        if lost {
            self.out.push_back(Output::SubscriptionLost);
        }
        if whole {
            self.forget_ended_writes();
            self.tell_caught_up();
        }
        if !whole && seen < self.seen {
            self.pulse.sync_now(now.instant);
        } else if !whole || late > 0 {
            self.pulse.sync_soon(now.instant);
        }
    }

    /// A session may last for weeks, and its ids would come to outweigh everything else.
    fn forget_ended_writes(&mut self) {
        // Only a session that reports its progress notes the writes whose records it awaits.
        let awaits_none =
            self.options.progress && self.account.as_ref().is_some_and(|it| it.written.is_empty());
        if self.is_lean && awaits_none && self.writing.is_none() {
            self.own = Recent::default();
        }
    }

    fn tell_caught_up(&mut self) {
        let Some(account) = &mut self.account else { return };
        let missed = std::mem::take(&mut account.missed);
        if std::mem::take(&mut account.catching_up) {
            let upto = account.stream.complete();
            self.tell(Event::CaughtUp { upto, missed });
        }
    }

    /// Follows exactly the channels that the servidor lists for the user at `index`. The user may have joined or left
    /// through another session, or in a process that ended before it got the answer.
    fn follow_exactly(
        &mut self,
        now: Now,
        channels: &[ConversationTopic],
        inbox: Option<ConversationTopic>,
        index: Index,
    ) {
        let Some(account) = &self.account else { return };
        // The page is older than our latest join or leave, so it lacks what we joined since. But if a channel we
        // followed before that is missing from it, we leave the channel, and the next page adds it again if necessary.
        let outdated = index < account.membership;
        let after = account.stream.complete();
        let followed = account.stream.channels();
        let gone = followed.filter(|(channel, last)| {
            (!outdated || *last < index) && !channels.iter().any(|listed| listed.of.name() == *channel)
        });
        let gone: Vec<String> = gone.map(|(channel, _)| channel.to_owned()).collect();
        for channel in &gone {
            self.unfollow(channel);
        }
        if !outdated {
            self.hear_at(now, inbox);
            for topic in channels {
                self.follow(now, topic.clone(), after);
            }
        } else if !gone.is_empty() {
            self.pulse.sync_soon(now.instant);
        }
    }

    /// Ends all subscriptions.
    pub(crate) fn leave_all(&mut self) {
        if let Some(account) = self.account.take() {
            self.out.extend(account.topics.into_iter().map(Output::Unsubscribe));
        }
    }
}
