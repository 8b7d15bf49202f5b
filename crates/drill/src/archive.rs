//! Decides whether an installation would come back from its archive if it lost every disk.

use std::time::Duration;

use k8s_openapi::api::core::v1::{Container, PodSpec};
use papo_protocol::wire::reply::ArchiveStatus;
use papo_verify::{ARCHIVED_WITHIN, View};
use serde_json::{Value, json};

use crate::stop::Stop;

/// The name of the servidores' init container.
pub(crate) const RESTORE: &str = "restore";

/// Checks that a new servidor would restore all that this archiver writes.
///
/// # Errors
/// Fails with the values that the chart needs.
pub fn require_restore(servidor: &PodSpec, archiver: &PodSpec) -> Result<(), Stop> {
    let needs = |what: &str| Err(Stop::Needs(what.to_owned()));
    let Some(restore) = servidor.init_containers.iter().flatten().find(|it| it.name == RESTORE) else {
        return needs("restore.enabled=true in the chart's values");
    };
    let flags = restore.args.iter().flatten().filter_map(|argument| argument.split('=').next());
    let mut settings = flags.chain(restore.env.iter().flatten().map(|variable| variable.name.as_str()));
    if settings.any(|name| ["--until", "--partial", "PAPO_UNTIL", "PAPO_PARTIAL"].contains(&name)) {
        return needs("values without restore.until and restore.partial, which leave messages out");
    }
    // Other credentials might work, too, but only the archiver's are known to.
    if archiver.containers.first().map(|it| access(archiver, it)) != Some(access(servidor, restore)) {
        return needs("the same destination, key and S3 settings in the values of archive and restore");
    }
    Ok(())
}

/// All that decides which archive a container opens, and whether it can.
fn access(pod: &PodSpec, container: &Container) -> Value {
    let arguments = || container.args.iter().flatten();
    let place = arguments().nth(1).map(|place| place.trim_end_matches('/'));
    let flags: Vec<_> =
        arguments().filter(|it| it.starts_with("--s3-") || it.starts_with("--key=")).collect();
    let variables = container.env.iter().flatten();
    let variables: Vec<_> =
        variables.filter(|it| it.name.starts_with("AWS_") || it.name.starts_with("PAPO_S3_")).collect();
    let mut sources = Vec::new();
    for volume in pod.volumes.iter().flatten().filter(|volume| volume.name.starts_with("archive")) {
        sources.extend(volume.secret.iter().map(|it| json!([it.secret_name, it.items])));
        sources.extend(volume.persistent_volume_claim.iter().map(|it| json!(it.claim_name)));
        for source in volume.projected.iter().flat_map(|it| it.sources.iter().flatten()) {
            sources.extend(source.secret.iter().map(|it| json!([it.name, it.items])));
            sources.extend(source.config_map.iter().map(|it| json!([it.name, it.items])));
        }
    }
    json!([place, flags, variables, container.env_from, sources])
}

/// Returns the archiver's report, if the archive is current and verified.
///
/// # Errors
/// Fails with what is wrong.
pub fn require_current(view: &View) -> Result<ArchiveStatus, Stop> {
    if view.answering().any(|status| status.rehearsal) {
        return Err(Stop::Needs(
            "a chat that is no rehearsal, since the archive is its original's".to_owned(),
        ));
    }
    // Former coordinators have older reports.
    let report = view.answering().filter_map(|status| status.archive.as_ref()).min_by_key(|it| it.silent_ms);
    let report =
        report.ok_or_else(|| Stop::NotHealthy("no servidor has heard of the archiver".to_owned()))?;
    let behind = Duration::from_millis(report.behind_ms.max(report.silent_ms));
    let flaw = if !report.problem.is_empty() {
        format!("the archive waits: {}", report.problem)
    } else if behind > ARCHIVED_WITHIN {
        format!("the archive is {:.1} s behind", behind.as_secs_f64())
    } else if report.verified.is_empty() {
        "the archive is not verified yet".to_owned()
    } else {
        return Ok(report.clone());
    };
    Err(Stop::NotHealthy(flaw))
}
