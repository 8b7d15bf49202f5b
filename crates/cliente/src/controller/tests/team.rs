//! Display names, newcomers, and the bell.

use papo_client::operation::{Ban, Extensions, Mentions, MentionsAll, Uncalled};
use papo_client::query::{
    ChannelDirectory, ChannelEntry, ChosenLevel, ChosenPreferences, PeoplePage, Person,
};
use papo_client::{NotifyLevel, Signal};
use papo_protocol::clock::timestamp;
use serde_json::json;

use super::*;
use crate::complete::complete;

fn people(names: &[(&str, &str)], next: Option<u64>) -> Answer {
    let person = |(user, name): &(&str, &str)| Person {
        user: (*user).to_owned(),
        display_name: Some((*name).to_owned()).filter(|name| !name.is_empty()),
        ..Person::default()
    };
    Answer::Read(QueryReply::People(PeoplePage { people: names.iter().map(person).collect(), next }.into()))
}

/// `ana` is in `geral`, and has asked for these people.
fn among(interactive: bool, names: &[(&str, &str)]) -> Harness {
    let mut harness = Harness::in_geral(interactive);
    harness.enter("/people");
    harness.answer(people(names, None));
    harness.lines();
    harness
}

#[test]
fn nobody_can_pass_for_another_by_a_display_name() {
    let names = [("bia", "Bia Lima"), ("mal", "bia"), ("bia (Bia Lima)", ""), ("Caio", "caio")];
    let heads = |interactive| {
        let mut harness = among(interactive, &names);
        (20..).zip(names).for_each(|(index, (user, _))| harness.say(index, user, "geral", "oi"));
        let head = |line: &String| line.split_once("#geral ").expect("a message").1.replace(": oi", "");
        harness.lines().iter().map(head).collect::<Vec<_>>()
    };
    assert_eq!(heads(true), ["bia (Bia Lima)", "mal (bia)", "“bia (Bia Lima)”", "Caio"]);
    assert_eq!(heads(false), names.map(|(user, _)| user), "lines for scripts keep their form");
}

#[test]
fn a_display_name_never_decides_who_gets_a_private_message() {
    let mut harness = among(true, &[("tom", ""), ("tb", "Tom Baker"), ("bia", ""), ("mal", "bia")]);
    harness.enter("/msg @Tom Baker segredo");
    assert!(harness.lines()[0].starts_with("✗ Tom Baker é o apelido de tb; nada foi enviado"));
    for (line, to, text) in [("/msg bia oi", "bia", "oi"), ("/msg \"tom\" Baker veio?", "tom", "Baker veio?")]
    {
        harness.enter(line);
        assert_eq!(harness.last().1, SendMessage::new(to.into(), text.into()).into());
    }
    let completed = |line| complete(line, harness.controller.known(), true).1;
    assert_eq!(
        [completed("oi @bak"), completed("/msg bak"), completed("oi @bi")],
        [["@tb "], ["tb "], ["@bia "]]
    );
}

#[test]
fn the_list_of_people_is_read_to_its_end_and_shown_once() {
    let mut harness = Harness::in_geral(true);
    harness.enter("/people");
    harness.answer(people(&[("ana", "Ana Lima")], Some(3)));
    assert_eq!(harness.queries("people")[1], json!({ "after": 3 }));
    let admin = Person { user: "bia".to_owned(), admin: true, ..Person::default() };
    harness.answer(Answer::Read(QueryReply::People(PeoplePage { people: vec![admin], next: None }.into())));
    assert_eq!(harness.lines(), ["  ana (Ana Lima)", "  bia: administra"]);
}

#[test]
fn many_changes_of_people_cause_one_read_which_is_repeated_if_it_fails() {
    let mut harness = Harness::in_geral(true);
    (0..3).for_each(|_| harness.tell(Event::Signal(Signal::Person { user: "bia".to_owned() })));
    harness.wait(1);
    harness.refuse(Reason::Other);
    harness.wait(1);
    assert_eq!(harness.queries("people").len(), 1);
    harness.wait(10);
    harness.answer_all("people", &people(&[("bia", "Bia Lima")], None));
    harness.say(20, "bia", "geral", "oi");
    assert_eq!(harness.lines(), ["^a #geral bia (Bia Lima): oi"]);
}

