use std::io::Write;

use encoding_rs::{SHIFT_JIS, WINDOWS_1251};
use flate2::Compression;
use flate2::write::GzEncoder;
use papo_protocol::operation::AddPreview;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use url::Url;

use crate::document::MAX_BYTES;
use crate::obstacle::{is_obstacle, refresh_target};
use crate::tags::Tags;
use crate::{Document, Host, Summary, first_link};

fn summary(content_type: &str, is_gzip: bool, bytes: &[u8]) -> Option<Summary> {
    let document = Document { content_type: content_type.to_owned(), is_gzip, bytes: bytes.to_vec() };
    Summary::of(&document.parse().tags)
}

pub(super) fn gzip(text: &str) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(text.as_bytes()).unwrap();
    encoder.finish().unwrap()
}

#[test]
fn open_graph_comes_first_and_texts_are_plain_lines() {
    for (html, expected) in [
        ("<TITLE>\n Um &amp;\tdois&nbsp;&#x33; &ccedil; &amp;lt;</TITLE>", "Um & dois 3 ç &lt;|"),
        ("<title>a</title><meta content='b &quot;' NAME=Description>", "a|b \""),
        ("<title>a</title><meta property=og:title content=b><meta name=og:title content=c>", "b|"),
        ("<meta name=description content=b><meta property=og:description content=c><title>a", "a|c"),
        (
            "<meta property=og:title content='\u{200d}'><title>a</title><meta name=description content=a>",
            "a|",
        ),
        ("<script>'<title>x</title>'</script><!--<title>x--><svg><title>x</title></svg><title>a", "a|"),
        ("<title>a <b>b</b> < c</title>d", "a <b>b</b> < c|"),
        ("<title>a\u{202e}b&#x2066;c\u{1b}\u{200f} 👩\u{200d}💻</title>", "abc 👩\u{200d}💻|"),
        ("<title></title>x<meta name=description content=b>", ""),
    ] {
        let found = summary("", false, html.as_bytes());
        let found = found.map(|it| format!("{}|{}", it.title, it.description.unwrap_or_default()));
        assert_eq!(found.unwrap_or_default(), expected, "{html}");
    }
    let long = format!("<title>a{}", "e\u{301}".repeat(5000));
    assert_eq!(summary("", false, long.as_bytes()).unwrap().title, format!("a{}…", "e\u{301}".repeat(149)));
}

#[test]
fn the_mark_overrules_the_header_and_that_the_tags() {
    let wide: Vec<_> = "\u{feff}<title>Olá".encode_utf16().flat_map(u16::to_le_bytes).collect();
    let legacy = "<meta http-equiv=Content-Type content='text/html; Charset=cp1251'><title>Мир";
    let cases: [(&str, &[u8], &str); 7] = [
        ("text/html; charset=latin1", &wide, "Olá"),
        ("text/html; charset=\"latin1\"", b"<meta charset=utf-8><title>Ol\xe1", "Olá"),
        ("text/html; charset=none", &SHIFT_JIS.encode("<title>日本</title><meta charset=sjis>").0, "日本"),
        ("", &WINDOWS_1251.encode(legacy).0, "Мир"),
        ("", "<meta charset=utf-16><title>Olá".as_bytes(), "Olá"),
        ("", b"<title>Ol\xe1</title>", "Olá"),
        ("", b"<title>Ol\xc3\xa1</title>\xc3", "Olá"),
    ];
    for (content_type, bytes, title) in cases {
        assert_eq!(summary(content_type, false, bytes).unwrap().title, title, "{bytes:?}");
    }
}

#[test]
fn only_the_start_of_a_page_is_decompressed() {
    let page = gzip(&format!("<title>a</title>{}<meta name=og:title content=b>", " ".repeat(MAX_BYTES)));
    for bytes in [&page[..], &page[..page.len() / 2]] {
        assert_eq!(summary("", true, bytes).unwrap().title, "a");
    }
}

#[test]
fn code_and_the_addresses_of_a_chat_are_passed_over() {
    for before in [
        "`https://a.example`",
        "```\nhttps://a.example\n```",
        "ana@a.example ftp://a.example https://ana:segredo@a.example",
        "https://a.example/#convite=x https://a.example/chat/#/m/2a-65 https://a.example/hooks/hook_0",
        &format!("https://a.example/{}", "a".repeat(AddPreview::ADDRESS_BYTES)),
    ] {
        let text = format!("{before}\n\nVeja **[isto](https://b.example/#c)** e www.c.example.");
        assert_eq!(first_link(&text).as_deref(), Some("https://b.example/#c"), "{before}");
    }
}

