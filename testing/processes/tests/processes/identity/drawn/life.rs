//! The truth about one person, and how much of it Papo was told.

use std::collections::BTreeSet;

use crate::identity::person::Person;
use crate::moving_in::export::Workspace;

/// How Papo has learnt that somebody has left.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Exit {
    Administrator,
    EndDate,
    DirectoryDeactivates,
    DirectoryDeletes,
    /// They had left the old chat already.
    Export,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Account {
    pub(super) name: String,
    pub(super) is_active: bool,
    pub(super) is_guest: bool,
}

pub(super) struct Life {
    /// Nobody else has it, unlike the login and the address.
    pub(super) name: String,
    pub(super) person: Person,
    pub(super) former_address: Option<String>,
    /// The index of the person who had the address before.
    pub(super) predecessor: Option<usize>,
    /// Whether they have left for good, and somebody else has their address.
    pub(super) is_replaced: bool,
    pub(super) exit: Option<Exit>,
    pub(super) is_guest: bool,

    /// The addresses and ids that Papo has accepted for them. It can recognise whoever shows one of these again.
    pub(super) clues: BTreeSet<String>,
    /// Those that have appeared in their steps, the oldest first.
    pub(super) accounts: Vec<Account>,
    /// How many further accounts they got when Papo could not recognise them.
    pub(super) excused: usize,
    /// Where the directory believes them to be.
    pub(super) entry: Option<String>,
    /// Their part of the old chat, once it was imported.
    pub(super) slack: Option<Workspace>,
    pub(super) has_deleted_account: bool,
    pub(super) has_erased_address: bool,

    /// The account into which their single sign-on has led.
    pub(super) connected: Option<String>,
    /// The account for which they have last chosen a password.
    pub(super) password: Option<String>,
    /// An account of theirs, and a reset link for it that they have not used.
    pub(super) reset_link: Option<(String, String)>,
    /// Every session and token that they ever had.
    pub(super) credentials: Vec<String>,
    /// The texts of their private conversation with the administrator.
    pub(super) written: Vec<String>,
}

impl Life {
    pub(super) fn new(name: String) -> Self {
        Self {
            person: Person::named(&name),
            name,
            former_address: None,
            predecessor: None,
            is_replaced: false,
            exit: None,
            is_guest: false,
            clues: BTreeSet::new(),
            accounts: Vec::new(),
            excused: 0,
            entry: None,
            slack: None,
            has_deleted_account: false,
            has_erased_address: false,
            connected: None,
            password: None,
            reset_link: None,
            credentials: Vec::new(),
            written: Vec::new(),
        }
    }

    pub(super) fn active(&self) -> Vec<String> {
        self.accounts.iter().filter(|it| it.is_active).map(|it| it.name.clone()).collect()
    }

    pub(super) fn owns(&self, account: &str) -> bool {
        self.accounts.iter().any(|it| it.name == account)
    }

    pub(super) fn may_reset(&self, account: &String) -> bool {
        self.active().contains(account) && self.connected.as_ref() != Some(account)
    }

    /// How each of their private messages begins.
    pub(super) fn mark(&self) -> String {
        format!("secret of {}:", self.name)
    }

    pub(super) fn next_secret(&self) -> String {
        format!("{} {}", self.mark(), self.written.len())
    }

    /// Whether there is no doubt about who they are, so that a sign-on must succeed without an administrator.
    pub(super) fn needs_no_help(&self) -> bool {
        if let Some(account) = &self.connected {
            return self.active().contains(account);
        }
        let is_first_time =
            self.credentials.is_empty() && self.predecessor.is_none() && !self.has_deleted_account;
        let is_vouched_for = self.person.is_verified || self.clues.contains(&self.person.subject);
        let has_proof = is_vouched_for && self.clues.contains(&self.person.address);
        is_first_time && (self.accounts.is_empty() || self.accounts.len() == 1 && has_proof)
    }
}
