//! The lists of people, conversations and emoji, and the ids and names that they give.

use std::collections::{HashMap, HashSet};
use std::io;

use papo_import_formats::{EMOJI_LIST, NO_EMAIL_DOMAIN};
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::operation::CreateGroup;
use papo_protocol::wire::names;
use serde_json::{Value, json};
use unicode_normalization::UnicodeNormalization;

use crate::model::{Contents, Conversation, Kind, Output, Person};
use crate::paths::safe_name;

const LISTS: [(&str, Kind); 4] = [
    ("channels.json", Kind::Public),
    ("groups.json", Kind::Private),
    ("mpims.json", Kind::Group),
    ("dms.json", Kind::Direct),
];
/// Mattermost takes 64, and a key may be added.
const NAME_LETTERS: usize = 50;
/// Mattermost gives these to nobody.
const RESERVED_USER_NAMES: [&str; 5] = ["all", "channel", "here", "matterbot", "system"];
/// Every team of Mattermost begins with these channels, and all its people are in them.
const DEFAULT_CHANNEL_NAMES: [&str; 2] = ["town-square", "off-topic"];

pub(super) struct Directory<'a> {
    pub(super) contents: &'a Contents,
    /// In the order of the conversations.
    pub(super) places: Vec<Place>,
    /// The positions of the public channels, by the keys of their names.
    channels: HashMap<String, usize>,
}

pub(super) struct Place {
    pub(super) id: String,
    /// Importers find it by the name of the conversation, so this is that name too.
    pub(super) folder: String,
}

pub(super) fn user_id(person: &Person) -> String {
    format!("U{}", person.key)
}

pub(super) fn seconds(time: WallTime) -> u64 {
    time.as_micros() / 1_000_000
}

impl<'a> Directory<'a> {
    pub(super) fn new(contents: &'a Contents) -> Self {
        let mut places: Vec<_> = contents.conversations.iter().map(place).collect();
        let mut taken: HashSet<_> = places.iter().map(|place| place.id.to_lowercase()).collect();
        let mut named: Vec<_> = contents.conversations.iter().enumerate().collect();
        named.retain(|(_, conversation)| conversation.kind != Kind::Direct);
        // A name that needs no change stays with its channel.
        named.sort_by_cached_key(|(position, listed)| places[*position].folder != listed.name.to_lowercase());
        let mut channels = HashMap::new();
        for (position, conversation) in named {
            make_unique(&mut places[position].folder, &conversation.key, &mut taken);
            if conversation.kind == Kind::Public {
                channels.insert(names::key(&conversation.name), position);
            }
        }
        Self { contents, places, channels }
    }

    pub(super) fn user_id(&self, person: Index) -> String {
        user_id(&self.contents.people[&person])
    }

    pub(super) fn user_ids(&self, people: &[Index]) -> Vec<String> {
        people.iter().map(|person| self.user_id(*person)).collect()
    }

    pub(super) fn public_channel(&self, name: &str) -> Option<&Place> {
        self.channels.get(&names::key(name)).map(|position| &self.places[*position])
    }

    pub(super) fn write(&self, out: &mut dyn Output) -> io::Result<()> {
        let contents = self.contents;
        write_list(out, "users.json", self.users())?;
        for (name, kind) in
            LISTS.into_iter().filter(|(_, kind)| *kind == Kind::Public || contents.limits.private)
        {
            let listed = contents
                .conversations
                .iter()
                .zip(&self.places)
                .filter(|(listed, _)| listed_kind(listed) == kind);
            write_list(
                out,
                name,
                listed.map(|(conversation, place)| self.conversation(conversation, place)),
            )?;
        }
        write_list(
            out,
            EMOJI_LIST,
            contents.emoji.iter().map(|(name, path)| json!({ "name": name, "picture": path })),
        )?;
        // mmetl refuses an export without it.
        write_list(out, "integration_logs.json", std::iter::empty())
    }

    fn users(&self) -> impl Iterator<Item = Value> {
        let people = &self.contents.people;
        let owner =
            people.values().find(|person| person.is_admin && !person.is_deactivated).map(|owner| &owner.key);
        let mut taken = HashSet::from(RESERVED_USER_NAMES.map(str::to_owned));
        let mut addresses = HashSet::new();
        people.values().map(move |person| {
            let mut name = user_name(person.name.as_deref().unwrap_or("deleted-account"));
            make_unique(&mut name, &person.key, &mut taken);
            let shown = person.display_name.as_ref().or(person.name.as_ref()).unwrap_or(&name);
            // Importers need an address, and merge people who have the same one.
            let email = person.email.clone().filter(|email| addresses.insert(email.to_lowercase()));
            let email =
                email.unwrap_or_else(|| format!("{}{NO_EMAIL_DOMAIN}", user_id(person).to_lowercase()));
            json!({
                "id": user_id(person),
                "team_id": format!("T{}", self.contents.team_key),
                "name": name,
                "real_name": shown,
                "profile": { "real_name": shown, "display_name": shown, "first_name": shown, "email": email },
                "deleted": person.is_deactivated || person.name.is_none(),
                "is_admin": person.is_admin,
                "is_owner": owner == Some(&person.key),
                "is_primary_owner": owner == Some(&person.key),
                "is_restricted": person.is_guest,
                "is_bot": person.is_bot,
                "papo": { "name": person.name, "picture": person.picture },
            })
        })
    }

