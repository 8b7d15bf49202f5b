use std::fmt;

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::wire::Service;
use papo_protocol::wire::reply::{Failure, Reason, Reply};
use papo_service::RateLimit;
use strum::{IntoStaticStr, VariantArray};

use super::kind::service_of;

/// Why the broker itself answers a request. [`fmt::Display`] is the sentence for the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "snake_case")]
pub enum Refusal {
    /// The frames are not those of a request.
    Malformed,
    /// The request is too long.
    TooLarge,
    /// The connection sends requests too fast.
    TooFast,
    /// Every queue is full.
    Overloaded,
    /// The broker is stopping.
    Stopping,
    /// No servidor answered within the deadline. The request certainly has no effect.
    Unavailable,
    /// The servidores answer reads only. The request certainly has no effect.
    ReadOnly,
    /// No servidor answered within the deadline. The request may have taken effect, or may still do so; a retry with the same
    /// id shows which.
    Unknown,
}

impl Refusal {
    /// Encodes the reply to a request with that payload.
    pub(crate) fn reply(self, payload: &[u8], time: WallTime, rate: Option<RateLimit>) -> Vec<u8> {
        let service = service_of(payload).and_then(|read| read.map_or_else(|bad| bad.service, Some));
        let failure = Failure::explained(service, self.reason(service), self.to_string());
        let pause = rate.map(RateLimit::pause).filter(|_| self == Self::TooFast);
        let failure = Failure { retry_after: pause, ..failure };
        // A broker has no Lamport clock: its replies are not ordered after anything.
        Reply { time, clock: Lamport::default(), index: 0, answer: Err(failure) }.encode()
    }

    fn reason(self, service: Option<Service>) -> Reason {
        match self {
            Self::Malformed | Self::TooLarge => Reason::BadRequest,
            Self::TooFast => Reason::RateLimited,
            Self::Unknown => Reason::Unknown,
            Self::Overloaded | Self::Stopping | Self::Unavailable | Self::ReadOnly => {
                if service.is_some_and(Service::is_write) { Reason::NotOrdered } else { Reason::Unavailable }
            }
        }
    }
}

/// Returns whether the answer may take long because of a password.
pub(crate) fn may_hash(payload: &[u8]) -> bool {
    service_of(payload).and_then(Result::ok).is_some_and(Service::may_hash)
}

/// Returns whether this answer means that *this* servidor did not record the request, and that another try may succeed.
pub(crate) fn turns_away(answer: &[u8]) -> bool {
    matches!(
        reason_of(answer),
        Some(Reason::RateLimited | Reason::NotOrdered | Reason::Ahead | Reason::UpgradeUnfinished)
    )
}

/// Returns whether this answer means that a majority has less than the client has seen.
pub(crate) fn is_ahead(answer: &[u8]) -> bool {
    reason_of(answer) == Some(Reason::Ahead)
}

fn reason_of(answer: &[u8]) -> Option<Reason> {
    Some(Reply::decode(answer).ok()?.answer.err()?.reason)
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Malformed => "Pedido malformado: deve ter exatamente um quadro.",
            Self::TooLarge => "Mensagem grande demais.",
            Self::TooFast => "Pedidos demais em pouco tempo, espere um momento.",
            Self::Overloaded => "Servidor sobrecarregado, tente de novo.",
            Self::ReadOnly => Failure::READ_ONLY,
            Self::Stopping | Self::Unavailable | Self::Unknown => "Serviço indisponível, tente de novo.",
        })
    }
}
