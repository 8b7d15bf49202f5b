//! Shows that each checker can fail. Every test corrupts a run that keeps all promises in one way. The audit must name the broken
//! promise, and say in a sentence what it happened to.

use papo_protocol::Operation;
use papo_protocol::operation::SendToChannel;
use papo_verify::Verdict;
use papo_verify::audit::{Act, Event, Fate, HistoryDump, Promise, Record, Report, StateDigest, Topic};

use crate::honest::{Run, create, from_to, geral, login, private, publish};

/// Returns a run with the messages `r6` to `r9`, some of them private, all acknowledged and shown.
fn talk() -> Run {
    let mut run = Run::begin();
    run.say("ana");
    run.say("bia");
    run.whisper("ana", "caio");
    run.say("ana");
    run.read_page("ana", 50);
    run.catch_up();
    run
}

#[track_caller]
fn assert_broken(report: &Report, promise: Promise, fragments: &[&str]) {
    let sentences: Vec<&str> = report.of(promise).map(|violation| violation.sentence.as_str()).collect();
    let told = sentences.iter().any(|sentence| fragments.iter().all(|part| sentence.contains(part)));
    assert!(told, "no sentence of {promise} has all of {fragments:?}:\n{report}");
    assert_eq!(report.verdict, Verdict::Fail);
}

#[track_caller]
fn assert_only_broken(report: &Report, promise: Promise, fragments: &[&str]) {
    assert_broken(report, promise, fragments);
    assert_eq!(report.of(promise).count(), report.violations.len(), "{report}");
}

fn record<'a>(run: &'a mut Run, servidor: usize, id: &str) -> &'a mut Record {
    let records = &mut run.histories[servidor].records;
    records.iter_mut().find(|record| record.request_id.as_deref() == Some(id)).expect("the record is there")
}

fn remove_everywhere(run: &mut Run, id: &str) {
    for history in &mut run.histories {
        history.records.retain(|record| record.request_id.as_deref() != Some(id));
    }
}

fn is_login(act: &Act) -> bool {
    matches!(act.operation, Operation::Login(_))
}

#[test]
fn a_run_that_keeps_every_promise_passes() {
    let report = talk().audit();
    assert_eq!(report.verdict, Verdict::Pass, "{report}");
    assert_eq!(report.counts.get(&Fate::Kept), Some(&4));
}

// P1

#[test]
fn an_acknowledged_message_missing_everywhere_is_lost() {
    let mut run = talk();
    remove_everywhere(&mut run, "r6");
    let report = run.audit();
    assert_broken(&report, Promise::Durable, &["r6", "acknowledged at index", "missing", "servidor-2"]);
    assert_eq!(report.fates["r6"], Fate::Lost);
}

#[test]
fn an_acknowledged_message_missing_on_one_servidor_is_lost() {
    let mut run = talk();
    run.histories[1].records.retain(|record| record.request_id.as_deref() != Some("r6"));
    assert_broken(&run.audit(), Promise::Durable, &["r6", "missing from the history of servidor-2"]);
}

#[test]
fn a_missing_acknowledged_name_is_found() {
    let mut run = talk();
    for history in &mut run.histories {
        history.records.retain(|record| record.act != create("ana", "geral"));
    }
    assert_broken(&run.audit(), Promise::Durable, &["channel geral", "missing"]);
}

#[test]
fn a_message_with_a_changed_text_is_altered() {
    let mut run = talk();
    for servidor in 0..3 {
        record(&mut run, servidor, "r6").act = publish("ana", "forged");
    }
    let report = run.audit();
    assert_broken(&report, Promise::Durable, &["r6", "forged"]);
    assert_eq!(report.fates["r6"], Fate::Altered);
}