    fn conversation(&self, conversation: &Conversation, Place { id, folder }: &Place) -> Value {
        let members = self.user_ids(&conversation.members);
        let created = seconds(conversation.created);
        if conversation.kind == Kind::Direct {
            return json!({ "id": id, "created": created, "members": [members.first(), members.last()] });
        }
        let subject = papo_slack::encode(conversation.subject.as_deref().unwrap_or_default());
        // Mattermost drops a group without a creator, and looks for a large one in the folder that its purpose names.
        let (creator, purpose) = match listed_kind(conversation) {
            Kind::Group => (conversation.members.first().copied(), folder),
            _ => (conversation.owner, &subject),
        };
        json!({
            "id": id,
            "name": folder,
            "created": created,
            "creator": creator.map(|creator| self.user_id(creator)).unwrap_or_default(),
            "members": members,
            "is_archived": conversation.is_archived,
            "is_general": conversation.is_default,
            "topic": { "value": subject },
            "purpose": { "value": purpose },
            "papo": { "name": conversation.name },
        })
    }
}

/// Importers would mix a group that has shrunk to two people into their direct conversation.
fn listed_kind(conversation: &Conversation) -> Kind {
    match conversation.kind {
        Kind::Group if conversation.members.len() < *CreateGroup::SIZE.start() => Kind::Private,
        kind => kind,
    }
}

fn place(conversation @ Conversation { key, kind, name, .. }: &Conversation) -> Place {
    match kind {
        Kind::Public | Kind::Private => Place { id: format!("C{key}"), folder: channel_name(name, *kind) },
        Kind::Group if listed_kind(conversation) == Kind::Private => {
            Place { id: format!("G{key}"), folder: "group".to_owned() }
        }
        Kind::Group => Place { id: format!("G{key}"), folder: format!("mpdm-{}-1", key.to_lowercase()) },
        Kind::Direct => Place { id: format!("D{key}"), folder: format!("D{key}") },
    }
}

/// The nearest name that Slack and Mattermost allow.
fn user_name(name: &str) -> String {
    let name = reduced(&name.replace(' ', "."));
    if name.starts_with(char::is_alphanumeric) { name } else { "user".to_owned() }
}

/// The nearest name that importers leave as it is. Mattermost merges the channels whose names become equal, private ones too.
fn channel_name(name: &str, kind: Kind) -> String {
    let name = reduced(&name.replace(' ', "-")).replace('.', "-");
    let name = name.trim_matches(['_', '-']);
    let would_open = kind != Kind::Public && DEFAULT_CHANNEL_NAMES.contains(&name);
    if name.is_empty() {
        "channel".to_owned()
    } else if name.len() == 1 || safe_name(name) != name || would_open {
        format!("channel-{name}")
    } else {
        name.to_owned()
    }
}

/// Keeps the lower-case letters without their accents, the digits, and `._-`.
fn reduced(name: &str) -> String {
    let lower = name.to_lowercase();
    let allowed = lower.nfd().filter(|c| c.is_ascii_alphanumeric() || "._-".contains(*c));
    allowed.take(NAME_LETTERS).collect()
}

/// Case does not count, because some file systems ignore it.
fn make_unique(name: &mut String, key: &str, taken: &mut HashSet<String>) {
    while !taken.insert(name.to_lowercase()) {
        name.extend(["-", &key.to_lowercase()]);
    }
}

fn write_list(out: &mut dyn Output, name: &str, records: impl Iterator<Item = Value>) -> io::Result<()> {
    out.begin(name)?;
    out.write_all(b"[")?;
    for (number, record) in records.enumerate() {
        write!(out, "{}\n{record}", if number == 0 { "" } else { "," })?;
    }
    out.write_all(b"\n]\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Message;
    use crate::slack::messages::record;

    fn chat_with(channels: &[(&str, Kind)]) -> Contents {
        let conversation = |(number, (name, kind)): (usize, &(&str, Kind))| Conversation {
            key: format!("K{number}"),
            kind: *kind,
            name: (*name).to_owned(),
            ..Conversation::default()
        };
        Contents {
            conversations: channels.iter().enumerate().map(conversation).collect(),
            people: [(0, Person::default())].into(),
            ..Contents::default()
        }
    }

    #[test]
    fn no_importer_merges_two_channels() {
        let long = "x".repeat(NAME_LETTERS);
        let names = [
            ("_ops", Kind::Private, "ops-k0"),
            ("ops_", Kind::Public, "ops-k1"),
            ("Ops", Kind::Public, "ops"),
            ("Operações Sul", Kind::Public, "operacoes-sul"),
            ("__uploads", Kind::Public, "uploads"),
            ("users.json", Kind::Public, "users-json"),
            ("会議", Kind::Public, "channel"),
            ("会計", Kind::Private, "channel-k7"),
            ("a", Kind::Private, "channel-a"),
            ("slack-channel-a", Kind::Public, "slack-channel-a"),
            ("con", Kind::Public, "channel-con"),
            ("Off Topic", Kind::Private, "channel-off-topic"),
            ("town-square", Kind::Public, "town-square"),
            (&format!("{long}1"), Kind::Public, &long),
            (&format!("{long}2"), Kind::Private, &format!("{long}-k14")),
        ];
        let contents = chat_with(&names.map(|(name, kind, _)| (name, kind)));
        let folders: Vec<_> = Directory::new(&contents).places.into_iter().map(|it| it.folder).collect();
        assert_eq!(folders, names.map(|(_, _, folder)| folder));
    }

    #[test]
    fn a_mention_has_the_name_under_which_its_channel_is_listed() {
        let contents = chat_with(&[("operações", Kind::Public), ("sigilo", Kind::Private)]);
        let message = Message { text: "#Operações e #sigilo".to_owned(), ..Message::default() };
        let record = record(&message, &Directory::new(&contents));
        assert_eq!(record["text"], "<#CK0|operacoes> e #sigilo");
        assert_eq!(record["papo"]["text"], message.text);
    }
}
