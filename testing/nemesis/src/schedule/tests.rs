use std::collections::BTreeSet;

use super::generator::both;
use super::*;
use crate::fault::{Shape as Partition, Silence};

fn draw(seed: u64, pace: Pace, minutes: u64) -> Draw {
    let length = Duration::from_secs(60 * minutes);
    Draw { seed, shape: Shape::default(), kinds: FaultKind::ALL.to_vec(), pace, length, passes: 0 }
}

#[test]
fn equal_seeds_give_equal_plans_and_different_seeds_different_ones() {
    assert_eq!(Schedule::draw(&draw(7, Pace::Long, 30)), Schedule::draw(&draw(7, Pace::Long, 30)));
    assert_ne!(Schedule::draw(&draw(7, Pace::Long, 30)), Schedule::draw(&draw(8, Pace::Long, 30)));
}

/// Healing takes seconds, and a little more after a minute of SIGSTOP.
const HEALING: Duration = Duration::from_secs(30);

#[test]
fn half_an_hour_is_enough_for_every_kind() {
    for seed in 0..200 {
        let schedule = Schedule::draw(&Draw { passes: 1, ..draw(seed, Pace::Long, 30) });
        let least = &schedule.rounds[..schedule.least];
        let kinds: BTreeSet<FaultKind> = kinds(least).into_iter().collect();
        assert_eq!(kinds.len(), FaultKind::ALL.len(), "seed {seed}");
        let length: Duration = least.iter().map(|round| round.length() + HEALING).sum();
        assert!(length < Duration::from_secs(30 * 60), "seed {seed}: {length:?}");
    }
}

#[test]
fn every_kind_is_drawn_before_any_repeats() {
    for (servidores, seed) in (1..=7).flat_map(|servidores| (0..20).map(move |seed| (servidores, seed))) {
        let shape = Shape { servidores, ..Shape::default() };
        for pace in [Pace::Short, Pace::Long] {
            let schedule = Schedule::draw(&Draw { shape, passes: 3, ..draw(seed, pace, 0) });
            let possible =
                FaultKind::ALL.iter().filter(|kind| kind.impossible_with(servidores).is_none()).count();
            assert!(
                schedule.rounds.iter().all(|round| !round.faults.is_empty()),
                "{servidores}, seed {seed}"
            );
            let drawn = kinds(&schedule.rounds);
            assert!(drawn.iter().all(|kind| kind.impossible_with(servidores).is_none()), "{servidores}");
            assert!(drawn.len() >= 3 * possible, "{servidores}, seed {seed}");
            for pass in drawn.chunks(possible) {
                let different: BTreeSet<&FaultKind> = pass.iter().collect();
                assert_eq!(different.len(), pass.len(), "{servidores}, seed {seed}: {pass:?}");
            }
        }
    }
}

#[test]
fn a_plan_is_long_enough_for_all_required_kinds() {
    let schedule = Schedule::draw(&Draw { passes: 1, ..draw(1, Pace::Short, 0) });
    assert_eq!(schedule.rounds.len(), schedule.least);
    assert_eq!(Schedule::draw(&draw(1, Pace::Short, 0)).rounds, []);
}

fn kinds(rounds: &[Round]) -> Vec<FaultKind> {
    rounds.iter().flat_map(|round| &round.faults).map(|scheduled| scheduled.kind).collect()
}

