//! What searches find, and for whom.

use std::cell::Cell;
use std::ops::RangeInclusive;
use std::time::Duration;

use papo_chat::query::{Asker, Plan};
use papo_chat::search::{Coverage, Document, SearchIndex, Segment, terms};
use papo_fuzz::samples::{name, operation_at};
use papo_protocol::log::Payload;
use papo_protocol::query::{BadKey, QueryHandler, Search};
use papo_protocol::search::{Matcher, Phrase, Words, highlighted_spans};
use proptest::prelude::*;

use super::*;

fn search(chat: &mut MemoryChat, user: &str, query: &str) -> Value {
    chat.ask(user, "search", json!({"query": query, "limit": 50})).expect("every text is a query")
}

fn hits(chat: &mut MemoryChat, user: &str, query: &str) -> Vec<Index> {
    indices(&search(chat, user, query)["messages"])
}

#[test]
fn words_are_found_in_any_spelling_and_highlighted_as_written() {
    let none = Value::Null;
    for (text, query, highlights) in [
        ("O **Orçamento** saiu, o ORCAMENTO!", "orcamento", json!(["Orçamento", "ORCAMENTO"])),
        ("Sa\u{303}o Paulo", "SÃO", json!(["Sa\u{303}o"])),
        (
            "ｆｕｌｌ Straße Łódź İzmir Papo™",
            "full strasse lodz izmir papo",
            json!(["ｆｕｌｌ", "Straße", "Łódź", "İzmir", "Papo"]),
        ),
        ("Привет, ΟΔΌΣ", "привет οδος", json!(["Привет", "ΟΔΌΣ"])),
        ("كَتَبَ", "كتب", json!(["كَتَبَ"])),
        ("किताब", "कताब", none.clone()),
        ("casamento", "\"casa\"", none.clone()),
        ("casamento na casa", "casa*", json!(["casamento", "casa"])),
        ("bom dia", "dia bom", json!(["dia", "bom"])),
        ("bom dia", "bom tarde", none.clone()),
        ("Bom, dia", "\"bom dia\"", json!(["Bom, dia"])),
        ("bom dia", "“dia bom”", none.clone()),
        ("bom bom dia", "\"bom dia", json!(["bom dia"])),
        ("bom dia", "\"bom di\"*", json!(["bom dia"])),
        ("veja user_id em a.b/c", "user_id a.b", json!(["user_id", "a.b"])),
        ("我明天去北京开会", "北京", json!(["北京"])),
        ("北方的京剧", "北京", none.clone()),
        ("东北，京城", "北京", none.clone()),
        ("用Rust写", "rust", json!(["Rust"])),
        ("新しいｶﾞｲﾄﾞです", "ガイド", json!(["ｶﾞｲﾄﾞ"])),
        ("かき", "がき", none.clone()),
        ("서울에서 안녕ㅠㅠ", "서울 안녕", json!(["서울", "안녕"])),
        ("한국", "하", none.clone()),
        ("ฉันรักภาษาไทยมาก", "ภาษาไทย", json!(["ภาษาไทย"])),
        ("feito👍🏽", "👍", json!(["👍🏽"])),
        ("feito **:tada::+1:**", "🎉 👍", json!([":tada:", ":+1:"])),
        ("feito 🎉 ❤️", ":tada: :heart:", json!(["🎉", "❤️"])),
        ("main.rs:100: e :100:5", "💯", none.clone()),
        ("a::b::c", "b", json!(["b"])),
        ("this AND that, NEAR(x)", "and NEAR( -x ^that", json!(["AND", "NEAR", "x", "that"])),
        ("de: Zed, before:logo", "de: zed \"before:logo\"", json!(["before:logo", "de: Zed"])),
        ("an invoice, two Invoices", "invoice", json!(["invoice", "Invoices"])),
        ("a NullPointerException", "pointer -nothing", json!(["NullPointerException"])),
        ("tea and milk", "tea OR coffee OR milk", json!(["tea", "milk"])),
        ("???", "???", none.clone()),
        ("nada", "", none),
    ] {
        let mut chat = team();
        say(&mut chat, "ana", "geral", text);
        assert_eq!(
            search(&mut chat, "bia", query)["messages"][0]["highlights"],
            highlights,
            "{query} in {text}"
        );
    }
}

