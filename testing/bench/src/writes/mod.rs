//! Compares confirmed writes per second with those of the previous release and of NATS.
//!
//! Every turn starts an empty system, and kills it afterwards. Systems that stayed up would index and compact in each other's turns,
//! and later rounds would meet longer logs.

mod figures;
mod nats;
mod papo;
mod turn;

use std::path::Path;

use papo_kit::cluster::Cluster;
use papo_service::Failure;

pub(crate) use self::figures::Writes;
use self::figures::{Row, Turns};
pub(crate) use self::nats::NATS_PROGRAMS;
use self::nats::Nats;
pub(crate) use self::papo::Papo;
use crate::{Bench, rounds, system};

pub(crate) const ROUNDS: u16 = 5;

enum Contender<'a> {
    Current,
    Previous(&'a Path),
    Nats(&'a Path),
}

pub(crate) fn measure(bench: &Bench) -> Result<Writes, Failure> {
    let settings = &bench.settings;
    let mut contenders = vec![Contender::Current];
    contenders.extend(settings.nats.as_deref().map(Contender::Nats));
    contenders.extend(settings.previous.as_deref().map(Contender::Previous));
    let rounds = settings.rounds.unwrap_or(ROUNDS);
    let mut all = vec![Turns::default(); settings.clients.len()];
    let mut nats_version = None;
    // Rounds are the outer loop, so that a slow minute of the machine spoils only one round of each row.
    for round in 0..rounds {
        for (&clients, turns) in settings.clients.iter().zip(&mut all) {
            eprintln!("papo bench: writes, round {} of {rounds}, clients: {clients}", round + 1);
            let papo = |programs| {
                turn::take(bench, &mut Papo::new(system::start_from(bench, programs, 3, &[])?)?, clients)
            };
            for contender in rounds::rotated(&contenders, round) {
                match *contender {
                    Contender::Current => turns.papo.push(papo(None)?),
                    Contender::Previous(programs) => turns.previous.push(papo(Some(programs))?),
                    Contender::Nats(programs) => {
                        let mut nats = Nats::start(bench, programs, round)?;
                        nats_version = Some(nats.version.clone());
                        turns.nats.push(turn::take(bench, &mut nats, clients)?);
                    }
                }
            }
        }
    }
    let rows = settings.clients.iter().zip(all).map(|(clients, turns)| Row::new(*clients, turns)).collect();
    Ok(Writes { bytes: settings.bytes, rounds, nats_version, rows })
}

/// Returns the confirmed writes per second of one turn, and ends the cluster.
pub(crate) fn rate(bench: &Bench, cluster: Cluster, clients: usize) -> Result<f64, Failure> {
    Papo::new(cluster)?.rate(bench, clients)
}
