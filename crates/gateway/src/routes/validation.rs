//! Checks the requests that the gateway builds itself, as a servidor would on arrival.

use papo_protocol::wire::request::{BadRequest, Flaw, Request};

use super::refused::Refused;
use crate::admission::body::decoding;

/// Returns the request with its names and texts normalised. Decoding it is the one way to get all limits and checks of the wire, and a
/// refusal from here has an English sentence, unlike a servidor's.
pub(super) fn validate(request: &Request) -> Result<Request, Refused> {
    Ok(decoding(|| Request::decode(&request.encode()))??)
}

/// Refuses a value from which no request can be built.
pub(super) fn invalid(flaw: impl Into<Flaw>) -> Refused {
    BadRequest { service: None, flaw: flaw.into() }.into()
}
