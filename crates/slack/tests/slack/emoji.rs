use papo_slack::{Ids, emoji, replace_ids, to_app_mrkdwn};
use serde_json::Map;

#[test]
fn every_emoji_is_read_back_from_its_name() {
    for given in papo_markup::all_emoji().flat_map(|emoji| [vec![emoji.emoji], emoji.skin_tones].concat()) {
        let name = emoji::name(given);
        assert_eq!(emoji::find(&format!(":{name}:")).unwrap_or(&name), given, "{name}");
    }
    assert_eq!(
        ["🤞🏽", "🤖", "🇧🇷", "🇯🇵", "✉️", ":festa:"].map(emoji::name),
        ["crossed_fingers::skin-tone-4", "robot_face", "flag-br", "jp", "email", "festa"]
    );
}

#[test]
fn an_app_gets_names_outside_code() {
    let ids = Ids { user: &|_| None, handle: &|_| None, channel: &|_| None };
    for (markdown, mrkdwn) in [
        ("thanks🌮🌮 **👍🏽** 1️⃣", "thanks:taco::taco: *:+1::skin-tone-4:* :one:"),
        (":robot: :email: :thumbsup: :festa:", ":robot_face: :e-mail: :thumbsup: :festa:"),
        ("`🌮 :robot:` © 1 田", "`🌮 :robot:` © 1 田"),
        ("```\n🌮\n```", "```🌮```"),
    ] {
        assert_eq!(to_app_mrkdwn(markdown, ids), mrkdwn);
    }
}

#[test]
fn an_apps_names_have_slacks_meaning_outside_code() {
    for (sent, stored) in [
        (":email: :tada: `:email:`", "✉️ :tada: `:email:`"),
        ("dreams :sparkles:: text", "dreams ✨: text"),
        ("thanks:taco::taco: ありがとう:pray::skin-tone-2:です", "thanks🌮🌮 ありがとう🙏🏻です"),
        ("main.rs:100: job:up:sum https://a.org/:email:", "main.rs:100: job:up:sum https://a.org/:email:"),
    ] {
        let mut arguments = Map::from_iter([("text".to_owned(), sent.into())]);
        replace_ids(&mut arguments, &|shortcode| emoji::find(shortcode).map(str::to_owned));
        assert_eq!(arguments["text"], stored);
    }
}
