//! Stands in for what servidores lack in cluster version 1, so that the page has one path during an upgrade.
//!
//! Release 2ec15c8 knows neither `messages` nor `directory`. Each such request is sent as it is, and only after its refusal is it
//! answered from older reads. So the gateway need not notice when servidores are upgraded.

mod messages;
#[cfg(test)]
mod tests;

use std::collections::{BTreeSet, HashMap};
use std::ops::ControlFlow;

use papo_client::query::{ChannelDirectory, ChannelEntry, Channels, Query, QueryReply};
use papo_client::{Answer, Answered, Ask, Event, Reason, RequestId, RequestOutcome, Service};

use self::messages::PageBuilder;

/// The fallback of one page.
#[derive(Default)]
pub(super) struct Fallback {
    reader: Reader,
    joined: BTreeSet<String>,
    /// Whether the page has learnt that the upgrade is finished.
    is_upgraded: bool,
    open: HashMap<RequestId, (Service, Stage)>,
}

/// The page's user.
#[derive(Default)]
struct Reader {
    name: String,
    is_admin: bool,
}

/// How far a request is.
enum Stage {
    /// It was sent as it is. This follows if the servidor does not know it.
    Sent(Box<Self>),
    Directory,
    Messages(Box<PageBuilder>),
}

impl Fallback {
    pub(super) const fn set_admin(&mut self, is_admin: bool) {
        self.reader.is_admin = is_admin;
    }

    /// The page's user, as long as records may lack their mentions.
    pub(super) fn reader_without_mentions(&self) -> Option<&str> {
        (!self.is_upgraded).then_some(&self.reader.name)
    }

    /// Notes a request of the page.
    pub(super) fn asked(&mut self, id: &RequestId, ask: &Ask) {
        let stage = match ask {
            Ask::Read(Query::Directory(_)) => Some(Stage::Directory),
            Ask::Read(Query::Messages(query)) => {
                PageBuilder::new(query).map(|it| Stage::Messages(Box::new(it)))
            }
            _ => None,
        };
        if let Some(stage) = stage {
            self.open.insert(id.clone(), (ask.service(), Stage::Sent(Box::new(stage))));
        }
    }

    /// Returns the event for the page, or the next request to make in its place.
    pub(super) fn filter(&mut self, event: Event) -> ControlFlow<(RequestId, Ask), Event> {
        match event {
            Event::LoggedIn { ref user } => self.reader.name.clone_from(user),
            Event::Following { ref channel, .. } => drop(self.joined.insert(channel.clone())),
            Event::Unfollowed { ref channel, .. } => drop(self.joined.remove(channel)),
            Event::Answered(answered) => return self.answer(answered).map_continue(Event::Answered),
            _ => {}
        }
        ControlFlow::Continue(event)
    }

    fn answer(&mut self, mut answered: Answered) -> ControlFlow<(RequestId, Ask), Answered> {
        if let RequestOutcome::Stored(Answer::Features(features)) = &answered.outcome {
            self.is_upgraded = features.cluster_version > 1;
        }
        let Some((service, stage)) = self.open.remove(&answered.request) else {
            return ControlFlow::Continue(answered);
        };
        answered.service = service;
        let mut stage = match (stage, &answered.outcome) {
            (Stage::Sent(next), RequestOutcome::Refused(why)) if why.reason == Reason::UnknownService => {
                *next
            }
            (Stage::Messages(mut page), RequestOutcome::Stored(answer)) => {
                page.add(answered.index, answer);
                Stage::Messages(page)
            }
            (Stage::Directory, RequestOutcome::Stored(Answer::Channels(names))) => {
                answered.outcome = RequestOutcome::Stored(Answer::Read(self.directory(names)));
                return ControlFlow::Continue(answered);
            }
            _ => return ControlFlow::Continue(answered),
        };
        let query = match &mut stage {
            Stage::Messages(page) => match page.next_query() {
                Some(query) => query,
                None => {
                    let (index, page) = page.finish(&self.reader);
                    let outcome = RequestOutcome::Stored(Answer::Read(QueryReply::Messages(Box::new(page))));
                    return ControlFlow::Continue(Answered { index, outcome, ..answered });
                }
            },
            _ => Channels {}.into(),
        };
        self.open.insert(answered.request.clone(), (service, stage));
        ControlFlow::Break((answered.request, Ask::Read(query)))
    }

    /// `channels` has only names, so no channel has a subject here, and none is private.
    fn directory(&self, names: &[String]) -> QueryReply {
        let entry = |name: &String| ChannelEntry {
            channel: name.clone(),
            joined: self.joined.contains(name),
            ..ChannelEntry::default()
        };
        QueryReply::Directory(Box::new(ChannelDirectory { channels: names.iter().map(entry).collect() }))
    }
}
