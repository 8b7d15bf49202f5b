//! Other spellings of a word in Latin letters. Folding already equates "ß" with "ss", and "œ" with "oe".
//!
//! A spelling that is no word does no harm. The conditions keep a rule from making another word, such as "for" of "four".

use super::{folded, pairs};

const MAX_SPELLINGS: usize = 4;

/// Folded letters that replace each other, how many letters must precede them, and how the rest of the word must begin.
/// There, `$` is the end of the word.
const RULES: [(&str, usize, &str); 9] = [
    // British and American English
    ("our/or", 3, "$ s$ ed$ ing$ abl al$ ful er hood is iz ite less y$"),
    ("is/iz ys/yz", 3, "e$ es$ ed$ er ement ing ation abl"),
    (
        "centre/center centred/centered centring/centering metre/meter litre/liter theatre/theater \
        fibre/fiber calibre/caliber",
        0,
        "$ s$",
    ),
    ("ence/ense enced/ensed logue/log logued/loged gramme/gram dgement/dgment", 2, "$ s$"),
    ("ell/el all/al", 3, "ed$ ing$ er$ ers$ or ation ment"),
    (
        "ageing/aging aluminium/aluminum artefact/artifact cheque/check cosy/cozy dialled/dialed \
            disc/disk enrol/enroll fuelled/fueled fulfil/fulfill grey/gray jewellery/jewelry \
            learnt/learned manoeuvre/maneuver mould/mold odour/odor practise/practice sceptic/skeptic \
            spelt/spelled tyre/tire aeroplane/airplane enquiry/inquiry practising/practicing \
            plough/plow pyjama/pajama skilful/skillful speciality/specialty",
        0,
        "$ s$ d$ ed$ al$ ment",
    ),
    // Portuguese before and after the agreement of 1990, and in Portugal and Brazil
    ("acc/ac ecc/ec epc/ec dopc/doc", 0, "ao$ oes$ ion"),
    (
        "fact/fat tact/tat xact/xat ect/et activ/ativ optim/otim dopt/dot registr/regist",
        0,
        "o$ os$ a$ as$ ar$ ad am ivo iva ida iza ura",
    ),
    // Roots that are respelled in any word
    (
        "actual/atual electr/eletr director/diretor sector/setor paedi/pedi aesth/esth aeolog/eolog \
        haemo/hemo sulph/sulf graph/graf photo/foto phon/fon tiell/ziell",
        0,
        "",
    ),
];

const UMLAUTS: [(&str, &str); 3] = [("ä", "ae"), ("ö", "oe"), ("ü", "ue")];

/// Words that would become another one with an umlaut: "guest" is no "gust".
const WITHOUT_UMLAUT: [&str; 7] = ["aerial", "doesn", "duel", "fuel", "guest", "poet", "truest"];

/// The other spellings of a word in lower case, folded.
pub(super) fn of(word: &str) -> Vec<String> {
    let typed = folded(word);
    let spelled_out = UMLAUTS.iter().fold(word.to_owned(), |word, (umlaut, pair)| word.replace(umlaut, pair));
    let mut spellings = vec![typed.clone()];
    for (table, preceding, continuations) in RULES {
        for (one, other) in pairs(table) {
            // A word may differ in two places, as "colourise" does.
            let respell = |spelling: &String| {
                replaced(spelling, (one, other), preceding, continuations)
                    .or_else(|| replaced(spelling, (other, one), preceding, continuations))
            };
            let respelled: Vec<_> = spellings.iter().take(MAX_SPELLINGS).filter_map(respell).collect();
            spellings.extend(respelled);
        }
    }
    spellings.extend([folded(&spelled_out), folded(&with_umlauts(word))]);
    spellings.retain(|spelling| *spelling != typed);
    spellings.truncate(MAX_SPELLINGS);
    spellings
}

fn replaced(word: &str, (from, to): (&str, &str), preceding: usize, continuations: &str) -> Option<String> {
    let (before, after) = word.rsplit_once(from)?;
    let rest = format!("{after}$");
    let fits = before.len() >= preceding && continuations.split(' ').any(|start| rest.starts_with(start));
    fits.then(|| [before, to, after].concat())
}

/// Reads "ae", "oe" and "ue" as umlauts, but not in "neuer", "Quelle", "blue" or "goes".
fn with_umlauts(word: &str) -> String {
    let mut respelled = word.to_owned();
    if WITHOUT_UMLAUT.contains(&word.trim_end_matches('s')) {
        return respelled;
    }
    for (umlaut, pair) in UMLAUTS {
        for (at, _) in word.match_indices(pair) {
            let (before, after) = (&word[..at], &word[at + pair.len()..]);
            let is_other_sound = pair == "ue" && before.ends_with(['a', 'e', 'q']);
            if !is_other_sound && !matches!(after, "" | "s" | "d") {
                // An umlaut has as many bytes as its pair.
                respelled.replace_range(at..at + pair.len(), umlaut);
            }
        }
    }
    respelled
}
