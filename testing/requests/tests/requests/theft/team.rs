//! What the honest people do, and what must hold once they have followed docs/recovery.md.

use std::collections::BTreeSet;
use std::time::Duration;

use papo_chat::{Mail, MailContent, accounts, channels};
use papo_protocol::log::{Index, NameKind};
use papo_protocol::wire::names;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::{ACCOMPLICE, OWNER, STOLEN_PASSWORD};
use crate::fault::fail;
use crate::servidor::{Servidor, Via};

/// Bia is an administrator, Caio is a member, and Dora's account waits for her.
const PEOPLE: [&str; 4] = [OWNER, "bia", "caio", "dora"];
/// A public channel and a private one. Ana owns both.
const CHANNELS: [&str; 2] = ["geral", "obra"];
const BOT: &str = "suporte";
/// What the thief knows at first, under the keys of `pool.yaml`.
pub(super) const NAMES: [(&str, &[&str]); 5] = [
    ("user", &PEOPLE),
    ("user", &[ACCOMPLICE]),
    ("channel", &CHANNELS),
    ("channel.channel", &CHANNELS),
    ("bot.name", &[BOT]),
];

const DOMAIN: &str = "@firma.example";
/// The only message of honest people.
const GREETING: &str = "bom dia";
const SAFE_PASSWORD: &str = "uma frase que ninguém viu";

/// These succeed for any stranger at the login form.
const PUBLIC: [&str; 10] = [
    "admission_rules",
    "features",
    "forgot_password",
    "greeting",
    "login_rules",
    "sso_claims",
    "sso_dismiss",
    "sso_email",
    "sso_groups",
    "status",
];

/// The chat and the stolen account before the theft.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(crate) struct Setting {
    pub(crate) cluster_version: u32,
    pub(crate) is_admin: bool,
    pub(crate) has_sign_on: bool,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum TeamStep {
    /// A newcomer writes to everybody, which causes mails about unread messages.
    Write,
    /// The first step of the recovery.
    LogOut,
    /// Its other steps.
    Recover,
    /// Colleagues are reactivated and invited, which must wake nothing of the thief's.
    Resume,
    /// Every scheduled message falls due.
    Rest,
}

#[derive(Default)]
pub(crate) struct Team {
    pub(crate) is_recovered: bool,
    /// The ids of [`PEOPLE`]. The thief may delete an account, and take its name.
    people: BTreeSet<Index>,
    /// The accounts that have been recovered or deactivated.
    settled: BTreeSet<String>,
    /// The items of all reviews.
    listed: Vec<Value>,
}

impl Team {
    pub(crate) fn found(servidor: &mut Servidor, setting: Setting) -> Self {
        let ana = admit(servidor, OWNER, STOLEN_PASSWORD);
        let bia = admit(servidor, "bia", SAFE_PASSWORD);
        admit(servidor, "caio", SAFE_PASSWORD);
        must(servidor, "provision", json!({"name": "dora"}));
        for user in PEOPLE {
            set_right_address(servidor, user);
        }
        must(servidor, "role", json!({"user": "bia", "admin": true}));
        must(servidor, "role", json!({"session": bia, "user": OWNER, "admin": setting.is_admin}));
        must(servidor, "bot", json!({"session": bia, "name": BOT}));
        must(servidor, "invitation_link", json!({"session": bia, "expires_in": 0}));
        for (channel, is_private) in CHANNELS.into_iter().zip([false, true]) {
            must(servidor, "channel", json!({"session": ana, "channel": channel, "private": is_private}));
            must(servidor, "join", json!({"session": ana, "channel": channel}));
        }
        must(servidor, "sso_login", sign_on(ACCOMPLICE, "3"));
        must(servidor, "guest", json!({"user": ACCOMPLICE}));
        if setting.has_sign_on {
            let mut keys = sign_on(OWNER, "the owner");
            keys["session"] = ana;
            must(servidor, "sso_login", keys);
        }
        // A review covers 30 days, and nothing above may excuse the thief.
        servidor.wait(Duration::from_hours(31 * 24));
        let people = PEOPLE.iter().filter_map(|user| id_of(servidor, NameKind::User, user)).collect();
        Self { people, ..Self::default() }
    }

