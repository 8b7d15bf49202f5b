//! `POST /api/v1/slack_manifest` says what Papo takes of a Slack app's manifest, and what it ignores. `apply_manifest` also sets a bot up.

use axum::Json;
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use papo_client::operation::{CreateBot, SetCommand};
use papo_client::{Operation, Reason, Refusal};
use papo_protocol::log::Index;
use papo_protocol::wire::FieldError;
use papo_protocol::wire::request::Request;
use papo_slack::manifest::Manifest;
use serde_json::{Value, json};

use super::{calls, warnings};
use crate::admission::body::parse_in_turn;
use crate::admission::visit::Visitor;
use crate::routes::Web;
use crate::routes::credentials::{bearer, prove};
use crate::routes::language::Language;
use crate::routes::refused::Refused;
use crate::routes::validation::{invalid, validate};

pub(in crate::routes) const NAME: &str = "slack_manifest";
pub(super) const APPLY: &str = "apply_manifest";

pub(super) async fn answer(
    web: &Web,
    visitor: Visitor,
    head: &Parts,
    name: &str,
    body: &[u8],
) -> Result<Response, Refused> {
    let bearer = bearer(&head.headers)?;
    web.limits.admit_call(visitor.home, bearer)?;
    let index = prove(&web.people, bearer, None).await?.index;
    let mut keys = calls::keys(body)?;
    let text = match keys.remove("manifest") {
        Some(Value::String(text)) => text,
        Some(object @ Value::Object(_)) => object.to_string(),
        _ => String::new(),
    };
    let manifest = parse_in_turn(&web.memory, move || Manifest::read(&text)).await?;
    let manifest =
        manifest.map_err(|error| Refused::new(Reason::BadRequest, error.to_string(), error.description()))?;
    let mut answer = json!(manifest);
    answer["status"] = "OK".into();
    answer["index"] = index.into();
    if name == APPLY {
        let bot = match keys.remove("bot") {
            Some(Value::String(name)) => name,
            None | Some(Value::Null) => {
                manifest.name.clone().ok_or_else(|| invalid(FieldError::Missing("bot".to_owned())))?
            }
            Some(_) => return Err(invalid(FieldError::Type("bot".to_owned()))),
        };
        let mut setup = Setup { web, bearer, bot, index };
        answer["created"] = setup.give_settings(&manifest).await?.into();
        answer["refused"] = setup.give_commands(&manifest, Language::of(&head.headers)).await?.into();
        answer["index"] = setup.index.into();
        answer["bot"] = setup.bot.into();
    }
    warnings::add(&mut answer, head, &keys, None);
    Ok(Json(answer).into_response())
}

/// The writes that set one bot up. Repeating them does no harm, so a request that fails halfway can be sent again.
struct Setup<'a> {
    web: &'a Web,
    bearer: &'a str,
    bot: String,
    /// The index of the last write.
    index: Index,
}

impl Setup<'_> {
    /// Returns whether the bot had to be created.
    async fn give_settings(&mut self, manifest: &Manifest) -> Result<bool, Refused> {
        let settings = Operation::from(manifest.settings.for_bot(self.bot.as_str().into()));
        match self.write(settings.clone()).await {
            Err(refused) if refused.failure.reason == Refusal::NoSuchUser.into() => {
                self.write(CreateBot { name: self.bot.as_str().into() }.into()).await?;
                self.write(settings).await?;
                Ok(true)
            }
            result => result.map(|()| false),
        }
    }

    /// Returns the commands that the bot cannot have, each with the reason.
    async fn give_commands(
        &mut self,
        manifest: &Manifest,
        language: Language,
    ) -> Result<Vec<Value>, Refused> {
        let mut refusals = Vec::new();
        for command in &manifest.commands {
            let description = Some(command.description.as_str().into());
            let operation = SetCommand::new(self.bot.as_str().into(), &command.name, description);
            let Err(refused) = self.write(operation.into()).await else { continue };
            let failure = &refused.failure;
            if !matches!(
                failure.reason,
                Reason::BadRequest
                    | Reason::Refused(
                        Refusal::BuiltInCommand | Refusal::CommandTaken | Refusal::TooManyCommands
                    )
            ) {
                return Err(refused);
            }
            let description = language.pick(&*failure.english, &*failure.description);
            refusals.push(json!({ "name": command.name, "reason": failure.reason.as_str(), "description": description }));
        }
        Ok(refusals)
    }

    async fn write(&mut self, operation: Operation) -> Result<(), Refused> {
        let session = Some(self.bearer.to_owned());
        let request = validate(&Request { session, seen: self.index, ..Request::new(operation.into()) })?;
        self.index = calls::call(&self.web.people, request, self.bearer).await?.index;
        Ok(())
    }
}
