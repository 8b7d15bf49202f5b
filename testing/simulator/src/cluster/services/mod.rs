//! The real services around the servidores, in a share of the runs: the broker's dispatcher, the proxy's fan-out, the
//! referencia's registry, and clients' sessions. The simulator drives them as their services do, and passes the real frames
//! between them.
//!
//! Brokers, proxies and the referencia are killed now and then, and start again without any memory.
//!
//! Not simulated: sockets and their options, SQLite (pages are read from what the core puts out), and users that log in again
//! from elsewhere.

mod brokers;
mod copies;
mod mending;
mod people;
mod proxies;
mod ranks;
mod requests;
mod strangers;
mod wires;

use papo_protocol::clock::{Instant, Now, WallTime};
use papo_protocol::wire::reply::Reply;
use papo_servidor::requests::Job;
use papo_transport::Frames;

use self::brokers::Broker;
use self::people::Person;
use self::proxies::RealProxy;
use self::ranks::Ranks;
use self::requests::AllRequests;
pub(super) use self::requests::BrokerLife;
use self::wires::{End, Wires};
use super::time::{MS, S, START, Time, US};
use super::{Cluster, Event};
use crate::coverage::Happening;
use crate::plan::ServicesPlan;

/// The services of a run.
pub(super) struct Services {
    brokers: Vec<Broker>,
    proxies: Vec<RealProxy>,
    people: Vec<Person>,
    requests: AllRequests,
    ranks: Ranks,
    wires: Wires,
    /// Whether brokers only serve clients with keys.
    strict: bool,
    /// The reply to a direct request that the run waits for.
    operators_reply: Option<Reply>,
}

/// An event at one of the services.
#[derive(Debug)]
pub(super) enum ServiceEvent {
    /// Frames arrive at a broker, from a client or a servidor.
    AtBroker {
        broker: usize,
        life: u64,
        side: Side,
        frames: Frames,
    },
    BrokerWakes {
        broker: usize,
        life: u64,
    },
    BrokerStarts {
        broker: usize,
    },
    /// Frames of a broker arrive at a servidor.
    AtServidor {
        node: usize,
        generation: u64,
        broker: usize,
        life: u64,
        frames: Frames,
    },
    /// A servidor runs a job for a request, such as a read from the disk.
    RunsJob {
        node: usize,
        generation: u64,
        job: Job,
    },
    MenderTicks {
        node: usize,
        generation: u64,
    },
    /// A servidor's disk runs a job of its repairer.
    ExaminesChunk {
        node: usize,
        generation: u64,
        job: papo_chat::repair::Job,
    },
    /// A servidor sends its heartbeat to the brokers.
    Heartbeat {
        node: usize,
        generation: u64,
    },
    AsksRank {
        node: usize,
        generation: u64,
    },
    RanksStart,
    /// A broker or a proxy is no longer cut off from a servidor.
    Mended {
        end: End,
        node: usize,
    },
    AtProxy {
        proxy: usize,
        life: u64,
        frames: Frames,
    },
    ProxyStarts {
        proxy: usize,
    },
    /// An answer arrives at a client.
    Answered {
        person: usize,
        frames: Frames,
    },
    /// A publication arrives at a client.
    Delivered {
        person: usize,
        topic: Vec<u8>,
        payload: Vec<u8>,
    },
    PersonWakes {
        person: usize,
    },
    /// A person sends the next request.
    PersonRequests {
        person: usize,
    },
}

/// The side of a broker that frames come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Side {
    Clients,
    Servidores,
}

impl Cluster {
    /// Adds the services: two brokers, two proxies, a referencia, and the planned clients. `seed` decides what their connections
    /// lose.
    pub fn surround(&mut self, plan: &ServicesPlan, has_files: bool, seed: u64) {
        let services = Services {
            brokers: (0..2).map(Broker::new).collect(),
            proxies: (0..2).map(|_| RealProxy::default()).collect(),
            people: (0..plan.people).map(|number| Person::new(number, plan, has_files)).collect(),
            requests: AllRequests::default(),
            ranks: Ranks::new(),
            wires: Wires::new(seed),
            strict: plan.strict,
            operators_reply: None,
        };
        self.services = Some(Box::new(services));
        for node in &mut self.nodes {
            node.rank = None;
        }
        for broker in 0..2 {
            self.at(MS, ServiceEvent::BrokerStarts { broker });
        }
        for person in 0..plan.people {
            self.at(10 * MS, ServiceEvent::PersonRequests { person });
        }
    }

