//! Reads the files of the languages. The build script uses this too.

use std::fs;
use std::path::Path;

use fluent_syntax::ast::{Entry, Message};
use fluent_syntax::parser;

/// The tag of the language that has all texts.
pub const ENGLISH: &str = "en";

/// The texts with these prefixes are worded in Rust, and the others by the page.
const RUN_TIME_PREFIXES: [&str; 3] = ["email-", "push-", "splash-"];

/// The texts of one language.
#[derive(Clone, Debug)]
pub struct Catalogue {
    /// The language's tag, which is the name of its file.
    pub tag: String,
    /// The texts of the page, in the file's order.
    pub for_page: Vec<Message<String>>,
    /// The texts of mails and pushes, and those that are shown before the page runs.
    pub for_run_time: Vec<Message<String>>,
}

impl Catalogue {
    /// Reads all catalogues in a folder, sorted by their tags.
    ///
    /// # Errors
    /// Names the file that cannot be read, and the line that is wrong.
    pub fn read_all(folder: &Path) -> Result<Vec<Self>, String> {
        let mut catalogues = Vec::new();
        for entry in fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))? {
            let entry = entry.map_err(|error| format!("{}: {error}", folder.display()))?;
            let name = entry.file_name().to_string_lossy().into_owned();
            // Editors leave hidden files behind.
            if let Some(tag) = name.strip_suffix(".ftl").filter(|tag| !tag.starts_with('.')) {
                let source = fs::read_to_string(entry.path()).map_err(|error| format!("{name}: {error}"))?;
                catalogues.push(Self::parse(tag, &source)?);
            }
        }
        catalogues.sort_by(|one, other| one.tag.cmp(&other.tag));
        Ok(catalogues)
    }

    /// Reads the text of a catalogue.
    ///
    /// # Errors
    /// Names the line that is wrong.
    pub fn parse(tag: &str, source: &str) -> Result<Self, String> {
        if !tag.split('-').all(|part| part.len() >= 2 && part.bytes().all(|it| it.is_ascii_alphanumeric())) {
            return Err(format!("{tag}.ftl: name the file by a language tag, as in de.ftl or pt-BR.ftl"));
        }
        let source = source.trim_start_matches('\u{feff}');
        let resource = parser::parse(source.to_owned()).map_err(|(_, errors)| {
            let error = &errors[0];
            // A missing brace is noticed only in the next text, so this is the first line of the broken one.
            let start = error.slice.as_ref().unwrap_or(&error.pos).start;
            let line = source.bytes().take(start).filter(|byte| *byte == b'\n').count() + 1;
            format!("{tag}.ftl:{line}: {error}")
        })?;
        let messages = resource.body.into_iter().filter_map(|entry| match entry {
            Entry::Message(message) => Some(message),
            _ => None,
        });
        let (for_run_time, for_page) =
            messages.partition(|it| RUN_TIME_PREFIXES.iter().any(|prefix| it.id.name.starts_with(prefix)));
        Ok(Self { tag: tag.to_owned(), for_page, for_run_time })
    }
}
