//! The password of the mail server, or the client secret for OAuth.

use std::collections::HashSet;
use std::fs;
use std::path::PathBuf;

use base64::Engine;
use base64::prelude::BASE64_STANDARD_NO_PAD;
use encoding_rs::UTF_8;

/// A word that shares this many bytes in a row with a secret quotes a part of it.
const PART: usize = 16;

pub(crate) enum Secret {
    Text(String),
    /// The file is read for each login, so that a changed Secret needs no restart.
    File(PathBuf),
}

impl Secret {
    pub(crate) fn read(&self) -> Result<String, String> {
        let file = match self {
            Self::Text(text) => return Ok(text.clone()),
            Self::File(file) => file,
        };
        let bytes = fs::read(file).map_err(|error| format!("cannot read {}: {error}", file.display()))?;
        // Windows begins a file with a byte order mark, and its PowerShell writes UTF-16. `decode` understands both.
        let (text, _, is_malformed) = UTF_8.decode(&bytes);
        if is_malformed || text.contains('\0') {
            return Err(format!("{} is not text in UTF-8", file.display()));
        }
        if text.trim().is_empty() {
            return Err(format!("{} has no password or secret in it", file.display()));
        }
        Ok(text.trim_end_matches(['\r', '\n']).to_owned())
    }
}

/// Removes secrets from an answer. Some servers quote a request that they refuse, or its beginning.
pub(crate) fn hide(answer: &str, secrets: &[&str]) -> String {
    let encoded: Vec<_> = secrets.iter().map(|secret| BASE64_STANDARD_NO_PAD.encode(secret)).collect();
    let forms = encoded.iter().map(String::as_str).chain(secrets.iter().copied());
    let parts: HashSet<_> = forms.clone().flat_map(|form| form.as_bytes().windows(PART)).collect();
    let answer = forms.fold(answer.to_owned(), |answer, form| answer.replace(form, "***"));
    let is_quote = |word: &str| word.as_bytes().windows(PART).any(|part| parts.contains(part));
    let words = answer.split(' ').map(|word| if is_quote(word) { "***" } else { word });
    words.collect::<Vec<_>>().join(" ")
}
