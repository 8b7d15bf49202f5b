//! Fetches the start of a page, within limits of time, redirects and bytes.

use std::sync::Arc;
use std::time::Duration;

use http::header::{ACCEPT, ACCEPT_ENCODING, CONTENT_ENCODING, CONTENT_TYPE, LOCATION, REFRESH, USER_AGENT};
use http::{HeaderName, Request, Response, StatusCode};
use http_body_util::{BodyExt, Empty};
use hyper::body::{Bytes, Incoming};
use papo_https::{AddressGuard, Client, Options, Roots};
use tokio::time::{Instant, timeout_at};
use url::{Position, Url};

use crate::document::MAX_BYTES;
use crate::tags::Tags;
use crate::{Document, Guard, Host, Parsed, Summary, obstacle};

/// The time for one page, with all its redirects.
const PATIENCE: Duration = Duration::from_secs(5);
const MAX_REDIRECTS: usize = 5;
const MAX_HEAD: usize = 32 * 1024;
/// A page is parsed when so many bytes have arrived, to see whether the rest is needed. The steps grow, which bounds the repeated work.
const PARSE_AT: [usize; 4] = [1, 32 * 1024, 256 * 1024, 1024 * 1024];
const AGENT: &str = "Mozilla/5.0 (compatible; Papobot; link preview)";

/// Why a link has no preview. The texts do not repeat the link, which may be a secret.
#[derive(Debug, thiserror::Error)]
pub enum NoPreview {
    /// The link or a redirect has another scheme, or credentials.
    #[error("it is not a plain http or https address")]
    BadLink,
    /// The site is not on the internet.
    #[error("its address or port is not public, and --link-preview-hosts does not list it")]
    NotPublic,
    /// No answer has come.
    #[error(transparent)]
    Unreachable(#[from] papo_https::Error),
    /// The redirects do not end.
    #[error("it redirects more than {MAX_REDIRECTS} times")]
    Redirects,
    /// The site has refused.
    #[error("the site answers {0}")]
    Status(StatusCode),
    /// The answer is a file of another kind.
    #[error("it is not HTML")]
    NotHtml,
    /// The operator wants no previews of this site.
    #[error("--link-preview-excluded-hosts lists its site")]
    Excluded,
    /// The site shows something else than the page that was meant.
    #[error("it leads to a login, or to a page that only says to wait")]
    Obstacle,
    /// There is nothing to show.
    #[error("the page has no title")]
    NoTitle,
}

/// Fetches pages. It sends no cookies, and keeps no connections.
pub struct Fetcher {
    guard: Guard,
    client: Client,
    pub(crate) patience: Duration,
}

impl Fetcher {
    /// Returns a fetcher for public sites and the `listed` ones, without the `excluded` ones.
    pub fn new(roots: Roots, listed: &[Host], excluded: &[Host]) -> Self {
        let guard = Guard { listed: listed.into(), excluded: excluded.into() };
        Self::with_resolver(roots, guard.clone(), Arc::new(guard))
    }

    pub(crate) fn with_resolver(roots: Roots, guard: Guard, resolver: Arc<dyn AddressGuard>) -> Self {
        let options = Options::default().max_head(MAX_HEAD).idle_per_host(0);
        Self { guard, client: Client::guarded(roots, &options, resolver), patience: PATIENCE }
    }

    /// Returns what a page says about itself within the limits. `parse` runs [`Document::parse`] where that holds up nobody.
    ///
    /// # Errors
    /// If the link may not be fetched, or leads to no page.
    pub async fn fetch<F>(&self, link: &str, parse: impl Fn(Document) -> F) -> Result<Summary, NoPreview>
    where
        F: Future<Output = Option<Parsed>>,
    {
        let deadline = Instant::now() + self.patience;
        let link = Url::parse(link).map_err(|_| NoPreview::BadLink)?;
        let mut url = link.clone();
        for _ in 0..=MAX_REDIRECTS {
            self.guard.check(&url)?;
            let response = self.client.send(request(&url)?, deadline - Instant::now()).await?;
            if let Some(location) =
                header(&response, &LOCATION).filter(|_| response.status().is_redirection())
            {
                url = url.join(location).map_err(|_| NoPreview::BadLink)?;
                continue;
            }
            let refresh =
                header(&response, &REFRESH).and_then(|refresh| obstacle::refresh_target(refresh, &url));
            let tags = read(response, deadline, &parse).await?;
            let refresh = refresh.or_else(|| obstacle::refresh_target(&tags.refresh, &url));
            match refresh {
                // A page with Open Graph tags is made for previews, even if it sends browsers on.
                Some(target) if tags.open_graph_title.is_empty() => url = target,
                _ if obstacle::is_obstacle(&link, &url, &tags) => return Err(NoPreview::Obstacle),
                _ => return Summary::of(&tags).ok_or(NoPreview::NoTitle),
            }
        }
        Err(NoPreview::Redirects)
    }
}

fn request(url: &Url) -> Result<Request<Empty<Bytes>>, NoPreview> {
    Request::get(&url[..Position::AfterQuery])
        .header(USER_AGENT, AGENT)
        .header(ACCEPT, "text/html, application/xhtml+xml")
        .header(ACCEPT_ENCODING, "gzip")
        .body(Empty::new())
        .map_err(|_| NoPreview::BadLink)
}

fn header<'a>(response: &'a Response<Incoming>, name: &HeaderName) -> Option<&'a str> {
    str::from_utf8(response.headers().get(name)?.as_bytes()).ok()
}

async fn read<F>(
    response: Response<Incoming>,
    deadline: Instant,
    parse: impl Fn(Document) -> F,
) -> Result<Tags, NoPreview>
where
    F: Future<Output = Option<Parsed>>,
{
    if response.status() != StatusCode::OK {
        return Err(NoPreview::Status(response.status()));
    }
    let content_type = header(&response, &CONTENT_TYPE).unwrap_or_default().to_ascii_lowercase();
    if !matches!(content_type.split(';').next().map(str::trim), Some("text/html" | "application/xhtml+xml")) {
        return Err(NoPreview::NotHtml);
    }
    let is_gzip = header(&response, &CONTENT_ENCODING).is_some_and(|it| it.eq_ignore_ascii_case("gzip"));
    let mut body = response.into_body();
    let mut document = Document { content_type, is_gzip, bytes: Vec::with_capacity(MAX_BYTES) };
    while document.bytes.len() < MAX_BYTES
        && let Ok(Some(Ok(frame))) = timeout_at(deadline, body.frame()).await
    {
        let data = frame.into_data().unwrap_or_default();
        let before = document.bytes.len();
        document.bytes.extend_from_slice(&data[..data.len().min(MAX_BYTES - before)]);
        if PARSE_AT.iter().any(|&step| before < step && step <= document.bytes.len()) {
            let parsed = parse(document).await.ok_or(NoPreview::NotHtml)?;
            if parsed.is_enough {
                return Ok(parsed.tags);
            }
            document = parsed.document;
        }
    }
    Ok(parse(document).await.ok_or(NoPreview::NotHtml)?.tags)
}
