//! Answers a page's `slack_manifest` with the keys of the API's answer, or with a `problem` in both languages.

use papo_slack::manifest::Manifest;
use serde_json::{Value, json};

use crate::admission::body::parse_in_turn;
use crate::memory::Memory;
pub(super) use crate::routes::api::manifest::NAME;

pub(super) async fn answer(memory: &Memory, request: Value) -> String {
    let text = request["manifest"].as_str().unwrap_or_default().to_owned();
    let problem = |english: &str, portuguese: &str| json!({ "problem": { "en": english, "pt": portuguese } });
    let mut event = match parse_in_turn(memory, move || Manifest::read(&text)).await {
        Ok(Ok(manifest)) => json!(manifest),
        Ok(Err(error)) => problem(&error.to_string(), &error.description()),
        Err(failure) => problem(&failure.english, &failure.description),
    };
    event["event"] = NAME.into();
    event["request_id"] = request["request_id"].clone();
    event.to_string()
}
