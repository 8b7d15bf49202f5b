//! The index, a page for each request, and one for each named type.

use std::collections::{BTreeMap, HashMap};

use maud::{DOCTYPE, Markup, PreEscaped, html};
use serde_json::Value;

use super::{description, entries, items, schemas, text};

/// A method of a path.
struct Request<'a> {
    method: String,
    path: &'a str,
    /// The parameters that all methods of the path take.
    path_parameters: &'a Value,
    operation: &'a Value,
}

impl Request<'_> {
    fn name(&self) -> &str {
        text(&self.operation["operationId"])
    }

    fn query(&self) -> String {
        format!("request={}", self.name())
    }

    fn tag(&self) -> &str {
        text(&self.operation["tags"][0])
    }
}

/// Returns the HTML of each page by its query. That of the index is empty.
pub(super) fn all(document: &Value) -> HashMap<String, String> {
    let requests = requests(document);
    let mut pages = HashMap::from([(String::new(), page("The HTTP API", &index(document, &requests)))]);
    for request in &requests {
        pages.insert(request.query(), page(request.name(), &of_request(document, request)));
    }
    for (name, schema) in entries(&document["components"]["schemas"]) {
        let content = html! { (description(schema)) (schemas::expanded(schema)) };
        pages.insert(format!("type={name}"), page(name, &content));
    }
    pages
}

fn requests(document: &Value) -> Vec<Request<'_>> {
    let mut requests = Vec::new();
    for (path, methods) in entries(&document["paths"]) {
        let path_parameters = &methods["parameters"];
        for (method, operation) in entries(methods).filter(|(key, _)| *key != "parameters") {
            requests.push(Request { method: method.to_uppercase(), path, path_parameters, operation });
        }
    }
    requests
}

fn page(title: &str, content: &Markup) -> String {
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                title { (title) " · Papo" }
                style { (PreEscaped(include_str!("style.css"))) }
            }
            body {
                nav {
                    a href="docs" { "All requests" }
                    a href="docs#failures" { "Failures" }
                    a href="docs#types" { "Types" }
                    a href="openapi.json" { "openapi.json" }
                }
                main { h1 { (title) } (content) }
            }
        }
    };
    page.into_string()
}

fn index(document: &Value, requests: &[Request<'_>]) -> Markup {
    let components = &document["components"];
    html! {
        (description(&document["info"]))
        ul.names {
            @for tag in items(&document["tags"]) {
                li { a href={ "#" (text(&tag["name"])) } { (text(&tag["name"])) } }
            }
        }
        @for tag in items(&document["tags"]) {
            @let name = text(&tag["name"]);
            h2.tag id=(name) { (name) }
            (description(tag))
            dl.requests {
                @for request in requests.iter().filter(|request| request.tag() == name) {
                    dt { a href={ "docs?" (request.query()) } { code { (request.name()) } } }
                    dd { (text(&request.operation["summary"]).replace('`', "")) "." }
                }
            }
        }
        h2 #failures { "Failures" }
        p { "The body of a failure is a " (schemas::link("Failure")) "." }
        dl.requests {
            @for (status, response) in common_failures(requests) {
                dt { code { (status) } }
                dd { (description(resolve(document, response))) }
            }
        }
        h2 #types { "Types" }
        ul.names {
            @for (name, _) in entries(&components["schemas"]) { li { (schemas::link(name)) } }
        }
    }
}

/// The responses that requests share, by status.
fn common_failures<'a>(requests: &[Request<'a>]) -> BTreeMap<&'a String, &'a Value> {
    let responses = requests.iter().flat_map(|request| entries(&request.operation["responses"]));
    responses.filter(|(_, response)| is_shared(response)).collect()
}

fn of_request(document: &Value, request: &Request<'_>) -> Markup {
    let operation = request.operation;
    let parameters = items(request.path_parameters).chain(items(&operation["parameters"]));
    let parameters: Vec<_> = parameters.map(|parameter| resolve(document, parameter)).collect();
    let security = operation.get("security").unwrap_or(&document["security"]);
    let needs_bearer = security[0].get("bearer").is_some();
    html! {
        pre {
            (request.method) " " (request.path)
            @if needs_bearer { "\nAuthorization: Bearer TOKEN" }
        }
        (description(operation))
        @if operation["requestBody"].is_object() {
            h2 { "Request" }
            (content(&operation["requestBody"]))
        }
        @if !parameters.is_empty() {
            h2 { "Parameters" }
            dl {
                @for parameter in parameters {
                    dt {
                        code { (text(&parameter["name"])) }
                        span.kind { (schemas::kind(&parameter["schema"])) ", in the " (text(&parameter["in"])) }
                        @if parameter["required"] == true { span.required { "required" } }
                    }
                    dd { (description(parameter)) }
                }
            }
        }
        @for (status, response) in entries(&operation["responses"]).filter(|(_, response)| !is_shared(response)) {
            h2 { "Response " (status) }
            (description(response))
            (content(response))
        }
        p { "Any request can end in one of the common " a href="docs#failures" { "failures" } "." }
    }
}

/// The body of a request or a response, in each of its media types.
fn content(part: &Value) -> Markup {
    html! {
        @for (media_type, body) in entries(&part["content"]) {
            p { code { (media_type) } span.kind { (schemas::kind(&body["schema"])) } }
            (schemas::expanded(&body["schema"]))
        }
    }
}

fn is_shared(part: &Value) -> bool {
    part.get("$ref").is_some()
}

fn resolve<'a>(document: &'a Value, part: &'a Value) -> &'a Value {
    text(&part["$ref"]).strip_prefix('#').and_then(|pointer| document.pointer(pointer)).unwrap_or(part)
}
