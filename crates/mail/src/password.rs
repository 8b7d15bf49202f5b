//! The password of the mail server.

use std::fs;
use std::path::PathBuf;

use base64::Engine;
use base64::prelude::BASE64_STANDARD_NO_PAD;

pub(crate) enum Password {
    Text(String),
    /// The file is read for each mail, so that a changed Secret needs no restart.
    File(PathBuf),
}

impl Password {
    pub(crate) fn read(&self) -> Result<String, String> {
        let file = match self {
            Self::Text(text) => return Ok(text.clone()),
            Self::File(file) => file,
        };
        let text =
            fs::read_to_string(file).map_err(|error| format!("cannot read {}: {error}", file.display()))?;
        match text.trim_end_matches(['\r', '\n']) {
            "" => Err(format!("{} has no password in it", file.display())),
            password => Ok(password.to_owned()),
        }
    }
}

/// Removes the password from an answer. Some servers quote a command that they refuse.
pub(crate) fn hide_password(answer: &str, user: &str, password: &str) -> String {
    let encode = |text: &str| BASE64_STANDARD_NO_PAD.encode(text);
    let forms = [encode(&format!("\0{user}\0{password}")), encode(password), password.to_owned()];
    forms.iter().fold(answer.to_owned(), |answer, form| answer.replace(form, "***"))
}
