//! When silent connections end.

use std::net::SocketAddr;
use std::time::Duration;

use axum_server::Server;

/// The time limits of HTTP connections. WebSockets have their own.
#[derive(Clone, Copy, Debug)]
pub(super) struct Timeouts {
    /// How long a new connection may take to send its first request.
    first_request: Duration,
    /// How long an HTTP/1 connection may take to send a further request.
    idle: Duration,
    /// How often an HTTP/2 connection is pinged, and how long the answer may take. Otherwise a vanished device would keep its place.
    ping: Duration,
}

impl Timeouts {
    pub(super) const fn new(behind_proxy: bool) -> Self {
        // A load balancer answers 502 if it reuses a connection just as the gateway closes it. Google's keeps them longest: 600 s.
        let idle = if behind_proxy { 650 } else { 10 };
        Self {
            first_request: Duration::from_secs(10),
            idle: Duration::from_secs(idle),
            ping: Duration::from_secs(20),
        }
    }

    pub(super) fn apply(self, mut server: Server<SocketAddr>) -> Server<SocketAddr> {
        server.http_builder().http1().header_read_timeout(self.idle);
        server.http_builder().http2().keep_alive_interval(self.ping).keep_alive_timeout(self.ping);
        server.first_request_timeout(self.first_request)
    }
}

#[cfg(test)]
mod tests {
    use std::io::{Read, Write};
    use std::net::{TcpListener, TcpStream};

    use axum::Router;

    use super::*;

    const SHORT: Duration = Duration::from_millis(200);
    const LONG: Duration = Duration::from_secs(600);

    /// Starts a server that answers 404, and returns a function that connects to it.
    fn serve(timeouts: Timeouts) -> impl Fn() -> TcpStream {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap();
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        let serve = async move {
            timeouts.apply(axum_server::from_tcp(listener)?).serve(Router::new().into_make_service()).await
        };
        std::thread::spawn(move || runtime.block_on(serve));
        move || {
            let stream = TcpStream::connect(address).unwrap();
            stream.set_read_timeout(Some(Duration::from_secs(30))).unwrap();
            stream
        }
    }

    fn wait_until_closed(mut stream: TcpStream) {
        stream.read_to_end(&mut Vec::new()).expect("the server closes it");
    }

    #[test]
    fn an_http2_connection_that_answers_no_ping_is_closed() {
        let mut stream = serve(Timeouts { first_request: LONG, idle: LONG, ping: SHORT })();
        // The preface, empty settings, and `GET /` as the headers of stream 1.
        stream
            .write_all(
                b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0\0\0\x03\x01\x05\0\0\0\x01\x82\x86\x84",
            )
            .unwrap();
        let mut received = Vec::new();
        stream.read_to_end(&mut received).expect("the server closes it");
        assert!(received.windows(5).any(|head| head == b"\0\0\x08\x06\0"), "no ping in {received:?}");
    }

    #[test]
    fn the_connection_of_a_proxy_outlasts_the_limit_for_first_requests() {
        let behind_proxy = Timeouts::new(true);
        assert!(behind_proxy.idle > LONG);
        let connect = serve(Timeouts { first_request: Duration::from_secs(2), ..behind_proxy });
        let mut proxy = connect();
        proxy.write_all(b"GET / HTTP/1.1\r\n\r\n").unwrap();
        wait_until_closed(connect());
        proxy.write_all(b"GET / HTTP/1.1\r\nconnection: close\r\n\r\n").unwrap();
        let mut answers = String::new();
        proxy.read_to_string(&mut answers).unwrap();
        assert_eq!(answers.matches("404 Not Found").count(), 2);
    }
}