#[test]
fn a_word_finds_its_forms_and_the_names_that_it_is_a_part_of() {
    // A text, the queries that find it, and those that do not.
    for (text, finding, missing) in [
        ("invoice", "invoices|invoicing|inv|in*", "\"invoices\"|in|voice"),
        ("deploying", "deployed|deploys|deployment|deploy -deployed", "\"deploy\"|deploy -deploying"),
        ("stop the query, fix a PR", "stopped|queries|fixes|prs", "st|f|stop -queries"),
        ("not a str", "a", "noted|notes|string"),
        ("reunião aprovada, item, papéis", "reuniões|reunioes|aprovou|itens|papel", "reuniram"),
        ("reuniões e ações", "reunião|acao", "\"reunião\""),
        (
            "NullPointerException.java",
            "NullPointer|PointerException|exceptions|pointers|Exception.java",
            "\"pointer\"|ointer",
        ),
        ("HTTPServer getUserId relatórioAnual", "server|id|user_id|anual", "us"),
        ("src/user_name.rs email", "userName|name.rs|src/use|e-mail", "name.r"),
        ("PROJ-1234 500ms b85a22c0f1", "1234|500|b85a22c0", "PROJ-123|22"),
        ("rm -rf --force -1", "rm -rf|--force|-1", "force -rm|-\"rm rf\""),
        ("http://x std::io error:timeout de::Error", "http://x|std::io|error:timeout|de::Error", "std::fs"),
        ("on:click {\"type\":\"a\"} is unread", "on:click|type:a", "is:unread|unread -on:click"),
        ("Date: 2024-01-05", "Date: 2024-01-05", "date:2024-01-05"),
        ("tea or milk", "OR|tea AND milk|chá OU tea|(rum OR tea) milk", "rum or tea|rum OR tea sugar"),
    ] {
        let mut chat = team();
        say(&mut chat, "ana", "geral", text);
        for (queries, expected) in [(finding, 1), (missing, 0)] {
            for query in queries.split('|') {
                assert_eq!(hits(&mut chat, "bia", query).len(), expected, "{query} in {text}");
            }
        }
    }
}

#[test]
fn the_filters_of_other_chats_are_understood_or_named() {
    let mut chat = team();
    let [picture, paper] = ["Tela.PNG", "ata.pdf"].map(|name| {
        let file = chat.upload("ana", name, b"GIF", true).unwrap();
        chat.must("ana", "publish", json!({"channel": "geral", "message": "awww.ok", "files": [file]}))
    });
    let link = say(&mut chat, "ana", "geral", "[plano](https://example.org)");
    let secret = say(&mut chat, "ana", "cofre", "oi");
    let answer = reply(&mut chat, "caio", link);
    chat.must("ana", "edit", json!({"target": secret, "message": "oi @bia", "mentions": ["bia"]}));
    chat.must("ana", "pin", json!({"target": secret}));
    chat.must("bia", "save", json!({"target": paper}));
    for (target, emoji, remove) in [(link, "👍🏽", false), (paper, "🎉", false), (paper, "🎉", true)]
    {
        chat.must("ana", "react", json!({"target": target, "emoji": emoji, "remove": remove}));
    }
    for (queries, expected) in [
        ("has:link|has: links|TEM:link|has:reaction|has::+1:|tem:👍", vec![link]),
        ("has:file|tem:anexo|ext:pdf ext:png|has:image OR is:saved", vec![paper, picture]),
        ("has:image|tem:imagem|has:file -ext:.PDF", vec![picture]),
        ("is:saved|is:starred|é:salva", vec![paper]),
        ("has:pin|is:pinned|pinned:true|mentions:me|to:@bia|is:mentioned", vec![secret]),
        ("is:thread|é:resposta|pinned:false -has:file -has:link", vec![answer]),
        ("has::tada:|has:video|mentions:caio|has:link has:file", vec![]),
    ] {
        for query in queries.split('|') {
            let page = search(&mut chat, "bia", query);
            assert_eq!((&indices(&page["messages"]), &page["unknown"]), (&expected, &Value::Null), "{query}");
        }
    }
    assert_eq!(hits(&mut chat, "caio", "is:pinned OR is:saved OR mentions:bia OR -in:geral"), [0; 0]);
    for (key, filters) in [
        ("unsupported", "is:unread|-has:poll|topic:plano|hasmy::eyes:|has::nonesuch:|has:"),
        ("bad_dates", "on:someday|during: 2026-13"),
        ("unknown", "with:zed|from: zed|-in:nowhere"),
    ] {
        for filter in filters.split('|') {
            let page = search(&mut chat, "bia", &format!("plano {filter}"));
            assert_eq!([&page[key], &page["unknown"]], [&json!([filter]); 2]);
        }
    }
}