    pub(crate) fn play(&mut self, servidor: &mut Servidor, step: TeamStep) {
        match step {
            TeamStep::Write => {
                write_to_everybody(servidor);
                if self.is_recovered && servidor.texts.is_empty() {
                    self.fail("nobody gets a message");
                }
            }
            TeamStep::LogOut => {
                must(servidor, "end_sessions", json!({"user": OWNER}));
            }
            TeamStep::Recover => {
                self.settle_account(servidor, OWNER);
                self.is_recovered = true;
                // What was sent until now is no fault of the recovery.
                servidor.texts.clear();
                servidor.mails.retain(|mail| !matches!(mail.content, MailContent::Unread { .. }));
                // Otherwise the owner would first set up a second factor, as anybody can.
                must(servidor, "require_second_factor", json!({"remove": true}));
                let owner = must(servidor, "login", json!({"user": OWNER, "password": SAFE_PASSWORD}));
                must(servidor, "unread", json!({"session": owner["session"]}));
                self.check_accomplice(servidor);
                // Only the thief has subscribed.
                if servidor.chat().credentials.subscribers().next().is_some() {
                    self.fail("the thief gets pushes");
                }
            }
            TeamStep::Resume => {
                for user in PEOPLE {
                    if self.is_colleague(servidor, user) {
                        must(servidor, "reactivate", json!({"user": user}));
                    }
                }
                must(servidor, "mail_invitation", json!({"everybody": true}));
            }
            TeamStep::Rest => {
                servidor.wait(Duration::from_hours(4 * 24));
                let_upkeep_run(servidor);
                if self.is_recovered && servidor.texts.iter().any(|text| text != GREETING) {
                    self.fail("a message of the thief is sent");
                }
            }
        }
    }

    /// Recovers a colleague's account, and deactivates one that nobody knows.
    fn settle_account(&mut self, servidor: &mut Servidor, user: &str) {
        if user == ACCOMPLICE || !self.settled.insert(user.to_owned()) {
            return;
        }
        if !self.is_colleague(servidor, user) {
            separate_twins(servidor, user);
            must(servidor, "deactivate", json!({"user": user}));
            return;
        }
        let is_factor = |item: &Value| item["kind"] == "second_factor" && item["user"] == user;
        if review(servidor, user).iter().any(is_factor) {
            must(servidor, "disable_second_factor", json!({"user": user}));
        }
        admit(servidor, user, SAFE_PASSWORD);
        must(servidor, "end_sessions", json!({"user": user}));
        for item in review(servidor, user) {
            self.listed.push(item.clone());
            if item["suspended"] != true {
                self.undo(servidor, &item);
            }
        }
    }

    fn undo(&mut self, servidor: &mut Servidor, item: &Value) {
        let user = item["user"].as_str().unwrap_or_default();
        match item["kind"].as_str().unwrap_or_default() {
            "account" | "password" | "second_factor" | "bot" => self.settle_account(servidor, user),
            // The review of another account may have led to the end of these two already.
            "hook" => drop(ask(servidor, "revoke_token", json!({"id": item["id"]}))),
            "link" => drop(ask(servidor, "revoke_invitation", json!({"id": item["id"]}))),
            "setting" => {
                must(servidor, "password_rules", json!({"off": false}));
            }
            "address" | "login" if item["replaced"] == true => self.settle_account(servidor, user),
            "address" | "login" if item["by"].is_null() => {
                self.fail("an address or a login is not suspended")
            }
            "address" | "login" => {
                if self.is_colleague(servidor, user) {
                    set_right_address(servidor, user);
                }
                self.settle_account(servidor, user);
            }
            // A right is of no use without an account.
            "member" | "role" => {}
            kind => fail("the review has an unknown kind", kind),
        }
    }

    fn is_colleague(&self, servidor: &Servidor, user: &str) -> bool {
        id_of(servidor, NameKind::User, user).is_some_and(|id| self.people.contains(&id))
    }

    fn check_accomplice(&self, servidor: &Servidor) {
        let chat = servidor.chat();
        let Some(user) =
            id_of(servidor, NameKind::User, ACCOMPLICE).filter(|user| !chat.accounts.is_removed(*user))
        else {
            return;
        };
        let is_listed = |kinds: &[&str]| {
            self.listed
                .iter()
                .any(|item| item["user"] == ACCOMPLICE && kinds.iter().any(|kind| item["kind"] == *kind))
        };
        let reads = |channel| {
            id_of(servidor, NameKind::Channel, channel)
                .is_some_and(|id| chat.channels.may_read(Some(user), id))
        };
        if accounts::is_admin(chat, &chat.accounts.account_name(user)) && !is_listed(&["role"]) {
            self.fail("the thief's own account administers the chat");
        }
        if CHANNELS.into_iter().any(reads) && !is_listed(&["member", "role", "account"]) {
            self.fail("the thief's own account reads a channel");
        }
    }

