//! The load of a drill, the test bot and the test write, in a chat that a team has set up.

use std::net::SocketAddr;

use papo_kit::{Examination, Expectations, Fixtures, LoadSettings, Reach, Verdict};

use super::*;

/// A chat with an administrator and a public channel.
struct Team {
    local: Local,
    reach: Reach,
    /// A token of the administrator, which also works while a second factor is required.
    ana: Value,
    _home: TempDir,
}

impl Team {
    fn set_up(servidores: u16, flags: &[&str]) -> Self {
        let home = tempfile::tempdir().expect("a directory");
        let count = format!("--servidores={servidores}");
        let mut local = Local::new(&home, lowest_port(), &[flags, &[&count]].concat());
        local.start();
        let address = |above: u16| SocketAddr::from(([127, 0, 0, 1], local.lowest + above));
        let reach = Reach {
            brokers: vec![address(2).into()],
            proxies: vec![address(1).into()],
            servidores: (1..=servidores)
                .map(|it| (format!("servidor-{it}"), address(15 + 10 * it)))
                .collect(),
            context: local.context(),
            ..Reach::default()
        };
        let mut team = Self { local, reach, ana: Value::Null, _home: home };
        let link = team.tool(&["setup"]);
        team.ana = team.enter("ana", &link);
        team.ask("setup", json!({"invitation": invitation(&link)}));
        team.ana = team.ask("token", json!({"name": "tests"}))["token"].clone();
        team.ask("channel", json!({"channel": "geral"}));
        team.ask("join", json!({"channel": "geral"}));
        team.ask("default_channel", json!({"channel": "geral"}));
        team
    }

    fn tool(&self, words: &[&str]) -> String {
        papo_says(&[words, &[&format!("--ports={}", self.local.lowest), &self.local.keys()]].concat())
    }

    /// Sends a request as the terminal does, whose key also works in the mode `strict`.
    #[track_caller]
    fn settle(&self, service: &str, data: &Value) -> PlainReply {
        let keys = keys::read(&self.client_keys()).expect("they are there");
        let context = ZmqContext::with_keys(keys).expect("libzmq has CURVE");
        PlainClient::with(&context, self.local.lowest + 2).settle(service, data)
    }

    fn client_keys(&self) -> PathBuf {
        self.local.data.join("keys").join(keys::CLIENTS)
    }

    /// Registers a name with an invitation or its link, and returns the session.
    fn enter(&self, user: &str, link: &str) -> Value {
        let login = json!({"user": user, "password": "um bom segredo", "invitation": invitation(link)});
        let answer = self.settle("login", &login);
        assert!(answer.is_ok(), "{answer:?}");
        answer.data["session"].clone()
    }

    /// Sends a request of the administrator, which must succeed.
    #[track_caller]
    fn ask(&self, service: &str, mut data: Value) -> Value {
        data["session"] = self.ana.clone();
        let answer = self.settle(service, &data);
        assert_ne!(answer.data["status"], "erro", "{service}: {answer:?}");
        answer.data
    }

    fn people(&self) -> Vec<String> {
        let people = self.ask("people", json!({}))["people"].as_array().expect("a list").clone();
        people.iter().map(|person| person["user"].as_str().expect("a name").to_owned()).collect()
    }

    /// The names of the channels in a backup, which has the private ones too.
    fn channels(&self) -> Vec<String> {
        let backup = self.tool(&["export", "-"]);
        let records = backup.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON"));
        let created = records.filter(|record| record["service"] == "channel");
        created.map(|record| record["channel"].as_str().expect("a name").to_owned()).collect()
    }

    /// Removes fixtures as `drill undo` does, which has only what was stored.
    fn undo(&self, journal: &Value) {
        let mut fixtures: Fixtures = serde_json::from_value(journal.clone()).expect("it was written so");
        fixtures.remove(&self.reach, PATIENCE).expect("they are removed");
    }

    fn test_bot(&self) -> Process {
        let arguments = vec![
            self.local.broker(),
            format!("--proxy={}", self.reach.proxies[0]),
            format!("--keys={}", self.client_keys().display()),
            "--users=2".to_owned(),
            "--rate=10".to_owned(),
        ];
        let mut bot =
            Process::new("bot", "cliente_automatico", arguments, self.local.data.with_file_name("bot.log"));
        bot.start();
        bot
    }
}

fn invitation(link: &str) -> Option<&str> {
    link.trim().rsplit("#convite=").next()
}

fn light_load() -> LoadSettings {
    LoadSettings {
        clients: 4,
        rate: 40.0,
        files: 4.0,
        duplicate_share: 0.2,
        deadline: PATIENCE,
        ..LoadSettings::default()
    }
}

