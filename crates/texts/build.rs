//! Lists the languages for `src/language.rs`, each with the few texts that are needed at run time.

#[expect(dead_code, unreachable_pub, reason = "the library uses the rest")]
#[path = "src/catalogue.rs"]
mod catalogue;

use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs};

use fluent_syntax::ast::{Entry, Resource};
use fluent_syntax::serializer::serialize;

use self::catalogue::Catalogue;

/// The folder of the catalogues, relative to this crate.
const LANGUAGES: &str = "languages";

fn main() {
    println!("cargo::rerun-if-changed={LANGUAGES}");
    if let Err(error) = build() {
        println!("cargo::error=cannot read {LANGUAGES}: {error}");
    }
}

fn build() -> Result<(), Box<dyn Error>> {
    let sources: Vec<_> = Catalogue::read_all(Path::new(LANGUAGES))?
        .into_iter()
        .map(|it| {
            (it.tag, serialize(&Resource { body: it.for_run_time.into_iter().map(Entry::Message).collect() }))
        })
        .collect();
    let out = PathBuf::from(env::var_os("OUT_DIR").ok_or("OUT_DIR is not set")?);
    Ok(fs::write(out.join("languages.rs"), format!("&{sources:?}"))?)
}
