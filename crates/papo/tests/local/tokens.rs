//! The tools for bots, tokens and webhooks.

use super::*;

/// Runs a tool as the operator of a system.
fn tool(local: &Local, arguments: &[&str]) -> Output {
    papo(&[arguments, &[&format!("--from=127.0.0.1:{}", local.lowest + 25), &local.keys()]].concat())
}

/// What a tool prints if it succeeds. No secret may go to standard error, which is often logged.
#[track_caller]
fn printed(local: &Local, arguments: &[&str]) -> String {
    let output = tool(local, arguments);
    let [out, errors] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("text"));
    assert!(output.status.success() && !errors.contains(out.trim()), "{arguments:?}: {errors}");
    out.trim_end().to_owned()
}

#[test]
fn an_operator_lets_programs_in_and_out_again() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = Local::new(&home, lowest_port(), &[]);
    local.start();
    let ana =
        local.settle("login", &json!({"user": "ana", "password": "a good password"})).data["session"].clone();
    assert!(local.settle("channel", &json!({"session": ana, "channel": "geral"})).is_ok());
    let private = local.settle("channel", &json!({"session": ana, "channel": "cofre", "private": true}));
    until("the servidor has the channels", PATIENCE, || {
        tool(&local, &["hook", "geral", "early"]).status.success().then_some(())
    });
    assert!(private.is_ok(), "{private:?}");

    let first = printed(&local, &["bot", "deploy"]);
    let second = printed(&local, &["token", "deploy", "staging"]);
    let hook = printed(&local, &["hook", "#geral", "alerts"]);
    let post = |token: &str| {
        local.settle("publish", &json!({"session": token, "channel": "geral", "message": "oi"}))
    };
    for token in [&first, &second, &hook] {
        until("the token works", PATIENCE, || post(token).is_ok().then_some(()));
    }

    let list = printed(&local, &["tokens"]);
    let rows: Vec<Vec<_>> = list.lines().skip(2).map(|line| line.split_whitespace().collect()).collect();
    let described: Vec<_> = rows.iter().map(|row| row[1..4].join(" ")).collect();
    assert_eq!(described, ["bot deploy deploy", "bot deploy staging", "hook alerts #geral"]);
    printed(&local, &["revoke", rows[0][0]]);
    printed(&local, &["revoke", &hook]);
    for token in [&first, &hook] {
        until("the token is refused", PATIENCE, || (!post(token).is_ok()).then_some(()));
    }
    assert!(post(&second).is_ok());
    printed(&local, &["revoke", &second]);
    assert!(printed(&local, &["tokens"]).contains("(no token)"));
    assert!(printed(&local, &["hook", "cofre", "vault"]).starts_with("hook_"));

    for (arguments, cause) in [
        (&["bot", "ANA"][..], "the name ANA is taken by a person"),
        (&["bot", "a:b"], "colon"),
        (&["bot", "other", " "], "a label is"),
        (&["token", "other"], "there is no bot other"),
        (&["token", "ana"], "ana is not a bot"),
        (&["hook", "nada", "alerts"], "there is no channel nada"),
        (&["hook", "geral", "deploy"], "the name deploy is taken by a bot"),
        (&["revoke", &first], "no such token"),
        (&["revoke", "deploy"], "neither a token nor an id"),
    ] {
        let output = tool(&local, arguments);
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success() && output.stdout.is_empty(), "{arguments:?}: {output:?}");
        assert!(errors.contains(cause) && !errors.contains(&first), "{arguments:?}: {errors}");
    }
    local.stop();
}
