//! Finds the texts that are missing, unused or unlike their English original.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use fluent_syntax::ast::{Message, Pattern};
use papo_texts::page::{PageTexts, variables};
use papo_texts::{Catalogue, ENGLISH, Language, Value};
use proptest::prelude::*;

/// A new feature needs only these.
const COMPLETE: [&str; 2] = [ENGLISH, "pt-BR"];

fn catalogues() -> Vec<Catalogue> {
    Catalogue::read_all(Path::new("languages")).unwrap()
}

fn messages(catalogue: &Catalogue) -> impl Iterator<Item = &Message<String>> {
    catalogue.for_page.iter().chain(&catalogue.for_run_time)
}

/// Each text by its id. That of an attribute has a dot.
fn texts(catalogue: &Catalogue) -> BTreeMap<String, &Pattern<String>> {
    let mut texts = BTreeMap::new();
    for Message { id, value, attributes, .. } in messages(catalogue) {
        let attributes = attributes.iter().map(|it| (format!("{}.{}", id.name, it.id.name), &it.value));
        for (id, text) in value.iter().map(|text| (id.name.clone(), text)).chain(attributes) {
            assert!(texts.insert(id.clone(), text).is_none(), "{}.ftl has {id} twice", catalogue.tag);
        }
    }
    texts
}

fn english(catalogues: &[Catalogue]) -> &Catalogue {
    catalogues.iter().find(|it| it.tag == ENGLISH).unwrap()
}

#[test]
fn english_and_portuguese_have_every_text_and_no_language_has_others() {
    let catalogues = catalogues();
    let originals = texts(english(&catalogues));
    for catalogue in &catalogues {
        let (tag, own) = (catalogue.tag.as_str(), texts(catalogue));
        let unknown: Vec<_> = own.keys().filter(|id| !originals.contains_key(*id)).collect();
        assert!(unknown.is_empty(), "{tag}.ftl has texts that en.ftl lacks: {unknown:?}");
        let missing: Vec<_> = originals.keys().filter(|id| !own.contains_key(*id)).collect();
        println!("{tag}.ftl lacks {missing:?}");
        assert!(missing.is_empty() || !COMPLETE.contains(&tag), "{tag}.ftl lacks texts");
    }
}

