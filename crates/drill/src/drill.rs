//! The API for faults: inspect the cluster, announce the fault, cause it, and wait for proof.
//!
//! A fault only inspects the cluster until it calls [`Drill::begin`], which checks whether it is allowed and starts the
//! load. After that, every change that must be undone goes through [`Drill::change`], which first records how to undo
//! it.

use std::cell::Cell;
use std::fmt::Display;
use std::future::Future;
use std::io::stdout;
use std::time::{Duration, Instant};

use futures::future::try_join_all;
use http::Request;
use k8s_openapi::api::core::v1::Pod as ApiPod;
use kube::api::{DeleteParams, Preconditions};
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::wire::admin::{self, AdminReply, Change};
use papo_protocol::wire::reply::Status;
use papo_service::print_line;
use papo_verify::evidence::{Broken, MomentKind};
use papo_verify::{Asker, Fixtures, Load, LoadSettings, Timeline, View, Watch};
use serde_json::Value;

use crate::cluster::Cluster;
use crate::faults::Fault;
use crate::journal::{self, CHAT_REQUEST, Journal, Undo};
use crate::options::Options;
use crate::pod::Pod;
use crate::stop::Stop;

/// How long Kubernetes may take to carry out a request that it accepted.
pub const SOON: Duration = Duration::from_secs(60);
/// How long a whole rollout may take.
pub const ROLLOUT: Duration = Duration::from_secs(600);
/// The `lost` argument of [`Drill::begin`] for faults that lose no pod.
pub const NOBODY: [Pod; 0] = [];
/// How many messages must be acknowledged before and after the fault, and the timeout for that.
const FLOW: (u64, Duration) = (100, Duration::from_secs(30));
/// Timeout for an isolated servidor to refuse a write. It gives up after 4 s.
const REFUSAL: Duration = Duration::from_secs(6);
/// How long a servidor must follow nobody to count as isolated. One that has just started follows nobody for a moment.
const ALONE: Duration = Duration::from_secs(3);
const BETWEEN_LOOKS: Duration = Duration::from_millis(50);

/// A running drill.
pub struct Drill<'a> {
    /// The cluster.
    pub cluster: &'a Cluster,
    /// The options.
    pub options: &'a Options,
    pub(crate) fault: &'static Fault,
    pub(crate) timeline: Timeline,
    pub(crate) watch: Watch,
    /// `None` without `--yes`: the drill then only announces what it would do.
    pub(crate) settings: Option<LoadSettings>,
    pub(crate) load: Option<Load>,
    pub(crate) journal: Journal,
    pub(crate) course: Course,
}

/// What has happened so far. Times are relative to the start of the timeline.
#[derive(Clone, Debug, Default)]
pub(crate) struct Course {
    /// Everything that the load says comes after this index.
    pub(crate) load_after: u64,
    /// Whether the coordinator is one of the lost pods.
    pub(crate) loses_coordinator: bool,
    pub(crate) caused: Option<Duration>,
    pub(crate) over: Option<Duration>,
    /// When the fault was first proven, and how.
    pub(crate) seen_at: Option<Duration>,
    pub(crate) seen: Vec<String>,
    /// From when on clients can be served again, if the fault made that impossible.
    pub(crate) served_from: Option<Duration>,
    /// When the old chat had given its last answer, if a restored one follows.
    pub(crate) destroyed: Option<Duration>,
    pub(crate) broken: Vec<Broken>,
}

/// Inspecting.
impl Drill<'_> {
    /// The latest status of all servidores.
    pub fn view(&self) -> View {
        self.watch.seen().view
    }

    /// The latest status of one servidor, if it answers.
    pub fn status(&self, servidor: &Pod) -> Option<Status> {
        self.view().servidores.remove(&servidor.name).flatten()
    }

    /// The coordinator's pod.
    ///
    /// # Errors
    /// Fails if there is no coordinator.
    pub fn coordinator(&self) -> Result<Pod, Stop> {
        let coordinator = self.view().coordinator().map(|leader| leader.coordinator);
        let pod =
            self.cluster.pods.of("servidor").into_iter().find(|pod| Some(&pod.name) == coordinator.as_ref());
        pod.ok_or_else(|| Stop::NotHealthy("no servidor coordinates".to_owned()))
    }

    /// The pod of a random follower.
    ///
    /// # Errors
    /// Fails if there is none.
    pub fn follower(&self) -> Result<Pod, Stop> {
        self.shuffled(self.followers()).pop().ok_or_else(|| Stop::Needs("more than one servidor".to_owned()))
    }

    /// The pods of all followers.
    pub fn followers(&self) -> Vec<Pod> {
        let followers = self.view().followers();
        self.cluster.pods.of("servidor").into_iter().filter(|pod| followers.contains(&pod.name)).collect()
    }

    /// Shuffles pods, depending on the seed.
    pub fn shuffled(&self, mut pods: Vec<Pod>) -> Vec<Pod> {
        fastrand::Rng::with_seed(self.options.seed()).shuffle(&mut pods);
        pods
    }
}

