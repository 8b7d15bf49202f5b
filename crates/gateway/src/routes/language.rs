//! The language in which a client wants failures explained.

use axum::http::HeaderMap;
use axum::http::header::ACCEPT_LANGUAGE;
use papo_client::Failure;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Language {
    English,
    Portuguese,
}

impl Language {
    /// The one that `Accept-Language` prefers, or English.
    pub(super) fn of(headers: &HeaderMap) -> Self {
        let lines = headers.get_all(ACCEPT_LANGUAGE).into_iter().filter_map(|line| line.to_str().ok());
        let offers = lines.flat_map(|line| line.split(',')).filter_map(Self::offer);
        offers.fold((Self::English, 0.0), |best, next| if next.1 > best.1 { next } else { best }).0
    }

    /// Reads an entry such as `pt-BR;q=0.8`.
    fn offer(entry: &str) -> Option<(Self, f32)> {
        let (tag, weight) = entry.split_once(';').unwrap_or((entry, "q=1"));
        let language = match tag.trim().split(['-', '_']).next()?.to_ascii_lowercase().as_str() {
            "en" | "*" => Self::English,
            "pt" => Self::Portuguese,
            _ => return None,
        };
        Some((language, weight.split_once('=')?.1.trim().parse().ok()?))
    }

    pub(super) fn pick<T>(self, english: T, portuguese: T) -> T {
        match self {
            Self::English => english,
            Self::Portuguese => portuguese,
        }
    }

    pub(super) fn explain(self, failure: &Failure) -> &str {
        self.pick(&failure.english, &failure.description)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    fn of(header: &str) -> Language {
        Language::of(&HeaderMap::from_iter([(ACCEPT_LANGUAGE, header.parse().unwrap())]))
    }

    #[test]
    fn the_first_of_the_heaviest_languages_counts() {
        for header in ["pt", "PT-br, en", "de, en;q=0.5, pt-PT; q=0.8", "*;q=0.1, pt"] {
            assert_eq!(of(header), Language::Portuguese, "{header}");
        }
        for header in ["", "de", "en-US,pt", "pt;q=0", "pt;q=0.5, *", "ptx", "pt;q=much"] {
            assert_eq!(of(header), Language::English, "{header}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn portuguese_must_be_asked_for(header in "(en|de|q=|NaN|inf|[-*,;=. 0-9]){0,12}") {
            prop_assert_eq!(of(&header), Language::English);
        }
    }
}
