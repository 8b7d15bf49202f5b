//! Measures how long the first page of a search takes, for queries that are easy and hard for an index.

use std::time::Instant;

use papo_kit::PlainClient;
use papo_kit::cluster::PATIENCE;
use papo_protocol::wire::timestamp;
use papo_service::Failure;
use serde::Serialize;
use serde_json::json;

use crate::Bench;
use crate::fill::SPAN;
use crate::generator::{channel, is_private, person};
use crate::old_chat::OldChat;
use crate::words::{character, word};

/// The hits on a full page.
const PAGE: usize = 20;
/// The queries of each kind. They differ where they can, so that none profits from the one before.
const QUERIES: usize = 9;
/// The kind with which rankings are compared.
const PHRASE: &str = "a phrase of four common words";

/// The results for one kind of query.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Search {
    pub(crate) kind: &'static str,
    /// The median time until the page was full or the history at its end, in milliseconds.
    pub(crate) p50_ms: f64,
    pub(crate) slowest_ms: f64,
    /// The median relative to that of the same queries with each word in quotes, if they have such words.
    pub(crate) to_quoted: Option<f64>,
    /// The median of a ranking relative to that of [`PHRASE`].
    pub(crate) to_phrase: Option<f64>,
    /// The hits of a query, on average.
    pub(crate) hits: f64,
    /// The most requests for one page. There is more than one if the servidor's deadline cut an answer short.
    pub(crate) requests: u32,
    /// How many of the rankings left messages out.
    pub(crate) cut_short: usize,
}

pub(crate) fn measure(chat: &OldChat, bench: &Bench) -> Result<Vec<Search>, Failure> {
    let quiet: Vec<usize> = (0..bench.settings.team()).rev().filter(|rank| !is_private(*rank)).collect();
    let halfway = &timestamp::format(chat.history.begin.shifted(SPAN / 2))[.."2020-12-31".len()];
    let kinds: [(&str, &dyn Fn(usize) -> String); 30] = [
        ("a common word", &word),
        ("a rare word", &|n| word(100_000 + n)),
        ("a word that nobody wrote", &|n| format!("inexistente{n}")),
        ("a common and a rare word", &|n| format!("{} {}", word(n), word(50_000 + n))),
        ("two words that seldom meet", &|n| format!("{} {}", word(1_000 + n), word(2_000 + n))),
        ("a phrase of two common words", &|n| format!("\"{} {}\"", word(n), word(n + 1))),
        (PHRASE, &|n| format!("\"{}\"", [n, n + 1, n + 2, n + 3].map(word).join(" "))),
        ("a prefix of many words", &|n| format!("{}*", word(n))),
        ("a Chinese word", &|n| [n, n + 1].map(character).into_iter().collect()),
        ("a word in: a quiet channel", &|n| format!("{} in:{}", word(n), channel(quiet[n]))),
        ("a word from: a quiet person", &|n| format!("{} from:{}", word(n), person(quiet[n]))),
        ("a word before: five years ago", &|n| format!("{} before:{halfway}", word(n))),
        ("a rare word after: five years ago", &|n| format!("{} after:{halfway}", word(150_000 + n))),
        ("only from: and in:", &|n| format!("from:{} in:{}", person(quiet[n]), channel(n))),
        ("another form of a rare word", &|n| format!("{}s", word(110_000 + n))),
        ("a word of many forms that nobody wrote", &|n| format!("{}rado", word(16 + n))),
        ("a camelCase name that nobody wrote", &|n| format!("{}Pointer", word(n))),
        ("four common words", &|n| [n + 16, n + 32, n + 48, n + 64].map(word).join(" ")),
        ("a rare word OR another", &|n| format!("{} OR {}", word(120_000 + n), word(130_000 + n))),
        ("a word without a common one", &|n| format!("{} -{}", word(500 + n), word(n))),
        ("a word -in: a busy channel", &|n| format!("{} -in:{}", word(600 + n), channel(n))),
        ("a word on: a day five years ago", &|n| format!("{} on:{halfway}", word(n))),
        ("a rare word has:link", &|n| format!("{} has:link", word(60_000 + n))),
        ("a rare word has:reaction", &|n| format!("{} has:reaction", word(70_000 + n))),
        ("only has:reaction", &|_| "has:reaction".to_owned()),
        ("only a reaction that nobody gave", &|_| "has::eyes:".to_owned()),
        ("only has:image, without hits", &|_| "has:image".to_owned()),
        ("only is:pinned, without hits", &|_| "is:pinned".to_owned()),
        ("only mentions:me", &|_| "mentions:me".to_owned()),
        ("only to: a quiet person", &|n| format!("to:{}", person(quiet[n]))),
    ];
    // Like a real question, it has five of the most common words and three that mean something.
    let question =
        |n: usize| [n, n + 1, n + 9, n + 30, n + 70, n + 400, n + 2_000, n + 9_000].map(word).join(" ");
    let rankings: [(&str, &dyn Fn(usize) -> String); 4] = [
        ("ranked: a question of eight words", &question),
        ("ranked: the same and a word with a slip", &|n| {
            format!("{} {}", question(n), with_slip(&word(20_000 + n)))
        }),
        ("ranked: three keywords", &|n| [n + 300, n + 3_000, n + 30_000].map(word).join(" ")),
        ("ranked: a common word", &word),
    ];
    let mut client = PlainClient::new(chat.system.port("broker-1"));
    let mut page = |service, query: &str| first_page(&mut client, bench, &chat.team.session, service, query);
    // This also connects, which is no part of a search.
    if page("search", &word(QUERIES))?.hits == 0 {
        return Err(Failure::failed("a search finds none of the messages with a common word"));
    }
    let mut searches = Vec::<Search>::new();
    let kinds =
        kinds.map(|kind| ("search", kind)).into_iter().chain(rankings.map(|kind| ("ranked_search", kind)));
    for (service, (kind, query)) in kinds {
        let is_ranked = service != "search";
        let (mut pages, mut exact) = (Vec::new(), Vec::new());
        for n in 0..QUERIES {
            let (typed, quoted) = (query(n), quoted(&query(n)));
            let mut turns = vec![(&mut pages, &typed)];
            if quoted != typed && !is_ranked {
                // The second of the two finds warm caches, so they take turns.
                turns.insert(1 - n % 2, (&mut exact, &quoted));
            }
            for (pages, query) in turns {
                pages.push(page(service, query)?);
            }
        }
        for pages in [&mut pages, &mut exact] {
            pages.sort_by(|one, other| one.ms.total_cmp(&other.ms));
        }
        let phrase = searches.iter().find(|search| is_ranked && search.kind == PHRASE);
        searches.push(Search {
            kind,
            p50_ms: pages[QUERIES / 2].ms,
            to_quoted: exact.get(QUERIES / 2).map(|exact| pages[QUERIES / 2].ms / exact.ms),
            to_phrase: phrase.map(|phrase| pages[QUERIES / 2].ms / phrase.p50_ms),
            slowest_ms: pages[QUERIES - 1].ms,
            hits: pages.iter().map(|page| page.hits).sum::<usize>() as f64 / QUERIES as f64,
            requests: pages.iter().map(|page| page.requests).max().unwrap_or(0),
            cut_short: pages.iter().filter(|page| page.is_cut_short).count(),
        });
    }
    Ok(searches)
}

