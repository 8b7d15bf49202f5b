use std::time::Duration;

use clap::Parser;
use papo_push::PushSettings;

#[derive(Parser)]
struct Program {
    #[command(flatten)]
    push: PushSettings,
}

fn parse(flags: &str) -> Option<PushSettings> {
    Some(Program::try_parse_from(["program"].into_iter().chain(flags.split_whitespace())).ok()?.push)
}

#[test]
fn settings_are_passed_on_as_they_were_given() {
    let defaults = parse("").expect("no flag is needed");
    assert!(defaults.guard().is_some() && defaults.delay() == Duration::from_secs(10));
    assert!(defaults.flags().iter().all(|(_, value)| value.is_empty()));

    let flags = "--push=off --push-delay=0ms --push-contact=mailto:ops@example.com --push-allow=a:1,[::1]:2";
    let given = parse(flags).expect("valid flags");
    assert!(given.guard().is_none());
    assert_eq!(given.flags().map(|(flag, value)| format!("--{flag}={value}")).join(" "), flags);
}

#[test]
fn a_setting_that_cannot_work_is_refused() {
    for flag in [
        "--push=maybe",
        "--push-delay=2h",
        "--push-contact=ops@example.com",
        "--push-contact=mailto:root@localhost",
        "--push-contact=http://example.com",
        "--push-allow=push.lan",
        "--push-allow=http://push.lan:80",
    ] {
        assert!(parse(flag).is_none(), "{flag}");
    }
}
