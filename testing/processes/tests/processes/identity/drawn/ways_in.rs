//! The steps that can give somebody an account. Leavers try them too, since the provider may not know that they have left.

use papo_kit::cluster::ApiAnswer;
use serde_json::{Value, json};

use super::life::Exit;
use super::story::Story;
use crate::identity::company::{CHIEF, Login, entry_of, items};
use crate::moving_in::export::Workspace;
use crate::releases::text;

impl Story {
    pub(super) fn sign_on(&mut self, who: usize) -> Option<()> {
        let gets_help = self.random.u8(..4) > 0;
        self.sign_on_with_help(who, gets_help)
    }

    pub(super) fn sign_on_with_help(&mut self, who: usize, gets_help: bool) -> Option<()> {
        let life = self.lives.get(who).filter(|it| !it.is_replaced)?;
        let person = life.person.clone();
        self.note(who, &format!("signs on as {}, verified: {}", person.address, person.is_verified));
        let Login { user, session } = match self.company.sign_on(&person) {
            Ok(login) => login,
            Err(cause) => {
                self.note(who, &format!("  is refused: {cause}"));
                assert!(life.exit.is_some() || !life.needs_no_help(), "{} is refused for nothing", life.name);
                if life.exit.is_some() || !gets_help {
                    return Some(());
                }
                self.settle_login(who);
                self.company.sign_on(&person).expect("a settled login succeeds")
            }
        };
        self.note(who, &format!("  enters {user}"));
        self.observe(who, &[&person.subject, &person.address]);
        self.use_session(who, &user, session);
        self.lives[who].connected = Some(user);
        Some(())
    }

    fn settle_login(&mut self, who: usize) {
        let life = &self.lives[who];
        let Some(account) = life.active().pop() else {
            self.note(who, "  is admitted as somebody new");
            self.company.admit(&life.person);
            // The administrator now answers for the new account, and lets the directory find it.
            self.lives[who].clues.clear();
            self.lives[who].entry = None;
            return;
        };
        if life.password.as_ref() == Some(&account) && life.connected.is_none() && self.random.bool() {
            self.note(who, &format!("  connects {account} in the settings"));
            self.company.connect_in_settings(&life.person, &account);
        } else {
            self.note(who, &format!("  is connected to {account}"));
            self.company.connect(&life.person, &account);
        }
    }

    /// Somebody else types this person's address into their own profile at the provider.
    pub(super) fn borrow_address(&mut self, who: usize) -> Option<()> {
        let life = &self.lives[who];
        life.active().iter().find(|it| self.company.account(it)["email"] == life.person.address)?;
        self.note(who, "somebody else signs on with this address, unverified");
        let outcome = self.company.sign_on(&life.person.namesake().unverified());
        assert!(outcome.is_err(), "the unverified address of {} gives {outcome:?}", life.name);
        Some(())
    }

    /// The directory sends what it knows. It has not heard of decisions in the chat.
    pub(super) fn synchronise(&mut self, who: usize) -> Option<()> {
        let life =
            self.lives.get(who).filter(|it| !it.is_replaced && it.exit != Some(Exit::DirectoryDeletes))?;
        let person = life.person.clone();
        let can_be_settled = life.exit.is_none() && !(life.has_deleted_account && life.accounts.is_empty());
        let mut answer = self.send_resource(who);
        if answer.status == 409 && can_be_settled {
            self.settle_conflict(who);
            answer = self.send_resource(who);
        }
        if answer.status >= 300 {
            assert!(answer.status == 409 && !can_be_settled, "the directory is stuck: {}", answer.body);
            return Some(());
        }
        self.observe(who, &[&person.external_id, &person.address]);
        let found = self.company.must("accounts", &json!({"id": answer.body["id"]}));
        let account = text(&found["accounts"][0]["user"]);
        let life = &mut self.lives[who];
        assert!(life.owns(account), "the directory has handed {account} to {}", life.name);
        life.entry = Some(entry_of(&answer.body));
        Some(())
    }

