//! The client that people attach to. Its container's log keeps all that it prints.

/// If this is that client, returns the command that starts another one in its container, whose screen is not logged.
pub(crate) fn unlogged_client(
    process: u32,
    stay: bool,
    variable: impl Fn(&str) -> Option<String>,
) -> Option<String> {
    let set = |name| variable(name).filter(|value| !value.is_empty());
    if set("KUBERNETES_SERVICE_HOST").is_none() {
        return (process == 1).then(|| "docker compose exec cliente cliente".to_owned());
    }
    let namespace = set("POD_NAMESPACE").map(|namespace| format!(" -n {namespace}")).unwrap_or_default();
    let pod = set("HOSTNAME").unwrap_or_else(|| "deploy/papo-cliente".to_owned());
    // The containers of a pod may share their processes.
    (process == 1 || stay).then(|| format!("kubectl{namespace} exec -it {pod} -- cliente"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_main_process_of_a_container_is_logged() {
        let pod = [("KUBERNETES_SERVICE_HOST", "set"), ("HOSTNAME", "chat-0"), ("POD_NAMESPACE", "team")];
        for (process, stay, variables, command) in [
            (1, false, &[][..], Some("docker compose exec cliente cliente")),
            (7, true, &[][..], None),
            (1, false, &pod[..2], Some("kubectl exec -it chat-0 -- cliente")),
            (7, true, &pod[..], Some("kubectl -n team exec -it chat-0 -- cliente")),
            (7, false, &pod[..], None),
        ] {
            let variable = |name: &str| {
                variables.iter().find(|(known, _)| *known == name).map(|(_, value)| (*value).to_owned())
            };
            assert_eq!(unlogged_client(process, stay, variable).as_deref(), command);
        }
    }
}
