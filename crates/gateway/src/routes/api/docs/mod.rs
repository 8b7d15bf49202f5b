//! `GET /api/v1/docs`: the OpenAPI document as pages for people. They need no script, and load nothing else.

mod pages;
mod schemas;

use std::collections::HashMap;
use std::sync::LazyLock;

use axum::http::StatusCode;
use axum::http::header::CONTENT_SECURITY_POLICY;
use axum::response::{Html, IntoResponse, Response};
use maud::{Markup, PreEscaped};
use pulldown_cmark::{Event, Options, Parser};
use serde_json::Value;

use super::openapi::DOCUMENT;

pub(super) const NAME: &str = "docs";

const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; frame-ancestors 'none'";

/// The pages by their queries. All are made at once, because the parsed document takes several times their memory.
static PAGES: LazyLock<HashMap<String, String>> =
    LazyLock::new(|| pages::all(&serde_json::from_str(&DOCUMENT).expect("the document is JSON")));

/// A query names the page, so that relative links also work where a proxy serves the chat under a path.
pub(super) fn serve(query: Option<&str>) -> Response {
    let (status, page) = match PAGES.get(query.unwrap_or_default()) {
        Some(page) => (StatusCode::OK, page),
        None => (StatusCode::NOT_FOUND, &PAGES[""]),
    };
    (status, [(CONTENT_SECURITY_POLICY, POLICY)], Html(page.as_str())).into_response()
}

/// Renders the `description` of a part of the document.
fn description(part: &Value) -> Markup {
    let events =
        Parser::new_ext(text(&part["description"]), Options::ENABLE_TABLES).map(|event| match event {
            Event::Html(text) | Event::InlineHtml(text) => Event::Text(text),
            other => other,
        });
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, events);
    PreEscaped(html)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn entries(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn between<'a>(page: &'a str, start: &'a str, end: char) -> impl Iterator<Item = &'a str> {
        page.split(start).skip(1).map(move |rest| rest.split(end).next().unwrap())
    }

    #[test]
    fn the_index_leads_to_every_page_and_every_link_to_one() {
        let listed: Vec<_> = between(&PAGES[""], "href=\"docs?", '"').collect();
        for (query, page) in &*PAGES {
            assert!(query.is_empty() || listed.contains(&query.as_str()), "{query} is not listed");
            for target in between(page, "href=\"docs?", '"') {
                assert!(PAGES.contains_key(target), "{query} links to {target}");
            }
        }
    }

    #[test]
    fn every_key_of_every_request_is_shown() {
        let document: Value = serde_json::from_str(&DOCUMENT).unwrap();
        let mut keys = 0;
        for (_, path) in entries(&document["paths"]).filter(|(_, path)| path["post"].is_object()) {
            let page = &PAGES[&format!("request={}", text(&path["post"]["operationId"]))];
            let body = &path["post"]["requestBody"]["content"]["application/json"]["schema"];
            for (key, _) in entries(&body["properties"]) {
                assert!(
                    page.contains(&format!("<dt><code>{key}</code>")),
                    "{key} of {}",
                    path["post"]["operationId"]
                );
                keys += 1;
            }
        }
        assert!(keys > 500, "{keys}");
    }

    #[test]
    fn a_description_is_markdown_without_html() {
        let html = description(&json!({ "description": "Send `x` to <b>me" })).into_string();
        assert_eq!(html, "<p>Send <code>x</code> to &lt;b&gt;me</p>\n");
    }

    #[test]
    fn an_unknown_page_is_not_found() {
        assert_eq!(serve(Some("request=react")).status(), StatusCode::OK);
        assert_eq!(serve(Some("request=nothing")).status(), StatusCode::NOT_FOUND);
    }
}
