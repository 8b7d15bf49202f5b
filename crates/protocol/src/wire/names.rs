//! Names of users and channels. **Only this module decides** what a valid name is, and which spellings are the same name.
//!
//! A name is displayed in NFC. Its key is equal for all names that a person would take for the same one: the
//! compatibility normal form, case-folded (Unicode 15, D146), without invisible characters. The key is computed here,
//! where the request arrives, and travels with the name in the log. So the state does not depend on the Unicode tables
//! of a replica. Requests, subscriptions and imports look up names by key: `obras` finds the channel `Obras`.
//!
//! Joiners are invisible, but some scripts cannot be written without them. They are allowed where Unicode allows them
//! (RFC 5892, appendix A.1 and A.2) and between emoji, and the key ignores them. Tags are allowed in flags. The key
//! keeps them, because they distinguish the flags.
//!
//! Turkish has a dotted and a dotless `i`, each in lower and upper case. Which of the four belong together depends on
//! the language, so the key treats them as one letter.
//!
//! Not done: look-alikes from different scripts (a Cyrillic `а` and a Latin `a`) are different letters. Refusing them
//! needs a policy on scripts.

use caseless::Caseless;
use thiserror::Error;
use unicode_joining_type::{JoiningType, get_joining_type};
use unicode_normalization::char::canonical_combining_class;
use unicode_normalization::{IsNormalized, UnicodeNormalization, is_nfc_quick};
use unicode_properties::{GeneralCategory, UnicodeEmoji, UnicodeGeneralCategory};
use unicode_segmentation::UnicodeSegmentation;

use crate::log::{Name, NameKind};
use crate::wire::limits::{NAME_BYTES, NAME_LETTERS};
use crate::wire::topic::{REPLICATION, SERVERS};

/// Why a name is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Error)]
pub enum NameError {
    /// The name is empty, or has only whitespace.
    #[error("the name is empty")]
    Empty,
    /// More than [`NAME_LETTERS`] letters (grapheme clusters), or more than [`NAME_BYTES`] bytes.
    #[error("the name is longer than {NAME_LETTERS} letters")]
    TooLong,
    /// Whitespace at the beginning or the end.
    #[error("the name begins or ends with whitespace")]
    Edge,
    /// Whitespace that is not a single space between two words.
    #[error("the name contains whitespace other than single spaces")]
    Whitespace,
    /// A control character, or a separator of lines or paragraphs.
    #[error("the name contains a control character")]
    Control,
    /// An invisible character (formatting), or one that is private use or unassigned.
    #[error("the name contains an invisible or unassigned character")]
    Invisible,
    /// A colon, which separates the parts of a topic.
    #[error("the name contains a colon")]
    Colon,
    /// The name of a system topic, or the text that replaces the names of deleted accounts.
    #[error("the name is reserved")]
    Reserved,
    /// No visible character.
    #[error("the name has no visible characters")]
    Blank,
}

impl NameError {
    /// A label for metrics.
    pub const fn reason(self) -> &'static str {
        match self {
            Self::Empty => "name_empty",
            Self::TooLong => "name_too_long",
            Self::Edge => "name_edge",
            Self::Whitespace => "name_whitespace",
            Self::Control => "name_control",
            Self::Invisible => "name_invisible",
            Self::Colon => "name_colon",
            Self::Reserved => "name_reserved",
            Self::Blank => "name_blank",
        }
    }

    /// The error message for users, in Portuguese.
    pub fn description(self, kind: NameKind) -> String {
        let of = match kind {
            NameKind::User => "do usuário",
            NameKind::Channel => "do canal",
        };
        match self {
            Self::Empty => format!("O nome {of} está vazio."),
            Self::TooLong => format!("O nome {of} é longo demais: o máximo são {NAME_LETTERS} letras."),
            Self::Edge => format!("O nome {of} não pode começar nem terminar com espaço."),
            Self::Whitespace => format!("O nome {of} só pode ter espaços simples entre as palavras."),
            Self::Control => format!("O nome {of} não pode ter caracteres de controle nem quebras de linha."),
            Self::Invisible => format!("O nome {of} tem um caractere invisível ou desconhecido."),
            Self::Colon => format!("O nome {of} não pode ter dois-pontos."),
            Self::Reserved => format!("O nome {of} é reservado pelo sistema."),
            Self::Blank => format!("O nome {of} não tem nenhum caractere visível."),
        }
    }
}