#[test]
fn an_erased_message_is_not_lost() {
    let mut run = talk();
    let erased = |message: Option<&str>| -> Act {
        let operation = serde_json::json!({"publish": {"channel": "geral", "message": message}});
        Act::new("ana", serde_json::from_value::<Operation>(operation).expect("an operation"))
    };
    assert_eq!(erased(Some("message 6")), publish("ana", "message 6"));
    for servidor in 0..3 {
        // One record has its id, and one has none, as with old clients.
        record(&mut run, servidor, "r6").act = erased(None);
        let without_id = record(&mut run, servidor, "r9");
        (without_id.act, without_id.request_id) = (erased(None), None);
    }
    let report = run.audit();
    assert_eq!(report.verdict, Verdict::Pass, "{report}");
    assert_eq!(report.counts.get(&Fate::Kept), Some(&4));

    record(&mut run, 1, "r6").act.author = "bia".to_owned();
    assert_broken(&run.audit(), Promise::Durable, &["r6", "publish geral (erased) by bia"]);
}

#[test]
fn a_channel_can_be_spelled_differently_than_it_is_shown() {
    let mut run = talk();
    let id = run.fresh_id();
    run.attempt("bia", &id, &Act::new("bia", SendToChannel::new("GERAL".into(), "oi".into())));
    let index = run.order(&id, &publish("bia", "oi"));
    run.note("bia", Event::Acknowledged { request_id: id, index });
    let report = run.audit();
    assert_eq!(report.verdict, Verdict::Pass, "{report}");
}

#[test]
fn a_shown_message_that_is_missing_is_lost_even_if_never_acknowledged() {
    let mut run = talk();
    let index = run.last() - 1;
    run.show("bia", geral(), index, "from-elsewhere");
    remove_everywhere(&mut run, "r8");
    assert_broken(&run.audit(), Promise::Durable, &["bia was shown message from-elsewhere"]);
}

// P2

#[test]
fn a_request_that_took_effect_twice_is_duplicated() {
    let mut run = talk();
    run.order("r6", &publish("ana", "message 6"));
    let report = run.audit();
    assert_broken(&report, Promise::Once, &["r6 took effect twice", "servidor-1"]);
    assert_eq!(report.fates["r6"], Fate::Duplicated);
}

#[test]
fn other_programs_may_use_one_id_once_for_each_author() {
    let mut run = talk();
    for author in ["deploy", "alerts"] {
        run.order("1", &private(author, "dora", "done"));
    }
    assert_eq!(run.audit().of(Promise::Once).count(), 0);
    run.order("1", &private("deploy", "dora", "done"));
    assert_broken(&run.audit(), Promise::Once, &["request 1 took effect twice"]);
}

#[test]
fn a_retry_without_its_id_is_still_a_duplicate() {
    let mut run = talk();
    run.order("an id the broker made up", &publish("ana", "message 6"));
    assert_broken(&run.audit(), Promise::Once, &["r6 took effect twice"]);
}

#[test]
fn the_same_text_under_two_ids_is_two_messages() {
    let mut run = talk();
    run.write("ana", &publish("ana", "again"));
    run.write("ana", &publish("ana", "again"));
    let report = run.audit();
    assert_eq!(report.verdict, Verdict::Pass, "{report}");
}

#[test]
fn two_different_answers_to_one_id_are_found() {
    let mut run = talk();
    run.note("ana", Event::Refused { request_id: "r6".into(), reason: "Canal não existe.".into() });
    assert_only_broken(&run.audit(), Promise::Once, &["r6", "both acknowledged", "Canal não existe."]);
}

#[test]
fn a_rejected_request_can_be_retried_successfully() {
    let mut run = talk();
    let act = publish("bia", "at last");
    run.attempt("bia", "late", &act);
    run.note("bia", Event::TurnedAway { request_id: "late".into(), reason: "sem maioria".into() });
    run.attempt("bia", "late", &act);
    let index = run.order("late", &act);
    run.note("bia", Event::Acknowledged { request_id: "late".into(), index });
    let report = run.audit();
    assert_eq!(report.verdict, Verdict::Pass, "{report}");
}

// P3