#[test]
fn faults_of_a_round_do_not_overlap_and_lose_at_most_one_disk() {
    for seed in 0..50 {
        for round in Schedule::draw(&draw(seed, Pace::Long, 30)).rounds {
            let (mut nodes, mut ways, mut disks) = (BTreeSet::new(), BTreeSet::new(), 0);
            for ScheduledFault { fault, .. } in &round.faults {
                disks +=
                    usize::from(matches!(fault, Fault::Wipe(_) | Fault::OldCopy { .. } | Fault::Dismiss(_)));
                let (of_nodes, of_ways): (Vec<Node>, Vec<(Node, Node)>) = match fault.clone() {
                    Fault::Kill(nodes) => (nodes, vec![]),
                    Fault::Stop(node)
                    | Fault::Freeze(node)
                    | Fault::Wipe(node)
                    | Fault::ReadOnly(node)
                    | Fault::OldCopy { node, .. }
                    | Fault::FullDisk { node, .. }
                    | Fault::Release { node, .. } => (vec![node], vec![]),
                    Fault::Files { .. } | Fault::Log { .. } => (Shape::default().servidores(), vec![]),
                    Fault::Clock { cut, .. } => (Shape::default().servidores(), cut),
                    Fault::Cut { ways, .. } | Fault::Slow { ways, .. } => (vec![], ways),
                    Fault::Jam { to, from } => {
                        (vec![], from.into_iter().map(|from| (from, to.clone())).collect())
                    }
                    Fault::Dismiss(_)
                    | Fault::Garbage { .. }
                    | Fault::Flood { .. }
                    | Fault::Deluge { .. }
                    | Fault::Requests { .. } => (vec![], vec![]),
                };
                assert!(of_nodes.into_iter().all(|node| nodes.insert(node)), "seed {seed}: {round:?}");
                assert!(of_ways.into_iter().all(|way| ways.insert(way)), "seed {seed}: {round:?}");
            }
            assert!(disks <= 1, "seed {seed}: {round:?}");
        }
    }
}

#[test]
fn one_member_always_has_the_previous_release() {
    for seed in 0..100 {
        let servidores = Shape::default().servidores();
        let mut old: BTreeSet<Node> = servidores.iter().cloned().collect();
        for round in Schedule::draw(&draw(seed, Pace::Long, 60)).rounds {
            let changes = round.faults.iter().filter(|scheduled| {
                matches!(&scheduled.fault, Fault::Release { node, .. } | Fault::Dismiss(node) if servidores.contains(node))
            });
            assert!(
                changes.count() <= 1,
                "seed {seed}: their order within a round is not that of the schedule"
            );
            for scheduled in &round.faults {
                match &scheduled.fault {
                    Fault::Release { node, previous: true, .. } if servidores.contains(node) => {
                        old.insert(node.clone());
                    }
                    Fault::Release { node, .. } => {
                        old.remove(node);
                    }
                    // It is admitted again at the end of the round.
                    Fault::Dismiss(node) => assert!(old.iter().any(|other| other != node), "seed {seed}"),
                    _ => {}
                }
            }
            assert!(!old.is_empty(), "seed {seed}");
        }
    }
}

#[test]
fn in_a_ring_of_three_each_servidor_hears_one_other() {
    let mut generator = Generator::new(&draw(1, Pace::Short, 0));
    let ways = generator.partition(Partition::Ring);
    assert_eq!(ways.len(), 3);
    for servidor in Shape::default().servidores() {
        assert_eq!(ways.iter().filter(|(from, _)| *from == servidor).count(), 1);
        assert_eq!(ways.iter().filter(|(_, to)| *to == servidor).count(), 1);
    }
}

#[test]
fn a_round_is_gentle_if_it_affects_at_most_one_servidor_and_one_front_service() {
    let round = |faults: Vec<Fault>| {
        let scheduled = |fault| ScheduledFault {
            after: Duration::ZERO,
            lasts: Duration::ZERO,
            fault,
            kind: FaultKind::KillOne,
        };
        Round { faults: faults.into_iter().map(scheduled).collect(), calm: Duration::ZERO }
    };
    let kill = |node: &str| Fault::Kill(vec![node.to_owned()]);
    let alone = |one: &str| {
        let ways = both(&[one.to_owned()], &["servidor-2".to_owned(), "servidor-3".to_owned()]);
        Fault::Cut { shape: Partition::Alone, ways, how: Silence::Waits }
    };
    assert_eq!(alone("servidor-1").takes(), Some(vec!["servidor-1".to_owned()]));
    assert!(round(vec![kill("servidor-1"), kill("broker-1")]).is_gentle(Shape::default()));
    assert!(round(vec![alone("servidor-1")]).is_gentle(Shape::default()));
    assert!(!round(vec![kill("servidor-2"), alone("servidor-1")]).is_gentle(Shape::default()));
    assert!(!round(vec![kill("proxy-1"), kill("broker-1")]).is_gentle(Shape::default()));
    assert!(!round(vec![Fault::Garbage { seed: 1 }]).is_gentle(Shape::default()));
    for servidores in [1, 2] {
        let shape = Shape { servidores, ..Shape::default() };
        assert!(!round(vec![kill("servidor-1")]).is_gentle(shape), "there is no majority without it");
    }
}
