//! What a ranked search finds, and in which order.

use papo_protocol::query::{BadKey, QueryHandler, RankedSearch, Search};

use super::search::{Impatient, answer, import, say_with_files};
use super::*;

fn ranked(chat: &mut MemoryChat, query: &str) -> Value {
    chat.ask("bia", "ranked_search", json!({"query": query})).expect("every text is a query")
}

/// The positions of the hits among the texts, in a chat that has only those.
fn order(texts: &[&str], query: &str) -> Vec<usize> {
    let mut chat = team();
    let said: Vec<_> = texts.iter().map(|text| say(&mut chat, "ana", "geral", text)).collect();
    let hits = indices(&ranked(&mut chat, query)["messages"]);
    hits.iter().map(|hit| said.binary_search(hit).expect("it was said")).collect()
}

#[test]
fn more_rarer_and_closer_words_come_first_and_then_shorter_and_newer_texts() {
    assert_eq!(order(&["red apples", "red cars", "blue cars"], "Where are the red apples?"), [0, 1]);
    assert_eq!(order(&["pears", "apples", "apples"], "apples pears"), [0, 2, 1]);
    assert_eq!(order(&["plan", "plans", "planet"], "plan"), [0, 1, 2]);
    assert_eq!(order(&["budget", "we did not talk of the budget"], "budget"), [0, 1]);
    assert_eq!(order(&["kubuntu desktop", "desktop kubuntu", "a desktop"], "kubuntu-desktop"), [0, 1, 2]);
    assert_eq!(order(&["install", "isnt"], "inst"), [0, 1]);
    assert_eq!(order(&["counter", "control"], "conter")[0], 0);
    assert_eq!(order(&["dark theme", "the dark"], "dark thme"), [0, 1]);
    assert_eq!(order(&["login", "log"], "log in"), [0, 1]);
    assert_eq!(order(&["password"], "does anybody remember where that pasword went"), [0]);
}

#[test]
fn a_long_file_with_both_words_comes_between_messages_with_both_and_with_one() {
    let mut chat = team();
    let filler = " and so on".repeat(5);
    let [both, first, second] = ["budget Lisbon", "budget", "Lisbon"]
        .map(|words| say(&mut chat, "ana", "geral", &format!("{words}{filler}")));
    let file = chat.upload_text("ana", "minutes.md", &format!("budget{} Lisbon", filler.repeat(100)));
    let attached = chat.must("ana", "publish", json!({"channel": "geral", "message": "", "files": [file]}));
    chat.note_file_texts();
    let page = ranked(&mut chat, "budget Lisbon");
    assert_eq!(indices(&page["messages"]), [both, attached, second, first]);
    assert_eq!(page["messages"][1]["excerpts"][0]["file"], json!(file));
}

#[test]
fn typos_forms_and_spellings_are_found_and_highlighted_as_written() {
    for (query, written) in [
        ("budgte", "Budget"),
        ("bugdet", "budget"),
        ("buget", "budget"),
        ("buddget", "budget"),
        ("vudget", "budget"),
        ("recieve", "received"),
        ("orcamneto", "orçamento"),
        ("internationalizaiton", "internationalization"),
        ("подтврждение", "подтверждение"),
        ("nextweek", "next week"),
        ("email", "e-mail"),
        ("Rechnungen", "Rechnung"),
        ("ошибками", "ошибку"),
        ("Pruefungen", "Prüfung"),
        ("サーバー", "サーバ"),
    ] {
        let mut chat = team();
        let said = say(&mut chat, "ana", "geral", &format!("x, {written}, y"));
        say(&mut chat, "ana", "geral", "something else");
        let page = ranked(&mut chat, query);
        assert_eq!(indices(&page["messages"]), [said], "{query}");
        assert!(list(&page["messages"][0]["highlights"]).contains(&json!(written)), "{query}");
        assert_eq!(page["near"], json!([said]), "{query}");
    }
}

#[test]
fn a_known_word_is_corrected_only_to_a_far_more_common_one() {
    assert_eq!(order(&["trail", "trial"], "trail"), [0]);
    let texts = ["budgte", "budget", "budget", "budget", "budget", "budget", "budget"];
    assert_eq!(order(&texts, "budgte"), [0, 6, 5, 4, 3, 2, 1]);
    assert_eq!(order(&["cat", "12345"], "cut 12346"), [0; 0]);
}

