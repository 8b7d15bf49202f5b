//! Chooses who does what next.

use fastrand::Rng;
use papo_kit::mail::MailServer;
use serde_json::{Value, json};
use tempfile::TempPath;

use super::life::Life;
use crate::api_services::start_with_mail;
use crate::identity::company::{Company, entry_of, items};

/// The channel that guests share with the administrator.
pub(super) const SHARED: &str = "obra";
/// Only the newest people act, because most mistakes depend on the order of somebody's first steps.
const ON_STAGE: usize = 3;

/// Something that happens to the person with this index. It returns `None`, and does nothing, if it makes no sense for them now.
type Step = fn(&mut Story, usize) -> Option<()>;

/// Each step has its weight.
const STEPS: &[(usize, Step)] = &[
    (9, Story::sign_on),
    (8, Story::synchronise),
    (4, Story::import),
    (3, Story::invite),
    (2, Story::give_address),
    (2, Story::change_address),
    (1, Story::verify_address),
    (1, Story::borrow_address),
    (2, Story::erase_address),
    (3, Story::confirm_address),
    (2, Story::forget_password),
    (1, Story::receive_message),
    (2, Story::make_guest),
    (5, Story::leave),
    (4, Story::come_back),
    (2, Story::delete_account),
    (6, Story::keep_one_account),
    (2, Story::hire),
    (4, Story::hire_successor),
];

pub(super) struct Story {
    pub(super) company: Company,
    pub(super) mail: MailServer,
    pub(super) random: Rng,
    pub(super) lives: Vec<Life>,
    pub(super) has_end_dates: bool,
    older_backup: Option<TempPath>,
}

impl Story {
    pub(super) fn begin(seed: u64) -> Self {
        let mail = MailServer::start("plain", &[]);
        let company = Company::at(start_with_mail(&mail, &[]));
        company.must("channel", &json!({"channel": SHARED}));
        company.must("join", &json!({"channel": SHARED}));
        let mut story = Self {
            company,
            mail,
            random: Rng::with_seed(seed),
            lives: Vec::new(),
            has_end_dates: false,
            older_backup: None,
        };
        for _ in 0..ON_STAGE {
            story.add_person();
        }
        story
    }

    pub(super) fn step(&mut self) {
        match self.random.u8(..60) {
            0 => self.sweep(),
            1 => self.merge_older_backup(),
            _ => self.personal_step(),
        }
    }

    fn personal_step(&mut self) {
        let steps: Vec<_> = STEPS.iter().flat_map(|&(weight, step)| vec![step; weight]).collect();
        loop {
            let who = self.lives.len() - self.random.usize(1..=ON_STAGE);
            let step = steps[self.random.usize(..steps.len())];
            if step(self, who).is_some() {
                self.observe(who, &[]);
                self.check_reset_link(who);
                self.check(who);
                return;
            }
        }
    }

    pub(super) fn restored(mut self) -> Self {
        println!("everybody: is restored into a new chat");
        self.company = self.company.restored_into(|| start_with_mail(&self.mail, &[]));
        self.check_everybody();
        self
    }

    /// Everybody tries to get in once more.
    pub(super) fn end(mut self) {
        for who in 0..self.lives.len() {
            self.sign_on_with_help(who, true);
        }
        self.check_everybody();
    }

    pub(super) fn note(&self, who: usize, what: &str) {
        println!("{}: {what}", self.lives[who].name);
    }

    /// Pocket ID deletes everybody whom it does not know.
    fn sweep(&self) {
        println!("everybody: the directory deletes those whom it does not know");
        let listed = self.company.scim("GET", "?count=200", &Value::Null).ok();
        for resource in items(&listed["Resources"]).iter().filter(|it| it["externalId"].is_null()) {
            self.company.delete(&entry_of(resource));
        }
        self.check_everybody();
    }

    fn merge_older_backup(&mut self) {
        println!("everybody: a backup is made, and the one before it is imported");
        let Some(older) = self.older_backup.replace(self.company.backup()) else { return };
        if let Err(complaint) = self.company.transfer(&["import"], &older) {
            // An import is refused if a deleted account's name has a new owner.
            assert!(self.lives.iter().any(|it| it.has_deleted_account), "{complaint}");
            println!("everybody: {complaint}");
        }
        self.check_everybody();
    }

    fn add_person(&mut self) -> &mut Life {
        // It ends with a letter, so that no numbered account has another person's name.
        let mut life = Life::new(format!("p{}x", self.lives.len()));
        life.person.is_verified = self.random.bool();
        if self.random.u8(..3) == 0 {
            life.person.external_id.clone_from(&life.person.subject);
        }
        println!("{}: is hired as {}", life.name, life.person.external_id);
        self.lives.push(life);
        self.lives.last_mut().expect("it was just added")
    }

    fn hire(&mut self, who: usize) -> Option<()> {
        self.lives[who].accounts.first()?;
        self.add_person();
        Some(())
    }

    /// A newcomer gets the login and address of a leaver, or an address that a colleague has given up.
    fn hire_successor(&mut self, who: usize) -> Option<()> {
        let life = self.lives.get_mut(who).filter(|it| !it.is_replaced)?;
        let address = if life.exit.is_some() {
            life.is_replaced = true;
            life.person.address.clone()
        } else {
            // Until Papo hears of the change, nothing could tell the two apart.
            let accounts = self.company.must("accounts", &json!({"limit": 200})).to_string();
            life.former_address.take_if(|it| !life.has_erased_address && !accounts.contains(it.as_str()))?
        };
        let successor = self.add_person();
        println!("{}: inherits {address} from p{who}x", successor.name);
        successor.predecessor = Some(who);
        successor.person.login = address.replace("@example.org", "");
        successor.person.address = address;
        Some(())
    }
}
