//! Calling somebody who was mentioned before they joined.

use papo_protocol::Refusal;

use super::*;

fn unread_calls(chat: &mut MemoryChat) -> Vec<Index> {
    indices(&chat.ask("dora", "activity", json!({"unread": true})).expect("she may")["messages"])
}

#[test]
fn a_mention_calls_a_newcomer_once_in_any_channel_and_thread() {
    // A text in a private channel records no mention of somebody outside.
    for (channel, mentions) in [("geral", json!(["dora"])), ("cofre", json!([]))] {
        for is_reply in [false, true] {
            let mut chat = team();
            let thread = is_reply.then(|| say(&mut chat, "bia", channel, "raiz"));
            let keys =
                json!({"channel": channel, "message": "@dora", "mentions": mentions, "reply_to": thread});
            let target = chat.must("ana", "publish", keys);
            let mention = json!({"target": target, "user": "dora"});
            assert_eq!(chat.tries("ana", "mention", mention.clone()), Err(Refusal::NotAMember));
            chat.must("ana", "invite", json!({"channel": channel, "user": "dora"}));
            assert!(unread_calls(&mut chat).is_empty());
            assert_eq!(chat.tries("bia", "mention", mention.clone()), Err(Refusal::Denied));

            let at = chat.must("ana", "mention", mention.clone());
            assert_eq!(unread_calls(&mut chat), [target]);
            let counts = chat.ask("dora", "unread", json!({})).expect("she may");
            assert_eq!(counts["conversations"][0]["late"][0]["at"], at);
            let listed = chat.ask("dora", "activity", json!({})).expect("she may")["messages"].take();
            assert_eq!(indices(&listed), [target]);
            assert_eq!(listed[0]["mentions"], json!(["dora"]));
            assert!(listed[0]["edited"].is_null());

            chat.ask("dora", "read", json!({"channel": channel, "thread": thread, "upto": at}))
                .expect("she may");
            chat.must("ana", "mention", mention);
            chat.must("ana", "edit", json!({"target": target, "message": "@dora!", "mentions": ["dora"]}));
            assert!(unread_calls(&mut chat).is_empty());
        }
    }
}
