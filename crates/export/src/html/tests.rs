use std::collections::BTreeMap;
use std::io::Write;

use papo_protocol::clock::WallTime;

use super::conversation::PAGE_BYTES;
use super::*;
use crate::model::{Absence, Call, File, Person, Preview};

const FIRST_PAGE: &str = "conversations/ana-C1/1.html";

#[derive(Default)]
struct Memory(Vec<(String, Vec<u8>)>);

impl Memory {
    fn texts(self) -> BTreeMap<String, String> {
        self.0.into_iter().map(|(path, bytes)| (path, String::from_utf8(bytes).unwrap())).collect()
    }
}

impl Write for Memory {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.last_mut().unwrap().1.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Output for Memory {
    fn begin_sized(&mut self, path: &str, _: u64) -> io::Result<()> {
        self.0.push((path.to_owned(), Vec::new()));
        Ok(())
    }
}

/// The pages of a chat whose team, person, channel and subject all have this name.
fn pages(name: &str, messages: impl IntoIterator<Item = Message>) -> BTreeMap<String, String> {
    let named = || Some(name.to_owned());
    let channel = Conversation {
        key: "C1".into(),
        name: name.into(),
        subject: named(),
        members: vec![0],
        ..Conversation::default()
    };
    let contents = Contents {
        team_name: named(),
        people: [(0, Person { name: named(), email: named(), ..Person::default() })].into(),
        conversations: vec![channel.clone()],
        emoji: [("papo".into(), "files/1/papo.png".into())].into(),
        ..Contents::default()
    };
    let style =
        Style { language: BaseLanguage::Portuguese, zone: TimeZone::get("America/Sao_Paulo").unwrap() };
    let mut out = Memory::default();
    let mut pages = Pages::new(&contents, &style);
    pages.conversation(&mut out, &channel).unwrap();
    for message in messages {
        pages.message(&mut out, message).unwrap();
    }
    pages.finish(&mut out).unwrap();
    out.texts()
}

fn message(text: &str) -> Message {
    Message { text: text.into(), ..Message::default() }
}

#[test]
fn texts_stay_text() {
    let name = "../\"><script>";
    let mut file = File { name: name.into(), media_type: Some("image/png".into()), ..File::default() };
    file.path = Some(file_path(&file));
    let text =
        format!("{name} `{name}` [a](javascript:alert(1)) ![b](https://example.org/b.png)\n```\n{name}\n```");
    let message = Message {
        files: vec![file],
        reactions: vec![(name.into(), vec![0])],
        preview: Some(Preview {
            address: "javascript:a".into(),
            title: name.into(),
            description: Some(name.into()),
        }),
        thread_title: Some(name.into()),
        ..message(&text)
    };
    let mut pages = pages(name, [message]);
    pages.remove("style.css");
    assert_eq!(pages.len(), 4);
    for (path, page) in pages {
        assert!(!path.contains("../"), "{path}");
        assert!(
            page.contains("../&quot;&gt;&lt;script&gt;") && page.contains("default-src 'none'"),
            "{page}"
        );
        for active in ["<script", "=\"javascript:", "src=\"http"] {
            assert!(!page.contains(active), "{page}");
        }
    }
}

#[test]
fn a_file_that_might_run_gets_another_extension() {
    for (name, media_type, address) in [
        ("Plan #1 100%.PDF", None, "Plan%20%231%20100%25.PDF"),
        ("a.pdf.HTML. ", None, "a.pdf.HTML.txt"),
        ("logo.svg", None, "logo.svg.txt"),
        ("pdf", None, "pdf.txt"),
        ("both.html", Some("image/gif"), "both.html.gif"),
    ] {
        let file = File { name: name.into(), media_type: media_type.map(str::to_owned), ..File::default() };
        assert_eq!(files::address("", &file_path(&file)), format!("files/{}/{address}", file.id));
    }
    let disguised = File { name: "a.toml".into(), begins_with_tag: true, ..File::default() };
    assert!(file_path(&disguised).ends_with("/a.toml.txt"));
}

#[test]
fn a_thread_of_any_length_is_split_into_linked_pages() {
    let root = Message { index: 7, absence: Some(Absence::Deleted), ..Message::default() };
    let reply = Message { is_reply: true, ..message(&"\"".repeat(PAGE_BYTES / "&quot;".len())) };
    let pages = pages("ana", [root, reply.clone(), reply.clone(), reply, message("last")]);
    let pages = [1, 2, 3].map(|number| &pages[&format!("conversations/ana-C1/{number}.html")]);
    assert_eq!(pages.map(|page| page.matches("<article").count()), [3, 1, 1]);
    assert_eq!(pages.map(|page| page.contains("rel=\"prev\"")), [false, true, true]);
    assert_eq!(pages.map(|page| page.contains("rel=\"next\"")), [true, true, false]);
    assert_eq!(pages.map(|page| page.contains("href=\"1.html#m7\"")), [false, true, false]);
}

#[test]
fn a_long_list_of_conversations_is_split() {
    let conversations = vec![Conversation::default(); overview::LIST_LENGTH + 1];
    let contents = Contents { conversations, ..Contents::default() };
    let style = Style { language: BaseLanguage::English, zone: TimeZone::UTC };
    let mut out = Memory::default();
    Pages::new(&contents, &style).finish(&mut out).unwrap();
    let pages = out.texts();
    let rows =
        ["index.html", "public-1.html", "public-2.html"].map(|path| pages[path].matches("<li>").count());
    assert_eq!(rows, [2, overview::LIST_LENGTH, 1]);
    assert!(pages["index.html"].contains("href=\"public-2.html\""));
}

#[test]
fn days_and_times_are_those_of_the_zone() {
    let new_year = WallTime::from_nanos(1_704_067_200_000_000_000);
    let page = &pages("ana", [Message { time: new_year, ..message("oi") }])[FIRST_PAGE];
    assert!(page.contains("31 de dezembro de 2023") && page.contains("2023-12-31 21:00 -03"), "{page}");
}

#[test]
fn a_poll_shows_its_votes_apart_from_other_reactions() {
    let reactions = ["2\u{20e3}", "2\u{fe0f}\u{20e3}", ":papo:"].map(|emoji| (emoji.into(), vec![0])).into();
    let poll = Message { reactions, ..message("📊 At 12:30 :papo::papo:?\n1️⃣ Yes\n2️⃣ No") };
    let page = &pages("ana", [poll])[FIRST_PAGE];
    let parts =
        ["0 votos", "1 voto: <bdi>ana", "class=\"reaction\"", "At 12:30 <img", "../../files/1/papo.png"];
    assert_eq!(parts.map(|part| page.matches(part).count()), [1, 1, 1, 1, 3], "{page}");
}

#[test]
fn a_call_shows_how_long_it_took_and_who_missed_it() {
    for (seconds, missed, expected) in [
        (Some(45), vec![0], "</strong> · 45 s · Perdida por <bdi>ana</bdi>"),
        (Some(3585), vec![], "Chamada encerrada</strong> · 1 h 0 min</div>"),
        (None, vec![], "Em chamada"),
    ] {
        let page =
            &pages("ana", [Message { call: Some(Call { seconds, missed }), ..message("📞") }])[FIRST_PAGE];
        assert!(page.contains(expected), "{page}");
    }
}
