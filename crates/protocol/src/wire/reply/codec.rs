use std::time::Duration;

use serde::{Deserialize, Serialize};
use thiserror::Error;

use super::{
    Answer, ExportPage, Failure, Features, HistoryPage, Message, NameHolder, Reason, Reply, Status, SyncPage,
};
use crate::codec::{FieldError, Value};
use crate::log::Index;
use crate::operation::OperationReply;
use crate::query::QueryReply;
use crate::wire::limits::Limits;
use crate::wire::message::{self, BadMessage, Opened};
use crate::wire::record::{self, Flat};
use crate::wire::{Secret, Service};
use crate::{ChannelInfo, ConversationName, ConversationTopic, Provenance};

/// The service that a reply names if it cannot name the one of the request. Also the status of every failure.
const ERRO: &str = "erro";
const OK: &str = "OK";

/// The payload is not a reply. The sender speaks another protocol, or the payload was cut short.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error(transparent)]
pub struct BadReply(#[from] BadMessage);

impl From<FieldError> for BadReply {
    fn from(error: FieldError) -> Self {
        Self(error.into())
    }
}

/// The fields of `data`, for each kind of answer.
#[derive(Serialize)]
#[serde(untagged)]
enum Body<'a> {
    Done(&'a OperationReply),
    Users {
        users: &'a [String],
    },
    Channels {
        channels: &'a [String],
    },
    About {
        status: &'a str,
        #[serde(flatten)]
        fields: &'a ChannelInfo,
    },
    History {
        status: &'a str,
        messages: Vec<Flat<'a>>,
        more: bool,
    },
    Sync {
        status: &'a str,
        messages: Vec<Flat<'a>>,
        more: bool,
        #[serde(skip_serializing_if = "Option::is_none")]
        restored: Option<Index>,
        upto: Index,
        channels: Vec<&'a str>,
        topics: &'a [ConversationTopic],
        #[serde(skip_serializing_if = "Option::is_none")]
        inbox: Option<&'a ConversationTopic>,
    },
    Invitation {
        status: &'a str,
        invitation: &'a Secret,
    },
    Export {
        status: &'a str,
        entries: Vec<Flat<'a>>,
        #[serde(skip_serializing_if = "<[_]>::is_empty")]
        provenance: &'a [Provenance],
        #[serde(skip_serializing_if = "Vec::is_empty")]
        remnants: Vec<Flat<'a>>,
        #[serde(skip_serializing_if = "Vec::is_empty")]
        remnant_provenance: Vec<&'a Provenance>,
        more: bool,
        upto: Index,
    },
    Status {
        status: &'a str,
        #[serde(flatten)]
        fields: &'a Status,
    },
    Features {
        status: &'a str,
        #[serde(flatten)]
        fields: &'a Features,
    },
    Read {
        status: &'a str,
        #[serde(flatten)]
        fields: &'a QueryReply,
    },
    Failure(Refused<'a>),
}

#[derive(Serialize)]
struct Refused<'a> {
    status: &'a str,
    description: &'a str,
    message: &'a str,
    reason: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    outcome: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    retry_after_ms: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    taken_by: Option<&'a str>,
    /// Whether the author lacks the permission.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    denied: bool,
}

impl Reply {
    /// Encodes the reply.
    pub fn encode(&self) -> Vec<u8> {
        self.write(self.service())
    }

    /// Encodes the reply under the name that its request had, which may be an alias.
    pub fn encode_as(&self, service: Service) -> Vec<u8> {
        self.write(Some(service))
    }

    fn write(&self, service: Option<Service>) -> Vec<u8> {
        #[derive(Serialize)]
        struct Data<'a> {
            #[serde(flatten)]
            body: Body<'a>,
            index: Index,
        }
        let body = match &self.answer {
            Ok(answer) => Body::of(answer),
            Err(failure) => Body::Failure(Refused::of(failure)),
        };
        let service = service.map_or(ERRO, Service::as_str);
        message::write(service, &Data { body, index: self.index }, self.time, self.clock)
    }

    /// Whether a servidor's reply says that it does not know the service. Replies that name a service are not decoded, so a
    /// broker can check them all.
    pub fn is_unknown_service(payload: &[u8]) -> bool {
        payload.starts_with(b"\x82\xa7service\xa4erro")
            && Self::decode(payload).is_ok_and(|reply| {
                reply.answer.is_err_and(|failure| failure.reason == Reason::UnknownService)
            })
    }

    /// Decodes a reply. Missing keys that a client can do without read as zero or empty.
    ///
    /// # Errors
    /// Returns an error if the payload is not a reply.
    pub fn decode(payload: &[u8]) -> Result<Self, BadReply> {
        let opened = Opened::open(payload, &Limits::REPLY)?;
        let frame: Frame = opened.read()?;
        let service = Service::parse(opened.service);
        let failed = match &frame.status {
            _ if opened.service == ERRO => true,
            Some(status) => status == ERRO,
            // Lists of the old system have no status.
            None => false,
        };
        let stamps = opened.stamps();
        let index = frame.index.unwrap_or_default();
        let answer = match service {
            _ if failed => Err(frame.failure(service)),
            Some(service) => Ok(answer(service, &opened)?),
            None => return Ok(opened.unknown()?),
        };
        Ok(Self { time: stamps.time(), clock: stamps.clock, index, answer })
    }
}