#[test]
fn servidores_with_different_entries_at_one_index_have_diverged() {
    let mut run = talk();
    record(&mut run, 2, "r7").clock += 1;
    let index = record(&mut run, 2, "r7").index;
    let fragments = [&format!("at index {index} servidor-1 has"), "servidor-3 has", "clock"];
    assert_only_broken(&run.audit(), Promise::Convergence, &fragments.map(|part: &str| part));
}

#[test]
fn unknown_keys_are_compared_as_well() {
    let mut run = talk();
    record(&mut run, 0, "r7").rest.insert("previous".into(), 3.into());
    assert_only_broken(&run.audit(), Promise::Convergence, &["previous", "servidor-2"]);
}

#[test]
fn a_servidor_that_is_behind_leaves_a_doubt_but_has_not_diverged() {
    let mut run = talk();
    let last = run.histories[1].records.pop().expect("there are records");
    run.histories[1].upto = last.index - 1;
    let report = run.audit();
    assert_eq!(report.verdict, Verdict::Unknown, "{report}");
    assert!(report.doubts[0].contains("servidor-2"), "{report}");
}

#[test]
fn states_that_differ_at_one_index_have_diverged_even_if_the_histories_agree() {
    let mut run = talk();
    let told = |servidor: &str, applied, digest: &str| StateDigest {
        servidor: servidor.into(),
        applied,
        digest: digest.into(),
    };
    run.digests =
        vec![told("servidor-1", 9, "aa"), told("servidor-2", 9, "aa"), told("servidor-3", 10, "bb")];
    assert_eq!(run.audit().verdict, Verdict::Pass);
    run.digests.push(told("servidor-2", 10, "aa"));
    let fragments = ["at index 10", "servidor-3 has the digest bb", "servidor-2 has aa"];
    assert_only_broken(&run.audit(), Promise::Convergence, &fragments);
}

// P4

#[test]
fn a_lamport_clock_that_does_not_grow_is_found() {
    let mut run = talk();
    for servidor in 0..3 {
        let before = record(&mut run, servidor, "r6").clock;
        record(&mut run, servidor, "r7").clock = before;
    }
    let report = run.audit();
    assert_only_broken(&report, Promise::Order, &["the clock does not grow", "message 6", "message 7"]);
    assert_eq!(report.fates["r7"], Fate::OutOfOrder);
}

#[test]
fn time_that_runs_backwards_is_found() {
    let mut run = talk();
    for servidor in 0..3 {
        record(&mut run, servidor, "r7").timestamp = "2025-11-03T20:59:59Z".into();
    }
    assert_only_broken(&run.audit(), Promise::Order, &["time runs backwards", "message 7"]);
}

#[test]
fn a_time_that_cannot_be_read_is_found() {
    let mut run = talk();
    for servidor in 0..3 {
        record(&mut run, servidor, "r7").timestamp = "yesterday".into();
    }
    assert_only_broken(&run.audit(), Promise::Order, &["no readable time", "yesterday"]);
}

#[test]
fn records_out_of_index_order_are_found() {
    let mut run = talk();
    for history in &mut run.histories {
        let last = history.records.len() - 1;
        history.records.swap(last, last - 1);
    }
    assert_broken(&run.audit(), Promise::Order, &["comes after"]);
}

#[test]
fn a_message_before_one_that_its_author_already_knew_is_out_of_order() {
    let mut run = talk();
    // The observer knew the whole log when bia sent this, but it is ordered before the last message.
    run.attempt("bia", "late", &publish("bia", "too early"));
    for servidor in 0..3 {
        let early = record(&mut run, servidor, "r9");
        early.request_id = Some("late".into());
        early.act = publish("bia", "too early");
    }
    let report = run.audit();
    assert_broken(&report, Promise::Order, &["request late was first sent when its observer already knew"]);
    assert_eq!(report.fates["late"], Fate::OutOfOrder);
}

