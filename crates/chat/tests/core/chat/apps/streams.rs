//! The journals of streamed answers.

use super::*;

fn sync(chat: &mut MemoryChat, mut keys: Value) -> Value {
    keys["target"] = 5.into();
    chat.ask("robo", "sync_stream", keys).unwrap()
}

/// The first writer knows `um `, and writer 7 knows `um dois `.
fn shared_stream() -> MemoryChat {
    let mut chat = team_with_bot();
    sync(&mut chat, json!({"writer": 0, "piece": "um "}));
    chat.must("robo", "join_stream", json!({"target": 5, "writer": 7}));
    sync(&mut chat, json!({"writer": 7, "piece": "dois "}));
    chat
}

#[test]
fn pieces_of_writers_count_once_and_in_order_until_the_end() {
    let chat = &mut shared_stream();
    assert_eq!(sync(chat, json!({"writer": 8, "piece": "alheio "}))["news"], "");
    for _ in 0..2 {
        assert_eq!(sync(chat, json!({"writer": 0, "known": 3, "piece": "fim"}))["news"], "dois fim");
    }
    sync(chat, json!({"writer": 7, "close": true}));
    assert_eq!(
        pick(&sync(chat, json!({"writer": 0, "piece": "tarde"})), "state length"),
        json!(["closed", 0])
    );
}

#[test]
fn one_writer_a_second_gets_a_turn_until_all_is_written() {
    let chat = &mut shared_stream();
    for (seconds, written, expected) in
        [(0, 3, [false, false]), (1, 3, [true, false]), (1, 3, [true, false]), (1, 8, [false, false])]
    {
        pass(chat, seconds);
        let turns = [0, 7].map(|writer| {
            sync(chat, json!({"writer": writer, "written": written, "wants_turn": true}))["has_turn"] == true
        });
        assert_eq!(turns, expected);
    }
}

#[test]
fn a_new_coordinator_takes_no_piece_before_it_has_the_copies_of_all_writers() {
    let chat = &mut shared_stream();
    chat.live.streams.keep_up_streams(false, chat.now);
    chat.live.streams.keep_up_streams(true, chat.now);
    let last = json!({"writer": 0, "known": 3, "copy": "um ", "piece": "fim"});
    assert_eq!(sync(chat, last.clone())["state"], "gathering");
    assert_eq!(pick(&sync(chat, json!({"writer": 7, "known": 8})), "state length"), json!(["gathering", 3]));
    sync(chat, json!({"writer": 7, "known": 8, "copy": "dois ", "copy_from": 3}));
    assert_eq!(sync(chat, last)["news"], "dois fim");
}

#[test]
fn a_bot_has_limited_room_and_gets_back_that_of_abandoned_streams() {
    let chat = &mut team_with_bot();
    sync(chat, json!({"writer": 0, "piece": "a".repeat(4 << 20)}));
    let other = json!({"target": 6, "writer": 0, "piece": "b"});
    assert_eq!(chat.ask("robo", "sync_stream", other.clone()), Err(Refusal::TooMuchStreamed));
    pass(chat, 301);
    chat.live.streams.keep_up_streams(true, chat.now);
    assert_eq!(chat.ask("robo", "sync_stream", other).unwrap()["news"], "b");
}
