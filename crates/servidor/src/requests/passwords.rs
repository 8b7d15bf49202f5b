//! Hashes and checks passwords. One hash takes some 50 ms and 19 MiB on purpose, so that a thief of a disk cannot try many. A
//! thread of its own does this work, one password after the other.

use std::collections::HashMap;
use std::time::Duration;

use argon2::password_hash::phc::PasswordHash;
use argon2::password_hash::{PasswordHasher, PasswordVerifier};
use argon2::{Argon2, Params};
use papo_access::Checked;
use papo_chat::replica::RequestToken;
use papo_chat::{ChatState, Password, accounts};
use papo_protocol::clock::Instant;
use papo_protocol::log::{Index, Name, Salt};
use papo_protocol::wire::Secret;
use papo_service::Activity;

use crate::bugs::strike;

/// How many jobs the thread has at a time: one in progress, and the next one.
pub(super) const AT_A_TIME: usize = 2;
/// How many jobs may wait. With a longer queue, answers would miss the clients' deadlines.
pub(super) const WAITING: usize = 64;

/// The most memory that a check may take, in KiB. Imported hashes state their own cost.
const MOST_MEMORY: u32 = 256 * 1024;
/// The most rounds that a check may take.
const MOST_ROUNDS: u32 = 16;

/// After this many wrong passwords for a name, this servidor accepts none for [`PAUSE`].
const MOST_WRONG: u32 = 10;
const PAUSE: Duration = Duration::from_secs(60);

/// The number of recent wrong passwords, and the time of the last one, by the key of the name. Names that do not exist count as
/// well: otherwise the pause would reveal which names exist.
///
/// Each password of a name has its own count, by the entry that set it. So a new password ends the pause on all servidores.
///
/// A name and an address lead to the same password, so that has a count too. A pause for this count would reveal whose address it is.
/// Instead, every guess is wrong while the count is full.
#[derive(Debug, Default)]
pub(super) struct Guesses(HashMap<Target, (u32, Instant)>);

/// What guesses are counted for. Each index is the entry that set a password.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Target {
    Name(String, Index),
    Password(Index),
}

impl Target {
    /// The name that a request gives, which may be an address.
    pub(super) fn of(chat: &ChatState, author: Option<&Name>) -> Self {
        let name = author.cloned().unwrap_or_default();
        let set = accounts::password(chat, &name).map_or(0, |password| password.set);
        Self::Name(name.key, set)
    }
}

impl Guesses {
    /// Returns how long to wait before the next guess, zero if it may be tried now.
    pub(super) fn pause(&self, now: Instant, target: &Target) -> Duration {
        match self.0.get(target) {
            Some((MOST_WRONG.., last)) => PAUSE.saturating_sub(now.duration_since(*last)),
            _ => Duration::ZERO,
        }
    }

    /// Notes whether a password was right, and returns the result that counts.
    pub(super) fn tried(&mut self, now: Instant, name: Target, mut checked: Checked) -> Checked {
        let password = Target::Password(checked.against);
        if self.pause(now, &password).is_zero() {
            self.count(now, password, checked);
        } else {
            checked.right = None;
        }
        self.count(now, name, checked);
        checked
    }

    fn count(&mut self, now: Instant, target: Target, checked: Checked) {
        if checked.right.is_some() {
            self.0.remove(&target);
        } else {
            self.0.retain(|_, (_, last)| now.duration_since(*last) < PAUSE);
            let (wrong, last) = self.0.entry(target).or_insert((0, now));
            (*wrong, *last) = (*wrong + 1, now);
        }
    }
}

/// The cost of one hash.
#[derive(Clone, Debug)]
pub struct Cost(Params);

impl Cost {
    /// The recommended cost: 19 MiB, two rounds.
    pub fn usual() -> Self {
        Self(Params::default())
    }

    /// The lowest possible cost, for simulations and tests.
    pub fn least() -> Self {
        Self(Params::new(Params::MIN_M_COST, 1, 1, None).expect("the least is allowed"))
    }
}

/// A password job that a request waits for.
#[derive(Debug)]
pub struct Hashing {
    pub(super) token: RequestToken,
    pub(super) work: Work,
}

#[derive(Debug)]
pub(super) enum Work {
    /// Finds out which of these is the password.
    Check { password: Password, tried: Vec<Secret> },
    /// Hashes a new password.
    Make { password: Secret, salt: Salt },
}

/// The result of a password job.
#[derive(Debug)]
pub struct Hashed {
    pub(super) token: RequestToken,
    pub(super) made: Made,
}

