//! Creates plans from seeds.

use super::{
    ClientPlan, Fault, LogDamage, LogFault, NetworkPlan, Plan, Planned, Point, ServicesPlan, ServidorPlan,
    Victims, Whom,
};

const MS: u64 = 1_000;
const S: u64 = 1_000_000;
/// Mixed into the seed for floods. They have their own random numbers, so that plans without floods stay as they are.
const FLOODS: u64 = 0xF100_D000;
/// Mixed into the seed for cuts around brokers and proxies, for the same reason.
const CUTS: u64 = 0xC075_0000;
/// Mixed into the seed for files, for the same reason. One plan in three has them.
const FILES: u64 = 0xF11E_5000;
/// Mixed into the seed for departures, for the same reason. One plan in four has them.
const DEPARTURES: u64 = 0xDE9A_0000;
/// Mixed into the seed for the faults of one machine, for the same reason.
const ONE_MACHINE: u64 = 0x1AAC_0000;
/// Mixed into the seed for damage to logs, for the same reason.
const LOG_DAMAGE: u64 = 0xDA3A_6E00;
/// Jumps of a clock that all servidores share, in hours.
const SHARED_JUMPS: [i64; 6] = [3, 5 * 24, 365 * 24, 365 * 24, -3, -365 * 24];
/// Errors of a wrong clock, in milliseconds: about 76 years ahead, and about 32 years behind.
const LIES: [i64; 2] = [2_400_000_000_000, -1_000_000_000_000];

pub(super) fn plan(seed: u64) -> Plan {
    let mut rng = fastrand::Rng::with_seed(seed ^ 0x5EED);
    let rng = &mut rng;
    let founders = [1, 2, 3, 3, 3, 3, 3, 4, 5, 7][rng.usize(..10)];
    // One plan in three grows and shrinks.
    let spares = if rng.u8(..3) == 0 { rng.usize(1..3).min(7 - founders) } else { 0 };
    let grows = spares > 0 || rng.u8(..8) == 0;
    let count = founders + spares;
    let chaos = rng.u64(2..9) * S;
    let mut healing: Vec<usize> = (0..count).collect();
    rng.shuffle(&mut healing);
    Plan {
        seed,
        servidores: servidores(rng, count, founders, grows),
        network: network(rng),
        sync: [(50, 200), (200, 5 * MS), (MS, 30 * MS)][rng.usize(..3)],
        clients: clients(rng),
        services: None,
        limit: None,
        files: fastrand::Rng::with_seed(seed ^ FILES).u8(..3) == 0,
        departures: fastrand::Rng::with_seed(seed ^ DEPARTURES).u8(..4) == 0,
        one_machine: false,
        chaos,
        faults: faults(rng, count, chaos, grows),
        healing,
    }
    .with_services(rng)
    .with_floods(&mut fastrand::Rng::with_seed(seed ^ FLOODS))
    .with_cuts(&mut fastrand::Rng::with_seed(seed ^ CUTS))
    .on_one_machine(&mut fastrand::Rng::with_seed(seed ^ ONE_MACHINE))
    .with_log_damage(&mut fastrand::Rng::with_seed(seed ^ LOG_DAMAGE))
}

impl Plan {
    /// In one plan of twelve few requests may wait, and floods exceed that limit.
    fn with_floods(mut self, rng: &mut fastrand::Rng) -> Self {
        if rng.u8(..12) > 0 {
            return self;
        }
        let limit = rng.usize(16..64);
        self.limit = Some(limit);
        for _ in 0..rng.usize(1..5) {
            let whom = whom(rng, self.servidores.len());
            let fault = Fault::Flood(whom, rng.usize(limit..limit * 4));
            self.faults.push(Planned { at: rng.u64(..self.chaos), fault });
        }
        self.faults.sort_by_key(|planned| planned.at);
        self
    }

    /// If there are services, cuts off brokers and proxies from some servidores now and then.
    fn with_cuts(mut self, rng: &mut fastrand::Rng) -> Self {
        if self.services.is_none() {
            return self;
        }
        for _ in 0..rng.usize(..4) {
            let nodes = (0..self.servidores.len()).filter(|_| rng.bool()).collect();
            let (end, span) = (rng.usize(..2), [100 * MS, 500 * MS, 3 * S][rng.usize(..3)]);
            let fault = if rng.bool() {
                Fault::CutBroker(end, nodes, span)
            } else {
                Fault::CutProxy(end, nodes, span)
            };
            self.faults.push(Planned { at: rng.u64(..self.chaos), fault });
        }
        self.faults.sort_by_key(|planned| planned.at);
        self
    }

