//! The codes that confirm an address and that stop mails. They are signed, so the log holds no secret of them.

use super::{LETTER_LIFETIME, LetterId};
use crate::chat::accounts::sessions::{hex, unhex};
use crate::chat::{ChatState, Refusal};
use crate::clock::WallTime;
use crate::log::Index;

const CONFIRM: &str = "confirm address";
const STOP: &str = "stop mail";

impl ChatState {
    pub(super) fn sign_confirmation(&self, id: LetterId, address: &str, now: WallTime) -> Option<String> {
        let until = now.plus(LETTER_LIFETIME).as_nanos();
        let signed_part = format!("{}.{}.{until}.{}", id.entry, id.user, hex(address.as_bytes()));
        Some(self.session_key()?.sign_code(CONFIRM, &signed_part))
    }

    fn read_confirmation(&self, code: &str, now: WallTime) -> Option<(LetterId, String)> {
        let [entry, user, until, address] = self.session_key()?.read_code(CONFIRM, code)?[..] else {
            return None;
        };
        let id = LetterId { entry: entry.parse().ok()?, user: user.parse().ok()? };
        let address = String::from_utf8(unhex(address)?).ok()?;
        (now.as_nanos() < until.parse().ok()?).then_some((id, address))
    }

    /// Returns the address that a mailed code proves to be the user's; `None` if they have it already.
    ///
    /// # Errors
    /// If the code does not work for this user, or another account has the address.
    pub fn confirmed_address(
        &self,
        user: Index,
        code: &str,
        now: WallTime,
    ) -> Result<Option<String>, Refusal> {
        let (id, address) = self.read_confirmation(code, now).ok_or(Refusal::BadMailLink)?;
        if self.email(user) == Some(&address) {
            return Ok(None);
        }
        // The code in an invitation names nobody. With an older account, the thief of a session could go on to reset its password.
        let is_meant = if id.user == 0 {
            user > id.entry
        } else {
            id.user == user && self.accounts.valid_from(user) < Some(id.entry)
        };
        if !is_meant || self.email_set_at(user) > Some(id.entry) || !self.may_choose_address(user) {
            return Err(Refusal::BadMailLink);
        }
        if self.accounts_with_address(&address).any(|other| other != user) {
            return Err(Refusal::AddressTaken);
        }
        Ok(Some(address))
    }

    pub(super) fn sign_stop(&self, user: Index) -> Option<String> {
        Some(self.session_key()?.sign_code(STOP, &user.to_string()))
    }

    pub(super) fn read_stop(&self, code: &str) -> Option<Index> {
        self.session_key()?.read_code(STOP, code)?.first()?.parse().ok()
    }
}
