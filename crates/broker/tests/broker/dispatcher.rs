//! Tests of the dispatcher, one situation at a time.

use std::time::Duration;

use papo_broker::dispatcher::{Dropped, Policy, Refusal, Retry, Unsent};
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::operation::{Login, UploadChunk};
use papo_protocol::query::{Download, Query};
use papo_protocol::wire::Service;
use papo_protocol::wire::envelope::{Ordered, State};
use papo_protocol::wire::reply::{Failure, Reason, Reply};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{CHUNK_BYTES, FileId, Operation};
use papo_service::RateLimit;

use crate::harness::{Harness, Sent, publish, users};

fn servidores(sent: &[Sent]) -> Vec<&str> {
    sent.iter().map(|sent| sent.to.as_str()).collect()
}

#[test]
fn requests_are_sent_round_robin_and_answers_reach_their_clients() {
    let mut harness = Harness::with(&["um", "dois", "tres"]);
    for client in ["ana", "bia", "caio", "davi"] {
        harness.ask(client, &publish(client));
    }
    let sent = harness.sent();
    assert_eq!(servidores(&sent), ["um", "dois", "tres", "um"]);
    for request in sent.iter().rev() {
        harness.answer(request, 5, &request.payload);
    }
    let got = harness.got();
    let clients: Vec<_> = got.iter().map(|got| got.client.as_str()).collect();
    assert_eq!(clients, ["davi", "caio", "bia", "ana"]);
    for answer in got {
        assert_eq!(answer.payload, publish(&answer.client));
    }
}

#[test]
fn writes_go_to_the_coordinator_and_reads_to_all_in_turn() {
    let mut harness = Harness::with(&["um", "dois", "tres"]);
    harness.elect("dois");
    for client in ["ana", "bia", "caio"] {
        harness.ask(client, &publish("oi"));
    }
    assert_eq!(servidores(&harness.sent()), ["dois"; 3]);
    for client in ["ana", "bia", "caio"] {
        harness.ask(client, &users());
    }
    let mut reads = harness.sent().into_iter().map(|sent| sent.to).collect::<Vec<_>>();
    reads.sort();
    assert_eq!(reads, ["dois", "tres", "um"]);
    harness.mute("dois");
    harness.pass(400);
    harness.sent();
    harness.ask("davi", &publish("oi"));
    assert_ne!(harness.only_sent().to, "dois", "any other will do");
}

#[test]
fn queries_about_markers_presence_and_files_go_to_the_coordinator() {
    for service in Query::WIRE_NAMES {
        let mut harness = Harness::with(&["um", "dois", "tres"]);
        harness.elect("dois");
        let query = papo_fuzz::samples::query(service, Some("geral"), "bia", 7);
        for client in ["ana", "bia", "caio"] {
            harness.ask(client, &Request::new(Body::Read(query.clone())).encode());
        }
        let is_live = [
            "unread",
            "activity",
            "full_activity",
            "read",
            "typing",
            "presence",
            "full_presence",
            "save_markers",
            "accounts",
            "directory_match",
            "show_ephemeral",
            "views",
            "interaction_state",
            "show_status",
            "show_prompts",
            "bot_socket",
            "message_sources",
            "sync_stream",
            "bot_status",
            "mail_status",
            "devices",
            "calls",
            "join_call",
            "leave_call",
            "file",
            "storage",
            "cluster",
            "user_groups",
            "group_members",
            "inspect_team",
        ]
        .contains(service);
        assert_eq!(servidores(&harness.sent()) == ["dois"; 3], is_live, "{service}");
    }
}

#[test]
fn writes_of_one_connection_stay_in_order_when_the_coordinator_changes() {
    let mut harness = Harness::with(&["um", "dois", "tres"]);
    harness.elect("um");
    harness.ask("ana", &publish("1"));
    harness.elect("dois");
    harness.ask("ana", &publish("2"));
    harness.ask("bia", &publish("oi"));
    let sent = harness.sent();
    assert_eq!(servidores(&sent), ["um", "um", "dois"]);
    harness.answer(&sent[0], 1, b"ok");
    harness.answer(&sent[1], 2, b"ok");
    harness.ask("ana", &publish("3"));
    assert_eq!(harness.only_sent().to, "dois", "nothing of hers is elsewhere any more");
}