#[test]
fn filters_name_people_and_conversations_in_both_languages() {
    let mut chat = team();
    chat.must("José Lima", "login", json!({"hash": "$argon2id$"}));
    chat.must("caio", "profile", json!({"display_name": "Caio Souza", "display_key": "caio souza"}));
    let of_ana = say(&mut chat, "ana", "geral", "plano");
    let of_caio = say(&mut chat, "caio", "geral", "plano");
    let of_jose = say(&mut chat, "José Lima", "geral", "outro");
    let secret = say(&mut chat, "bia", "cofre", "plano");
    let private = chat.must("ana", "message", json!({"dst": "bia", "message": "plano"}));
    let note = chat.must("bia", "message", json!({"dst": "bia", "message": "plano"}));
    chat.must("ana", "rename", json!({"channel": "cofre", "title": "Reunião Secreta"}));
    for (query, expected) in [
        ("plano", vec![note, private, secret, of_caio, of_ana]),
        ("plano from:ana", vec![private, of_ana]),
        ("DE:@Ana em:#geral", vec![of_ana]),
        ("from: @ana from:caio in:geral", vec![of_caio, of_ana]),
        ("de:\"caio souza\"", vec![of_caio]),
        ("from:@\"jose lima\"", vec![of_jose]),
        ("from:jose", vec![of_jose]),
        ("from:jose from:ana from:\"caio souza\" in:gerál", vec![of_jose, of_caio, of_ana]),
        ("from:Caio Souza plano", vec![of_caio]),
        ("from:@Caio Souza", vec![of_caio]),
        ("from:souza", vec![of_caio]),
        ("from:Souza Caio plano", vec![of_caio]),
        ("from:\"lima jose\"", vec![of_jose]),
        ("sender: José Lima channel: geral", vec![of_jose]),
        ("from:caio lima", vec![]),
        ("in:Reunião Secreta plano", vec![secret]),
        ("plano -in:geral -from:me", vec![private]),
        ("(from:lima OR in:cofre)", vec![secret, of_jose]),
        ("with:@ana", vec![private]),
        ("is:dm", vec![note, private]),
        ("to:me", vec![private]),
        ("to:ana", vec![]),
        ("de:eu", vec![note, secret]),
        ("in:@ana", vec![private]),
        ("in:ana in:cofre", vec![private, secret]),
        ("in:me", vec![note]),
        ("in:#reuniao-secreta", vec![secret]),
        ("in:secreta reunião plano", vec![secret]),
    ] {
        assert_eq!(hits(&mut chat, "bia", query), expected, "{query}");
    }
    let found = search(&mut chat, "bia", "in:ana in:cofre")["messages"].take();
    assert_eq!(
        [&found[0]["with"], &found[1]["channel"], &found[1]["title"]],
        ["ana", "cofre", "Reunião Secreta"]
    );
    let unknown = json!({"messages": [], "more": false, "unknown": ["from:\"zé ninguém\"", "in:#ana"]});
    assert_eq!(search(&mut chat, "bia", "plano from:\"zé ninguém\" in:#ana in:geral"), unknown);
}

