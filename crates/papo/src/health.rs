//! `papo health`: queries a health endpoint, for container health checks in an image without a shell or curl.

use std::ffi::OsString;
use std::process::ExitCode;
use std::time::Duration;

use http::{Request, StatusCode, Uri};
use http_body_util::{BodyExt, Limited};
use papo_https::{Client, Options};
use papo_service::{Boot, Failure, Settings};
use papo_transport::HostPort;

/// Queries a service's health endpoint, and succeeds if it answers 200
///
/// For container health checks: `papo health http://127.0.0.1:9100/readyz`
///
/// Exit codes: 0 healthy, 1 unhealthy or unreachable, 64 invalid URL.
#[derive(clap::Parser)]
#[command(name = "papo health", version)]
pub(crate) struct Health {
    /// The endpoint: http://HOST:PORT/livez, /readyz or /startupz
    #[arg(value_name = "URL", value_parser = url)]
    url: Uri,
    /// How long to wait for the answer
    #[arg(long, value_name = "TIME", default_value = "3s", value_parser = papo_service::duration)]
    timeout: Duration,
}

impl Settings for Health {
    fn has_public_output(&self) -> bool {
        true
    }
}

/// Parses a URL of the form `http://host:port/path`.
fn url(text: &str) -> Result<Uri, String> {
    let rest = text.strip_prefix("http://").ok_or("it must begin with http://")?;
    rest.split('/').next().unwrap_or(rest).parse::<HostPort>().map_err(|error| error.to_string())?;
    text.parse::<Uri>().map_err(|error| error.to_string())
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, check)
}

fn check(boot: Boot<Health>) -> Result<(), Failure> {
    let Health { url, timeout } = boot.settings;
    let at = url.authority().map(ToString::to_string).unwrap_or_default();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let answer = runtime.block_on(async { tokio::time::timeout(timeout, get(url)).await });
    // Dropping it would wait for a name server that does not answer.
    runtime.shutdown_background();
    let answer = answer.unwrap_or_else(|_| Err(Failure::failed(format!("no answer within {timeout:?}"))));
    let (status, body) = answer.map_err(|failure| Failure::failed(format!("{at}: {failure}")))?;
    if status != StatusCode::OK {
        return Err(Failure::failed(format!("{at} says {}: {}", status.as_u16(), body.trim_end())));
    }
    println!("{}", body.trim_end());
    Ok(())
}

async fn get(url: Uri) -> Result<(StatusCode, String), Failure> {
    /// More than any health endpoint returns, and than a page of metrics has.
    const LONGEST: usize = 16 << 20;
    let request = Request::get(url).body(String::new()).map_err(Failure::failed)?;
    let client = Client::without_tls(&Options::default());
    // The caller limits the time, for the body too.
    let response = client.send(request, Duration::MAX).await.map_err(Failure::failed)?;
    let status = response.status();
    let body = Limited::new(response.into_body(), LONGEST).collect().await.map_err(Failure::failed)?;
    Ok((status, String::from_utf8_lossy(&body.to_bytes()).into_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn valid_urls_are_parsed() {
        let parsed = url("http://127.0.0.1:9100/readyz").expect("a URL");
        assert_eq!((parsed.port_u16(), parsed.path()), (Some(9100), "/readyz"));
        assert_eq!(url("http://broker:9100").expect("a URL").path(), "/");
        assert_eq!(url("http://[::1]:9100/livez").expect("a URL").path(), "/livez");
    }

    #[test]
    fn invalid_urls_are_refused() {
        for wrong in ["", "127.0.0.1:9100", "https://x:1/", "http://x/", "http://x:1/a b", "http://:1/"] {
            assert!(url(wrong).is_err(), "{wrong} was taken");
        }
    }
}