#[test]
fn every_heartbeat_is_answered() {
    let mut harness = Harness::new(Policy::default());
    harness.heartbeat("um", State::Serving, 9);
    harness.heartbeat("dois", State::Unavailable, 4);
    assert_eq!(harness.welcomes(), [("um".to_owned(), 9), ("dois".to_owned(), 4)]);
}

#[test]
fn a_request_whose_servidor_falls_silent_goes_to_another_with_the_same_id_and_payload() {
    let mut harness = Harness::with(&["um", "dois"]);
    harness.ask("ana", &publish("oi"));
    let first = harness.only_sent();
    harness.mute("um");
    harness.pass(399);
    assert_eq!(harness.sent(), []);
    harness.pass(1);
    let second = harness.only_sent();
    assert_eq!((second.to.as_str(), second.at), ("dois", 400));
    assert_eq!(second.payload, first.payload);
    let id = |sent: &Sent| (sent.dispatch.incarnation, sent.dispatch.counter);
    assert_eq!(id(&second), id(&first));
    assert_ne!(second.ticket(), first.ticket());
    assert_eq!((first.dispatch.deadline_ms, second.dispatch.deadline_ms), (5000, 4600));
    harness.answer(&second, 1, b"ok");
    assert_eq!(harness.only_got().payload, b"ok");
    assert_eq!(harness.dispatcher.counters().retried(Retry::Silent), 1);
}

#[test]
fn nothing_is_sent_to_a_servidor_that_is_silent() {
    let mut harness = Harness::with(&["um", "dois"]);
    harness.mute("um");
    harness.pass(400);
    for _ in 0..4 {
        harness.ask("ana", &publish("oi"));
    }
    assert_eq!(servidores(&harness.sent()), ["dois"; 4]);
    harness.play("um", State::Serving);
    harness.ask("bia", &publish("oi"));
    assert_eq!(servidores(&harness.sent()), ["um"], "it is back, and has less to do");
}

#[test]
fn a_servidor_that_returns_may_still_answer_a_request_that_was_moved() {
    let mut harness = Harness::with(&["um", "dois"]);
    harness.ask("ana", &publish("oi"));
    let first = harness.only_sent();
    harness.mute("um");
    harness.pass(400);
    let second = harness.only_sent();
    harness.answer(&first, 1, b"from the first");
    assert_eq!(harness.only_got().payload, b"from the first");
    harness.answer(&second, 1, b"from the second");
    assert_eq!(harness.got(), []);
    assert_eq!(harness.dispatcher.counters().dropped(Dropped::Late), 1);
}

#[test]
fn a_servidor_that_withdraws_loses_its_requests_at_once() {
    let mut harness = Harness::with(&["um", "dois"]);
    harness.ask("ana", &publish("oi"));
    harness.sent();
    harness.play("um", State::Unavailable);
    let moved = harness.only_sent();
    assert_eq!((moved.to.as_str(), moved.at), ("dois", 0));
    assert_eq!(harness.dispatcher.counters().retried(Retry::Withdrawn), 1);
}

#[test]
fn a_servidor_that_restarts_on_the_same_link_loses_its_requests() {
    let mut harness = Harness::with(&["um"]);
    harness.ask("ana", &publish("oi"));
    let first = harness.only_sent();
    harness.heartbeat("um", State::Serving, 2);
    let second = harness.only_sent();
    assert_eq!(second.dispatch.counter, first.dispatch.counter);
}

#[test]
fn a_draining_servidor_gets_no_new_requests_but_may_answer_old_ones() {
    let mut harness = Harness::with(&["um", "dois"]);
    harness.ask("ana", &publish("oi"));
    let first = harness.only_sent();
    harness.play("um", State::Draining);
    harness.pass(800);
    assert_eq!(harness.sent(), []);
    for _ in 0..3 {
        harness.ask("bia", &publish("oi"));
    }
    assert_eq!(servidores(&harness.sent()), ["dois"; 3]);
    harness.answer(&first, 1, b"ok");
    assert_eq!(harness.only_got().client, "ana");
}

