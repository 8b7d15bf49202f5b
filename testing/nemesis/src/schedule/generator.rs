//! Draws rounds of faults.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;

use fastrand::Rng;

use super::reserved::Reserved;
use super::{Draw, Pace, Round, ScheduledFault};
use crate::fault::{Fault, FaultKind, HOUR, Harm, Jump, LogHarm, Moment, Shape as Partition, Silence};
use crate::network::Node;
use papo_kit::cluster::{CLIENTS, Shape};

const YEAR: i64 = 365 * 24 * HOUR;

/// Draws one round after the other.
pub(super) struct Generator {
    rng: Rng,
    shape: Shape,
    pace: Pace,
    kinds: Vec<FaultKind>,
    remaining: VecDeque<FaultKind>,
    /// How many times every kind was drawn.
    passes: usize,
    /// The processes that use the previous release.
    previous: BTreeSet<Node>,
    /// Whether the last lasting jump went ahead.
    is_clock_ahead: bool,
}

impl Generator {
    pub(super) fn new(draw: &Draw) -> Self {
        let possible = |kind: &FaultKind| kind.impossible_with(draw.shape.servidores).is_none();
        Self {
            rng: Rng::with_seed(draw.seed),
            shape: draw.shape,
            pace: draw.pace,
            kinds: draw.kinds.iter().copied().filter(possible).collect(),
            remaining: VecDeque::new(),
            passes: 0,
            is_clock_ahead: false,
            previous: draw.shape.servidores().into_iter().chain(draw.shape.front()).collect(),
        }
    }

    /// Returns the kinds that it draws.
    pub(super) fn kinds(&self) -> &[FaultKind] {
        &self.kinds
    }

    /// Returns how often each kind was drawn at least.
    pub(super) fn passes(&self) -> usize {
        self.passes
    }

    pub(super) fn round(&mut self) -> Round {
        let count = match self.pace {
            Pace::Short => self.rng.usize(2..=4),
            Pace::Long => self.rng.usize(1..=4),
        };
        let mut reserved = Reserved::default();
        let faults = (0..count).map_while(|_| self.next_fault(&mut reserved)).collect();
        Round { faults, calm: self.span(100, 300, 4000) }
    }

    /// Returns a fault of the first remaining kind that fits with the reserved processes and ways. Kinds that do not fit move to
    /// the end, so that they do not block the others. A new pass begins only when no kind remains.
    fn next_fault(&mut self, reserved: &mut Reserved) -> Option<ScheduledFault> {
        if self.remaining.is_empty() {
            let mut kinds = self.kinds.clone();
            self.rng.shuffle(&mut kinds);
            self.remaining = kinds.into();
        }
        for _ in 0..self.remaining.len() {
            let kind = self.remaining.pop_front()?;
            if let Some(fault) = self.fault(kind, reserved) {
                self.passes += usize::from(self.remaining.is_empty());
                return Some(self.schedule(kind, fault));
            }
            self.remaining.push_back(kind);
        }
        None
    }

    fn schedule(&mut self, kind: FaultKind, fault: Fault) -> ScheduledFault {
        let after = self.span(0, 300, 3000);
        let lasts = match (self.pace, kind) {
            (Pace::Long, FaultKind::Freeze | FaultKind::FreezeFront) => {
                Duration::from_millis(self.rng.u64(1000..60_000))
            }
            // Long enough to fill the disk.
            (_, FaultKind::FullDisk) => self.span(2000, 3000, 15_000),
            // Long enough for an election, and for the coordinator to compare the clocks.
            (_, FaultKind::Clock(_)) => self.span(2000, 3000, 20_000),
            (_, FaultKind::Release) => Duration::ZERO,
            // Long enough for the member to leave.
            (_, FaultKind::Growth) => self.span(1500, 2500, 20_000),
            _ => self.span(400, 1500, 20_000),
        };
        ScheduledFault { after, lasts, fault, kind }
    }

    fn span(&mut self, least: u64, short: u64, long: u64) -> Duration {
        let most = match self.pace {
            Pace::Short => short,
            Pace::Long => long,
        };
        Duration::from_millis(self.rng.u64(least..=most))
    }

