//! A mail whose request took effect reaches the mail server. Mails are known by their addresses, which no client repeats.

use std::collections::BTreeSet;

use papo_chat::{Mail, MailContent, MailFailure};
use papo_protocol::Operation;
use papo_protocol::log::{Entry, Text};

/// After these, the author of a waiting mail may have lost the right to it.
const WITHDRAWALS: [&str; 10] = [
    "revoke_invitation",
    "forget",
    "end_sessions",
    "remove",
    "deactivate",
    "role",
    "guest",
    "keep_account",
    "directory_entry",
    "directory_status",
];

/// A stand-in for the mail server, which knows what it must get.
#[derive(Debug, Default)]
pub struct MailServer {
    owed: BTreeSet<String>,
    /// The addresses for which it has failed once.
    tried: BTreeSet<String>,
    is_excused: bool,
}

impl MailServer {
    /// Records an entry that took effect.
    pub fn accepted(&mut self, entry: &Entry) {
        let address = match entry.payload.operation() {
            Some(Operation::RequestEmail(it)) => &it.email,
            Some(Operation::MailInvitation(it)) => &it.email,
            Some(Operation::TestMail(it)) => &it.email,
            Some(other) if WITHDRAWALS.contains(&other.wire_name()) => return self.owed.clear(),
            _ => return,
        };
        self.owed.extend(address.iter().filter_map(Text::as_str).map(str::to_owned));
    }

    /// Stops expecting mails, because the clock may have made them too old to send.
    pub fn excuse(&mut self) {
        self.is_excused = true;
    }

    /// Takes a mail.
    ///
    /// # Errors
    /// With `is_flaky`, once for each address. A test mail has only one attempt, so it never fails.
    pub fn take(&mut self, mail: &Mail, is_flaky: bool) -> Result<(), MailFailure> {
        if is_flaky && mail.content != MailContent::Test && self.tried.insert(mail.to.clone()) {
            return Err(MailFailure::Deferred("451 try again".to_owned()));
        }
        self.owed.remove(&mail.to);
        Ok(())
    }

    /// Whether it has got every mail that it must.
    pub fn has_all(&self) -> bool {
        self.owed.is_empty() || self.is_excused
    }
}