#[test]
fn a_refused_request_goes_to_another_servidor_at_once() {
    let mut harness = Harness::with(&["um", "dois"]);
    harness.ask("ana", &publish("oi"));
    let first = harness.only_sent();
    harness.elsewhere(&first, Ordered::No);
    let second = harness.only_sent();
    assert_eq!((second.to.as_str(), second.at), ("dois", 0));
}

#[test]
fn a_request_that_all_refuse_is_retried_with_growing_pauses() {
    let mut harness = Harness::with(&["um", "dois"]);
    harness.ask("ana", &publish("oi"));
    let mut times = Vec::new();
    for _ in 0..6 {
        for _ in 0..2 {
            let sent = harness.only_sent();
            times.push(sent.at);
            harness.elsewhere(&sent, Ordered::No);
        }
        assert_eq!(harness.sent(), []);
        let before = harness.now;
        while harness.now < before + 400 {
            harness.pass(50);
            if harness.dispatcher.gauges().in_flight > 0 {
                break;
            }
        }
    }
    assert_eq!(times, [0, 0, 50, 50, 150, 150, 350, 350, 750, 750, 1150, 1150]);
}

#[test]
fn a_slow_request_is_also_sent_to_another_servidor_and_the_first_answer_wins() {
    let mut harness = Harness::with(&["um", "dois"]);
    harness.ask("ana", &publish("oi"));
    let first = harness.only_sent();
    harness.pass(999);
    assert_eq!(harness.sent(), []);
    harness.pass(1);
    let second = harness.only_sent();
    assert_eq!((second.to.as_str(), second.dispatch.counter), ("dois", first.dispatch.counter));
    assert_eq!(harness.dispatcher.counters().retried(Retry::Slow), 1);
    harness.answer(&second, 1, b"second");
    harness.answer(&first, 1, b"first");
    assert_eq!(harness.only_got().payload, b"second");
    assert_eq!(harness.dispatcher.gauges().in_flight, 0);
}

#[test]
fn a_slow_login_is_not_hashed_at_another_servidor_too() {
    let mut harness = Harness::with(&["um", "dois"]);
    harness.ask("ana", &Request::new(Operation::from(Login::default()).into()).encode());
    harness.pass(4000);
    assert_eq!(harness.sent().len(), 1);
}

#[test]
fn a_slow_chunk_is_not_sent_to_another_servidor_too() {
    let mut harness = Harness::with(&["um", "dois"]);
    let chunk = UploadChunk::new(FileId(1), 0, vec![0; CHUNK_BYTES], false);
    harness.ask("ana", &Request::new(Body::Write(chunk.into())).encode());
    harness.pass(4000);
    assert_eq!(harness.sent().len(), 1);
}

#[test]
fn a_slow_request_waits_for_another_servidor_if_there_is_none() {
    let mut harness = Harness::with(&["um"]);
    harness.ask("ana", &publish("oi"));
    harness.pass(1500);
    assert_eq!(harness.sent().len(), 1);
    harness.play("dois", State::Serving);
    harness.pass(600);
    assert_eq!(harness.only_sent().to, "dois");
}

#[test]
fn a_servidor_that_does_not_answer_does_not_collect_all_requests() {
    let mut harness = Harness::with(&["um", "dois", "tres"]);
    for client in 0..600 {
        harness.ask(&client.to_string(), &publish("oi"));
        for sent in harness.sent().into_iter().filter(|sent| sent.to != "um") {
            harness.answer(&sent, 1, b"ok");
        }
    }
    let stuck = harness.dispatcher.gauges().in_flight;
    assert!(stuck < 20, "{stuck} requests wait for the one that does not answer");
}