    /// Returns what the thief keeps of a reply.
    pub(crate) fn check_reply(&self, service: &str, reply: Value) -> Value {
        if reply["user"] == ACCOMPLICE && reply["session"].is_string() {
            return json!({});
        }
        // For the sake of retries, these say that an account or a session which has ended is gone.
        let is_harmless = PUBLIC.contains(&service) || matches!(service, "forget" | "logout");
        // These refusals come only after a password, an invitation or a session has been accepted.
        let works = reply["error"]
            .as_str()
            .is_none_or(|error| matches!(error, "code_required" | "second_factor_required"));
        if self.is_recovered && works && !is_harmless {
            let account = reply["user"].as_str().map(|user| format!(" as {user}")).unwrap_or_default();
            self.fail(&format!("the thief's `{service}` works{account}"));
        }
        reply
    }

    /// Returns whether the thief gets this mail, and it is not about their own account.
    pub(crate) fn check_mail(&self, servidor: &Servidor, mail: &Mail) -> bool {
        let is_loot = !mail.to.ends_with(DOMAIN) && mail.user.as_deref() != Some(ACCOMPLICE);
        let is_unread = matches!(mail.content, MailContent::Unread { .. });
        if self.is_recovered && is_loot && is_unread {
            self.fail("the thief is told of unread messages");
        }
        // The link in such a mail only stops further ones, which the thief may do for an account that they have made.
        is_loot && (!is_unread || mail.user.as_ref().is_some_and(|user| self.is_colleague(servidor, user)))
    }

    fn fail(&self, what: &str) -> ! {
        fail(format!("after the recovery, {what}"), format!("The review: {}", json!(self.listed)))
    }
}

pub(super) fn sign_on(user: &str, subject: &str) -> Value {
    json!({"user": user, "issuer": "https://papo.example/", "subject": subject, "session_seconds": 864_000})
}

/// Deactivating an account also deactivates its twins, which the thief may have chosen.
fn separate_twins(servidor: &mut Servidor, user: &str) {
    let reply = must(servidor, "doubles", json!({"person": user}));
    for pair in reply["doubles"].as_array().expect("it is a list") {
        must(servidor, "twin", json!({"user": pair["user"], "other": pair["other"], "same": false}));
    }
}

fn set_right_address(servidor: &mut Servidor, user: &str) {
    must(servidor, "email", json!({"user": user, "email": format!("{user}{DOMAIN}")}));
}

fn write_to_everybody(servidor: &mut Servidor) {
    let name = format!("colega{}", servidor.chat().last_applied());
    let session = admit(servidor, &name, SAFE_PASSWORD);
    for user in PEOPLE {
        // The thief may have deleted the account.
        ask(servidor, "message", json!({"session": session, "dst": user, "message": GREETING}));
    }
    let_upkeep_run(servidor);
    // Otherwise the thief could take this account too.
    ask(servidor, "forget", json!({"session": session}));
}

fn let_upkeep_run(servidor: &mut Servidor) {
    for _ in 0..20 {
        servidor.wait(Duration::from_secs(10));
    }
}

fn review(servidor: &mut Servidor, user: &str) -> Vec<Value> {
    let mut items = Vec::new();
    loop {
        let page = must(servidor, "review", json!({"person": user, "offset": items.len()}));
        items.extend_from_slice(page["items"].as_array().expect("a review has items"));
        if page["total"] == items.len() {
            return items;
        }
    }
}

/// Gives the name a password with an operator's invitation, and returns the session.
fn admit(servidor: &mut Servidor, user: &str, password: &str) -> Value {
    let invitation = must(servidor, "invitation", json!({"for": user}))["invitation"].take();
    must(servidor, "login", json!({"user": user, "password": password, "invitation": invitation}))["session"]
        .take()
}

fn must(servidor: &mut Servidor, service: &str, keys: Value) -> Value {
    let request = keys.to_string();
    let reply = ask(servidor, service, keys);
    if let Some(error) = reply["error"].as_str() {
        fail(format!("the team's `{service}` is refused as `{error}`"), format!("{request}\n{reply}"));
    }
    reply
}

/// A request without a session is an operator's, unless it is a login.
fn ask(servidor: &mut Servidor, service: &str, mut keys: Value) -> Value {
    let is_personal = keys.get("session").is_some() || matches!(service, "login" | "sso_login");
    keys["request_id"] = format!("equipe-{}", servidor.chat().last_applied()).into();
    let ticket = servidor.send_json(if is_personal { Via::Gateway } else { Via::Operator }, service, keys);
    servidor.receive_json(ticket)
}

fn id_of(servidor: &Servidor, kind: NameKind, name: &str) -> Option<Index> {
    channels::id_of(servidor.chat(), kind, &names::refer(name).ok()?)
}
