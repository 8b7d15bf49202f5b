//! Snowball's stems in six languages.

use rust_stemmers::{Algorithm, Stemmer};

use super::{folded, pairs};

/// A shorter stem begins too many other words, so its forms are listed.
const SHORTEST_PREFIX: usize = 4;
const SHORTEST_STEM: usize = 3;

/// Frequent English words that another language would take for forms, as in "note" and "not", or "theme" and "them".
const UNINFLECTED: &str = "about after again against all also and are both but can does done ever for from \
    had has have her here him his how not now off one only other our out she should some than that the their \
    them then there these they this those three under very was were what when where which while who \
    will with you your";

#[derive(Debug)]
struct Language {
    algorithm: Algorithm,
    /// Its letters outside ASCII.
    letters: &'static str,
    /// Endings that are also stemmed as another one, because people leave out accents or the stem changes.
    readings: &'static str,
    /// The most frequent endings, folded.
    endings: &'static str,
}

static LANGUAGES: [Language; 6] = [
    // Plain search has the forms of short English words.
    Language { algorithm: Algorithm::English, letters: "", readings: "", endings: "" },
    Language {
        algorithm: Algorithm::Portuguese,
        letters: "áàâãçéêíóôõúü",
        readings: "cao/ção coes/ções encia/ência avel/ável rao/rão",
        endings: "a as o os e es am em ar er ir ou eu iu ei ava ia ado ada ido ida ando endo amos emos \
            aram eram",
    },
    Language {
        algorithm: Algorithm::Spanish,
        letters: "áéíñóúü",
        readings: "cion/ción ia/ía ian/ían io/ió are/aré",
        endings: "a as o os e es an en ar er ir io aba aban ian ara aria idos idas imos ia ado ada \
            ados adas ido ida iese ase aran era eran eria ira ando iendo amos emos aron ieron",
    },
    Language {
        algorithm: Algorithm::French,
        letters: "àâçéèêëîïôœùûü",
        readings: "ee/ée ees/ées iere/ière ieres/ières dre/dez ttre/ttez vre/vez uire/uisez",
        endings: "s e es ee ees er ez ons ent ait aient ant era ir i ie is it",
    },
    Language {
        algorithm: Algorithm::German,
        letters: "äöüß",
        readings: "",
        endings: "s e em en er ern es st t te ten",
    },
    Language {
        algorithm: Algorithm::Russian,
        letters: "абвгдежзийклмнопрстуфхцчшщъыьэюя",
        readings: "ок/ка ек/ка ец/ца еец/ейца иец/ийца лец/льца овать/ует ует/овать ую/овать уем/овать \
            уют/овать ья/ьей сь/сей еть/ел лен/ить оваться/ует уется/овать",
        endings: "а е и о у ы ь ю я ам ами ах ев еи ем ов ои ом ью ям ями ях ая ого ое ому ую ые ыи ым \
            ыми ых его ее ие ии им их ия ию ать ять еть ить ает ают аю ет ешь ит ишь ите ут ют ят ал \
            ала али ел ела ели ил ила или ило ился илась ились ится иться ья ьи ье",
    },
];

impl Language {
    fn has_letters_of(&self, word: &str) -> bool {
        let is_latin = self.algorithm != Algorithm::Russian;
        word.chars().all(|c| is_latin && c.is_ascii_lowercase() || self.letters.contains(c))
    }

    /// The folded stems of a word, and of its other readings.
    fn stems(&self, word: &str) -> impl Iterator<Item = String> {
        let stemmer = Stemmer::create(self.algorithm);
        let read = |(typed, meant): (&str, &str)| Some([without_ending(word, typed)?, meant].concat());
        let readings = pairs(self.readings).filter_map(read).chain([word.to_owned()]);
        readings.map(move |reading| folded(&stemmer.stem(&reading)))
    }
}

/// The stem that a word has in one language.
#[derive(Clone, Debug)]
pub(super) struct Stem {
    language: &'static Language,
    folded: String,
}

impl Stem {
    /// How its forms begin, unless too many other words begin so.
    pub(super) fn prefix(&self) -> Option<&str> {
        let is_distinctive = self.folded.chars().count() >= SHORTEST_PREFIX && is_inflected(&self.folded);
        is_distinctive.then_some(&self.folded)
    }

    /// Its folded forms, if it has no prefix.
    pub(super) fn whole_forms(&self) -> Vec<String> {
        if self.prefix().is_some() {
            return Vec::new();
        }
        let endings = self.language.endings.split(' ').chain([""]);
        endings.map(|ending| [&self.folded, ending].concat()).collect()
    }

    /// Whether a word has this stem. A short stem proves little where the language is a guess: "wine" is no form of "win".
    pub(super) fn is_stem_of(&self, word: &str) -> bool {
        let is_reliable = self.prefix().is_some()
            || matches!(self.language.algorithm, Algorithm::English | Algorithm::Russian);
        is_reliable && is_inflected(word) && self.language.stems(word).any(|stem| stem == self.folded)
    }
}

/// Whether a word in lower case may have other forms in one of the languages.
pub(super) fn is_inflected(word: &str) -> bool {
    word.chars().count() >= SHORTEST_STEM
        && LANGUAGES.iter().any(|language| language.has_letters_of(word))
        && !UNINFLECTED.split(' ').any(|uninflected| uninflected == word)
}

/// The stems of a word in lower case, in each language that has its letters.
pub(super) fn of(word: &str) -> Vec<Stem> {
    let languages = LANGUAGES.iter().filter(|language| language.has_letters_of(word));
    let stems =
        languages.flat_map(|language| language.stems(word).map(move |folded| Stem { language, folded }));
    stems.filter(|stem| stem.folded.chars().count() >= SHORTEST_STEM).collect()
}

/// The word without this ending, if enough of it is left.
pub(super) fn without_ending<'a>(word: &'a str, ending: &str) -> Option<&'a str> {
    word.strip_suffix(ending).filter(|stem| stem.chars().count() >= SHORTEST_STEM)
}
