//! Which requests need a key.

use papo_protocol::operation::Requester;
use papo_protocol::wire::request::{Body, Sender};

use crate::Received;

impl Received {
    /// Whether this needs a key that the sender lacks: an operator's for an export or import, a gateway's for single sign-on.
    pub fn lacks_key(&self) -> bool {
        let is_for_gateways =
            matches!(&self.body, Body::Write(operation) if operation.facts().requester == Requester::Gateway);
        let needs_key = if is_for_gateways { !self.access.is_gateway } else { self.body.needs_trust() };
        needs_key && self.access.sender < Sender::Trusted
    }
}
