//! The web app's files, which the build script has joined and compressed.
//!
//! Everything is a `static`. A `const` would be copied into the gateway's code, which a changed script would then have to compile again.

// Cargo runs no tests of a build script.
#[cfg(test)]
#[path = "../build/bundle.rs"]
mod bundle;
#[cfg(test)]
#[path = "../build/minify.rs"]
mod minify;

/// All files, sorted by path.
pub static FILES: &[File] = include!(concat!(env!("OUT_DIR"), "/page.rs"));

/// A hash of all files.
pub static VERSION: &str = env!("PAGE_VERSION");

/// The sources by which a content security policy allows the scripts inside `index.html`.
pub static SCRIPT_HASHES: &str = env!("PAGE_SCRIPT_HASHES");

/// A file as browsers get it.
#[derive(Clone, Copy, Debug)]
pub struct File {
    /// Its path, without a leading slash.
    pub path: &'static str,
    /// Its `Content-Type`.
    pub media_type: &'static str,
    /// A hash of its content.
    pub hash: &'static str,
    /// The size of its content.
    pub size: usize,
    /// Its content, compressed. Hardly any client needs it plain, and that would take another 2 MB in the program.
    pub gzip: &'static [u8],
    /// The same with Brotli, which browsers accept over HTTPS. It is empty unless the file is a script or a style sheet of the page.
    pub brotli: &'static [u8],
}
