//! E-mail addresses. **Only this module decides** what a valid address is, and what is removed from a typed or pasted one.
//!
//! The web app repeats the removing, to split a pasted list. Both are tested against `tests/examples/addresses.json`.
//!
//! Letters are neither normalized nor folded, because that could turn one mailbox into another.

use unicode_properties::{GeneralCategory, GeneralCategoryGroup, UnicodeGeneralCategory};

use crate::log::Text;
use crate::operation::InvalidKey;
use crate::wire::names::is_ignorable;

/// The longest address, and the longest part before its `@` (RFC 5321, section 4.5.3.1).
const ADDRESS_BYTES: usize = 254;
const MAILBOX_BYTES: usize = 64;
/// The longest part of a domain (RFC 1035, section 2.3.4).
const LABEL_CHARS: usize = 63;

/// The longest text that is searched for an address.
const PASTED_BYTES: usize = 1024;

/// The signs that may stand before the `@` without quotation marks (RFC 5322, section 3.2.3).
const MAILBOX_SIGNS: &str = "!#$%&'*+-/=?^_`{|}~";

/// Why an address is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum AddressError {
    /// The `@` is missing, or what belongs before or after it.
    Incomplete,
    /// There is more than one `@`.
    Several,
    /// There is whitespace inside.
    Whitespace,
    /// The address or its part before the `@` is longer than mail servers accept.
    TooLong,
    /// The part before the `@` is not valid.
    Mailbox,
    /// The part after the `@` is not valid.
    Domain,
}

impl From<AddressError> for InvalidKey {
    fn from(error: AddressError) -> Self {
        let (portuguese, english) = match error {
            AddressError::Incomplete => {
                ("um endereço como nome@example.org", "an address such as name@example.org")
            }
            AddressError::Several => ("um só endereço, com um só @", "one address, with one @"),
            AddressError::Whitespace => ("um endereço sem espaços", "an address without spaces"),
            AddressError::TooLong => (
                "um endereço de até 254 bytes, com até 64 antes do @",
                "an address of at most 254 bytes, with at most 64 before the @",
            ),
            AddressError::Mailbox => (
                "um endereço sem vírgulas, aspas, parênteses, outros símbolos ou pontos soltos antes do @",
                "an address without commas, quotation marks, brackets, other symbols or stray dots before the @",
            ),
            AddressError::Domain => (
                "um endereço com um domínio como example.org depois do @, só de letras, dígitos, hífens e pontos entre eles",
                "an address with a domain such as example.org after the @, of letters and digits with hyphens and dots between them",
            ),
        };
        Self { key: "email", portuguese, english }
    }
}

/// Reads one address, without invisible characters and what was copied around it: punctuation, `mailto:` and a name.
///
/// # Errors
/// Returns why no mail could reach what is left.
pub fn parse(text: &str) -> Result<String, AddressError> {
    if text.len() > PASTED_BYTES {
        return Err(AddressError::TooLong);
    }
    let visible = text.replace(is_invisible, "");
    let address = without_surroundings(without_name(&visible));
    check(address).map(|()| address.to_owned())
}

/// Like [`parse`], but keeps a text that is not valid. It is for lookups, and for addresses that earlier releases have stored.
pub fn repair(text: &str) -> String {
    parse(text).unwrap_or_else(|_| text.trim().to_owned())
}

/// Checks the key `email` of an operation. A blank one counts as absent.
pub(crate) fn check_key(email: &mut Option<Text>, is_restored: bool) -> Result<(), InvalidKey> {
    email.take_if(|email| email.as_str().is_some_and(|text| text.trim().is_empty()));
    // A backup may have an address that an earlier release has accepted.
    if let Some(text) = email.as_ref().and_then(Text::as_str).filter(|_| !is_restored) {
        *email = Some(parse(text)?.into());
    }
    Ok(())
}

fn is_invisible(c: char) -> bool {
    !c.is_ascii() && (is_ignorable(c) || c.general_category() == GeneralCategory::Format)
}

fn is_letter_or_digit(c: char) -> bool {
    matches!(
        c.general_category_group(),
        GeneralCategoryGroup::Letter | GeneralCategoryGroup::Mark | GeneralCategoryGroup::Number
    )
}

/// Takes the address out of `Ana <ana@example.org>`. The name may repeat the address, but must not hide another one.
fn without_name(text: &str) -> &str {
    let Some((name, address)) = text.split_once('<') else { return text };
    let is_repeated = without_surroundings(name).eq_ignore_ascii_case(without_surroundings(address));
    if !name.contains('@') || is_repeated { address } else { text }
}

/// An address may begin with a sign such as `'`, so that is removed only if it also follows the address.
fn without_surroundings(text: &str) -> &str {
    let is_stray = |c: char| c != '@' && !is_letter_or_digit(c);
    let (rest, end) = text.split_at(text.trim_end_matches(is_stray).len());
    let rest = rest.trim_start_matches(|c| is_stray(c) && (!MAILBOX_SIGNS.contains(c) || end.contains(c)));
    match rest.split_once(':') {
        Some((scheme, address)) if scheme.eq_ignore_ascii_case("mailto") => address.trim_start(),
        _ => rest,
    }
}

fn check(address: &str) -> Result<(), AddressError> {
    let parts = address.split_once('@').filter(|(mailbox, domain)| !mailbox.is_empty() && !domain.is_empty());
    let (mailbox, domain) = parts.ok_or(AddressError::Incomplete)?;
    let is_word = |word: &str| {
        !word.is_empty() && word.chars().all(|c| is_letter_or_digit(c) || MAILBOX_SIGNS.contains(c))
    };
    let is_label = |label: &str| {
        label.chars().count() <= LABEL_CHARS
            && label.starts_with(is_letter_or_digit)
            && label.ends_with(is_letter_or_digit)
            && label.chars().all(|c| is_letter_or_digit(c) || c == '-')
    };
    if domain.contains('@') {
        Err(AddressError::Several)
    } else if address.contains(char::is_whitespace) {
        Err(AddressError::Whitespace)
    } else if address.len() > ADDRESS_BYTES || mailbox.len() > MAILBOX_BYTES {
        Err(AddressError::TooLong)
    } else if !mailbox.split('.').all(is_word) {
        Err(AddressError::Mailbox)
    } else if !domain.split('.').all(is_label) {
        Err(AddressError::Domain)
    } else {
        Ok(())
    }
}