/// Acting.
impl Drill<'_> {
    /// Announces what will be done, and to which pods. Without `--yes` the drill ends here; otherwise it starts a load.
    ///
    /// # Errors
    /// Fails if more pods would be lost than allowed, or if messages are not acknowledged.
    pub async fn begin(&mut self, will: impl Display, lost: impl AsRef<[Pod]>) -> Result<(), Stop> {
        let lost = lost.as_ref();
        let servidores = lost.iter().filter(|pod| pod.component == "servidor").count();
        let all = self.cluster.reach.servidores.len();
        if servidores > minority(all) && !self.options.allow_majority_loss {
            return Err(Stop::Needs(format!(
                "--allow-majority-loss, since {servidores} of {all} servidores are lost at once"
            )));
        }
        let Some(settings) = self.settings.clone() else { return Err(Stop::Rehearsed(will.to_string())) };
        print_line(stdout(), format_args!("{}: {will} (seed {})", self.fault.name, self.options.seed()));
        if let Some(folder) = settings.ledger.as_ref().and_then(|file| file.parent()) {
            let made = std::fs::create_dir_all(folder);
            made.map_err(|error| Stop::Usage(format!("--report {}: {error}", folder.display())))?;
        }
        let settings = self.create_bots(&settings).await?;
        self.course.load_after = settings.bots.as_ref().map_or(0, |bots| bots.created);
        self.load = Some(self.start_load(&settings)?);
        self.flow().await?;
        if let Some(pod) = lost.iter().find(|pod| !self.cluster.pods.has(&pod.uid)) {
            return Err(Stop::NotHealthy(format!("{pod} disappeared before the fault")));
        }
        let coordinator = self.view().coordinator().map(|leader| leader.coordinator);
        self.course.loses_coordinator = lost.iter().any(|pod| Some(&pod.name) == coordinator.as_ref());
        Ok(())
    }

    /// Creates bots and private channels for a load, after recording how to remove them. Returns the load that uses them.
    pub(crate) async fn create_bots(&mut self, load: &LoadSettings) -> Result<LoadSettings, Stop> {
        let cluster = self.cluster;
        let removal = |fixtures| Undo::Remove { release: cluster.release.clone(), fixtures };
        let mut fixtures = Fixtures::plan(load);
        if let Err(stop) = self.journal.add(removal(fixtures.clone())).await {
            // Nothing was created, and the first error says more than a second one.
            self.journal.cancel_last().await.ok();
            return Err(stop);
        }
        let created = tokio::task::block_in_place(|| fixtures.create(&cluster.reach, load, CHAT_REQUEST));
        self.journal.amend_last(removal(fixtures)).await?;
        created.map_err(|error| Stop::NotHealthy(format!("cannot create the drill's bots: {error}")))
    }

    pub(crate) fn start_load(&self, settings: &LoadSettings) -> Result<Load, Stop> {
        Load::start(&self.cluster.reach, settings, &self.timeline)
            .map_err(|error| Stop::Unknown(format!("the load cannot start: {error}")))
    }

    /// Marks the time of an action.
    pub fn act(&mut self, what: impl Into<String>) {
        let at = self.timeline.mark(MomentKind::Fault, what);
        self.course.caused.get_or_insert(at);
    }

    /// Marks the time of an action, and takes it.
    ///
    /// # Errors
    /// Fails if the action does. Then perhaps the coordinator was not lost, and no new one is expected.
    pub async fn attempt<T>(
        &mut self,
        what: impl Into<String>,
        action: impl Future<Output = Result<T, Stop>>,
    ) -> Result<T, Stop> {
        self.act(what);
        action.await.inspect_err(|_| self.may_not_have_happened())
    }

    /// Makes a change that must be undone, after recording how.
    ///
    /// # Errors
    /// Fails if the change fails or cannot be recorded.
    pub async fn change(
        &mut self,
        what: impl Into<String>,
        undo: Undo,
        change: impl Future<Output = Result<(), Stop>>,
    ) -> Result<(), Stop> {
        self.journal.add(undo).await?;
        let changed = self.attempt(what, change).await;
        if matches!(changed, Err(Stop::Rights(_))) {
            self.journal.cancel_last().await?;
        }
        changed
    }

    /// Expects no new coordinator: perhaps the old one was not lost.
    pub(crate) fn may_not_have_happened(&mut self) {
        self.course.loses_coordinator = false;
    }

    /// Sets a field of an object, given by their paths. It is reset at the end.
    ///
    /// # Errors
    /// Fails if the API server refuses.
    pub async fn set(&mut self, object: &str, field: &str, value: Value) -> Result<(), Stop> {
        let connection = self.cluster.connection.clone();
        let request = Request::get(object).body(Vec::new()).expect("it is a path");
        let before: Value = connection.client.request(request).await?;
        let before = before.pointer(field).cloned().unwrap_or_default();
        let undo = Undo::Set { object: object.to_owned(), field: field.to_owned(), value: before };
        let change = async { Ok(journal::set(&connection, object, field, &value).await.map(drop)?) };
        let name = object.rsplit('/').next().unwrap_or(object);
        self.change(format!("set {field} of {name} to {value}"), undo, change).await
    }

    /// Runs a script in a pod's container. The script `undo` reverts it at the end.
    ///
    /// # Errors
    /// Fails if the script fails.
    pub async fn shell(&mut self, what: &str, pod: &str, script: &str, undo: &str) -> Result<(), Stop> {
        let connection = self.cluster.connection.clone();
        let undo = Undo::Shell { pod: pod.to_owned(), script: undo.to_owned() };
        let change = async { connection.shell(pod, script).await.map(drop) };
        self.change(what, undo, change).await
    }

    /// Deletes pods at once and without grace period, and waits until they are gone.
    ///
    /// # Errors
    /// Fails if they cannot be deleted.
    pub async fn kill(&mut self, pods: impl AsRef<[Pod]>) -> Result<(), Stop> {
        let pods = pods.as_ref();
        let cluster = self.cluster;
        let delete = try_join_all(pods.iter().map(|pod| delete_now(cluster, pod)));
        self.attempt(format!("delete {}", crate::pod::names(pods)), delete).await?;
        let gone = |drill: &Self| !pods.iter().any(|pod| drill.cluster.pods.has(&pod.uid));
        self.see(format!("{} gone", crate::pod::names(pods)), SOON, gone).await
    }
}

