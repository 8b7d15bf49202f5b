use papo_client::Operation;
use papo_client::operation::{Leave, SendMessage, SendToChannel};

use super::*;

const OPEN: Here<'_> = Here { user: Some("ana"), channel: Some("geral"), title: Some("praça") };

/// The action for a line while `geral` is the current channel.
fn said(line: &str) -> String {
    come_to(parse(line, true, &TALK), &OPEN)
}

/// The action for a line without a current channel.
fn typed(line: &str) -> String {
    come_to(parse(line, false, &TALK), &Here::default())
}

fn come_to(line: Line, here: &Here<'_>) -> String {
    let Line::Command(form) = line else { panic!("it is {line:?}") };
    match form.run(here, &KnownNames::default()).expect("it makes sense") {
        Action::Do(operation, _) => done(operation),
        action => format!("{action:?}"),
    }
}

fn done(operation: impl Into<Operation>) -> String {
    serde_json::to_string(&operation.into()).expect("it is plain data")
}

fn publish(channel: &str, text: &str) -> String {
    done(SendToChannel::new(channel.into(), text.into()))
}

fn message(to: &str, text: &str) -> String {
    done(SendMessage::new(to.into(), text.into()))
}

#[test]
fn a_complete_command_fits_on_one_line() {
    assert_eq!(typed("login ana"), r#"Login("ana")"#);
    assert_eq!(typed("msg ana olá"), message("ana", "olá"));
    assert_eq!(typed("publish geral bom dia"), publish("geral", "bom dia"));
    assert_eq!(typed("canal geral"), r#"Create { channel: "geral", private: false }"#);
    assert_eq!(typed("entrar #geral"), r#"Enter("geral")"#);
    assert_eq!(typed("sair-do-canal geral"), done(Leave { channel: "geral".into() }));
    assert_eq!(typed("listar"), "Query(Users(Users))");
    assert_eq!(typed("CANAIS"), "Channels");
    assert_eq!(typed("sair"), "Quit");
    assert!(matches!(parse("sair agora", false, &TALK), Line::Mistake(_)));
    assert!(matches!(parse("\u{feff} \t ", true, &TALK), Line::Empty));
}

#[test]
fn a_known_name_of_several_words_needs_no_quotes() {
    let mut known = KnownNames::default();
    ["Zé", "Zé da Silva"].into_iter().for_each(|name| known.users.insert(name));
    for (line, to, text) in [
        ("msg zé da silva oi, Zé", "Zé da Silva", "oi, Zé"),
        ("msg Zé da cá", "Zé", "da cá"),
        ("msg \"Zé\" da Silva veio?", "Zé", "da Silva veio?"),
    ] {
        let Line::Command(form) = parse(line, false, &TALK) else { panic!("it is complete") };
        let Ok(Action::Do(operation, _)) = form.run(&OPEN, &known) else { panic!("it makes sense") };
        assert_eq!(done(operation), message(to, text));
    }
}

#[test]
fn in_a_channel_plain_text_is_a_message() {
    for text in [
        "bom dia",
        "?",
        "login não está funcionando",
        "canal errado, desculpa",
        "sair agora não dá",
        "entrar sem bater?",
        "sair",
        "apagar",
        "login",
        "- item\n\tmsg = 1\n  fim",
        "// entrar aqui",
        "/* nota */",
        "/usr/bin/papo não abre",
    ] {
        assert_eq!(said(text), publish("geral", text));
        assert_eq!(pasted(text, true), [text]);
    }
}

#[test]
fn in_a_channel_commands_start_with_a_slash() {
    assert_eq!(said("/login bia"), r#"Login("bia")"#);
    assert_eq!(said("/canal novo"), r#"Create { channel: "novo", private: false }"#);
    assert_eq!(said("/sair-do-canal"), done(Leave { channel: "geral".into() }));
    assert_eq!(said("/SAIR"), "Quit");
    assert_eq!(said("/dizer /tmp está cheio"), publish("geral", "/tmp está cheio"));
    assert!(matches!(parse("/tmp está cheio", true, &TALK), Line::Mistake(_)));
}

#[test]
fn text_that_looks_like_a_command_is_never_published() {
    let lines = [
        "msg ana segredo",
        "/msg ana segredo",
        " /msg ana segredo",
        "msg\u{a0}ana segredo",
        "/msg\u{3000}ana\tsegredo",
        "\u{feff}/msg ana segredo",
        "\u{200b}msg ana segredo",
        "\u{200e} \u{2068}msg ana segredo",
        "m\u{ad}sg ana segredo",
        "／msg ana segredo",
        "⁄msg ana segredo",
        "Msg ana segredo",
    ];
    for line in lines {
        assert_eq!(said(line), message("ana", "segredo"), "{line:?}");
    }
    assert_eq!(said("sair‑do‑canal geral"), done(Leave { channel: "geral".into() }));
    for line in [
        "/ msg ana segredo",
        "\"msg ana segredo\"",
        "“/msg ana segredo”",
        "`/entrar jogos`",
        "> msg ana segredo",
        "//msg ana segredo",
        "ana> msg ana segredo",
        "ana@#geral> /msg ana segredo",
        "• /msg ana segredo",
        "\\msg ana segredo",
    ] {
        assert!(matches!(parse(line, true, &TALK), Line::Mistake(_)), "{line:?}");
    }
}

#[test]
fn pasted_commands_are_executed_one_by_one() {
    for (text, open) in [
        ("oi\n/msg ana segredo", true),
        ("msg ana segredo\nmsg bia outro", true),
        ("canal geral\ncanal jogos", false),
        ("ana\nentrar geral", false),
    ] {
        assert_eq!(pasted(text, open), text.lines().collect::<Vec<_>>());
    }
    let text = "msg ana uma lista:\n- um\n- dois";
    assert_eq!(pasted(text, false), [text], "a message has many lines");
}

#[test]
fn a_message_equal_to_a_command_name_gets_a_hint() {
    let hint = |line| match parse(line, true, &TALK) {
        Line::Command(form) => form.hint(),
        other => panic!("{line:?} is {other:?}"),
    };
    assert!(hint("sair").is_some_and(|hint| hint.contains("/sair")));
    assert_eq!(hint("sair agora não dá"), None);
    assert_eq!(hint("/sair"), None);
}

#[test]
fn spaces_inside_a_text_are_kept() {
    assert_eq!(typed("publish geral  a  b "), publish("geral", "a  b"));
}

#[test]
fn names_with_spaces_are_quoted_before_other_arguments() {
    assert_eq!(typed("msg \"ana maria\" olá \"querida\""), message("ana maria", "olá \"querida\""));
    assert_eq!(typed("entrar bate papo"), r#"Enter("bate papo")"#);
    assert_eq!(typed("entrar \"bate papo\""), r#"Enter("bate papo")"#);
}

fn ask(line: Line) -> Form {
    match line {
        Line::Ask(form) => form,
        other => panic!("it asks for nothing: {other:?}"),
    }
}

#[test]
fn only_missing_arguments_are_requested_in_order() {
    let form = ask(parse("publish", true, &TALK));
    assert_eq!(form.question(), "Canal");
    let form = ask(form.fill("geral"));
    assert_eq!(form.question(), "Mensagem");
    assert!(matches!(form.clone().fill(" \u{a0}"), Line::Empty), "an empty answer gives it up");
    assert_eq!(come_to(form.fill(" bom  dia "), &OPEN), publish("geral", "bom  dia"));
    assert_eq!(ask(parse("msg ana", true, &TALK)).question(), "Mensagem");
}

#[test]
fn a_command_typed_instead_of_an_answer_is_executed() {
    let form = ask(parse("publish geral", true, &TALK));
    assert_eq!(come_to(form.fill("/msg ana segredo"), &OPEN), message("ana", "segredo"));
}

#[test]
fn new_command_words_keep_their_old_meaning_without_a_slash() {
    for word in all().filter(|command| !command.is_basic()).flat_map(|command| command.words) {
        assert_eq!(come_to(parse(word, false, &LOGIN), &OPEN), format!("Login({word:?})"));
        for text in [format!("{word} ^a oi"), format!("- /{word}")] {
            assert_eq!(said(&text), publish("geral", &text));
        }
    }
}

#[test]
fn deactivate_is_another_word_for_expel_and_needs_a_slash() {
    for word in ["deactivate", "desativar"] {
        assert_eq!(said(&format!("/{word} bia")), said("/expel bia"));
        assert_eq!(come_to(parse(word, false, &LOGIN), &OPEN), format!("Login({word:?})"));
    }
}

#[test]
fn a_message_is_named_before_the_other_arguments() {
    for (line, action) in [
        ("/edit ^b bom  dia", r#"On(Label(Label(1)), Edit("bom  dia"))"#),
        ("/editar ^_^ oi", r#"On(LastOwn, Edit("^_^ oi"))"#),
        ("/edit", "On(LastOwn, Draft)"),
        ("/reply ^12 @bia sim", r#"On(Index(12), Reply("@bia sim"))"#),
        ("/react :tada:", r#"On(Last, React { emoji: "🎉", remove: false })"#),
        ("/react :party-parrot:", r#"On(Last, React { emoji: ":party-parrot:", remove: false })"#),
        ("/unreact ^a +1", r#"On(Label(Label(0)), React { emoji: "👍", remove: true })"#),
        ("/delete ^a", "On(Label(Label(0)), Delete)"),
        ("/open https://papo.example/#/m/1f-2e", r#"Open("1f-2e")"#),
        ("/group @bia,caio \"ana maria\"", r#"Group(["bia", "caio", "ana maria"])"#),
    ] {
        assert_eq!(said(line), action);
    }
    for line in ["/reply segredo", "/edit ^a1 oi"] {
        assert!(matches!(parse(line, true, &TALK), Line::Mistake(_)), "{line}");
    }
}

#[test]
fn files_go_to_the_conversation_that_is_named_before_them() {
    for (line, action) in [
        ("/upload a.png @bia look", r#"Upload(Here, "a.png @bia look")"#),
        ("/enviar @\"ana maria\" a.png", r#"Upload(Exactly(User("ana maria")), "a.png")"#),
        ("/send #obras a.png", r#"Upload(Exactly(Channel("obras")), "a.png")"#),
        ("/upload ^b a.png", r#"On(Label(Label(1)), Upload("a.png"))"#),
        ("/download", r#"On(Last, Download(""))"#),
        ("/download cafe", r#"On(Last, Download("cafe"))"#),
        ("/baixar ^12 my files", r#"On(Index(12), Download("my files"))"#),
    ] {
        assert_eq!(said(line), action);
    }
    let by_id = said("/download 00000000000000ab here");
    assert!(by_id.starts_with("Download("), "{by_id}");
    assert_eq!(said("/download https://papo.example/api/v1/files/00000000000000ab?download here"), by_id);
}

#[test]
fn neither_a_path_nor_the_text_of_a_private_file_is_published() {
    let form = ask(parse("/upload", true, &TALK));
    assert_eq!(come_to(form.clone().fill("/home/ana/a.png"), &OPEN), r#"Upload(Here, "/home/ana/a.png")"#);
    assert_eq!(come_to(form.fill("/quit"), &OPEN), "Quit");
    let text = "/upload @bia a.png one\ntwo";
    assert_eq!(pasted(text, true), [text]);
}

#[test]
fn a_channel_is_deleted_only_if_its_name_is_repeated() {
    let run = |line: Line| match line {
        Line::Command(form) => form.run(&OPEN, &KnownNames::default()),
        other => panic!("{other:?}"),
    };
    let form = ask(parse("/delete-channel", true, &TALK));
    for (name, is_deleted) in [("geral", true), ("#Praça", true), ("jogos", false), ("sim", false)] {
        assert_eq!(run(form.clone().fill(name)).is_ok(), is_deleted, "{name}");
    }
}

#[test]
fn every_command_word_is_unique() {
    let words: Vec<_> = all().flat_map(|command| command.words).collect();
    for (number, word) in words.iter().enumerate() {
        assert!(!words[..number].contains(word), "{word}");
    }
}

#[test]
fn private_commands_of_other_chats_are_never_published() {
    for word in ["/dm", "/query", "/W", "/whisper", "/tell", "/PRIVMSG"] {
        let line = format!("{word} @ana segredo");
        let Line::Mistake(text) = parse(&line, true, &TALK) else { panic!("{line} is accepted") };
        assert!(text.contains("/msg USUÁRIO MENSAGEM") && !text.contains("segredo"), "{text}");
        assert!(matches!(parse(&format!("> {line}"), true, &TALK), Line::Mistake(_)), "{line}");
        assert_eq!(pasted(&format!("oi\n{line}"), true), ["oi", &line]);
    }
    for line in ["msg @ana segredo", "\u{200e}/msg ana segredo"] {
        assert_eq!(pasted(&format!("oi\n{line}"), true), ["oi", line]);
    }
    assert_eq!(pasted("as rotas:\n/query\n/dm", true).len(), 1);
    assert!(matches!(parse("/me dança", true, &TALK), Line::Mistake(_)));
}

#[test]
fn pasted_text_is_sent_as_it_is() {
    for text in ["main.rs:100:5 fd00:100::1 https://a.example/:x:/", "    if a:\n        b()"] {
        assert_eq!(said(text), publish("geral", text));
    }
}

#[test]
fn the_sign_before_a_name_is_ignored_unless_it_belongs_to_the_name() {
    let mut known = KnownNames::default();
    ["Ana", "Ana Maria"].into_iter().for_each(|name| known.users.insert(name));
    ["geral", "#1", "bate papo"].into_iter().for_each(|name| known.channels.insert(name));
    let create = |name| format!("Create {{ channel: {name:?}, private: false }}");
    for (line, expected) in [
        ("/canal #geral", create("geral")),
        ("/canal ##novo", create("novo")),
        ("/entrar #1", r##"Enter("#1")"##.to_owned()),
        ("/entrar ##1", r##"Enter("#1")"##.to_owned()),
        ("/publicar #bate papo oi", publish("bate papo", "oi")),
        ("/msg @ana maria segredo", message("Ana Maria", "segredo")),
        ("/msg @\"ana maria\" segredo", message("Ana Maria", "segredo")),
        ("/msg @\"ana\" Maria veio?", message("Ana", "Maria veio?")),
    ] {
        let Line::Command(form) = parse(line, true, &TALK) else { panic!("{line} is incomplete") };
        let action = match form.run(&OPEN, &known).expect("it makes sense") {
            Action::Do(operation, _) => done(operation),
            action => format!("{action:?}"),
        };
        assert_eq!(action, expected, "{line}");
    }
}

#[test]
fn the_limits_of_links_and_pauses_are_understood_or_refused() {
    use papo_client::operation::{CreateInvitationLink, PauseNotifications};

    for (limits, uses, seconds) in [
        ("", None, None),
        ("20", Some(20), None),
        ("2h 5", Some(5), Some(7200)),
        ("1 nunca", Some(1), Some(0)),
    ] {
        assert_eq!(
            said(&format!("/invitation-link {limits}")),
            done(CreateInvitationLink::new(uses, seconds))
        );
    }
    for (line, seconds) in [("/pause", None), ("/pausar 30 min", Some(1800)), ("/resume", Some(0))] {
        assert_eq!(said(line), done(PauseNotifications { seconds }));
    }
    assert_eq!(said("/avisos bate papo MENCOES"), r#"Notify(Named("bate papo"), Mentions)"#);
    let links = ["0", "0d", "20 days", "5 6", "1d never", "9999d"].map(|it| format!("/invitation-link {it}"));
    for line in
        links.iter().map(String::as_str).chain(["/pause off", "/pause 30", "/notify geral", "/revoke x"])
    {
        let Line::Command(form) = parse(line, true, &TALK) else { panic!("{line} is incomplete") };
        assert!(form.run(&OPEN, &KnownNames::default()).is_err(), "{line}");
    }
}
