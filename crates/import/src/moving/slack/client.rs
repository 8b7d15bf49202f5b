//! HTTP to Slack's hosts.

use std::collections::HashMap;
use std::fs::File;
use std::io::{Seek, Write};
use std::os::unix::fs::FileExt;
use std::sync::Mutex;
use std::time::Duration;

use http::{HeaderValue, Request, Response, header};
use http_body_util::{BodyExt, Empty};
use hyper::body::{Body, Incoming};
use papo_https::{Options, Roots};
use papo_service::stage::note;
use papo_service::{Failure, MessageReserve, span};
use tokio::runtime::{self, Runtime};
use tokio::time::{sleep, timeout};
use url::{Position, Url};

use super::Unavailable::{self, Failing, RateLimited, Unreachable, Untrusted};
use super::hosts;
use crate::scratch::{folders, spare_bytes};

const RETRIES: u32 = 2;
const MAX_REDIRECTS: usize = 5;
/// The longest `Retry-After` that is waited for.
const MAX_WAIT: Duration = Duration::from_secs(120);
/// A host is given up after this many failed downloads in a row. One broken file must not cost all later ones.
const MAX_FAILURES: u32 = 3;
/// A copy of this size may use the room that is kept for messages.
const SMALL_BYTES: u64 = 16 << 20;

#[derive(Clone, Copy)]
pub(super) struct Wanted<'a> {
    /// It is sent only where it is needed.
    pub(super) authorization: Option<&'a HeaderValue>,
    pub(super) size: Option<u64>,
    pub(super) max_bytes: u64,
}

/// A failed attempt, with its `Retry-After`.
struct Setback(Unavailable, Option<Duration>);

impl From<Unavailable> for Setback {
    fn from(why: Unavailable) -> Self {
        Self(why, None)
    }
}

pub(super) struct Client {
    pool: papo_https::Client,
    runtime: Runtime,
    stand_in: Option<Url>,
    /// For each host, its failed downloads in a row, or why it was given up. A firewall may let only some hosts through.
    health: Mutex<HashMap<String, Result<u32, Unavailable>>>,
    /// For the head of an answer, and for each piece of its body.
    pub(super) patience: Duration,
    /// Before the first retry.
    pub(super) pause: Duration,
}

impl Client {
    pub(super) fn new(stand_in: Option<Url>) -> Result<Self, Failure> {
        let roots = Roots::of_system();
        if roots.is_empty() {
            return Err(Failure::config(
                "no certificate authority was found: to fetch from Slack, install ca-certificates or set SSL_CERT_FILE",
            ));
        }
        Ok(Self {
            pool: papo_https::Client::new(roots, &Options::default()),
            runtime: runtime::Builder::new_current_thread().enable_all().build().map_err(Failure::failed)?,
            stand_in,
            health: Mutex::default(),
            patience: Duration::from_secs(15),
            pause: Duration::from_millis(500),
        })
    }

    /// Downloads into a file without a name, unless the host was given up.
    pub(super) fn get(&self, url: &Url, wanted: Wanted<'_>) -> Result<(File, u64), Unavailable> {
        let (host, health) =
            (url.host_str().unwrap_or_default(), || self.health.lock().expect("nobody panics"));
        let earlier = health().get(host).copied().transpose()?;
        let result = self.runtime.block_on(self.with_retries(url, wanted));
        let failures = earlier.unwrap_or(0) + 1;
        let state = match result {
            Err(why @ (Unreachable | Untrusted)) if earlier.is_none() => Err(why),
            Err(Unreachable | Untrusted | Failing) if failures < MAX_FAILURES => Ok(failures),
            Err(why @ (Unreachable | Untrusted | Failing | RateLimited)) => Err(why),
            _ => Ok(0),
        };
        if let Err(why) = state {
            note(format_args!("This run fetches nothing more from {host}: {why}."));
        }
        health().insert(host.to_owned(), state);
        result
    }

    async fn with_retries(&self, url: &Url, wanted: Wanted<'_>) -> Result<(File, u64), Unavailable> {
        let mut pauses = (0..RETRIES).map(|retry| self.pause * 4_u32.pow(retry));
        loop {
            let Setback(why, asked) = match self.follow(url.clone(), wanted).await {
                Ok(copy) => return Ok(copy),
                Err(setback) => setback,
            };
            let may_pass = matches!(why, Unreachable | Failing | RateLimited) && asked <= Some(MAX_WAIT);
            let pause = pauses.next().filter(|_| may_pass).ok_or(why)?.max(asked.unwrap_or_default());
            if pause > self.patience {
                note(format_args!("Slack asks for a pause of {}.", span(pause)));
            }
            sleep(pause).await;
        }
    }