#[test]
fn filters_name_webhooks_and_deactivated_authors() {
    let mut chat = team();
    chat.invite("eva", true);
    chat.must("ana", "hook", json!({"name": "Build Bot", "channel": "geral"}));
    chat.must("ana", "hook", json!({"name": "segredos", "channel": "cofre"}));
    let alert = chat.must("Build Bot", "publish", json!({"channel": "geral", "message": "plano"}));
    let of_caio = say(&mut chat, "caio", "geral", "plano");
    chat.must("eva", "deactivate", json!({"user": "caio"}));
    for (query, expected) in [
        ("from:build bot plano", vec![alert]),
        ("plano -from:\"@Build Bot\"", vec![of_caio]),
        ("from:@caio", vec![of_caio]),
        ("from:caio from:\"build bot\"", vec![of_caio, alert]),
    ] {
        assert_eq!(hits(&mut chat, "bia", query), expected, "{query}");
    }
    chat.must("dora", "join", json!({"channel": "geral"}));
    chat.must("eva", "guest", json!({"user": "dora"}));
    assert_eq!(hits(&mut chat, "dora", "from:build bot"), [alert]);
    assert_eq!(search(&mut chat, "dora", "from:segredos")["unknown"], json!(["from:segredos"]));
}

#[test]
fn a_webhook_hides_no_person_from_a_filter() {
    let mut chat = team();
    for (name, channel) in [("me", "geral"), ("caio plano", "geral"), ("Souza", "cofre")] {
        chat.must("ana", "hook", json!({"name": name, "channel": channel}));
    }
    chat.must("caio", "profile", json!({"display_name": "Caio Souza"}));
    let of_caio = say(&mut chat, "caio", "geral", "plano");
    for query in ["from:me", "from:@caio plano", "from:souza"] {
        assert_eq!(hits(&mut chat, "caio", query), [of_caio], "{query}");
    }
}

#[test]
fn a_filter_names_a_group_by_exactly_its_members() {
    let mut chat = team();
    let [small, _] = [json!(["bia", "caio"]), json!(["bia", "caio", "dora"])].map(|users| {
        chat.must("ana", "group", json!({"users": users}));
        let channels = chat.ask("ana", "directory", json!({})).expect("she may ask")["channels"].take();
        let group = list(&channels).last().and_then(|entry| entry["channel"].as_str()).expect("it is listed");
        say(&mut chat, "ana", group, "plano")
    });
    assert_eq!(hits(&mut chat, "bia", "plano in:@Caio,@ana"), [small]);
    assert_eq!(hits(&mut chat, "bia", "in:@ana,@bia,@caio"), [small]);
    assert!(hits(&mut chat, "dora", "in:@ana,@caio").is_empty());
}

#[test]
fn dates_leave_out_the_period_that_they_name_in_the_askers_zone() {
    let mut chat = team();
    // On 3, 4 and 5 November 2025, at 21:14 UTC.
    let [third, fourth, fifth] = [0, 24, 24].map(|hours| {
        chat.time = chat.time.plus(Duration::from_hours(hours));
        say(&mut chat, "ana", "geral", "oi")
    });
    for (query, utc_offset, expected) in [
        ("before:2025-11-04", 0, vec![third]),
        ("oi depois:04/11/2025", 0, vec![fifth]),
        ("after:2025-11-03 antes:hoje", 0, vec![fourth]),
        ("after:yesterday", 0, vec![fifth]),
        ("after:2025-11-04", 180, vec![fifth, fourth]),
        ("after:2025-10 before:2026", -180, vec![fifth, fourth, third]),
        ("after:11/2025", 0, vec![]),
        ("after:0001 before:9999-12-31", 0, vec![fifth, fourth, third]),
        ("after:9999", 0, vec![]),
        ("on:2025-11-04", 0, vec![fourth]),
        ("on:2025-11-04", 180, vec![third]),
        ("on: today on:Monday", 0, vec![fifth, third]),
        ("em:ontem em:geral", 0, vec![fourth]),
        ("-on:yesterday during:november", 0, vec![fifth, third]),
        ("durante:nov 2024", 0, vec![]),
        ("after:december after:last week during:year", 0, vec![fifth, fourth, third]),
        ("desde:terça-feira até:ontem", 0, vec![fourth]),
    ] {
        let page = chat.ask("bia", "search", json!({"query": query, "utc_offset": utc_offset})).unwrap();
        assert_eq!(indices(&page["messages"]), expected, "{query}");
    }
    assert_eq!(
        search(&mut chat, "bia", "oi before:2026-02-30 after:2025-10 depois:12/31/2026"),
        json!({"messages": [], "more": false, "unknown": ["before:2026-02-30", "depois:12/31/2026"],
            "bad_dates": ["before:2026-02-30", "depois:12/31/2026"]})
    );
    assert_eq!(
        Search { utc_offset: Some(1441), ..Search::default() }.check(),
        Err(BadKey::Range("utc_offset"))
    );
}

