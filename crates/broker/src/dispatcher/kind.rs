use papo_protocol::query::ClusterHealth;
use papo_protocol::wire::Service;
use papo_protocol::wire::gateway::GatewayReport;
use papo_protocol::wire::reply::{Failure, Reason};
use papo_protocol::wire::request::{self, BadRequest};
use papo_service::Activity;

/// Reads the service of a request. Returns `None` if that panics, and leaves the answer to a servidor.
pub(super) fn service_of(payload: &[u8]) -> Option<Result<Service, BadRequest>> {
    Activity::Job("decode").contain_panic(|| request::service_of(payload))
}

pub(super) fn carries_view(payload: &[u8]) -> bool {
    matches!(service_of(payload), Some(Ok(service)) if service.carries_view())
}

fn is_report(payload: &[u8]) -> bool {
    Activity::Job("decode").contain_panic(|| GatewayReport::decode(payload)).flatten().is_some()
}

/// What a broker must know of a request to admit and place it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// It may change the log. Unknown services count as writes, since a newer servidor may know them.
    Write,
    /// A write that may be longer than others, because it carries a chunk of a file.
    Chunk,
    /// A read for the coordinator. It is about read markers or presence, or about the state of files: a browser that asks for a
    /// picture cannot say what it has seen. Nor can a hook, whose token `features` checks.
    Live,
    /// A read of the cluster's health. The coordinator knows it best, but even a servidor that cannot serve tells what it knows.
    Health,
    /// A gateway's report to the coordinator. Nobody waits for its answer.
    Report,
    /// A read whose answer carries a chunk of a file.
    Download,
    /// Any other read, or a malformed request.
    Read,
}

impl Kind {
    pub(crate) fn of(payload: &[u8]) -> Self {
        let Some(service) = service_of(payload) else { return Self::Write };
        match service {
            Ok(Service::CHUNK | Service::RESTORE) => Self::Chunk,
            Ok(Service::DOWNLOAD) => Self::Download,
            Ok(Service::FEATURES) if is_report(payload) => Self::Report,
            Ok(Service::FILE | Service::STORAGE | Service::FEATURES) => Self::Live,
            Ok(service) if service.as_str() == ClusterHealth::WIRE_NAME => Self::Health,
            Ok(service) if service.is_write() => Self::Write,
            Ok(service) if service.is_live() => Self::Live,
            Err(bad) if Failure::from(&bad).reason == Reason::UnknownService => Self::Write,
            Ok(_) | Err(_) => Self::Read,
        }
    }

    pub(crate) const fn may_write(self) -> bool {
        matches!(self, Self::Write | Self::Chunk)
    }
}