#[test]
fn filters_quotes_and_exclusions_stay_strict() {
    let texts = ["the budget draft", "budget for next week", "next week https://example.org", "week next"];
    for (query, expected) in [
        ("budgte -draft", &[1][..]),
        ("budget -drfat", &[0, 1]),
        ("\"next week\" budget", &[1, 2]),
        ("\"budgte\" draft", &[]),
        ("week has:link", &[2]),
        ("nonsense in:geral", &[]),
        ("budget from:caio", &[]),
        ("budget from:nobody", &[]),
        ("draft OR has:link", &[2, 0]),
        ("in:geral", &[3, 2, 1, 0]),
    ] {
        assert_eq!(order(&texts, query), expected, "{query}");
    }
}

#[test]
fn a_hit_is_not_buried_by_more_imported_or_excluded_messages_than_are_scored() {
    let mut chat = team();
    let today = say(&mut chat, "ana", "geral", "budget approved");
    for _ in 0..400 {
        import(&mut chat, "budget draft", 1000);
    }
    let page = ranked(&mut chat, "budget");
    assert_eq!(page["messages"][0]["index"], today);
    assert_eq!(list(&page["messages"]).len(), 20);
    assert_eq!(
        json!([page["more"], page["next"], page["near"], page["cut_short"]]),
        json!([false, null, [], false])
    );
    let oldest = import(&mut chat, "budget wanted", 2000);
    assert_eq!(indices(&ranked(&mut chat, "budget -draft")["messages"]), [today, oldest]);
}

#[test]
fn deleted_and_replaced_words_change_neither_the_order_nor_a_correction() {
    let mut chat = team();
    for text in ["pears", "apples"] {
        say(&mut chat, "ana", "geral", text);
    }
    let answers = |chat: &mut MemoryChat| ["apples pears", "aples"].map(|query| ranked(chat, query));
    let before = answers(&mut chat);
    let [deleted, edited] = [(); 2].map(|()| say(&mut chat, "ana", "geral", "apples aples"));
    chat.must("ana", "delete", json!({"target": deleted}));
    chat.must("ana", "edit", json!({"target": edited, "message": "plums"}));
    assert_eq!(answers(&mut chat), before);
}

#[test]
fn a_late_ranking_has_the_newest_hits_and_says_that_it_was_cut_short() {
    let mut chat = team();
    say(&mut chat, "ana", "geral", "budget");
    for _ in 0..1100 {
        say(&mut chat, "ana", "geral", "chatter");
    }
    let newest = say(&mut chat, "ana", "geral", "budget");
    let keys = Search { query: "budget".to_owned(), ..Search::default() };
    let page = answer(&mut chat, &RankedSearch::from(keys.clone()), &Impatient::every(1));
    assert_eq!(indices(&page["messages"]), [newest]);
    assert_eq!(page["cut_short"], true);
    assert_eq!(
        RankedSearch::from(Search { before: Some(newest), ..keys }).check(),
        Err(BadKey::Range("before"))
    );
}

#[test]
fn a_late_ranking_reads_no_texts_of_files() {
    let mut chat = team();
    say_with_files(&mut chat, &"the budget ".repeat(50));
    let short = say(&mut chat, "ana", "geral", "budget");
    let query = RankedSearch::from(Search { query: "budget".to_owned(), ..Search::default() });
    let page = answer(&mut chat, &query, &Impatient::every(1));
    assert_eq!((indices(&page["messages"]), &page["cut_short"]), (vec![short], &json!(true)));
}

#[test]
fn the_last_words_of_a_long_query_count_too() {
    let sentence = String::from_iter(('一'..).take(64));
    assert_eq!(order(&[&String::from_iter(sentence.chars().skip(62))], &sentence), [0]);
    let unknown: String = ('a'..='t').map(|letter| format!("qqq{letter} ")).collect();
    assert_eq!(order(&["budget"], &format!("{unknown} budgte")), [0]);
}