/// Checks the name of a new user or channel.
///
/// # Errors
/// Returns why the name is not valid.
pub fn parse(kind: NameKind, text: &str) -> Result<Name, NameError> {
    let name = refer(text)?;
    check_whitespace(&name.display)?;
    let chars: Vec<char> = name.display.chars().collect();
    (0..chars.len()).try_for_each(|at| check_char(&chars, at))?;
    if name.key.is_empty() {
        return Err(NameError::Blank);
    }
    let reserved: &[&str] = match kind {
        // The name of a channel is also its topic. Topics of users have a prefix.
        NameKind::Channel => &[SERVERS, REPLICATION],
        NameKind::User => &[Name::DELETED_USER],
    };
    if reserved.contains(&&*name.key) {
        return Err(NameError::Reserved);
    }
    Ok(name)
}

/// Reads a name that refers to an existing user or channel. The result equals that of [`parse`]. Other rules are not
/// checked, because a name that breaks them is simply not found.
///
/// # Errors
/// Returns an error if the name is empty or too long.
pub fn refer(text: &str) -> Result<Name, NameError> {
    // NFC can make a text three times as long, so a text that is far too long is refused first.
    if text.len() > 4 * NAME_BYTES {
        return Err(NameError::TooLong);
    }
    let display = match is_nfc_quick(text.chars()) {
        IsNormalized::Yes => text.to_owned(),
        IsNormalized::No | IsNormalized::Maybe => text.nfc().collect(),
    };
    if display.chars().all(char::is_whitespace) {
        return Err(NameError::Empty);
    }
    let fits = display.len() <= NAME_LETTERS
        || display.len() <= NAME_BYTES && display.graphemes(true).count() <= NAME_LETTERS;
    if fits { Ok(Name { key: key(&display), display }) } else { Err(NameError::TooLong) }
}

/// Returns the key of a name, which is equal for names that look or read alike.
pub fn key(name: &str) -> String {
    if name.chars().all(is_plain) { name.to_ascii_lowercase() } else { fold(name) }
}

/// Whether folding at most makes the character lower case. That is true of most Portuguese names.
const fn is_plain(c: char) -> bool {
    c.is_ascii_graphic() || matches!(c, ' ' | 'à'..='ö' | 'ø'..='ÿ')
}

fn fold(name: &str) -> String {
    let folded = name.nfd().default_case_fold().nfkc().default_case_fold().filter(|c| !is_ignorable(*c));
    let mut key = String::with_capacity(name.len());
    for c in folded {
        match c {
            'ı' => key.push('i'),
            '\u{307}' if key.ends_with('i') => {}
            c => key.push(c),
        }
    }
    key.nfkc().collect()
}

fn check_whitespace(name: &str) -> Result<(), NameError> {
    let blank = |c: char| c.is_whitespace() && !c.is_control();
    if name.starts_with(blank) || name.ends_with(blank) {
        Err(NameError::Edge)
    } else if name.contains("  ") {
        Err(NameError::Whitespace)
    } else {
        Ok(())
    }
}

