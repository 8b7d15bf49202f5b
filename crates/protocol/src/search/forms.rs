//! The regular forms of English and Portuguese words.
//!
//! A query is expanded, so the index needs no language. Snowball's stemmers would need one for each message, and the accents
//! that people leave out. A form that is no word does no harm, because nobody writes it.

type Fits = fn(&str) -> bool;

/// Folded endings that replace each other, after a stem that fits.
const FAMILIES: [(&[&str], Fits); 15] = [
    (&["", "s"], |stem| stem.len() >= 3 && !stem.ends_with('s') || !stem.contains(VOWELS) || stem == "id"),
    (&["", "es"], |stem| stem.len() >= 3 && stem.ends_with(['s', 'x', 'z', 'h', 'r'])),
    (&["", "s", "ed", "ing"], |stem| stem.len() >= 3 && stem.contains(VOWELS) && !must_double(stem)),
    (&["", "s", "ed", "ing", "ment", "ments", "ion", "ions"], |stem| stem.len() >= 6),
    (&["e", "es", "ed", "ing"], |stem| stem.len() >= 3 || stem == "us"),
    (&["e", "es", "ed", "ing", "ion", "ions", "ation", "ations"], |stem| stem.len() >= 5),
    (&["y", "ies", "ied", "ying"], |_| true),
    (&["ao", "oes", "aes"], |_| true),
    (&["l", "is"], |stem| stem.len() >= 3),
    (&["il", "is", "eis"], |_| true),
    (&["m", "ns"], |_| true),
    (&["o", "a", "os", "as"], |stem| stem.len() >= 5),
    (&["ar", "ado", "ada", "ados", "adas", "ando", "ei", "ou", "amos", "aram", "acao", "acoes"], is_long),
    (&["er", "ido", "ida", "idos", "idas", "endo", "eu", "emos", "eram"], is_long),
    (&["ir", "ido", "ida", "idos", "idas", "indo", "iu", "imos", "iram"], is_long),
];

const VOWELS: [char; 6] = ['a', 'e', 'i', 'o', 'u', 'y'];
const LONGEST_WORD: usize = 32;

/// A folded word and its other forms.
pub fn of(word: &str) -> Vec<String> {
    let mut forms = vec![word.to_owned()];
    if word.len() > LONGEST_WORD || !word.bytes().all(|byte| byte.is_ascii_lowercase()) {
        return forms;
    }
    let mut add = |endings: &[&str], fits: &dyn Fn(&str) -> bool| {
        let stems = endings.iter().filter_map(|ending| word.strip_suffix(ending));
        for stem in stems.filter(|stem| stem.len() >= 2 && fits(stem)) {
            forms.extend(endings.iter().map(|ending| format!("{stem}{ending}")));
        }
    };
    for (endings, fits) in FAMILIES {
        add(endings, &fits);
    }
    for last in "bdglmnprt".chars() {
        let doubled = ["", "s", &format!("{last}ed"), &format!("{last}ing")];
        add(&doubled, &|stem| is_long(stem) && stem.ends_with(last));
    }
    forms.sort_unstable();
    forms.dedup();
    forms
}

const fn is_long(stem: &str) -> bool {
    stem.len() >= 3
}

/// A short syllable doubles its last letter, so "noted" is no form of "not".
fn must_double(stem: &str) -> bool {
    stem.find(VOWELS) == Some(stem.len() - 2) && !stem.ends_with(VOWELS) && !stem.ends_with(['w', 'x'])
}
