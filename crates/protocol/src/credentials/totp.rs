//! The codes that follow from the secret of a second factor.

use data_encoding::HEXLOWER;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use totp_rs::{Builder, Secret};

use crate::clock::WallTime;
use crate::operation::UseCode;

/// How many recovery codes a person gets.
pub const RECOVERY_CODES: u8 = 10;

/// TOTP (RFC 6238) as every app knows it: six digits for 30 seconds, with SHA-1. The steps before and after count too.
pub struct Totp(totp_rs::Totp);

impl Totp {
    pub(super) fn new(secret: &[u8]) -> Option<Self> {
        Builder::new().with_secret(secret).with_skew(1).build().ok().filter(|_| secret.len() <= 64).map(Self)
    }

    /// Reads a secret in Base32.
    pub fn parse(secret: &str) -> Option<Self> {
        Self::new(Secret::try_from_base32(secret).ok()?.as_bytes())
    }

    pub(super) fn secret(&self) -> String {
        self.0.secret().to_base32()
    }

    pub(super) fn uri(&self, account: &str) -> String {
        let account = utf8_percent_encode(account, NON_ALPHANUMERIC);
        format!("otpauth://totp/Papo:{account}?secret={}&issuer=Papo", self.secret())
    }

    /// They are derived, so that nothing else must be stored and erased. Whoever has the secret has no need of them.
    pub fn recovery_codes(&self) -> impl Iterator<Item = String> + use<> {
        let key = blake3::derive_key("papo recovery codes", self.0.secret().as_bytes());
        (0..RECOVERY_CODES).map(move |number| {
            let bytes = blake3::keyed_hash(&key, &[number]);
            bytes.as_bytes().chunks(2).take(4).map(|pair| HEXLOWER.encode(pair)).collect::<Vec<_>>().join("-")
        })
    }

    /// Tells which code was typed, if any. The time it takes does not depend on how much of it is right.
    pub fn check(&self, typed: &str, now: WallTime) -> UseCode {
        let bare = |code: &str| code.replace(|it: char| it.is_whitespace() || it == '-', "").to_lowercase();
        let hash = |code: &str| blake3::hash(bare(code).as_bytes());
        let recovery = (0..).zip(self.recovery_codes()).find(|(_, code)| hash(code) == hash(typed));
        UseCode {
            step: self.0.check(&bare(typed), now.as_micros() / 1_000_000),
            recovery: recovery.map(|(number, _)| number),
        }
    }
}
