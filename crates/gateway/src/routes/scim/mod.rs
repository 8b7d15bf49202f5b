//! SCIM 2.0 (RFC 7643 and 7644), through which a company's directory creates and deactivates accounts, and keeps groups.
//!
//! A request edits a [`user::User`], and [`directory`] writes the difference to the chat with the request's own bearer. So the servidores
//! decide what is allowed. Paths and queries name people, and are never logged.

mod directory;
mod discovery;
mod edit;
mod error;
mod filter;
mod group;
mod groups;
mod patch;
mod phones;
mod plan;
mod search;
mod user;

use axum::Extension;
use axum::body::Bytes;
use axum::extract::{Request, State};
use axum::http::StatusCode;
use axum::http::header::{CONTENT_TYPE, LOCATION};
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use papo_client::query::AccountInfo;
use papo_protocol::wire::limits::REQUEST_BYTES;
use percent_encoding::percent_decode_str;
use serde_json::{Value, json};

use self::directory::Directory;
use self::edit::Edit;
use self::error::Error;
use self::groups::Groups;
use self::search::Search;
use self::user::User;
use super::language::Language;
use super::refused::Refused;
use super::{Web, credentials};
use crate::admission::body::{self, decoding};
use crate::admission::visit::{Visit, Visitor};
use crate::memory::Lease;

/// The beginning of every path here.
pub(super) const PATH: &str = "/scim/";
pub(super) const ROUTE: &str = "/scim/{*rest}";
/// The longest body for a group. Okta sends all members at once, in about 100 bytes each.
const GROUP_BYTES: usize = 1024 * 1024;

pub(super) async fn serve(
    State(web): State<Web>,
    Extension(visitor): Extension<Visitor>,
    request: Request,
) -> Response {
    let (head, body) = request.into_parts();
    let is_group = head.uri.path().split('/').any(|segment| segment.eq_ignore_ascii_case("groups"));
    let most = if is_group { GROUP_BYTES } else { REQUEST_BYTES };
    let answer = match body::read(body, most, Lease::of(&head.extensions)).await {
        Ok(body) => route(&web, visitor, &head, &body).await,
        Err(unread) => Err(unread.into()),
    };
    answer.unwrap_or_else(|error| error.respond(Language::of(&head.headers)))
}

/// Answers with a refusal in SCIM's form.
pub(super) fn refuse(refused: Refused, language: Language) -> Response {
    Error::from(refused).respond(language)
}

async fn route(web: &Web, visitor: Visitor, head: &Parts, body: &Bytes) -> Result<Response, Error> {
    let bearer = credentials::bearer(&head.headers)?;
    web.limits.admit_call(visitor.home, bearer)?;
    let directory = Directory::open(web, bearer).await?;
    let base = format!("{}scim/v2", Visit::new(web.exposure, &head.headers, &head.uri).root());
    let path = percent_decode_str(head.uri.path()).decode_utf8_lossy().to_ascii_lowercase();
    // An address that was configured with a last slash gives two.
    let segments: Vec<_> = path.split('/').filter(|segment| !segment.is_empty()).take(5).collect();
    let ["scim", "v2", segments @ ..] = segments.as_slice() else { return Err(Error::no_such_path()) };
    let search = Search::of_query(head.uri.query().unwrap_or_default());
    let show = |account: &AccountInfo| search.select(user::resource(account, &base));
    let answer = match (head.method.as_str(), segments) {
        ("GET", ["users"]) => find(&directory, &search, &base).await?.into_list(),
        ("POST", ["users", ".search"]) => {
            let search = Search::of_body(&parse(body)?);
            find(&directory, &search, &base).await?.into_list()
        }
        ("POST", [".search"]) => {
            let search = Search::of_body(&parse(body)?);
            Box::pin(find_all(&directory, search, &base)).await?.into_list()
        }
        ("POST", ["users"]) => {
            let user = decoding(|| parse(body).map(|keys| Edit::replace(&keys)))??.valid()?;
            let account = directory.create(user).await?;
            let location = [(LOCATION, user::location(&account, &base))];
            return Ok((location, respond(StatusCode::CREATED, &show(&account))).into_response());
        }
        ("GET", ["users", id]) => show(&directory.get(id).await?),
        (method @ ("PUT" | "PATCH"), ["users", id]) => {
            let account = directory.get(id).await?;
            let edit = match method {
                "PUT" => decoding(|| parse(body).map(|keys| Edit::replace(&keys)))??,
                _ => decoding(|| parse(body).map(|keys| Edit::patch(User::of(&account), &keys)))??,
            };
            show(&directory.update(account, edit).await?)
        }
        ("DELETE", ["users", id]) => {
            directory.delete(directory.get(id).await?).await?;
            return Ok(StatusCode::NO_CONTENT.into_response());
        }
        (_, ["users"]) => return Err(Refused::method("GET, POST").into()),
        (_, ["users", _]) => return Err(Refused::method("GET, PUT, PATCH, DELETE").into()),
        (method, ["groups", path @ ..]) => {
            let groups = Groups { directory: &directory, base: &base };
            return Box::pin(groups.serve(method, path, &search, body.clone())).await;
        }
        ("POST", ["bulk"]) | (_, ["me"]) => return Err(Error::unsupported()),
        (method, _) => match discovery::document(segments, &base).ok_or_else(Error::no_such_path)? {
            document if method == "GET" => document,
            _ => return Err(Refused::method("GET").into()),
        },
    };
    Ok(respond(StatusCode::OK, &answer))
}

