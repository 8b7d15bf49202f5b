//! Why a pod that exists does not run. The rules follow its start: claims, node, volumes, image, program.

use k8s_openapi::api::core::v1::{ContainerStateTerminated, ContainerStateWaiting, Pod};
use kube::ResourceExt;

use super::{Finding, Snapshot, VOLUME_PERMISSIONS};
use crate::archive::RESTORE;
use crate::pod::COMPONENT_LABEL;
use crate::rollout::{STARTING, containers, is_ready};

const IMAGE_ERRORS: [&str; 4] = ["ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName"];
/// What the kernel, containerd and Docker say about an image for another processor.
const PLATFORM_ERRORS: [&str; 3] = ["exec format error", "no match for platform", "no matching manifest for"];

pub(super) fn diagnose(snapshot: &Snapshot) -> Vec<Finding> {
    let rules = [
        unbound,
        unschedulable,
        unmounted,
        wrong_processor,
        image,
        not_created,
        unwritable,
        restoring,
        crashed,
    ];
    not_ready(snapshot).filter_map(|pod| rules.iter().find_map(|rule| rule(snapshot, pod))).collect()
}

/// The pods that are not ready for no known cause.
pub(super) fn unready(snapshot: &Snapshot) -> Option<Finding> {
    let pods: Vec<&Pod> = not_ready(snapshot).collect();
    let first = pods.first()?;
    let [logs, describe] =
        ["logs", "describe pod"].map(|verb| snapshot.kubectl(&format!("{verb} {}", first.name_any())));
    let fix = format!("They may still be starting or catching up. If it lasts, see:\n  {logs}\n  {describe}");
    let names: Vec<String> = pods.iter().map(|pod| pod.name_any()).collect();
    let probe = snapshot.event(&first.metadata, &["Unhealthy", "FailedCreatePodSandBox"]).unwrap_or_default();
    Some(Finding::new("these pods are not ready", names.join(", "), probe, fix))
}

pub(super) fn component(pod: &Pod) -> &str {
    pod.labels().get(COMPONENT_LABEL).map_or("", String::as_str)
}

/// How the container last ended, if that was a failure and it has not become ready since.
pub(super) fn failure(pod: &Pod) -> Option<&ContainerStateTerminated> {
    let container = containers(pod).find(|container| !container.ready)?;
    let mut states = container.state.iter().chain(&container.last_state);
    states.find_map(|state| state.terminated.as_ref()).filter(|end| end.exit_code != 0)
}

/// The pods that should be ready and are not.
pub(super) fn not_ready(snapshot: &Snapshot) -> impl Iterator<Item = &Pod> {
    snapshot.pods.iter().filter(|pod| {
        let phase = pod.status.as_ref().and_then(|status| status.phase.as_deref());
        !is_ready(pod)
            && pod.metadata.deletion_timestamp.is_none()
            && !matches!(phase, Some("Succeeded" | "Failed"))
    })
}

fn waiting(pod: &Pod) -> Option<&ContainerStateWaiting> {
    let init = containers(pod).find(|it| [VOLUME_PERMISSIONS, RESTORE].contains(&it.name.as_str()));
    // While an init container is unfinished, the later containers only wait for that one.
    let mut first = containers(pod).filter(|container| init.is_none_or(|init| container.name == init.name));
    first.find_map(|container| container.state.as_ref()?.waiting.as_ref())
}

/// The block of the chart's values that configures a pod.
fn values_key(pod: &Pod) -> &str {
    match component(pod) {
        "cliente-automatico" => "clienteAutomatico",
        "backup-files" => "backup",
        "test" => "tests",
        other => other,
    }
}

