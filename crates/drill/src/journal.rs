//! Records in the cluster how to undo each change of a drill, before the change is made.
//!
//! The journal is a ConfigMap that exists only while there is something to undo. If a drill dies, `drill undo` can read
//! the journal from any machine. Only the holder of the Lease writes it.

use std::fmt;
use std::process::Stdio;
use std::time::{Duration, Instant};

use http::Request;
use k8s_openapi::api::core::v1::ConfigMap;
use kube::api::{DeleteParams, ObjectMeta, Patch, PatchParams};
use papo_verify::Fixtures;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::process::Command;

use crate::cluster::Cluster;
use crate::connection::Connection;
use crate::stop::Stop;

const NAME: &str = "papo-drill-journal";
/// The name under which the API server records the fields that a drill has changed.
const MANAGER: &str = "papo-drill";
const KEY: &str = "journal.json";
const PATIENCE: Duration = Duration::from_secs(120);
/// Timeout for each request that creates or removes fixtures.
pub(crate) const CHAT_REQUEST: Duration = Duration::from_secs(30);
const BETWEEN_TRIES: Duration = Duration::from_secs(1);

/// A step that undoes a change. It can be repeated safely.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "undo", rename_all = "kebab-case")]
pub enum Undo {
    /// Sets a field of an object to its old value.
    Set {
        /// The object's path in the API.
        object: String,
        /// The field's path in the object.
        field: String,
        /// The old value. Null if the field did not exist.
        value: Value,
    },
    /// Deletes an object.
    Delete {
        /// Its path in the API.
        object: String,
    },
    /// Runs a script in the container of a pod, or of its successor.
    Shell {
        /// The pod's name.
        pod: String,
        /// The script for `sh -c`.
        script: String,
    },
    /// Restores a node with the command `--node-on`. The command is never read from the journal.
    NodeOn {
        /// The node's name.
        node: String,
    },
    /// Deletes the bots and channels of a load from the chat, by their ids.
    Remove {
        /// The Helm release that runs the chat.
        release: String,
        /// The bots and channels.
        fixtures: Fixtures,
    },
}

/// The steps that remain to be undone, in memory and in the cluster.
pub struct Journal {
    connection: Connection,
    /// The steps, latest change first.
    pub left: Vec<Undo>,
    /// How long to retry while the API server or a container is unavailable.
    pub patience: Duration,
}

impl Journal {
    /// Creates an empty journal.
    pub fn new(connection: &Connection) -> Self {
        Self { connection: connection.clone(), left: Vec::new(), patience: PATIENCE }
    }

    /// Reads what an earlier drill left to undo, if anything.
    ///
    /// # Errors
    /// Fails if another release wrote the journal, or if the API server does not answer.
    pub async fn read(connection: &Connection) -> Result<Option<Self>, Stop> {
        let Some(map) = connection.api::<ConfigMap>().get_opt(NAME).await? else { return Ok(None) };
        let text = map.data.and_then(|mut data| data.remove(KEY)).unwrap_or_default();
        let left = serde_json::from_str(&text).map_err(|error| {
            Stop::Refused(format!("the ConfigMap {NAME} was written by another release: {error}"))
        })?;
        Ok(Some(Self { left, ..Self::new(connection) }))
    }

    /// Records how to undo the next change.
    ///
    /// # Errors
    /// Fails if it cannot be written. The change must then not be made.
    pub async fn add(&mut self, undo: Undo) -> Result<(), Stop> {
        // Added in memory first, so that it is not forgotten if writing is interrupted.
        self.left.insert(0, undo);
        self.write().await
    }

    /// Replaces the last step, because more is known about its change now.
    ///
    /// # Errors
    /// Fails if the journal cannot be written.
    pub async fn amend_last(&mut self, undo: Undo) -> Result<(), Stop> {
        self.left[0] = undo;
        self.write().await
    }

    /// Removes the last step, because the change was refused or needs no undoing any more.
    ///
    /// # Errors
    /// Fails if the journal cannot be written.
    pub async fn cancel_last(&mut self) -> Result<(), Stop> {
        self.left.remove(0);
        self.write().await
    }

    /// Undoes everything, latest change first. Returns one sentence for each step that failed. These steps stay in the journal.
    pub async fn undo(&mut self, node_on: Option<&str>) -> Vec<String> {
        let mut failures = self.undo_faults(node_on).await;
        failures.extend(self.remove_fixtures().await);
        failures
    }

    /// Whether a change to the cluster remains to be undone.
    pub fn has_faults(&self) -> bool {
        self.left.iter().any(Undo::is_of_fault)
    }

    /// Like [`Journal::undo`], but leaves the bots and their messages, which the verdict needs.
    pub async fn undo_faults(&mut self, node_on: Option<&str>) -> Vec<String> {
        self.undo_where(Undo::is_of_fault, node_on).await
    }

    /// Like [`Journal::undo`], for only the bots and their channels.
    pub async fn remove_fixtures(&mut self) -> Vec<String> {
        self.undo_where(|undo| !undo.is_of_fault(), None).await
    }

