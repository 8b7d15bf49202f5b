//! What a bot's acknowledgement says about a submission, or about a request for suggestions.
//!
//! One entry both acknowledges and answers, so no failure in between can close a form that has errors.

use std::collections::BTreeMap;

use papo_client::Operation;
use papo_client::operation::{Acknowledge, AnswerInteraction, ShowViewFields, ViewAction};
use papo_protocol::Control;
use papo_protocol::log::Index;
use serde::Deserialize;
use serde_json::json;
use serde_json::value::RawValue;

use super::content::{BOUNDS, Content, Fault, INVALID};
use super::show_view;
use crate::admission::body::parse_in_turn;
use crate::routes::slack::call::Caller;
use crate::routes::slack::error::Error;
use crate::routes::slack::responses::persist;

#[derive(Default, Deserialize)]
struct Response<'a> {
    #[serde(rename = "response_action")]
    action: Option<String>,
    errors: Option<BTreeMap<String, Option<String>>>,
    #[serde(borrow)]
    view: Option<&'a RawValue>,
}

pub(in crate::routes::slack) async fn submission(
    caller: &Caller,
    interaction: Index,
    person: &str,
    payload: &str,
) -> Result<(), Error> {
    let answered = persist(|| respond(caller, interaction, person, payload)).await;
    if answered.as_ref().is_err_and(|error| !error.may_pass()) {
        persist(|| keep_open(caller, interaction, INVALID)).await?;
    }
    answered
}

/// Ends a submission whose answer was too large to be read.
pub(in crate::routes::slack) async fn too_large(caller: &Caller, interaction: Index) -> Result<(), Error> {
    persist(|| keep_open(caller, interaction, Fault::TooLarge.problem())).await
}

/// The chat takes only the first answer to a submission, so this can be repeated.
async fn respond(caller: &Caller, interaction: Index, person: &str, payload: &str) -> Result<(), Error> {
    let response =
        if payload.starts_with('{') { serde_json::from_str(payload) } else { Ok(Response::default()) };
    let response = response.map_err(|_| Error::bad_argument("payload"))?;
    let answer = AnswerInteraction { interaction, ..AnswerInteraction::default() };
    let operation = match response.action.as_deref().unwrap_or_default() {
        "" => Acknowledge::new(interaction).into(),
        "clear" => AnswerInteraction { clear: true, ..answer }.into(),
        "errors" => {
            let mut errors = response.errors.unwrap_or_default();
            errors.retain(|_, sentence| sentence.is_some());
            AnswerInteraction { errors: Some(json!(errors).to_string().into()), ..answer }.into()
        }
        action @ ("update" | "push") => {
            let action = if action == "push" { ViewAction::Push } else { ViewAction::Update };
            match Content::read(caller, response.view.map_or("", RawValue::get), false, person, None).await? {
                Ok(content) => show_view(content.at(acknowledging(interaction, action))),
                Err(fault) => return keep_open(caller, interaction, fault.problem()).await,
            }
        }
        _ => return Err(Error::bad_argument("response_action")),
    };
    write(caller, operation).await
}

fn acknowledging(interaction: Index, action: ViewAction) -> ShowViewFields {
    ShowViewFields { action, acknowledge: true, interaction: Some(interaction), ..ShowViewFields::default() }
}

/// Ends a submission whose answer cannot be shown, and tells the person why.
async fn keep_open(caller: &Caller, interaction: Index, problem: &str) -> Result<(), Error> {
    let keys = ShowViewFields {
        problem: Some(problem.to_owned()),
        ..acknowledging(interaction, ViewAction::Update)
    };
    write(caller, show_view(keys)).await
}

pub(in crate::routes::slack) async fn suggestions(
    caller: &Caller,
    interaction: Index,
    payload: String,
) -> Result<(), Error> {
    let convert = move || {
        let mut options = papo_slack::layout::choices(&BOUNDS.parse(payload.as_bytes()).unwrap_or_default());
        options.truncate(Control::MAX_COUNT);
        json!(options).to_string()
    };
    let options = parse_in_turn(&caller.web.memory, convert).await?;
    let answer =
        AnswerInteraction { interaction, options: Some(options.into()), ..AnswerInteraction::default() };
    persist(|| write(caller, answer.clone().into())).await
}

async fn write(caller: &Caller, operation: Operation) -> Result<(), Error> {
    caller.submit(operation, None).await?;
    Ok(())
}
