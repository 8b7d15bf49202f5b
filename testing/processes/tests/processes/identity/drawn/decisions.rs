//! What people do to their own accounts, and what a truthful administrator decides about them.

use serde_json::json;

use super::life::{Account, Exit};
use super::story::{SHARED, Story};

impl Story {
    /// Repeats for a new account what Papo could not know, or has left to the administrator.
    pub(super) fn tell_truth_about(&mut self, who: usize, account: &Account) {
        let life = &self.lives[who];
        let whose = json!({"user": account.name});
        if life.exit.is_none() && life.active().is_empty() {
            let is_in_doubt = life.predecessor.is_some() || life.has_deleted_account;
            assert!(is_in_doubt, "{} begins deactivated for nothing", life.name);
            self.company.must("reactivate", &whose);
        }
        if life.is_guest {
            self.restrict(&account.name);
        }
        if life.exit.is_some() && account.is_active {
            self.company.must("deactivate", &whose);
        }
        for older in life.accounts.iter().filter(|it| it.name != account.name) {
            self.company.must("twin", &json!({"user": older.name, "other": account.name, "same": true}));
        }
        self.lives[who].excused += usize::from(account.is_active && life.accounts.len() > 1);
    }

    pub(super) fn keep_one_account(&mut self, who: usize) -> Option<()> {
        let mut active = self.lives[who].active();
        self.random.shuffle(&mut active);
        let [user, other] = active.first_chunk()?;
        self.note(who, &format!("keeps {user}, and gives up {other}"));
        self.company.must("keep_account", &json!({"user": user, "other": other}));
        let life = &mut self.lives[who];
        life.excused -= 1;
        life.password.take_if(|it| it == other);
        if life.connected.as_ref() == Some(other) {
            life.connected = Some(user.clone());
        }
        Some(())
    }

    pub(super) fn give_address(&mut self, who: usize) -> Option<()> {
        let account = self.lives[who].active().pop()?;
        let person = self.lives[who].person.clone();
        self.note(who, &format!("the administrator gives {} to {account}", person.address));
        self.company.give_address(&account, &person);
        self.observe(who, &[&person.address]);
        Some(())
    }

    pub(super) fn change_address(&mut self, who: usize) -> Option<()> {
        let life = self.lives.get_mut(who).filter(|it| !it.is_replaced && !it.accounts.is_empty())?;
        life.person.login = format!("{}.{}x", life.name, self.random.u32(..100_000));
        let address = format!("{}@example.org", life.person.login);
        life.former_address = Some(std::mem::replace(&mut life.person.address, address));
        self.note(who, "has a new login and address at the provider");
        Some(())
    }

    pub(super) fn verify_address(&mut self, who: usize) -> Option<()> {
        self.lives.get_mut(who).filter(|it| !it.person.is_verified)?.person.is_verified = true;
        self.note(who, "verifies the address");
        Some(())
    }

    pub(super) fn working_session(&self, who: usize) -> Option<String> {
        self.lives[who].credentials.last().filter(|it| self.company.works(it)).cloned()
    }

    pub(super) fn erase_address(&mut self, who: usize) -> Option<()> {
        let session = self.working_session(who)?;
        self.note(who, "erases their own address");
        self.company.gateway.call(&session, "email", &json!({})).ok();
        self.lives[who].has_erased_address = true;
        Some(())
    }

    /// This gives history even to an account that nobody has used.
    pub(super) fn receive_message(&mut self, who: usize) -> Option<()> {
        let account = self.lives[who].active().pop()?;
        self.note(who, &format!("gets a private message in {account}"));
        let secret = self.lives[who].next_secret();
        self.company.must("message", &json!({"dst": account, "message": secret}));
        self.lives[who].written.push(secret);
        Some(())
    }

    fn restrict(&self, account: &str) {
        if self.company.account(account)["active"] == true {
            self.company.must("invite", &json!({"channel": SHARED, "user": account}));
            self.company.must("guest", &json!({"user": account}));
        }
    }

    pub(super) fn make_guest(&mut self, who: usize) -> Option<()> {
        let life = self.lives.get(who).filter(|it| !it.is_guest && !it.active().is_empty())?;
        self.note(who, "becomes a guest");
        for account in life.active() {
            self.restrict(&account);
        }
        self.lives[who].is_guest = true;
        Some(())
    }

    /// Only one request says so, however many accounts they have.
    pub(super) fn leave(&mut self, who: usize) -> Option<()> {
        let life = self.lives.get(who).filter(|it| it.exit.is_none())?;
        let account = self.random.choice(life.active());
        let exit = match (&life.entry, &account, self.random.u8(..4)) {
            (Some(entry), _, 0) => {
                self.company.set_active(entry, false);
                Exit::DirectoryDeactivates
            }
            (Some(entry), _, 1) => {
                self.company.delete(entry);
                Exit::DirectoryDeletes
            }
            (_, Some(account), 2) if life.is_guest && self.has_end_dates => {
                self.company.expire(account);
                Exit::EndDate
            }
            (_, Some(account), 3) => {
                self.company.must("deactivate", &json!({"user": account}));
                Exit::Administrator
            }
            (None, None, 0) if !life.has_deleted_account => Exit::Export,
            _ => return None,
        };
        self.note(who, &format!("leaves: {exit:?}"));
        self.lives[who].exit = Some(exit);
        if exit == Exit::Export {
            self.import(who);
        }
        Some(())
    }

    /// Whoever has ended their access gives it back.
    pub(super) fn come_back(&mut self, who: usize) -> Option<()> {
        let life = self.lives.get_mut(who).filter(|it| !it.is_replaced && !it.has_deleted_account)?;
        let exit = life.exit.take()?;
        life.password = None;
        self.note(who, "comes back");
        if matches!(exit, Exit::DirectoryDeactivates | Exit::DirectoryDeletes) {
            self.synchronise(who);
        } else {
            let life = &self.lives[who];
            let account = life.connected.as_ref().unwrap_or(&life.accounts[0].name);
            self.company.must("reactivate", &json!({"user": account}));
        }
        self.observe(who, &[]);
        // An account that was deactivated when they became a guest has missed that decision.
        let life = &self.lives[who];
        if life.is_guest && life.accounts.len() > 1 {
            life.active().iter().for_each(|account| self.restrict(account));
        }
        Some(())
    }

    /// They delete their own account, or the administrator deletes that of a leaver.
    pub(super) fn delete_account(&mut self, who: usize) -> Option<()> {
        let life = &self.lives[who];
        let [account] = life.accounts.as_slice() else { return None };
        if life.exit.is_some() {
            self.note(who, "the administrator deletes the account");
            self.company.must("forget", &json!({"user": account.name}));
        } else {
            let session = self.working_session(who)?;
            self.note(who, "deletes their own account");
            self.company.gateway.call(&session, "forget", &json!({})).ok();
        }
        let life = &mut self.lives[who];
        if life.exit.is_some() {
            // An administrator's deletion frees the address, so only the login is remembered.
            life.clues.retain(|clue| life.connected.is_some() && *clue == life.person.subject);
        }
        life.has_deleted_account = true;
        life.connected = None;
        life.password = None;
        life.written.clear();
        // Papo may forget somebody about whom nothing was decided.
        if life.exit.is_none() && !life.is_guest && life.entry.is_none() {
            life.clues.clear();
        }
        Some(())
    }
}
