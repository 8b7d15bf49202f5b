//! Collects what limits access in the chat, but has no place in an export. After a move, the operator must repeat it.

use std::collections::BTreeMap;

use papo_protocol::log::Index;
use papo_protocol::query::{TakeoutChannel, TakeoutPage, TakeoutPerson};

use crate::model::Person;

const SUSPENDED: &str =
    "These people have no address in the export, because `papo logout` has suspended theirs:";
const HEADING: &str = "The export cannot hold these restrictions. Repeat them after a move:";

#[derive(Debug, Default)]
pub(crate) struct Restrictions {
    suspended_addresses: Vec<String>,
    /// Each kind, with those whom it concerns.
    others: BTreeMap<&'static str, Vec<String>>,
}

impl Restrictions {
    pub(crate) fn of_chat(start: &TakeoutPage) -> Self {
        let mut all = Self::default();
        let everybody = |applies: bool| applies.then(|| "everybody".to_owned());
        all.add("must have a second factor", everybody(start.requires_second_factor));
        all.add("must use single sign-on", everybody(start.passwords_off));
        all.add(
            "messages are erased",
            start.retention_days.map(|days| format!("everywhere after {days} days")),
        );
        all
    }

    pub(crate) fn add_person(&mut self, TakeoutPerson { person, address_suspended, .. }: &TakeoutPerson) {
        let name = &person.user;
        self.suspended_addresses.extend(address_suspended.then(|| name.clone()));
        if !person.removed {
            self.add("guests leave", person.guest_until.as_ref().map(|time| format!("{name} at {time}")));
            self.add("have a second factor", person.second_factor.then(|| name.clone()));
            self.add("have only single sign-on", person.sso_only.then(|| name.clone()));
        }
    }

    pub(crate) fn add_guest_without_channel(&mut self, guest: &Person) {
        self.add(
            "are guests, but come as deactivated members because they are in no exported channel",
            guest.name.clone(),
        );
    }

    pub(crate) fn add_channel(&mut self, channel: &TakeoutChannel, people: &BTreeMap<Index, TakeoutPerson>) {
        let name = &channel.name;
        self.add("only some may post", channel.announcements.then(|| format!("#{name}")));
        self.add(
            "messages are erased",
            channel.retention_days.map(|days| format!("#{name} after {days} days")),
        );
        // Nobody joins a private channel without an invitation.
        let banned = channel.banned.iter().filter_map(|index| people.get(index));
        for account in banned.filter(|account| account.listed && !channel.private) {
            self.add("may not join", Some(format!("{} in #{name}", account.person.user)));
        }
    }

    fn add(&mut self, kind: &'static str, concerned: Option<String>) {
        if let Some(concerned) = concerned {
            self.others.entry(kind).or_default().push(concerned);
        }
    }

    /// Web pages let nobody in, so only an export `for_a_move` needs more than the missing addresses.
    pub(crate) fn lines(&self, for_a_move: bool) -> Vec<String> {
        let mut lines = Vec::new();
        if !self.suspended_addresses.is_empty() {
            lines.push(format!("{SUSPENDED} {}", self.suspended_addresses.join(", ")));
        }
        if for_a_move && !self.others.is_empty() {
            lines.push(HEADING.to_owned());
            lines.extend(self.others.iter().map(|(kind, all)| format!("  {kind}: {}", all.join(", "))));
        }
        lines
    }
}
