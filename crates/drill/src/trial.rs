//! Runs one drill from beginning to end: the fault, the undo, the recovery, the verdict on every message, and the removal of
//! its bots.

use std::path::Path;
use std::time::Duration;

use papo_verify::Verdict;
use papo_verify::evidence::{Broken, Evidence, MomentKind};
use papo_verify::{
    Expectations, LoadSettings, Proof, Restore, Service, Timeline, judge, judge_restored, read_back,
};
use tokio::sync::watch::Receiver;

use crate::cluster::Cluster;
use crate::drill::{Course, Drill};
use crate::faults::{Fault, Promise};
use crate::journal::Journal;
use crate::options::Options;
use crate::stop::Stop;

/// Timeout for the first status of every servidor.
const FIRST_LOOK: Duration = Duration::from_secs(10);
/// Timeout for open requests at the end, and for reading each servidor's messages.
const PATIENCE: Duration = Duration::from_secs(30);

/// Runs a drill. Without `--yes` it ends as [`Stop::Rehearsed`]. The load's records are written to `folder`. Once
/// `interrupted` is true, the drill stops and undoes its changes.
///
/// # Errors
/// Fails if the drill did nothing, or could not run here and has undone its changes.
pub async fn run(
    cluster: &Cluster,
    fault: &'static Fault,
    options: &Options,
    folder: Option<&Path>,
    interrupted: &mut Receiver<bool>,
) -> Result<Evidence, Stop> {
    // This poller has its own timeline: the drill's timeline begins when the system is healthy.
    let first_watch = cluster.look(&Timeline::start())?;
    unless(interrupted, cluster.settle(&first_watch, options.patience)).await?;
    drop(first_watch);
    cluster.pods.were_out_of_sight();
    let timeline = Timeline::start();
    let watch = cluster.look(&timeline)?;
    cluster.settle(&watch, FIRST_LOOK).await?;
    let load = options.load();
    let plain = if fault.promise == Promise::Requests { 0 } else { load.plain };
    let mut drill = Drill {
        cluster,
        options,
        fault,
        timeline,
        watch,
        settings: options.yes.then(|| LoadSettings {
            ledger: folder.map(|folder| folder.join("ledger.jsonl")),
            plain,
            ..load
        }),
        load: None,
        journal: Journal::new(&cluster.connection),
        course: Course::default(),
    };
    let outcome = drill.carry_out(folder, interrupted).await;
    // A drill that was not judged still has its load.
    drill.load = None;
    let not_removed = drill.journal.remove_fixtures().await;
    match outcome {
        Ok(mut evidence) => {
            evidence.not_undone.extend(not_removed);
            Ok(evidence)
        }
        Err(stop) if not_removed.is_empty() => Err(stop),
        Err(Stop::NotUndone(faults)) => Err(Stop::NotUndone(format!("{faults}; {}", not_removed.join("; ")))),
        Err(stop) => Err(Stop::NotUndone(format!("{} (after: {stop})", not_removed.join("; ")))),
    }
}

/// Does the work, unless the drill is interrupted first.
pub(crate) async fn unless<T>(
    interrupted: &mut Receiver<bool>,
    work: impl Future<Output = Result<T, Stop>>,
) -> Result<T, Stop> {
    tokio::select! {
        biased;
        _ = interrupted.wait_for(|interrupted| *interrupted) => Err(Stop::Unknown("the drill was interrupted".to_owned())),
        done = work => done,
    }
}