#[test]
fn people_find_only_what_they_may_read_now() {
    let mut chat = team();
    let public = say(&mut chat, "ana", "geral", "plano");
    let secret = say(&mut chat, "ana", "cofre", "plano");
    let private = chat.must("ana", "message", json!({"dst": "caio", "message": "plano"}));
    chat.tries("dora", "publish", json!({"channel": "cofre", "message": "plano"}))
        .expect_err("she is no member");
    assert_eq!(hits(&mut chat, "bia", "plano"), [secret, public]);
    assert_eq!(hits(&mut chat, "caio", "plano"), [private, public]);
    assert_eq!(hits(&mut chat, "dora", "from:ana"), [public], "public channels need no membership");
    assert_eq!(search(&mut chat, "dora", "in:#cofre")["unknown"], json!(["in:#cofre"]));
    assert_eq!(
        chat.ask("zed", "search", json!({"query": "plano"})),
        Err(papo_protocol::Refusal::NotAuthenticated)
    );

    chat.must("ana", "remove", json!({"channel": "cofre", "user": "bia"}));
    assert_eq!(hits(&mut chat, "bia", "plano"), [public]);
    chat.must("ana", "delete_channel", json!({"channel": "geral"}));
    assert_eq!(hits(&mut chat, "ana", "plano"), [private, secret], "before its texts are erased");
    chat.must("dora", "channel", json!({"channel": "geral"}));
    assert_eq!(hits(&mut chat, "dora", "in:geral"), [0; 0]);
}

#[test]
fn a_message_is_found_as_it_is_now_with_the_names_of_its_files() {
    let mut chat = team();
    let file = chat.upload("ana", "Relatório_2026.pdf", b"GIF", true).unwrap();
    chat.upload("ana", "relatorio unsent.pdf", b"GIF", true).unwrap();
    let root =
        chat.must("ana", "publish", json!({"channel": "geral", "message": "primeiro", "files": [file]}));
    let answer = reply(&mut chat, "bia", root);
    for text in ["segundo", "terceiro"] {
        chat.must("ana", "edit", json!({"target": root, "message": text}));
    }
    assert_eq!(
        ["primeiro", "segundo", "terceiro"].map(|query| hits(&mut chat, "bia", query).len()),
        [0, 0, 1]
    );
    let mut expected = page(&mut chat, json!({}))["messages"].take();
    (expected[0]["channel"], expected[0]["highlights"]) =
        (json!("geral"), json!(["terceiro", "Relatório", "2026.pdf"]));
    assert_eq!(search(&mut chat, "bia", "terceiro relatorio 2026.pdf")["messages"], expected);
    assert_eq!(hits(&mut chat, "bia", "\"terceiro relatorio\""), [0; 0]);

    chat.must("ana", "delete", json!({"target": root}));
    assert_eq!(hits(&mut chat, "bia", "relatorio"), [0; 0]);
    let found = search(&mut chat, "bia", "in:geral")["messages"].take();
    assert_eq!((indices(&found), &found[0]["reply_to"]), (vec![answer], &json!(root)));
}