/// Observing.
impl Drill<'_> {
    /// Waits for an observation that proves the fault.
    ///
    /// # Errors
    /// Fails if that takes longer than `limit`.
    pub async fn see(
        &mut self,
        what: impl Into<String>,
        limit: Duration,
        holds: impl Fn(&Self) -> bool,
    ) -> Result<(), Stop> {
        let (what, deadline) = (what.into(), Instant::now() + limit);
        while !holds(self) {
            if Instant::now() >= deadline {
                return Err(Stop::Unknown(format!("not seen within {} s: {what}", limit.as_secs())));
            }
            tokio::time::sleep(BETWEEN_LOOKS).await;
        }
        self.seen(what);
        Ok(())
    }

    /// Records a proof of the fault.
    pub fn seen(&mut self, what: impl Into<String>) {
        let what = what.into();
        let at = self.timeline.mark(MomentKind::FaultProven, &what);
        self.course.seen_at.get_or_insert(at);
        self.course.seen.push(what);
    }

    /// Records a broken promise.
    pub fn broken(&mut self, promise: &str, sentence: impl Into<String>) {
        self.course.broken.push(Broken { promise: promise.to_owned(), sentence: sentence.into() });
    }

    /// Waits until a servidor other than `of` is the coordinator.
    ///
    /// # Errors
    /// Fails if there is none in time.
    pub async fn see_successor(&mut self, of: &Pod) -> Result<(), Stop> {
        let succeeded =
            |drill: &Self| drill.view().coordinator().is_some_and(|leader| leader.coordinator != of.name);
        self.see(format!("a servidor other than {of} coordinates"), SOON, succeeded).await
    }

    /// Waits until an isolated servidor follows no coordinator any more.
    ///
    /// # Errors
    /// Fails if it still follows one.
    pub async fn see_it_alone(&mut self, alone: &Pod) -> Result<(), Stop> {
        let last_followed = Cell::new(Instant::now());
        let is_alone = |drill: &Self| {
            if drill.status(alone).is_none_or(|status| !status.coordinator.is_empty()) {
                last_followed.set(Instant::now());
            }
            last_followed.get().elapsed() >= ALONE
        };
        self.see(format!("{alone} follows nobody"), SOON, is_alone).await
    }

    /// Asks only an isolated servidor for a harmless write: to admit itself. It has no majority, so agreeing would break
    /// a promise (P10).
    ///
    /// # Errors
    /// Fails if it does not answer.
    pub async fn see_it_refuse_writes(&mut self, alone: &Pod) -> Result<(), Stop> {
        let name = &alone.name;
        let request_id = format!("drill-{:016x}", fastrand::u64(..));
        let request = admin::AdminRequest::Change { request_id, change: Change::Admit(name.clone()) };
        let question = request.encode(WallTime::UNIX_EPOCH, Lamport::default());
        let asker = Asker::new(&self.cluster.reach.context, self.cluster.reach.servidores[name].into());
        let mut asker = asker.map_err(|error| Stop::Unknown(error.to_string()))?;
        let answer = tokio::task::block_in_place(|| asker.put(question, REFUSAL));
        match answer.as_deref().map(AdminReply::decode) {
            Some(Ok(AdminReply::Refused(reason))) => {
                self.seen(format!("{name}, asked for a write, refuses it: {}", reason.description()));
            }
            Some(Ok(AdminReply::Agreed(_))) => {
                self.broken("P10", format!("{name} agreed to a write, cut off from the others"));
            }
            other => return Err(Stop::Unknown(format!("{name}, asked for a write, answers {other:?}"))),
        }
        Ok(())
    }

    /// Waits for `--duration` while the load continues under the fault.
    pub async fn hold(&self) {
        tokio::time::sleep(self.options.duration).await;
    }

    /// Waits until messages are acknowledged.
    pub(crate) async fn flow(&self) -> Result<(), Stop> {
        let Some(load) = &self.load else { return Ok(()) };
        tokio::task::block_in_place(|| load.wait_for_more(FLOW.0, FLOW.1))
            .map_err(|error| Stop::NotHealthy(error.to_string()))
    }

    /// Marks the end of the fault, if that is before anything is undone.
    pub fn end_fault(&mut self) {
        self.course.over = Some(self.timeline.now());
    }

    /// Notes that the chat has given its last answer, and will come back from its archive.
    pub(crate) fn expect_restore(&mut self) -> Result<(), Stop> {
        // Empty disks are among the founders of the restored chat. The old watch would say that they vote too early.
        let old = std::mem::replace(&mut self.watch, self.cluster.look(&self.timeline)?).finish();
        old.conflicts.into_iter().for_each(|conflict| self.broken("P3", conflict));
        old.premature.into_iter().for_each(|sentence| self.broken("P1", sentence));
        self.load.iter().for_each(Load::expect_restore);
        self.course.destroyed = Some(self.timeline.now());
        Ok(())
    }

    /// Starts measuring how soon clients are served, after a time in which that was impossible.
    pub fn expect_service_from_now(&mut self) {
        self.course.served_from = Some(self.timeline.now());
    }
}

/// Deletes a pod without grace period, but never a successor with the same name. It is no error if the pod is already gone.
///
/// # Errors
/// Fails if the API server refuses.
pub async fn delete_now(cluster: &Cluster, pod: &Pod) -> Result<(), Stop> {
    let this = Preconditions { uid: Some(pod.uid.clone()), resource_version: None };
    let params = DeleteParams::default().grace_period(0).preconditions(this);
    match cluster.connection.api::<ApiPod>().delete(&pod.name, &params).await {
        Err(kube::Error::Api(status)) if matches!(status.code, 404 | 409) => Ok(()),
        answer => Ok(answer.map(drop)?),
    }
}

/// How many of `servidores` can be lost while the rest is still a majority.
pub fn minority(servidores: usize) -> usize {
    servidores.saturating_sub(1) / 2
}