/// The build refuses a variable that the page does not give. Mails have no such list, so theirs must be the same as in English.
#[test]
fn a_translation_has_the_variables_of_its_original() {
    let catalogues = catalogues();
    let originals = texts(english(&catalogues));
    let mut wrong = Vec::new();
    for catalogue in &catalogues {
        for (id, text) in texts(catalogue) {
            let Some(original) = originals.get(&id).map(|it| variables(it)) else { continue };
            let mut allowed: BTreeSet<_> =
                original.union(&BTreeSet::from(["team", "user"])).copied().collect();
            if catalogue.for_run_time.iter().all(|it| it.id.name != id) {
                allowed.extend(variables(text));
            }
            if !original.is_subset(&variables(text)) || !variables(text).is_subset(&allowed) {
                wrong.push(format!("{}.ftl: {id} needs {original:?}", catalogue.tag));
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
}

fn read_sources(folder: &Path, extension: &str, sources: &mut String) {
    for path in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() {
            read_sources(&path, extension, sources);
        } else if path.extension().is_some_and(|it| it == extension) {
            *sources += &fs::read_to_string(path).unwrap();
        }
    }
}

fn sources(crates: &[&str], extension: &str) -> String {
    let mut sources = String::new();
    for name in crates {
        read_sources(&Path::new("..").join(name), extension, &mut sources);
    }
    sources
}

fn words(source: &str) -> impl Iterator<Item = &str> {
    source.split(|it: char| !it.is_ascii_alphanumeric() && it != '_')
}

/// The page takes all texts of these groups.
const TABLES: [&str; 11] = [
    "activity-unreads-hints",
    "help-keys",
    "keys-examples",
    "keys-formatting",
    "keys-lists",
    "keys-mentions",
    "keys-moving",
    "keys-times",
    "search-examples",
    "writing-keys",
    "language",
];

/// The page reaches texts through aliases, and by the words that the servers send. So a text counts as used if each part of its id is a
/// word of the page, and the last one may also be a name in Rust.
#[test]
fn every_text_is_used() {
    let page = sources(&["web-app/page"], "js");
    let page: BTreeSet<_> = words(&page).collect();
    let servers = sources(&["chat/src", "gateway/src", "protocol/src", "slack/src", "status/src"], "rs");
    let plain = |word: &str| word.replace('_', "").to_lowercase();
    let servers: BTreeSet<_> = words(&servers).map(plain).collect();
    let is_used_by_page = |id: &str| match id.rsplit_once('-') {
        None => page.contains(id),
        Some((group, key)) => {
            let is_sent = key == key.to_lowercase() && servers.contains(&plain(key));
            group.split('-').all(|part| page.contains(part))
                && (TABLES.contains(&group) || page.contains(key) || is_sent)
        }
    };
    let writers = ["mail/src/words.rs", "push/src/payload.rs", "web-app/build/languages.rs"]
        .map(|path| fs::read_to_string(Path::new("..").join(path)).unwrap())
        .concat();

    let catalogues = catalogues();
    let Catalogue { for_page, for_run_time, .. } = english(&catalogues);
    let ids =
        |messages: &[Message<String>]| messages.iter().map(|it| it.id.name.clone()).collect::<BTreeSet<_>>();
    let unused: Vec<_> = ids(for_page).into_iter().filter(|id| !is_used_by_page(id)).collect();
    assert_eq!(unused, [""; 0]);

    let is_id = |text: &&str| {
        ["email-", "push-", "splash-"].iter().any(|it| text.starts_with(it)) && !text.contains(' ')
    };
    assert_eq!(
        writers.split('"').filter(is_id).map(str::to_owned).collect::<BTreeSet<_>>(),
        ids(for_run_time)
    );
}

#[test]
fn a_mail_takes_the_closest_language_and_english_for_what_that_lacks() {
    for (wanted, tag) in
        [("de", "de"), ("DE-at", "de"), ("pt", "pt-BR"), ("pt-PT", "pt-BR"), ("ja", "en"), ("", "en")]
    {
        assert_eq!(Language::closest_to(wanted).tag(), tag);
    }
    let russian = Language::new(
        "ru",
        "email-unread-more = { $count ->\n [one] {$count} беседа\n [few] {$count} беседы\n *[many] {$count} бесед\n}\n\
         email-greeting = Привет, { $nome }!",
    );
    let more = |count: u32| russian.say("email-unread-more", &[("count", count.into())]);
    assert_eq!([1, 3, 5, 21].map(more), ["1 беседа", "3 беседы", "5 бесед", "21 беседа"]);
    assert_eq!(russian.say("email-openChat", &[]), "Open the chat");
    assert_eq!(russian.say("email-greeting", &[("name", Value::from("{ $x }"))]), "Hello { $x },");
}

const ORIGINAL: &str = "language-name = English\nhello = Hello { $name }\nbye = Bye\n";

fn compile(english: &str, translation: &str) -> Result<String, String> {
    let catalogues = [Catalogue::parse("en", english)?, Catalogue::parse("xx", translation)?];
    PageTexts::new(&catalogues)?.script(&catalogues[1])
}

#[test]
fn a_mistake_in_a_catalogue_is_named_with_its_place() {
    for (line, error) in [
        ("hello = Oi { $name", "xx.ftl:2: "),
        ("hello = Oi { $nome }", "xx.ftl: hello: the English text has no $nome"),
        ("hello = { UPPER($name) }", "xx.ftl: hello: there is no function UPPER"),
        ("bye = { -brand }", "xx.ftl: bye: terms such as -brand are not supported"),
        ("bye = { bye }", "xx.ftl: bye: bye refers to itself"),
        ("bye = { ciao }", "xx.ftl: bye: ciao does not exist"),
    ] {
        let found = compile(ORIGINAL, &format!("language-name = X\n{line}\n")).unwrap_err();
        assert!(found.starts_with(error), "{found}");
    }
    assert_eq!(compile(ORIGINAL, "bye = Tchau").unwrap_err(), "xx.ftl: language-name does not exist");
    for (line, error) in [
        ("two = { $a } { $b }", "en.ftl: two: it has several variables"),
        ("bye-now = Bye", "en.ftl: bye-now: another id is the same, or one is the beginning of the other"),
    ] {
        let found = compile(&format!("{ORIGINAL}{line}"), "language-name = X").unwrap_err();
        assert!(found.starts_with(error), "{found}");
    }
}

#[test]
fn a_catalogue_from_a_windows_editor_is_read_like_a_clean_one() {
    let clean = "language-name = X\nhello =\n    { $name ->\n        [ana] Oi\n       *[other] Olá\n    }\n";
    let saved = format!("\u{feff}{}", clean.trim_end().replace('\n', "  \r\n"));
    assert_eq!(compile(ORIGINAL, &saved).unwrap(), compile(ORIGINAL, clean).unwrap());
}

proptest! {
    #![proptest_config(papo_fuzz::cases(1000))]

    #[test]
    fn fuzz_a_catalogue_is_compiled_or_refused_with_its_name(
        source in r#"((a|b-c|hello|bye) = |\n|\n    \.x = |# \(|\$name|\$a|, |\)|\{ | \}|IF\(|LIST\(| ->\n|\*?\[(one|1|007)\] |"|\\u00e9|bye|é){0,16}"#,
    ) {
        let source = format!("language-name = X\n{source}");
        for result in [compile(ORIGINAL, &source), compile(&source, &source)] {
            if let Err(error) = result {
                prop_assert!(error.starts_with("en.ftl") || error.starts_with("xx.ftl"), "{error}");
            }
        }
    }
}
