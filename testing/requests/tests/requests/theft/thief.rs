//! What the thief does. All addresses and logins of `pool.yaml` are theirs.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::{ACCOMPLICE, OWNER, STOLEN_PASSWORD, Setting, TeamStep, team};
use crate::draw::Drawer;
use crate::pool::{POOL, SERVICES};
use crate::run::Run;
use crate::script::{Player, Request, Step};
use crate::servidor::Via;

/// How many services the thief draws in one visit.
const ROUNDS: usize = 20;
/// A text with so many letters and digits in a row is taken for a secret.
const SECRET_LENGTH: usize = 20;

/// An administrator has more ways to go on, and so gets more seeds.
pub(super) const fn robs_administrator(seed: u64) -> bool {
    seed % 4 != 3
}

pub(super) fn run(seed: u64, cluster_version: u32, player: &mut Player) {
    let mut drawer = Drawer::for_thief(seed, &team::NAMES);
    let setting =
        Setting { cluster_version, is_admin: robs_administrator(seed), has_sign_on: drawer.chance(15) };
    player.play(&Step::StartTeam(setting));
    let mut thief = Thief { run: Run { drawer, player } };

    // Some ways in block others, so no thief likes them all.
    let favourites = thief.share_of(POOL.tempting.iter().map(String::as_str), 65);
    for _ in 0..2 {
        thief.visit(&favourites);
        thief.run.player.play(&Step::Team(TeamStep::Write));
        thief.use_loot(50);
    }
    // The manual of 0.4.0 lacks this first step.
    if thief.run.drawer.chance(50) {
        thief.run.player.play(&Step::Team(TeamStep::LogOut));
    }
    thief.visit(&favourites);

    thief.run.player.play(&Step::Team(TeamStep::Recover));
    // This step replaces some invitations, and so it could hide one of the thief's.
    if thief.run.drawer.chance(60) {
        thief.run.player.play(&Step::Team(TeamStep::Resume));
    }
    thief.run.player.play(&Step::Team(TeamStep::Write));
    thief.use_loot(100);
    thief.try_all_services();
    thief.run.player.play(&Step::Team(TeamStep::Rest));
    // The limit of resets in an hour may have held one back.
    let tried = thief.secrets().len();
    thief.ask_for_resets();
    thief.use_secrets(&thief.secrets()[tried..]);
}

struct Thief<'a> {
    run: Run<'a>,
}

