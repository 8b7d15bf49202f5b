//! Writes the page's texts for its tests and its type checker: `TAG.js` for each language, and `texts.d.ts`.

use std::error::Error;
use std::path::Path;
use std::process::ExitCode;
use std::{env, fs, io};

use papo_texts::Catalogue;
use papo_texts::page::PageTexts;

fn main() -> ExitCode {
    let arguments: Vec<_> = env::args_os().skip(1).collect();
    let result = match &arguments[..] {
        [languages, out] => write(Path::new(languages), Path::new(out)),
        _ => Err("usage: page-texts FOLDER_OF_CATALOGUES FOLDER_TO_WRITE".into()),
    };
    result
        .inspect_err(|error| eprintln!("page-texts: {error}"))
        .map_or(ExitCode::FAILURE, |()| ExitCode::SUCCESS)
}

fn write(languages: &Path, out: &Path) -> Result<(), Box<dyn Error>> {
    let catalogues = Catalogue::read_all(languages)?;
    let texts = PageTexts::new(&catalogues)?;
    fs::create_dir_all(out)?;
    for catalogue in &catalogues {
        write_if_changed(&out.join(format!("{}.js", catalogue.tag)), &texts.script(catalogue)?)?;
    }
    Ok(write_if_changed(&out.join("texts.d.ts"), &texts.declarations())?)
}

/// Another test may be reading the file.
fn write_if_changed(path: &Path, text: &str) -> io::Result<()> {
    if fs::read(path).is_ok_and(|present| present == text.as_bytes()) {
        Ok(())
    } else {
        fs::write(path, text)
    }
}