fn check_char(chars: &[char], at: usize) -> Result<(), NameError> {
    let c = chars[at];
    match c {
        ' ' => return Ok(()),
        ':' => return Err(NameError::Colon),
        // Braille's empty pattern looks like whitespace, but Unicode does not count it as such.
        '\u{2800}' => return Err(NameError::Invisible),
        TAG..=LAST_TAG if is_in_flag(chars, at) => return Ok(()),
        ZWNJ | ZWJ if joins(&chars[..at], c, &chars[at + 1..]) => return Ok(()),
        _ if c.is_ascii_graphic() => return Ok(()),
        _ => {}
    }
    match c.general_category() {
        GeneralCategory::Control | GeneralCategory::LineSeparator | GeneralCategory::ParagraphSeparator => {
            Err(NameError::Control)
        }
        GeneralCategory::SpaceSeparator => Err(NameError::Whitespace),
        GeneralCategory::Format
        | GeneralCategory::PrivateUse
        | GeneralCategory::Unassigned
        | GeneralCategory::Surrogate => Err(NameError::Invisible),
        _ => Ok(()),
    }
}

/// The zero width non-joiner and the zero width joiner.
const ZWNJ: char = '\u{200c}';
const ZWJ: char = '\u{200d}';
/// The first and the last tag. Tags are invisible letters.
const TAG: char = '\u{e0020}';
const LAST_TAG: char = '\u{e007f}';
/// The combining class of viramas, which remove the vowel of a letter. Indic scripts use joiners after them.
const VIRAMA: u8 = 9;

/// Whether the tag at `at` belongs to the flag of a region: a black flag, followed by the region's letters as tags. Any
/// other tag would be an invisible difference between names.
fn is_in_flag(chars: &[char], at: usize) -> bool {
    let is_tag = |c: &&char| matches!(**c, TAG..=LAST_TAG);
    let begin = at - chars[..at].iter().rev().take_while(is_tag).count();
    let letters =
        chars[begin..].iter().take_while(is_tag).filter_map(|c| char::from_u32(u32::from(*c) - 0xe0000));
    let region: String = letters.collect();
    chars[..begin].ends_with(&['\u{1f3f4}'])
        && ["gbeng\u{7f}", "gbsct\u{7f}", "gbwls\u{7f}"].contains(&&*region)
}

/// Whether a joiner changes how the characters around it look.
fn joins(before: &[char], joiner: char, after: &[char]) -> bool {
    if before.last().is_some_and(|c| canonical_combining_class(*c) == VIRAMA) {
        return true;
    }
    if joiner == ZWJ {
        let is_emoji = |c: &&char| !c.is_ascii() && c.is_emoji_char();
        let shown = before.iter().rfind(|c| !matches!(c, '\u{fe0f}' | '\u{1f3fb}'..='\u{1f3ff}'));
        return shown.is_some_and(|c| is_emoji(&c)) && after.first().is_some_and(|c| is_emoji(&c));
    }
    let neighbour = |c: Option<&char>| c.map(|c| get_joining_type(*c));
    let passed_over = |c: &&char| get_joining_type(**c) != JoiningType::Transparent;
    matches!(
        (neighbour(before.iter().rfind(passed_over)), neighbour(after.iter().find(passed_over))),
        (
            Some(JoiningType::LeftJoining | JoiningType::DualJoining),
            Some(JoiningType::RightJoining | JoiningType::DualJoining)
        )
    )
}

/// Whether a character is invisible (Unicode's Default_Ignorable_Code_Point), so that keys leave it out. Displayed
/// names may contain some of these, because emoji need them.
pub(crate) const fn is_ignorable(c: char) -> bool {
    matches!(
        c,
        '\u{ad}'
            | '\u{34f}'
            | '\u{61c}'
            | '\u{115f}'..='\u{1160}'
            | '\u{17b4}'..='\u{17b5}'
            | '\u{180b}'..='\u{180f}'
            | '\u{200b}'..='\u{200f}'
            | '\u{202a}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}'
            | '\u{3164}'
            | '\u{fe00}'..='\u{fe0f}'
            | '\u{feff}'
            | '\u{ffa0}'
            | '\u{fff0}'..='\u{fff8}'
            | '\u{1bca0}'..='\u{1bca3}'
            | '\u{1d173}'..='\u{1d17a}'
            | '\u{e0000}'..='\u{e001f}'
            | '\u{e0080}'..='\u{e0fff}'
    )
}

#[cfg(test)]
mod tests;