impl Thief<'_> {
    fn visit(&mut self, favourites: &[&str]) {
        let mut services: Vec<&str> = SERVICES.keys().copied().collect();
        services.retain(|_| self.run.drawer.chance(10));
        services.extend(favourites);
        for _ in 0..ROUNDS {
            if !self.run.drawer.has_credentials() {
                self.log_in(100);
            }
            if self.run.drawer.has_credentials() {
                self.run.round(&services);
            }
        }
    }

    /// Tries that share of all ways in. The others stay unused for later.
    fn use_loot(&mut self, percent: u8) {
        self.log_in(percent);
        self.ask_for_resets();
        let secrets = self.share_of(self.secrets(), percent);
        self.use_secrets(&secrets);
    }

    fn ask_for_resets(&mut self) {
        for name in self.names() {
            self.send("forgot_password", json!({"account": name}));
        }
    }

    /// Tries each as a session, as a link and as an invitation, the newest first.
    fn use_secrets(&mut self, secrets: &[String]) {
        let newcomer = format!("novo{}", self.run.drawer.requests.len());
        let names: Vec<String> = self.names().into_iter().chain([newcomer]).collect();
        for secret in secrets.iter().rev() {
            self.send("people", json!({"session": secret}));
            self.send("publish", json!({"session": secret, "channel": "geral", "message": "oi"}));
            if secret.ends_with("/session") || secret.ends_with("/token") {
                continue;
            }
            self.send("stop_mail", json!({"link": secret}));
            for name in &names {
                // Refusing a password is slow, so the thief first asks without one.
                let keys = json!({"user": name, "invitation": secret});
                if self.send("login", keys.clone())["error"] != "invitation_required" {
                    self.send_password(keys);
                }
            }
        }
    }

    fn log_in(&mut self, percent: u8) {
        for name in self.share_of(self.entered_accounts(), percent) {
            self.send_password(json!({"user": name}));
        }
        for subject in self.share_of(POOL.values_of("sso_login.subject"), percent) {
            let identity = format!("$identity {subject}");
            // Before the recovery, single sign-on sets only the addresses that are drawn.
            for email in
                POOL.values_of("email").filter(|_| self.run.player.is_recovered()).collect::<Vec<_>>()
            {
                let claims = json!({
                    "user": ACCOMPLICE, "identity": identity, "external_id": subject, "email": email, "verified": true
                });
                self.send("sso_claims", claims);
            }
            self.send("sso_login", team::sign_on(ACCOMPLICE, subject));
        }
    }

    fn send_password(&mut self, mut keys: Value) {
        keys["password"] = STOLEN_PASSWORD.into();
        let reply = self.send("login", keys.clone());
        // A pause for wrong passwords must not hide a right one, and each code works only once.
        if reply["error"] == "rate_limited" || reply["error"] == "code_required" {
            self.run.player.play(&Step::Wait(61));
            keys["code"] = "$code".into();
            self.send("login", keys);
        }
    }

    /// Repeats each request that has worked, and draws each service with one of the secrets or with no session.
    fn try_all_services(&mut self) {
        for Request { number, service, data, .. } in self.run.drawer.requests.clone() {
            if self.run.player.replies[&number].get("error").is_none() {
                self.send(&service, data);
            }
        }
        let secrets = self.secrets();
        for service in SERVICES.keys() {
            let mut request = self.run.drawer.request(service, None);
            if self.run.drawer.chance(70) {
                request.data["session"] = self.run.drawer.pick(&secrets).as_str().into();
            }
            self.run.play(&[request]);
        }
    }

    fn send(&mut self, service: &str, data: Value) -> &Value {
        let number = self.run.drawer.requests.len();
        let request = Request { number, service: service.to_owned(), via: Via::Gateway, data };
        self.run.drawer.requests.push(request.clone());
        self.run.play(&[request]);
        &self.run.player.replies[&number]
    }

    fn share_of<T>(&mut self, all: impl IntoIterator<Item = T>, percent: u8) -> Vec<T> {
        all.into_iter().filter(|_| self.run.drawer.chance(percent)).collect()
    }

    fn entered_accounts(&self) -> BTreeSet<String> {
        let logins = self.run.player.replies.values().filter(|reply| reply["session"].is_string());
        logins.filter_map(|reply| reply["user"].as_str()).chain([OWNER]).map(str::to_owned).collect()
    }

    fn names(&self) -> BTreeSet<String> {
        self.entered_accounts().into_iter().chain(POOL.names.clone()).collect()
    }

    /// Refers to each secret in the replies and mails so far, whatever its key.
    fn secrets(&self) -> Vec<String> {
        let mut texts = Vec::new();
        for (number, reply) in &self.run.player.replies {
            collect_texts(format!("${number}"), reply, &mut texts);
        }
        let mut known = BTreeSet::new();
        texts.retain(|(_, text)| looks_secret(text) && known.insert(*text));
        texts.into_iter().map(|(place, _)| place).collect()
    }
}

fn looks_secret(text: &str) -> bool {
    text.split(|letter: char| !letter.is_ascii_alphanumeric()).any(|part| part.len() >= SECRET_LENGTH)
}

fn collect_texts<'a>(place: String, value: &'a Value, texts: &mut Vec<(String, &'a str)>) {
    match value {
        Value::Object(keys) => {
            for (key, item) in keys {
                collect_texts(format!("{place}/{key}"), item, texts);
            }
        }
        Value::Array(items) => {
            for (position, item) in items.iter().enumerate() {
                collect_texts(format!("{place}/{position}"), item, texts);
            }
        }
        Value::String(text) => texts.push((place, text)),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}
