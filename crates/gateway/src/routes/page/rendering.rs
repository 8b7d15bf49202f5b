//! Encodes events for pages. A message often goes to thousands of pages, so it is parsed and encoded only once.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use papo_client::query::QueryReply;
use papo_client::{Answer, Answered, Event, Record, RequestOutcome, json};
use serde::Serialize;
use tungstenite::Utf8Bytes;

use super::tree;
use crate::feed::Found;
use crate::memory::figures::CACHED;

/// What a page needs in its events.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Style {
    pub(super) has_trees: bool,
    pub(super) has_changes: bool,
}

/// Caches the records that are on their way to pages, by index. Clones share the cache.
#[derive(Clone, Debug, Default)]
pub(in crate::routes) struct Rendering {
    cache: Arc<Mutex<BTreeMap<u64, Rendered>>>,
}

#[derive(Debug, Default)]
struct Rendered {
    record: Weak<Record>,
    texts: BTreeMap<Style, Utf8Bytes>,
}

impl Rendering {
    /// Returns the event as JSON text.
    pub(super) fn text(&self, event: &Event, found: &Found, style: Style) -> Utf8Bytes {
        let Event::Message(shown) = event else { return render(event, found, style) };
        let (mut cache, mut uncached) =
            (self.cache.lock().unwrap_or_else(PoisonError::into_inner), Rendered::default());
        let rendered = if shown.missed || shown.own.is_some() {
            &mut uncached
        } else {
            entry(&mut cache, &shown.record)
        };
        rendered.texts.entry(style).or_insert_with(|| render(event, found, style)).clone()
    }
}

fn entry<'a>(cache: &'a mut BTreeMap<u64, Rendered>, record: &Arc<Record>) -> &'a mut Rendered {
    // The index is not enough: after a restore it belongs to another record.
    if cache.get(&record.index).is_none_or(|rendered| rendered.record.as_ptr() != Arc::as_ptr(record)) {
        while cache.len() >= CACHED || cache.values().next().is_some_and(|it| it.record.strong_count() == 0) {
            cache.pop_first();
        }
        cache.insert(record.index, Rendered { record: Arc::downgrade(record), ..Rendered::default() });
    }
    cache.entry(record.index).or_default()
}

fn render(event: &Event, found: &Found, style: Style) -> Utf8Bytes {
    if let Some(text) = long_list(event) {
        return text.into();
    }
    let mut object = json::event(event);
    if let (true, Event::Message(shown), Some(keys)) = (style.has_changes, event, object.as_object_mut()) {
        // The whole message has them.
        keys.retain(|key, _| !["text", "message", "files", "blocks", "layout"].contains(&key.as_str()));
        found.changes(&shown.record).add_to(&mut object);
    }
    if style.has_trees {
        return tree::with_trees(&object).into();
    }
    object.to_string().into()
}

/// Encodes the answers that are long lists, as [`json::answer`] would. They have no messages to format, and making a `Value` of
/// them first would cost more than everything else.
fn long_list(event: &Event) -> Option<String> {
    let Event::Answered(answered) = event else { return None };
    let RequestOutcome::Stored(answer) = &answered.outcome else { return None };
    match answer {
        Answer::Read(QueryReply::People(people)) => encode(answered, people),
        Answer::Read(QueryReply::Directory(channels)) => encode(answered, channels),
        Answer::Read(QueryReply::FindPeople(people)) => encode(answered, people),
        Answer::Read(QueryReply::FindChannels(channels)) => encode(answered, channels),
        Answer::Read(QueryReply::Unread(counts)) => encode(answered, counts),
        Answer::About(channel) => encode(answered, channel),
        Answer::Features(features) => encode(answered, features),
        _ => None,
    }
}

fn encode(answered: &Answered, reply: &impl Serialize) -> Option<String> {
    #[derive(Serialize)]
    struct List<'a, T> {
        event: &'a str,
        request_id: &'a str,
        index: u64,
        #[serde(flatten)]
        reply: &'a T,
    }
    let Answered { request, service, index, .. } = answered;
    let list = List { event: service.as_str(), request_id: request.as_str(), index: *index, reply };
    serde_json::to_string(&list).ok()
}

#[cfg(test)]
mod tests {
    use papo_client::operation::SendToChannel;
    use papo_client::query::{
        ChannelDirectory, ChannelEntry, PeoplePage, Person, UnreadConversation, UnreadCounts,
    };
    use papo_client::{ConversationName, Service, Shown};
    use papo_protocol::clock::{Lamport, WallTime};
    use papo_protocol::wire::reply::Features;
    use serde_json::Value;

    use super::*;

    const TREES: Style = Style { has_trees: true, has_changes: false };

    fn message(index: u64, text: &str) -> Event {
        let record = Record {
            index,
            time: WallTime::UNIX_EPOCH,
            clock: Lamport::default(),
            from: "ana".to_owned(),
            operation: SendToChannel::new("geral".into(), text.into()).into(),
            request_id: None,
        };
        let to = ConversationName::Channel("geral".to_owned());
        Event::Message(Shown { record: Arc::new(record), to, missed: false, own: None })
    }

    #[test]
    fn long_lists_have_the_keys_of_any_other_answer() {
        let person = Person { user: "Zé \"1\"".to_owned(), ..Person::default() };
        let people = PeoplePage { people: vec![person], next: Some(3) };
        let channels = ChannelDirectory {
            channels: vec![ChannelEntry::default()],
            abandoned: Vec::new(),
            skipped: None,
        };
        let counts = UnreadCounts { conversations: vec![UnreadConversation::default()], reminders: vec![5] };
        let answers = [
            ("people", Answer::Read(QueryReply::People(Box::new(people)))),
            ("directory", Answer::Read(QueryReply::Directory(Box::new(channels)))),
            ("unread", Answer::Read(QueryReply::Unread(Box::new(counts)))),
            ("about", Answer::About(Box::default())),
            ("features", Answer::Features(Features::at(5))),
        ];
        for (name, answer) in answers {
            let service = Service::parse(name).expect("it exists");
            let outcome = RequestOutcome::Stored(answer);
            let event =
                Event::Answered(Answered { request: "r1".into(), service, seen: 0, index: 7, outcome });
            let text = long_list(&event).expect("it is a long list");
            assert_eq!(serde_json::from_str::<Value>(&text).expect("it is JSON"), json::event(&event));
        }
    }

    #[test]
    fn pages_share_the_encoding_of_all_messages_on_their_way() {
        let (rendering, queue) = (Rendering::default(), [message(1, "um"), message(2, "dois")]);
        let page = |style| queue.each_ref().map(|event| rendering.text(event, &Found::default(), style));
        let [first, old, second] = [TREES, Style::default(), TREES].map(page);
        assert_eq!(first.each_ref().map(|text| text.as_ptr()), second.each_ref().map(|text| text.as_ptr()));
        assert!(first[0].contains("tree") && !old[0].contains("tree"));

        assert!(rendering.text(&message(2, "restaurada"), &Found::default(), TREES).contains("restaurada"));
        drop(queue);
        rendering.text(&message(3, "três"), &Found::default(), TREES);
        assert_eq!(rendering.cache.lock().expect("nobody panicked").len(), 1);
    }
}