    async fn follow(&self, mut url: Url, wanted: Wanted<'_>) -> Result<(File, u64), Setback> {
        for _ in 0..=MAX_REDIRECTS {
            let response = self.send(&url, wanted).await?;
            let text =
                |name| str::from_utf8(response.headers().get::<header::HeaderName>(name)?.as_bytes()).ok();
            let why = match response.status().as_u16() {
                200 => return Ok(self.receive(response, wanted).await?),
                301..=303 | 307 | 308 => {
                    url = text(header::LOCATION)
                        .and_then(|it| url.join(it).ok())
                        .ok_or(Unavailable::Unexpected)?;
                    continue;
                }
                401 | 403 => Unavailable::Denied,
                404 | 410 => Unavailable::Gone,
                429 => RateLimited,
                408 | 500.. => Failing,
                _ => Unavailable::Unexpected,
            };
            let seconds = text(header::RETRY_AFTER).and_then(|it| it.parse().ok());
            return Err(Setback(why, seconds.map(Duration::from_secs)));
        }
        Err(Unavailable::Unexpected.into())
    }

    /// Every request passes here, also after a redirect.
    async fn send(&self, url: &Url, wanted: Wanted<'_>) -> Result<Response<Incoming>, Unavailable> {
        if !hosts::is_of_slack(url) {
            return Err(Unavailable::Foreign);
        }
        let origin = &self.stand_in.as_ref().unwrap_or(url)[..Position::BeforePath];
        let mut request = Request::get([origin, &url[Position::BeforePath..Position::AfterQuery]].concat())
            .header(header::HOST, url.authority())
            .header(header::USER_AGENT, "papo");
        if let Some(authorization) = wanted.authorization.filter(|_| hosts::needs_token(url)) {
            request = request.header(header::AUTHORIZATION, authorization);
        }
        let request = request.body(Empty::new()).map_err(|_| Unavailable::Foreign)?;
        match self.pool.send(request, self.patience).await {
            Ok(response) => Ok(response),
            Err(error) if error.is_untrusted() => Err(Untrusted),
            Err(error) if error.was_connected() => Err(Failing),
            Err(_) => Err(Unreachable),
        }
    }

    /// Slack has sent whole files with another size than it lists. So the size decides only about a doubtful answer.
    async fn receive(
        &self,
        response: Response<Incoming>,
        wanted: Wanted<'_>,
    ) -> Result<(File, u64), Unavailable> {
        let headers = response.headers();
        let begins = |name, start: &[u8]| {
            headers.get::<header::HeaderName>(name).is_some_and(|it| it.as_bytes().starts_with(start))
        };
        let is_attachment = begins(header::CONTENT_DISPOSITION, b"attachment");
        let is_page = begins(header::CONTENT_TYPE, b"text/html") && !is_attachment;
        // Without these, a broken connection looks like the end of the file.
        let has_end =
            headers.contains_key(header::CONTENT_LENGTH) || begins(header::TRANSFER_ENCODING, b"chunked");
        match self.save(response.into_body(), wanted).await {
            Ok((copy, size)) if wanted.size == Some(size) => Ok((copy, size)),
            // Only the size tells a page that somebody has sent from Slack's login page.
            Ok(_) | Err(Unavailable::TooLarge) if is_page => Err(Unavailable::Denied),
            Ok((copy, _)) if !is_attachment && begins_like_html(&copy) => Err(Unavailable::Denied),
            Ok((_, size)) if wanted.size.is_some() && (!has_end || size == 0) => Err(Unavailable::WrongSize),
            result => result,
        }
    }

    async fn save(&self, mut body: Incoming, wanted: Wanted<'_>) -> Result<(File, u64), Unavailable> {
        let mut copy = folders().find_map(|it| tempfile::tempfile_in(it).ok()).ok_or(Unavailable::NoRoom)?;
        let (room, mut size) = (spare_bytes(&copy, MessageReserve::default()).max(SMALL_BYTES), 0);
        loop {
            match body.size_hint().lower().saturating_add(size) {
                least if least > wanted.max_bytes => return Err(Unavailable::TooLarge),
                least if least > room => return Err(Unavailable::NoRoom),
                _ => {}
            }
            let Some(frame) = timeout(self.patience, body.frame()).await.map_err(|_| Failing)? else { break };
            let bytes = frame.map_err(|_| Failing)?.into_data().unwrap_or_default();
            copy.write_all(&bytes).map_err(|_| Unavailable::NoRoom)?;
            size += bytes.len() as u64;
        }
        copy.rewind().map_err(|_| Unavailable::NoRoom)?;
        Ok((copy, size))
    }
}

fn begins_like_html(file: &File) -> bool {
    let mut head = [0; 64];
    let length = file.read_at(&mut head, 0).unwrap_or(0);
    let head = head[..length].trim_ascii_start().to_ascii_lowercase();
    head.starts_with(b"<!doctype html") || head.starts_with(b"<html")
}
