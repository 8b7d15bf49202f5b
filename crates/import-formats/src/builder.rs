//! Collects what a reader finds, with the rules that both formats share.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::time::UNIX_EPOCH;

use papo_slack::history::Shown;
use serde_json::Value;

use crate::container::Container;
use crate::error::LISTED;
use crate::links::{self, Target};
use crate::packed::Packed;
use crate::sorter::{Sorted, Sorter};
use crate::timeline::{self, Bytes, Draft, Linked, Root};
use crate::{
    Audience, Contents, Conversation, ConversationId, Emptiness, Error, Format, Notes, Options, Person,
    PersonId, Role, json, secrets, text,
};

pub(crate) const NOTICES: &str = "notices, such as joins and renames";
pub(crate) const TIMELESS: &str = "records without a valid time";
pub(crate) const NAMELESS: &str = "people, conversations and emoji without an id or a name";
pub(crate) const MEMBERLESS: &str = "private conversations without members";
pub(crate) const NO_AUDIENCE: &str = "records in conversations whose readers the export does not list";
pub(crate) const NO_FIELD: &str = "details for which Papo has no field";
pub(crate) const UNFORMATTED: &str = "messages that are too long to keep their formatting";
pub(crate) const CONTROLS: &str = "messages whose control characters were removed";
pub(crate) const EDITED: &str = "edited messages, which have their last text and no mark";
/// How many targets of links are kept in memory. The importer finds further ones only once they are in the chat.
const LINKED: usize = 200_000;
const YEAR_SECONDS: u64 = 366 * 86_400;

pub(crate) struct Builder<'a> {
    pub(crate) container: &'a Container,
    pub(crate) options: &'a Options,
    pub(crate) contents: Contents,
    pub(crate) notes: Notes,
    /// By what records call them.
    pub(crate) people: HashMap<String, PersonId>,
    /// By their keys.
    pub(crate) conversations: HashMap<String, ConversationId>,
    /// The name under which each bot has posted, if that was always the same.
    aliases: BTreeMap<PersonId, Option<String>>,
    /// The times of the messages to which links lead.
    linked_micros: HashSet<u64>,
    packed: Packed,
    sorter: Sorter,
    count: u64,
    latest_micros: u64,
    progress: &'a mut dyn FnMut(u64),
}

impl<'a> Builder<'a> {
    pub(crate) fn new(
        container: &'a Container,
        format: Format,
        options: &'a Options,
        progress: &'a mut dyn FnMut(u64),
    ) -> Self {
        let (team, people, conversations, emoji) = Default::default();
        Self {
            container,
            options,
            contents: Contents {
                format,
                team,
                people,
                conversations,
                teams: Vec::new(),
                emoji,
                lists_emoji: format == Format::Mattermost,
                user_groups: None,
                messages: 0,
                newest: None,
            },
            notes: Notes::default(),
            people: HashMap::new(),
            conversations: HashMap::new(),
            aliases: BTreeMap::new(),
            linked_micros: HashSet::new(),
            packed: Packed::default(),
            sorter: Sorter::new(options.scratch.clone()),
            count: 0,
            latest_micros: (UNIX_EPOCH.elapsed().unwrap_or_default().as_secs() + YEAR_SECONDS) * 1_000_000,
            progress,
        }
    }

    /// Lets [`Self::packed`] find the files below `root` by their keys.
    pub(crate) fn list_packed(
        &mut self,
        root: &str,
        key: impl Fn(&str) -> Option<String>,
    ) -> Result<(), Error> {
        self.packed = Packed::list(self.container, root, |path| key(path).inspect(|_| (self.progress)(0)))?;
        Ok(())
    }

    pub(crate) fn packed(&self, key: String) -> Result<Option<Bytes>, Error> {
        Ok(self.packed.find(self.container, &key)?.map(|entry| Bytes::Packed(key, entry.size())))
    }

