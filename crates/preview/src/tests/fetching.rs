//! Every name and address resolves to one site on loopback, so even a broken guard connects nowhere else. Links use `http`, which no
//! proxy carries.

use std::error::Error;
use std::io::{self, BufRead, BufReader, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use futures::future::BoxFuture;
use http::Uri;
use papo_https::{AddressGuard, Roots};

use super::parsing::gzip;
use crate::{Fetcher, Guard, Host};

const PAGE: &str = "HTTP/1.1 200 OK\r\ncontent-type: Text/HTML; charset=utf-8\r\n";

#[derive(Clone)]
struct StandIn(Guard, SocketAddr);

impl AddressGuard for StandIn {
    fn admit(&self, uri: &Uri, addresses: &[SocketAddr]) -> Result<(), Box<dyn Error + Send + Sync>> {
        self.0.admit(uri, addresses)
    }

    fn resolve(&self, _: String) -> BoxFuture<'static, io::Result<Vec<SocketAddr>>> {
        Box::pin(std::future::ready(Ok(vec![self.1])))
    }
}

fn guard() -> Guard {
    let hosts = |names: &[&str]| names.iter().map(|host| host.parse().unwrap()).collect();
    Guard {
        listed: hosts(&["Wiki.example", "[::1]:3000", "jira.example"]),
        excluded: hosts(&["Jira.example"]),
    }
}

struct Site {
    fetcher: Fetcher,
    paths: Arc<Mutex<Vec<String>>>,
}

impl Site {
    fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let resolver = StandIn(guard(), listener.local_addr().unwrap());
        let mut fetcher = Fetcher::with_resolver(Roots::of_system(), guard(), Arc::new(resolver));
        fetcher.patience = Duration::from_secs(60);
        let site = Self { fetcher, paths: Arc::default() };
        let paths = Arc::clone(&site.paths);
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let paths = Arc::clone(&paths);
                thread::spawn(move || answer(stream, &paths));
            }
        });
        site
    }

    /// Returns the title or the failure, and the paths that the site was asked for.
    async fn fetch(&self, link: &str) -> (String, Vec<String>) {
        let outcome = match self.fetcher.fetch(link, |document| async { Some(document.parse()) }).await {
            Ok(summary) => summary.title,
            Err(failure) => failure.to_string(),
        };
        (outcome, std::mem::take(&mut self.paths.lock().unwrap()))
    }
}

fn answer(mut stream: TcpStream, paths: &Mutex<Vec<String>>) -> io::Result<()> {
    let lines = BufReader::new(&stream).lines().map_while(Result::ok);
    let head: String = lines.take_while(|line| !line.is_empty()).collect();
    let path = head.split(' ').nth(1).unwrap_or_default();
    paths.lock().unwrap().push(path.to_owned());
    match path.split_once('?').unwrap_or((path, "")) {
        ("/to", next) | (next @ "/loop", _) => {
            write!(stream, "HTTP/1.1 302 Found\r\nlocation: {next}\r\n\r\n")
        }
        ("/refresh", next) => {
            write!(stream, "{PAGE}\r\n<meta http-equiv=Refresh content='0;{next}'><title>Moved")
        }
        ("/late", _) => write!(stream, "{PAGE}\r\n<script>{}</script><title>Olá", ";".repeat(1_500_000)),
        ("/described", _) => {
            stream.write_all(format!("{PAGE}\r\n<meta name=og:title content=Olá></head>").as_bytes())?;
            io::copy(&mut stream, &mut io::sink()).map(drop)
        }
        ("/gone", _) => write!(stream, "{}\r\n<title>Gone", PAGE.replace("200", "404")),
        ("/file", _) => write!(stream, "HTTP/1.1 200 OK\r\ncontent-type: text/plain\r\n\r\n<title>File"),
        ("/gzip", _) => {
            write!(stream, "{PAGE}content-encoding: gzip\r\n\r\n")?;
            stream.write_all(&gzip("<title>Olá"))
        }
        ("/endless", _) => {
            write!(stream, "{PAGE}\r\n<title>Olá</title>")?;
            io::copy(&mut io::repeat(b' '), &mut stream).map(drop)
        }
        ("/silent", _) => io::copy(&mut stream, &mut io::sink()).map(drop),
        ("/stalling", _) => {
            write!(stream, "{PAGE}\r\n<title>Olá</title>")?;
            io::copy(&mut stream, &mut io::sink()).map(drop)
        }
        _ => write!(stream, "{PAGE}\r\n<title>Olá"),
    }
}