/// The query with its plain words in quotes, so that they match exactly.
fn quoted(query: &str) -> String {
    let is_plain = |it: &str| it != "OR" && it.chars().all(char::is_alphanumeric) && !query.contains('"');
    let terms = query.split(' ').map(|it| if is_plain(it) { format!("\"{it}\"") } else { it.to_owned() });
    terms.collect::<Vec<_>>().join(" ")
}

/// Adds a letter that no word has.
fn with_slip(word: &str) -> String {
    let (first, rest) = word.split_at(1);
    format!("{first}k{rest}")
}

struct Page {
    ms: f64,
    hits: usize,
    is_cut_short: bool,
    requests: u32,
}

/// Asks on until the page is full. Otherwise a servidor that gives up at its deadline would look fast.
fn first_page(
    client: &mut PlainClient,
    bench: &Bench,
    session: &str,
    service: &str,
    query: &str,
) -> Result<Page, Failure> {
    let (began, mut hits, mut requests) = (Instant::now(), 0, 0);
    let mut request = json!({"session": session, "query": query});
    loop {
        bench.go_on()?;
        request["limit"] = (PAGE - hits).into();
        let answer = match client.settle(service, &request) {
            answer if answer.is_ok() && answer.data["unknown"][0].is_null() => answer.data,
            answer => return Err(Failure::failed(format!("the search for `{query}` failed: {answer:?}"))),
        };
        hits += answer["messages"].as_array().map_or(0, Vec::len);
        requests += 1;
        if hits >= PAGE || answer["more"] != true {
            return Ok(Page {
                ms: began.elapsed().as_secs_f64() * 1e3,
                hits,
                is_cut_short: answer["cut_short"] == true,
                requests,
            });
        }
        if began.elapsed() >= PATIENCE {
            return Err(Failure::failed(format!("the search for `{query}` takes more than {PATIENCE:?}")));
        }
        request["before"] = answer["next"].clone();
    }
}