    /// In half of the plans with services, all servidores share one clock, and something harms their files.
    fn on_one_machine(mut self, rng: &mut fastrand::Rng) -> Self {
        if self.services.is_none() || rng.bool() {
            return self;
        }
        self.one_machine = true;
        self.files = true;
        for servidor in &mut self.servidores {
            servidor.offset = 0;
            servidor.starts = 0;
        }
        // The chat must first have something to lose, and must often run while the clock is wrong.
        self.chaos += S;
        self.faults.iter_mut().for_each(|planned| planned.at += S);
        self.faults.retain(|planned| !matches!(planned.fault, Fault::Jump(..)) && rng.bool());
        for _ in 0..rng.usize(2..7) {
            let at = rng.u64(S..self.chaos);
            let hours = SHARED_JUMPS[rng.usize(..SHARED_JUMPS.len())];
            let fault = match rng.u8(..8) {
                0 => Fault::HarmSameFiles,
                1 | 2 => Fault::HarmDifferentFiles,
                3 => Fault::ClockStep(hours),
                _ => {
                    self.faults.push(Planned { at: at + rng.u64(1..4 * S), fault: Fault::ClockError(0) });
                    Fault::ClockError(hours)
                }
            };
            let restarts = rng.u8(..4) == 0;
            let faults = if restarts { vec![Fault::CrashAll, fault, Fault::StartAll] } else { vec![fault] };
            self.faults.extend(faults.into_iter().map(|fault| Planned { at, fault }));
        }
        self.faults.sort_by_key(|planned| planned.at);
        self
    }

    /// In one plan of three, logs are damaged: while their servidores run, while they are stopped, and during elections.
    fn with_log_damage(mut self, rng: &mut fastrand::Rng) -> Self {
        if rng.u8(..3) > 0 {
            return self;
        }
        // With fewer other faults, the chat more often has something to lose.
        if rng.bool() {
            self.faults.retain(|_| rng.u8(..3) == 0);
        }
        self.chaos += S;
        let (count, may_destroy) = (self.servidores.len(), rng.u8(..6) == 0);
        for _ in 0..rng.usize(2..9) {
            let at = rng.u64(S..self.chaos);
            let (whom, later) = (whom(rng, count), at + some_time(rng));
            let victims = [Victims::One(whom), Victims::AllAlike, Victims::AllApart][rng.usize(..3)];
            let damage = log_damage(rng);
            let fault = match rng.u8(..16) {
                0 => Fault::LoseText,
                1 => Fault::LoseNote(whom, rng.u64(1..20)),
                _ => Fault::DamageLogs(LogFault { victims, damage, may_destroy }),
            };
            let mut faults = match rng.u8(..5) {
                0 | 1 => vec![(at, fault)],
                2 => vec![(at, Fault::CrashAll), (at, fault), (at, Fault::StartAll)],
                3 => vec![(at, Fault::Crash(whom, point(rng))), (at, fault)],
                _ => vec![
                    (at - rng.u64(..700 * MS), Fault::Crash(Whom::Coordinator(0), Point::AtOnce)),
                    (at, fault),
                ],
            };
            faults.push((later, Fault::StartAll));
            faults.extend(
                (damage == LogDamage::Wal).then(|| (at.saturating_sub(some_time(rng)), Fault::Checkpoint)),
            );
            self.faults.extend(faults.into_iter().map(|(at, fault)| Planned { at, fault }));
        }
        self.faults.sort_by_key(|planned| planned.at);
        self
    }

    /// Adds the services to one plan in eight, which then has fewer clients without sessions.
    fn with_services(mut self, rng: &mut fastrand::Rng) -> Self {
        if rng.u8(..8) > 0 {
            return self;
        }
        self.clients.truncate(1);
        // The messages of these clients pass through proxies, which accept no more than a client may send.
        self.clients.iter_mut().for_each(|client| client.wordy = 0);
        let think = [MS, 20 * MS, 200 * MS][rng.usize(..3)];
        // Some plans have so many long messages that they do not fit into one page.
        let (wordy, more) = if self.seed.is_multiple_of(16) { (8_000, 3) } else { (0, 1) };
        let (people, requests) = (rng.usize(1..4), rng.usize(20..60) * more);
        self.services = Some(ServicesPlan { people, requests, think, wordy, strict: rng.bool() });
        for _ in 0..rng.usize(..6) {
            let down = [MS, 100 * MS, 2 * S][rng.usize(..3)];
            let fault = match rng.u8(..5) {
                0 | 1 => Fault::KillBroker(rng.usize(..2), down),
                2 | 3 => Fault::KillProxy(rng.usize(..2), down),
                _ => Fault::KillReferencia(down),
            };
            self.faults.push(Planned { at: rng.u64(..self.chaos), fault });
        }
        self.faults.sort_by_key(|planned| planned.at);
        self
    }
}

fn servidores(rng: &mut fastrand::Rng, count: usize, founders: usize, grows: bool) -> Vec<ServidorPlan> {
    // At most one clock is wrong, and only where three or more voters always remain.
    let honest_majority = founders >= 3 && !grows;
    let liar = rng.usize(..count * 3);
    let lie = LIES[rng.usize(..2)];
    let mut starts = 0;
    (0..count)
        .map(|number| {
            if rng.u8(..4) == 0 {
                starts += some_time(rng);
            }
            let lies = number == liar && honest_majority;
            ServidorPlan {
                starts,
                drift: rng.i64(-100..100),
                offset: rng.i64(-50..50) + if lies { lie } else { 0 },
                ranked: rng.u8(..10) > 0,
                founds: number < founders,
            }
        })
        .collect()
}

