//! Publishes messages to subscribers, through all proxies.
//!
//! Every servidor stays connected to every proxy, although only the coordinator publishes: a PUB socket loses what it is given
//! before it is connected. For the same reason a new process holds its publications back until the proxies have had time to
//! connect, since it may become coordinator before that.

mod outbox;

use std::time::{Duration, Instant};

use papo_access::required_pass;
use papo_chat::ChatState;
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::Epoch;
use papo_protocol::wire::publication::{Announcement, Publication, Tip};
use papo_protocol::wire::stamp::Stamp;
use papo_protocol::wire::topic::Topic;
use papo_protocol::{ConversationTopic, Delivery, RegistrationRule, Signal};
use papo_service::Failure;
use papo_transport::{Change, FanOut, HostPort, Kind, Net, Resolver, SocketId, SocketOptions, TargetId};

use self::outbox::Outbox;

/// How long publications wait for a proxy whose address is known. If the first attempt to connect fails and the next ones take longer,
/// publications are lost, and our clients fetch them.
const CONNECTING: Duration = Duration::from_millis(200);

/// How long to wait for proxies while none of their addresses is known.
const UNKNOWN: Duration = Duration::from_secs(1);

/// How many messages are queued for each proxy. The socket keeps them even for a proxy that is gone, as long as its name resolves,
/// so they must fit into memory. Clients notice dropped messages by the index of the message before, and by the tips.
const QUEUE: usize = 10_000;

/// Decides which publications subscribers without a key get only with a pass.
#[derive(Clone, Copy)]
pub(crate) struct Passes<'a> {
    pub(crate) chat: &'a ChatState,
    /// The servidor's `--registration`.
    pub(crate) flag: RegistrationRule,
}

impl Passes<'_> {
    fn of(self, publication: &Publication) -> Option<String> {
        match publication.topic() {
            Topic::Messages(topic) | Topic::Tips(topic) => required_pass(self.chat, self.flag, &topic),
            Topic::Servers => None,
        }
    }
}

/// The socket that publishes to all proxies.
pub(crate) struct Proxies {
    targets: Vec<TargetId>,
    socket: SocketId,
    links: FanOut,
    outbox: Outbox,
    /// The epoch that was announced last, and when that was first done.
    announced: Option<(Epoch, WallTime)>,
}

impl Proxies {
    /// Connects to every address that `targets` resolve to, now and later.
    pub(crate) fn new(
        net: &mut impl Net,
        resolver: &mut Resolver,
        targets: &[HostPort],
    ) -> Result<Self, Failure> {
        let options = SocketOptions { send_queue: QUEUE, ..crate::links::options() };
        let socket = net.open(Kind::Publish, &options)?;
        let targets = targets.iter().map(|target| resolver.watch(target)).collect();
        Ok(Self {
            targets,
            socket,
            links: FanOut::new(socket),
            outbox: Outbox::new(Instant::now() + UNKNOWN),
            announced: None,
        })
    }

    /// Handles an address change. Returns false if it does not concern proxies.
    pub(crate) fn resolved(&mut self, net: &mut impl Net, change: &Change) -> bool {
        if !self.targets.contains(&change.target) {
            return false;
        }
        if let Err(error) = self.links.follow(net, change) {
            tracing::warn!(%error, "cannot connect to a proxy");
        }
        if !change.added.is_empty() {
            tracing::info!(proxies = ?change.added, "connecting");
            self.outbox.opens = self.outbox.opens.min(Instant::now() + CONNECTING);
        }
        true
    }

    /// Connects to all proxies again, after the network may have been cut. TCP would notice its end only after about as long
    /// again, and nothing would be delivered meanwhile.
    pub(crate) fn reconnect(&mut self, net: &mut impl Net) {
        for address in self.links.addresses().collect::<Vec<_>>() {
            if let Err(error) = self.links.reopen(net, address) {
                tracing::warn!(%error, "cannot connect to a proxy");
            }
        }
        self.outbox.opens = Instant::now() + CONNECTING;
    }

    /// Returns when [`Proxies::turn`] must be called, if publications are held back.
    pub(crate) fn deadline(&self) -> Option<Instant> {
        self.outbox.deadline()
    }

    /// Sends the publications that are due. If `more_follow`, they may wait a moment for those.
    pub(crate) fn turn(&mut self, net: &mut impl Net, more_follow: bool) {
        for frames in self.outbox.take(Instant::now(), more_follow) {
            // PUB drops what it cannot send. Subscribers notice by the previous index, and by tips.
            let _ = net.send(self.socket, frames);
        }
    }

    /// Sends all publications, unless the proxies are still being connected.
    pub(crate) fn flush(&mut self, net: &mut impl Net) {
        self.turn(net, false);
        net.flush(self.socket);
    }

    /// Publishes a change in the chat to everyone it concerns.
    pub(crate) fn publish(&mut self, net: &mut impl Net, passes: Passes<'_>, delivery: Delivery) {
        for (publication, stamp) in Publication::all_of(delivery) {
            self.send(net, passes.of(&publication), &publication, stamp);
        }
    }

    /// Publishes the last index of a topic, so that subscribers notice what they missed.
    pub(crate) fn tip(&mut self, net: &mut impl Net, passes: Passes<'_>, tip: Tip) {
        let tip = Publication::Tip(tip);
        self.send(net, passes.of(&tip), &tip, Stamp::Unordered);
    }

    /// Publishes something that is not in the log.
    pub(crate) fn signal(
        &mut self,
        net: &mut impl Net,
        passes: Passes<'_>,
        topic: ConversationTopic,
        signal: Signal,
    ) {
        let signal = Publication::Signal(topic, signal);
        self.send(net, passes.of(&signal), &signal, Stamp::Unordered);
    }

    /// Announces this servidor as the coordinator.
    pub(crate) fn announce(
        &mut self,
        net: &mut impl Net,
        coordinator: &str,
        epoch: Epoch,
        time: WallTime,
        clock: Lamport,
    ) {
        let since = self.announced.filter(|(last, _)| *last == epoch).map_or(time, |(_, since)| since);
        self.announced = Some((epoch, since));
        let announcement =
            Announcement { coordinator: coordinator.to_owned(), epoch, since: Some(since), time, clock };
        self.send(net, None, &Publication::Coordinator(announcement), Stamp::Epoch(epoch));
    }

    fn send(&mut self, net: &mut impl Net, pass: Option<String>, publication: &Publication, stamp: Stamp) {
        let (topic, payload) = publication.encode();
        debug_assert!(Topic::parse(&topic).is_some(), "everything published has a topic of the system");
        self.outbox.push([topic, payload, stamp.encode()].into_iter().chain(pass.map(Vec::from)).collect());
        if self.outbox.is_full() {
            self.flush(net);
        }
    }
}