impl<'a> Body<'a> {
    fn of(answer: &'a Answer) -> Self {
        match answer {
            Answer::Done(_, done) => Self::Done(done),
            Answer::Users(users) => Self::Users { users },
            Answer::Channels(channels) => Self::Channels { channels },
            Answer::About(about) => Self::About { status: OK, fields: about },
            Answer::History(HistoryPage { messages, more }) => {
                Self::History { status: OK, messages: flat(messages), more: *more }
            }
            Answer::Sync(SyncPage { messages, more, restored, upto, channels: topics, inbox }) => {
                Self::Sync {
                    status: OK,
                    messages: flat(messages),
                    more: *more,
                    restored: *restored,
                    upto: *upto,
                    channels: topics.iter().map(|topic| topic.of.name()).collect(),
                    topics,
                    inbox: inbox.as_ref(),
                }
            }
            Answer::Invitation(invitation) => Self::Invitation { status: OK, invitation },
            Answer::Export(ExportPage { entries, provenance, remnants, more, upto }) => {
                let entries = entries.iter().map(|record| Flat::new(record, None)).collect();
                let (remnants, remnant_provenance) =
                    remnants.iter().map(|(record, of)| (Flat::new(record, None), of)).unzip();
                Self::Export {
                    status: OK,
                    entries,
                    provenance,
                    remnants,
                    remnant_provenance,
                    more: *more,
                    upto: *upto,
                }
            }
            Answer::Read(reply) => Self::Read { status: OK, fields: reply },
            Answer::Features(features) => Self::Features { status: OK, fields: features },
            Answer::Status(status) => Self::Status { status: OK, fields: status },
        }
    }
}

fn flat(messages: &[Message]) -> Vec<Flat<'_>> {
    messages.iter().map(|message| Flat::new(&message.record, message.previous)).collect()
}

impl<'a> Refused<'a> {
    fn of(failure: &'a Failure) -> Self {
        Self {
            status: ERRO,
            description: &failure.description,
            message: &failure.description,
            reason: failure.reason.as_str(),
            outcome: (failure.reason == Reason::Unknown).then_some("unknown"),
            // Rounded up, so that a retry is never too early.
            retry_after_ms: failure.retry_after.map(|after| after.as_millis() as u64 + 1),
            taken_by: failure.taken_by.map(NameHolder::as_str),
            denied: failure.reason.is_denial(),
        }
    }
}

/// The fields that every reply may have.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Frame {
    status: Option<String>,
    index: Option<u64>,
    outcome: Option<String>,
    reason: Option<String>,
    description: Option<String>,
    message: Option<String>,
    retry_after_ms: Option<u32>,
    taken_by: Option<String>,
}

impl Frame {
    fn failure(self, service: Option<Service>) -> Failure {
        let reason = match (self.outcome.as_deref(), self.reason) {
            (Some("unknown"), _) => Reason::Unknown,
            (_, Some(word)) => Reason::parse(&word),
            (_, None) => Reason::Other,
        };
        if let Some(holder) = self.taken_by.as_deref().and_then(NameHolder::parse) {
            return Failure::name_taken(service, reason, holder);
        }
        let failure = match self.description.or(self.message) {
            Some(text) if reason == Reason::RateLimited && text == super::failure::SLOWED_DOWN => {
                Failure::slowed_down(service)
            }
            Some(text) if reason == Reason::NotOrdered && text == Failure::READ_ONLY => {
                Failure::read_only(service)
            }
            Some(text) => Failure::explained(service, reason, text),
            None => Failure::new(service, reason),
        };
        let retry_after = self.retry_after_ms.map(|after| Duration::from_millis(after.into()));
        Failure { retry_after, ..failure }
    }
}

