//! The secret and the configuration for calls. The page's stories run the real LiveKit.

use std::os::unix::fs::PermissionsExt;

use super::*;

#[test]
fn a_new_address_changes_the_configuration_and_keeps_the_secret() {
    let home = tempfile::tempdir().expect("a directory");
    let read = |name: &str| fs::read_to_string(home.path().join(name)).expect("a file");
    papo_says(&["call-config", text(home.path()), "--call-address=192.0.2.1"]);
    let secret = read("secret");
    papo_says(&["call-config", text(home.path()), "--call-address=192.0.2.2", "--call-port=9000"]);

    let config: Value = serde_json::from_str(&read("livekit.yaml")).expect("JSON");
    assert_eq!(read("secret"), secret);
    assert_eq!(config["keys"]["papo"], secret);
    assert_eq!(config["rtc"]["node_ip"], "192.0.2.2");
    assert_eq!(config["rtc"]["udp_port"], 9000);
    for name in ["secret", "livekit.yaml"] {
        let mode = fs::metadata(home.path().join(name)).expect("a file").permissions().mode();
        assert_eq!(mode & 0o777, 0o600, "{name}");
    }
}

#[test]
fn a_wrong_address_or_port_for_calls_is_refused_with_its_cause() {
    let home = tempfile::tempdir().expect("a directory");
    for (address, port, cause) in [
        ("0.0.0.0", "7881", "browsers can reach"),
        ("https://chat.example", "7881", "without https://"),
        ("192.0.2.1:7881", "7881", "or a port"),
        ("192.0.2", "7881", "must be an IP address"),
        ("192.0.2.1", "7880", "LiveKit's API"),
    ] {
        let output =
            papo(&["call-config", text(home.path()), "--call-address", address, "--call-port", port]);
        assert_eq!(output.status.code(), Some(78), "{output:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains(cause), "{output:?}");
    }
}

#[test]
fn calls_without_livekit_say_where_to_get_it() {
    let home = tempfile::tempdir().expect("a directory");
    let output = Command::new(env!("CARGO_BIN_EXE_papo"))
        .args(["local", "--calls", "--no-client", "--data", text(home.path())])
        .env("PATH", home.path())
        .output()
        .expect("it runs");
    assert_eq!(output.status.code(), Some(78), "{output:?}");
    assert!(
        String::from_utf8_lossy(&output.stderr).contains("livekit-server is not on the PATH"),
        "{output:?}"
    );
}

#[test]
fn a_livekit_with_known_holes_serves_only_this_machine() {
    for (release, address, has_calls) in
        [("1.13.11", "127.0.0.1", true), ("1.13.11", "192.0.2.1", false), ("1.14.1", "192.0.2.1", true)]
    {
        let home = tempfile::tempdir().expect("a directory");
        let program = home.path().join("livekit-server");
        let script = format!(
            "#!/bin/sh\n[ $1 = --version ] || exec /bin/sleep 600\necho livekit-server version {release}\n"
        );
        fs::write(&program, script).expect("written");
        fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).expect("it is ours");
        let mut chat =
            Local::new(&home, lowest_port(), &["--servidores=1", "--calls", "--call-address", address]);
        chat.papo.set_variable("PATH", text(home.path()));
        chat.start();
        assert_eq!(chat.pid("livekit").is_some(), has_calls, "{release} at {address}");
        assert_eq!(chat.log().contains("calls are off"), !has_calls, "{}", chat.log());
        chat.stop();
    }
}