#[tokio::test]
async fn a_private_address_is_not_reached_directly_nor_by_a_redirect() {
    let site = Site::start();
    for (link, cause) in [
        ("http://public.example/", "not public"),
        ("http://sub.wiki.example/", "not public"),
        ("http://wiki.example:8080/", "not public"),
        ("http://localhost/", "not public"),
        ("http://0x7f.1/", "not public"),
        ("http://[::1]/", "not public"),
        ("http://[::ffff:127.0.0.1]/", "not public"),
        ("http://ana:segredo@wiki.example/", "not a plain"),
        ("http://jira.example/", "excluded"),
        ("http://eu.JIRA.example./", "excluded"),
        ("http://nojira.example/", "not public"),
        ("ftp://wiki.example:80/", "not a plain"),
    ] {
        let [redirect, refresh] = ["to", "refresh"].map(|path| format!("http://wiki.example/{path}?{link}"));
        for (link, requests) in [(link, 0), (&redirect, 1), (&refresh, 1)] {
            let (outcome, paths) = site.fetch(link).await;
            assert!(outcome.contains(cause) && paths.len() == requests, "{link}: {outcome}, {paths:?}");
        }
    }
    let (title, paths) = site.fetch("http://wiki.example/to?//[::1]:3000/a#segredo").await;
    assert_eq!(title, "Olá");
    assert_eq!(paths, ["/to?//[::1]:3000/a", "/a"]);
}

#[tokio::test]
async fn redirects_bytes_and_time_are_limited() {
    let mut site = Site::start();
    for (path, expected, requests) in [
        ("loop", "it redirects more than 5 times", 6),
        ("gone", "the site answers 404 Not Found", 1),
        ("file", "it is not HTML", 1),
        ("gzip", "Olá", 1),
        ("endless", "Olá", 1),
        ("late", "Olá", 1),
        ("refresh?/a", "Olá", 2),
        ("to?/login", "it leads to a login, or to a page that only says to wait", 2),
    ] {
        let (outcome, paths) = site.fetch(&format!("http://wiki.example/{path}")).await;
        assert_eq!((outcome.as_str(), paths.len()), (expected, requests));
    }
    let described =
        tokio::time::timeout(site.fetcher.patience / 2, site.fetch("http://wiki.example/described"));
    assert_eq!(described.await.expect("the body is not awaited").0, "Olá");
    site.fetcher.patience = Duration::from_millis(50);
    assert!(site.fetch("http://wiki.example/silent").await.0.contains("no answer"));
    // On a busy machine, the start of the page may need longer.
    while site.fetch("http://wiki.example/stalling").await.0 != "Olá" {
        site.fetcher.patience *= 2;
        assert!(site.fetcher.patience.as_secs() < 30, "what has arrived is not used");
    }
}

/// This only compares addresses, and opens no connection.
#[test]
fn a_site_needs_a_port_of_the_web_and_only_public_addresses() {
    let check = |link: &str| guard().check(&link.parse().unwrap()).is_ok();
    assert!(check("https://ação.example/") && !check("https://a.example:25/"));
    let addresses = [([11, 0, 0, 1], 443).into(), ([127, 0, 0, 1], 443).into()];
    let admit = |addresses| guard().admit(&Uri::from_static("https://a.example"), addresses).is_ok();
    assert!(admit(&addresses[..1]) && !admit(&addresses) && !guard().trusts_proxy());
    for bad in ["", "*.example", "https://a.example", "a.example:x", "a.example:99999"] {
        assert!(bad.parse::<Host>().is_err(), "{bad}");
    }
}
