//! Answers an assistant's calls with the reads of the API.

use axum::http::request::Parts;
use papo_client::{Reason, Refusal};
use rmcp::model::{
    CallToolRequestParams, CallToolResponse, CallToolResult, ContentBlock, Implementation, JsonObject,
    ListToolsResult, PaginatedRequestParams, ServerCapabilities, ServerConfig,
};
use rmcp::service::RequestContext;
use rmcp::{ErrorData, RoleServer, ServerHandler};
use serde_json::Value;

use super::arguments;
use super::paging::Paging;
use super::tools::{self, Read};
use crate::admission::visit::Visit;
use crate::routes::Web;
use crate::routes::api::{calls, search_order};
use crate::routes::language::Language;
use crate::routes::refused::Refused;

pub(super) struct Server(pub(super) Web);

impl ServerHandler for Server {
    fn get_info(&self) -> ServerConfig {
        ServerConfig::new(ServerCapabilities::builder().enable_tools().build())
            .with_server_info(Implementation::new("papo", env!("CARGO_PKG_VERSION")))
            .with_instructions(tools::INSTRUCTIONS)
    }

    async fn list_tools(
        &self,
        _page: Option<PaginatedRequestParams>,
        _context: RequestContext<RoleServer>,
    ) -> Result<ListToolsResult, ErrorData> {
        Ok(ListToolsResult::with_all_items(tools::ALL.iter().map(|read| read.tool.clone()).collect()))
    }

    async fn call_tool(
        &self,
        call: CallToolRequestParams,
        context: RequestContext<RoleServer>,
    ) -> Result<CallToolResponse, ErrorData> {
        let gone = || ErrorData::internal_error("The HTTP request has ended.", None);
        let head = context.extensions.get::<Parts>().ok_or_else(gone)?;
        let language = Language::of(&head.headers);
        let read = tools::find(&call.name).ok_or_else(|| unknown_tool(language))?;
        // This is a task of its own, which would otherwise outlive a request that was cut off.
        let answer =
            context.ct.run_until_cancelled(self.answer(read, head, call.arguments.unwrap_or_default()));
        let result = match answer.await.ok_or_else(gone)? {
            Ok(answer) => CallToolResult::structured(answer),
            Err(Refused { failure, .. }) => {
                let cause = format!("{}: {}", failure.reason.as_str(), language.explain(&failure));
                CallToolResult::error(vec![ContentBlock::text(cause)])
            }
        };
        Ok(result.into())
    }
}

impl Server {
    async fn answer(&self, read: &Read, head: &Parts, arguments: JsonObject) -> Result<Value, Refused> {
        const NO_SUCH_NAME: [Reason; 2] =
            [Reason::Refused(Refusal::NoSuchChannel), Reason::Refused(Refusal::NoSuchUser)];
        let schema = &read.tool.input_schema;
        let keys = arguments::keys(schema, arguments);
        // A name may itself begin with # or @, so it is first tried as it is.
        match self.read(read, head, &keys).await {
            Err(refused) if NO_SUCH_NAME.contains(&refused.failure.reason) => {
                let keys = arguments::without_sign(schema, keys).ok_or(refused)?;
                self.read(read, head, &keys).await
            }
            answer => answer,
        }
    }

    async fn read(&self, read: &Read, head: &Parts, keys: &JsonObject) -> Result<Value, Refused> {
        let (service, mut answer) =
            calls::read(&self.0.people, read.service, head, &read.paging.of_read(keys)).await?;
        let root = Visit::new(self.0.exposure, &head.headers, &head.uri).root();
        for message in items(&mut answer, "messages") {
            add_addresses(message, &root);
        }
        if let Some(message) = answer.get_mut("root") {
            add_addresses(message, &root);
        }
        let paging = if service.as_str() == search_order::RANKED { Paging::Ranking } else { read.paging };
        paging.fit(&mut answer, keys);
        Ok(answer)
    }
}

/// Gives a message and its files whole addresses, because an assistant does not know that of the page.
fn add_addresses(message: &mut Value, root: &str) {
    calls::add_url(message, root);
    for file in items(message, "files") {
        if let Some(path) = file["url"].as_str().and_then(|url| url.strip_prefix('/')) {
            file["url"] = format!("{root}{path}").into();
        }
    }
}

fn items<'a>(object: &'a mut Value, key: &str) -> &'a mut [Value] {
    object.get_mut(key).and_then(Value::as_array_mut).map(Vec::as_mut_slice).unwrap_or_default()
}

fn unknown_tool(language: Language) -> ErrorData {
    let names = tools::ALL.iter().map(|read| &*read.tool.name).collect::<Vec<_>>().join(", ");
    let sentence = language.pick(
        format!("There is no such tool. Papo's tools only read: {names}."),
        format!("Ferramenta não existe. As ferramentas do Papo só leem: {names}."),
    );
    ErrorData::invalid_params(sentence, None)
}