#[test]
fn without_servidores_requests_wait_and_are_served_in_the_order_of_their_arrival() {
    let mut harness = Harness::new(Policy::default());
    for client in ["ana", "bia", "caio"] {
        harness.ask(client, &publish(client));
        harness.pass(10);
    }
    assert_eq!(harness.sent(), []);
    harness.pass(3000);
    harness.play("um", State::Serving);
    let payloads: Vec<_> = harness.sent().into_iter().map(|sent| sent.payload).collect();
    assert_eq!(payloads, [publish("ana"), publish("bia"), publish("caio")]);
    assert_eq!(harness.dispatcher.gauges().waiting, 0);
}

#[test]
fn without_servidores_clients_get_an_error_at_the_deadline() {
    let mut harness = Harness::new(Policy::default());
    harness.ask("ana", &publish("oi"));
    harness.ask("bia", &users());
    harness.pass(4999);
    assert_eq!(harness.got(), []);
    harness.pass(1);
    let got = harness.got();
    let [ana, bia] = &got[..] else { panic!("two answers: {got:?}") };
    assert_eq!(ana.failure().service, Service::parse("publish"));
    assert_eq!(ana.failure().reason, Reason::NotOrdered);
    assert_eq!(ana.failure().description, "Serviço indisponível, tente de novo.");
    assert_eq!(bia.failure().service, Some(Service::USERS));
    assert_eq!(bia.failure().reason, Reason::Unavailable);
    assert_eq!(harness.dispatcher.counters().refused(Refusal::Unavailable), 2);
    assert!(harness.dispatcher.is_idle());
}

#[test]
fn while_servidores_are_read_only_reads_work_and_writes_fail_with_the_reason() {
    let mut harness = Harness::with(&["um", "dois"]);
    harness.play("um", State::ReadOnly);
    harness.ask("ana", &users());
    assert_eq!(harness.only_sent().to, "dois", "there is a better one");
    harness.play("dois", State::Unavailable);
    harness.sent();
    harness.ask("bia", &publish("oi"));
    harness.ask("caio", &users());
    let read = harness.only_sent();
    assert_eq!((read.to.as_str(), read.payload), ("um", users()));
    harness.pass(5000);
    let got = harness.got();
    let bia = got.iter().find(|got| got.client == "bia").expect("she was answered").failure();
    assert_eq!(bia.reason, Reason::NotOrdered);
    assert!(bia.description.contains("só dá para ler"), "{bia:?}");
    assert_eq!(harness.dispatcher.counters().refused(Refusal::ReadOnly), 1);
}

#[test]
fn only_a_write_that_may_have_been_forwarded_ends_as_unknown() {
    let mut harness = Harness::with(&["um"]);
    harness.ask("ana", &publish("oi"));
    harness.ask("bia", &users());
    harness.mute("um");
    harness.pass(5000);
    let got = harness.got();
    assert_eq!(got[0].failure().reason, Reason::Unknown);
    assert_eq!(got[1].failure().reason, Reason::Unavailable);
    assert_eq!((got[0].at, got[1].at), (5000, 5000));
}

#[test]
fn a_write_certainly_failed_only_if_every_servidor_refused_it() {
    for (ordered, reason) in [(Ordered::No, Reason::NotOrdered), (Ordered::Unknown, Reason::Unknown)] {
        let mut harness = Harness::with(&["um", "dois"]);
        harness.ask("ana", &publish("oi"));
        let first = harness.only_sent();
        harness.elsewhere(&first, ordered);
        let second = harness.only_sent();
        harness.elsewhere(&second, Ordered::No);
        harness.mute("um");
        harness.mute("dois");
        harness.play("um", State::Unavailable);
        harness.play("dois", State::Unavailable);
        harness.pass(5000);
        assert_eq!(harness.only_got().failure().reason, reason);
    }
}

#[test]
fn a_refusal_says_nothing_about_other_servidores_that_may_have_forwarded_the_write() {
    for reason in [Reason::RateLimited, Reason::NotOrdered, Reason::Ahead, Reason::UpgradeUnfinished] {
        let mut harness = Harness::with(&["um", "dois"]);
        harness.ask("ana", &publish("oi"));
        let first = harness.only_sent();
        let other = if first.to == "um" { "dois" } else { "um" };
        harness.mute(&first.to);
        harness.pass(400);
        let second = harness.only_sent();
        assert_eq!(second.to, other);
        harness.answer(&second, 0, &turned_away(reason));
        harness.mute(other);
        harness.pass(4600);
        assert_eq!(harness.only_got().failure().reason, Reason::Unknown, "{reason:?} of {other}");
    }
}

