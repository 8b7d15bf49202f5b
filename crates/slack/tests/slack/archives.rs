use papo_slack::ArchiveLink;
use proptest::prelude::*;

use crate::fuzz::{config, text};

fn redirect(text: &str) -> String {
    ArchiveLink::replace_all(text, |_, link| Some(link.route()))
}

#[test]
fn only_links_with_the_ids_of_this_chat_are_replaced() {
    for (text, expected) in [
        (
            "<https://a.slack.com/archives/C1234567890A/p1592222400000100|x>",
            "<#/m/C1234567890A/p1592222400000100|x>",
        ),
        (
            "https://slack.com/archives/D1234567890A/p15?thread_ts=1.2&amp;cid=D1234567890A.",
            "#/m/D1234567890A/p15.",
        ),
        ("(https://a.slack.com/archives/C1234567890A/)", "(#/m/C1234567890A)"),
    ] {
        assert_eq!(redirect(text), expected);
    }
    for address in [
        "https://a.slack.com/archives/C0123456789/p1592222400000100",
        "https://a.slack.com/archives/C1234567890A/files",
        "https://notslack.com/archives/C1234567890A",
        "https://a.org/?next=https://a.slack.com/archives/C1234567890A",
    ] {
        assert_eq!(redirect(address), address);
    }
}

proptest! {
    #![proptest_config(config(300))]

    #[test]
    fn nothing_else_changes(text in text(&["http¦https://a.slack.com¦/archives/¦C¦1234567890A¦/p¦1¦.¦?¦é¦ "])) {
        prop_assert_eq!(ArchiveLink::replace_all(&text, |address, _| Some(address.to_owned())), text);
    }
}