/// Is late at every so many looks.
pub(super) struct Impatient {
    looks: Cell<u32>,
    period: u32,
    /// How many stretches were asked for.
    opened: Cell<u32>,
}

impl Impatient {
    pub(super) fn every(looks: u32) -> Self {
        Self { looks: Cell::new(1), period: looks, opened: Cell::new(0) }
    }
}

impl SearchIndex for Impatient {
    fn coverage(&self) -> Vec<Coverage> {
        Vec::new()
    }

    fn open(&self, _: &RangeInclusive<Index>) -> Option<Box<dyn Segment + '_>> {
        self.opened.set(self.opened.get() + 1);
        None
    }

    fn time_used(&self) -> f32 {
        self.looks.replace(self.looks.get() + 1).is_multiple_of(self.period).into()
    }

    fn progress(&self) -> Option<u8> {
        None
    }
}

pub(super) fn answer(
    chat: &mut MemoryChat,
    query: &dyn papo_chat::query::QueryRule,
    index: &dyn SearchIndex,
) -> Value {
    let user = chat.user("bia");
    let asker = Asker { chat: &chat.state, live: &mut chat.live, now: chat.now, time: chat.time, user };
    let Ok(Plan::Search(read)) = query.plan(asker) else { panic!("it reads") };
    json!(read.run(&chat.tables, index).run(&chat.state, &|_| {}).expect("it is answered"))
}

pub(super) fn import(chat: &mut MemoryChat, text: &str, seconds_ago: i64) -> Index {
    let operation = operation_at(1, "publish", "geral", "", text);
    let time = chat.time.shifted(-seconds_ago * 1_000_000_000);
    let payload = Payload::Imported { operation, time, clock: Default::default() };
    chat.append(Some(&name("caio")), false, None, payload).expect("it is imported")
}

#[test]
fn pages_hold_every_hit_once_by_its_time_of_writing_wherever_a_limit_or_a_deadline_cuts_them() {
    let mut chat = team();
    let mut random = fastrand::Rng::with_seed(1);
    let mut written = Vec::new();
    for second in 0..240 {
        chat.time = chat.time.plus(Duration::from_secs(1));
        let text = ["oi", "oi", "tchau"][second as usize % 3];
        let age = if second > 80 && random.bool() { random.i64(-20..300) } else { 0 };
        let index =
            if age == 0 { say(&mut chat, "ana", "geral", text) } else { import(&mut chat, text, age) };
        written.extend((text == "oi").then_some((second - age, index)));
    }
    written.sort_unstable();
    let all: Vec<_> = written.into_iter().rev().map(|(_, index)| index).collect();
    for (limit, looks) in
        [(Some(0), 1000), (None, 1000), (Some(1000), 1000), (Some(7), 1), (Some(7), 11), (None, 65)]
    {
        let mut query = Search { query: "oi".to_owned(), limit, ..Search::default() };
        let (mut found, index) = (Vec::new(), Impatient::every(looks));
        loop {
            let page = answer(&mut chat, &query, &index);
            let hits = indices(&page["messages"]);
            assert!(hits.len() as u64 <= limit.map_or(20, |limit| limit.clamp(1, 50)));
            found.extend(hits);
            query.before = page["next"].as_u64();
            if page["more"] == false {
                break;
            }
        }
        assert_eq!(found, all, "{limit:?}, {looks}");
    }
}

#[test]
fn a_search_finds_what_the_pages_of_its_asker_show() {
    for seed in 0..4 {
        let mut chat = busy_team(seed, 150);
        for user in USERS.into_iter().filter(|user| chat.user(user).is_some()).collect::<Vec<_>>() {
            let messages: Vec<_> =
                chat.records().filter(|it| it.text().is_some_and(|it| it.contains("texto"))).collect();
            let shown = messages
                .iter()
                .rev()
                .filter(|it| chat.ask(user, "messages", json!({"link": it.link()})).is_ok());
            let expected: Vec<_> = shown.map(|it| it.index).take(50).collect();
            assert_eq!(hits(&mut chat, user, "texto"), expected, "seed {seed}, {user}");
        }
    }
}