/// The fields of a page besides its records.
#[derive(Deserialize)]
struct PageData {
    #[serde(default)]
    more: bool,
    #[serde(default)]
    upto: Option<u64>,
    #[serde(default)]
    restored: Option<u64>,
    #[serde(default)]
    channels: Vec<String>,
    #[serde(default)]
    topics: Vec<ConversationTopic>,
    #[serde(default)]
    inbox: Option<ConversationTopic>,
    #[serde(default)]
    provenance: Vec<Provenance>,
    #[serde(default)]
    remnant_provenance: Vec<Provenance>,
}

impl PageData {
    /// Returns the topics of the channels. If the servidor does not send topics, all its channels are public.
    fn channels(&self) -> Vec<ConversationTopic> {
        let public = |channel: &String| ConversationTopic::public(ConversationName::Channel(channel.clone()));
        let public = self.channels.iter().skip(self.topics.len()).map(public);
        self.topics.iter().cloned().chain(public).collect()
    }

    fn upto(&self) -> Result<Index, FieldError> {
        self.upto.ok_or_else(|| FieldError::Missing("upto".to_owned()))
    }
}

fn answer(service: Service, opened: &Opened<'_>) -> Result<Answer, BadReply> {
    #[derive(Deserialize)]
    struct Invitation {
        invitation: Secret,
    }
    Ok(match service {
        Service::HISTORY => {
            let page: PageData = opened.read()?;
            Answer::History(HistoryPage { messages: messages(opened)?, more: page.more })
        }
        Service::SYNC => {
            let page: PageData = opened.read()?;
            let (upto, channels) = (page.upto()?, page.channels());
            let PageData { more, restored, inbox, .. } = page;
            Answer::Sync(SyncPage { messages: messages(opened)?, more, restored, upto, channels, inbox })
        }
        Service::EXPORT => {
            let page: PageData = opened.read()?;
            let entries = records(opened, "entries")?;
            // An export must be complete, so a record that this release does not know is an error.
            let entries: Option<_> = entries.into_iter().map(|entry| Some(entry?.record)).collect();
            let entries = entries.ok_or_else(|| FieldError::Range("service".to_owned()))?;
            let remnants =
                if page.remnant_provenance.is_empty() { Vec::new() } else { records(opened, "remnants")? };
            Answer::Export(ExportPage {
                entries,
                more: page.more,
                upto: page.upto()?,
                provenance: page.provenance,
                remnants: remnants
                    .into_iter()
                    .zip(page.remnant_provenance)
                    .filter_map(|(it, of)| Some((it?.record, of)))
                    .collect(),
            })
        }
        Service::INVITATION => Answer::Invitation(opened.read::<Invitation>()?.invitation),
        Service::FEATURES => Answer::Features(opened.read()?),
        Service::STATUS => Answer::Status(Box::new(opened.read()?)),
        service => match QueryReply::decode(service.as_str(), opened.data()?).map_err(FieldError::from)? {
            Some(reply) => reply.into(),
            None => Answer::Done(service, opened.read()?),
        },
    })
}

/// Reads the messages of a page, without operations of later releases.
fn messages(opened: &Opened<'_>) -> Result<Vec<Message>, FieldError> {
    Ok(records(opened, "messages")?.into_iter().flatten().collect())
}

/// Reads the records of a page, with `None` for operations of later releases.
fn records(opened: &Opened<'_>, key: &str) -> Result<Vec<Option<Message>>, FieldError> {
    let wrong = |_| FieldError::Type(key.to_owned());
    let list = opened.data()?.get(key).ok_or_else(|| FieldError::Missing(key.to_owned()))?;
    let read = |item: Result<Value<'_>, _>| {
        let read = record::read(&item.and_then(Value::map).map_err(wrong)?, "publish")?;
        Ok(read.map(|(record, previous)| Message { record, previous }))
    };
    list.items().map_err(wrong)?.map(read).collect()
}