fn unbound(snapshot: &Snapshot, pod: &Pod) -> Option<Finding> {
    let names = crate::pod::Pod::from(pod).claims;
    let mut claims = snapshot.claims.iter().filter(|claim| names.contains(&claim.name_any()));
    let claim = claims.find(|it| it.status.as_ref().and_then(|it| it.phase.as_deref()) == Some("Pending"))?;
    let failed = snapshot.event(&claim.metadata, &["ProvisioningFailed", "FailedBinding"]);
    let event = failed.or_else(|| snapshot.event(&claim.metadata, &["ExternalProvisioning"]));
    let (cause, fix) = match &claim.spec.as_ref()?.storage_class_name {
        None => (
            "claims are not bound, because the cluster has no default storage class".to_owned(),
            "Choose one:\n  kubectl get storageclass\n  \
             kubectl annotate storageclass NAME storageclass.kubernetes.io/is-default-class=true"
                .to_owned(),
        ),
        // Without such an event, the claim only waits until its pod has a node.
        Some(_) if event.is_none() => return None,
        Some(class) => (
            format!("claims of the storage class {class} are not bound"),
            format!(
                "Create that class, or start its provisioner:\n  kubectl get storageclass\n\
                 For another class, uninstall, delete the claims named above, and install with \
                 --set {}.persistence.storageClass=NAME",
                values_key(pod)
            ),
        ),
    };
    Some(Finding::new(cause, claim.name_any(), event.unwrap_or_default(), fix))
}

fn unschedulable(snapshot: &Snapshot, pod: &Pod) -> Option<Finding> {
    let mut conditions = pod.status.as_ref()?.conditions.iter().flatten();
    let scheduled = conditions.find(|one| one.type_ == "PodScheduled" && one.status == "False")?;
    let message = scheduled.message.as_deref().unwrap_or_default();
    let says = |words: &str| message.contains(words);
    let (cause, fix) = if says("persistentvolumeclaim \"") {
        let (list, delete) = (snapshot.kubectl("get pvc"), snapshot.kubectl("delete pod POD"));
        let fix = format!(
            "Create the claim. A servidor gets a new one when its pod is deleted:\n  {list}\n  {delete}"
        );
        ("a claim is missing or being deleted", fix)
    } else if says("Insufficient") || says("Too many pods") {
        let fix =
            format!("Add a node, or free room:\n  kubectl describe nodes\n{}", snapshot.install_smaller());
        ("no node has room for these pods", fix)
    } else if says("were unschedulable") {
        let fix = "A servidor stays with its volume, which may be tied to that node. After the maintenance:\n  \
                   kubectl get nodes\n  kubectl uncordon NODE";
        ("these pods wait for a node that is cordoned or drained", fix.to_owned())
    } else if says("anti-affinity") {
        let set = snapshot.upgrade("--set servidor.antiAffinity=preferred");
        (
            "these pods each need a node of their own",
            format!("Add nodes, or let servidores share one:\n  {set}"),
        )
    } else {
        let set = snapshot.upgrade("--values FILE");
        let fix = format!(
            "Compare the nodes' state, labels and taints with nodeSelector, affinity and tolerations in the \
             values:\n  kubectl describe nodes\n  {set}"
        );
        ("no node accepts these pods", fix)
    };
    Some(Finding::new(cause, pod.name_any(), message, fix))
}

fn unmounted(snapshot: &Snapshot, pod: &Pod) -> Option<Finding> {
    waiting(pod).filter(|state| state.reason.as_deref().is_some_and(|it| STARTING.contains(&it)))?;
    let message = snapshot.event(&pod.metadata, &["FailedMount", "FailedAttachVolume"])?;
    // Every pod of a new install waits for the keys. Their own rule knows whether they are still missing.
    if snapshot.keys_name().is_some_and(|keys| message.contains(&format!("secret \"{keys}\" not found"))) {
        return None;
    }
    Some(missing_object(snapshot, pod, message).unwrap_or_else(|| {
        let fix = format!("See which volume, and why:\n  {}", describe(snapshot, pod));
        Finding::new("a volume cannot be mounted", pod.name_any(), message, fix)
    }))
}

