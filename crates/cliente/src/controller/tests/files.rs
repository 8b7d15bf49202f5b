use std::sync::atomic::Ordering;
use std::sync::mpsc::{Receiver, channel};

use papo_client::operation::{CancelUpload, Extensions};
use papo_protocol::FileInfo;
use serde_json::Value;

use super::*;
use crate::output::OutputFormat;
use crate::transfer::{Progress, Report};

const LINK: &str = "https://papo.example/api/v1/files/00000000000000ab";

fn file(name: &str) -> FileInfo {
    let id = "00000000000000ab".parse().expect("it is an id");
    FileInfo { id, name: name.to_owned(), size: 2048, url: Some(LINK.to_owned()), ..FileInfo::default() }
}

fn with_file(text: &str, name: &str, reply_to: Option<u64>) -> SendToChannel {
    let files = vec![file(name).into()];
    let extensions = Extensions { files, reply_to, ..Extensions::default() };
    SendToChannel { channel: "geral".into(), message: text.into(), extensions }
}

/// `ana` is in `geral`. Her transfers wait for the reports of the test.
fn with_jobs(interactive: bool) -> (Harness, Receiver<Job>) {
    let (mut harness, (sender, jobs)) = (Harness::in_geral(interactive), channel());
    harness.controller.options.jobs = Some(sender);
    harness.tell(Event::Progress(Saved { token: "token".to_owned(), ..Saved::default() }));
    (harness, jobs)
}

fn uploaded() -> Report {
    Report::Ended(Ok(vec![file("a.png")]))
}

#[test]
fn a_message_shows_its_files_as_harmless_text() {
    let mut harness = Harness::in_geral(true);
    harness.deliver(20, "bia", with_file("", "a\n\x1b[2J.png", None));
    harness.deliver(21, "bia", with_file("veja", "b.png", None));
    let lines = [
        "^a #geral bia: (1 arquivo: /baixar ^a)".to_owned(),
        format!("      📎 a␊␛[2J.png (2 KiB) {LINK}"),
        "^b #geral bia: veja (1 arquivo: /baixar ^b)".to_owned(),
        format!("      📎 b.png (2 KiB) {LINK}"),
    ];
    assert_eq!(harness.lines(), lines);
}

#[test]
fn programs_that_read_only_the_text_see_name_and_link() {
    let mut harness = Harness::in_geral(false);
    harness.deliver(20, "bia", with_file("veja", "a.png", None));
    let message: Value = serde_json::from_str(&harness.print(&OutputFormat::Json)[0]).expect("it is JSON");
    let text = message["text"].as_str().expect("a text");
    assert!(text.starts_with("veja\n") && text.contains("a.png") && text.contains(LINK), "{text}");
    assert_eq!([&message["caption"], &message["files"][0]["name"]], ["veja", "a.png"]);
}

#[test]
fn a_person_goes_on_during_an_upload_and_its_message_goes_where_it_was_meant() {
    let (mut harness, jobs) = with_jobs(true);
    harness.say(20, "bia", "geral", "a foto?");
    harness.lines();
    harness.enter("/enviar ^a a.png aqui");
    let number = jobs.try_recv().expect("it has started").number;
    assert!(!harness.controller.is_busy() && !harness.controller.is_waiting());
    for bytes in [0, 512] {
        let progress = Progress { is_upload: true, name: "a.png".to_owned(), bytes, size: 2048 };
        harness.controller.reported(number, Report::Progress(progress));
    }
    assert_eq!(harness.lines(), ["* enviando a.png (2 KiB); para interromper: /cancelar 1"]);
    assert_eq!(harness.controller.status().as_deref(), Some("↑ a.png 25%"));

    harness.enter("/entrar obras");
    harness.succeed();
    harness.controller.prompt();
    harness.controller.reported(number, uploaded());
    assert_eq!(harness.last().1, with_file("aqui", "a.png", Some(20)).into());
    assert_eq!((harness.controller.status(), harness.controller.is_busy()), (None, false));
}

#[test]
fn a_script_waits_for_its_upload_and_a_refused_message_frees_it() {
    let (mut harness, _jobs) = with_jobs(false);
    harness.enter("/enviar a.png");
    assert!(harness.controller.is_waiting());
    harness.controller.reported(1, uploaded());
    assert!(harness.controller.is_waiting());
    harness.refuse(Refusal::Denied);
    assert_eq!(harness.last().1, CancelUpload { file: file("").id }.into());
    assert!(harness.controller.has_failed() && !harness.controller.is_waiting());
}

#[test]
fn an_upload_that_is_cancelled_at_its_last_moment_is_not_sent() {
    let (mut harness, jobs) = with_jobs(true);
    ["/enviar a.png", "/enviar b.png", "/cancelar 1"].into_iter().for_each(|line| harness.enter(line));
    let jobs: Vec<_> = jobs.try_iter().collect();
    let cancelled = || jobs.iter().map(|job| job.cancelled.load(Ordering::Relaxed)).collect::<Vec<_>>();
    assert_eq!(cancelled(), [true, false]);
    harness.controller.reported(1, uploaded());
    assert_eq!(harness.last().1, CancelUpload { file: file("").id }.into());
    harness.controller.log_out();
    assert_eq!(cancelled(), [true, true], "the next user must not send it");
}

#[test]
fn a_text_that_is_too_long_costs_no_upload() {
    let (mut harness, jobs) = with_jobs(false);
    harness.enter(&format!("/enviar a.png {}", "a".repeat(100_000)));
    assert!(harness.controller.has_failed() && jobs.try_recv().is_err());
}
