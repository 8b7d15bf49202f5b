//! LiveKit's library for browsers. Packaging puts it beside the program, so that building Papo needs no download.

use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use ring::digest;

use crate::routes::Web;
use crate::routes::page::files::File;

const VERSION: &str = "2.25.0";
/// The library runs with all rights of the page, so no other file is served.
const SHA256: &str = "45ae7540ab3feded1ee740fdca2a59072179833f6159bc04f137b361fe224e02";
/// Its address, relative to the page. It is named by its content, so caches may keep it for good.
pub(in crate::routes) const LIBRARY_PATH: &str = "call/livekit-client-45ae7540ab3feded.js";

const FILE_NAME: &str = "livekit-client.umd.js";
/// Several times the library's size. A path that names a huge file by mistake must not fill the memory.
const MOST_BYTES: u64 = 4 << 20;

/// The pinned release of LiveKit's library for browsers.
#[derive(Debug)]
pub struct CallLibrary(Vec<u8>);

impl CallLibrary {
    /// Reads the given file, or else the one that is installed with this program.
    ///
    /// # Errors
    /// If the file is missing or has another hash. The text names it, and says how to get the right one.
    pub fn read(given: Option<&Path>) -> Result<Self, String> {
        let path = given.map_or_else(installed, Path::to_owned);
        let name = path.display();
        let cause = match read_bounded(&path) {
            Ok(bytes) if sha256(&bytes) == SHA256 => return Ok(Self(bytes)),
            Ok(_) => format!("{name} is not livekit-client {VERSION}, whose SHA-256 is {SHA256}"),
            Err(error) => format!("cannot read the library for calls, {name}: {error}"),
        };
        Err(format!(
            "{cause}. Get it with scripts/call-library, or take package/dist/{FILE_NAME} from `npm pack livekit-client@{VERSION}`. \
             Put it there, or name it in PAPO_CALL_LIBRARY, and start again"
        ))
    }

    pub(super) fn into_file(self) -> File {
        File::keep(LIBRARY_PATH, "text/javascript; charset=utf-8", SHA256, &self.0)
    }
}

/// The file beside the program, unless only `../share/papo` has one.
fn installed() -> PathBuf {
    let program = std::env::current_exe().and_then(fs::canonicalize).unwrap_or_default();
    let beside = program.with_file_name(FILE_NAME);
    let shared = program.with_file_name("../share/papo").join(FILE_NAME);
    if !beside.exists() && shared.exists() { shared } else { beside }
}

fn read_bounded(path: &Path) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    fs::File::open(path)?.take(MOST_BYTES).read_to_end(&mut bytes)?;
    bytes.shrink_to_fit();
    Ok(bytes)
}

fn sha256(bytes: &[u8]) -> String {
    data_encoding::HEXLOWER.encode(digest::digest(&digest::SHA256, bytes).as_ref())
}

pub(super) async fn serve(State(web): State<Web>, headers: HeaderMap) -> Response {
    match web.calls.as_ref().map(|calls| &calls.library) {
        Some(Some(library)) => library.respond(&headers),
        Some(None) => {
            let text = "Falta a este gateway a biblioteca das chamadas. O log dele diz como obtê-la.\n\
                        This gateway lacks the library for calls. Its log says how to get it.\n";
            (StatusCode::SERVICE_UNAVAILABLE, text).into_response()
        }
        None => StatusCode::NOT_FOUND.into_response(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_library_gets_another_address() {
        assert!(LIBRARY_PATH.contains(&SHA256[..16]));
    }

    #[test]
    fn a_missing_or_wrong_file_is_named_with_the_way_to_the_right_one() {
        for (name, cause) in [("absent.js", "cannot read"), ("Cargo.toml", "is not livekit-client")] {
            let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
            let error = CallLibrary::read(Some(&path)).unwrap_err();
            for words in [name, cause, "npm pack livekit-client@"] {
                assert!(error.contains(words), "{error}");
            }
        }
    }
}
