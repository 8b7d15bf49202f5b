//! Proxies: the real fan-out between coordinators, which publish, and subscribers.

use papo_protocol::log::Index;
use papo_protocol::wire::publication::{Publication, Tip};
use papo_protocol::wire::stamp::Stamp;
use papo_protocol::{ConversationTopic, Delivery};
use papo_proxy::fan_out::{Dropped, FanOut};
use papo_transport::Frames;

use super::ServiceEvent;
use super::wires::End;
use crate::cluster::Cluster;
use crate::cluster::time::{Time, US};
use crate::coverage::Happening;

/// How long a publication takes on each connection. It is constant, so publications arrive in order.
const HOP: Time = 150 * US;

/// A proxy. It forgets everything when it is killed.
#[derive(Default)]
pub(super) struct RealProxy {
    fan_out: FanOut,
    down: bool,
    life: u64,
}

impl RealProxy {
    pub(super) fn start(&mut self) {
        if self.down {
            *self = Self { life: self.life + 1, ..Self::default() };
        }
    }
}

impl Cluster {
    /// Kills a proxy and starts it again after `down`.
    pub fn kill_proxy(&mut self, proxy: usize, down: Time) {
        let Some(services) = &mut self.services else { return };
        if !std::mem::replace(&mut services.proxies[proxy].down, true) {
            self.coverage.count(Happening::ProxyKilled);
        }
        self.at(down, ServiceEvent::ProxyStarts { proxy });
    }

    /// Publishes a message to all proxies, as a coordinator does.
    pub(in crate::cluster) fn publish(&mut self, node: usize, delivery: &Delivery) {
        if self.services.is_some() {
            for (publication, stamp) in Publication::all_of(delivery.clone()) {
                self.send_to_proxies(node, &publication, stamp);
            }
        }
    }

    /// Publishes the last index of a conversation, as a coordinator does.
    pub(in crate::cluster) fn tell_tip(&mut self, node: usize, of: &ConversationTopic, index: Index) {
        let Some(replica) = self.nodes[node].replica.as_ref().filter(|_| self.services.is_some()) else {
            return;
        };
        let tip = Tip { of: of.clone(), index, time: replica.chat().time(), clock: replica.chat().lamport() };
        self.send_to_proxies(node, &Publication::Tip(tip), Stamp::Unordered);
    }

    pub(super) fn send_to_proxies(&mut self, node: usize, publication: &Publication, stamp: Stamp) {
        let (topic, payload) = publication.encode();
        let frames = vec![topic, payload, stamp.encode()];
        for proxy in 0..self.services_mut().proxies.len() {
            if self.wire_loses(End::Proxy(proxy), node) {
                continue;
            }
            let life = self.services_mut().proxies[proxy].life;
            self.at(HOP, ServiceEvent::AtProxy { proxy, life, frames: frames.clone() });
        }
    }

    pub(super) fn at_proxy(&mut self, proxy: usize, life: u64, frames: Frames) {
        let it = &mut self.services_mut().proxies[proxy];
        if it.down || it.life != life {
            return;
        }
        let forward = match it.fan_out.take(frames) {
            Ok(forward) => forward,
            Err(Dropped::Stale) => return,
            Err(why) => panic!("P8 delivery: a proxy dropped what a coordinator published: {why}"),
        };
        let [key, payload] = forward.frames.as_slice() else { panic!("a proxy forwards two frames") };
        let people = self.services_mut().people.iter().enumerate();
        let followers: Vec<_> =
            people.filter_map(|(person, it)| Some((person, it.subscriptions.get(key)?.clone()))).collect();
        for (person, topic) in followers {
            if self.network.loss > 0.0 && self.rng.f64() < self.network.loss {
                self.coverage.count(Happening::PublicationLost);
                continue;
            }
            self.at(HOP, ServiceEvent::Delivered { person, topic, payload: payload.clone() });
        }
    }
}
