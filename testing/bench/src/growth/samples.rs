//! The lists of all requests, and the samples that make them succeed. `samples.yaml` explains its format.

use std::collections::BTreeMap;
use std::fs;

use papo_protocol::wire::{Service, schema};
use papo_service::Failure;
use serde::Deserialize;
use serde_json::{Map, Value};

use super::chat::{Chat, Route};

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/src/growth/samples.yaml");
/// The rounds of a batch, unless a sample has fewer.
const ROUNDS: usize = 8;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Samples {
    required: Map<String, Value>,
    aims: Map<String, Value>,
    pub(super) setup: Vec<Step>,
    recipes: Vec<Vec<Step>>,
    samples: Vec<Sample>,
}

/// A request, with variables in its name and its keys.
#[derive(Clone, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Step {
    pub(super) ask: String,
    pub(super) by: Option<String>,
    #[serde(default)]
    with: Map<String, Value>,
    #[serde(default)]
    pub(super) keep: BTreeMap<String, String>,
    #[serde(default)]
    pub(super) refused: bool,
}

/// A row of the ranking.
#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Sample {
    ask: String,
    case: Option<String>,
    by: Option<String>,
    with: Map<String, Value>,
    pub(super) before: Vec<Step>,
    undo: Option<Step>,
    pub(super) after: Vec<Step>,
    rounds: Option<usize>,
    pub(super) once: bool,
    pub(super) effect: Option<String>,
    pub(super) skip: Option<String>,
}

impl Sample {
    pub(super) fn name(&self) -> String {
        let case = self.case.as_ref().map(|case| format!(", {case}"));
        let undo = self.undo.as_ref().map(|undo| format!(" + {}", undo.ask));
        format!("{}{}{}", self.ask, case.unwrap_or_default(), undo.unwrap_or_default())
    }

    pub(super) fn rounds(&self) -> usize {
        if self.once || Route::of(&self.ask) == Route::Command { 1 } else { self.rounds.unwrap_or(ROUNDS) }
    }

    /// The requests that are timed.
    pub(super) fn steps(&self) -> Vec<Step> {
        let own =
            Step { ask: self.ask.clone(), by: self.by.clone(), with: self.with.clone(), ..Step::default() };
        [own].into_iter().chain(self.undo.clone()).collect()
    }

    /// Whether it is a sample of the request with this name.
    fn is_of(&self, listed: &str) -> bool {
        self.ask.strip_prefix(listed).is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
    }
}

impl Samples {
    pub(super) fn read() -> Result<Self, Failure> {
        let wrong = |error: &dyn std::error::Error| Failure::failed(format!("{FILE}: {error}"));
        serde_yaml::from_str(&fs::read_to_string(FILE).map_err(|error| wrong(&error))?)
            .map_err(|error| wrong(&error))
    }

    /// Returns the samples of the file, and a plain one for each request that has none there. Those that change the team least are first.
    pub(super) fn of_all_requests(&self, chat: &mut Chat) -> Result<Vec<Sample>, Failure> {
        let services = Service::all().map(|service| service.to_string());
        let listed = services.chain(chat.slack_methods()?).chain(chat.commands()?);
        let plain = listed.filter(|name| !self.samples.iter().any(|sample| sample.is_of(name)));
        let mut all: Vec<_> = plain.map(|ask| Sample { ask, ..Sample::default() }).collect();
        // An unknown command might start a service on its default ports, and never end.
        if let Some(unknown) = all.iter().find(|sample| Route::of(&sample.ask) == Route::Command) {
            return Err(Failure::failed(format!("{FILE} needs a sample of `{}`", unknown.ask)));
        }
        all.extend(self.samples.iter().cloned());
        all.sort_by_key(|sample| {
            let is_read = Service::parse(&sample.ask).is_some_and(|service| !service.is_write());
            (sample.once, sample.rounds.is_some(), !is_read)
        });
        Ok(all)
    }

    /// Returns the keys of a step. A service gets those that its schema requires, and those that aim it at something large.
    pub(super) fn keys_of(&self, step: &Step) -> Result<Map<String, Value>, Failure> {
        let mut keys = step.with.clone();
        if let Some(service) = Service::parse(&step.ask) {
            let schema = schema::request(service);
            for (key, value) in self.aims.iter().filter(|(key, _)| schema["properties"].get(key).is_some()) {
                keys.entry(key).or_insert_with(|| value.clone());
            }
            for key in schema["required"].as_array().into_iter().flatten().filter_map(Value::as_str) {
                let value = keys.get(key).or_else(|| self.required.get(key)).cloned();
                let value = value.ok_or_else(|| Failure::failed(format!("the key `{key}` has no value")))?;
                keys.insert(key.to_owned(), value);
            }
        }
        keys.retain(|_, value| !value.is_null());
        Ok(keys)
    }

    /// Returns the steps that give a variable its value.
    pub(super) fn recipe_for(&self, variable: &str) -> Option<&[Step]> {
        let recipe =
            self.recipes.iter().find(|steps| steps.iter().any(|step| step.keep.contains_key(variable)));
        recipe.map(Vec::as_slice)
    }
}