#[test]
fn a_reply_before_its_original_is_out_of_order() {
    let mut run = talk();
    let question = publish("ana", "who is there?");
    let answer = publish("bia", "I am");
    run.attempt("ana", "question", &question);
    run.note(
        "bia",
        Event::Attempted {
            request_id: "answer".into(),
            act: answer.clone(),
            replies_to: Some("question".into()),
        },
    );
    run.order("answer", &answer);
    run.order("question", &question);
    let report = run.audit();
    assert_only_broken(&report, Promise::Order, &["I am", "replies to request question", "comes after it"]);
}

#[test]
fn a_reply_to_a_missing_message_is_found() {
    let mut run = talk();
    run.attempt("ana", "question", &publish("ana", "who is there?"));
    let answer = publish("bia", "I am");
    run.note(
        "bia",
        Event::Attempted {
            request_id: "answer".into(),
            act: answer.clone(),
            replies_to: Some("question".into()),
        },
    );
    run.order("answer", &answer);
    assert_only_broken(&run.audit(), Promise::Order, &["replies to request question", "is missing"]);
}

#[test]
fn a_page_with_a_gap_is_found() {
    let mut run = talk();
    let middle = record(&mut run, 0, "r7").index;
    run.rewrite(|mut entry| {
        if let Event::Page { messages, .. } = &mut entry.event {
            messages.retain(|index| *index != middle);
        }
        Some(entry)
    });
    assert_only_broken(&run.audit(), Promise::Order, &["ana read a page", "lacked", "message 7"]);
}

#[test]
fn a_newest_page_without_the_newest_message_is_found() {
    let mut run = talk();
    run.say("caio");
    run.read_page("bia", 50);
    let newest = run.last();
    run.rewrite(|mut entry| {
        if let Event::Page { messages, .. } = &mut entry.event {
            messages.retain(|index| *index != newest);
        }
        Some(entry)
    });
    assert_only_broken(&run.audit(), Promise::Order, &["bia read a page", "lacked"]);
}

#[test]
fn a_page_with_a_message_missing_from_the_history_is_found() {
    let mut run = talk();
    remove_everywhere(&mut run, "r7");
    assert_broken(&run.audit(), Promise::Order, &["ana read a page", "does not have"]);
}

#[test]
fn a_page_in_another_order_is_found() {
    let mut run = talk();
    run.rewrite(|mut entry| {
        if let Event::Page { messages, .. } = &mut entry.event {
            messages.reverse();
        }
        Some(entry)
    });
    assert_only_broken(&run.audit(), Promise::Order, &["ana read a page", "before index"]);
}

// P5

#[test]
fn a_read_older_than_an_earlier_one_is_found() {
    let mut run = talk();
    let (asked, index) = (run.now() + 1, run.last() - 1);
    run.note("caio", Event::Read { asked, seen: 0, index });
    run.note("bia", Event::Read { asked, seen: 0, index });
    // caio was last shown a message before that index, so only bia reads backwards.
    assert_only_broken(&run.audit(), Promise::Session, &["bia read backwards"]);
}

#[test]
fn a_read_older_than_requested_is_found() {
    let mut run = talk();
    let asked = run.now();
    run.note("stranger", Event::Read { asked, seen: 7, index: 6 });
    assert_only_broken(&run.audit(), Promise::Session, &["stranger", "seen 7", "only 6"]);
}

#[test]
fn an_answer_that_overtakes_another_is_not_backwards() {
    let mut run = talk();
    let asked = 1;
    run.note("ana", Event::Read { asked, seen: 0, index: 1 });
    let report = run.audit();
    assert_eq!(report.verdict, Verdict::Pass, "{report}");
}

#[test]
fn a_page_without_the_readers_own_message_is_found() {
    let mut run = talk();
    let own = record(&mut run, 0, "r9").index;
    run.rewrite(|mut entry| {
        if let Event::Page { messages, .. } = &mut entry.event {
            messages.retain(|index| *index != own);
        }
        Some(entry)
    });
    assert_broken(&run.audit(), Promise::Session, &["ana does not find its own", "r9"]);
}

// P6

