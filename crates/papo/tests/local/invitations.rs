//! The first logins after an import.

use super::*;

#[test]
fn everybody_whose_account_is_unused_gets_a_link_to_it() {
    let [home, export] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let mut users = vec![
        json!({"id": "UA", "name": "ana", "profile": {"real_name": "=Lima, Ana", "email": "ana@example.org"}}),
        json!({"id": "UG", "name": "gil", "is_restricted": true}),
        json!({"id": "UD", "name": "dora", "deleted": true}),
        json!({"id": "UB", "name": "deploy", "is_bot": true}),
    ];
    users.extend((0..40).map(|number| json!({"id": format!("U{number}"), "name": format!("p{number}")})));
    let channels = json!([{"id": "C1", "name": "geral", "created": 1_600_000_000, "members": ["UA", "UG"]}]);
    fs::create_dir(export.path().join("geral")).expect("there is room");
    let day = json!([{"type": "message", "user": "UA", "text": "oi", "ts": "1600000001.000000"}]);
    for (file, content) in
        [("users.json", users.into()), ("channels.json", channels), ("geral/2020-09-13.json", day)]
    {
        fs::write(export.path().join(file), content.to_string()).expect("there is room");
    }
    let mut local = Local::new(&home, lowest_port(), &["--servidores=1", "--registration=closed"]);
    local.start();
    let tool =
        |words: &[&str]| papo_says(&[words, &[&format!("--ports={}", local.lowest), &local.keys()]].concat());
    tool(&["import", "--no-files", text(export.path())]);

    let table = tool(&["invite", "--all", "--page-url=https://papo.example/team/"]);
    let rows: Vec<_> =
        table.lines().filter_map(|it| it.split_once(",https://papo.example/team/#convite=")).collect();
    assert!(table.starts_with("\u{feff}name,display_name,email,link\n") && rows.len() == 42, "{table}");
    for (user, cells) in
        [("ana", "ana,\"'=Lima, Ana\",ana@example.org"), ("gil", "gil,gil,"), ("p39", "p39,p39,")]
    {
        let (_, invitation) = rows.iter().find(|row| row.0 == cells).expect(cells);
        let login = |user| {
            local.settle(
                "login",
                &json!({"user": user, "password": "um bom segredo", "invitation": invitation}),
            )
        };
        assert!(!login("p0").is_ok() && login(user).is_ok(), "{user}");
    }
    let people = tool(&["people"]);
    assert!(people.contains("guest") && !people.contains("admin"), "{people}");
    assert_eq!(tool(&["invite", "--all"]).matches(",convite.").count(), 39);
    for flag in ["--admin", "ana", "--page-url=papo.example"] {
        let ports = format!("--ports={}", local.lowest);
        assert_eq!(papo(&["invite", "--all", flag, &ports]).status.code(), Some(64), "{flag}");
    }
    local.stop();
}