fn network(rng: &mut fastrand::Rng) -> NetworkPlan {
    NetworkPlan {
        delay: [(20, 100), (50, MS), (MS, 5 * MS), (100, 20 * MS)][rng.usize(..4)],
        loss: [0.0, 0.0, 0.01, 0.1][rng.usize(..4)],
        broadcast_loss: [0.0, 0.0, 0.1, 1.0][rng.usize(..4)],
        duplication: [0.0, 0.0, 0.02, 0.2][rng.usize(..4)],
        straggling: [0.0, 0.0, 0.001, 0.01][rng.usize(..4)],
        straggle: [100 * MS, 2 * S, 8 * S][rng.usize(..3)],
    }
}

fn clients(rng: &mut fastrand::Rng) -> Vec<ClientPlan> {
    let think = [MS, 20 * MS, 200 * MS][rng.usize(..3)];
    let requests = rng.usize(20..80);
    // Long messages do not stay in memory, so a servidor that is behind gets entries that are read from the disk.
    let (requests, wordy) = if rng.u8(..60) == 0 { (60, 64 << 10) } else { (requests, 0) };
    (0..rng.usize(1..8)).map(|_| ClientPlan { requests, think, wordy }).collect()
}

fn faults(rng: &mut fastrand::Rng, count: usize, chaos: u64, grows: bool) -> Vec<Planned> {
    let mut faults = Vec::new();
    let mut at = some_time(rng);
    while at < chaos {
        let fault = if grows && rng.u8(..5) == 0 { growth(rng, count) } else { fault(rng, count) };
        faults.push(Planned { at, fault });
        at += some_time(rng);
    }
    faults
}

fn some_time(rng: &mut fastrand::Rng) -> u64 {
    match rng.u8(..6) {
        0 => rng.u64(..5 * MS),
        1 | 2 => rng.u64(..50 * MS),
        3 | 4 => rng.u64(..500 * MS),
        _ => rng.u64(..3 * S),
    }
}

fn fault(rng: &mut fastrand::Rng, count: usize) -> Fault {
    let whom = whom(rng, count);
    match rng.u8(..34) {
        0..=3 => Fault::Crash(whom, point(rng)),
        4..=6 => Fault::Start(whom),
        7 | 8 => Fault::StartAll,
        9 => Fault::CrashAll,
        10 => Fault::Pause(whom),
        11 => Fault::Resume(whom),
        12 => Fault::ResumeAll,
        13 => Fault::Slow(whom, [0, 5 * MS, 50 * MS, 300 * MS][rng.usize(..4)]),
        14 => Fault::Stop(whom),
        15 => Fault::Move(whom, [50 * MS, 2 * S, 10 * S][rng.usize(..3)]),
        16 => Fault::Cut(whom, rng.usize(..count)),
        17 => Fault::Isolate(whom),
        18 => Fault::Split((0..count).filter(|_| rng.bool()).collect()),
        19 => Fault::Jam(whom, rng.usize(..count)),
        20 | 21 => Fault::Heal,
        22 => Fault::Full(whom),
        23 => Fault::Stuck(whom),
        24 | 25 => Fault::DisksWell,
        26 => Fault::FailSync(whom),
        27 => Fault::FlipBit(whom),
        28 => Fault::LoseDisk(whom),
        29 | 30 => Fault::Snapshot(whom),
        31 => Fault::Restore(whom),
        32 => Fault::Jump(whom, rng.i64(-100_000..100_000)),
        _ => Fault::Drift(whom, rng.i64(-400..400)),
    }
}

fn log_damage(rng: &mut fastrand::Rng) -> LogDamage {
    match rng.u8(..9) {
        0 | 1 => LogDamage::Texts(rng.u64(1..12)),
        2..5 => LogDamage::Entries(rng.u64(1..6)),
        5 | 6 => LogDamage::Page(rng.u64(2..40)),
        7 => LogDamage::End([2, 10, 200][rng.usize(..3)]),
        _ => LogDamage::Wal,
    }
}

fn growth(rng: &mut fastrand::Rng, count: usize) -> Fault {
    if rng.bool() { Fault::Admit(rng.usize(..count)) } else { Fault::Dismiss(whom(rng, count)) }
}

/// Prefers the coordinator: faults there are the most interesting.
fn whom(rng: &mut fastrand::Rng, count: usize) -> Whom {
    let number = rng.usize(..count);
    if rng.u8(..3) == 0 { Whom::Coordinator(number) } else { Whom::Servidor(number) }
}

fn point(rng: &mut fastrand::Rng) -> Point {
    match rng.u8(..9) {
        0 | 1 => Point::AtOnce,
        2 => Point::BeforePersist,
        3 => Point::BeforeSync,
        4 => Point::DuringSync,
        5 => Point::AfterSync,
        6 => Point::BeforeActing,
        _ => Point::AmidOutputs(rng.usize(..6)),
    }
}
