//! What each request costs in a team, and in one of ten times its size.
//!
//! | file | what |
//! |---|---|
//! | `chat` | the running system, and the ways to send it a request |
//! | `team` | the generated people, channels and messages |
//! | `samples`, `samples.yaml` | the lists of all requests, and how to make each succeed |
//! | `round` | turns a sample into requests |
//! | `meter` | processor time, memory and disk |
//! | `screens` | the web app's screens, in a browser |
//! | `ranking` | compares the two teams |

mod chat;
mod meter;
mod ranking;
mod round;
mod samples;
mod screens;
mod team;

use std::path::Path;
use std::sync::OnceLock;
use std::thread;

use papo_service::Failure;

use self::chat::Chat;
use self::meter::{Cost, LONG_REST, Meter, REST};
pub(crate) use self::ranking::Growth;
use self::ranking::{Outcome, Ranking, Row};
use self::round::Stage;
use self::samples::{Sample, Samples};
pub(crate) use self::team::FEWEST_PEOPLE;
use crate::Bench;

/// How many times larger the second team is.
const FACTOR: usize = 10;
/// The cheapest batch counts, because the machine's noise and the services' upkeep only ever add.
const BATCHES: usize = 3;
/// A batch of this many milliseconds is well above the noise, and is not repeated.
const LONG_BATCH_MS: f64 = 500.0;

pub(crate) fn measure(bench: &Bench) -> Result<Growth, Failure> {
    let samples = Samples::read()?;
    let previous = bench.settings.previous.as_deref().map(|programs| rank(bench, &samples, Some(programs)));
    Ok(Growth { previous: previous.transpose()?, current: rank(bench, &samples, None)? })
}

/// Both teams are measured at once, because most of the time passes in waiting for the services to come to rest.
fn rank(bench: &Bench, samples: &Samples, programs: Option<&Path>) -> Result<Ranking, Failure> {
    let people = usize::from(bench.settings.people);
    let failure = OnceLock::new();
    let go_on = || {
        if failure.get().is_some() {
            Err(Failure::failed("the other team has failed"))
        } else {
            bench.go_on()
        }
    };
    let rows_of = |people| {
        let rows = measure_team(bench, samples, programs, people, &go_on);
        rows.map_err(|error| drop(failure.set(error))).unwrap_or_default()
    };
    let (small, large) = thread::scope(|scope| {
        let small = scope.spawn(|| rows_of(people));
        let large = rows_of(FACTOR * people);
        (small.join().expect("a panic ends the measurement"), large)
    });
    failure.into_inner().map_or_else(|| Ok(Ranking::new(people, small, &large)), Err)
}

fn measure_team(
    bench: &Bench,
    samples: &Samples,
    programs: Option<&Path>,
    people: usize,
    go_on: &(dyn Fn() -> Result<(), Failure> + Sync),
) -> Result<Vec<Row>, Failure> {
    eprintln!("papo bench: generating a team of {people} people");
    let mut chat = Chat::start(&bench.settings.dir, programs)?;
    let team = team::generate(&chat, people, go_on)?;
    let mut stage = Stage::set_up(&mut chat, samples, team)?;
    let meter = Meter::calibrate(&mut chat)?;

    eprintln!("papo bench: timing the requests of {people} people");
    let mut rows = vec![Row::new("a second without requests", Outcome::Measured(meter.idle_second()))];
    let is_chosen = |name: &str| bench.settings.times_request(name);
    if is_chosen(screens::PREFIX) {
        rows.extend(screens::measure(&chat, &stage.team, &meter));
    }
    for sample in samples.of_all_requests(&mut chat)?.iter().filter(|sample| is_chosen(&sample.name())) {
        go_on()?;
        let outcome = match &sample.skip {
            Some(reason) => Outcome::Skipped(reason.clone()),
            None => time(&mut chat, &mut stage, &meter, sample)
                .map_or_else(|failure| Outcome::Failed(failure.to_string()), Outcome::Measured),
        };
        rows.push(Row { effect: sample.effect.clone(), ..Row::new(&sample.name(), outcome) });
    }
    Ok(rows)
}

/// Returns the cost of one round of a sample.
fn time(chat: &mut Chat, stage: &mut Stage<'_>, meter: &Meter, sample: &Sample) -> Result<Cost, Failure> {
    let mut batches = Vec::new();
    for _ in 0..if sample.once { 1 } else { BATCHES } {
        let applied = chat.applied()?;
        let rounds = (0..sample.rounds()).map(|_| stage.prepare(chat, sample));
        let requests = rounds.collect::<Result<Vec<_>, _>>()?.concat();
        if chat.applied()? > applied {
            meter.wait_for_rest(REST)?;
        }
        let cost = meter.measure(chat, &requests, if sample.once { LONG_REST } else { REST })?;
        batches.push(cost.per(sample.rounds()));
        if cost.cpu_ms > LONG_BATCH_MS {
            break;
        }
    }
    if !sample.after.is_empty() {
        stage.run(chat, &sample.after)?;
        meter.wait_for_rest(REST)?;
    }
    Ok(Cost::of_batches(&batches))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_request_has_a_sample_that_succeeds_or_a_reason() -> Result<(), Failure> {
        let samples = Samples::read()?;
        let mut chat = Chat::start(&std::env::temp_dir(), None)?;
        let team = team::generate(&chat, FEWEST_PEOPLE.into(), &|| Ok(()))?;
        let mut stage = Stage::set_up(&mut chat, &samples, team)?;
        let all = samples.of_all_requests(&mut chat)?;
        let mut failures = Vec::new();
        for sample in all.iter().filter(|sample| sample.skip.is_none()) {
            let mut send = || {
                for request in stage.prepare(&mut chat, sample)? {
                    chat.send(&request)?;
                }
                stage.run(&mut chat, &sample.after)
            };
            failures.extend(send().err().map(|failure| format!("{}: {failure}", sample.name())));
        }
        assert!(failures.is_empty(), "add what these need to samples.yaml:\n{}", failures.join("\n"));
        Ok(())
    }
}
