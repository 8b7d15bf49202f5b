//! The lists of people, conversations and emoji, and the ids and names that they give.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::io;

use papo_import_formats::{EMOJI_LIST, NO_EMAIL_DOMAIN};
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::operation::CreateGroup;
use papo_protocol::wire::names;
use serde_json::{Value, json};

use super::names::{channel_name, make_unique, user_name};
use crate::model::{Contents, Conversation, Kind, Output, Person};

const LISTS: [(&str, Kind); 4] = [
    ("channels.json", Kind::Public),
    ("groups.json", Kind::Private),
    ("mpims.json", Kind::Group),
    ("dms.json", Kind::Direct),
];
/// Mattermost gives these to nobody.
const RESERVED_USER_NAMES: [&str; 5] = ["all", "channel", "here", "matterbot", "system"];

pub(super) struct Directory<'a> {
    pub(super) contents: &'a Contents,
    /// In the order of the conversations.
    pub(super) places: Vec<Place>,
    /// The positions of the public channels, by the keys of their present and first names.
    channels: HashMap<String, usize>,
    /// The keys of the names of channels that have several words, by their first words.
    longer_names: HashMap<String, Vec<String>>,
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
        let (mut channels, mut longer_names) = (HashMap::new(), HashMap::<_, Vec<_>>::new());
        for (position, conversation) in named {
            make_unique(&mut places[position].folder, &conversation.key, &mut taken);
            for key in conversation.first_name.iter().chain([&conversation.name]).map(|name| names::key(name))
            {
                if let Some((first, _)) = key.split_once(' ') {
                    longer_names.entry(first.to_owned()).or_default().push(key);
                } else if conversation.kind == Kind::Public {
                    channels.insert(key, position);
                }
            }
        }
        Self { contents, places, channels, longer_names }
    }

    pub(super) fn user_id(&self, person: Index) -> String {
        user_id(&self.contents.people[&person])
    }

    pub(super) fn user_ids(&self, people: &[Index]) -> Vec<String> {
        people.iter().map(|person| self.user_id(*person)).collect()
    }

    /// The channel that a word after a `#` in this text names. There is none if the word only begins the name of another one.
    pub(super) fn public_channel(&self, word: &str, text: &str) -> Option<&Place> {
        let key = names::key(word);
        let position = self.channels.get(&key)?;
        let is_part = self.longer_names.get(&key).is_some_and(|longer| {
            let text = names::key(text);
            let ends_word =
                |(at, found): (usize, &str)| !text[at + found.len()..].starts_with(char::is_alphanumeric);
            longer.iter().any(|name| text.match_indices(&format!("#{name}")).any(ends_word))
        });
        (!is_part).then(|| &self.places[*position])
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
        let (mut names, stranded) = (user_names(self.contents), guests_without_channel(self.contents));
        let mut addresses = HashSet::new();
        people.iter().map(move |(index, person)| {
            let name = names.remove(index).expect("everybody has a name");
            let shown = person.shown_name().unwrap_or(&name);
            // Importers need an address, and merge people who have the same one.
            let email = person.email.clone().filter(|email| addresses.insert(email.to_lowercase()));
            let email =
                email.unwrap_or_else(|| format!("{}{NO_EMAIL_DOMAIN}", user_id(person).to_lowercase()));
            let is_deactivated = person.is_deactivated || person.name.is_none();
            let mut user = json!({
                "id": user_id(person),
                "team_id": format!("T{}", self.contents.team_key),
                "name": name,
                "real_name": shown,
                "profile": { "real_name": shown, "display_name": shown, "first_name": shown, "email": email },
                "deleted": is_deactivated,
                "is_admin": person.is_admin,
                "is_owner": owner == Some(&person.key),
                "is_primary_owner": owner == Some(&person.key),
                "is_restricted": person.is_guest,
                "is_bot": person.is_bot,
                "papo": { "name": person.name, "picture": person.picture },
            });
            for (field, value) in &person.profile {
                user["profile"][field.as_str()] = value.as_str().into();
            }
            if stranded.contains(index) {
                (user["is_restricted"], user["deleted"]) = (false.into(), true.into());
                (user["papo"]["is_restricted"], user["papo"]["deleted"]) =
                    (true.into(), is_deactivated.into());
            }
            user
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

/// mmetl drops such a guest with all their threads. So they are listed as deactivated members, who cannot log in either.
pub(crate) fn guests_without_channel(contents: &Contents) -> BTreeSet<Index> {
    let guests = contents.people.iter().filter(|(_, person)| person.is_guest && !person.is_bot);
    let mut guests: BTreeSet<_> = guests.map(|(index, _)| *index).collect();
    let channels =
        contents.conversations.iter().filter(|it| matches!(listed_kind(it), Kind::Public | Kind::Private));
    for member in channels.flat_map(|channel| &channel.members) {
        guests.remove(member);
    }
    guests
}

fn user_names(contents: &Contents) -> HashMap<Index, String> {
    let wanted = |person: &Person| user_name(person.name.as_deref().unwrap_or("deleted-account"));
    let mut all: Vec<_> =
        contents.people.iter().map(|(index, person)| (*index, person, wanted(person))).collect();
    // A name that needs no change stays with its account, or a plain `@name` would lead to somebody else.
    all.sort_by_key(|(_, person, name)| {
        (!person.name.as_ref().is_some_and(|own| own.eq_ignore_ascii_case(name)), person.is_deactivated)
    });
    let mut taken = HashSet::from(RESERVED_USER_NAMES.map(str::to_owned));
    let unique = |(index, person, mut name): (Index, &Person, String)| {
        make_unique(&mut name, &person.key, &mut taken);
        (index, name)
    };
    all.into_iter().map(unique).collect()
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
    use crate::slack::names::NAME_LETTERS;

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

    #[test]
    fn a_mention_leads_to_a_renamed_channel_and_never_to_one_with_a_shorter_name() {
        let mut contents = chat_with(&[("obras", Kind::Public), ("Obras Sul", Kind::Public)]);
        contents.conversations[0].first_name = Some("geral".to_owned());
        for (text, expected) in
            [("#geral", "<#CK0|obras>"), ("#obras já", "<#CK0|obras> já"), ("#obras sul", "#obras sul")]
        {
            let message = Message { text: text.to_owned(), ..Message::default() };
            assert_eq!(record(&message, &Directory::new(&contents))["text"], expected);
        }
    }

    #[test]
    fn a_guest_without_a_channel_is_kept_but_cannot_log_in() {
        let mut contents = chat_with(&[("obras", Kind::Private)]);
        let guest = |name: &str| Person {
            key: "K".to_owned(),
            name: Some(name.to_owned()),
            is_guest: true,
            ..Person::default()
        };
        contents.people = [(1, guest("Łukasz")), (2, guest("lukasz"))].into();
        contents.conversations[0].members = vec![2];
        let facts = |user: Value| json!([user["name"], user["is_restricted"], user["deleted"]]);
        let users: Value = Directory::new(&contents).users().map(facts).collect();
        assert_eq!(users, json!([["lukasz-k", false, true], ["lukasz", true, false]]));
    }
}
