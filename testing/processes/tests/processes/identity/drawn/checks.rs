//! Compares the chat with the truth.

use serde_json::{Value, json};

use super::life::{Account, Life};
use super::story::Story;
use crate::identity::company::CHIEF;
use crate::identity::person::Person;
use crate::releases::text;

/// Takes the person's accounts out of all that exist.
fn take_own(life: &Life, all: &mut Vec<Account>) -> Vec<Account> {
    let own = life
        .accounts
        .iter()
        .filter_map(|known| all.iter().find(|it| it.name == known.name))
        .cloned()
        .collect();
    all.retain(|it| !life.owns(&it.name));
    own
}

impl Story {
    fn accounts(&self) -> Vec<Account> {
        let read = |it: &Value| Account {
            name: text(&it["user"]).to_owned(),
            is_active: it["removed"] != true,
            is_guest: it["guest"] == true,
        };
        self.company.list("people", "people").iter().map(read).filter(|it| it.name != CHIEF).collect()
    }

    /// Reads the accounts after Papo has accepted a request about one person, in which it was `shown` these addresses and ids.
    pub(super) fn observe(&mut self, who: usize, shown: &[&String]) {
        let mut new = self.accounts();
        for (index, life) in self.lives.iter_mut().enumerate() {
            let own = take_own(life, &mut new);
            assert!(
                index == who || own == life.accounts,
                "another's step has changed {}: {own:?}",
                life.name
            );
            life.accounts = own;
        }
        let life = &mut self.lives[who];
        let is_recognisable = shown.iter().any(|&clue| life.clues.contains(clue));
        life.clues.extend(shown.iter().copied().cloned());
        assert!(new.len() <= 1, "one request has made {new:?}");
        let Some(account) = new.pop() else { return };
        life.accounts.push(account.clone());
        self.note(who, &format!("  gets {account:?}, recognisable: {is_recognisable}"));
        if !is_recognisable || !account.is_active || self.is_held_back(who, &account) {
            self.tell_truth_about(who, &account);
            self.observe(who, &[]);
        }
    }

    /// A directory or an import may replace a deleted account, if its person cannot get into the new one without an administrator.
    fn is_held_back(&self, who: usize, account: &Account) -> bool {
        let life = &self.lives[who];
        let is_restricted = life.is_guest || life.exit.is_some();
        let is_replacement = life.accounts.len() == 1;
        let verified = Person { is_verified: true, ..life.person.clone() };
        is_restricted
            && is_replacement
            && self.company.account(&account.name)["unclaimed"] == true
            && self.company.sign_on(&verified).is_err()
    }

    /// For steps that concern nobody in particular, and so must change no account.
    pub(super) fn check_everybody(&self) {
        let mut all = self.accounts();
        for (who, life) in self.lives.iter().enumerate() {
            assert_eq!(take_own(life, &mut all), life.accounts, "the accounts of {} have changed", life.name);
            self.check(who);
        }
        assert_eq!(all, [], "these accounts are nobody's");
    }

    pub(super) fn check(&self, who: usize) {
        let life = &self.lives[who];
        self.check_writings(life);
        if life.exit.is_some() {
            self.check_leaver(life);
            return;
        }
        let Life { name, accounts, .. } = life;
        assert!(life.active().len() <= 1 + life.excused, "{name} has two active accounts: {accounts:?}");
        assert!(accounts.is_empty() || !life.active().is_empty(), "{name} is locked out: {accounts:?}");
        for account in accounts.iter().filter(|it| it.is_active) {
            assert_eq!(account.is_guest, life.is_guest, "{name} has the wrong role: {account:?}");
        }
    }

    fn check_leaver(&self, life: &Life) {
        let name = &life.name;
        for bearer in &life.credentials {
            assert!(!self.company.works(bearer), "{name} has left, but a credential works");
        }
        if let Some(user) = life.password.as_ref().filter(|it| life.owns(it)) {
            assert_ne!(
                self.company.log_in(user, None).status,
                200,
                "{name} has left, but the password works"
            );
        }
        assert!(life.active().is_empty(), "{name} has left, but has {:?}", life.accounts);
    }

    fn check_writings(&self, life: &Life) {
        let read = |account: &Account| self.company.conversation(&self.company.token, &account.name);
        let found: Vec<_> = life.accounts.iter().flat_map(read).collect();
        assert!(found.iter().all(|it| it.starts_with(&life.mark())), "{} was given {found:?}", life.name);
        for secret in &life.written {
            assert!(found.contains(secret), "{secret:?} is erased, or in another's account");
        }
    }

    /// Somebody who has got in reads, writes and makes a token.
    pub(super) fn use_session(&mut self, who: usize, user: &str, session: String) {
        self.check(who);
        let life = &mut self.lives[who];
        if life.exit.is_none() {
            let read = self.company.conversation(&session, CHIEF);
            assert!(read.iter().all(|it| it.starts_with(&life.mark())), "{} reads {read:?}", life.name);
            let secret = life.next_secret();
            self.company.gateway.call(&session, "message", &json!({"dst": CHIEF, "message": secret})).ok();
            life.written.push(secret);
            life.credentials.push(self.company.gateway.token(&session, None));
        }
        assert!(life.owns(user), "{} is in another's account, {user}", life.name);
        life.credentials.push(session);
    }
}