/// Pieces of queries, and any characters.
const TYPED: &str = "(from:|has:|on:|to:| OR | -|[():_]|aB|É|ing|em:|before:|depois：|2025|-11|/|hoje|eu|ana|geral|[\"“”*@# \n\0]|北|\u{301}|ﷺ|ㅠ|\\PC|\\p{M}){0,16}";

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    #[test]
    fn anything_is_a_query_and_a_quoted_text_finds_itself(text in TYPED, query in TYPED, utc_offset in -1440..=1440) {
        let (mut chat, text) = (team(), format!("a {text}"));
        let said = say(&mut chat, "ana", "geral", &text);
        let quoted = format!("\"{}", text.replace(['"', '“', '”', '„', '«', '»', '＂', '「', '」'], " "));
        prop_assert_eq!(hits(&mut chat, "bia", &quoted), [said]);
        for query in [query, text.clone(), quoted] {
            let keys = json!({"query": query, "utc_offset": utc_offset});
            let [page, ranked] = ["search", "ranked_search"].map(|read| chat.ask("bia", read, keys.clone()).unwrap());
            let exact = list(&ranked["messages"]).len() - list(&ranked["near"]).len();
            prop_assert_eq!(exact, list(&page["messages"]).len(), "{}", query);
            for hit in list(&page["messages"]).iter().chain(list(&ranked["messages"])) {
                let pieces: Vec<String> = serde_json::from_value(hit["highlights"].clone()).unwrap();
                prop_assert!(pieces.iter().all(|piece| !piece.is_empty() && text.contains(piece)));
                let spans = highlighted_spans(&text, &pieces);
                prop_assert!(spans.is_sorted_by(|one, next| one.end < next.start));
                prop_assert!(spans.into_iter().all(|span| text.get(span).is_some()));
            }
        }
    }
}

#[test]
fn a_query_is_searched_whole_up_to_its_limits_and_refused_beyond_them() {
    let mut chat = team();
    let words = |count, joint| (0..count).map(|number| format!("w{number}")).collect::<Vec<_>>().join(joint);
    let han = |count| String::from_iter(('一'..).take(count));
    let file = chat.upload("ana", "ata.pdf", b"GIF", true).unwrap();
    let text = format!("{} {}", words(65, " "), han(65));
    let said = chat.must("ana", "publish", json!({"channel": "geral", "message": text, "files": [file]}));
    say(&mut chat, "caio", "geral", &format!("{} draft", words(63, " ")));
    for (longest, too_long) in [
        (words(63, " ") + " -draft", words(64, " ") + " -draft"),
        (words(64, "-"), words(65, "-")),
        (format!("\"{}\"", words(64, " ")), format!("\"{}\"", words(65, " "))),
        (han(64), han(65)),
        ("in:geral ".repeat(39) + "from:ana", "in:geral ".repeat(40) + "from:ana"),
        (words(64, " ") + &" has:file".repeat(40), words(64, " ") + " on:click"),
        (format!("ext:{},pdf", words(1000, ",")), format!("ext:{},pdf", words(2000, ","))),
        ("?".repeat(8188) + " w64", "?".repeat(8189) + " w64"),
    ] {
        for read in ["search", "ranked_search"] {
            let page = chat.ask("bia", read, json!({"query": longest})).unwrap();
            let mut exact = indices(&page["messages"]);
            if read == "ranked_search" {
                exact.retain(|hit| !list(&page["near"]).contains(&json!(hit)));
            }
            assert_eq!(exact, [said], "{read}: {longest}");
            let refused = chat.ask("bia", read, json!({"query": too_long}));
            assert_eq!(refused, Err(papo_protocol::Refusal::QueryTooLong), "{read}: {too_long}");
        }
    }
}

