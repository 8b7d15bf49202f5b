//! A gateway admits no more pages than it can hold, and tells the others why.

use papo_kit::cluster::{Browser, Cluster, Gateway, PATIENCE};
use papo_kit::until;
use serde_json::{Value, json};

/// Asks as a page does whose WebSocket has not opened.
fn is_full(gateway: &Gateway) -> bool {
    let answer = gateway.ask("POST", "/chat", "", &Value::Null);
    (answer.status, answer.body["reason"].as_str()) == (503, Some("gateway_full"))
}

fn open_pages(gateway: &Gateway, cookie: &str, count: usize) -> Vec<Browser> {
    let open = |_| {
        let mut page = gateway.open(cookie, &Value::Null);
        page.event("caught_up");
        page
    };
    (0..count).map(open).collect()
}

#[test]
fn pages_and_streams_beyond_the_memory_limit_are_turned_away_until_one_closes() {
    let cluster = Cluster::start();
    // So little memory leaves only the fewest places, which are eight.
    let gateway = Gateway::start(&cluster, "small", &["--memory-limit=20MiB"]);
    let (cookie, bia) = (gateway.register("ana"), gateway.session("bia"));
    let mut pages = open_pages(&gateway, &cookie, 7);
    assert!(!is_full(&gateway));
    let _stream = until("it has the last place", PATIENCE, || gateway.events(&bia, None).ok());
    assert!(is_full(&gateway));
    assert_eq!(gateway.events(&bia, None).expect_err("there is no place").refusal(), (503, "unavailable"));

    // Everything else goes on.
    assert_eq!(gateway.send("GET /", &[], b"").status, 200);
    gateway.call(&bia, "message", &json!({ "dst": "ana", "message": "cabe mais um?" })).ok();
    assert_eq!(pages[0].event("message")["text"], "cabe mais um?");

    pages.pop();
    until("there is a place again", PATIENCE, || (!is_full(&gateway)).then_some(()));
    open_pages(&gateway, &cookie, 1);

    let bold = Gateway::start(&cluster, "bold", &["--memory-limit=20MiB", "--connections=12"]);
    let _pages = open_pages(&bold, &cookie, 9);
    let _streams: Vec<_> =
        (0..3).map(|_| until("the flag admits it", PATIENCE, || bold.events(&bia, None).ok())).collect();
    assert!(is_full(&bold));
    let page = bold.send("GET /", &[], b"");
    assert_eq!((page.status, page.header("refresh")), (503, Some("10")));
}
