//! An installation: its pods, kept up to date by a watch, and tunnels to them.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use futures::StreamExt;
use k8s_openapi::api::apps::v1::{Deployment, StatefulSet};
use k8s_openapi::api::core::v1::{Pod as ApiPod, Secret};
use kube::ResourceExt;
use kube::api::{ListParams, ObjectMeta};
use kube::runtime::reflector::{self, Store};
use kube::runtime::{WatchStreamExt, watcher};
use papo_service::keys;
use papo_transport::ZmqContext;
use papo_verify::{Reach, Timeline, View, Watch};
use tokio::task::JoinSet;

use crate::connection::{Connection, Target};
use crate::pod::{COMPONENT_LABEL, INSTANCE_LABEL, Pod, keys_secret};
use crate::stop::Stop;
use crate::tunnel::{self, Toward};

/// The client port of brokers.
const CLIENTS: u16 = 5557;
/// The client port of proxies.
const SUBSCRIBERS: u16 = 5556;
/// The request port of servidores.
const QUESTIONS: u16 = 5570;
/// The number of tunnels to brokers, and to proxies. A client that loses one uses another.
const WAYS: usize = 2;
/// How many servidores a drill may add.
pub const NEWCOMERS: i32 = 2;
/// How many entries a healthy servidor may be behind while there are writes.
const LAG: u64 = 1000;
/// Timeout for the first list of pods.
const FIRST_LIST: Duration = Duration::from_secs(10);
const BETWEEN_LOOKS: Duration = Duration::from_millis(200);

/// An installation, with tunnels to its services.
pub struct Cluster {
    /// The API server.
    pub connection: Connection,
    /// The Helm release.
    pub release: String,
    /// The pods.
    pub pods: Pods,
    /// The tunnels' addresses.
    pub reach: Reach,
    /// The tunnels to servidores that a drill may add, by name.
    pub newcomers: BTreeMap<String, SocketAddr>,
    _tunnels: JoinSet<()>,
}

/// The current pods of an installation. Clones share one watch, which ends with the last of them.
#[derive(Clone)]
pub struct Pods {
    store: Store<ApiPod>,
    interrupted: Arc<AtomicBool>,
    _watch: Arc<JoinSet<()>>,
}

/// A StatefulSet or Deployment.
#[derive(Clone, Debug)]
pub struct Workload {
    /// Its name.
    pub name: String,
    /// The component that its pods belong to.
    pub component: String,
    /// The desired number of pods.
    pub replicas: i32,
}

impl Cluster {
    /// Opens tunnels to an installation.
    ///
    /// # Errors
    /// Fails if there is no such installation, or if it cannot be read.
    pub async fn open(target: &Target) -> Result<Self, Stop> {
        let connection = target.connect().await?;
        let release = release(&connection, target.release.as_deref()).await?;
        Self::of(connection, release).await
    }

    /// Opens tunnels to a release that exists.
    pub(crate) async fn of(connection: Connection, release: String) -> Result<Self, Stop> {
        let pods = Pods::watch(&connection, &release).await?;
        let mut tunnels = JoinSet::new();
        let mut way = async |toward, port, turn| {
            let address = tunnel::open(&mut tunnels, &connection, &pods, toward, port, turn).await;
            address.map_err(|error| Stop::Config(format!("cannot listen on 127.0.0.1: {error}")))
        };
        let context = context(&connection, &release).await?;
        let (mut reach, mut newcomers) = (Reach { context, ..Reach::default() }, BTreeMap::new());
        for turn in 0..WAYS {
            reach.brokers.push(way(Toward::Any("broker"), CLIENTS, turn).await?.into());
            reach.proxies.push(way(Toward::Any("proxy"), SUBSCRIBERS, turn).await?.into());
        }
        let mut servidores = workload(&connection, &release, "servidor").await?;
        let expected = servidores.names();
        servidores.replicas += NEWCOMERS;
        for name in servidores.names() {
            let address = way(Toward::Named(name.clone()), QUESTIONS, 0).await?;
            let ways = if expected.contains(&name) { &mut reach.servidores } else { &mut newcomers };
            ways.insert(name, address);
        }
        if let Some(pod) = pods.of("servidor").iter().find(|pod| pod.running && !connection.inside) {
            // Shows at once whether port forwarding is allowed. Tunnels cannot say why they fail.
            let tried = connection.api::<ApiPod>().portforward(&pod.name, &[QUESTIONS]).await;
            if let Err(stop @ Stop::Rights(_)) = tried.map_err(Stop::from) {
                return Err(stop);
            }
        }
        Ok(Self { connection, release, pods, reach, newcomers, _tunnels: tunnels })
    }