    /// Returns a fault of this kind that avoids everything reserved, or `None` if there is none.
    fn fault(&mut self, kind: FaultKind, reserved: &mut Reserved) -> Option<Fault> {
        let servidores = self.shape.servidores();
        let fault = match kind {
            FaultKind::KillOne => Fault::Kill(vec![self.one(servidores, reserved)?]),
            FaultKind::KillMajority => {
                let mut whom = servidores;
                self.rng.shuffle(&mut whom);
                whom.truncate(whom.len() / 2 + 1);
                Fault::Kill(reserved.all(whom)?)
            }
            FaultKind::KillAll => Fault::Kill(reserved.all([servidores, self.shape.front()].concat())?),
            FaultKind::KillFront => Fault::Kill(vec![self.one(self.shape.front(), reserved)?]),
            FaultKind::Stop => Fault::Stop(self.one([servidores, self.shape.front()].concat(), reserved)?),
            FaultKind::Freeze => Fault::Freeze(self.one(servidores, reserved)?),
            FaultKind::FreezeFront => Fault::Freeze(self.one(self.shape.front(), reserved)?),
            FaultKind::Cut(shape) => {
                let ways = self.partition(shape);
                // A closed connection is noticed in both directions, so a one-way cut must be silent.
                let silent = matches!(shape, Partition::OneWay | Partition::Ring);
                let hows = [Silence::Waits, Silence::Forgets, Silence::Tells];
                let how = *self.choose(if silent { &hows[..2] } else { &hows });
                Fault::Cut { shape, ways: reserved.ways(ways)?, how }
            }
            FaultKind::Slow => self.slow(reserved)?,
            FaultKind::Jam => {
                // A single servidor receives nothing from other servidores.
                let heard = if servidores.len() > 1 { servidores.clone() } else { Vec::new() };
                let to = self.choose(&[heard, self.shape.brokers()].concat()).clone();
                let from: Vec<Node> = servidores.into_iter().filter(|node| *node != to).collect();
                reserved.ways(from.iter().map(|from| (from.clone(), to.clone())).collect())?;
                Fault::Jam { to, from }
            }
            FaultKind::Wipe => Fault::Wipe(reserved.disk(|reserved| self.one(servidores, reserved))?),
            FaultKind::OldCopy => {
                let node = reserved.disk(|reserved| self.one(servidores, reserved))?;
                Fault::OldCopy { node, copy: self.rng.usize(..1000) }
            }
            FaultKind::FullDisk => {
                let node = self.one(servidores, reserved)?;
                Fault::FullDisk { node, room: self.rng.u64(64..256) << 10 }
            }
            FaultKind::ReadOnly => Fault::ReadOnly(self.one(servidores, reserved)?),
            FaultKind::Files(harm) => {
                // Nobody asks a dismissed servidor for its copy.
                reserved.members()?;
                reserved.all(servidores)?;
                // A running servidor may still have the bytes of a lost file in its memory.
                let restarts = harm == Harm::AllCopies || self.rng.bool();
                Fault::Files { harm, restarts, seed: self.rng.u64(..) }
            }
            FaultKind::Log(harm) => self.log(harm, reserved)?,
            FaultKind::Clock(jump) => self.clock(jump, reserved)?,
            FaultKind::Growth => self.dismissal(reserved)?,
            FaultKind::Garbage => Fault::Garbage { seed: self.rng.u64(..) },
            FaultKind::Flood => {
                let to = self.choose(&[servidores, self.shape.front()].concat()).clone();
                let most = if self.pace == Pace::Short { 60 } else { 400 };
                Fault::Flood { to, connections: self.rng.usize(20..=most) }
            }
            FaultKind::Deluge => {
                let most = if self.pace == Pace::Short { 3 } else { 12 };
                Fault::Deluge { seed: self.rng.u64(..), connections: self.rng.usize(1..=most) }
            }
            FaultKind::Requests => {
                let to = self.choose(&self.shape.brokers()).clone();
                let most = if self.pace == Pace::Short { 8 } else { 48 };
                Fault::Requests { to, connections: self.rng.usize(4..=most) }
            }
            FaultKind::Release => {
                reserved.members()?;
                let node = self.one([servidores, self.shape.front()].concat(), reserved)?;
                self.release(node)
            }
        };
        Some(fault)
    }

