//! One socket that subscribes, at all proxies, to new coordinators and to every topic that any session follows.

use std::collections::HashMap;
use std::sync::mpsc::Sender;
use std::time::Duration;

use papo_protocol::ConversationTopic;
use papo_protocol::clock::Instant;
use papo_protocol::wire::publication::Publication;
use papo_protocol::wire::topic::Topic;
use papo_transport::{Change, FanOut, Frames, Kind, Net, OpenError, SocketId, SocketOptions};

use crate::SessionId;

/// The minimum time between two reconnections to the proxies.
const REOPEN: Duration = Duration::from_secs(5);

pub(super) struct Subscriptions {
    socket: SocketId,
    proxies: FanOut,
    /// The sessions that follow each topic, including tips, in ascending order. The key is the topic in bytes, as it arrives.
    followers: HashMap<Vec<u8>, Vec<SessionId>>,
    /// Before this time it does not reconnect.
    kept_until: Instant,
    /// The topic on which a gateway's reports are echoed, and who waits for that.
    echo: Option<(Vec<u8>, Sender<()>)>,
}

impl Subscriptions {
    pub(super) fn open(net: &mut impl Net) -> Result<Self, OpenError> {
        let options = SocketOptions { receive_queue: 10_000, ..SocketOptions::default() };
        let socket = net.open(Kind::Subscribe, &options)?;
        let proxies = FanOut::new(socket);
        net.subscribe(socket, &Topic::Servers.to_bytes());
        Ok(Self { socket, proxies, followers: HashMap::new(), kept_until: Instant::ZERO, echo: None })
    }

    pub(super) fn socket(&self) -> SocketId {
        self.socket
    }

    pub(super) fn follow(&mut self, net: &mut impl Net, change: &Change) {
        if let Err(error) = self.proxies.follow(net, change) {
            tracing::warn!(%error, "cannot connect to proxy");
        }
    }

    pub(super) fn subscribe(&mut self, net: &mut impl Net, session: SessionId, of: &ConversationTopic) {
        for topic in topics(of) {
            let followers = self.followers.entry(topic).or_insert_with_key(|topic| {
                net.subscribe(self.socket, topic);
                Vec::new()
            });
            if let Err(place) = followers.binary_search(&session) {
                followers.insert(place, session);
            }
        }
    }

    pub(super) fn unsubscribe(&mut self, net: &mut impl Net, session: SessionId, of: &ConversationTopic) {
        for topic in topics(of) {
            let Some(followers) = self.followers.get_mut(&topic) else { continue };
            if let Ok(place) = followers.binary_search(&session) {
                followers.remove(place);
            }
            if followers.is_empty() {
                self.followers.remove(&topic);
                net.unsubscribe(self.socket, &topic);
            }
        }
    }

    pub(super) fn await_echo(&mut self, net: &mut impl Net, of: ConversationTopic, echoed: Sender<()>) {
        let topic = Topic::Tips(of).to_bytes();
        if self.echo.as_ref().is_none_or(|(known, _)| *known != topic) {
            net.subscribe(self.socket, &topic);
        }
        self.echo = Some((topic, echoed));
    }

    pub(super) fn note_echo(&self, frames: &Frames) {
        if let Some((topic, echoed)) = &self.echo
            && frames.first() == Some(topic)
        {
            let _stopped = echoed.send(());
        }
    }

    /// Decodes a publication and finds the sessions that follow its topic. Returns `None` if there are none: ZeroMQ
    /// matches topics by prefix, so messages on other topics arrive, too.
    pub(super) fn read(&self, frames: &Frames) -> Option<(Publication, &[SessionId])> {
        let [topic, payload] = frames.as_slice() else {
            tracing::debug!(frames = frames.len(), "not a publication");
            return None;
        };
        let followers = match self.followers.get(topic) {
            Some(followers) => followers.as_slice(),
            None if *topic == Topic::Servers.to_bytes() => &[],
            None => return None,
        };
        match Publication::decode(topic, payload) {
            Ok(publication) => Some((publication, followers)),
            Err(error) => {
                tracing::debug!(%error, "not a publication");
                None
            }
        }
    }

    /// Notes that publications wait to be read. Sessions may take them for lost, but only reconnecting would lose them.
    pub(super) fn note_backlog(&mut self, now: Instant) {
        self.kept_until = now + REOPEN;
    }

    /// Reconnects to all proxies, unless that was done recently.
    pub(super) fn reopen(&mut self, net: &mut impl Net, now: Instant) {
        if now < self.kept_until {
            return;
        }
        self.kept_until = now + REOPEN;
        tracing::debug!("deliveries are being lost, reconnecting to the proxies");
        let addresses: Vec<_> = self.proxies.addresses().collect();
        for address in addresses {
            if let Err(error) = self.proxies.reopen(net, address) {
                tracing::warn!(%error, "cannot connect to proxy");
            }
        }
    }
}

/// The topics of a conversation: one for its messages, one for tips and all other operations.
fn topics(of: &ConversationTopic) -> [Vec<u8>; 2] {
    [Topic::Messages(of.clone()).to_bytes(), Topic::Tips(of.clone()).to_bytes()]
}
