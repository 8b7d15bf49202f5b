//! `--post`: sends all of standard input as one message.

use std::io::{BufRead, IsTerminal, stdin};

use papo_client::ConversationName;
use papo_protocol::wire::Secret;
use papo_protocol::wire::limits::MESSAGE_BYTES;
use papo_protocol::wire::text::{TextError, check_message};
use papo_service::Failure;

use super::{FOR_EVER, Shared};
use crate::command::{is_blank, without_colours};
use crate::controller::Controller;
use crate::language::say;
use crate::settings::ClienteSettings;
use crate::token;

/// The most input that is read, in bytes. Colour codes and line ends make it longer than its message.
const MOST_INPUT: usize = 8 * MESSAGE_BYTES;

/// The message to post.
pub(super) struct Message {
    to: ConversationName,
    text: String,
}

impl Message {
    /// Reads it before anything is sent, so that bad input registers no name.
    pub(super) fn read(settings: &ClienteSettings, has_token: bool) -> Result<Self, Failure> {
        let channel = settings.channel.clone().map(ConversationName::Channel);
        let to =
            channel.or(settings.to.clone().map(ConversationName::User)).expect("the settings are checked");
        if settings.user.is_none() && !has_token {
            return Err(Failure::usage("--post: needs --user, --token-file or PAPO_TOKEN"));
        }
        if stdin().is_terminal() {
            eprintln!(
                "{}",
                say!("Escreva a mensagem; Ctrl-D a envia.", "Type the message; Ctrl-D sends it.")
            );
        }
        let text = read_text(stdin().lock())
            .map_err(|why| Failure::failed(say!("nada foi enviado: {why}", "nothing was sent: {why}")))?;
        Ok(Self { to, text })
    }

    /// Logs in and sends it. Succeeds only if it is confirmed.
    pub(super) fn post(
        self,
        shared: &Shared,
        token: Option<Secret>,
        user: Option<String>,
    ) -> Result<(), Failure> {
        shared.with(Controller::only_post);
        shared.log_in(token, user);
        // Every request has its own time limit.
        shared.wait_for_answers(FOR_EVER);
        shared.with(|controller| controller.post(&self.to, &self.text));
        shared.wait_for_answers(FOR_EVER);
        shared.with(Controller::log_out);
        if shared.with(|controller| controller.has_posted()) {
            Ok(())
        } else {
            Err(Failure::failed(say!("a mensagem não foi confirmada", "the message was not confirmed")))
        }
    }
}

/// Reads the text of a message, or says why the input is none. It stops as soon as the input is too long, which may never end.
fn read_text(mut input: impl BufRead) -> Result<String, String> {
    let mut bytes = Vec::new();
    loop {
        let more = input.fill_buf().map_err(|error| {
            say!("não deu para ler a entrada ({error})", "the input cannot be read ({error})")
        })?;
        if more.is_empty() {
            break;
        }
        bytes.extend_from_slice(more);
        let used = more.len();
        input.consume(used);
        if is_too_long(&bytes) {
            return Err(explain(TextError::TooLong));
        }
    }
    let text = str::from_utf8(&bytes).map_err(|_| say!("a entrada não é UTF-8", "the input is not UTF-8"))?;
    let text = tidy(text).map_err(explain)?;
    if token::is_in(&text) {
        return Err(say!(
            "a entrada contém um token, que é secreto",
            "the input contains a token, which is secret"
        ));
    }
    Ok(text)
}

/// Whether input that begins like this is too long. It may end in the middle of a character.
fn is_too_long(bytes: &[u8]) -> bool {
    let text = || bytes.utf8_chunks().next().map_or("", |chunk| chunk.valid());
    bytes.len() > MOST_INPUT || bytes.len() > MESSAGE_BYTES && tidy(text()) == Err(TextError::TooLong)
}

/// Drops what programs put around a text. The first line keeps its indentation, which may align a table.
fn tidy(input: &str) -> Result<String, TextError> {
    let text = without_colours(input.trim_start_matches('\u{feff}').to_owned());
    let text = text.trim_end_matches(is_blank);
    let blanks = &text[..text.len() - text.trim_start_matches(is_blank).len()];
    check_message(&text[blanks.rfind(['\n', '\r']).map_or(0, |end| end + 1)..])
}

fn explain(error: TextError) -> String {
    match error {
        TextError::Empty => say!("a entrada está vazia", "the input is empty"),
        TextError::TooLong => say!(
            "a entrada passa de {MESSAGE_BYTES} bytes, o máximo de uma mensagem; mande-a como arquivo, com /upload",
            "the input is longer than {MESSAGE_BYTES} bytes, the limit of a message; send it as a file, with /upload"
        ),
        TextError::Control => {
            say!("a entrada contém um caractere de controle", "the input contains a control character")
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::{BufReader, repeat};

    use proptest::prelude::*;

    use super::*;

    #[test]
    fn what_programs_put_around_a_text_is_dropped() {
        for (input, text) in [
            ("\u{feff}um\r\n\r\n/dois\r\n", "um\n\n/dois"),
            (" \n\n  PID\tCMD\n    1\tinit \n\n", "  PID\tCMD\n    1\tinit"),
            ("\x1b[31merro\x1b[0m\n\x1b[0m", "erro"),
        ] {
            assert_eq!(read_text(input.as_bytes()).as_deref(), Ok(text));
        }
    }

    #[test]
    fn input_that_is_no_message_is_refused_with_the_cause() {
        for (input, cause) in [
            (&b""[..], "vazia"),
            (b"\xef\xbb\xbf \r\n", "vazia"),
            (b"caf\xe9", "UTF-8"),
            (b"\xff\xfeo\0i\0", "UTF-8"),
            (b"o\0i", "controle"),
            (b"TOKEN=papo_0123456789abcdef0123456789abcdef01234567", "token"),
        ] {
            let why = read_text(input).expect_err("it is no message");
            assert!(why.contains(cause), "{why}");
        }
    }

    #[test]
    fn the_limit_is_that_of_the_message_and_endless_input_is_refused() {
        let longest = "ã\r\n".repeat(MESSAGE_BYTES / 3) + "ã\r\n";
        let read = read_text(BufReader::with_capacity(1001, longest.as_bytes()));
        assert_eq!(read.map(|text| text.len()), Ok(MESSAGE_BYTES));
        let too_long = Err(explain(TextError::TooLong));
        assert_eq!(read_text(format!("a{longest}").as_bytes()), too_long);
        for byte in [b'a', b'\n', 0, 0xff] {
            assert_eq!(read_text(BufReader::new(repeat(byte))), too_long);
        }
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(256))]

        #[test]
        fn whatever_is_read_is_a_valid_message(bytes: Vec<u8>, text in "(\u{feff}|\r|\n|\t| |\x1b\\[|m|/|.){0,24}") {
            for read in [read_text(&bytes[..]), read_text(text.as_bytes())].into_iter().flatten() {
                prop_assert!(!read.ends_with(is_blank));
                prop_assert_eq!(check_message(&read), Ok(read));
            }
        }
    }
}