fn not_created(snapshot: &Snapshot, pod: &Pod) -> Option<Finding> {
    let state =
        waiting(pod).filter(|it| it.reason.as_ref().is_some_and(|it| it.starts_with("CreateContainer")))?;
    let message = state.message.as_deref().unwrap_or_default();
    Some(missing_object(snapshot, pod, message).unwrap_or_else(|| {
        let fix = format!("Correct what the message names:\n  {}", describe(snapshot, pod));
        Finding::new("the container cannot be created", pod.name_any(), message, fix)
    }))
}

/// Recognizes the kubelet's `secret "NAME" not found`, and the same for a ConfigMap.
fn missing_object(snapshot: &Snapshot, pod: &Pod, message: &str) -> Option<Finding> {
    let (before, name) = message.split_once("\" not found")?.0.rsplit_once(" \"")?;
    let kinds = [("secret", "Secret", "secret generic"), ("configmap", "ConfigMap", "configmap")];
    let (_, kind, create) = kinds.into_iter().find(|(word, ..)| before.ends_with(word))?;
    let create = snapshot.kubectl(&format!("create {create} {name} --from-file=KEY=FILE"));
    let fix = format!("Create it, or correct its name in the values:\n  {create}");
    Some(Finding::new(format!("the {kind} {name} does not exist"), pod.name_any(), message, fix))
}

fn describe(snapshot: &Snapshot, pod: &Pod) -> String {
    snapshot.kubectl(&format!("describe pod {}", pod.name_any()))
}

/// The lines that a failed container has logged, and what its runtime said about it.
fn failure_lines<'a>(snapshot: &'a Snapshot, pod: &'a Pod) -> impl Iterator<Item = &'a str> {
    let message = failure(pod).and_then(|end| end.message.as_ref());
    snapshot.logs.get(&pod.name_any()).into_iter().chain(message).flat_map(|text| text.lines())
}

fn wrong_processor(snapshot: &Snapshot, pod: &Pod) -> Option<Finding> {
    let state = waiting(pod);
    // Between two pulls, the state may say only that the kubelet backs off. The events keep the reason.
    let pulls = state.and_then(|it| it.reason.as_deref()).is_some_and(|it| IMAGE_ERRORS.contains(&it));
    let events = snapshot.events.iter().filter(|it| pulls && it.involved_object.uid == pod.metadata.uid);
    let evidence = failure_lines(snapshot, pod)
        .chain(state.and_then(|it| it.message.as_deref()))
        .chain(events.filter_map(|event| event.message.as_deref()))
        .find(|line| PLATFORM_ERRORS.iter().any(|words| line.contains(words)))?;
    let image = pod.spec.as_ref()?.containers.first()?.image.as_deref()?;
    let set = snapshot.upgrade("--set image.repository=REPOSITORY,image.tag=NEW");
    let fix = format!(
        "Build it for the nodes' processor, under a new tag:\n  kubectl get nodes -L kubernetes.io/arch\n  \
         docker build --platform linux/ARCH -t REPOSITORY:NEW .\nPush or load that image, and use it:\n  {set}"
    );
    Some(Finding::new(format!("the image {image} is for another processor"), pod.name_any(), evidence, fix))
}

fn unwritable(snapshot: &Snapshot, pod: &Pod) -> Option<Finding> {
    failure(pod)?;
    if containers(pod).next()?.name == VOLUME_PERMISSIONS {
        let evidence = failure_lines(snapshot, pod).next().unwrap_or_default();
        let set = snapshot.upgrade("--set volumePermissions.enabled=false");
        let fix = format!("Set the owner on the storage itself, and remove the init container:\n  {set}");
        return Some(Finding::new("the owner of a volume cannot be changed", pod.name_any(), evidence, fix));
    }
    let evidence = failure_lines(snapshot, pod).find(|line| {
        line.contains("/data") && (line.contains("cannot be written") || line.contains("Permission denied"))
    })?;
    let set = snapshot.upgrade("--set volumePermissions.enabled=true");
    let fix = format!(
        "If the volume is read-only, repair its disk or its mount.\n\
         If it belongs to root, its storage class ignores fsGroup, as that of minikube does.\n\
         Let an init container, which runs as root, change the owner:\n  {set}"
    );
    Some(Finding::new("these pods cannot write to their volumes", pod.name_any(), evidence, fix))
}