/// Sends a message with 20 files of this text.
pub(super) fn say_with_files(chat: &mut MemoryChat, text: &str) -> Index {
    let files = [(); 20].map(|()| chat.upload_text("ana", "table.txt", text));
    let said = chat.must("ana", "publish", json!({"channel": "geral", "message": "", "files": files}));
    chat.note_file_texts();
    said
}

#[test]
fn a_page_can_end_between_the_files_of_a_message_which_the_next_page_then_has_whole() {
    let mut chat = team();
    let with_files = [(); 2].map(|()| say_with_files(&mut chat, "the budget"));
    let mut query = Search { query: "budget".to_owned(), ..Search::default() };
    for said in with_files.into_iter().rev() {
        // The time is enough for the entries that are no messages, but not for the files of a message too.
        query.before = Some(said + 2);
        let cut = answer(&mut chat, &query, &Impatient::every(10));
        assert_eq!((indices(&cut["messages"]), &cut["next"]), (vec![], &json!(said + 1)));
        query.before = Some(said + 1);
        let page = answer(&mut chat, &query, &Impatient::every(1));
        assert_eq!(indices(&page["messages"]), [said]);
        assert_eq!(list(&page["messages"][0]["excerpts"]).len(), 20);
    }
}

#[test]
fn the_highlights_of_a_hit_are_no_longer_than_one_file() {
    let mut chat = team();
    let files: Vec<_> = (0..20)
        .map(|number| chat.upload_text("ana", "key.txt", &format!("key{number}{}", "x".repeat(10_000))))
        .collect();
    chat.must("ana", "publish", json!({"channel": "geral", "message": "", "files": files}));
    chat.note_file_texts();
    let highlights = search(&mut chat, "bia", "key")["messages"][0]["highlights"].to_string();
    assert!((60_000..66_000).contains(&highlights.len()), "{}", highlights.len());
}

#[test]
fn the_index_holds_each_word_of_a_long_file_once_for_each_position() {
    let mut chat = team();
    let said = say_with_files(&mut chat, &"0 1 2 ".repeat(1000));
    let mut postings = Vec::new();
    let count = terms::add(&mut postings, 0, &Document::load(&chat.tables, said).unwrap());
    assert!(count > 20 * 3000, "{count}");
    assert!(postings.len() < 20 * 3 * 256 + 100, "{}", postings.len());
}

#[test]
fn an_import_that_is_not_indexed_is_opened_only_as_far_as_a_page_reaches() {
    let mut chat = team();
    let imported: Vec<_> = (0..4 * 4096).rev().map(|age| import(&mut chat, "oi", 10 + age)).collect();
    let query = Search { query: "oi".to_owned(), before: Some(imported[10_000]), ..Search::default() };
    let index = Impatient::every(u32::MAX);
    let page = answer(&mut chat, &query, &index);
    assert_eq!(indices(&page["messages"]), Vec::from_iter(imported[9980..10_000].iter().rev().copied()));
    assert_eq!(index.opened.get(), 1);
}

proptest! {
    #![proptest_config(papo_fuzz::cases(128))]

    #[test]
    fn many_phrases_at_once_match_where_their_words_follow_each_other(
        text in "(a |b |ab ){0,40}",
        phrases in prop::collection::vec("(a |b |ab ){1,5}", 1..60),
    ) {
        let prepared: Vec<_> = phrases.iter().map(|phrase| Phrase::of(phrase)).collect();
        let mut found = Vec::new();
        Matcher::new(&prepared).find(&text, &Words::of(&text), |it| {
            found.push((it.phrase, it.position));
            true
        });
        found.sort_unstable();
        let words: Vec<_> = text.split_whitespace().collect();
        let mut expected = Vec::new();
        for (number, phrase) in phrases.iter().enumerate() {
            let phrase: Vec<_> = phrase.split_whitespace().collect();
            expected.extend((0..words.len()).filter(|at| words[*at..].starts_with(&phrase)).map(|at| (number, at)));
        }
        prop_assert_eq!(found, expected);
    }
}
