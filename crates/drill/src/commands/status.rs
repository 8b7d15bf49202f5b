use std::ffi::OsString;
use std::process::ExitCode;
use std::time::Duration;

use papo_service::{Settings, columns};
use papo_verify::{Timeline, View};

use crate::cluster::{self, Cluster};
use crate::connection::{Connection, Target};
use crate::diagnosis::Snapshot;
use crate::drill::minority;
use crate::journal::Journal;
use crate::pod::Pod;
use crate::stop::{Ending, Stop};

/// How long the system may take to be healthy.
const PATIENCE: Duration = Duration::from_secs(3);

/// Shows the pods, the coordinator, and whether a drill could start. Changes nothing
///
/// If pods are missing or do not start, it prints each cause and the command that fixes it. That needs only the API
/// server, so it also works when no pod runs.
///
/// Exit codes: 0 a drill could start, 3 the system is not healthy, 4 an earlier drill was not undone, 64 usage, 78 configuration.
#[derive(clap::Parser)]
#[command(name = "drill status", version)]
struct Status {
    #[command(flatten)]
    target: Target,
}

impl Settings for Status {}

pub(super) fn run(arguments: Vec<OsString>) -> ExitCode {
    super::tool(arguments, async |Status { target }| {
        let connection = target.connect().await?;
        let release = cluster::release(&connection, target.release.as_deref()).await?;
        println!("release {release} in namespace {}", connection.namespace);
        let snapshot = Snapshot::read(&connection, &release).await?;
        let checked = if snapshot.lacks_keys() {
            print!("{}", columns(snapshot.pods.iter().map(|pod| row(&pod.into(), &View::default()))));
            Err(Stop::NotHealthy("the Secret with the keys is missing".to_owned()))
        } else {
            check(connection, release).await
        };
        for finding in snapshot.diagnose() {
            println!("\n{finding}");
        }
        checked
    })
}

/// Asks the servidores themselves, and prints the pods.
async fn check(connection: Connection, release: String) -> Result<Ending, Stop> {
    let cluster = Cluster::of(connection, release).await?;
    let watch = cluster.look(&Timeline::start())?;
    let settled = cluster.settle(&watch, PATIENCE).await;
    let view = watch.seen().view;
    print!("{}", columns(cluster.pods.all().iter().map(|pod| row(pod, &view))));
    settled?;
    if let Some(journal) = Journal::read(&cluster.connection).await? {
        let left: Vec<String> = journal.left.iter().map(ToString::to_string).collect();
        return Err(Stop::Refused(format!("an earlier drill was not undone: {}", left.join("; "))));
    }
    let all = view.servidores.len();
    println!("a drill could start; {} of {all} servidores may be lost", minority(all));
    Ok(Ending::Pass)
}

fn row(pod: &Pod, view: &View) -> [String; 4] {
    let state = match pod {
        Pod { leaving: true, .. } => "leaving",
        Pod { ready: true, .. } => "ready",
        Pod { waiting: Some(why), .. } => why,
        _ => "not ready",
    };
    let status = view.servidores.get(&pod.name).and_then(Option::as_ref);
    let role = status.map(|status| format!("{} at {}", status.role.as_str(), status.applied));
    [format!("  {pod}"), pod.node.clone().unwrap_or_default(), state.to_owned(), role.unwrap_or_default()]
}
