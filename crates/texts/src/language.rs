//! Words the texts of mails and pushes.

use std::sync::LazyLock;

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource};

use crate::{ENGLISH, Value};

/// The tag of each language, and its texts.
const SOURCES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/languages.rs"));

static LANGUAGES: LazyLock<Vec<Language>> =
    LazyLock::new(|| SOURCES.iter().map(|(tag, source)| Language::new(tag, source)).collect());

/// A language that has a catalogue.
pub struct Language {
    tag: &'static str,
    bundle: FluentBundle<FluentResource>,
}

impl Language {
    /// A language with these texts. What is wrong in them is left out.
    pub fn new(tag: &'static str, source: &str) -> Self {
        let mut bundle = FluentBundle::new_concurrent(vec![tag.parse().unwrap_or_default()]);
        // A mail's layout would take these marks for an attack, and replace them with spaces.
        bundle.set_use_isolating(false);
        bundle
            .add_resource_overriding(FluentResource::try_new(source.to_owned()).unwrap_or_else(|(it, _)| it));
        Self { tag, bundle }
    }

    /// All languages, sorted by their tags.
    pub fn all() -> &'static [Self] {
        &LANGUAGES
    }

    /// The language with this tag, or else another regional form of it, or else English.
    ///
    /// # Panics
    /// If the build had no English catalogue.
    pub fn closest_to(tag: &str) -> &'static Self {
        let without_region = |tag: &str| tag.split('-').next().unwrap_or_default().to_lowercase();
        let all = || Self::all().iter();
        all()
            .find(|it| it.tag.eq_ignore_ascii_case(tag))
            .or_else(|| all().find(|it| without_region(it.tag) == without_region(tag)))
            .or_else(|| all().find(|it| it.tag == ENGLISH))
            .expect("the page cannot be built without English")
    }

    /// The tag of its catalogue.
    pub const fn tag(&self) -> &'static str {
        self.tag
    }

    /// The text with this id. It is English if the catalogue lacks it, or asks for a value that is not given.
    pub fn say(&self, id: &str, values: &[(&str, Value<'_>)]) -> String {
        let values: FluentArgs<'_> = values.iter().cloned().collect();
        self.own_text(id, &values)
            .or_else(|| Self::closest_to(ENGLISH).own_text(id, &values))
            .unwrap_or_else(|| id.to_owned())
    }

    fn own_text(&self, id: &str, values: &FluentArgs<'_>) -> Option<String> {
        let mut errors = Vec::new();
        let text =
            self.bundle.format_pattern(self.bundle.get_message(id)?.value()?, Some(values), &mut errors);
        errors.is_empty().then(|| text.into_owned())
    }
}

impl std::fmt::Debug for Language {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(self.tag)
    }
}
