//! The bar beside a message.

use papo_protocol::operation::{Color, ColorChange, EditMessage};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;

#[test]
fn an_edit_changes_the_colour_with_the_text() {
    let mut chat = team();
    let said = chat.must("ana", "publish", json!({"channel": "geral", "message": "1", "color": "danger"}));
    chat.must("ana", "edit", json!({"target": said, "message": "2", "color": "good"}));
    let page = chat.ask("ana", "messages", json!({"channel": "geral"})).expect("it is hers");
    assert_eq!(["message", "color"].map(|key| &page["messages"][0][key]), ["2", "#2eb886"]);
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn any_text_is_a_colour_that_can_be_stored_or_none(text in " ?#?([0-9a-fA-F]{3,6}|[+aé#]{0,6}|\\PC*)", all: bool) {
        let color = ColorChange::To(text.parse::<Color>().ok());
        let mut edit = EditMessage { color, ..EditMessage::new(1, papo_protocol::log::Text::Erased([0; 16])) };
        edit.mentions_all.0 = all;
        let stored = rmp_serde::to_vec(&edit).expect("plain data");
        prop_assert_eq!(rmp_serde::from_slice(&stored).ok(), Some(edit));
    }
}
