//! Gives the page its texts: a script for each language, and what the index says before any script has run.

use std::path::Path;

use papo_texts::page::PageTexts;
use papo_texts::{Catalogue, Language};

/// The folder of the catalogues, relative to this crate. Cargo runs this build again after a change there, since it rebuilds `papo-texts`.
const CATALOGUES: &str = "../texts/languages";

/// The ids of the texts in the index, which has each in braces.
const SPLASH: [&str; 4] = ["splash-noScript", "splash-late", "splash-failed", "splash-old"];

pub(crate) struct Languages(Vec<Script>);

struct Script {
    tag: String,
    /// `page/worker/language.js` reads the tag from it.
    path: String,
    code: String,
}

impl Languages {
    pub(crate) fn compile() -> Result<Self, String> {
        let catalogues = Catalogue::read_all(Path::new(CATALOGUES))?;
        let texts = PageTexts::new(&catalogues)?;
        let scripts = catalogues.iter().map(|catalogue| {
            let (tag, code) = (catalogue.tag.clone(), texts.script(catalogue)?);
            Ok(Script { path: format!("assets/texts-{tag}-{}.js", crate::hash(&code)), tag, code })
        });
        scripts.collect::<Result<_, _>>().map(Self)
    }

    /// The elements from which `page/choose-language.js` takes one. Browsers load none of them by themselves.
    pub(crate) fn links(&self) -> String {
        let link = |Script { tag, path, .. }: &Script| {
            format!(r#"<link rel="papo-texts" hreflang="{tag}" href="{path}">"#)
        };
        self.0.iter().map(link).collect()
    }

    pub(crate) fn into_files(self) -> impl Iterator<Item = (String, String)> {
        self.0.into_iter().map(|script| (script.path, script.code))
    }
}

/// Fills in these texts in all languages. The loader removes those that the reader does not need.
pub(crate) fn with_splash(index: &str) -> String {
    SPLASH.iter().fold(index.to_owned(), |index, id| {
        let paragraph = |it: &Language| maud::html! { p lang=(it.tag()) { (it.say(id, &[])) } }.into_string();
        index.replace(&format!("{{{id}}}"), &Language::all().iter().map(paragraph).collect::<String>())
    })
}
