use papo_slack::{Ids, Message, channel_names, to_mrkdwn, to_rich_text};
use proptest::prelude::*;
use serde_json::json;

use crate::fuzz::{MARKS, SYNTAX, config, text};

fn convert(markdown: &str) -> String {
    let user = |name: &str| {
        ["ana", "Ana Lima", "canal"].iter().position(|it| *it == name).map(|at| format!("U{at}"))
    };
    to_mrkdwn(markdown, &user, &|name| (name == "dev-ops").then(|| "C1".to_owned()))
}

#[test]
fn rich_text_that_is_sent_back_shows_the_same() {
    let only = |known: &'static str| move |name: &str| (name == known).then(|| name.to_owned());
    let ids = Ids { user: &only("ana"), handle: &only("team"), channel: &only("ops") };
    for markdown in [
        "@ana **a** _b_ `c` 👍🏽\n@team in #ops\n\n[d](https://a.org/)",
        "a\n\n- b\n\n  - c\n\n- d",
        "> a\n> b\n\n```\n🌮\n```",
    ] {
        let body = json!({ "blocks": [to_rich_text(markdown, ids)] }).to_string();
        let back = Message::read(body.as_bytes()).unwrap().text;
        assert_eq!(papo_markup::parse(&back, ids.user), papo_markup::parse(markdown, ids.user));
    }
}

#[test]
fn markdown_becomes_what_slack_would_send() {
    for (markdown, mrkdwn) in [
        ("**a** *b* _c_ ~~d~~ `e<f`", "*a* _b_ _c_ ~d~ `e&lt;f`"),
        ("**a\nb**", "*a*\n*b*"),
        ("# A **b**\nc", "*A b*\nc"),
        ("a\n```sh\nb && c\n\n@ana\n```\n\n\nd", "a\n```b &amp;&amp; c\n\n@ana```\n\n\nd"),
        ("> a\n>\n> @all\nb", "&gt; a\n&gt;\n&gt; @all\nb"),
        ("a\n- b\n  - c\n\n3) d\n4) e", "a\n• b\n    • c\n\n3) d\n4) e"),
        (
            "[a > b](https://a.org/?x&y|z) https://a.org",
            "<https://a.org/?x&amp;y%7Cz|a &gt; b> <https://a.org>",
        ),
        ("www.a.org a@a.org", "<https://www.a.org|www.a.org> <mailto:a@a.org|a@a.org>"),
        ("@ana: @Ana Lima, @bia @all @aqui @canal", "<@U0>: <@U1>, @bia <!channel> <!here> <@U2>"),
        ("#dev-ops. a#dev-ops `#dev-ops` #12", "<#C1|dev-ops>. a#dev-ops `#dev-ops` #12"),
        ("<@U123> <!here> &lt;", "&lt;@U123&gt; &lt;!here&gt; &amp;lt;"),
        ("| a | b |\n|-|-|\n| `c` | d |\n\ne", "a | b\n`c` | d\n\ne"),
    ] {
        assert_eq!(convert(markdown), mrkdwn);
    }
    assert_eq!(channel_names("#a, `#b` https://a.org/#c (#ação) #a"), ["a", "ação"]);
}

#[test]
fn arguments_arrive_as_they_were_typed() {
    for typed in [
        "deploy  my_app --env=prod :tada: 🎉 ",
        "ls src/*/*.rs ~/a C:\\b\\ __init__ 2*3*4",
        "cron */5 * * * *",
        "a  \n\n\n  b\n",
        "\n \n{\n q",
        "run ```ls```",
        "a\n\n    b\n\nc",
        "a\n\nb\tc\nd\te",
    ] {
        assert_eq!(convert(&format!("@ana {typed}")), format!("<@U0> {typed}"));
    }
}

proptest! {
    #![proptest_config(config(500))]

    #[test]
    fn plain_words_keep_all_their_whitespace(typed in text(&["q¦a_b¦/x/y¦:tada:¦--f¦=¦{¦\\¦é¦ ¦ ¦  ¦\t¦\n¦\n"])) {
        prop_assert_eq!(convert(&format!("@ana {typed}")), format!("<@U0> {typed}"));
    }

    #[test]
    fn no_letter_is_lost_and_no_bracket_is_forged(typed in text(&[MARKS, SYNTAX, "> ¦1. ¦ #dev-ops ¦ @ana ¦<@U9>"])) {
        let mrkdwn = convert(&typed);
        prop_assert!(mrkdwn.matches('田').count() >= typed.matches('田').count(), "{}", mrkdwn);
        prop_assert_eq!(mrkdwn.matches('<').count(), mrkdwn.matches('>').count());
        prop_assert!(!mrkdwn.contains("<@U9") && !mrkdwn.contains("<!"));
        prop_assert_eq!(mrkdwn.contains("<#"), channel_names(&typed).contains(&"dev-ops".to_owned()));
    }
}
