//! The people and bots that an export lists, and those whom it only refers to.

use std::collections::{BTreeMap, HashSet};

use papo_protocol::ProfileField;
use papo_protocol::accounts::address;
use serde_json::Value;

use super::{Lists, Reader, papo};
use crate::builder::NAMELESS;
use crate::container::split;
use crate::json::{self, is_set, string};
use crate::text::{first_label, label};
use crate::{Error, NO_EMAIL_DOMAIN, Notes, Person, PersonId, Role};

const SLACKBOT: &str = "USLACKBOT";

impl Reader<'_, '_> {
    pub(super) fn people(&mut self, lists: &Lists) -> Result<(), Error> {
        // The ids of this organisation and its workspaces, and those of each person.
        let (mut own, mut homes) = (HashSet::new(), Vec::new());
        for (path, entry) in lists {
            let (folder, name) = split(path);
            // Whether it has a primary owner, the number of its people, and its organisation.
            let mut teams = BTreeMap::<String, (bool, usize, Option<String>)>::new();
            self.list(path, entry, |this, user| {
                let Some(id) = first_label([&user["id"]]) else {
                    this.to.notes.left_out.add(NAMELESS, &label(path));
                    return Ok(());
                };
                let team = first_label([&user["team_id"], &user["profile"]["team"]]);
                let organisation =
                    first_label([&user["enterprise_user"]["enterprise_id"], &user["enterprise_id"]]);
                if let Some(team) = team.clone().filter(|_| !is_stranger(user)) {
                    let (has_owner, count, above) = teams.entry(team).or_default();
                    (*has_owner, *count) = (*has_owner || is_set(&user["is_primary_owner"]), *count + 1);
                    *above = above.take().or_else(|| organisation.clone());
                }
                let person = this.to.person(&id);
                if !this.to.contents.people[person].is_listed {
                    this.describe(person, id, user)?;
                    let is_in_doubt = !name.eq_ignore_ascii_case("org_users.json") || organisation.is_some();
                    homes.extend(team.filter(|_| is_in_doubt).map(|team| (person, team, organisation)));
                }
                if !folder.is_empty() && !is_guest(user) && !is_set(&user["deleted"]) {
                    this.workspaces.entry(folder.to_owned()).or_default().insert(person);
                }
                Ok(())
            })?;
            if let Some((team, (.., organisation))) = teams.into_iter().max_by_key(|(_, it)| (it.0, it.1)) {
                if own.is_empty() {
                    self.to.contents.team.clone_from(&team);
                }
                own.extend(organisation.into_iter().chain([team]));
            }
        }
        for (person, team, organisation) in homes {
            let person = &mut self.to.contents.people[person];
            if person.role != Role::Bot
                && !own.contains(&team)
                && organisation.is_none_or(|it| !own.contains(&it))
            {
                person.role = Role::Outsider;
            }
        }
        Ok(())
    }

    fn describe(&mut self, person: PersonId, id: String, user: &Value) -> Result<(), Error> {
        let profile = &user["profile"];
        let role = if is_set(&user["is_bot"]) || id == SLACKBOT {
            Role::Bot
        } else if is_stranger(user) {
            Role::Outsider
        } else if is_guest(user) {
            Role::Guest
        } else if ["is_admin", "is_owner", "is_primary_owner"].iter().any(|key| is_set(&user[key])) {
            Role::Admin
        } else {
            Role::Member
        };
        let display_name = first_label([&profile["real_name"], &user["real_name"], &profile["display_name"]]);
        let name = first_label([&user["papo"]["name"], &user["name"]])
            .or_else(|| display_name.clone())
            .unwrap_or_else(|| id.clone());
        if first_label([&profile["display_name"]]).is_some_and(|it| it != name && Some(it) != display_name) {
            self.to.note_unused(profile, &[("display_name", "nicknames")]);
        }
        self.to.contents.people[person] = Person {
            name,
            display_name,
            email: first_label([&profile["email"], &user["email"]])
                .map(|email| address::repair(&email))
                .filter(|email| !email.ends_with(NO_EMAIL_DOMAIN)),
            // Slack's own export has a department only among the custom fields, without its name.
            profile: ProfileField::ALL
                .iter()
                .filter_map(|field| Some((*field, ProfileField::shorten(&string(&profile[field.as_str()]))?)))
                .collect(),
            time_zone: first_label([&user["tz"]]),
            role,
            is_listed: true,
            is_deactivated: papo::flag(user, "deleted"),
            is_teamless: false,
            picture: self.packed_picture(&user["papo"])?.or(self.picture(&id, profile)?),
            key: id,
        };
        if let Some(bot) = first_label([&profile["bot_id"]]) {
            self.to.people.entry(bot).or_insert(person);
        }
        self.to.note_unused(profile, &[("status_text", "statuses"), ("fields", "custom profiles")]);
        Ok(())
    }

    /// Finds somebody. A placeholder takes the first name that the export gives it.
    pub(super) fn person(&mut self, id: &str, name: &str) -> PersonId {
        let found = self.to.person(id);
        let person = &mut self.to.contents.people[found];
        if is_nameless(person) {
            if id == SLACKBOT {
                (person.name, person.role) = ("slackbot".to_owned(), Role::Bot);
            } else if !label(name).is_empty() {
                person.name = label(name);
            }
        }
        found
    }

    /// `record` is the message's JSON, whose profiles are parsed only for somebody unknown.
    pub(super) fn author(&mut self, message: &Value, record: &str) -> PersonId {
        let ids =
            [&message["comment"]["user"], &message["user"], &message["bot_id"], &message["file"]["user"]];
        let id = ids.into_iter().map(string).find(|id| !id.is_empty());
        let is_bot = is_set(&message["bot_id"]) || message["subtype"] == "bot_message";
        let id = id.or_else(|| Some(format!("name {}", first_label([&message["username"]])?).into()));
        let found = self.person(&id.unwrap_or_default(), "");
        let person = &mut self.to.contents.people[found];
        if is_nameless(person) {
            let [user, bot] = ["user_profile", "bot_profile"].map(|key| {
                let profile = json::member(record, key)
                    .and_then(|it| json::object(it, None, "", &mut Notes::default()));
                profile.unwrap_or_default()
            });
            person.display_name =
                first_label([&user["real_name"], &user["display_name"], &bot["name"], &message["username"]]);
            if let Some(name) = first_label([&user["name"]]).or_else(|| person.display_name.clone()) {
                person.name = name;
            }
            if is_bot {
                person.role = Role::Bot;
            }
        }
        found
    }
}

fn is_nameless(person: &Person) -> bool {
    !person.is_listed && person.name == person.key
}

fn is_stranger(user: &Value) -> bool {
    is_set(&user["is_stranger"]) || is_set(&user["is_external"])
}

fn is_guest(user: &Value) -> bool {
    papo::flag(user, "is_restricted") || is_set(&user["is_ultra_restricted"])
}
