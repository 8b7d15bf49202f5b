//! People, conversations and emoji.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use papo_protocol::ProfileField;
use papo_protocol::accounts::address;
use serde_json::Value;

use super::{Reader, channel_key, name};
use crate::builder::{MEMBERLESS, NAMELESS};
use crate::json::{self, is_set, items, string};
use crate::text::{first_label, label, subject};
use crate::{Audience, Conversation, ConversationId, CustomEmoji, Error, Role};

impl Reader<'_, '_> {
    pub(super) fn describe(&mut self, kind: &str, line: &str, place: &str) -> Result<(), Error> {
        let record = json::member(line, kind).unwrap_or_default();
        let Some(record) = json::object(record, None, place, &mut self.to.notes) else { return Ok(()) };
        let name = name(record.get("username").unwrap_or(&record["name"]));
        match kind {
            "direct_channel" => self.direct_channel(&record, place),
            _ if name.is_empty() => self.to.notes.left_out.add(NAMELESS, place),
            "team" => self.to.note_unused(&record, &[("name", "teams")]),
            "channel" => self.channel(name, &record),
            "emoji" => {
                let picture = self.file(&record["image"])?.into();
                self.to.contents.emoji.push(CustomEmoji { name, picture });
            }
            _ => self.user(&name, &record, kind == "bot")?,
        }
        self.to.require_room()
    }

    /// A bot may have a line of each kind.
    fn user(&mut self, username: &str, user: &Value, is_bot: bool) -> Result<(), Error> {
        let picture =
            is_set(&user["profile_image"]).then(|| self.file(&user["profile_image"])).transpose()?;
        let id = self.to.person(username);
        let person = &mut self.to.contents.people[id];
        let email = first_label([&user["email"]]).map(|email| address::repair(&email));
        // Older exports list bots as users, with the address that Mattermost makes up for them.
        let has_bots_address = email == Some(format!("{username}@localhost")) && !is_set(&user["last_name"]);
        person.role = if is_bot || person.role == Role::Bot {
            Role::Bot
        } else if has_role(user, "system_guest") {
            Role::Guest
        } else if has_role(user, "system_admin") {
            Role::Admin
        } else if has_bots_address {
            Role::Bot
        } else {
            Role::Member
        };
        person.email = email.filter(|_| person.role != Role::Bot);
        username.clone_into(&mut person.key);
        let full_name =
            label(&format!("{} {}", string(&user["first_name"]), string(&user["last_name"]))).into();
        person.display_name = first_label([&user["display_name"], &full_name, &user["nickname"]])
            .or(person.display_name.take());
        person.picture = picture.map(Into::into).or(person.picture.take());
        person
            .profile
            .extend(ProfileField::shorten(&string(&user["position"])).map(|it| (ProfileField::Title, it)));
        person.is_deactivated |= is_set(&user["delete_at"]);
        person.is_listed = true;
        for team in items(&user["teams"]) {
            let team_name = name(&team["name"]);
            for channel in items(&team["channels"]) {
                let (members, owner) =
                    self.seats.entry(channel_key(&team_name, &name(&channel["name"]))).or_default();
                members.push(id);
                *owner = owner.or(has_role(channel, "channel_admin").then_some(id));
            }
            self.teams.entry(team_name).or_default().insert(id);
        }
        if is_set(&full_name) {
            self.to.note_unused(user, &[("nickname", "nicknames")]);
        }
        self.to.note_unused(
            user,
            &[
                ("custom_status", "statuses"),
                ("notify_props", "personal settings"),
                ("description", "descriptions of bots"),
            ],
        );
        Ok(())
    }