fn image(snapshot: &Snapshot, pod: &Pod) -> Option<Finding> {
    let state =
        waiting(pod).filter(|it| it.reason.as_deref().is_some_and(|it| IMAGE_ERRORS.contains(&it)))?;
    let image = pod.spec.as_ref()?.containers.first()?.image.as_deref()?;
    let rename = snapshot.upgrade("--set image.repository=REPOSITORY,image.tag=TAG");
    // A name without a slash is an image that was built locally.
    let fix = if image.contains('/') && state.reason.as_deref() != Some("ErrImageNeverPull") {
        let secret = snapshot.upgrade("--set 'image.pullSecrets[0].name=SECRET'");
        format!("Push it, or correct its name:\n  {rename}\nIf the registry needs a password:\n  {secret}")
    } else {
        format!(
            "Load it into the nodes, with one of:\n  kind load docker-image {image}\n  \
             minikube image load {image}\nOr name an image in a registry:\n  {rename}"
        )
    };
    let cause = format!("the image {image} is not on the nodes and cannot be pulled");
    Some(Finding::new(cause, pod.name_any(), state.message.as_deref().unwrap_or_default(), fix))
}

fn restoring(snapshot: &Snapshot, pod: &Pod) -> Option<Finding> {
    let (restore, name) = (containers(pod).find(|container| container.name == RESTORE)?, pod.name_any());
    let logs = snapshot.kubectl(&format!("logs {name} -c {RESTORE}"));
    let Some(end) = failure(pod) else {
        restore.state.as_ref()?.running.as_ref()?;
        let fix = format!("Its log shows the progress, or the servidores that it waits for:\n  {logs}");
        return Some(Finding::new("the restore from the archive is still running", name, "", fix));
    };
    if end.reason.as_deref() == Some("OOMKilled") {
        let set = snapshot.upgrade("--set restore.resources.limits.memory=SIZE");
        return Some(Finding::new(
            "the restore ran out of memory",
            name,
            "",
            format!("Raise the limit:\n  {set}"),
        ));
    }
    let evidence = snapshot.logs.get(&name).or(end.message.as_ref()).map_or("", String::as_str);
    let set = snapshot.upgrade("--set restore.KEY=VALUE");
    let fix = format!("Its log names the cause. Correct the Secrets, or the values:\n  {logs}\n  {set}");
    Some(Finding::new("the chat cannot be restored from the archive", name, evidence, fix))
}

fn crashed(snapshot: &Snapshot, pod: &Pod) -> Option<Finding> {
    let (end, name, key) = (failure(pod)?, pod.name_any(), values_key(pod));
    if end.reason.as_deref() == Some("OOMKilled") {
        let resources = pod.spec.as_ref()?.containers.first()?.resources.as_ref();
        let limit = resources.and_then(|it| it.limits.as_ref()?.get("memory"));
        let evidence = limit.map(|limit| format!("its limit is {}", limit.0)).unwrap_or_default();
        let set = snapshot.upgrade(&format!("--set {key}.resources.limits.memory=SIZE"));
        let fix = format!("Raise the limit:\n  {set}");
        return Some(Finding::new(format!("{} ran out of memory", component(pod)), name, &evidence, fix));
    }
    let evidence = snapshot.logs.get(&name).or(end.message.as_ref()).map_or("", String::as_str);
    let logs = snapshot.kubectl(&format!("logs --previous {name}"));
    let set = snapshot.upgrade(&format!("--set {key}.KEY=VALUE"));
    let fix = format!("Its log names the cause. If that is a setting, correct it:\n  {logs}\n  {set}");
    Some(Finding::new(
        format!("{} ended with exit code {}", component(pod), end.exit_code),
        name,
        evidence,
        fix,
    ))
}