#[test]
fn two_owners_of_one_name_are_found_even_in_different_case() {
    let mut run = talk();
    run.attempt("other", "mine", &login("ANA"));
    run.note("other", Event::Acknowledged { request_id: "mine".into(), index: run.last() });
    let report = run.audit();
    assert_broken(&report, Promise::Names, &["user name \"ana\"", "request mine of other"]);
}

#[test]
fn a_history_with_one_channel_twice_is_found() {
    let mut run = talk();
    run.order("theirs", &create("ana", "Geral"));
    assert_only_broken(&run.audit(), Promise::Names, &["one name twice", "channel geral", "channel Geral"]);
}

#[test]
fn two_hooks_of_a_team_may_share_a_name() {
    let mut run = talk();
    let keys = serde_json::json!({"channel": "geral", "name": "alerts"});
    let hook = Operation::read("hook", keys).expect("its keys").expect("an operation");
    for id in ["first", "second"] {
        run.order(id, &Act::new("ana", hook.clone()));
    }
    assert_eq!(run.audit().of(Promise::Names).count(), 0);
}

#[test]
fn two_erased_names_are_not_one_name() {
    let mut run = talk();
    for id in ["first", "second"] {
        run.order(id, &login(papo_protocol::log::Name::DELETED_USER));
    }
    let report = run.audit().to_string();
    assert!(!report.contains("one name twice"), "{report}");
}

// P8

#[test]
fn a_message_never_shown_to_a_follower_is_found() {
    let mut run = talk();
    let index = record(&mut run, 0, "r7").index;
    run.rewrite(|entry| {
        let unseen =
            matches!(&entry.event, Event::Shown { index: i, .. } if *i == index && entry.client == "caio");
        (!unseen).then_some(entry)
    });
    assert_only_broken(
        &run.audit(),
        Promise::Delivery,
        &["caio, following channel geral", "never shown", "message 7"],
    );
}

#[test]
fn a_private_message_that_was_never_delivered_is_found() {
    let mut run = talk();
    run.rewrite(|entry| {
        let unseen =
            matches!(&entry.event, Event::Shown { topic: Topic::Private(_, to), .. } if to == "caio");
        (!unseen).then_some(entry)
    });
    assert_only_broken(
        &run.audit(),
        Promise::Delivery,
        &["caio, following what", "says to caio in private", "secret"],
    );
}

#[test]
fn a_private_conversation_can_be_read_separately() {
    let mut run = talk();
    run.whisper("ana", "bia");
    let (unseen, _) = run.write("ana", &private("ana", "bia", "unseen"));
    run.catch_up();
    let topics = vec![geral(), Topic::Conversation("bia".into(), "ana".into())];
    let whole = run.histories[0].clone();
    let mut part = HistoryDump::of_topics("pages", topics, 0);
    part.upto = whole.upto;
    part.records = whole.records.into_iter().filter(|record| !is_login(&record.act)).collect();
    run.histories = vec![part];
    let report = run.audit();
    assert_only_broken(
        &report,
        Promise::Delivery,
        &["bia, following what ana says to bia", "never shown", "unseen"],
    );
    assert_eq!(report.fates[&unseen], Fate::Kept, "the message itself is kept");
}

#[test]
fn messages_after_leaving_need_not_be_delivered() {
    let mut run = talk();
    run.note("caio", Event::Unfollows { topic: geral(), upto: run.last() });
    let (id, index) = run.write("ana", &publish("ana", "without caio"));
    run.show("ana", geral(), index, &id);
    run.show("bia", geral(), index, &id);
    run.catch_up();
    let report = run.audit();
    assert_eq!(report.verdict, Verdict::Pass, "{report}");
}

#[test]
fn very_recent_messages_need_not_be_delivered_yet() {
    let mut run = talk();
    run.write("ana", &publish("ana", "just now"));
    let report = run.audit();
    assert_eq!(report.verdict, Verdict::Pass, "{report}");
}

#[test]
fn a_message_shown_twice_is_found() {
    let mut run = talk();
    let index = record(&mut run, 0, "r6").index;
    run.show("bia", geral(), index, "r6");
    let report = run.audit();
    assert_only_broken(&report, Promise::Delivery, &["bia", "twice"]);
    assert_eq!(report.fates["r6"], Fate::Duplicated);
}

