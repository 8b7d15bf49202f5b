//! Counts what the runs have reached, so that the test cannot pass by drawing only nonsense.

use std::collections::BTreeMap;

use crate::pool::SERVICES;
use crate::script::{Player, Request, Step};

/// Each must have been in a request that succeeded.
const CREDENTIALS: [&str; 18] = [
    "no session via Client",
    "no session via OpenChat",
    "no session via Gateway",
    "no session via Key",
    "no session via Operator",
    "session from login",
    "session from login on the page",
    "session from sso_login",
    "session from token",
    "session from token for a bot",
    "session from read_token",
    "session from hook",
    "invitation from invitation",
    "invitation from invitation_link",
    "invitation from setup_link",
    "invitation from forgot_password",
    "invitation from mail_invitation",
    "code from enable_second_factor",
];

/// How often each service or credential has had each result.
#[derive(Default)]
pub(crate) struct Coverage(BTreeMap<String, BTreeMap<String, usize>>);

impl Coverage {
    pub(crate) fn add(&mut self, player: &Player) {
        let mut requests = Vec::new();
        for step in &player.steps {
            if let Step::Send(sent) = step {
                requests.extend(sent);
            }
        }
        for (number, reply) in &player.replies {
            let request = requests[*number];
            let result = reply["error"].as_str().unwrap_or("ok");
            let mut subjects = vec![request.service.clone()];
            if request.data.get("session").is_none() {
                subjects.push(format!("no session via {:?}", request.via));
            }
            // Other services ignore invitations and codes.
            let keys: &[&str] =
                if request.service == "login" { &["session", "invitation", "code"] } else { &["session"] };
            subjects.extend(keys.iter().filter_map(|key| source(request, key, &requests)));
            for subject in subjects {
                *self.0.entry(subject).or_default().entry(result.to_owned()).or_default() += 1;
            }
        }
    }

    pub(crate) fn print(&self) {
        for (subject, results) in &self.0 {
            println!("{subject}: {results:?}");
        }
    }

    /// The services and credentials that have not succeeded yet.
    pub(crate) fn missing(&self) -> Vec<&'static str> {
        SERVICES.keys().copied().chain(CREDENTIALS).filter(|subject| !self.has_reached(subject)).collect()
    }

    pub(crate) fn has_reached(&self, subject: &str) -> bool {
        self.0.get(subject).is_some_and(|results| results.contains_key("ok"))
    }
}

/// Says which kind of request has given the value of that key.
fn source(request: &Request, key: &str, all: &[&Request]) -> Option<String> {
    let (number, _) = request.data[key].as_str()?.strip_prefix('$')?.split_once('/')?;
    let Request { service, data, .. } = all[number.parse::<usize>().ok()?];
    let detail = match service.as_str() {
        "token" if data["bot"].is_string() => " for a bot",
        "login" if data["from_page"] == true => " on the page",
        _ => "",
    };
    Some(format!("{key} from {service}{detail}"))
}
