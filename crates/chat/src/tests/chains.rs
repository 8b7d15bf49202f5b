//! Delivery: from the tip of a conversation, `previous` leads to each of its messages, and to nothing else.

use std::collections::BTreeMap;

use papo_protocol::log::{Entry, Index, Payload};
use papo_protocol::{ConversationName, ConversationTopic, Delivery};
use proptest::prelude::*;

use super::script::run;
use super::support::{Chat, any_log, channel, in_channel, publish, replay, tip, to_user};
use crate::channels::recent_tips;
use crate::records::record;
use crate::{ApplyResult, ChatState};

#[test]
fn conversations_are_chained_each_for_itself() {
    let chat = run("
        ana/1   login               -> done
        ana/2   channel geral       -> done
        ana/3   publish geral um    -> done, on geral after 0
        bob/1   message ana oi      -> done, to ana after 0
        bob/2   publish geral dois  -> done, on geral after 4
        ana/4   message ana nota    -> done, to ana after 5
        bob/3   message eva oi      -> no such user
    ");
    let tips = [in_channel("geral"), to_user("ana"), to_user("eva"), in_channel("ajuda"), in_channel("ana")];
    assert_eq!(tips.map(|of| tip(&chat.state, &of)), [6, 7, 0, 0, 0]);
}

#[test]
fn an_imported_message_moves_the_tip_so_that_the_next_one_shows_the_gap() {
    run("
        old/1   channel geral               -> done
        old/2   publish geral um            -> done, on geral after 0
        old/3   imported publish geral dois -> done
        ana/1   publish geral tres          -> done, on geral after 4
    ");
}

#[test]
fn recent_tips_are_those_after_a_point_newest_first() {
    let chat = run("
        ana/1   login               -> done
        ana/2   channel geral       -> done
        ana/3   channel ajuda       -> done
        ana/4   publish geral um    -> done, on geral after 0
        ana/5   publish ajuda dois  -> done, on ajuda after 0
        ana/6   message ana tres    -> done, to ana after 0
        ana/7   publish geral um    -> done, on geral after 5
    ");
    let tips =
        |since| recent_tips(&chat.state, since).map(|(topic, tip)| (topic.of, tip)).collect::<Vec<_>>();
    let [geral, ana, ajuda] = [(in_channel("geral"), 8), (to_user("ana"), 7), (in_channel("ajuda"), 6)];
    assert_eq!(tips(0), [geral.clone(), ana.clone(), ajuda]);
    assert_eq!(tips(6), [geral, ana]);
    assert_eq!(tips(8), []);
}

#[test]
fn of_very_many_conversations_the_most_recent_are_kept_in_order() {
    let mut chat = Chat::founded();
    for number in 0..2000 {
        chat.apply("ana", None, channel(&format!("canal {number}")));
    }
    for number in 0..2000 {
        chat.apply("ana", None, publish(&format!("canal {number}"), "oi"));
    }
    let tips: Vec<_> = recent_tips(&chat.state, 0).collect();
    assert_eq!(tips.len(), 1024);
    assert_eq!(tips[0], (ConversationTopic::public(in_channel("canal 1999")), 4001));
    assert_eq!(tip(&chat.state, &in_channel("canal 0")), 2002, "a tip is known however old it is");
}

/// The messages of each conversation, as the records of the log name it, including the copies to inboxes.
fn messages(
    state: &ChatState,
    log: &[Entry],
    applied: &[ApplyResult],
) -> BTreeMap<ConversationName, Vec<Index>> {
    let mut conversations: BTreeMap<ConversationName, Vec<Index>> = BTreeMap::new();
    for (entry, applied) in log.iter().zip(applied).filter(|(_, applied)| applied.view_update.is_some()) {
        let to = record(state, entry).and_then(|record| record.conversation());
        let copy = applied.delivery.as_ref().and_then(|delivery| delivery.copy.clone());
        for to in to.into_iter().chain(copy.map(|(topic, _)| topic.of)) {
            conversations.entry(to).or_default().push(entry.index);
        }
    }
    conversations
}

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    #[test]
    fn following_previous_from_the_tip_visits_exactly_the_messages_there(log in any_log()) {
        // Imported messages are not delivered, and so carry no `previous`.
        let mut log = log;
        for entry in &mut log {
            if let Payload::Imported { operation, .. } = &entry.payload {
                entry.payload = operation.clone().into();
            }
        }
        let (state, applied) = replay(&log);
        let deliveries = applied.iter().filter_map(|applied| applied.delivery.as_ref());
        let links = |delivery: &Delivery| {
            let index = delivery.record.index;
            let link = |topic: &ConversationTopic, previous: Index| ((topic.of.clone(), index), previous);
            let copy = delivery.copy.as_ref().map(|(topic, previous)| link(topic, *previous));
            [link(&delivery.topic, delivery.previous)].into_iter().chain(copy).collect::<Vec<_>>()
        };
        let previous: BTreeMap<(ConversationName, Index), Index> =
            deliveries.flat_map(|delivery| links(delivery)).collect();
        for (to, messages) in messages(&state, &log, &applied) {
            let mut chain = Vec::new();
            let mut at = tip(&state, &to);
            while at != 0 {
                chain.push(at);
                at = previous[&(to.clone(), at)];
            }
            chain.reverse();
            prop_assert_eq!(chain, messages);
        }
    }

    #[test]
    fn a_delivery_names_the_message_before_it_imported_or_not(log in any_log()) {
        let (state, applied) = replay(&log);
        let messages = messages(&state, &log, &applied);
        for delivery in applied.iter().filter_map(|applied| applied.delivery.as_ref()) {
            let before = messages[&delivery.topic.of].iter().rfind(|index| **index < delivery.record.index);
            prop_assert_eq!(delivery.previous, before.copied().unwrap_or(0));
        }
        let tips: Vec<_> =
            messages.into_iter().map(|(to, indices)| (to, *indices.last().expect("not empty"))).collect();
        prop_assert!(tips.iter().all(|(to, last)| tip(&state, to) == *last));
        let recent: Vec<_> = recent_tips(&state, 0).take(tips.len()).collect();
        prop_assert!(recent.is_sorted_by_key(|(_, tip)| std::cmp::Reverse(*tip)));
        let is_recent = |(to, last)| recent.iter().any(|(topic, tip)| (&topic.of, *tip) == (&to, last));
        prop_assert!(tips.into_iter().all(is_recent));
    }
}
