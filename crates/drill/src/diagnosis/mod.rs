//! Explains why the pods of a release are missing or do not start, from the API server's objects alone.
//!
//! [`Snapshot::read`] does all I/O. The rules are pure functions of the snapshot: `workloads` for pods that do not exist,
//! `pods` for pods that do not run, `keys` for the Secret that all of them need, and `network` for pods that are cut off.

mod keys;
mod network;
mod pods;
mod read;
mod workloads;

use std::collections::BTreeMap;
use std::fmt;

use k8s_openapi::api::apps::v1::{Deployment, StatefulSet};
use k8s_openapi::api::batch::v1::Job;
use k8s_openapi::api::core::v1::{Event, PersistentVolumeClaim, Pod};
use kube::api::ObjectMeta;

/// The chart's init container that gives volumes to the pod's user.
const VOLUME_PERMISSIONS: &str = "volume-permissions";

/// The objects of a release at one moment.
#[derive(Debug, Default)]
pub struct Snapshot {
    /// The namespace.
    pub namespace: String,
    /// The Helm release.
    pub release: String,
    /// Its StatefulSets.
    pub sets: Vec<StatefulSet>,
    /// Its Deployments.
    pub deployments: Vec<Deployment>,
    /// Its Jobs.
    pub jobs: Vec<Job>,
    /// Its pods.
    pub pods: Vec<Pod>,
    /// Whether it has network policies.
    pub has_policies: bool,
    /// The volume claims of the namespace.
    pub claims: Vec<PersistentVolumeClaim>,
    /// The events of the namespace.
    pub events: Vec<Event>,
    /// The metadata of the Secret with the keys, if it exists.
    pub keys: Option<ObjectMeta>,
    /// The last lines that failed containers have logged, by pod.
    pub logs: BTreeMap<String, String>,
}

/// A cause of trouble, and how to fix it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// What is wrong.
    pub cause: String,
    /// The names of the objects that it affects.
    pub objects: Vec<String>,
    /// What Kubernetes or the program said about the first of them.
    pub evidence: String,
    /// What to do, with the commands.
    pub fix: String,
}

impl Snapshot {
    /// Finds all causes of trouble. A cause that affects several objects is listed once.
    pub fn diagnose(&self) -> Vec<Finding> {
        let mut findings: Vec<Finding> = Vec::new();
        for finding in
            [workloads::diagnose, pods::diagnose, keys::diagnose].iter().flat_map(|rule| rule(self))
        {
            match findings.iter_mut().find(|earlier| earlier.cause == finding.cause) {
                Some(earlier) => earlier.objects.extend(finding.objects),
                None => findings.push(finding),
            }
        }
        // Pods that only wait for others would hide the cause.
        if findings.is_empty() {
            findings.extend(pods::unready(self));
        }
        findings.extend(network::diagnose(self));
        findings
    }

    /// The message of an object's newest event with one of these reasons.
    fn event(&self, object: &ObjectMeta, reasons: &[&str]) -> Option<&str> {
        // By uid: an earlier object of the same name may have had other trouble.
        let events = self.events.iter().filter(|event| event.involved_object.uid == object.uid);
        let events = events.filter(|event| event.reason.as_deref().is_some_and(|one| reasons.contains(&one)));
        events.max_by_key(|event| event.last_timestamp.clone())?.message.as_deref()
    }

    fn kubectl(&self, arguments: &str) -> String {
        format!("kubectl -n {} {arguments}", self.namespace)
    }

    /// The command that changes values and keeps the others.
    fn upgrade(&self, flags: &str) -> String {
        let Self { namespace, release, .. } = self;
        format!("helm -n {namespace} upgrade {release} CHART --reset-then-reuse-values {flags}")
    }

    /// The advice for a cluster that is too small. An upgrade would need room for its hook's pod and for surplus pods.
    fn install_smaller(&self) -> String {
        let Self { namespace, release, .. } = self;
        format!(
            "Or, if the chat has never run, install fewer and smaller pods (add your own values):\n  \
             helm -n {namespace} uninstall {release}\n  \
             helm -n {namespace} install {release} CHART --values CHART/examples/small.yaml --wait"
        )
    }
}

impl Finding {
    fn new(cause: impl Into<String>, object: String, evidence: &str, fix: String) -> Self {
        // Logs and messages are foreign text, which must not control the terminal.
        let evidence = evidence.trim().chars().filter(|&one| one == '\n' || !one.is_control()).collect();
        Self { cause: cause.into(), objects: vec![object], evidence, fix }
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.cause, self.objects.join(", "))?;
        self.evidence.lines().try_for_each(|line| write!(f, "\n  > {line}"))?;
        self.fix.lines().try_for_each(|line| write!(f, "\n  {line}"))
    }
}
