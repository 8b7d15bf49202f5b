//! Why a delivery is refused.

use serde::de::DeserializeOwned;
use thiserror::Error;

/// Why a delivery in a known format gives no notice. It never quotes the body.
#[derive(Debug, Error, PartialEq, Eq)]
#[expect(missing_docs, reason = "the variants describe their fields")]
pub enum FormatError {
    /// The request has GitHub's header, but not its body.
    #[error(
        "The request has the header X-GitHub-Event, but its body is neither a JSON object nor a form with one in its field `payload`."
    )]
    NoObject,
    /// The JSON has a syntax error at this position.
    #[error("The payload is not valid JSON: see line {line}, column {column}.")]
    Json { line: usize, column: usize },
    /// A field that the sender always writes is missing.
    #[error("The payload lacks the field `{field}` of {sender}'s format.")]
    MissingField { sender: &'static str, field: String },
    /// The value that ends at this position has the wrong type or form.
    #[error("The payload has a value that does not fit {sender}'s format: see line {line}, column {column}.")]
    InvalidValue { sender: &'static str, line: usize, column: usize },
    /// A group has no alerts.
    #[error("The list `alerts` is empty.")]
    NoAlerts,
    /// A message with a key has an unknown state.
    #[error("`state` must be `firing`, `warning`, `info` or `resolved`.")]
    State,
    /// A message with a key has a time that cannot be read.
    #[error("`time` must be a time such as 2027-01-04T09:00:00Z, or seconds since 1970.")]
    Time,
}

impl FormatError {
    /// The error message in Portuguese.
    pub fn description(&self) -> String {
        match self {
            Self::NoObject => "O pedido tem o cabeçalho X-GitHub-Event, mas o corpo não é um objeto JSON \
                               nem um formulário com um objeto no campo `payload`."
                .to_owned(),
            Self::Json { line, column } => {
                format!("O corpo não é JSON válido: erro na linha {line}, coluna {column}.")
            }
            Self::MissingField { sender, field } => {
                format!("Falta o campo `{field}` do formato do {sender}.")
            }
            Self::InvalidValue { sender, line, column } => {
                format!("Um valor não segue o formato do {sender}: erro na linha {line}, coluna {column}.")
            }
            Self::NoAlerts => "A lista `alerts` está vazia.".to_owned(),
            Self::State => "`state` deve ser `firing`, `warning`, `info` ou `resolved`.".to_owned(),
            Self::Time => {
                "`time` deve ser um horário como 2027-01-04T09:00:00Z, ou segundos desde 1970.".to_owned()
            }
        }
    }
}

/// Parses a payload of `sender`.
pub(crate) fn parse<T: DeserializeOwned>(sender: &'static str, json: &[u8]) -> Result<T, FormatError> {
    serde_json::from_slice(json).map_err(|error| {
        let (line, column) = (error.line(), error.column());
        if !error.is_data() {
            return FormatError::Json { line, column };
        }
        // serde names a missing field only in its message. Its other messages quote the body.
        match error.to_string().strip_prefix("missing field `").and_then(|rest| rest.split_once('`')) {
            Some((field, _)) => FormatError::MissingField { sender, field: field.to_owned() },
            None => FormatError::InvalidValue { sender, line, column },
        }
    })
}