    async fn undo_where(&mut self, is_meant: fn(&Undo) -> bool, node_on: Option<&str>) -> Vec<String> {
        let deadline = Instant::now() + self.patience;
        let mut failures = Vec::new();
        loop {
            let mut meant = self.left.iter_mut().enumerate().filter(|(_, undo)| is_meant(undo));
            let Some((position, undo)) = meant.nth(failures.len()) else { return failures };
            match undo.run(&self.connection, node_on).await {
                Ok(()) => {
                    tracing::info!("undone: {undo}");
                    self.left.remove(position);
                }
                // The cause may be temporary, such as a container that is restarting.
                Err(_) if Instant::now() < deadline => {
                    tokio::time::sleep(BETWEEN_TRIES).await;
                    continue;
                }
                Err(stop) => failures.push(format!("{undo}: {stop}")),
            }
            if let Err(stop) = self.write().await {
                tracing::warn!(%stop, "the journal is not up to date");
            }
        }
    }

    async fn write(&self) -> Result<(), Stop> {
        let maps = self.connection.api::<ConfigMap>();
        if self.left.is_empty() {
            return found(maps.delete(NAME, &DeleteParams::default()).await.map(drop));
        }
        let text = serde_json::to_string_pretty(&self.left).expect("a journal is plain JSON");
        let metadata = ObjectMeta { name: Some(NAME.to_owned()), ..ObjectMeta::default() };
        let map = ConfigMap { metadata, data: Some([(KEY.to_owned(), text)].into()), ..ConfigMap::default() };
        maps.patch(NAME, &PatchParams::apply(MANAGER).force(), &Patch::Apply(map)).await?;
        Ok(())
    }
}

impl Undo {
    fn is_of_fault(&self) -> bool {
        !matches!(self, Self::Remove { .. })
    }

    async fn run(&mut self, connection: &Connection, node_on: Option<&str>) -> Result<(), Stop> {
        match self {
            Self::Set { object, field, value } => found(restore(connection, object, field, value).await),
            Self::Delete { object } => {
                let request = Request::delete(object.as_str()).body(Vec::new()).expect("it is a path");
                found(connection.client.request::<Value>(request).await.map(drop))
            }
            Self::Shell { pod, script } => connection.shell(pod, script).await.map(drop),
            Self::NodeOn { node } => switch_node(node_on, "--node-on", node).await,
            Self::Remove { release, fixtures } => {
                let cluster = Cluster::of(connection.clone(), release.clone()).await?;
                tokio::task::block_in_place(|| fixtures.remove(&cluster.reach, CHAT_REQUEST))
                    .map_err(|error| Stop::Unknown(error.to_string()))
            }
        }
    }
}

/// Sets a field of any object, and returns the object. Null removes the field.
pub(crate) async fn set(
    connection: &Connection,
    object: &str,
    field: &str,
    value: &Value,
) -> kube::Result<Value> {
    patch(connection, object, &json!([{"op": "add", "path": field, "value": value}])).await
}

/// Sets a field to its old value, and gives up its ownership: Helm 4 refuses to change a field that another manager owns.
async fn restore(connection: &Connection, object: &str, field: &str, value: &Value) -> kube::Result<()> {
    let restored = set(connection, object, field, value).await?;
    let mut owners = restored["metadata"]["managedFields"].as_array().into_iter().flatten();
    let Some(ours) = owners.position(|owner| owner["manager"] == MANAGER) else { return Ok(()) };
    let ours = format!("/metadata/managedFields/{ours}");
    // The list may have changed meanwhile. Then the test fails, and the step is repeated.
    let steps = json!([
        {"op": "test", "path": format!("{ours}/manager"), "value": MANAGER},
        {"op": "remove", "path": ours},
    ]);
    patch(connection, object, &steps).await.map(drop)
}

async fn patch(connection: &Connection, object: &str, steps: &Value) -> kube::Result<Value> {
    let request = Request::patch(format!("{object}?fieldManager={MANAGER}"));
    let request = request.header("content-type", "application/json-patch+json");
    let request = request.body(steps.to_string().into_bytes()).expect("it is a path");
    connection.client.request(request).await
}

/// Ignores a missing object: its changes are gone with it.
fn found(answer: kube::Result<()>) -> Result<(), Stop> {
    match answer {
        Err(kube::Error::Api(status)) if status.code == 404 => Ok(()),
        answer => Ok(answer?),
    }
}

/// Runs the command that switches a node off or on, with `{node}` replaced by its name.
pub(crate) async fn switch_node(command: Option<&str>, option: &str, node: &str) -> Result<(), Stop> {
    let command = command.ok_or_else(|| Stop::Needs(format!("{option}, the command for node {node}")))?;
    let mut shell = Command::from(papo_service::operators_shell(&command.replace("{node}", node)));
    shell.stdin(Stdio::null()).kill_on_drop(true);
    // In its own process group, so that Ctrl-C reaches only the drill, which then undoes its changes.
    let ended = shell.process_group(0).output().await;
    let ended = ended.map_err(|error| Stop::Unknown(format!("{command}: {error}")))?;
    if ended.status.success() {
        return Ok(());
    }
    let said = String::from_utf8_lossy(&ended.stderr).trim().to_owned();
    Err(Stop::Unknown(format!("{option} failed for node {node}: {said}")))
}

impl fmt::Display for Undo {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Set { object, field, value } => write!(f, "set {field} of {object} to {value}"),
            Self::Delete { object } => write!(f, "delete {object}"),
            Self::Shell { pod, script } => write!(f, "run in {pod}: {script}"),
            Self::NodeOn { node } => write!(f, "bring node {node} back (--node-on)"),
            Self::Remove { release, fixtures } => write!(f, "delete from release {release} {fixtures}"),
        }
    }
}
