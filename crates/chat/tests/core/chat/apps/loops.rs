//! Bots that hear each other.

use std::collections::VecDeque;

use super::*;

const BOTS: [&str; 3] = ["robo", "eco", "papagaio"];

fn team_with_bots(count: usize) -> MemoryChat {
    let mut chat = team_with_bot();
    BOTS[1..count].iter().for_each(|bot| add_bot(&mut chat, bot));
    chat
}

#[test]
fn bots_that_echo_each_other_stop_and_still_answer_a_person() {
    for (count, answers) in [(2, 1), (2, 2), (3, 1)] {
        let chat = &mut team_with_bots(count);
        say(chat, "bia", "geral", "oi");
        let mut unheard = VecDeque::from(["bia"]);
        let mut written = 0;
        while let Some(author) = unheard.pop_front() {
            for bot in BOTS[..count].repeat(answers).into_iter().filter(|bot| *bot != author) {
                match chat.tries(bot, "publish", json!({"channel": "geral", "message": "eco"})) {
                    Ok(_) => unheard.push_back(bot),
                    Err(refusal) => assert_eq!(refusal, Refusal::BotLoop),
                }
            }
            written += 1;
            assert!(written <= 40 * count * answers, "{count} bots go on");
        }
        assert!(written > 30, "a short exchange is allowed");
        say(chat, "bia", "geral", "ainda aí?");
        for bot in &BOTS[..count] {
            say(chat, bot, "geral", "sim");
        }
    }
}

#[test]
fn two_bots_answer_a_backlog_of_a_thousand_mentions_in_full() {
    let chat = &mut team_with_bots(2);
    let mut mentions = Vec::new();
    for _ in 0..1000 {
        mentions.push(say(chat, "bia", "geral", "@robo @eco"));
        pass(chat, 10);
    }
    for mention in mentions {
        for bot in &BOTS[..2] {
            chat.must(bot, "heard", json!({"upto": mention}));
            say(chat, bot, "geral", "pois não");
        }
        pass(chat, 1);
    }
}

#[test]
fn a_bot_that_hears_no_other_may_write_as_much_as_it_likes() {
    let chat = &mut team_with_bots(2);
    for _ in 0..100 {
        say(chat, "robo", "geral", "alerta");
    }
}

#[test]
fn a_slow_loop_stops_within_the_hour() {
    let chat = &mut team_with_bots(2);
    let refused = BOTS[..2].iter().cycle().take(1000).position(|bot| {
        pass(chat, 3);
        chat.tries(bot, "publish", json!({"channel": "geral", "message": "eco"})) == Err(Refusal::BotLoop)
    });
    assert!(refused.is_some_and(|count| count >= 600), "{refused:?}");
}

#[test]
fn a_bot_that_streams_its_answer_by_edits_holds_back_no_other() {
    let chat = &mut team_with_bots(2);
    let answer = say(chat, "eco", "geral", "Um");
    for _ in 0..100 {
        chat.must("eco", "edit", json!({"target": answer, "message": "Um momento"}));
        say(chat, "robo", "geral", "alerta");
    }
}
