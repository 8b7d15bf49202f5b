use papo_slack::manifest::{MAX_BYTES, Manifest, ManifestError};
use proptest::prelude::*;
use serde_json::{Value, json};

const YAML: &str = r#"display_information:
  name: Deploys
  long_description: |
    ```
    /deploy *api* & more
    ```
features:
  app_home:
    home_tab_enabled: true
  agent_view:
    agent_description: Helps
    suggested_prompts: [{title: Status, message: What is live}]
  shortcuts:
    - name: Roll back
    - {name: Retry, type: message, callback_id: retry, icon: red}
  slash_commands:
    - command: /deploy
      description: "Publica a versão"
      usage_hint: [service]
      url: https://a.org/it's;deploy?key=secret
      should_escape: yes
    - command: /deploy
oauth_config:
  scopes:
    bot: [chat:write, users:read.email, &calls calls:read]
    user: [*calls]
settings:
  event_subscriptions:
    bot_events:
      - app_mention
      - team_join
      - link_shared
    request_url: ${HOST}/events
  bot_events: [message.im]
  socket_mode_enabled: true
  token_rotation_enabled: false
"#;

fn as_json() -> String {
    format!("{:#}\n", serde_yaml::from_str::<Value>(YAML).unwrap())
}

#[test]
fn a_manifest_gives_its_commands_and_what_is_lacking() {
    let lacks = [
        ("event", "link_shared"),
        ("shortcut", "Roll back"),
        ("user_token", "calls:read"),
        ("scope", "calls:read"),
        ("appearance", "long_description"),
        ("other", "/deploy"),
        ("other", "bot_events"),
        ("other", "icon"),
    ];
    let settings = json!({
        "events": ["app_mention", "team_join"], "home": true, "escaped_commands": ["deploy"],
        "shortcuts": [{ "type": "message", "callback_id": "retry", "name": "Retry", "description": null }],
        "assistant": true, "description": "Helps", "prompts": [{ "title": "Status", "message": "What is live" }],
    });
    let lacks = lacks.map(|(kind, name)| json!({ "kind": kind, "name": name }));
    let commands = json!([{ "name": "deploy", "description": "Publica a versão · [service]" }]);
    assert_eq!(
        json!(Manifest::read(YAML).unwrap()),
        json!({ "name": "Deploys", "commands": commands, "settings": settings, "wants_addresses": true, "lacks": lacks })
    );
    let other = Manifest::read(&YAML.replace("true", "no").replace("versão", &"é".repeat(300))).unwrap();
    assert_eq!(
        other.relay.unwrap(),
        "papo relay http://localhost:3000/events --command deploy='/it%27s;deploy'"
    );
    assert_eq!(other.commands[0].description.chars().count(), 200);
}

#[test]
fn copying_changes_nothing() {
    for text in [YAML, &as_json()] {
        for pasted in [
            format!("\u{feff}{}", text.replace('\n', "\r\n")),
            format!("Paste this:\n```yaml\n{text}```\nThen install it."),
            format!("\n---\n{text}").replace('\n', " \n    "),
            text.replace("  ", "\t"),
            text.replace(' ', "\u{a0}"),
            text.replace('"', "”"),
        ] {
            assert_eq!(Manifest::read(&pasted), Manifest::read(YAML), "{pasted}");
        }
    }
}

#[test]
fn a_refusal_names_its_cause() {
    let repeated = |anchor: String| format!("a: &a {anchor}\nb: [{}]", "*a,".repeat(1900));
    for (text, error) in [
        (" \n".to_owned(), ManifestError::Empty),
        ("a".repeat(MAX_BYTES + 1), ManifestError::TooLong),
        ("xoxb-123".to_owned(), ManifestError::NoManifest),
        ("```\na: b\nc: d: e".to_owned(), ManifestError::Syntax(3)),
        ("{\n\"a\" 1}".to_owned(), ManifestError::Syntax(2)),
        ("[".repeat(MAX_BYTES), ManifestError::TooComplex),
        ("- ".repeat(MAX_BYTES / 2), ManifestError::TooComplex),
        ("&a [*a, *a]".to_owned(), ManifestError::TooComplex),
        (repeated("q".repeat(20_000)), ManifestError::TooComplex),
        (repeated(format!("[{}]", "1,".repeat(1900))), ManifestError::TooComplex),
    ] {
        let (read, peak) = papo_fuzz::peak_of(|| Manifest::read(&text));
        assert_eq!(read, Err(error), "{text:.40}");
        assert!(peak < 7 << 20, "{peak} bytes for {text:.40}");
    }
}

proptest! {
    #![proptest_config(crate::fuzz::config(300))]

    #[test]
    fn a_corrupted_manifest_gives_printable_commands_or_an_error(corruptions in papo_fuzz::corruptions()) {
        for text in [YAML, &as_json()] {
            let bytes = papo_fuzz::corrupted(text.as_bytes(), YAML.as_bytes(), &corruptions);
            for command in Manifest::read(&String::from_utf8_lossy(&bytes)).into_iter().flat_map(|it| it.commands) {
                prop_assert!(!command.name.is_empty() && !(command.name + &command.description).contains(char::is_control));
            }
        }
    }
}
