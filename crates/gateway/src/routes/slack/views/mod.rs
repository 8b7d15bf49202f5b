//! `views.open`, `.push`, `.update` and `.publish`.

pub(super) mod answers;
mod content;
pub(super) mod shape;

use std::time::Duration;

use axum::body::Bytes;
use papo_client::query::{ListViews, ShowEphemeral, ViewInfo};
use papo_client::{Failure, Operation, Reason, Refusal};
use papo_protocol::ANSWER_TIME;
use papo_protocol::clock::timestamp;
use papo_protocol::log::Index;
use papo_protocol::operation::{ShowView, ShowViewFields, ViewAction};
use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Value, json};
use tokio::time::sleep;

use self::content::{Content, Fault};
use super::call::{Call, Caller};
use super::error::Error;
use super::ids::Timestamp;
use super::names::{Names, find_person};
use super::replies::Written;
use super::responses::persist;
use crate::routes::refused::Refused;

/// An update waits so often and so long for an acknowledgement that it may have overtaken.
const WAITS: usize = 20;
const WAIT: Duration = Duration::from_millis(50);

#[derive(Deserialize)]
struct JsonBody<'a> {
    #[serde(borrow)]
    view: &'a RawValue,
}

pub(super) async fn show(call: &Call<'_>, action: ViewAction, body: &Bytes) -> Result<Value, Error> {
    let json = match serde_json::from_slice::<JsonBody<'_>>(body) {
        Ok(body) => body.view.get(),
        Err(_) => call.arguments.require("view")?,
    };
    let revision = expected_revision(call)?;
    let mut updated = None;
    let (mut keys, is_home, reader) = match action {
        ViewAction::Update => {
            let view = updated.insert(find_updated(call).await?);
            (
                ShowViewFields { view: Some(view.view), revision, ..ShowViewFields::default() },
                view.home,
                format!("@{}", view.user),
            )
        }
        ViewAction::Publish => {
            let (person, _) = find_person(call, call.arguments.require("user_id")?).await?;
            let to = Some(person.user.as_str().into());
            (ShowViewFields { to, revision, ..ShowViewFields::default() }, true, format!("@{}", person.user))
        }
        _ => {
            let (keys, person) = trigger(call)?;
            (keys, false, person)
        }
    };
    keys.action = action;
    let is_by_external_id = updated.is_some() && call.arguments.get("view_id").is_none();
    let inherited_id = call.arguments.get("external_id").filter(|_| is_by_external_id);
    let content = match Content::read(call, json, is_home, &reader, inherited_id).await? {
        Ok(content) => content,
        Err(fault) => return Err(refuse(call, keys, fault).await),
    };
    let names = Names::new(call.has_slack_ids, call.own_ids().await?);
    let written = call.write(show_view(content.at(keys.clone())), 0).await.map_err(in_slacks_words)?;
    let shown = match action {
        ViewAction::Publish => ListViews { with: keys.to, ..ListViews::default() },
        _ => ListViews { view: Some(written.index), ..ListViews::default() },
    };
    let mut view = match updated {
        Some(view) => view,
        // The bot could not repeat its call, because the trigger is used up.
        None => persist(|| find(call, shown.clone())).await?.unwrap_or_else(|| closed_view(&written)),
    };
    // The hash of a later update would let the bot overwrite that unseen.
    view.revision = written.index;
    let source = serde_json::from_str(&content.source).unwrap_or_default();
    Ok(json!({ "view": shape::view(&view, source, &names) }))
}

fn show_view(fields: ShowViewFields) -> Operation {
    let mut operation = ShowView::default();
    *operation = fields;
    operation.into()
}

/// What its write tells of a view that was closed before it could be read.
fn closed_view(written: &Written) -> ViewInfo {
    ViewInfo {
        view: written.index,
        root: written.index,
        opened: timestamp::format(written.time),
        ..ViewInfo::default()
    }
}

