//! The steps of a run, and how they are played.
//!
//! A step refers to what an earlier one was told, as in `$12/session`. So it keeps its meaning when other steps are taken out.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_chat::{Mail, MailContent};
use papo_fuzz::samples::TIME;
use papo_protocol::RegistrationRule;
use papo_protocol::operation::SingleSignOn;
use papo_protocol::wire::timestamp;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::backup;
use crate::fault::fail;
use crate::servidor::{Servidor, Via};
use crate::theft::{Setting, Team, TeamStep};

/// The most entries for one request, with the upkeep that it starts.
const MOST_ENTRIES: u64 = 16;
const BETWEEN_REQUESTS: Duration = Duration::from_millis(200);
/// The secret of everybody's second factor.
const SECRET: &str = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Request {
    pub(crate) number: usize,
    pub(crate) service: String,
    pub(crate) via: Via,
    pub(crate) data: Value,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Step {
    /// Founds the chat, with this setting of who may register.
    Start(String),
    /// Founds the chat of a team, in which all requests of the script are a thief's.
    StartTeam(Setting),
    /// That team acts.
    Team(TeamStep),
    /// These requests arrive together.
    Send(Vec<Request>),
    /// So many seconds pass.
    Wait(u64),
    /// Restores a backup into a new chat, and compares the two.
    Backup,
}

#[derive(Default)]
pub(crate) struct Player {
    servidor: Option<Servidor>,
    team: Option<Team>,
    pub(crate) steps: Vec<Step>,
    /// By the number of the request. A reply also lists the mails and signals that have followed it.
    pub(crate) replies: BTreeMap<usize, Value>,
}

impl Player {
    pub(crate) fn play(&mut self, step: &Step) {
        self.steps.push(step.clone());
        match step {
            Step::Start(registration) => {
                self.servidor = Some(Servidor::start(1, registration.parse().expect("a setting"), TIME));
            }
            Step::StartTeam(setting) => {
                let servidor =
                    Servidor::start_at_version(setting.cluster_version, 1, RegistrationRule::Invite, TIME);
                self.team = Some(Team::found(self.servidor.insert(servidor), *setting));
            }
            Step::Team(step) => {
                let (team, servidor) =
                    self.team.as_mut().zip(self.servidor.as_mut()).expect("the first step starts a team");
                team.play(servidor, *step);
            }
            Step::Send(requests) => self.send(requests),
            Step::Wait(seconds) => self.servidor().wait(Duration::from_secs(*seconds)),
            Step::Backup => backup::check(self.servidor()),
        }
    }

    pub(crate) fn is_recovered(&self) -> bool {
        self.team.as_ref().is_some_and(|team| team.is_recovered)
    }

    fn servidor(&mut self) -> &mut Servidor {
        self.servidor.as_mut().expect("the first step starts the chat")
    }

    fn send(&mut self, requests: &[Request]) {
        let before = self.servidor().chat().last_applied();
        let mut tickets = Vec::new();
        for Request { number, service, via, data } in requests {
            if let Some(data) = self.resolve(data) {
                tickets.push((*number, service, self.servidor().send_json(*via, service, data)));
            }
        }
        for (number, service, ticket) in &tickets {
            let mut reply = self.servidor().receive_json(*ticket);
            if let Some(team) = &self.team {
                reply = team.check_reply(service, reply);
            }
            self.replies.insert(*number, reply);
        }
        let servidor = self.servidor();
        let entries = servidor.chat().last_applied() - before;
        if entries > MOST_ENTRIES * requests.len() as u64 {
            fail("a request writes too many entries", entries);
        }
        servidor.wait(BETWEEN_REQUESTS);
        let mut mails = std::mem::take(&mut servidor.mails);
        if let Some((team, servidor)) = self.team.as_ref().zip(self.servidor.as_ref()) {
            mails.retain(|mail| team.check_mail(servidor, mail));
        }
        let mut news: Vec<Value> = mails.into_iter().map(codes_in).collect();
        news.extend(self.servidor().requests.take_signals().iter().map(|(_, signal)| json!(signal)));
        if let Some(reply) = tickets.last().and_then(|(number, ..)| self.replies.get_mut(number)) {
            reply["news"] = news.into();
        }
    }

    /// Fills in the texts that begin with `$`. Returns `None` if one refers to a step that was taken out.
    fn resolve(&mut self, value: &Value) -> Option<Value> {
        match value {
            Value::Array(items) => items.iter().map(|item| self.resolve(item)).collect(),
            Value::Object(keys) => keys.iter().map(|(key, item)| Some((key, self.resolve(item)?))).collect(),
            Value::String(text) if text.starts_with('$') => self.look_up(&text[1..]),
            _ => Some(value.clone()),
        }
    }

    fn look_up(&mut self, variable: &str) -> Option<Value> {
        let now = self.servidor().time();
        let text = match variable.split_once(' ').unwrap_or((variable, "")) {
            ("in", seconds) => timestamp::format(now.shifted(seconds.parse::<i64>().ok()? * 1_000_000_000)),
            ("identity", subject) => SingleSignOn::identity_of("https://papo.example/", subject),
            ("secret", _) => SECRET.to_owned(),
            ("code", _) => {
                let secret = totp_rs::Secret::try_from_base32(SECRET).ok()?;
                let app = totp_rs::Builder::new().with_secret(secret.as_bytes()).build().ok()?;
                app.generate(now.as_micros() / 1_000_000).to_string()
            }
            _ => {
                let (number, pointer) = variable.split_at(variable.find('/')?);
                return self.replies.get(&number.parse().ok()?)?.pointer(pointer).cloned();
            }
        };
        Some(text.into())
    }
}

fn codes_in(mail: Mail) -> Value {
    match mail.content {
        MailContent::Invitation { code, confirmation, .. } => {
            json!({"addressee": mail.user, "invitation": code, "confirmation": confirmation})
        }
        MailContent::Reset { code } => json!({"addressee": mail.user, "invitation": code}),
        MailContent::Confirmation { code } => json!({"confirmation": code}),
        MailContent::Unread { stop, .. } => json!({"stop": stop}),
        MailContent::Alert { .. } | MailContent::Test => Value::Null,
    }
}
