//! Every request goes to a stand-in on this machine.

use std::io::{self, BufRead, Write};
use std::net::{SocketAddr, TcpListener};
use std::sync::mpsc::{Receiver, channel};
use std::thread;
use std::time::{Duration, Instant};

use papo_import_formats::Link;
use proptest::prelude::*;

use super::Unavailable::*;
use super::*;

const FILE: &str = "https://files.slack.com/files-pri/a";
const PAGE: &str = "200 OK\r\ncontent-type: text/html; charset=utf-8";
const LIST: &str = r#"{"ok": true, "emoji": {"a": "https://emoji.slack-edge.com/a", "b": "alias:a", "c": "alias:b",
    "circle": "alias:circle", "odd": 7, "yes": "alias:+1"}}"#;

fn with_token(token: &str, stand_in: SocketAddr) -> Result<Slack, Failure> {
    let file = tempfile::NamedTempFile::new().expect("a file");
    std::fs::write(&file, token).expect("there is room");
    let slack_url = Some(hosts::stand_in(&format!("http://{stand_in}")).expect("it is loopback"));
    let settings = SlackSettings { slack_token_file: Some(file.path().to_owned()), slack_url };
    let mut slack = Slack::new(&settings)?.expect("it has a token");
    slack.client.pause = Duration::ZERO;
    Ok(slack)
}

/// Gives these heads and bodies in turn, and tells what was asked for.
fn answering(answers: &[(&'static str, &'static str)]) -> (Slack, Receiver<String>) {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    let slack = with_token("\u{feff}xoxp-1\r\n", listener.local_addr().expect("an address"));
    let (mut answers, (tell, asked)) = (Vec::from(answers).into_iter(), channel());
    thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let lines = BufReader::new(&stream).lines().map_while(Result::ok);
            let lines: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
            let after = |start| lines.iter().find_map(|it| it.strip_prefix(start)).unwrap_or_default();
            let path = after("GET ").trim_end_matches(" HTTP/1.1");
            let _ = tell.send([after("host: "), path, after("authorization: Bearer")].concat());
            let (head, body) = answers.next().unwrap_or(("200 OK", "one too many"));
            let _ = write!(stream, "HTTP/1.1 {head}\r\nconnection: close\r\n\r\n{body}");
        }
    });
    (slack.expect("it is a token"), asked)
}

fn fetch(slack: &Slack, link: &str, size: Option<u64>) -> Result<String, Unavailable> {
    let location = Location::Linked(Link(link.to_owned()));
    let (copy, size) =
        slack.fetch(&papo_import_formats::File { key: "F1".into(), name: "a".into(), size, location }, 16)?;
    let text = io::read_to_string(copy).expect("a text");
    assert_eq!(text.len() as u64, size);
    Ok(text)
}

#[test]
fn the_token_follows_a_redirect_only_to_a_file_host() {
    let (slack, asked) = answering(&[
        ("302 Found\r\nlocation: //files-origin.slack.com/files-pri/b", ""),
        ("307 Moved\r\nlocation: https://slack-files.com/c", ""),
        ("200 OK", "oi"),
    ]);
    assert_eq!(fetch(&slack, FILE, Some(2)).as_deref(), Ok("oi"));
    assert_eq!(
        Vec::from_iter(asked.try_iter()),
        [
            "files.slack.com/files-pri/a xoxp-1",
            "files-origin.slack.com/files-pri/b xoxp-1",
            "slack-files.com/c"
        ]
    );
}

#[test]
fn the_secret_of_a_link_opens_what_the_token_cannot() {
    let (slack, asked) = answering(&[(PAGE, "Sign in"), ("200 OK", "oi")]);
    assert_eq!(fetch(&slack, &format!("{FILE}?t=xoxe-2"), Some(2)).as_deref(), Ok("oi"));
    let expected = ["files.slack.com/files-pri/a xoxp-1", "files.slack.com/files-pri/a?t=xoxe-2"];
    assert_eq!(Vec::from_iter(asked.try_iter()), expected);
}