/// Refuses `dialog.open`, and tells the person. A trigger begins with its index.
pub(super) async fn refuse_dialog(call: &Call<'_>) -> Error {
    let english = "Papo has no forms of Slack's older kind, the dialogs.";
    let portuguese = "O Papo não tem formulários do tipo antigo do Slack, os diálogos.";
    let interaction =
        call.arguments.get("trigger_id").and_then(|id| id.split('.').next()?.parse::<Index>().ok());
    if interaction.is_some() {
        let message = format!(
            "Este bot quis abrir um formulário. {portuguese}\nThis bot wanted to open a form. {english}"
        );
        let _unseen =
            call.ask(ShowEphemeral { interaction, message: Some(message), ..ShowEphemeral::default() }).await;
    }
    Error::new(
        if call.has_slack_ids { "modals_not_supported" } else { "unknown_method" },
        english,
        portuguese,
    )
}

/// Tells the person too, who would otherwise wait for a form that never comes.
async fn refuse(caller: &Caller, mut keys: ShowViewFields, fault: Fault) -> Error {
    keys.problem = Some(fault.problem().to_owned());
    let _untold = caller.submit(show_view(keys), None).await;
    fault.into()
}

/// Returns the keys by which the chat knows the argument `trigger_id`, and the id of its person.
fn trigger(call: &Call<'_>) -> Result<(ShowViewFields, String), Error> {
    let given = call.arguments.require("trigger_id")?;
    let (index, ts, person) =
        shape::parse_trigger(given).ok_or_else(|| refusal(Refusal::NoSuchInteraction))?;
    // The chat decides by its own clock, but cannot tell a trigger that it has forgotten from a wrong one.
    if ts.seconds() + ANSWER_TIME.as_secs() < Timestamp::now().seconds() {
        return Err(refusal(Refusal::TriggerExpired));
    }
    let keys = ShowViewFields {
        interaction: Some(index),
        interaction_time: Some(ts.micros()),
        ..ShowViewFields::default()
    };
    Ok((keys, person.to_owned()))
}

fn expected_revision(call: &Call<'_>) -> Result<Option<Index>, Error> {
    let revision = |hash| shape::revision_in(hash).ok_or_else(|| refusal(Refusal::ViewChanged));
    call.arguments.get("hash").map(revision).transpose()
}

/// Bots acknowledge a submission with "Please wait", and send the result by another connection, which may be faster. So an update
/// lets that acknowledgement pass first. It waits only briefly, because other bots acknowledge after their update.
async fn find_updated(call: &Call<'_>) -> Result<ViewInfo, Error> {
    let missing = || refusal(Refusal::NoSuchView);
    let id = call.arguments.get("view_id");
    let query = match (id, call.arguments.get("external_id")) {
        (Some(id), _) => {
            ListViews { view: Some(shape::index_in(id).ok_or_else(missing)?), ..ListViews::default() }
        }
        (None, Some(external_id)) => {
            ListViews { external_id: Some(external_id.to_owned()), ..ListViews::default() }
        }
        (None, None) => return Err(Error::bad_argument("view_id")),
    };
    let mut found = find(call, query.clone()).await?;
    for _ in 0..WAITS {
        let may_be_early = match &found {
            Some(view) => view.waiting && view.submission > Some(view.revision),
            // The acknowledgement may bring the view with this `external_id`.
            None => id.is_none(),
        };
        if !may_be_early {
            break;
        }
        sleep(WAIT).await;
        found = find(call, query.clone()).await?;
    }
    found.filter(|view| id.is_none_or(|id| id == shape::id(view, view.view))).ok_or_else(missing)
}

async fn find(caller: &Caller, query: ListViews) -> Result<Option<ViewInfo>, Refused> {
    Ok(caller.ask(query).await?.views.pop())
}

fn refusal(refusal: Refusal) -> Error {
    in_slacks_words(Failure::new(None, refusal.into()).into())
}

fn in_slacks_words(refused: Refused) -> Error {
    let code = match refused.failure.reason {
        Reason::Refused(Refusal::NoSuchInteraction) => "invalid_trigger_id",
        Reason::Refused(Refusal::TriggerExpired) => "expired_trigger_id",
        Reason::Refused(Refusal::TriggerUsed) => "exchanged_trigger_id",
        Reason::Refused(Refusal::NoSuchView) => "not_found",
        Reason::Refused(Refusal::ViewChanged) => "hash_conflict",
        Reason::Refused(Refusal::NoSuchRecipient) => "user_not_found",
        Reason::Refused(Refusal::NotABot) => "not_allowed_token_type",
        _ => return refused.into(),
    };
    Error::from(refused).named(code)
}