#[test]
fn a_service_is_unknown_only_if_no_servidor_knows_it() {
    let answer = Err(Failure::new(None, Reason::UnknownService));
    let unknown = Reply { time: WallTime::UNIX_EPOCH, clock: Lamport::default(), index: 0, answer }.encode();
    for last in [b"known".as_slice(), &unknown] {
        let mut harness = Harness::with(&["um", "dois", "tres"]);
        harness.ask("ana", &Request::new(Body::Features).encode());
        for (servidor, answer) in [("um", unknown.as_slice()), ("dois", &unknown), ("tres", last)] {
            let sent = harness.only_sent();
            assert_eq!(sent.to, servidor);
            harness.answer(&sent, 0, answer);
        }
        assert_eq!(harness.only_got().payload, last);
        assert_eq!(harness.sent(), []);
    }
}

/// The disks were restored from a backup.
#[test]
fn only_clients_that_saw_lost_entries_get_an_error_and_only_once() {
    let mut harness = Harness::with(&["um"]);
    harness.ask("ana", &users());
    let sent = harness.only_sent();
    harness.answer(&sent, 90, b"all that was said");
    harness.got();
    for (client, is_told) in [("bia", false), ("ana", true), ("ana", false)] {
        harness.ask(client, &users());
        let mut sent = harness.only_sent();
        if sent.dispatch.seen > 50 {
            harness.answer(&sent, 50, &turned_away(Reason::Ahead));
            harness.pass(200);
        }
        let got = harness.got();
        assert_eq!(!got.is_empty(), is_told, "{client}: {got:?}");
        if got.is_empty() {
            sent = harness.sent().pop().unwrap_or(sent);
            assert_eq!(sent.dispatch.seen, 50, "{client}");
            harness.answer(&sent, 50, b"what is left");
            harness.only_got();
        }
    }
}

#[test]
fn a_refusal_from_a_withdrawn_servidor_still_counts() {
    let mut harness = Harness::with(&["um"]);
    harness.ask("ana", &publish("oi"));
    let first = harness.only_sent();
    harness.play("um", State::Unavailable);
    harness.elsewhere(&first, Ordered::No);
    harness.pass(5000);
    assert_eq!(harness.only_got().failure().reason, Reason::NotOrdered);
}

#[test]
fn requests_beyond_the_queue_limit_are_refused_at_once() {
    let mut harness = Harness::new(Policy { most_waiting: 2, ..Policy::default() });
    for client in ["ana", "bia", "caio"] {
        harness.ask(client, &publish("oi"));
    }
    let got = harness.only_got();
    assert_eq!((got.client.as_str(), got.at), ("caio", 0));
    assert_eq!(got.failure().description, "Servidor sobrecarregado, tente de novo.");
    assert_eq!(got.failure().reason, Reason::NotOrdered);
    assert_eq!(harness.dispatcher.counters().refused(Refusal::Overloaded), 1);
}

#[test]
fn requests_beyond_the_memory_limit_are_refused_at_once() {
    let mut harness = Harness::new(Policy { most_bytes: 100_000, ..Policy::default() });
    for client in ["ana", "bia"] {
        harness.ask(client, &vec![0; 60_000]);
    }
    assert_eq!(harness.only_got().client, "bia");
    harness.pass(5000);
    assert_eq!(harness.dispatcher.gauges().bytes, 0, "what is answered is not held any more");
}

#[test]
fn chunks_of_files_may_be_long_and_leave_memory_to_messages() {
    let mut harness = Harness::new(Policy { most_bytes: 6 * CHUNK_BYTES, ..Policy::default() });
    let chunk = UploadChunk::new(FileId(1), 0, vec![0; CHUNK_BYTES], false);
    for client in ["ana", "bia"] {
        harness.ask(client, &Request::new(Body::Write(chunk.clone().into())).encode());
    }
    harness.ask("caio", &publish("oi"));
    assert_eq!(harness.only_got().client, "bia");
}