    fn channel(&mut self, own_name: String, channel: &Value) {
        let key = channel_key(&name(&channel["team"]), &own_name);
        let is_default = own_name == "town-square";
        // Mattermost makes up an id for a title without Latin letters.
        let is_random =
            matches!(own_name.len(), 26 | 32) && own_name.bytes().all(|it| it.is_ascii_alphanumeric());
        let (name, title) = match first_label([&channel["display_name"]]) {
            Some(title) if is_random => (title, String::new()),
            Some(title) if title.to_lowercase().replace(' ', "-") != own_name => {
                self.to.notes.changed.add("channels whose display name now begins their subject", &own_name);
                (own_name, title)
            }
            _ => (own_name, String::new()),
        };
        self.to.conversation(Conversation {
            key,
            name,
            audience: if channel["type"] == "O" { Audience::Public } else { Audience::Private },
            subject: subject([title, string(&channel["header"]).into(), string(&channel["purpose"]).into()]),
            is_default,
            is_archived: is_set(&channel["deleted_at"]) || is_set(&channel["delete_at"]),
            ..Conversation::default()
        });
    }

    /// Gives the channels what depends on all people and all teams.
    pub(super) fn settle_channels(&mut self) {
        let mut channels = BTreeMap::<_, Vec<_>>::new();
        let mut namesakes = HashMap::<_, usize>::new();
        self.to
            .contents
            .conversations
            .iter()
            .for_each(|it| *namesakes.entry(it.name.to_lowercase()).or_default() += 1);
        for id in 0..self.to.contents.conversations.len() {
            let channel = &mut self.to.contents.conversations[id];
            (channel.members, channel.owner) = self.seats.remove(&channel.key).unwrap_or_default();
            let team = channel.key.split('/').next().unwrap_or_default();
            if namesakes[&channel.name.to_lowercase()] > 1 {
                channel.name = format!("{team}-{}", channel.name);
                self.to
                    .notes
                    .changed
                    .list("channels of the same name, which now begin with their team's", &channel.name);
            }
            channels.entry(team.to_owned()).or_default().push(id);
        }
        let everybody = self.to.restrict_teamless(&self.teams);
        let nobody = BTreeSet::new();
        for (team, channels) in channels {
            self.to.add_team(&team, channels, everybody.difference(self.teams.get(&team).unwrap_or(&nobody)));
        }
    }

    fn direct_channel(&mut self, record: &Value, place: &str) {
        self.to.note_unused(record, &[("header", "topics of private conversations")]);
        let Some(id) = self.direct(&record["participants"]).or_else(|| self.direct(&record["members"]))
        else {
            return self.to.notes.left_out.add(MEMBERLESS, place);
        };
        let earlier = *self.listings.entry(id).and_modify(|count| *count += 1).or_default();
        let first = &self.to.contents.conversations[id];
        if earlier > 0 && first.members.len() == 1 {
            // A conversation that has lost its other member looks like somebody's notes, and so do its posts.
            self.to.notes.changed.add(
                "further conversations with only one member, which join that member's notes",
                &first.key,
            );
            self.to.conversation(Conversation { key: format!("{}\n{earlier}", first.key), ..first.clone() });
        } else if earlier > 0 {
            self.to.notes.changed.add("private conversations of the same people, which are one here", place);
        }
    }

    /// The private conversation of these people, if there are any.
    pub(super) fn direct(&mut self, members: &Value) -> Option<ConversationId> {
        let names = items(members).iter().map(|it| name(it.get("username").unwrap_or(it)));
        let names = Vec::from_iter(names.filter(|name| !name.is_empty()).collect::<BTreeSet<_>>());
        let members: Vec<_> = names.iter().map(|name| self.to.person(name)).collect();
        // Only the key of a channel has a slash.
        let key = names.join(" ").replace('/', "%2F");
        let conversation =
            Conversation { key, audience: Audience::Direct, members, ..Conversation::default() };
        (!names.is_empty()).then(|| self.to.conversation(conversation))
    }
}

fn has_role(record: &Value, role: &str) -> bool {
    items(&record["roles"]).iter().any(|roles| string(roles).split_whitespace().any(|it| it == role))
}