#[test]
fn messages_shown_out_of_order_are_found() {
    let mut run = talk();
    let (first, first_index) = run.write("ana", &publish("ana", "first"));
    let (second, second_index) = run.write("ana", &publish("ana", "second"));
    run.show("bia", geral(), second_index, &second);
    run.show("bia", geral(), first_index, &first);
    let report = run.audit();
    assert_only_broken(&report, Promise::Delivery, &["bia", "after index"]);
    assert_eq!(report.fates[&first], Fate::OutOfOrder);
}

#[test]
fn a_private_message_shown_to_a_stranger_is_found() {
    let mut run = talk();
    let index = record(&mut run, 0, "r8").index;
    run.show("bia", geral(), run.last() + 1, "future");
    run.show("bia", from_to("ana", "bia"), index, "r8");
    assert_only_broken(&run.audit(), Promise::Delivery, &["bia", "does not belong there", "secret"]);
}

// P10

#[test]
fn a_stored_message_that_was_refused_is_found() {
    let mut run = talk();
    let act = publish("bia", "not allowed");
    run.attempt("bia", "refused", &act);
    run.note("bia", Event::Refused { request_id: "refused".into(), reason: "Canal não existe.".into() });
    run.order("refused", &act);
    let report = run.audit();
    assert_only_broken(&report, Promise::Refusal, &["request refused was refused", "not allowed"]);
    assert_eq!(report.fates["refused"], Fate::RefusedPresent);
}

#[test]
fn a_stored_message_that_was_rejected_before_the_log_is_found() {
    let mut run = talk();
    let act = publish("bia", "no majority");
    run.attempt("bia", "turned", &act);
    run.note("bia", Event::TurnedAway { request_id: "turned".into(), reason: "sem maioria".into() });
    run.order("turned", &act);
    assert_only_broken(&run.audit(), Promise::Refusal, &["turned away", "no majority"]);
}

#[test]
fn one_attempt_with_an_unknown_result_excuses_the_others() {
    let mut run = talk();
    let act = publish("bia", "perhaps");
    run.attempt("bia", "perhaps", &act);
    run.note("bia", Event::Unknown { request_id: "perhaps".into(), reason: "no answer".into() });
    run.attempt("bia", "perhaps", &act);
    run.note("bia", Event::TurnedAway { request_id: "perhaps".into(), reason: "sem maioria".into() });
    run.order("perhaps", &act);
    let report = run.audit();
    assert_eq!(report.verdict, Verdict::Pass, "{report}");
    assert_eq!(report.fates["perhaps"], Fate::UnacknowledgedPresent);
}

#[test]
fn refusing_a_taken_name_breaks_no_promise() {
    let mut run = talk();
    run.attempt("other", "mine", &login("ana"));
    run.note("other", Event::Refused { request_id: "mine".into(), reason: "Usuário já existe".into() });
    for history in &mut run.histories {
        for record in &mut history.records {
            if is_login(&record.act) {
                record.request_id = None;
            }
        }
    }
    let report = run.audit();
    assert_eq!(report.verdict, Verdict::Pass, "{report}");
}

// Evidence that does not suffice

#[test]
fn a_run_without_acknowledgements_proves_nothing() {
    let mut run = talk();
    run.rewrite(|entry| (!matches!(entry.event, Event::Acknowledged { .. })).then_some(entry));
    let report = run.audit();
    assert_eq!(report.verdict, Verdict::Unknown, "{report}");
    assert!(report.doubts[0].contains("nothing was acknowledged"), "{report}");
}

#[test]
fn a_run_without_histories_proves_nothing() {
    let mut run = talk();
    run.histories.clear();
    let report = run.audit();
    assert_eq!(report.verdict, Verdict::Unknown, "{report}");
    assert_eq!(report.fates["r6"], Fate::Unchecked);
}