    /// Connects a process that was started to the brokers and the referencia.
    pub(super) fn service_starts(&mut self, node: usize) {
        if self.services.is_some() {
            let generation = self.nodes[node].generation;
            self.at(MS, ServiceEvent::Heartbeat { node, generation });
            self.at(2 * MS, ServiceEvent::AsksRank { node, generation });
        }
        if self.reference_log.is_one_machine {
            self.resume_mending(node);
        }
    }

    pub(super) fn service_happens(&mut self, event: ServiceEvent) {
        match event {
            ServiceEvent::AtBroker { broker, life, side, frames } => {
                self.at_broker(broker, life, side, frames);
            }
            ServiceEvent::BrokerWakes { broker, life } => self.broker_wakes(broker, life),
            ServiceEvent::BrokerStarts { broker } => self.broker_starts(broker),
            ServiceEvent::AtServidor { node, generation, broker, life, frames } => {
                self.at_servidor(node, generation, (broker, life), frames);
            }
            ServiceEvent::RunsJob { node, generation, job } => {
                self.runs_job(node, generation, job);
            }
            ServiceEvent::MenderTicks { node, generation } => self.mender_ticks(node, generation),
            ServiceEvent::ExaminesChunk { node, generation, job } => {
                self.examines_chunk(node, generation, job);
            }
            ServiceEvent::Heartbeat { node, generation } => self.heartbeat(node, generation),
            ServiceEvent::AsksRank { node, generation } => self.asks_rank(node, generation),
            ServiceEvent::RanksStart => self.services_mut().ranks.start(),
            ServiceEvent::Mended { end, node } => self.wire_is_mended(end, node),
            ServiceEvent::AtProxy { proxy, life, frames } => self.at_proxy(proxy, life, frames),
            ServiceEvent::ProxyStarts { proxy } => self.services_mut().proxies[proxy].start(),
            ServiceEvent::Answered { person, .. } if person == usize::from(strangers::STRANGER) => {
                self.coverage.count(Happening::ToldNothing);
            }
            ServiceEvent::Answered { person, frames } => self.person_is_answered(person, &frames),
            ServiceEvent::Delivered { person, topic, payload } => {
                self.person_is_delivered(person, &topic, &payload);
            }
            ServiceEvent::PersonWakes { person } => self.person_wakes(person),
            ServiceEvent::PersonRequests { person } => self.person_requests(person),
        }
    }

    /// Gives every person a fresh write and a fresh read.
    pub(super) fn probe_people(&mut self) {
        let count = self.services.as_ref().map_or(0, |services| services.people.len());
        for person in 0..count {
            self.services_mut().people[person].probe();
            self.at(MS, ServiceEvent::PersonRequests { person });
        }
    }

    /// Whether no person has anything left to do, except to wait for a file whose last copy a broken servidor may have.
    pub fn people_are_done(&self) -> bool {
        let may_lack_files =
            || self.reference_log.is_one_machine && (0..self.nodes.len()).any(|node| self.is_broken(node));
        let is_done = |person: &Person| person.is_done() || person.waits_for_file() && may_lack_files();
        self.services.as_ref().is_none_or(|services| services.people.iter().all(is_done))
    }

    fn services_mut(&mut self) -> &mut Services {
        self.services.as_mut().expect("these events only happen where there are services")
    }

    fn at(&mut self, after: Time, event: ServiceEvent) {
        self.schedule(self.now + after, Event::Service(event));
    }

    /// Schedules an event after the delay of a message between services.
    fn soon(&mut self, event: ServiceEvent) {
        let after = self.rng.u64(50 * US..300 * US);
        self.at(after, event);
    }

    /// Returns the clocks of services whose clocks do not matter.
    fn plain_now(&self) -> Now {
        // Zero would mean "never".
        let instant = Instant::from_nanos(self.now + S);
        Now { instant, wall: WallTime::from_nanos(START + i64::try_from(self.now).expect("runs are short")) }
    }

    /// Converts an instant of those clocks to virtual time.
    fn plain_moment(instant: Instant) -> Time {
        instant.as_nanos().saturating_sub(S)
    }
}