impl Drill<'_> {
    /// Causes the fault, undoes it, and judges what the load has seen.
    async fn carry_out(
        &mut self,
        folder: Option<&Path>,
        interrupted: &mut Receiver<bool>,
    ) -> Result<Evidence, Stop> {
        let caused = unless(interrupted, (self.fault.cause)(self)).await;
        if *interrupted.borrow() {
            self.may_not_have_happened();
        }
        let not_undone = self.undo().await;
        if let Err(stop) = &caused
            && not_undone.is_empty()
            && self.is_void(stop)
        {
            return Err(stop.clone());
        }
        let recovered = unless(interrupted, self.recover()).await;
        let doubt = caused.and(recovered).err().map(|stop| stop.to_string());
        let judged = self.judge(doubt, &not_undone, folder).await;
        judged
            .map_err(|stop| if not_undone.is_empty() { stop } else { Stop::NotUndone(not_undone.join("; ")) })
    }

    /// Whether there is nothing to judge.
    fn is_void(&self, stop: &Stop) -> bool {
        self.course.caused.is_none() || matches!(stop, Stop::Needs(_) | Stop::Rights(_))
    }

    async fn undo(&mut self) -> Vec<String> {
        if !self.journal.has_faults() {
            return Vec::new();
        }
        let not_undone = self.journal.undo_faults(self.options.node_on.as_deref()).await;
        let at = self.timeline.mark(MomentKind::Undone, "undone");
        self.course.over.get_or_insert(at);
        not_undone
    }

    /// Waits until the system is healthy again and acknowledges messages.
    async fn recover(&mut self) -> Result<(), Stop> {
        self.cluster.settle(&self.watch, self.options.patience).await?;
        let at = self.timeline.mark(MomentKind::Note, "the cluster has recovered, and every pod is ready");
        self.course.over.get_or_insert(at);
        self.flow().await
    }

    async fn judge(
        &mut self,
        doubt: Option<String>,
        not_undone: &[String],
        folder: Option<&Path>,
    ) -> Result<Evidence, Stop> {
        let load = self.load.take().expect("only drills that have begun are judged");
        let lost = |error: &dyn std::fmt::Display| Stop::Unknown(format!("the evidence is lost: {error}"));
        let (reach, from) = (&self.cluster.reach, self.course.load_after);
        let (record, read) = tokio::task::block_in_place(|| {
            let record = load.finish(PATIENCE).map_err(|error| lost(&error))?;
            let read = read_back(reach, from, std::slice::from_ref(&record.ledger), PATIENCE);
            Ok::<_, Stop>((record, read.map_err(|error| lost(&error))?))
        })?;
        let course = std::mem::take(&mut self.course);
        let proof = match (&doubt, course.seen_at) {
            (Some(doubt), _) => Proof::Missing(doubt.clone()),
            (None, Some(at)) => Proof::Seen { at, how: course.seen.join("; ") },
            (None, None) => Proof::Missing("there is no proof of the fault".to_owned()),
        };
        let fault = course.caused.map(|at| papo_verify::CausedFault { at, until: course.over, proof });
        let trial = papo_verify::Trial {
            drill: self.fault.name,
            timeline: &self.timeline,
            load: &record,
            watched: &self.watch.seen(),
            read: &read,
            fault: fault.as_ref(),
            expectations: &self.expectations(course.loses_coordinator),
            not_undone,
        };
        let restored = self.view().answering().find_map(|status| Some(status.restored.as_ref()?.index));
        let judgement = match course.destroyed.zip(restored) {
            Some((between, index)) => judge_restored(&trial, Restore { index, between }),
            None => judge(&trial),
        };
        if let Some(folder) = folder {
            judgement.write_verdicts(folder).map_err(|error| lost(&error))?;
        }
        let mut evidence = judgement.evidence;
        // Without a fault the checker does not expect a proof, so the doubt is added here.
        if let (None, Some(doubt), Verdict::Pass) = (&fault, doubt, evidence.verdict) {
            (evidence.verdict, evidence.because) = (Verdict::Unknown, vec![doubt]);
        }
        self.add_resumption(&mut evidence, course.served_from);
        course.broken.into_iter().for_each(|broken| fail(&mut evidence, broken));
        if !self.cluster.connection.inside && self.cluster.pods.were_out_of_sight() {
            excuse_pauses(&mut evidence);
        }
        Ok(evidence)
    }

    fn expectations(&self, loses_coordinator: bool) -> Expectations {
        let promise = self.fault.promise;
        let serves = promise >= Promise::Service;
        Expectations {
            service: if promise == Promise::Refusal { Service::Refuses } else { Service::GoesOn },
            pause: serves.then(|| self.options.longest_pause()),
            coordinator: (serves && loses_coordinator).then_some(self.options.coordinator),
            recovered: None,
            failed_requests: (promise >= Promise::Requests).then_some(0),
        }
    }

    /// Adds how soon clients were served after that became possible again, if the fault had made it impossible.
    fn add_resumption(&self, evidence: &mut Evidence, from: Option<Duration>) {
        let Some(from) = from.map(milliseconds) else { return };
        let served = evidence.rate.iter().find(|sample| sample.at_ms >= from && sample.acknowledged > 0);
        let waited = served.map_or(evidence.duration_ms, |sample| sample.at_ms).saturating_sub(from);
        evidence.figures.resumed_ms = Some(waited);
        let most = milliseconds(self.options.longest_pause());
        if waited > most {
            let sentence = format!(
                "no client was served for {waited} ms after that was possible again; {most} ms are allowed"
            );
            fail(evidence, Broken { promise: "P7".to_owned(), sentence });
        }
    }
}

/// Adds a broken promise that the drill itself observed.
fn fail(evidence: &mut Evidence, broken: Broken) {
    if evidence.verdict != Verdict::Fail {
        evidence.because.clear();
    }
    evidence.verdict = Verdict::Fail;
    evidence.because.push(format!("{} was broken: {}", broken.promise, broken.sentence));
    evidence.broken.push(broken);
}

/// Ignores pauses if the API server was unavailable: the drill's own tunnels go through it.
fn excuse_pauses(evidence: &mut Evidence) {
    if evidence.verdict == Verdict::Fail && evidence.broken.iter().all(|broken| broken.promise == "P7") {
        evidence.verdict = Verdict::Unknown;
        evidence.because =
            vec!["the API server was unavailable for a while, so pauses are not conclusive".to_owned()];
        evidence.broken.clear();
    }
}

fn milliseconds(span: Duration) -> u64 {
    u64::try_from(span.as_millis()).unwrap_or(u64::MAX)
}