#[test]
fn joins_and_departures_are_announced_once_and_newcomers_are_completed() {
    let names = |user: &str| ("geral".to_owned(), user.to_owned());
    let joined = |(channel, user)| Event::Signal(Signal::MemberJoined { channel, user, at: 20 });
    let left = |(channel, user)| Event::Signal(Signal::MemberLeft { channel, user, by: None });
    let mut harness = Harness::in_geral(true);
    for event in [joined(names("tito")), joined(names("tito")), joined(names("ana")), left(names("tito"))] {
        harness.tell(event);
    }
    harness.deliver(21, "bia", Ban { channel: Some("geral".into()), user: "caio".into() });
    harness.tell(left(names("caio")));
    let expected =
        ["* #geral: tito entrou no canal", "* #geral: tito saiu do canal", "* #geral: bia tirou caio"];
    assert_eq!(harness.lines(), expected);
    assert_eq!(complete("oi @t", harness.controller.known(), true).1, ["@tito ", "@todos "]);

    let mut script = Harness::in_geral(false);
    script.tell(joined(names("tito")));
    assert!(script.lines().is_empty());
}

#[test]
fn the_first_screen_says_where_to_go() {
    let first_screen = |follows: bool, exists: bool| {
        let mut harness = Harness::new(Options::default());
        harness.controller.set_interactive(true);
        harness.enter("login ana");
        harness.welcome("token");
        if follows {
            harness.tell(Event::Following { channel: "geral".to_owned(), after: 0 });
        }
        let geral = ChannelEntry { channel: "geral".to_owned(), ..ChannelEntry::default() };
        harness.learn(ChannelDirectory {
            channels: exists.then_some(geral).into_iter().collect(),
            abandoned: Vec::new(),
            skipped: None,
        });
        harness.tell(Event::CaughtUp { upto: 9, missed: 0 });
        (0..2).for_each(|_| harness.wait(1));
        let [_, first, more] = &harness.lines()[..] else { panic!("the login and two lines") };
        assert!(more.contains("/canais") && more.contains("/pessoas"), "{more}");
        first.clone()
    };
    assert_eq!(first_screen(true, true), "* seus canais: #geral; para escrever num deles: /entrar geral");
    assert!(first_screen(false, true).ends_with("/entrar CANAL"));
    assert!(first_screen(false, false).contains("crie um com /canal CANAL"));
}

#[test]
fn the_author_learns_what_to_do_about_a_mention_that_called_nobody() {
    let mut harness = Harness::in_geral(true);
    harness.enter("@Zé @Tom @nada @todos @aqui");
    let word = |text: &str, user: Option<&str>, ambiguous| Uncalled {
        text: text.to_owned(),
        user: user.map(str::to_owned),
        ambiguous,
    };
    let uncalled = vec![
        word("@Zé", Some("Zé Maria"), false),
        word("@Tom", None, true),
        word("@nada", None, false),
        word("@todos", None, false),
        word("@aqui", None, false),
    ];
    harness.done(harness.last().0, OperationReply { uncalled, ..OperationReply::default() });
    let lines = harness.lines();
    assert!(lines[0].ends_with('✓') && lines[1].starts_with("* @Zé não mencionou ninguém"), "{lines:?}");
    let advice = [
        "/convidar \"Zé Maria\"",
        "Tab completa o nome",
        "/pessoas",
        "fora de tópicos",
        "@todos menciona todos",
    ];
    assert!(
        lines.len() == 6 && lines[1..].iter().zip(advice).all(|(line, it)| line.ends_with(it)),
        "{lines:?}"
    );
}

/// Which of these ring: a plain message, a mention, `@all`, a reply that calls `ana`, another reply, a private message.
fn ringing(interactive: bool, preferences: impl Into<ChosenPreferences>) -> String {
    let mut harness = Harness::in_geral(interactive);
    harness.enter("/notify");
    harness.answer(Answer::Read(QueryReply::Preferences(Box::new(preferences.into()))));
    harness.say(10, "ana", "geral", "e aí?");
    assert!(!harness.lines().concat().contains('\x07'), "own messages never ring");
    let kinds = [
        Extensions::default(),
        Extensions { mentions: Mentions(vec!["ana".into()]), ..Extensions::default() },
        Extensions { mentions_all: MentionsAll(true), ..Extensions::default() },
        Extensions::reply(10),
        Extensions::reply(20),
    ];
    let public =
        kinds.map(|extensions| SendToChannel { channel: "geral".into(), message: "oi".into(), extensions });
    let private = SendMessage::new("ana".into(), "oi".into()).into();
    let ring = |(index, message): (u64, Operation)| {
        harness.wait(2);
        harness.deliver(index, "bia", message);
        harness.answer_all("activity", &activity::calls(&[23], None));
        if harness.lines().concat().contains('\x07') { 'x' } else { '-' }
    };
    (20..).zip(public.map(Operation::from).into_iter().chain([private])).map(ring).collect()
}

