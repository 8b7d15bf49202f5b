//! Outgoing connections: direct, or through the proxy that `HTTPS_PROXY` names.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use futures::future::BoxFuture;
use http::Uri;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::client::legacy::connect::proxy::Tunnel;
use hyper_util::client::proxy::matcher::Matcher;
use hyper_util::rt::TokioIo;
use tokio::net::{TcpStream, lookup_host};
use tokio::time::timeout;
use tower::{BoxError, ServiceExt};

/// For one of several addresses.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(3);

/// Decides which addresses may be connected to.
pub trait AddressGuard: Send + Sync {
    /// Checks the addresses to which the host of `uri` resolves. Without a proxy, no others are connected to.
    ///
    /// # Errors
    /// If one of them must not be connected to.
    fn admit(&self, uri: &Uri, addresses: &[SocketAddr]) -> Result<(), BoxError>;

    /// Resolves `HOST:PORT`, also if the host is an address.
    fn resolve(&self, target: String) -> BoxFuture<'static, io::Result<Vec<SocketAddr>>> {
        Box::pin(async { lookup_host(target).await.map(Vec::from_iter) })
    }

    /// Whether a proxy may resolve the name again. If not, the proxy is given an address that was checked.
    fn trusts_proxy(&self) -> bool {
        true
    }
}

/// For addresses that an operator has chosen.
pub(crate) struct Unguarded;

impl AddressGuard for Unguarded {
    fn admit(&self, _: &Uri, _: &[SocketAddr]) -> Result<(), BoxError> {
        Ok(())
    }
}

/// Opens connections for hyper's client.
#[derive(Clone)]
pub(crate) struct Connector {
    guard: Arc<dyn AddressGuard>,
    proxies: Arc<Matcher>,
}

impl Connector {
    /// Reads the variables that name a proxy.
    pub(crate) fn new(guard: Arc<dyn AddressGuard>) -> Self {
        Self { guard, proxies: Arc::new(Matcher::from_env()) }
    }

    async fn connect(self, uri: Uri) -> Result<TokioIo<TcpStream>, BoxError> {
        let Self { guard, proxies } = self;
        let check = |found: &[SocketAddr]| guard.admit(&uri, found);
        let lookup = guard.resolve(host_and_port(&uri)?);
        let Some(proxy) = proxies.intercept(&uri).filter(|_| uri.scheme_str() == Some("https")) else {
            let addresses = lookup.await?;
            check(&addresses)?;
            return Ok(TokioIo::new(connect_to_any(addresses).await?));
        };
        let destination = if guard.trusts_proxy() {
            // Behind a proxy, public names often do not resolve here. It resolves them again, and has the last word.
            if let Ok(Ok(addresses)) = timeout(CONNECT_TIMEOUT, lookup).await {
                check(&addresses)?;
            }
            uri
        } else {
            let addresses = lookup.await?;
            check(&addresses)?;
            // Many proxies have no IPv6.
            let address = addresses.iter().min_by_key(|it| it.is_ipv6()).ok_or("the name has no address")?;
            format!("https://{address}").parse()?
        };
        let mut tunnel = Tunnel::new(proxy.uri().clone(), HttpConnector::new());
        if let Some(credentials) = proxy.basic_auth() {
            tunnel = tunnel.with_auth(credentials.clone());
        }
        Ok(tunnel.oneshot(destination).await?)
    }
}

fn host_and_port(uri: &Uri) -> Result<String, BoxError> {
    const MALFORMED: &str = "it is not a plain URL";
    let authority = uri.authority().filter(|it| !it.host().is_empty()).ok_or(MALFORMED)?;
    if authority.as_str().contains('@') {
        return Err("it has credentials".into());
    }
    let host = authority.host();
    let default_port = if uri.scheme_str() == Some("http") { 80 } else { 443 };
    // A port that is no number must not pass for an absent one.
    let port =
        if authority.as_str() == host { default_port } else { authority.port_u16().ok_or(MALFORMED)? };
    Ok(format!("{host}:{port}"))
}

async fn connect_to_any(mut addresses: Vec<SocketAddr>) -> Result<TcpStream, BoxError> {
    // The second attempt uses the other family, in case packets of the first are dropped.
    if let Some(other) = addresses.iter().position(|address| address.is_ipv4() != addresses[0].is_ipv4()) {
        addresses.swap(1, other);
    }
    let mut failure: BoxError = "the name has no address".into();
    for address in addresses {
        match timeout(CONNECT_TIMEOUT, TcpStream::connect(address)).await {
            Ok(Ok(stream)) => return Ok(stream),
            Ok(Err(error)) => failure = error.into(),
            Err(_) => failure = "connecting timed out: does a firewall or NetworkPolicy forbid it?".into(),
        }
    }
    Err(failure)
}

impl tower::Service<Uri> for Connector {
    type Response = TokioIo<TcpStream>;
    type Error = BoxError;
    type Future = BoxFuture<'static, Result<Self::Response, BoxError>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), BoxError>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, uri: Uri) -> Self::Future {
        let connector = self.clone();
        Box::pin(async move {
            let stream = connector.connect(uri).await?;
            // Otherwise the end of each body can wait 40 ms for an acknowledgement.
            let _gone = stream.inner().set_nodelay(true);
            Ok(stream)
        })
    }
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead, BufReader};
    use std::net::TcpListener;

    use super::*;

    struct Distrustful;

    impl AddressGuard for Distrustful {
        fn admit(&self, uri: &Uri, _: &[SocketAddr]) -> Result<(), BoxError> {
            if uri.host() == Some("admitted.example") { Ok(()) } else { Err("not admitted".into()) }
        }

        fn resolve(&self, _: String) -> BoxFuture<'static, io::Result<Vec<SocketAddr>>> {
            Box::pin(async { Ok(vec![([127, 0, 0, 1], 0).into()]) })
        }

        fn trusts_proxy(&self) -> bool {
            false
        }
    }

    #[tokio::test]
    async fn a_proxy_that_is_not_trusted_gets_only_a_checked_address() {
        let proxy = TcpListener::bind("127.0.0.1:0").unwrap();
        let proxies = Matcher::builder().https(format!("http://{}", proxy.local_addr().unwrap())).build();
        let asked = std::thread::spawn(move || BufReader::new(proxy.accept().unwrap().0).lines().next());
        let connector = Connector { guard: Arc::new(Distrustful), proxies: Arc::new(proxies) };
        let refusal = connector.clone().connect(Uri::from_static("https://other.example")).await;
        assert_eq!(refusal.unwrap_err().to_string(), "not admitted");
        let _closed = connector.connect(Uri::from_static("https://admitted.example")).await;
        assert_eq!(asked.join().unwrap().unwrap().unwrap(), "CONNECT 127.0.0.1:0 HTTP/1.1");
    }

    #[test]
    fn only_a_plain_host_and_port_are_resolved() {
        for (uri, expected) in [
            ("https://a.example/b", Some("a.example:443")),
            ("http://a.example", Some("a.example:80")),
            ("https://[2001:db8::1]:8443", Some("[2001:db8::1]:8443")),
            ("https://ana@a.example:443", None),
            ("https://a.example:99999", None),
            ("/b", None),
        ] {
            assert_eq!(host_and_port(&Uri::from_static(uri)).ok().as_deref(), expected, "{uri}");
        }
    }
}
