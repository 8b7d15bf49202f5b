//! Regular forms to which Snowball gives another stem. They are listed whole, so a wrong guess is rarely a word.

use super::pairs;
use super::stems::without_ending;

/// The folded endings of a dictionary form, and of its other forms. These do not find each other, since "plate" is no form
/// of "plat".
const ENDINGS: [(&str, &str); 28] = [
    // English
    ("y", "ier iest ily iness"),
    // German
    ("en", "t te ten et ete eten"),
    ("ern", "ert erte erten"),
    ("eln", "elt elte elten"),
    ("in", "innen"),
    // Spanish and Portuguese
    ("ar", "a o aba aban aron"),
    ("ir", "e o en ia io ieron iendo"),
    ("cer", "zco zca zcan"),
    ("o", "a as"),
    ("ear", "eia eiam eio"),
    ("z", "ces"),
    ("car", "que quen quei"),
    ("zar", "ce cen"),
    // French
    ("er", "ent ons"),
    ("ir", "isse issent issons issez issait"),
    ("al", "aux"),
    ("ail", "aux"),
    ("eux", "euse euses"),
    ("yer", "ie ies ient"),
    ("dre", "du due dus dues"),
    ("uire", "uit uite uits uites"),
    // Russian
    ("ть", "л ла ло ли ю ет ем ют в"),
    ("ои", "оя ою ое оем оев"),
    ("ень", "ня ню не ни нем неи нях"),
    ("ка", "ок ек"),
    ("ок", "ка ку ке ки ком ков кам ках ками"),
    ("ек", "ка ку ке ки ком ков кам ках ками"),
    ("ец", "ца цу це цы цем цом цев цов цам цах цами"),
];

/// German puts "ge" and "zu" after these.
const SEPARABLE_PREFIXES: &str = "ab an auf aus bei durch ein fest frei her hin hoch mit nach um vor \
    weg weiter zu zuruck";

/// The other forms of a folded word.
pub(super) fn forms(word: &str) -> Vec<String> {
    let mut forms = Vec::new();
    for (base, others) in ENDINGS {
        for other in others.split(' ') {
            forms.extend(with_ending(word, base, other));
            forms.extend(with_ending(word, other, base));
        }
    }
    let participles = german_participles(word, &forms);
    [forms, participles, spanish_diphthongs(word)].concat()
}

/// "kaufen" and "gekauft", and "einkaufen", "eingekauft" and "einzukaufen", find each other.
fn german_participles(word: &str, forms: &[String]) -> Vec<String> {
    let is_infinitive =
        |verb: &str| ["en", "ern", "eln"].iter().any(|ending| without_ending(verb, ending).is_some());
    let mut participles = Vec::new();
    for prefix in SEPARABLE_PREFIXES.split(' ').chain([""]) {
        let infixes: &[&str] = if prefix.is_empty() { &["ge"] } else { &["ge", "zu"] };
        for verb in
            forms.iter().map(String::as_str).chain([word]).filter_map(|form| form.strip_prefix(prefix))
        {
            for infix in infixes {
                match verb.strip_prefix(infix) {
                    Some(rest) if is_infinitive(rest) => participles.push([prefix, rest].concat()),
                    None if is_infinitive(word) => participles.push([prefix, infix, verb].concat()),
                    _ => {}
                }
            }
        }
    }
    participles
}

/// "contar" and "cuenta", and "entender" and "entiende", find each other.
fn spanish_diphthongs(word: &str) -> Vec<String> {
    let change = |(ending, new_ending): (&str, &str), (vowel, new_vowel): (&str, &str)| {
        let (before, after) = without_ending(word, ending)?.rsplit_once(vowel)?;
        let is_last_vowel = !after.contains(['a', 'e', 'i', 'o', 'u']);
        is_last_vowel.then(|| [before, new_vowel, after, new_ending].concat())
    };
    let mut forms = Vec::new();
    for (infinitive, present) in pairs("ar/o ar/a ar/as ar/an er/o er/e er/es er/en ir/o ir/e ir/es ir/en") {
        for (vowel, diphthong) in pairs("e/ie o/ue") {
            forms.extend(change((infinitive, present), (vowel, diphthong)));
            forms.extend(change((present, infinitive), (diphthong, vowel)));
        }
    }
    forms
}

fn with_ending(word: &str, old: &str, new: &str) -> Option<String> {
    // "luz" and "luces" share only two letters, but "opt" is no form of "open".
    let shortest = if old == "t" || new == "t" { 3 } else { 2 };
    word.strip_suffix(old).filter(|stem| stem.chars().count() >= shortest).map(|stem| [stem, new].concat())
}
