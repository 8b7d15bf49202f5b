use std::error::Error;
use std::time::Duration;

use http::Request;
use http_body_util::BodyExt;
use hyper_util::client::legacy::Client;
use hyper_util::rt::TokioExecutor;

/// Longer than Kubernetes waits for a probe, to allow for a loaded machine.
const LIMIT: Duration = Duration::from_secs(10);

/// The answer to an HTTP request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HttpResponse {
    /// The status code, such as 200.
    pub status: u16,
    /// The status line and the headers.
    pub head: String,
    /// The body.
    pub body: String,
}

/// Sends a GET request to a port of this machine. Returns `None` if it fails.
pub fn get(port: u16, path: &str) -> Option<HttpResponse> {
    exchange(port, "GET", path, "", String::new()).ok()
}

/// Posts JSON to a port of this machine. Returns `None` if it fails.
pub fn post(port: u16, path: &str, body: &serde_json::Value) -> Option<HttpResponse> {
    exchange(port, "POST", path, "content-type: application/json\r\n", body.to_string()).ok()
}

/// Sends a request to a port of this machine, on a connection of its own. Each of the `headers` ends with a CRLF.
pub(crate) fn exchange(
    port: u16,
    method: &str,
    path: &str,
    headers: &str,
    body: String,
) -> Result<HttpResponse, Box<dyn Error>> {
    let url = format!("http://127.0.0.1:{port}{path}");
    let mut request = Request::builder().method(method).uri(url).header("connection", "close");
    for line in headers.lines() {
        let (name, value) = line.split_once(": ").ok_or("a header has a name and a value")?;
        request = request.header(name, value);
    }
    let request = request.body(body)?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(async { tokio::time::timeout(LIMIT, answer(request)).await })?
}

async fn answer(request: Request<String>) -> Result<HttpResponse, Box<dyn Error>> {
    let client = Client::builder(TokioExecutor::new()).build_http::<String>();
    let (parts, body) = client.request(request).await?.into_parts();
    let mut head = format!("{:?} {}", parts.version, parts.status);
    for (name, value) in &parts.headers {
        head.push_str(&format!("\r\n{name}: {}", String::from_utf8_lossy(value.as_bytes())));
    }
    let body = String::from_utf8_lossy(&body.collect().await?.to_bytes()).into_owned();
    Ok(HttpResponse { status: parts.status.as_u16(), head, body })
}

/// The metrics of a process.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Metrics {
    /// The samples by name, including labels, as they are on the page.
    samples: Vec<(String, f64)>,
    /// The names of the gauges.
    gauges: Vec<String>,
}

impl Metrics {
    /// Reads the metrics of the process that serves them at this port of this machine.
    pub fn of(port: u16) -> Option<Self> {
        let page = get(port, "/metrics").filter(|page| page.status == 200)?;
        Some(Self::read(&page.body))
    }

    fn read(page: &str) -> Self {
        let mut metrics = Self::default();
        for line in page.lines() {
            if let Some(line) = line.strip_prefix("# TYPE ") {
                metrics.gauges.extend(line.strip_suffix(" gauge").map(str::to_owned));
            } else if let Some((name, value)) = line.rsplit_once(' ').filter(|_| !line.starts_with('#')) {
                metrics.samples.extend(value.parse().ok().map(|value| (name.to_owned(), value)));
            }
        }
        metrics
    }

    /// Returns a metric without labels.
    pub fn get(&self, name: &str) -> Option<f64> {
        self.samples.iter().find(|(known, _)| known == name).map(|(_, value)| *value)
    }

    /// Returns the sum of a metric over its labels.
    pub fn sum(&self, name: &str) -> f64 {
        let is_it = |known: &str| known.split_once('{').map_or(known, |(known, _)| known) == name;
        self.samples.iter().filter(|(known, _)| is_it(known)).map(|(_, value)| value).sum()
    }

    /// Returns each gauge, summed over its labels.
    pub fn gauges(&self) -> impl Iterator<Item = (&str, f64)> {
        self.gauges.iter().map(|gauge| (gauge.as_str(), self.sum(gauge)))
    }
}

/// Reads one metric without labels from this port of this machine.
pub fn metric(port: u16, name: &str) -> Option<f64> {
    Metrics::of(port)?.get(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_gauges_are_read_and_summed() {
        let page = "# HELP papo_lag Entries\n# TYPE papo_lag gauge\npapo_lag{peer=\"a b\"} 3\npapo_lag{peer=\"c\"} 4\n\
                    # TYPE papo_lagging gauge\npapo_lagging 1\n# TYPE papo_sent counter\npapo_sent_total 7\n# EOF\n";
        let metrics = Metrics::read(page);
        assert_eq!(metrics.gauges().collect::<Vec<_>>(), [("papo_lag", 7.0), ("papo_lagging", 1.0)]);
        assert_eq!(metrics.get("papo_sent_total"), Some(7.0));
        assert_eq!(metrics.get("papo_lag"), None);
    }
}
