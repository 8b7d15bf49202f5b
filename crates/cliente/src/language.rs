//! The language of all texts: Portuguese, or English for people whose system speaks another language.
//!
//! Each text stands in the code in both languages, side by side: in [`say!`] if it contains values, otherwise in a [`Both`].

use std::sync::OnceLock;

static CHOSEN: OnceLock<Language> = OnceLock::new();

/// A language of the client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Language {
    /// Portuguese
    #[default]
    Pt,
    /// English
    En,
}

/// A constant text, in Portuguese and in English.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Both(pub(crate) &'static str, pub(crate) &'static str);

/// Formats a text in the chosen language: `say!("{n} mensagens", "{n} messages")`.
macro_rules! say {
    ($portuguese:literal, $english:literal) => {
        match $crate::language::Language::chosen() {
            $crate::language::Language::Pt => format!($portuguese),
            $crate::language::Language::En => format!($english),
        }
    };
}
pub(crate) use say;

impl Language {
    /// Chooses the language of this process, once: the given one, or that of the environment.
    pub(crate) fn choose(given: Option<Self>, variable: impl Fn(&str) -> Option<String>) {
        CHOSEN.get_or_init(|| given.unwrap_or_else(|| Self::of(variable)));
    }

    /// The chosen language.
    pub(crate) fn chosen() -> Self {
        CHOSEN.get().copied().unwrap_or_default()
    }

    /// The language of the environment. The first variable that is set counts, as POSIX has it.
    fn of(variable: impl Fn(&str) -> Option<String>) -> Self {
        let set = |name| variable(name).filter(|locale| !locale.is_empty());
        let locale = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter().find_map(set);
        // `C`, `POSIX` and `UTF-8` name no language.
        let Some(locale) = locale.filter(|it| it.starts_with(|first: char| first.is_ascii_lowercase()))
        else {
            return Self::default();
        };
        // Somebody whose first language is neither of ours may list further ones, as for gettext.
        let others = variable("LANGUAGE").unwrap_or_default();
        let known = |locale: &str| match locale.get(..2)? {
            "en" => Some(Self::En),
            "pt" => Some(Self::Pt),
            _ => None,
        };
        known(&locale).or_else(|| others.split(':').find_map(known)).unwrap_or(Self::En)
    }
}

impl Both {
    /// The text in the chosen language.
    pub(crate) fn said(self) -> &'static str {
        match Language::chosen() {
            Language::Pt => self.0,
            Language::En => self.1,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn english_is_spoken_where_the_system_names_another_language_than_portuguese() {
        for (variables, language) in [
            (&[][..], Language::Pt),
            (&[("LANG", "en_US.UTF-8")][..], Language::En),
            (&[("LANG", "de_DE.UTF-8")][..], Language::En),
            (&[("LANG", "es_ES.UTF-8"), ("LANGUAGE", "es:pt")][..], Language::Pt),
            (&[("LC_ALL", "POSIX"), ("LANG", "de_DE.UTF-8")][..], Language::Pt),
            (&[("LANG", "C.UTF-8"), ("LANGUAGE", "en")][..], Language::Pt),
            (&[("LANG", "de_DE.UTF-8"), ("LANGUAGE", "de:en_GB:pt")][..], Language::En),
            (&[("LANG", "pt_BR.UTF-8"), ("LANGUAGE", "en")][..], Language::Pt),
            (&[("LC_ALL", "pt_BR.UTF-8"), ("LANG", "en_US.UTF-8")][..], Language::Pt),
            (&[("LC_ALL", ""), ("LC_MESSAGES", "en_GB"), ("LANG", "pt_BR")][..], Language::En),
        ] {
            let variable = |name: &str| {
                variables.iter().find(|(known, _)| *known == name).map(|(_, value)| (*value).to_owned())
            };
            assert_eq!(Language::of(variable), language, "{variables:?}");
        }
    }
}
