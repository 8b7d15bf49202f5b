//! Recognises tokens in what people type and paste, so that they are neither shown, kept nor sent.

use std::borrow::Cow;
use std::fs;
use std::ops::Range;
use std::path::Path;

use papo_protocol::wire::Secret;
use papo_protocol::{HOOK_PREFIX, TOKEN_PREFIX, TokenDigest};
use papo_service::Failure;

use crate::language::Both;

/// The variable that holds a token. It has no flag, since other users of a machine can read command lines.
pub(crate) const VARIABLE: &str = "PAPO_TOKEN";

const DIGITS: usize = 40;
/// A token that was cut off while copying is still secret.
const SECRET_DIGITS: usize = DIGITS / 2;
/// A token may arrive key by key, so it is masked long before it is certain to be one.
const MASKED_DIGITS: usize = 6;

/// The digits of everything that begins like a token, and has at least `least` of them.
fn digits(text: &str, least: usize) -> impl Iterator<Item = Range<usize>> {
    text.match_indices('_').filter_map(move |(at, _)| {
        let (before, after) = text.split_at(at + 1);
        let before = before.strip_suffix(TOKEN_PREFIX).or_else(|| before.strip_suffix(HOOK_PREFIX))?;
        let count = after.bytes().take_while(u8::is_ascii_hexdigit).count();
        // `webhook_` and a hash is another program's word, unless a whole token fits into it.
        let is_word = !before.ends_with(|c: char| c.is_ascii_alphabetic()) || count >= DIGITS;
        (is_word && count >= least).then_some(at + 1..at + 1 + count)
    })
}

/// Whether the text contains the token of an account or a webhook, or much of one.
pub(crate) fn is_in(text: &str) -> bool {
    digits(text, SECRET_DIGITS).next().is_some()
}

/// Returns the token in the text, or why it cannot log in. `None` if there is nothing like a token.
pub(crate) fn find(pasted: &str) -> Option<Result<Secret, Both>> {
    let found = digits(pasted, SECRET_DIGITS).next()?;
    Some(if pasted[..found.start].ends_with(HOOK_PREFIX) {
        Err(Both(
            "Esse token é de um webhook: ele só publica, por HTTP. Para entrar, use um que comece com papo_.",
            "That is a webhook's token: it can only post, over HTTP. To log in, use one that begins with papo_.",
        ))
    } else if found.len() == DIGITS {
        Ok(format!("{TOKEN_PREFIX}{}", &pasted[found]).into())
    } else {
        Err(Both(
            "Esse token não foi copiado direito: ele tem papo_ e 40 dígitos.",
            "That token was not copied correctly: it has papo_ and 40 digits.",
        ))
    })
}

/// The id of the token in the text, which may be a webhook's.
pub(crate) fn id(pasted: &str) -> Option<u64> {
    let found = digits(pasted, DIGITS).next()?;
    let prefix = if pasted[..found.start].ends_with(HOOK_PREFIX) { HOOK_PREFIX } else { TOKEN_PREFIX };
    Some(TokenDigest::of(&format!("{prefix}{}", &pasted[found])).id())
}

/// Replaces the digits of tokens with asterisks. The width stays the same, which the line editor relies on.
pub(crate) fn masked(text: &str) -> Cow<'_, str> {
    let mut shown = Cow::Borrowed(text);
    for found in digits(text, MASKED_DIGITS) {
        shown.to_mut().replace_range(found.clone(), &"*".repeat(found.len()));
    }
    shown
}

/// Reads the token from a file, or else takes the value of [`VARIABLE`]. Errors never quote either.
pub(crate) fn given(file: Option<&Path>, variable: Option<String>) -> Result<Option<Secret>, Failure> {
    let (place, text) = match (file, variable.filter(|value| !value.is_empty())) {
        (Some(path), _) => {
            let place = masked(&path.to_string_lossy()).into_owned();
            let text = fs::read_to_string(path)
                .map_err(|error| Failure::failed(format!("cannot read the token from {place}: {error}")))?;
            (place, text)
        }
        (None, Some(value)) => (VARIABLE.to_owned(), value),
        (None, None) => return Ok(None),
    };
    match find(&text) {
        Some(Ok(token)) => Ok(Some(token)),
        Some(Err(why)) => Err(Failure::failed(format!("{place}: {}", why.said()))),
        None => Err(Failure::failed(format!("no token in {place}: a token is papo_ and 40 digits"))),
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const TOKEN: &str = "papo_0123456789abcdef0123456789abcdef01234567";

    #[test]
    fn a_token_is_found_in_whatever_was_copied_with_it() {
        for form in [
            "X",
            " X\r\n",
            "\u{feff}\"X\"",
            "Authorization: Bearer X",
            "PAPO_TOKEN=X",
            "loginX.",
            "xoxb-X",
            "xapp-X",
        ] {
            assert_eq!(find(&form.replace('X', TOKEN)), Some(Ok(TOKEN.to_owned().into())), "{form}");
        }
    }

    #[test]
    fn damaged_tokens_and_those_of_webhooks_are_secret_but_do_not_log_in() {
        let hook = format!("https://papo.example/hooks/{}", TOKEN.replace("papo", "hook"));
        for text in [&TOKEN[..40], &format!("{TOKEN}0"), &hook] {
            assert!(is_in(text) && matches!(find(text), Some(Err(_))), "{text}");
        }
    }

    #[test]
    fn names_and_other_hashes_are_no_tokens() {
        for text in ["papo_", "papo_20250101", "hook_deploy", "webhook_0123456789abcdef0123456789abcdef"] {
            assert!(!is_in(text), "{text}");
        }
    }

    #[test]
    fn a_file_comes_before_the_variable_and_errors_quote_no_secret() {
        let folder = tempfile::tempdir().expect("a directory");
        let file = folder.path().join("token");
        fs::write(&file, format!("{TOKEN}\n")).expect("it is written");
        let read = given(Some(&file), Some("other".to_owned())).expect("it is read");
        assert_eq!(read, Some(TOKEN.to_owned().into()));
        assert_eq!(given(None, Some(String::new())).expect("it counts as absent"), None);
        for wrong in [given(Some(Path::new(TOKEN)), None), given(None, Some(TOKEN[5..].to_owned()))] {
            let error = wrong.expect_err("there is no token").to_string();
            assert!(error.contains("token") && !error.contains("0123456789"), "{error}");
        }
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(256))]

        #[test]
        fn masking_hides_every_token_and_keeps_the_width(text in "(papo_|hook_|[0-9a-f]{20}|[0-9a-f]{40}|_|é|.){0,8}") {
            let shown = masked(&text);
            prop_assert!(id(&shown).is_none() && shown.len() == text.len());
            if let Some(Ok(token)) = find(&text) {
                prop_assert!(text.contains(token.reveal()));
            }
        }
    }
}