#[derive(Debug)]
pub(super) enum Made {
    Checked(Checked),
    Hash(Result<String, argon2::password_hash::Error>),
    /// The job has panicked.
    Bug,
}

impl Hashing {
    /// Runs the job. `cost` applies to new hashes; existing ones state their own.
    pub fn run(self, Cost(cost): Cost) -> Hashed {
        let work = || match self.work {
            Work::Check { password, tried } => {
                strike("password", "check");
                let right = tried.iter().position(|secret| fits(secret, &password.hash));
                Made::Checked(Checked { against: password.set, right })
            }
            Work::Make { password, salt } => {
                let hash: Result<PasswordHash, _> =
                    Argon2::from(cost).hash_password_with_salt(password.reveal().as_bytes(), &salt.0);
                Made::Hash(hash.map(|hash| hash.to_string()))
            }
        };
        let made = Activity::Job("password").contain_panic(work).unwrap_or(Made::Bug);
        Hashed { token: self.token, made }
    }
}

/// Returns whether the hash is that of the password. Takes the same time either way.
fn fits(secret: &Secret, hash: &str) -> bool {
    let Ok(hash) = PasswordHash::new(hash) else { return false };
    let bearable = Params::try_from(&hash)
        .is_ok_and(|cost| cost.m_cost() <= MOST_MEMORY && cost.t_cost() <= MOST_ROUNDS);
    bearable && Argon2::default().verify_password(secret.reveal().as_bytes(), &hash).is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn secret(text: &str) -> Secret {
        text.to_owned().into()
    }

    fn made_of(password: &str) -> String {
        let work = Work::Make { password: secret(password), salt: Salt([7; 16]) };
        match (Hashing { token: 1, work }).run(Cost::least()).made {
            Made::Hash(Ok(hash)) => hash,
            other => panic!("{other:?}"),
        }
    }

    fn check(hash: &str, tried: &[&str]) -> Option<usize> {
        let password = Password { set: 5, hash: hash.into() };
        let work = Work::Check { password, tried: tried.iter().map(|text| secret(text)).collect() };
        match (Hashing { token: 1, work }).run(Cost::least()).made {
            Made::Checked(Checked { against: 5, right }) => right,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn only_the_right_password_matches_its_hash() {
        let hash = made_of("segredo");
        assert!(hash.starts_with("$argon2id$") && !hash.contains("segredo"), "{hash}");
        assert_eq!(check(&hash, &["segredo"]), Some(0));
        assert_eq!(check(&hash, &["Segredo", "segredo"]), Some(1));
        assert_eq!(check(&hash, &["", "segred", "segredo "]), None);
    }

    #[test]
    fn wrong_passwords_pause_only_the_name_they_were_tried_for() {
        let at = |seconds| Instant::ZERO + Duration::from_secs(seconds);
        let mut guesses = Guesses::default();
        let mut guess = |second, user: &str, is_right: bool| {
            let user = Target::Name(user.to_owned(), 5);
            let is_tried = guesses.pause(at(second), &user).is_zero();
            if is_tried {
                guesses.tried(at(second), user, Checked { against: 5, right: is_right.then_some(0) });
            }
            is_tried
        };
        assert_eq!((0..1000).filter(|_| guess(1, "ana", false)).count(), 10);
        assert!(guess(2, "bia", false), "another name");
        assert!(!guess(60, "ana", true));
        assert!(guess(61, "ana", true));
        assert_eq!((0..1000).filter(|_| guess(62, "ana", false)).count(), 10);
    }

    #[test]
    fn an_address_gives_no_further_guesses_and_no_pause_tells_whose_it_is() {
        let mut guesses = Guesses::default();
        let address = || Target::Name("ana@example.org".to_owned(), 0);
        let [wrong, right] = [None, Some(0)].map(|right| Checked { against: 5, right });
        for _ in 0..MOST_WRONG {
            guesses.tried(Instant::ZERO, Target::Name("ana".to_owned(), 5), wrong);
        }
        assert!(guesses.pause(Instant::ZERO, &address()).is_zero());
        assert_eq!(guesses.tried(Instant::ZERO + PAUSE / 2, address(), right), wrong);
        assert_eq!(guesses.tried(Instant::ZERO + PAUSE, address(), right), right);
    }

    #[test]
    fn erased_and_too_expensive_hashes_match_no_password() {
        let greedy = made_of("segredo").replace("m=8,", "m=4000000,");
        for hash in ["", "segredo", &greedy] {
            assert_eq!(check(hash, &["segredo", ""]), None, "{hash}");
        }
    }
}
