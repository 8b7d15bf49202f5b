//! Tells the browser or program of a request, for the list of devices. The header itself goes no further.

use axum::http::HeaderMap;
use axum::http::header::USER_AGENT;
use papo_client::{DeviceLabel, DeviceProgram, DeviceSystem, RequestExtras};

/// The first match counts, because browsers also name those from which they descend.
const PROGRAMS: &[(DeviceProgram, &[&str])] = &[
    (DeviceProgram::Edge, &["edg/", "edga/", "edgios/", "edge/"]),
    (DeviceProgram::Opera, &["opr/", "opt/"]),
    (DeviceProgram::SamsungInternet, &["samsungbrowser/"]),
    (DeviceProgram::Firefox, &["firefox/", "fxios/"]),
    (DeviceProgram::Chrome, &["chrome/", "crios/"]),
    (DeviceProgram::Safari, &["safari/", "applewebkit/"]),
    (DeviceProgram::Powershell, &["powershell/"]),
    (DeviceProgram::Python, &["python"]),
    (DeviceProgram::Curl, &["curl/"]),
    (DeviceProgram::Wget, &["wget/"]),
    (DeviceProgram::Node, &["node", "undici", "axios/"]),
    (DeviceProgram::Go, &["go-http-client/"]),
    (DeviceProgram::Java, &["java/", "java-http-client/", "okhttp/"]),
];

const SYSTEMS: &[(DeviceSystem, &[&str])] = &[
    (DeviceSystem::Ipad, &["ipad"]),
    (DeviceSystem::Iphone, &["iphone"]),
    (DeviceSystem::Android, &["android"]),
    (DeviceSystem::Windows, &["windows"]),
    (DeviceSystem::Chromeos, &["; cros "]),
    (DeviceSystem::Macos, &["macintosh"]),
    (DeviceSystem::Linux, &["linux"]),
];

/// The keys that name the device in a request for a session.
pub(super) fn extras(headers: &HeaderMap) -> RequestExtras {
    let mut extras = RequestExtras::default();
    if let Some(agent) = headers.get(USER_AGENT) {
        extras.device = label(&String::from_utf8_lossy(agent.as_bytes()));
    }
    extras
}

fn label(agent: &str) -> DeviceLabel {
    let agent = agent.to_ascii_lowercase();
    DeviceLabel::new(find(PROGRAMS, &agent), find(SYSTEMS, &agent))
}

fn find<T: Copy + Default>(table: &[(T, &[&str])], agent: &str) -> T {
    let found = table.iter().find(|(_, marks)| marks.iter().any(|mark| agent.contains(mark)));
    found.map(|(value, _)| *value).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_browser_is_not_taken_for_those_that_it_also_names() {
        for (agent, expected) in [
            ("(Windows NT 10.0) AppleWebKit/537.36 Chrome/131.0 Safari/537.36 Edg/131.0", "Edge Windows"),
            ("(Linux; Android 10; K) AppleWebKit/537.36 Chrome/131.0 Mobile Safari/537.36", "Chrome Android"),
            ("(iPhone; CPU iPhone OS 18_1 like Mac OS X) FxiOS/133.0 Safari/605.1.15", "Firefox Iphone"),
            ("(Macintosh; Intel Mac OS X 10_15_7) Version/18.1 Safari/605.1.15", "Safari Macos"),
            ("(X11; CrOS x86_64 14541.0.0) Chrome/131.0 Safari/537.36", "Chrome Chromeos"),
            ("Python-urllib/3.12", "Python Unknown"),
            ("<b>Microsoft é</b>", "Unknown Unknown"),
        ] {
            let DeviceLabel { program, system, .. } = label(agent);
            assert_eq!(format!("{program:?} {system:?}"), expected);
        }
    }
}
