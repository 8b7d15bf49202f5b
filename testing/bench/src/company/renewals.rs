//! Which copies a page fetches again on which occasion, as in `renewals.js`. Release 0.5.0 had no such table, and fetched less.

use super::release::Release;

/// What has happened to a page.
#[derive(Clone, Copy)]
pub(super) enum Occasion {
    /// A connection has logged in.
    Login,
    /// Its first connection has caught up, or any connection after a gap.
    CaughtUp,
    /// A later connection has caught up.
    Return,
    /// Its tab is shown again.
    Shown,
    /// A person whom it holds has changed.
    Person,
    /// An account was deleted.
    Deletion,
    /// The team or its list of channels has changed.
    Team,
    /// Its own account has changed.
    Account,
    /// Its user has joined or left a channel.
    Memberships,
    /// A guest may see other people.
    Reach,
    /// A minute has passed, or more in a large chat.
    Routine,
}

/// The names of reads, and [`DELETED_ACCOUNTS`].
#[derive(Default)]
pub(super) struct Renewals {
    pub(super) at_once: Vec<&'static str>,
    /// Each is fetched at a random moment.
    pub(super) spread: &'static [&'static str],
}

/// The check of `deleted-accounts.js`, which takes up to two reads.
pub(super) const DELETED_ACCOUNTS: &str = "deleted_accounts";

/// The short lists that a page checks after each gap.
const LISTS: [&str; 7] =
    ["preferences", "sidebar", "retention_policy", "notices", "handles", "apps", "scheduled"];
/// Further ones. In a small chat, release 0.5.0 fetched them after the answer to `features`.
pub(super) const AFTER_LOGIN: [&str; 3] = ["custom_emoji", "team", "own_mail"];

impl Renewals {
    pub(super) fn after(occasion: Occasion, release: Release) -> Self {
        if release.has_renewals() { Self::of_table(occasion) } else { Self::before_table(occasion) }
    }

    fn of_table(occasion: Occasion) -> Self {
        let lists = || [&LISTS[..], &AFTER_LOGIN].concat();
        let (at_once, spread): (_, &[_]) = match occasion {
            Occasion::Login => return Self::default(),
            Occasion::CaughtUp | Occasion::Shown => {
                ([lists(), vec!["people", "about", "ids"]].concat(), &["directory", DELETED_ACCOUNTS])
            }
            Occasion::Return => (lists(), &["people", "about", "ids", "directory", DELETED_ACCOUNTS]),
            Occasion::Person => (Vec::new(), &["people"]),
            Occasion::Deletion => (
                Vec::new(),
                &[
                    "people",
                    DELETED_ACCOUNTS,
                    "handles",
                    "apps",
                    "preferences",
                    "sidebar",
                    "scheduled",
                    "ids",
                    "notices",
                ],
            ),
            Occasion::Team => (vec!["team", "retention_policy", "handles", "apps"], &["directory", "about"]),
            Occasion::Account => (vec!["people", "apps", "notices"], &[]),
            Occasion::Memberships => (vec!["retention_policy", "handles", "preferences", "sidebar"], &[]),
            Occasion::Reach => (vec!["people", "directory", DELETED_ACCOUNTS, "apps"], &[]),
            Occasion::Routine => (vec!["people", "directory", DELETED_ACCOUNTS, "team"], &[]),
        };
        Self { at_once, spread }
    }

    fn before_table(occasion: Occasion) -> Self {
        let (at_once, spread): (_, &[_]) = match occasion {
            Occasion::Login => (vec!["people"], &[]),
            Occasion::CaughtUp | Occasion::Return => ([&LISTS[..], &["ids", "about"]].concat(), &[]),
            Occasion::Shown => ([&["people"], &LISTS[..], &AFTER_LOGIN].concat(), &[]),
            Occasion::Person | Occasion::Deletion => (Vec::new(), &["people"]),
            Occasion::Team => (vec!["team", "handles", "apps"], &[]),
            Occasion::Account => (vec!["people", "notices"], &[]),
            Occasion::Memberships => (vec!["retention_policy", "handles"], &[]),
            Occasion::Reach => (vec!["people", "directory"], &[]),
            Occasion::Routine => return Self::default(),
        };
        Self { at_once, spread }
    }
}
