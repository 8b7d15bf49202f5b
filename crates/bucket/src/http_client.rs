//! HTTP for `object_store`, on Papo's client. The library's own would add `reqwest` to the image.

use std::path::Path;
use std::time::Duration;

use async_trait::async_trait;
use futures::{StreamExt, TryStreamExt, stream};
use http_body_util::{BodyExt, StreamBody};
use object_store::ClientOptions;
use object_store::client::{
    HttpClient, HttpConnector, HttpError, HttpErrorKind, HttpRequest, HttpResponse, HttpResponseBody,
    HttpService,
};
use papo_https::{Client, Options, Roots};
use tokio::time::timeout;

use crate::BucketError;
use crate::diagnosis::Asked;
use crate::error::root_cause;

/// Amazon closes idle connections after about 20 seconds.
const IDLE_TIMEOUT: Duration = Duration::from_secs(15);
/// How much of an answer is enough to tell what is wrong.
const START_BYTES: usize = 4096;

#[derive(Clone, Debug)]
pub(crate) struct Http {
    bucket: String,
    pool: Client,
    patience: Duration,
}

impl Http {
    /// Trusts the system's authorities and those in `ca_file`. `patience` is for the head of an answer, and each piece of its body.
    pub(crate) fn new(bucket: &str, ca_file: Option<&Path>, patience: Duration) -> Result<Self, BucketError> {
        let mut roots = Roots::of_system();
        if let Some(file) = ca_file {
            roots.add_file(file).map_err(|error| {
                BucketError::Settings(format!("the certificate authorities in {}: {error}", file.display()))
            })?;
        }
        let pool = Client::new(roots, &Options::default().idle_timeout(IDLE_TIMEOUT));
        Ok(Self { bucket: bucket.to_owned(), pool, patience })
    }
}

fn broken_off(kind: HttpErrorKind, cause: &str) -> HttpError {
    HttpError::new(kind, BucketError::Unreachable(format!("its answer broke off: {cause}")))
}

impl HttpConnector for Http {
    fn connect(&self, _: &ClientOptions) -> object_store::Result<HttpClient> {
        Ok(HttpClient::new(self.clone()))
    }
}

#[async_trait]
impl HttpService for Http {
    async fn call(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        let (patience, asked) = (self.patience, Asked::new(&self.bucket, &request));
        let response = self.pool.send(request, patience).await.map_err(|error| {
            let kind = if error.is_timeout() {
                HttpErrorKind::Timeout
            } else if error.was_connected() {
                HttpErrorKind::Interrupted
            } else {
                HttpErrorKind::Connect
            };
            HttpError::new(kind, asked.unanswered(&root_cause(&error)))
        })?;
        let (head, body) = response.into_parts();
        let frames = stream::try_unfold(body, move |mut body| async move {
            let silence = |_| broken_off(HttpErrorKind::Timeout, &format!("nothing came for {patience:?}"));
            let frame = timeout(patience, body.frame()).await.map_err(silence)?.transpose();
            let frame = frame.map_err(|error| broken_off(HttpErrorKind::Interrupted, &root_cause(&error)))?;
            Ok::<_, HttpError>(frame.map(|frame| (frame, body)))
        });
        let (mut frames, mut seen) = (Box::pin(frames.fuse()), Vec::new());
        if asked.is_suspect(head.status, &head.headers) {
            let mut start = Vec::<u8>::new();
            while start.len() < START_BYTES
                && let Some(frame) = frames.try_next().await?
            {
                start.extend(frame.data_ref().into_iter().flatten().take(START_BYTES));
                seen.push(Ok(frame));
            }
            if let Some(error) = asked.answered(head.status, &head.headers, &String::from_utf8_lossy(&start))
            {
                return Err(HttpError::new(HttpErrorKind::Unknown, error));
            }
        }
        let body = StreamBody::new(stream::iter(seen).chain(frames));
        Ok(HttpResponse::from_parts(head, HttpResponseBody::new(body)))
    }
}
