//! The texts of messages, and request ids.

use thiserror::Error;

use crate::wire::limits::{MESSAGE_BYTES, REQUEST_ID_BYTES};

/// Why the text of a message is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Error)]
pub enum TextError {
    /// The text is empty.
    #[error("the message is empty")]
    Empty,
    /// More than [`MESSAGE_BYTES`] bytes.
    #[error("the message is longer than {MESSAGE_BYTES} bytes")]
    TooLong,
    /// A control character other than a newline or a tab.
    #[error("the message contains a control character")]
    Control,
}

impl TextError {
    /// A label for metrics.
    pub const fn reason(self) -> &'static str {
        match self {
            Self::Empty => "message_empty",
            Self::TooLong => "message_too_long",
            Self::Control => "message_control",
        }
    }

    /// The error message for users, in Portuguese.
    pub fn description(self) -> String {
        match self {
            Self::Empty => "A mensagem está vazia.".to_owned(),
            Self::TooLong => format!("A mensagem é longa demais: o máximo é {MESSAGE_BYTES} bytes."),
            Self::Control => "A mensagem não pode ter caracteres de controle.".to_owned(),
        }
    }
}

/// Checks the text of a message, which must have 1 to [`MESSAGE_BYTES`] bytes. Returns it with `\n` at the end of each
/// line, whatever line ends were pasted. Tabs are allowed, other control characters are not.
///
/// # Errors
/// Returns why the text is not valid.
pub fn check_message(text: &str) -> Result<String, TextError> {
    let text = check_imported(text)?;
    if text.is_empty() {
        Err(TextError::Empty)
    } else if text.chars().any(|c| c.is_control() && !matches!(c, '\n' | '\t')) {
        Err(TextError::Control)
    } else {
        Ok(text)
    }
}

/// The other line ends of Unicode. Text copied from a manual page has form feeds, and text from a PDF has separators of
/// lines and paragraphs.
const LINE_ENDS: [char; 6] = ['\r', '\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}'];

/// Checks the text of an imported message. Another system accepted it long ago, so only its length is limited. Line ends become `\n`.
///
/// # Errors
/// Returns an error if the text is too long.
pub fn check_imported(text: &str) -> Result<String, TextError> {
    let lines = text.replace("\r\n", "\n").replace(LINE_ENDS, "\n");
    if lines.len() > MESSAGE_BYTES { Err(TextError::TooLong) } else { Ok(lines) }
}

/// Whether `id` is a valid request id: 1 to [`REQUEST_ID_BYTES`] bytes without control characters.
pub fn is_request_id(id: &str) -> bool {
    (1..=REQUEST_ID_BYTES).contains(&id.len()) && !id.chars().any(char::is_control)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pasted_text_is_accepted() {
        assert_eq!(check_message("olá\r\n\tmundo\rfim").as_deref(), Ok("olá\n\tmundo\nfim"));
        assert_eq!(
            check_message("a\u{c}b\u{b}c\u{85}d\u{2028}e\u{2029}f").as_deref(),
            Ok("a\nb\nc\nd\ne\nf")
        );
        assert_eq!(check_message(" ").as_deref(), Ok(" "));
        for text in ["a\0", "a\u{7}b", "\u{1b}[2J", "a\u{9b}b"] {
            assert_eq!(check_message(text), Err(TextError::Control), "{text:?}");
        }
    }

    #[test]
    fn a_message_has_1_to_8192_bytes() {
        assert_eq!(check_message(""), Err(TextError::Empty));
        assert!(check_message(&"a".repeat(MESSAGE_BYTES)).is_ok());
        assert_eq!(check_message(&"a".repeat(MESSAGE_BYTES + 1)), Err(TextError::TooLong));
        assert!(check_message(&"ã".repeat(MESSAGE_BYTES / 2)).is_ok());
        assert_eq!(check_message(&"ã".repeat(MESSAGE_BYTES / 2 + 1)), Err(TextError::TooLong));
    }

    #[test]
    fn imported_texts_can_be_empty_or_contain_any_character() {
        assert_eq!(check_imported("").as_deref(), Ok(""));
        assert_eq!(check_imported("a\0").as_deref(), Ok("a\0"));
        assert_eq!(check_imported(&"a".repeat(MESSAGE_BYTES + 1)), Err(TextError::TooLong));
    }

    #[test]
    fn a_request_id_has_1_to_64_printable_bytes() {
        for id in ["1", "0b6f6d3e-5f3a-4c1c-9d7e-1f1e2d3c4b5a", "olá", &"x".repeat(64)] {
            assert!(is_request_id(id), "{id:?}");
        }
        for id in ["", "a\nb", "\0", &"x".repeat(65)] {
            assert!(!is_request_id(id), "{id:?}");
        }
    }
}