#[test]
fn requests_wait_while_a_servidor_has_no_room() {
    let mut harness = Harness::new(Policy { most_in_flight: 2, ..Policy::default() });
    harness.play("um", State::Serving);
    for client in ["ana", "bia", "caio"] {
        harness.ask(client, &publish(client));
    }
    let sent = harness.sent();
    assert_eq!(sent.len(), 2);
    harness.answer(&sent[1], 1, b"ok");
    assert_eq!(harness.only_sent().payload, publish("caio"));
}

#[test]
fn only_some_downloads_are_open_at_a_time_and_other_requests_pass() {
    let mut harness = Harness::with(&["um"]);
    let download = Request::new(Body::read(Download { file: FileId(1), offset: 0, backup: false })).encode();
    (0..97).for_each(|_| harness.ask("ana", &download));
    let sent = harness.sent();
    assert_eq!((sent.len(), harness.only_got().failure().reason), (96, Reason::Unavailable));
    harness.ask("ana", &users());
    harness.answer(&sent[0], 1, b"ok");
    harness.ask("ana", &download);
    assert_eq!(harness.sent().len(), 2);
}

#[test]
fn only_requests_longer_than_the_limit_are_refused() {
    let mut harness = Harness::with(&["um"]);
    harness.ask("ana", &vec![b'x'; 64 * 1024]);
    assert_eq!(harness.sent().len(), 1);
    harness.ask("ana", &vec![b'x'; 64 * 1024 + 1]);
    assert_eq!(harness.sent(), []);
    assert_eq!(harness.only_got().failure().description, "Mensagem grande demais.");
    assert_eq!(harness.dispatcher.counters().refused(Refusal::TooLarge), 1);
}

#[test]
fn wrong_frames_are_answered_with_an_error_if_possible() {
    let mut harness = Harness::with(&["um"]);
    harness.client(&[b"ana", b""]);
    harness.client(&[b"ana", b"", b"one", b"two"]);
    for got in harness.got() {
        assert_eq!((got.client.as_str(), got.failure().reason), ("ana", Reason::BadRequest));
    }
    harness.client(&[]);
    harness.client(&[b"", b"", b"payload"]);
    assert_eq!(harness.got(), []);
    assert_eq!(harness.sent(), []);
    assert_eq!(harness.dispatcher.counters().refused(Refusal::Malformed), 2);
    assert_eq!(harness.dispatcher.counters().dropped(Dropped::Nameless), 2);
}

#[test]
fn garbage_from_servidores_is_dropped_and_counted() {
    let mut harness = Harness::with(&["um"]);
    let garbage: [&[&[u8]]; 6] =
        [&[], &[b"um"], &[b"um", b""], &[b"um", &[9, 9]], &[b"um", &[1, 2, 3]], &[b"um", &[1, 1], b"", b""]];
    for frames in garbage {
        harness.servidor_frames(frames.iter().map(|frame| frame.to_vec()).collect());
    }
    assert_eq!(harness.dispatcher.counters().dropped(Dropped::BadEnvelope), 6);
    harness.ask("ana", &publish("oi"));
    assert_eq!(harness.only_sent().to, "um");
}

#[test]
fn an_answer_counts_only_with_the_right_servidor_and_ticket() {
    let mut harness = Harness::with(&["um", "dois"]);
    harness.ask("ana", &publish("oi"));
    let sent = harness.only_sent();
    harness.answer_from("dois", sent.ticket(), 1, b"stolen");
    harness.answer_from("stranger", sent.ticket(), 1, b"stolen");
    harness.answer_from("um", sent.ticket() ^ 1 << 60, 1, b"of a broker before");
    harness.answer_from("um", u64::MAX, 1, b"invented");
    assert_eq!(harness.got(), []);
    harness.answer(&sent, 1, b"ok");
    assert_eq!(harness.only_got().payload, b"ok");
}