    /// A time of this format in microseconds, unless it is absurd. A float would round them.
    pub(crate) fn micros(&self, value: &Value) -> Option<u64> {
        let digits = if self.contents.format == Format::Slack { 6 } else { 3 };
        let text = json::string(value);
        let (whole, fraction) = text.trim().split_once('.').unwrap_or((text.trim(), ""));
        let mut all = whole.chars().chain(fraction.chars().chain(std::iter::repeat('0')).take(digits));
        let micros =
            all.try_fold(0_u64, |sum, c| sum.checked_mul(10)?.checked_add(c.to_digit(10)?.into()))?;
        (1..=self.latest_micros).contains(&micros).then_some(micros)
    }

    /// Finds somebody, or adds a placeholder.
    pub(crate) fn person(&mut self, id: &str) -> PersonId {
        if let Some(person) = self.people.get(id) {
            return *person;
        }
        // The export is refused after this record.
        if self.contents.people.len() > LISTED {
            return 0;
        }
        let key = text::label(id);
        *self.people.entry(key.clone()).or_insert_with(|| {
            let name = if key.is_empty() { "unknown".to_owned() } else { key.clone() };
            self.contents.people.push(Person { key, name, role: Role::Outsider, ..Person::default() });
            self.contents.people.len() - 1
        })
    }

    /// Adds a conversation. One that is listed twice stays public only if both records say so.
    pub(crate) fn conversation(&mut self, new: Conversation) -> ConversationId {
        let all = &mut self.contents.conversations;
        let id = *self.conversations.entry(new.key.clone()).or_insert(all.len());
        match all.get_mut(id) {
            None => all.push(new),
            Some(known) if known.audience == Audience::Public && new.audience != Audience::Public => {
                *known = new;
            }
            Some(known) if known.audience != Audience::Direct && known.members != new.members => {
                self.notes.left_out.add("further listings of a channel, with other members", &known.name);
            }
            Some(_) => {}
        }
        id
    }

    /// Counts a record that is no message.
    pub(crate) fn skip(&mut self, conversation: Option<ConversationId>, what: &str, example: &str) {
        self.notes.left_out.add(what, &text::label(example));
        if let Some(id) = conversation {
            let cause = if what == TIMELESS { Emptiness::Unreadable } else { Emptiness::OnlyNotices };
            self.contents.conversations[id].suspect(cause);
        }
    }

    /// How many messages and omissions there are so far.
    pub(crate) fn results(&self) -> u64 {
        self.count + self.notes.left_out.iter().map(|(_, case)| case.count).sum::<u64>()
    }

    /// Fails unless a record has added to the [results](Self::results) that there were `before` it.
    pub(crate) fn require_result(&self, before: u64, place: &str) -> Result<(), Error> {
        if self.results() > before { Ok(()) } else { Err(Error::Unaccounted(place.to_owned())) }
    }

    /// Blames messages that belong nowhere for the conversations of which the export has no trace.
    pub(crate) fn suspect_strays(&mut self, cause: Emptiness) {
        let all = self.contents.conversations.iter_mut();
        all.filter(|it| it.emptiness <= Emptiness::NoFolder).for_each(|it| it.suspect(cause));
    }

    pub(crate) fn note_links(&mut self, text: &str) {
        for (_, target) in links::find(self.contents.format, text) {
            if let Target::Message(_, message) = target
                && self.linked_micros.len() < LINKED
            {
                self.linked_micros.insert(message.time.as_micros());
            }
        }
    }

    /// Counts the keys of a record that have a value, each with what it means.
    pub(crate) fn note_unused(&mut self, record: &Value, keys: &[(&str, &str)]) {
        for (_, what) in keys.iter().filter(|(key, _)| json::is_set(&record[key])) {
            self.notes.left_out.add(&format!("{NO_FIELD} ({what})"), "");
        }
    }