    /// Starts polling the status of every servidor.
    ///
    /// # Errors
    /// Fails if the system has no sockets or threads left.
    pub fn look(&self, timeline: &Timeline) -> Result<Watch, Stop> {
        Watch::start_with_optional(&self.reach, &self.newcomers, timeline)
            .map_err(|error| Stop::Config(error.to_string()))
    }

    /// Finds the StatefulSet or Deployment of a component.
    ///
    /// # Errors
    /// Fails if there is none.
    pub async fn workload(&self, component: &str) -> Result<Workload, Stop> {
        workload(&self.connection, &self.release, component).await
    }

    /// Waits until every pod is ready, and every servidor follows one coordinator and has caught up.
    ///
    /// # Errors
    /// Fails with the reason if that takes longer than `patience`.
    pub async fn settle(&self, watch: &Watch, patience: Duration) -> Result<View, Stop> {
        let deadline = Instant::now() + patience;
        loop {
            let view = watch.seen().view;
            let flaw = match self.flaw(&view).await {
                Ok(None) => return Ok(view),
                Ok(Some(flaw)) => Stop::NotHealthy(flaw),
                Err(stop) => stop,
            };
            if Instant::now() >= deadline || matches!(flaw, Stop::Rights(_)) {
                return Err(flaw);
            }
            tokio::time::sleep(BETWEEN_LOOKS).await;
        }
    }

    async fn flaw(&self, view: &View) -> Result<Option<String>, Stop> {
        for Workload { name, component, replicas } in workloads(&self.connection, &self.release).await? {
            let ready = self.pods.of(&component).iter().filter(|pod| pod.ready).count();
            if usize::try_from(replicas) != Ok(ready) {
                return Ok(Some(format!("{ready} of {replicas} pods of {name} are ready")));
            }
        }
        Ok(view.flaw(LAG))
    }
}

impl Workload {
    /// The names of a StatefulSet's pods.
    pub fn names(&self) -> Vec<String> {
        (0..self.replicas).map(|number| format!("{}-{number}", self.name)).collect()
    }
}

impl Pods {
    async fn watch(connection: &Connection, release: &str) -> Result<Self, Stop> {
        let (store, writer) = reflector::store();
        let config = watcher::Config::default().labels(&selector(release));
        let events = watcher(connection.api::<ApiPod>(), config).default_backoff().reflect(writer);
        let interrupted = Arc::new(AtomicBool::new(false));
        let noticed = Arc::clone(&interrupted);
        let mut watch = JoinSet::new();
        watch.spawn(events.for_each(move |event| {
            if let Err(error) = event {
                tracing::debug!(%error, "the watch of the pods was interrupted");
                noticed.store(true, Ordering::Relaxed);
            }
            std::future::ready(())
        }));
        match tokio::time::timeout(FIRST_LIST, store.wait_until_ready()).await {
            Ok(Ok(())) => Ok(Self { store, interrupted, _watch: Arc::new(watch) }),
            _ => Err(Stop::Rights("cannot list and watch the pods".to_owned())),
        }
    }

    /// All pods, sorted by name.
    pub fn all(&self) -> Vec<Pod> {
        let mut pods: Vec<Pod> = self.store.state().iter().map(|pod| Pod::from(&**pod)).collect();
        pods.sort_by(|one, other| one.name.cmp(&other.name));
        pods
    }

    /// The pods of a component, except those that are being deleted.
    pub fn of(&self, component: &str) -> Vec<Pod> {
        self.all().into_iter().filter(|pod| pod.component == component && !pod.leaving).collect()
    }

    /// Whether the pod with this uid exists.
    pub fn has(&self, uid: &str) -> bool {
        self.store.find(|pod| pod.metadata.uid.as_deref() == Some(uid)).is_some()
    }

