//! Audit events: logins with a password, and decisions about people. They are logged under the target `audit`, without any text
//! that people wrote.
//!
//! Requests without a valid session and rate-limited ones are left out: they cost their sender nothing, and could flood the log.

use papo_core::chat::Operation;
use papo_wire::reply::{Answer, Failure, Reason};
use papo_wire::request::{Body, Request};

/// Logs a request if it is an audit event.
pub(super) fn tell(request: &Request, answer: &Result<Answer, Failure>) {
    let is_told = match &request.body {
        Body::Write(Operation::Login(_)) => request.password.is_some(),
        Body::Write(
            Operation::SetPassword(_)
            | Operation::Logout(_)
            | Operation::InviteToChannel(_)
            | Operation::Ban(_)
            | Operation::TransferChannel(_)
            | Operation::DeleteChannel(_)
            | Operation::SetRole(_)
            | Operation::SetRetention(_)
            | Operation::SingleSignOn(_)
            | Operation::CreateBot(_)
            | Operation::CreateToken(_)
            | Operation::CreateHook(_)
            | Operation::RevokeToken(_)
            | Operation::CreateInvitationLink(_)
            | Operation::RevokeInvitation(_)
            | Operation::DeleteAccount(_),
        )
        | Body::Invitation { .. } => true,
        // Pages after the first belong to the same export.
        Body::Export { after, .. } => *after == 0,
        _ => false,
    };
    if !is_told {
        return;
    }
    let (service, sender) = (request.service().as_str(), request.access.sender);
    let user = request.author.as_ref().map_or("", |author| &author.display);
    match answer {
        Ok(_) => tracing::info!(target: "audit", service, user, ?sender, "done"),
        Err(Failure { reason: reason @ (Reason::WrongPassword | Reason::Refused(_)), .. }) => {
            tracing::info!(target: "audit", service, user, ?sender, reason = reason.as_str(), "refused");
        }
        Err(_) => {}
    }
}
