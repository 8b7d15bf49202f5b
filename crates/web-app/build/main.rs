//! Prepares the page for `src/lib.rs`: joins its scripts and its styles, names both by their content, and compresses every file.

mod bundle;
mod languages;
mod minify;

use std::collections::BTreeMap;
use std::error::Error;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::{env, fs};

use base64::prelude::{BASE64_STANDARD, Engine};
use brotli::BrotliCompress;
use brotli::enc::BrotliEncoderParams;
use flate2::Compression;
use flate2::write::GzEncoder;
use sha2::{Digest, Sha256};

use self::bundle::bundle;
use self::languages::Languages;
use self::minify::minify;

/// The folder of the sources, relative to this crate.
const PAGE: &str = "page";

/// The style sheets, in the order in which they apply.
const STYLES: [&str; 26] = [
    "theme.css",
    "parts.css",
    "style.css",
    "login.css",
    "conversation.css",
    "details.css",
    "settings.css",
    "health.css",
    "team.css",
    "tokens.css",
    "files.css",
    "search.css",
    "activity.css",
    "sidebar.css",
    "content.css",
    "writing.css",
    "viewing.css",
    "forwarding.css",
    "setup.css",
    "admin.css",
    "scheduled.css",
    "polls.css",
    "previews.css",
    "mail.css",
    "calls.css",
    "compact.css",
];

/// The service worker keeps its address, at which browsers look for its next version.
const WORKER: &str = "worker.js";

/// Contents by path.
type Files = BTreeMap<String, Vec<u8>>;

fn main() {
    println!("cargo::rerun-if-changed={PAGE}");
    if let Err(error) = build() {
        println!("cargo::error=cannot build {PAGE}: {error}");
    }
}

fn build() -> Result<(), Box<dyn Error>> {
    let mut files = Files::new();
    read_folder(Path::new(PAGE), "", &mut files)?;
    let text = |path: &str| {
        let bytes = files.get(path).ok_or_else(|| format!("{path} does not exist"))?;
        str::from_utf8(bytes).map_err(|error| format!("{path}: {error}"))
    };

    let join = |entry| bundle([entry], &|path| text(path).ok()).map(|[script]| minify(&script));
    // In a microtask, the script as a whole is in no stack trace.
    let [script, later] = bundle(["app.js", "later-parts.js"], &|path| text(path).ok())?
        .map(|script| format!("{}queueMicrotask($run);\n", minify(&script)));
    let style = minify(&STYLES.into_iter().map(text).collect::<Result<String, _>>()?);
    let script_path = format!("assets/app-{}.js", hash(&script));
    let later_path = format!("assets/later-{}.js", hash(&later));
    let style_path = format!("assets/style-{}.css", hash(&style));
    let languages = Languages::compile()?;
    let links = languages.links();
    let version = hash(
        files.values().map(hash).collect::<String>() + &script_path + &later_path + &style_path + &links,
    );
    // Browsers install a worker whose text has changed, and only then does Chromium compile the page's script in advance.
    let worker = format!("{}$run();\n// {version}\n", join(WORKER)?);
    let index = languages::with_splash(text("index.html")?)
        .replace("{texts}", &links)
        .replace("{language}", &format!("{{\n{}$run();\n}}", join("choose-language.js")?))
        .replace("{version}", &version)
        .replace("{script}", &script_path)
        .replace("{later}", &later_path)
        .replace("{style}", &style_path)
        .replace("{early}", &minify(text("early.js")?))
        .replace("{loader}", &minify(text("main.js")?))
        // Browsers do this before they hash a script.
        .replace("\r\n", "\n");
    println!("cargo::rustc-env=PAGE_VERSION={version}");
    println!("cargo::rustc-env=PAGE_SCRIPT_HASHES={}", script_hashes(&index));

    files.retain(|path, _| !is_joined(path));
    let built = [
        (script_path, script),
        (later_path, later),
        (style_path, style),
        ("index.html".to_owned(), index),
        (WORKER.to_owned(), worker),
    ];
    files.extend(
        built.into_iter().chain(languages.into_files()).map(|(path, text)| (path, text.into_bytes())),
    );
    write_table(&files)
}

/// Whether a source reaches browsers only as a part of a built file.
fn is_joined(path: &str) -> bool {
    matches!(media_type(path), "text/javascript" | "text/css")
}

fn read_folder(folder: &Path, prefix: &str, files: &mut Files) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        // Editors leave such files behind.
        if name.starts_with('.') || name.ends_with('~') {
            continue;
        }
        if entry.path().is_dir() {
            read_folder(&entry.path(), &format!("{prefix}{name}/"), files)?;
        } else {
            files.insert(format!("{prefix}{name}"), fs::read(entry.path())?);
        }
    }
    Ok(())
}

fn hash(bytes: impl AsRef<[u8]>) -> String {
    Sha256::digest(bytes)[..8].iter().map(|byte| format!("{byte:02x}")).collect()
}

/// The sources by which the content security policy allows the scripts inside the index.
fn script_hashes(index: &str) -> String {
    let scripts = index.split("<script>").filter_map(|part| part.split_once("</script>"));
    let hashes =
        scripts.map(|(script, _)| format!("'sha256-{}'", BASE64_STANDARD.encode(Sha256::digest(script))));
    hashes.collect::<Vec<_>>().join(" ")
}

fn media_type(path: &str) -> &'static str {
    match path.rsplit('.').next() {
        Some("html") => "text/html",
        Some("js") => "text/javascript",
        Some("css") => "text/css",
        Some("png") => "image/png",
        Some("svg") => "image/svg+xml",
        Some("webmanifest") => "application/manifest+json",
        _ => "application/octet-stream",
    }
}

/// The higher quality saves another 7 %, but takes ten times as long.
fn brotli(mut bytes: &[u8]) -> io::Result<Vec<u8>> {
    let quality = if env::var("PROFILE").is_ok_and(|profile| profile == "release") { 10 } else { 9 };
    let mut compressed = Vec::new();
    BrotliCompress(
        &mut bytes,
        &mut compressed,
        &BrotliEncoderParams { quality, ..BrotliEncoderParams::default() },
    )?;
    Ok(compressed)
}

/// Writes `page.rs`, a slice of `File`s that is sorted by path, and the contents that it includes.
fn write_table(files: &Files) -> Result<(), Box<dyn Error>> {
    let out = PathBuf::from(env::var_os("OUT_DIR").ok_or("OUT_DIR is not set")?);
    let mut table = String::new();
    for (number, (path, bytes)) in files.iter().enumerate() {
        let mut gzip = GzEncoder::new(Vec::new(), Compression::default());
        gzip.write_all(bytes)?;
        fs::write(out.join(format!("{number}.gz")), gzip.finish()?)?;
        fs::write(
            out.join(format!("{number}.br")),
            if path.starts_with("assets/") { brotli(bytes)? } else { Vec::new() },
        )?;
        let (media_type, hash, size) = (media_type(path), hash(bytes), bytes.len());
        table += &format!(
            "File {{ path: {path:?}, media_type: {media_type:?}, hash: {hash:?}, \
             size: {size}, gzip: include_bytes!(\"{number}.gz\"), brotli: include_bytes!(\"{number}.br\") }},\n"
        );
    }
    Ok(fs::write(out.join("page.rs"), format!("&[\n{table}]\n"))?)
}