#[test]
fn only_the_file_itself_is_taken() {
    let cut = ("200 OK\r\ncontent-length: 9", "half");
    for (answers, size, expected) in [
        (&[(PAGE, "<p>oi")][..], Some(5), Ok("<p>oi")),
        (&[(PAGE, "Sign in")], Some(5), Err(Denied)),
        (&[(PAGE, "Sign in")], None, Err(Denied)),
        (&[("403 Forbidden", "no")], Some(2), Err(Denied)),
        (&[("404 Not Found", "no")], Some(2), Err(Gone)),
        (&[("200 OK", "oi")], Some(3), Err(WrongSize)),
        (&[("200 OK\r\ncontent-length: 2", "oi")], Some(4), Ok("oi")),
        (&[("200 OK\r\ntransfer-encoding: chunked", "2\r\noi\r\n0\r\n\r\n")], Some(1), Ok("oi")),
        (&[("200 OK\r\ncontent-length: 0", "")], Some(4), Err(WrongSize)),
        (&[("200 OK\r\ncontent-length: 6", "<HTML>")], Some(4), Err(Denied)),
        (&[cut; 3], Some(9), Err(Failing)),
        (&[("200 OK", "more than sixteen bytes")], None, Err(TooLarge)),
        (&[("200 OK\r\ncontent-length: 17", "")], None, Err(TooLarge)),
        (&[("302 Found\r\nlocation: https://elsewhere.invalid/a", "")], None, Err(Foreign)),
        (&[("302 Found\r\nlocation: a", ""); 6], None, Err(Unexpected)),
        (&[cut, ("503 Busy", ""), ("200 OK", "oi")], None, Ok("oi")),
        (&[cut; 3], None, Err(Failing)),
        (&[("429 Slow\r\nretry-after: 3600", "")], None, Err(RateLimited)),
    ] {
        let (slack, asked) = answering(answers);
        assert_eq!(fetch(&slack, FILE, size), expected.map(str::to_owned), "{answers:?}");
        assert_eq!(asked.try_iter().count(), answers.len(), "{answers:?}");
    }
}

#[test]
fn a_retry_waits_as_long_as_slack_asks() {
    let ((slack, _), began) =
        (answering(&[("429 Slow\r\nretry-after: 1", ""), ("200 OK", "oi")]), Instant::now());
    assert_eq!(fetch(&slack, FILE, None).as_deref(), Ok("oi"));
    assert!(began.elapsed() >= Duration::from_secs(1));
}

#[test]
fn a_host_is_given_up_after_three_failed_files_in_a_row() {
    let (broken, good) = ([("500 Broken", ""); 9], [("200 OK", "oi")]);
    let (slack, asked) = answering(&[&broken[..6], &good, &broken, &good].concat());
    let fetched: Vec<_> = (0..20).filter(|_| fetch(&slack, FILE, None).is_ok()).collect();
    assert_eq!((fetched, asked.try_iter().count()), (vec![2], 16));
    assert_eq!(fetch(&slack, "https://emoji.slack-edge.com/a", None).as_deref(), Ok("oi"));
}

#[test]
fn a_host_that_takes_no_connection_is_given_up_at_once_and_silence_ends() {
    let socket = tokio::net::TcpSocket::new_v4().expect("a socket");
    socket.bind(([127, 0, 0, 1], 0).into()).expect("a port");
    let mut slack = with_token("xoxp-1", socket.local_addr().expect("an address")).expect("it is a token");
    assert_eq!(fetch(&slack, FILE, None), Err(Unreachable));
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build().expect("a runtime");
    let _silent = runtime.block_on(async { socket.listen(8) }).expect("it listens");
    slack.client.patience = Duration::from_millis(50);
    assert_eq!(fetch(&slack, FILE, None), Err(Unreachable));
    assert!(slack.emoji().is_err());
}

#[test]
fn a_refused_token_ends_all_fetching_and_a_missing_scope_does_not() {
    for (answer, why, file) in [
        (r#"{"ok": false, "error": "invalid_auth"}"#, TokenRefused, Some(TokenRefused)),
        (r#"{"ok": false, "error": "missing_scope"}"#, MissingScope("emoji:read"), None),
    ] {
        let (slack, _) = answering(&[("200 OK", answer), ("200 OK", "oi")]);
        assert_eq!((slack.emoji().err(), fetch(&slack, FILE, None).err()), (Some(why), file));
    }
}

#[test]
fn aliases_get_the_picture_of_their_emoji() {
    let (slack, asked) = answering(&[("200 OK", LIST)]);
    let emoji = slack.emoji().expect("a list");
    let is_a =
        |it: &&CustomEmoji| matches!(&it.picture.location, Location::Linked(link) if link.0.ends_with("/a"));
    assert_eq!(Vec::from_iter(emoji.iter().filter(is_a).map(|it| it.name.as_str())), ["a", "b", "c"]);
    assert_eq!(emoji.len(), 6, "the others are reported");
    assert_eq!(Vec::from_iter(asked.try_iter()), ["slack.com/api/emoji.list xoxp-1"]);
}

#[test]
fn what_is_no_token_is_refused_and_not_quoted() {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    for text in ["", "TOKEN=xoxp-secret", "xoxp-secret\nxoxp-secret"] {
        let error =
            with_token(text, listener.local_addr().expect("an address")).err().expect("it is refused");
        assert!(!error.to_string().contains("secret"), "{error}");
    }
}

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    #[test]
    fn a_damaged_list_causes_no_panic(at in 0..LIST.len(), text in r#"(alias:|[a-c":,{}\[\]]|null){0,4}"#) {
        let damaged = [&LIST[..at], &text, &LIST[at + 1..]].concat();
        let _ = answer(damaged.as_bytes(), "emoji:read").map(|list| emoji::read(&list));
    }
}
