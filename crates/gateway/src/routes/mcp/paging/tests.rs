use serde_json::json;

use super::*;

fn message(index: u64) -> Value {
    json!({"index": index, "at": index + 100, "message": "会".repeat(2000)})
}

#[track_caller]
fn fitted(paging: Paging, mut answer: Value, keys: &Value) -> Value {
    paging.fit(&mut answer, keys.as_object().unwrap());
    assert!(size(&answer) <= ANSWER_BYTES, "{} bytes", size(&answer));
    answer
}

fn indices(items: &Value) -> Vec<u64> {
    items.as_array().unwrap().iter().map(|item| item["index"].as_u64().unwrap()).collect()
}

#[test]
fn a_small_answer_stays_as_it_is() {
    let answer = json!({"messages": [message(2)], "events": [{"index": 1}], "older": false, "more": false});
    for paging in [Paging::Before("at"), Paging::Ranking, Paging::Conversation, Paging::Whole("messages")] {
        assert_eq!(fitted(paging, answer.clone(), &json!({})), answer);
    }
}

#[test]
fn a_list_of_messages_goes_on_after_the_last_that_fits() {
    let messages = [9, 4, 7, 8, 2].map(message);
    let answer = json!({"messages": messages, "more": false, "near": [4, 8], "rest": [1]});
    let page = fitted(Paging::Before("at"), answer.clone(), &json!({}));
    assert_eq!(
        json!([indices(&page["messages"]), page["more"], page["next"]]),
        json!([[9, 4, 7], true, 107])
    );
    let page = fitted(Paging::Rest, answer, &json!({}));
    assert_eq!(json!([page["more"], page["near"], page["rest"]]), json!([false, [4], [8, 2, 1]]));
}

#[test]
fn a_ranking_cuts_long_texts_around_their_matches_before_it_loses_hits() {
    let text = format!("a {0} budget {0}", "会".repeat(1300));
    let hits: Value = (0..20)
        .map(|index| json!({"index": index, "message": text, "highlights": ["a", "budget"]}))
        .collect();
    let page = fitted(Paging::Ranking, json!({"messages": hits}), &json!({}));
    let last = &page["messages"][19];
    assert!(last["message"].as_str().unwrap().contains("会 budget 会"), "{last}");
    assert_eq!(last["shortened"], json!(["message"]));
}

#[test]
fn every_person_comes_once_across_the_pages_of_the_chat() {
    let (mut keys, mut seen) = (json!({"after": 0}), Vec::new());
    while !keys["after"].is_null() {
        let after = Paging::People.of_read(keys.as_object().unwrap())["after"].as_u64().unwrap();
        let people: Value =
            (after + 1..=after + 500).map(|id| json!({"index": id, "user": "a".repeat(90)})).collect();
        let page =
            fitted(Paging::People, json!({"people": people, "next": (after == 0).then_some(500)}), &keys);
        seen.extend(indices(&page["people"]));
        keys["after"] = page["next"].clone();
    }
    assert_eq!(seen, Vec::from_iter(1..=1000));
}

#[test]
fn a_link_keeps_its_message_and_leads_on_in_its_thread() {
    let messages: Value = (2..20).map(message).collect();
    let answer = json!({"with": "bia", "root": {"index": 1}, "found": 7, "messages": messages});
    let page = fitted(Paging::Conversation, answer, &json!({"link": "1-2"}));
    assert_eq!(
        json!([indices(&page["messages"]), page["older"], page["newer"]]),
        json!([[6, 7, 8], true, true])
    );
    for call in
        [json!({"before": 6, "thread": 1, "with": "bia"}), json!({"after": 8, "thread": 1, "with": "bia"})]
    {
        assert!(page["note"].as_str().unwrap().contains(&call.to_string()), "{}", page["note"]);
    }
}

#[test]
fn many_events_are_omitted_or_end_the_page() {
    let events: Value = (2..500).map(|index| json!({"index": index, "by": "a".repeat(90)})).collect();
    let answer = json!({"messages": [message(1), message(500)], "events": events, "older": false});
    let page = fitted(Paging::Conversation, answer.clone(), &json!({}));
    assert_eq!(
        json!([indices(&page["messages"]), page["events_omitted"], page["older"]]),
        json!([[1, 500], true, false])
    );
    let page = fitted(Paging::Conversation, answer, &json!({"all_events": true}));
    assert_eq!(json!([indices(&page["messages"]), page["events"], page["older"]]), json!([[500], [], true]));

    let answer = json!({"messages": [message(500)], "events": events});
    let page = fitted(Paging::Conversation, answer, &json!({"all_events": true, "after": 1}));
    assert_eq!(json!([page["messages"], page["events"][0]["index"], page["more"]]), json!([[], 2, true]));
    assert_eq!(page.get("events_omitted"), None);
}

#[test]
fn a_huge_message_loses_its_text_last() {
    let huge = json!({"index": 2, "message": "\"".repeat(8192), "mentions": vec!["somebody"; 5000]});
    let page = fitted(Paging::Rest, json!({"messages": [huge]}), &json!({}));
    assert_eq!(page["messages"][0]["message"], huge["message"]);
    assert_eq!(page["messages"][0]["shortened"], json!(["mentions"]));
    let page = fitted(Paging::Conversation, json!({"root": huge, "messages": [huge]}), &json!({}));
    assert_eq!(page["root"]["shortened"], json!(["mentions", "message"]));
}

#[test]
fn every_channel_comes_once_whether_or_not_the_chat_skips() {
    let channel = |index| json!({"index": index, "channel": "a".repeat(60)});
    for is_skipping in [true, false] {
        let (mut keys, mut seen) = (json!({"after": 0}), Vec::new());
        while !keys["after"].is_null() {
            let skip = Paging::Channels.of_read(keys.as_object().unwrap())["skip"].as_u64().unwrap();
            let answer = if is_skipping {
                json!({"channels": Value::from_iter((skip..1000).take(CHANNELS).map(channel)), "skipped": skip})
            } else {
                json!({"channels": Value::from_iter((0..1000).map(channel))})
            };
            let page = fitted(Paging::Channels, answer, &keys);
            seen.extend(indices(&page["channels"]));
            keys["after"] = page["next"].clone();
        }
        assert_eq!(seen, Vec::from_iter(0..1000));
    }
}