fn address(reference: &str) -> Url {
    Url::parse("https://a.example/issues/7").unwrap().join(reference).unwrap()
}

#[test]
fn a_login_is_told_from_a_page_that_has_moved_or_is_about_logins() {
    for (link, reached, html, expected) in [
        ("", "/users/sign_in", "<title>GitLab", true),
        ("", "/Login.jsp;id=1", "<title>Jira", true),
        ("", "//login.b.example/", "<title>Acme", true),
        ("", "/session/new?return_to=%2Fissues%2F7", "<title>Acme", true),
        ("", "/door", "<title>Acme - Log in", true),
        ("/", "/door", "<title>Sign in to Acme", true),
        ("", "/door", "<input type=Password><title>Acme", true),
        ("", "", "<input type=password><title>Sign in · Acme", true),
        ("", "", "<title>Redirecting&hellip;", true),
        ("", "", "<input type=password><title>A thread", false),
        ("", "/thread", "<input type=password><meta name=og:title content=Thread>", false),
        ("", "/bugs/7?redirected_from=/issues/7", "<title>Login fails on Mondays", false),
        ("", "/blog/login-forms", "<title>Loading ships", false),
        ("/wiki/login", "//www.a.example/en/wiki/Login/", "<title>Login - Wiki", false),
    ] {
        let tags = Tags::of(html.as_bytes());
        assert_eq!(is_obstacle(&address(link), &address(reached), &tags), expected, "{reached} {html}");
    }
}

#[test]
fn only_a_prompt_refresh_to_another_page_is_a_redirect() {
    for refresh in ["0;url=/b?c=d", "0.5 , URL = '/b?c=d' ", "3; /b?c=d"] {
        assert_eq!(refresh_target(refresh, &address("")), Some(address("/b?c=d")), "{refresh}");
    }
    for refresh in ["", "5", "0;", "0; url=7#top", "900; url=/logout", "soon; url=/b"] {
        assert_eq!(refresh_target(refresh, &address("")), None, "{refresh}");
    }
    assert_eq!(
        Tags::of(b"<noscript><meta http-equiv=refresh content='0;/no-script'></noscript>").refresh,
        ""
    );
}

const HTML: &str = "(</?(title|svg|script)>|<meta charset=(gbk|utf-16|iso-2022-jp)>|<meta name=(og:title|description) content='|'>\
                    |<!--|&#x?[0-9a-f]{1,9};?|[<>&\"=/ \n\0\u{202e}\u{200d}\u{301}]|é{150}|.){0,30}";

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn any_page_gives_texts_that_the_chat_accepts(
        html in HTML,
        content_type in "(;|charset=|utf-8|\"|.){0,4}",
        is_gzip: bool,
        damage in prop::collection::vec((0..2000_usize, any::<u8>()), 0..8),
    ) {
        let mut bytes = if is_gzip { gzip(&html) } else { html.into_bytes() };
        for (place, value) in damage {
            if let Some(byte) = bytes.get_mut(place) {
                *byte = value;
            }
        }
        let Some(found) = summary(&content_type, is_gzip, &bytes) else { return Ok(()) };
        for text in found.description.into_iter().chain([found.title]) {
            let is_plain = !text.contains(|c: char| c.is_control() || c == '\u{202e}');
            prop_assert!(is_plain && (1..=AddPreview::TEXT_CHARS).contains(&text.chars().count()));
        }
    }

    #[test]
    fn any_refresh_leads_elsewhere_or_nowhere(
        refresh in "(0|NaN|1e99|.)[;,](url=|data:|//|login|next=|[?#%'= /]|.){0,8}",
        html in HTML,
    ) {
        let Some(target) = refresh_target(&refresh, &address("")) else { return Ok(()) };
        prop_assert_ne!(&target, &address(""));
        prop_assert!(!is_obstacle(&target, &target, &Tags::of(html.as_bytes())));
    }

    #[test]
    fn any_text_is_a_host_or_an_error(text in r"(a\.example|::1|[\[\]:@/.%]|[0-9]{1,6}|.){0,6}") {
        prop_assert!(text.parse::<Host>().is_err() || !text.contains(['@', '/']));
    }
}