/// A page of resources.
struct Found {
    resources: Vec<Value>,
    offset: usize,
    total: usize,
}

impl Found {
    fn into_list(self) -> Value {
        list(&self.resources, self.offset, self.total)
    }
}

async fn find(directory: &Directory<'_>, search: &Search, base: &str) -> Result<Found, Error> {
    let (query, count) = decoding(|| search.query())??;
    let offset = query.offset;
    let page = directory.read(query).await?;
    let found = page.accounts.iter().take(count).map(|account| search.select(user::resource(account, base)));
    Ok(Found { resources: found.collect(), offset, total: page.total })
}

/// Lists the users, and then the groups. A filter may fit only one of the two.
async fn find_all(directory: &Directory<'_>, search: Search, base: &str) -> Result<Found, Error> {
    let groups = Groups { directory, base };
    if decoding(|| search.groups())?.is_err() {
        return find(directory, &search, base).await;
    } else if decoding(|| search.query())?.is_err() {
        return groups.find(&search).await;
    }
    let mut found = find(directory, &search, base).await?;
    let rest = groups.find(&search.after(found.total, found.resources.len())?).await?;
    found.resources.extend(rest.resources);
    found.total += rest.total;
    Ok(found)
}

/// The values take far more memory than the body, so no caller keeps them while it waits.
fn parse(body: &[u8]) -> Result<Value, Error> {
    match serde_json::from_slice(body.strip_prefix("\u{feff}".as_bytes()).unwrap_or(body)) {
        Ok(object @ Value::Object(_)) => Ok(object),
        Ok(_) => Err(Error::bad(
            "invalidSyntax",
            "The body must be a JSON object.",
            "O corpo deve ser um objeto JSON.",
        )),
        Err(error) => Err(Error::bad(
            "invalidSyntax",
            format!("The body is not valid JSON: {error}."),
            format!(
                "O corpo não é JSON válido: há um erro na linha {}, coluna {}.",
                error.line(),
                error.column()
            ),
        )),
    }
}

/// Returns the value of a key, or null. SCIM ignores the case of keys.
fn member<'a>(object: &'a Value, name: &str) -> &'a Value {
    let found = object.as_object().into_iter().flatten().find(|(key, _)| key.eq_ignore_ascii_case(name));
    found.map_or(&Value::Null, |(_, value)| value)
}

/// Takes a single value as a list of one, and null as an empty one.
fn items(value: &Value) -> &[Value] {
    match value {
        Value::Array(items) => items,
        Value::Null => &[],
        single => std::slice::from_ref(single),
    }
}

fn list(resources: &[Value], offset: usize, total: usize) -> Value {
    json!({
        "schemas": ["urn:ietf:params:scim:api:messages:2.0:ListResponse"],
        "totalResults": total,
        "startIndex": offset + 1,
        "itemsPerPage": resources.len(),
        "Resources": resources,
    })
}

fn respond(status: StatusCode, body: &Value) -> Response {
    (status, [(CONTENT_TYPE, "application/scim+json")], body.to_string()).into_response()
}
