//! The secret that Papo shares with LiveKit.

use std::path::Path;
use std::str::FromStr;
use std::{fmt, fs, io};

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::hmac;

/// The name under which LiveKit's configuration has the secret.
pub const KEY_NAME: &str = "papo";

/// Browsers get tokens that are signed with the secret, so they could guess a short one offline.
const MIN_LENGTH: usize = 32;

/// The secret that signs tokens. `Debug` does not show it.
#[derive(Clone)]
pub struct Secret(String);

impl Secret {
    /// Makes a secret of 64 hexadecimal digits.
    ///
    /// # Errors
    /// If the system has no random numbers.
    pub fn generate() -> io::Result<Self> {
        let mut bytes = [0_u8; 32];
        getrandom::fill(&mut bytes).map_err(|error| io::Error::other(error.to_string()))?;
        Ok(Self(data_encoding::HEXLOWER.encode(&bytes)))
    }

    /// Reads a file that has only the secret.
    ///
    /// # Errors
    /// If the file cannot be read, or has something else. The text names the file.
    pub fn read(path: &Path) -> Result<Self, String> {
        let name = path.display();
        let text = fs::read_to_string(path).map_err(|error| format!("cannot read {name}: {error}"))?;
        text.parse().map_err(|why| format!("{name}: {why}"))
    }

    /// The secret itself, for writing it to a file.
    pub fn expose(&self) -> &str {
        &self.0
    }

    /// Makes a JSON Web Token with HS256.
    pub(crate) fn sign(&self, claims: &str) -> String {
        let header = URL_SAFE_NO_PAD.encode(r#"{"alg":"HS256","typ":"JWT"}"#);
        let content = format!("{header}.{}", URL_SAFE_NO_PAD.encode(claims));
        let key = hmac::Key::new(hmac::HMAC_SHA256, self.0.as_bytes());
        let signature = URL_SAFE_NO_PAD.encode(hmac::sign(&key, content.as_bytes()));
        format!("{content}.{signature}")
    }
}

impl FromStr for Secret {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let text = text.trim();
        if !text.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err("the secret must be one word of ASCII characters, without the key's name".to_owned());
        }
        if text.len() < MIN_LENGTH {
            return Err(format!(
                "the secret has fewer than {MIN_LENGTH} characters: make one with `openssl rand -hex 32`"
            ));
        }
        Ok(Self(text.to_owned()))
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Secret").finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_equals_that_of_pythons_hmac() {
        let secret: Secret = "0123456789abcdef0123456789abcdef\r\n".parse().unwrap();
        let expected = "eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.eyJpc3MiOiJwYXBvIn0.cdHS93Udk784EsPiGoASoqXFLEkMmR0p4XNuUO10Y8c";
        assert_eq!(secret.sign(r#"{"iss":"papo"}"#), expected);
    }

    #[test]
    fn new_secrets_differ_and_stay_out_of_logs() {
        let secret = Secret::generate().unwrap();
        assert_eq!(secret.expose().len(), 64);
        assert_ne!(secret.expose(), Secret::generate().unwrap().expose());
        assert_eq!(format!("{secret:?}"), "Secret { .. }");
    }

    #[test]
    fn a_bad_secret_is_refused_without_being_shown() {
        for (text, cause) in [("hunter2", "fewer than 32"), ("papo: hunter2", "one word")] {
            let error = text.parse::<Secret>().unwrap_err();
            assert!(error.contains(cause) && !error.contains("hunter2"), "{error}");
        }
    }
}