#[test]
fn no_answer_may_reflect_less_than_an_earlier_one() {
    let mut harness = Harness::with(&["um"]);
    let seen = |harness: &mut Harness, client: &str, index| {
        harness.ask(client, &publish("oi"));
        let sent = harness.only_sent();
        harness.answer(&sent, index, b"ok");
        sent.dispatch.seen
    };
    assert_eq!(seen(&mut harness, "ana", 7), 0);
    assert_eq!(seen(&mut harness, "ana", 5), 7);
    assert_eq!(seen(&mut harness, "ana", 9), 7);
    assert_eq!(seen(&mut harness, "bia", 1), 9);
    assert_eq!(seen(&mut harness, "ana", 9), 9);
}

#[test]
fn the_rate_limit_affects_only_the_connection_that_exceeds_it() {
    let mut harness = Harness::new(Policy { rate: RateLimit::new(10, 2), ..Policy::default() });
    harness.play("um", State::Serving);
    for client in ["ana", "ana", "ana", "bia"] {
        harness.ask(client, &publish("oi"));
    }
    assert_eq!(harness.sent().len(), 3);
    let refused = harness.only_got();
    assert_eq!((refused.client.as_str(), refused.failure().reason), ("ana", Reason::RateLimited));
    assert_eq!(harness.paused, ["ana"], "it is read more slowly");
    harness.pass(100);
    harness.ask("ana", &publish("oi"));
    assert_eq!(harness.sent().len(), 1);
}

#[test]
fn a_request_that_could_not_be_sent_goes_to_another_servidor_and_is_not_unknown() {
    let mut harness = Harness::with(&["um"]);
    harness.broken.insert("um".to_owned(), Unsent::Gone);
    harness.ask("ana", &publish("oi"));
    assert_eq!(harness.sent(), []);
    harness.mute("um");
    harness.pass(5000);
    assert_eq!(harness.only_got().failure().reason, Reason::NotOrdered);
    assert_eq!(harness.dispatcher.counters().retried(Retry::Unsent), 1);
}

#[test]
fn a_closed_connection_is_noticed_with_the_next_request() {
    let mut harness = Harness::with(&["um", "dois"]);
    harness.ask("ana", &publish("first"));
    assert_eq!(harness.only_sent().to, "um");
    harness.ask("bia", &publish("second"));
    assert_eq!(harness.only_sent().to, "dois");
    harness.broken.insert("um".to_owned(), Unsent::Gone);
    harness.ask("caio", &publish("third"));
    let sent = harness.sent();
    assert_eq!(servidores(&sent), ["dois", "dois"]);
    let payloads: Vec<_> = sent.iter().map(|sent| sent.payload.clone()).collect();
    assert_eq!(payloads, [publish("first"), publish("third")]);
    assert_eq!(harness.now, 0);
}

#[test]
fn a_servidor_whose_queue_was_full_gets_requests_after_its_next_heartbeat() {
    let mut harness = Harness::with(&["um"]);
    harness.broken.insert("um".to_owned(), Unsent::Full);
    harness.ask("ana", &publish("oi"));
    assert_eq!(harness.dispatcher.gauges().waiting, 1);
    harness.broken.clear();
    harness.pass(100);
    assert_eq!(harness.only_sent().to, "um");
}

#[test]
fn after_a_pause_of_its_own_the_broker_does_not_consider_servidores_silent() {
    let mut harness = Harness::with(&["um", "dois"]);
    harness.pass(1000);
    harness.ask("ana", &publish("oi"));
    harness.sent();
    harness.stand_still(900);
    harness.tick();
    assert_eq!(harness.sent(), []);
    assert_eq!(harness.dispatcher.gauges().serving, 2);
    harness.pass(50);
    assert_eq!(harness.dispatcher.gauges().serving, 2);
}