    fn choose<'a, T>(&mut self, from: &'a [T]) -> &'a T {
        &from[self.rng.usize(..from.len())]
    }

    fn one(&mut self, from: Vec<Node>, reserved: &mut Reserved) -> Option<Node> {
        let free: Vec<Node> = from.into_iter().filter(|node| !reserved.nodes.contains(node)).collect();
        let node = (!free.is_empty()).then(|| self.choose(&free).clone())?;
        reserved.nodes.insert(node.clone());
        Some(node)
    }

    pub(super) fn partition(&mut self, shape: Partition) -> Vec<(Node, Node)> {
        let mut servidores = self.shape.servidores();
        self.rng.shuffle(&mut servidores);
        let front = self.shape.front();
        let one = servidores[0].clone();
        let others = servidores[1..].to_vec();
        match shape {
            Partition::Isolated => both(&[one], &[others, front].concat()),
            Partition::Alone => both(&[one], &others),
            Partition::Ring => {
                let before = |n: usize| &servidores[(n + servidores.len() - 1) % servidores.len()];
                let all = servidores.iter().enumerate().flat_map(|(n, to)| {
                    let strangers = servidores.iter().filter(move |from| *from != before(n) && *from != to);
                    strangers.map(move |from| (from.clone(), to.clone()))
                });
                all.collect()
            }
            Partition::OneWay => {
                let mute = self.rng.bool();
                let all = others.into_iter();
                all.map(|other| if mute { (one.clone(), other) } else { (other, one.clone()) }).collect()
            }
            Partition::Bridge => {
                let (left, right) = others.split_at(others.len() / 2);
                both(left, right)
            }
            Partition::NoBrokers => both(&[one], &self.shape.brokers()),
            Partition::FrontAlone => both(&[self.choose(&front).clone()], &servidores),
            Partition::NoClients => {
                let to = self.choose(&[self.shape.brokers(), self.shape.proxies()].concat()).clone();
                both(&[CLIENTS.to_owned()], &[to])
            }
        }
    }

    fn slow(&mut self, reserved: &mut Reserved) -> Option<Fault> {
        let mut servidores = self.shape.servidores();
        self.rng.shuffle(&mut servidores);
        // A single servidor has no links to others.
        let ways = match self.rng.u8(u8::from(servidores.len() < 2)..3) {
            0 => both(&servidores[..1], &servidores[1..]),
            1 => both(&servidores, &[self.choose(&self.shape.front()).clone()]),
            _ => both(&[CLIENTS.to_owned()], &[self.shape.brokers(), self.shape.proxies()].concat()),
        };
        // The latency ranges from a neighbouring town to the other side of the world. Election timeouts are 400 ms.
        let latency = Duration::from_millis(self.rng.u64(5..=300));
        let bytes_per_second = self.rng.bool().then(|| self.rng.u32(16..512) << 10);
        Some(Fault::Slow { ways: reserved.ways(ways)?, latency, bytes_per_second })
    }

    fn log(&mut self, harm: LogHarm, reserved: &mut Reserved) -> Option<Fault> {
        // Nobody asks a dismissed servidor for its copy.
        reserved.members()?;
        let servidores = reserved.all(self.shape.servidores())?;
        let moments: &[Moment] = match harm {
            LogHarm::Bits | LogHarm::Pages => {
                &[Moment::Running, Moment::Election, Moment::Killed, Moment::Stopped]
            }
            LogHarm::End => {
                // A coordinator that is cut off may be outdated, and lack what the others lose.
                reserved.ways(both(&servidores, &servidores))?;
                &[Moment::Killed]
            }
            // A good copy may be left in the memory of a running servidor, or in the WAL of a killed one.
            LogHarm::Texts => &[Moment::Stopped],
        };
        Some(Fault::Log { harm, moment: *self.choose(moments), seed: self.rng.u64(..) })
    }

    /// The load cannot log in again, and a year ends its sessions. So its clients are cut off during such a jump, and lasting
    /// jumps go back and forth by hours.
    fn clock(&mut self, jump: Jump, reserved: &mut Reserved) -> Option<Fault> {
        let seconds = match jump {
            Jump::Lasting if self.is_clock_ahead => -3 * HOUR,
            Jump::Lasting => 3 * HOUR,
            Jump::Brief | Jump::AtRestart => *self.choose(&[3 * HOUR, YEAR, YEAR, -3 * HOUR, -YEAR]),
        };
        reserved.all(self.shape.servidores())?;
        let cut = match seconds {
            YEAR => reserved.ways(both(&[CLIENTS.to_owned()], &self.shape.brokers()))?,
            _ => Vec::new(),
        };
        if jump == Jump::Lasting {
            self.is_clock_ahead = seconds > 0;
        }
        Some(Fault::Clock { jump, seconds, cut })
    }

    /// Chooses a member to dismiss. It may also be killed or cut off at the same time, but then none of the remaining members may
    /// lose its disk. The last member of the previous release must stay, or the others could start to use the newer format.
    fn dismissal(&mut self, reserved: &mut Reserved) -> Option<Fault> {
        let mut whom = self.shape.servidores();
        if self.kinds.contains(&FaultKind::Release) {
            let mut old = whom.iter().filter(|node| self.previous.contains(*node));
            if let (Some(last), None) = (old.next().cloned(), old.next()) {
                whom.retain(|node| *node != last);
            }
        }
        let node = reserved.disk(|reserved| reserved.members().map(|()| self.choose(&whom).clone()))?;
        Some(Fault::Dismiss(node))
    }

    /// Switches a process to the other release. At least one servidor keeps the previous release until the end of the run.
    fn release(&mut self, node: Node) -> Fault {
        let servidores = self.shape.servidores();
        let old = self.previous.iter().filter(|node| servidores.contains(node)).count();
        let is_previous = self.previous.contains(&node);
        let is_last = old == 1 && is_previous && servidores.contains(&node);
        let previous = !is_previous || is_last;
        if previous {
            self.previous.insert(node.clone())
        } else {
            self.previous.remove(&node)
        };
        Fault::Release { node, previous, kindly: self.rng.bool() }
    }
}

/// Returns every way between a process in `left` and one in `right`, in both directions.
pub(super) fn both(left: &[Node], right: &[Node]) -> Vec<(Node, Node)> {
    let pairs = left.iter().flat_map(|a| right.iter().map(move |b| (a, b))).filter(|(a, b)| a != b);
    let ways: BTreeMap<(Node, Node), ()> =
        pairs.flat_map(|(a, b)| [((a.clone(), b.clone()), ()), ((b.clone(), a.clone()), ())]).collect();
    ways.into_keys().collect()
}
