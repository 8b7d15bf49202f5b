use thiserror::Error;

use crate::codec::FieldError;
use crate::wire::Service;
use crate::wire::check::BadPart;
use crate::wire::limits::{PASSWORD_BYTES, REQUEST_ID_BYTES, SESSION_BYTES};
use crate::wire::message::BadMessage;

/// An invalid request. It had no effect, and a retry would fail in the same way.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{flaw}")]
pub struct BadRequest {
    /// The requested service, which the reply names. `None` if it cannot be read, or does not exist.
    pub service: Option<Service>,
    /// What is wrong.
    pub flaw: Flaw,
}

/// What is wrong with a request.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum Flaw {
    /// The request does not have exactly one frame.
    #[error("expected exactly one frame")]
    Frames,
    /// The message cannot be read.
    #[error(transparent)]
    Message(#[from] BadMessage),
    /// A name or text is not valid.
    #[error(transparent)]
    Part(#[from] BadPart),
    /// A request id that is empty, too long, or not printable.
    #[error("the request id is not 1 to {REQUEST_ID_BYTES} printable bytes")]
    RequestId,
    /// A session token that is too long.
    #[error("the session is longer than {SESSION_BYTES} bytes")]
    Session,
    /// A password that is empty, or too long.
    #[error("the password does not have 1 to {PASSWORD_BYTES} bytes")]
    Password,
}

impl From<FieldError> for Flaw {
    fn from(error: FieldError) -> Self {
        Self::Message(error.into())
    }
}

impl BadRequest {
    /// Returns the error for a request with the wrong number of frames.
    pub const fn frames() -> Self {
        Self { service: None, flaw: Flaw::Frames }
    }

    /// A label for metrics, out of a small fixed set.
    pub const fn reason(&self) -> &'static str {
        match &self.flaw {
            Flaw::Frames => "frames",
            Flaw::Message(error) => error.reason(),
            Flaw::Part(error) => error.reason(),
            Flaw::RequestId => "request_id",
            Flaw::Session => "session",
            Flaw::Password => "password",
        }
    }

    /// The error message for users, in Portuguese.
    pub fn description(&self) -> String {
        match &self.flaw {
            Flaw::Frames => "O pedido deve ter exatamente um quadro.".to_owned(),
            Flaw::Message(error) => error.description(),
            Flaw::Part(error) => error.description(),
            Flaw::RequestId => {
                format!(
                    "O `request_id` deve ter de 1 a {REQUEST_ID_BYTES} bytes, sem caracteres de controle."
                )
            }
            Flaw::Session => "A sessão é longa demais.".to_owned(),
            Flaw::Password => format!("A senha deve ter de 1 a {PASSWORD_BYTES} bytes."),
        }
    }
}