    /// Waits until the pod with this uid no longer exists.
    pub async fn gone(&self, uid: &str) {
        while self.has(uid) {
            tokio::time::sleep(BETWEEN_LOOKS).await;
        }
    }

    /// Whether the connection to the API server was interrupted since the last call.
    pub fn were_out_of_sight(&self) -> bool {
        self.interrupted.swap(false, Ordering::Relaxed)
    }
}

/// The StatefulSets and Deployments of a release.
async fn workloads(connection: &Connection, release: &str) -> Result<Vec<Workload>, Stop> {
    let ours = ListParams::default().labels(&selector(release));
    let read = |meta: ObjectMeta, replicas: Option<i32>| Workload {
        name: meta.name.unwrap_or_default(),
        component: meta.labels.and_then(|mut labels| labels.remove(COMPONENT_LABEL)).unwrap_or_default(),
        replicas: replicas.unwrap_or(1),
    };
    let sets = connection.api::<StatefulSet>().list(&ours).await?.into_iter();
    let sets = sets.map(|one| read(one.metadata, one.spec.and_then(|spec| spec.replicas)));
    let others = connection.api::<Deployment>().list(&ours).await?.into_iter();
    let others = others.map(|one| read(one.metadata, one.spec.and_then(|spec| spec.replicas)));
    Ok(sets.chain(others).collect())
}

async fn workload(connection: &Connection, release: &str, component: &str) -> Result<Workload, Stop> {
    let found = workloads(connection, release).await?.into_iter().find(|one| one.component == component);
    found.ok_or_else(|| Stop::Needs(format!("a {component}, but release {release} has none")))
}

/// A ZeroMQ context with the operator keys of this installation.
async fn context(connection: &Connection, release: &str) -> Result<ZmqContext, Stop> {
    let servidor = workload(connection, release, "servidor").await?;
    let set = connection.api::<StatefulSet>().get(&servidor.name).await?;
    let pod = set.spec.and_then(|spec| spec.template.spec);
    let Some(name) = pod.as_ref().and_then(keys_secret) else { return Ok(ZmqContext::new()) };
    let files = connection.api::<Secret>().get(name).await?.data.unwrap_or_default();
    let wrong = |error: &dyn std::fmt::Display| Stop::Config(format!("Secret {name}: {error}"));
    let file = files.get(keys::OPERATORS).ok_or_else(|| wrong(&format!("it has no {}", keys::OPERATORS)))?;
    let keys = keys::parse(&String::from_utf8_lossy(&file.0)).map_err(|error| wrong(&error))?;
    ZmqContext::with_keys(keys).map_err(|error| wrong(&error))
}

/// The label selector for all objects of an installation.
pub(crate) fn selector(release: &str) -> String {
    format!("app.kubernetes.io/name=papo,{INSTANCE_LABEL}={release}")
}

/// The given release, or the only one in the namespace.
pub(crate) async fn release(connection: &Connection, named: Option<&str>) -> Result<String, Stop> {
    let servidores =
        ListParams::default().labels(&format!("app.kubernetes.io/name=papo,{COMPONENT_LABEL}=servidor"));
    let sets = connection.api::<StatefulSet>().list(&servidores).await;
    let sets = sets.map_err(|error| match Stop::from(error) {
        Stop::Unknown(why) => Stop::Config(why),
        stop => stop,
    })?;
    let releases: BTreeSet<&str> =
        sets.iter().filter_map(|set| set.labels().get(INSTANCE_LABEL)).map(String::as_str).collect();
    let there = releases.iter().copied().collect::<Vec<_>>().join(", ");
    let namespace = &connection.namespace;
    match named {
        Some(named) if releases.contains(named) => Ok(named.to_owned()),
        None if releases.len() == 1 => Ok(there),
        None if releases.len() > 1 => {
            Err(Stop::Usage(format!("--release is needed: namespace {namespace} has {there}")))
        }
        _ if releases.is_empty() => Err(Stop::Config(format!(
            "namespace {namespace} has no servidores of Papo; choose another with --namespace, or see why the \
             install failed: helm -n {namespace} history {}",
            named.unwrap_or("RELEASE")
        ))),
        _ => Err(Stop::Config(format!("no such release of Papo in namespace {namespace}; found: {there}"))),
    }
}
