//! Turns a sample into requests: it replaces the variables, and first makes the things that they name.

use std::time::SystemTime;

use papo_protocol::clock::timestamp;
use papo_protocol::operation::SingleSignOn;
use papo_service::Failure;
use serde_json::{Map, Value};

use super::chat::{Chat, Request, Route, SERVIDOR, Sender};
use super::samples::{Sample, Samples, Step};
use super::team::Team;

/// What all rounds share.
pub(super) struct Stage<'a> {
    samples: &'a Samples,
    pub(super) team: Team,
    rounds: usize,
}

impl<'a> Stage<'a> {
    pub(super) fn set_up(chat: &mut Chat, samples: &'a Samples, mut team: Team) -> Result<Self, Failure> {
        let places = [
            ("folder", chat.cluster.folder().display().to_string()),
            ("outside", chat.outside.local_addr()?.to_string()),
            ("probes", chat.cluster.http_port(SERVIDOR).to_string()),
        ];
        team.variables.extend(places.map(|(name, value)| (name.to_owned(), value.into())));
        let mut stage = Self { samples, team, rounds: 0 };
        for step in &samples.setup {
            let mut round = stage.begin(chat)?;
            match round.run(step) {
                // An earlier release may lack the service. The samples that need it then fail by themselves.
                Err(_) if round.chat.cluster.programs().is_some() => {}
                result => result?,
            }
            let kept = round.variables.into_iter().filter(|(name, _)| step.keep.contains_key(name));
            stage.team.variables.extend(kept);
        }
        Ok(stage)
    }

    /// Does what one round of a sample needs first, and returns the requests that are to be timed.
    pub(super) fn prepare(&mut self, chat: &mut Chat, sample: &Sample) -> Result<Vec<Request>, Failure> {
        let mut round = self.begin(chat)?;
        sample.before.iter().try_for_each(|step| round.run(step))?;
        sample.steps().iter().map(|step| round.request(step)).collect()
    }

    pub(super) fn run(&mut self, chat: &mut Chat, steps: &[Step]) -> Result<(), Failure> {
        let mut round = self.begin(chat)?;
        steps.iter().try_for_each(|step| round.run(step))
    }

    fn begin<'b>(&mut self, chat: &'b mut Chat) -> Result<Round<'b>, Failure>
    where
        'a: 'b,
    {
        self.rounds += 1;
        let (someone, session) = self.team.someone(self.rounds);
        let own: [(_, Value); 6] = [
            ("n", self.rounds.into()),
            ("odd", (self.rounds % 2 == 1).into()),
            ("someone", someone.into()),
            ("someone_session", session.into()),
            ("identity", SingleSignOn::identity_of("bench", &format!("novo{}", self.rounds)).into()),
            ("tomorrow", (unix_seconds()? + 86_400).into()),
        ];
        let mut variables = self.team.variables.clone();
        variables.extend(own.map(|(name, value)| (name.to_owned(), value)));
        Ok(Round { chat, samples: self.samples, variables })
    }
}

struct Round<'a> {
    chat: &'a mut Chat,
    samples: &'a Samples,
    variables: Map<String, Value>,
}

impl Round<'_> {
    fn run(&mut self, step: &Step) -> Result<(), Failure> {
        let request = self.request(step)?;
        let answer = match (self.chat.send(&request), step.refused) {
            (Ok(_), true) => return Err(Failure::failed(format!("`{}` was not refused", step.ask))),
            (Err(_), true) => return Ok(()),
            (answer, false) => answer?.body,
        };
        for (variable, source) in &step.keep {
            let (pointer, conversion) = source.split_once(" as ").unwrap_or((source, ""));
            let value = answer.pointer(pointer).and_then(|value| convert(value, conversion));
            let value =
                value.ok_or_else(|| Failure::failed(format!("`{}` has no {source}: {answer}", step.ask)))?;
            self.variables.insert(variable.clone(), value);
        }
        Ok(())
    }

    fn request(&mut self, step: &Step) -> Result<Request, Failure> {
        let usual = if Route::of(&step.ask) == Route::Slack { "xoxb-$bot" } else { "$admin" };
        let sender = match step.by.as_deref().unwrap_or(usual) {
            "operator" => Sender::Operator,
            "importer" => Sender::Importer,
            "gateway" => Sender::Gateway,
            bearer => Sender::Bearer(self.fill_text(bearer)?),
        };
        let mut keys = self.samples.keys_of(step)?;
        keys.values_mut().try_for_each(|value| self.fill(value))?;
        Ok(Request { name: self.fill_text(&step.ask)?, sender, keys })
    }

    /// A text that is only a variable takes that variable's type.
    fn fill(&mut self, value: &mut Value) -> Result<(), Failure> {
        match value {
            Value::Array(items) => items.iter_mut().try_for_each(|item| self.fill(item))?,
            Value::Object(keys) => keys.values_mut().try_for_each(|item| self.fill(item))?,
            Value::String(text) => {
                *value = match text.strip_prefix('$').map(split_name) {
                    Some((name, "")) => self.variable(name)?,
                    _ => self.fill_text(text)?.into(),
                };
            }
            _ => {}
        }
        Ok(())
    }

    fn fill_text(&mut self, template: &str) -> Result<String, Failure> {
        let mut parts = template.split('$');
        let mut text = parts.next().unwrap_or_default().to_owned();
        for (name, rest) in parts.map(split_name) {
            match self.variable(name)? {
                Value::String(value) => text.push_str(&value),
                value => text.push_str(&value.to_string()),
            }
            text.push_str(rest);
        }
        Ok(text)
    }

    fn variable(&mut self, name: &str) -> Result<Value, Failure> {
        if !self.variables.contains_key(name) {
            let recipe = self.samples.recipe_for(name);
            let recipe = recipe.ok_or_else(|| Failure::failed(format!("nothing keeps `${name}`")))?;
            recipe.iter().try_for_each(|step| self.run(step))?;
        }
        Ok(self.variables[name].clone())
    }
}

/// Splits a text after the name of a variable.
fn split_name(text: &str) -> (&str, &str) {
    text.split_at(
        text.find(|letter: char| !letter.is_ascii_lowercase() && letter != '_').unwrap_or(text.len()),
    )
}

fn convert(value: &Value, conversion: &str) -> Option<Value> {
    let micros = || Some(timestamp::parse(value.as_str()?)?.as_micros());
    match conversion {
        "" => Some(value.clone()),
        "micros" => micros().map(Value::from),
        "ts" => micros().map(|micros| format!("{}.{:06}", micros / 1_000_000, micros % 1_000_000).into()),
        "code" => {
            let secret = totp_rs::Secret::try_from_base32(value.as_str()?).ok()?;
            let app = totp_rs::Builder::new().with_secret(secret.as_bytes()).build().ok()?;
            Some(app.generate(unix_seconds().ok()?).to_string().into())
        }
        _ => None,
    }
}

fn unix_seconds() -> Result<u64, Failure> {
    Ok(SystemTime::UNIX_EPOCH.elapsed()?.as_secs())
}