#[test]
fn answers_that_arrived_during_a_pause_of_its_own_are_not_late() {
    let mut harness = Harness::with(&["um"]);
    harness.pass(1000);
    harness.ask("ana", &publish("oi"));
    let sent = harness.only_sent();
    harness.stand_still(9000);
    // This heartbeat came before the answer.
    harness.heartbeat("um", State::Serving, 1);
    harness.answer(&sent, 1, b"ok");
    assert_eq!(harness.only_got().payload, b"ok");
}

#[test]
fn after_a_pause_of_its_own_the_broker_soon_notices_silent_servidores() {
    let mut harness = Harness::with(&["um", "dois"]);
    harness.stand_still(900);
    harness.tick();
    harness.mute("um");
    harness.pass(400);
    assert_eq!(harness.dispatcher.gauges().serving, 1);
    assert_eq!(harness.dispatcher.gauges().silent, 1);
}

#[test]
fn a_stopping_broker_refuses_new_requests_and_answers_open_ones() {
    let mut harness = Harness::with(&["um"]);
    harness.ask("ana", &publish("open"));
    let open = harness.only_sent();
    harness.dispatcher.stop();
    harness.ask("bia", &publish("new"));
    let refused = harness.only_got();
    assert_eq!((refused.client.as_str(), refused.failure().reason), ("bia", Reason::NotOrdered));
    assert!(!harness.dispatcher.is_idle());
    harness.answer(&open, 1, b"ok");
    assert_eq!(harness.only_got().client, "ana");
    assert!(harness.dispatcher.is_idle());
}

#[test]
fn giving_up_answers_all_open_requests() {
    let mut harness = Harness::with(&["um"]);
    harness.ask("ana", &publish("sent"));
    harness.mute("um");
    harness.pass(400);
    harness.ask("bia", &publish("waiting"));
    harness.dispatcher.stop();
    harness.dispatcher.give_up(harness.clocks());
    harness.collect();
    let got = harness.got();
    let reasons: Vec<_> = got.iter().map(|got| (got.client.as_str(), got.failure().reason)).collect();
    assert_eq!(reasons, [("ana", Reason::Unknown), ("bia", Reason::NotOrdered)]);
    assert!(harness.dispatcher.is_idle());
}

#[test]
fn the_number_of_servidores_is_limited_and_silent_ones_make_room() {
    let mut harness = Harness::new(Policy::default());
    for number in 0..70 {
        harness.heartbeat(&format!("servidor-{number}"), State::Serving, 1);
    }
    assert_eq!(harness.dispatcher.gauges().serving, 64);
    assert_eq!(harness.dispatcher.counters().dropped(Dropped::TooManyServidores), 6);
    harness.pass(500);
    harness.heartbeat("one more", State::Serving, 1);
    assert_eq!(harness.dispatcher.gauges().serving, 1);
    assert_eq!(harness.dispatcher.gauges().silent, 63);
}

#[test]
fn a_servidor_that_stays_away_is_forgotten() {
    let mut harness = Harness::with(&["um", "dois"]);
    harness.mute("um");
    harness.pass(14_000);
    assert_eq!(harness.dispatcher.gauges().silent, 1);
    harness.pass(2_000);
    assert_eq!(harness.dispatcher.gauges().silent, 0);
}

#[test]
fn an_idle_dispatcher_without_servidores_needs_no_ticks() {
    let mut harness = Harness::with(&["um"]);
    assert!(harness.dispatcher.wake_at().is_some());
    harness.mute("um");
    harness.ask("ana", &publish("oi"));
    harness.pass(6000);
    assert_eq!(harness.dispatcher.wake_at(), None);
}

#[test]
fn the_deadline_is_a_setting() {
    let mut harness = Harness::new(Policy { deadline: Duration::from_secs(1), ..Policy::default() });
    harness.ask("ana", &publish("oi"));
    harness.pass(1000);
    assert_eq!(harness.only_got().at, 1000);
}

/// The answer of a servidor that has no room, or no majority.
fn turned_away(reason: Reason) -> Vec<u8> {
    let answer = Err(Failure::new(Service::parse("publish"), reason));
    Reply { time: WallTime::UNIX_EPOCH, clock: Lamport::default(), index: 0, answer }.encode()
}