#[test]
fn the_bell_follows_the_level_of_each_conversation() {
    let chosen = |geral, bia| {
        let geral = ChosenLevel { channel: Some("geral".to_owned()), with: None, level: geral };
        let bia = ChosenLevel { channel: None, with: Some("bia".to_owned()), level: bia };
        ChosenPreferences { conversations: vec![geral, bia], ..ChosenPreferences::default() }
    };
    assert_eq!(ringing(true, ChosenPreferences::default()), "-xxx-x");
    assert_eq!(ringing(true, chosen(NotifyLevel::All, NotifyLevel::Mentions)), "xxxx--");
    assert_eq!(ringing(true, chosen(NotifyLevel::None, NotifyLevel::All)), "-----x");
    assert_eq!(ringing(false, ChosenPreferences::default()), "------", "scripts have no bell");
}

#[test]
fn the_bell_follows_keywords_and_the_default_for_channels() {
    for (level, keyword, expected) in [
        (NotifyLevel::Mentions, "OI", "xxxxxx"),
        (NotifyLevel::Mentions, "o", "-xxx-x"),
        (NotifyLevel::All, "o", "xxxx-x"),
        (NotifyLevel::None, "oi", "-----x"),
    ] {
        let preferences = ChosenPreferences {
            default_level: Some(level),
            keywords: vec![keyword.to_owned()],
            ..ChosenPreferences::default()
        };
        assert_eq!(ringing(true, preferences), expected, "{level:?}, {keyword}");
    }
}

#[test]
fn a_keyword_in_a_link_or_in_a_custom_emoji_does_not_ring() {
    let mut harness = Harness::in_geral(true);
    harness.enter("/notify");
    let preferences =
        ChosenPreferences { keywords: vec!["deploy".to_owned()], ..ChosenPreferences::default() };
    harness.answer(Answer::Read(QueryReply::Preferences(Box::new(preferences))));
    for (index, text) in [(20, "www.example.org/deploy"), (21, ":deploy-parrot:"), (22, ":deploy-unknown:")] {
        harness.say(index, "bia", "geral", text);
        harness.answer_all("activity", &activity::calls(&[22], None));
        assert_eq!(harness.lines().concat().contains('\x07'), index == 22, "{text}");
    }
}

#[test]
fn the_bell_is_silent_until_a_pause_ends() {
    let paused = |until: Option<WallTime>| ChosenPreferences {
        paused: true,
        paused_until: until.map(timestamp::format),
        ..ChosenPreferences::default()
    };
    assert_eq!(ringing(true, paused(None)), "------");
    assert_eq!(
        ringing(true, paused(Some(papo_service::wall_time().plus(Duration::from_hours(24))))),
        "------"
    );
    assert_eq!(ringing(true, paused(Some(WallTime::UNIX_EPOCH))), "-xxx-x");
}

#[test]
fn the_bell_is_silent_outside_working_hours_which_are_read_again_when_they_begin() {
    let hours_change_at = Some(timestamp::format(papo_service::wall_time().plus(Duration::from_mins(1))));
    let off = ChosenPreferences { off_hours: true, hours_change_at, ..ChosenPreferences::default() };
    assert_eq!(ringing(true, off.clone()), "------");
    let mut harness = Harness::in_geral(true);
    harness.enter("/notify");
    harness.answer(Answer::Read(QueryReply::Preferences(off.into())));
    harness.wait(61);
    assert_eq!(harness.queries("preferences").len(), 2);
}

#[test]
fn a_burst_rings_once_and_a_change_on_another_device_is_read() {
    let mut harness = Harness::in_geral(true);
    (20..23).for_each(|index| harness.deliver(index, "bia", SendMessage::new("ana".into(), "oi".into())));
    assert_eq!(harness.lines().concat().matches('\x07').count(), 1);
    harness.tell(Event::Signal(Signal::PreferencesChanged));
    harness.wait(1);
    assert_eq!(harness.queries("preferences").len(), 1);
}