    fn send_resource(&mut self, who: usize) -> ApiAnswer {
        let life = &self.lives[who];
        let resource = life.person.resource(life.exit != Some(Exit::DirectoryDeactivates));
        // Some directories look for the person before they create them.
        let key = self.random.choice([None, Some("userName"), Some("emails.value")]).flatten();
        let entry =
            life.entry.clone().or_else(|| self.search(key?, &life.person.address).first().map(entry_of));
        let send = |method, entry: &str| {
            let answer = self.company.scim(method, entry, &resource);
            let detail = answer.body["detail"].as_str().unwrap_or_default();
            self.note(who, &format!("the directory sends {method} {entry}: {} {detail}", answer.status));
            answer
        };
        entry.map(|it| send("PUT", &it)).filter(|it| it.status != 404).unwrap_or_else(|| send("POST", ""))
    }

    fn search(&self, key: &str, value: &str) -> Vec<Value> {
        let found = self.company.scim("GET", &format!("?filter={key}+eq+%22{value}%22"), &Value::Null).ok();
        items(&found["Resources"]).to_vec()
    }

    /// Does what the manual says after a 409: only the person's own account keeps the address.
    fn settle_conflict(&mut self, who: usize) {
        let life = &self.lives[who];
        let person = life.person.clone();
        let own = life.active().pop();
        self.note(who, &format!("  the administrator leaves the address only to {own:?}"));
        for resource in self.search("userName", &person.address) {
            if resource["externalId"] != person.external_id {
                self.company.delete(&entry_of(&resource));
            }
        }
        let existing = self.company.list("people", "people");
        for life in self.lives.iter_mut().filter(|it| it.clues.contains(&person.address)) {
            life.accounts.retain(|account| existing.iter().any(|it| it["user"] == account.name));
            let is_colleague = life.person.address != person.address && life.exit.is_none();
            let address = is_colleague.then_some(&life.person.address);
            for account in &life.accounts {
                self.company.must("email", &json!({"user": account.name, "email": address}));
            }
        }
        if let Some(account) = own {
            self.company.give_address(&account, &person);
        }
    }

    /// Imports a newer export, which has one more private message.
    pub(super) fn import(&mut self, who: usize) -> Option<()> {
        let life = self.lives.get_mut(who).filter(|it| !(it.has_deleted_account && it.slack.is_some()))?;
        let is_deleted = life.is_replaced || life.exit == Some(Exit::Export);
        let is_first = life.slack.is_none();
        let secret = life.next_secret();
        let address = life.person.address.clone();
        let conversation = format!("D{who}");
        let slack = life.slack.get_or_insert_with(|| Workspace::of(&[CHIEF]));
        let record = slack.person(&life.name);
        record["name"] = life.person.login.as_str().into();
        record["profile"]["email"] = address.as_str().into();
        record["deleted"] = is_deleted.into();
        slack.open("dms", &conversation, &[&life.name, CHIEF]);
        slack.say(&conversation, &life.name, &secret);
        self.company.import(slack);
        life.written.push(secret);
        self.note(who, &format!("is imported as {address}, deactivated there: {is_deleted}"));
        // A later export changes nobody's address.
        let shown = if is_first { &address } else { &conversation };
        self.observe(who, &[&conversation, shown]);
        Some(())
    }

    /// The administrator invites them to their account, or to a new one if they have none.
    pub(super) fn invite(&mut self, who: usize) -> Option<()> {
        let life = self.lives.get(who).filter(|it| it.exit.is_none())?;
        let user = life.active().pop().unwrap_or_else(|| {
            let is_free = !self.lives.iter().any(|it| it.owns(&life.person.login));
            if is_free && self.random.bool() {
                life.person.login.clone()
            } else {
                format!("nick-{}", life.name)
            }
        });
        self.note(who, &format!("chooses a password for {user}"));
        let session = self.company.invite(&user);
        let life = &mut self.lives[who];
        if life.accounts.is_empty() {
            life.clues.clear();
            life.entry = None;
        }
        life.connected.take_if(|it| *it == user);
        life.password = Some(user.clone());
        self.observe(who, &[]);
        self.use_session(who, &user, session);
        Some(())
    }
}