    pub(crate) fn note_losses(&mut self, shown: &Shown, place: &str) {
        if shown.had_widgets {
            self.notes.changed.add("messages without their buttons, menus or other parts of apps", place);
        }
        if shown.is_unformatted {
            self.notes.changed.add(UNFORMATTED, place);
        }
    }

    pub(crate) fn react(&mut self, draft: &mut Draft, user: &Value, name: &Value, place: &str) {
        let (user, name) = (json::string(user), text::label(json::string(name).trim_matches(':')));
        if user.is_empty() || name.is_empty() {
            return self.notes.left_out.add("reactions without a person or an emoji", place);
        }
        let toneless = format!(":{}:", name.split(':').next().unwrap_or_default());
        let standard =
            [&format!(":{name}:"), &toneless, &name].into_iter().find_map(|it| papo_slack::emoji::find(it));
        draft.reactions.push((self.person(&user), standard.map_or(toneless, str::to_owned)));
    }

    pub(crate) fn message(
        &mut self,
        conversation: ConversationId,
        micros: u64,
        mut draft: Draft,
        place: &str,
    ) -> Result<Root, Error> {
        if draft.typed.is_none() && secrets::remove(&mut draft.text) {
            self.notes.changed.add("messages from which a token or the secret of a link was removed", place);
        }
        if draft.text.trim().is_empty() {
            draft.text.clear();
            if draft.files.is_empty() {
                self.notes.changed.add("messages with nothing that Papo can show, which now read …", place);
                draft.text.push('…');
            }
        }
        self.note_links(&draft.text);
        keep_first(&mut draft.reactions, Clone::clone);
        keep_first(&mut draft.files, |file| file.key.clone());
        if self.contents.people[draft.author].role == Role::Bot {
            let alias = self.aliases.entry(draft.author).or_insert_with(|| draft.alias.clone());
            alias.take_if(|it| Some(&*it) != draft.alias.as_ref());
        }
        let number = self.count;
        self.sorter
            .push(draft.key(self.contents.format, micros, conversation, number), &draft)
            .map_err(Error::Scratch)?;
        self.count += 1;
        if self.count.is_multiple_of(1024) {
            (self.progress)(self.count);
        }
        self.require_room()?;
        Ok(Root { micros, author: draft.author, number })
    }

    pub(crate) fn require_room(&self) -> Result<(), Error> {
        let Contents { people, conversations, emoji, .. } = &self.contents;
        if people.len().max(conversations.len()).max(emoji.len()) > LISTED {
            Err(Error::TooMany)
        } else {
            Ok(())
        }
    }

    pub(crate) fn finish(mut self) -> Result<(Contents, Notes, Packed, Sorted, Linked), Error> {
        self.require_room()?;
        self.contents.conversations.iter_mut().for_each(|it| keep_first(&mut it.members, |id| *id));
        for (bot, alias) in self.aliases {
            let bot = &mut self.contents.people[bot];
            if alias.as_ref().is_some_and(|it| !timeline::is_called(bot, it)) {
                self.notes
                    .changed
                    .add("bots that show the name under which they have always posted", &bot.name);
                bot.display_name = alias;
            }
        }
        let sorted = self.sorter.finish().map_err(Error::Scratch)?;
        let linked = timeline::count(&sorted, &self.linked_micros, &mut self.contents, &mut self.notes)
            .map_err(Error::Scratch)?;
        (self.progress)(self.count);
        Ok((self.contents, self.notes, self.packed, sorted, linked))
    }
}

/// Adds a paragraph, which may be empty.
pub(crate) fn append(text: &mut String, paragraph: &str) {
    text.extend([if text.is_empty() || paragraph.is_empty() { "" } else { "\n\n" }, paragraph]);
}

fn keep_first<T, K: Ord>(items: &mut Vec<T>, key: impl Fn(&T) -> K) {
    let mut seen = BTreeSet::new();
    items.retain(|item| seen.insert(key(item)));
}