#[test]
fn a_drill_talks_unseen_where_invitations_and_second_factors_are_required_and_leaves_nothing() {
    let mut team = Team::set_up(3, &["--registration=invite", "--mode=strict"]);
    team.tool(&["second-factor", "require"]);
    let mut fixtures = Fixtures::plan(&light_load());
    let load = fixtures.create(&team.reach, &light_load(), PATIENCE).expect("an operator may");
    let journal = json!(fixtures);
    assert!(!journal.to_string().contains("papo_"), "a token is stored: {journal}");

    let examination = Examination::begin(&team.reach, &load, PATIENCE).expect("messages flow");
    team.ask("publish", json!({"channel": "geral", "message": "bom dia"}));
    examination.load.wait_for_more(100, PATIENCE).expect("messages flow");
    until("all kinds of files are sent", PATIENCE, || (examination.load.confirmed_files() > 8).then_some(()));
    for (service, data) in [
        ("channels", json!({})),
        ("about", json!({"channel": "geral"})),
        ("sync", json!({"since": 0})),
        ("unread", json!({})),
        ("activity", json!({})),
        ("notices", json!({})),
        ("search", json!({"query": "diz"})),
    ] {
        let seen = team.ask(service, data).to_string();
        assert!(!seen.contains("drill-"), "{service}: {seen}");
    }
    let seen = examination.finish(PATIENCE).expect("everything is read");
    let evidence = seen.judge("a-test", None, &Expectations::default()).evidence;
    assert_eq!(evidence.verdict, Verdict::Pass, "{:#?}", evidence.because);
    assert!(evidence.files.kept > 0 && seen.load.failures.is_empty(), "{:#?}", seen.load.failures);
    assert!(team.tool(&["export", "-"]).contains(" diz "));

    team.undo(&journal);
    assert_eq!((team.people(), team.channels()), (vec!["ana".to_owned()], vec!["geral".to_owned()]));
    let backup = until("the private messages are erased", PATIENCE, || {
        Some(team.tool(&["export", "-"])).filter(|backup| !backup.contains(" diz "))
    });
    assert!(
        backup.contains("bom dia") && !backup.contains("drill-") && !backup.contains("ensaio-"),
        "{backup}"
    );
    team.undo(&journal);
    team.local.stop();
}

#[test]
fn undoing_a_drill_spares_namesakes_also_if_it_died_before_it_stored_the_ids() {
    let mut team = Team::set_up(1, &["--registration=invite"]);
    for has_ids in [true, false] {
        let (mut people, mut channels) = (team.people(), team.channels());
        let mut fixtures = Fixtures::plan(&light_load());
        let planned = json!(fixtures);
        let load = fixtures.create(&team.reach, &light_load(), PATIENCE).expect("an operator may");
        let [owner, person, bot, member] =
            [0, 1, 2, 3].map(|number| planned["bots"][number]["name"].as_str().expect("a name").to_owned());

        team.ask("deactivate", json!({"user": owner}));
        team.ask("forget", json!({"user": person}));
        team.enter(&person, &team.tool(&["invite"]));
        team.ask("forget", json!({"user": bot}));
        team.tool(&["bot", &bot]);
        // The drill's bot owns this channel in the end, so only the id protects it.
        let channel = &load.channels[0];
        team.ask("delete_channel", json!({"channel": channel}));
        team.ask("channel", json!({"channel": channel, "private": true}));
        team.ask("invite", json!({"channel": channel, "user": member}));
        team.ask("transfer", json!({"channel": channel, "user": member}));

        team.undo(&if has_ids { json!(fixtures) } else { planned });
        people.extend([person, bot]);
        channels.push(channel.clone());
        assert_eq!((team.people(), team.channels()), (people, channels), "with ids: {has_ids}");
    }
    team.local.stop();
}

#[test]
fn a_drill_that_died_before_it_created_anything_can_be_undone_again_and_again() {
    let mut team = Team::set_up(1, &["--registration=closed"]);
    let journal = json!(Fixtures::plan(&light_load()));
    for _ in 0..2 {
        team.undo(&journal);
        assert_eq!((team.people(), team.channels()), (vec!["ana".to_owned()], vec!["geral".to_owned()]));
    }
    team.local.stop();
}

#[test]
fn the_test_write_and_the_test_bot_work_after_the_setup() {
    let mut team = Team::set_up(1, &[]);
    team.tool(&["status", "--write"]);
    let mut bot = team.test_bot();
    until("the bot talks", PATIENCE, || {
        assert!(bot.ended().is_none(), "{}", bot.log_tail(50));
        team.ask("history", json!({"channel": "geral"})).to_string().contains(" diz ").then_some(())
    });
    assert_eq!(bot.terminate(), ProcessExit::Exited(0), "{}", bot.log_tail(50));
    team.local.stop();
}

#[test]
fn where_invitations_are_required_the_test_write_is_invisible_and_the_test_bot_says_why_it_ends() {
    let mut team = Team::set_up(1, &["--registration=invite"]);
    // The test write has this author.
    team.enter("papo", &team.tool(&["invite"]));
    let visible =
        || (team.ask("sync", json!({"since": 0}))["messages"].clone(), team.tool(&["audit"]), team.people());
    let before = visible();
    team.tool(&["status", "--write"]);
    assert_eq!(visible(), before);
    assert!(!team.tool(&["export", "-"]).contains("status --write"));

    let mut bot = team.test_bot();
    assert_eq!(until("the bot ends", PATIENCE, || bot.ended()), ProcessExit::Exited(1));
    assert!(bot.log_tail(50).contains("invitation"), "{}", bot.log_tail(50));
    team.local.stop();
}
