//! How the user names a message: `^c` by its label on the screen, `^1234` by its index, `^` for the last one.

use std::fmt;

const LETTERS: usize = 26;

/// The number of a message among those shown. It is written in letters, like a column of a spreadsheet, so that it cannot be
/// mistaken for an index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Label(pub(crate) usize);

/// The message that a command refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MessageArgument {
    /// The last message of the current channel.
    Last,
    /// The user's own last message.
    LastOwn,
    Label(Label),
    Index(u64),
}

impl fmt::Display for Label {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let rests = std::iter::successors(Some(self.0), |rest| (rest / LETTERS).checked_sub(1));
        let letters: Vec<_> = rests.map(|rest| char::from(b'a' + (rest % LETTERS) as u8)).collect();
        write!(f, "^{}", letters.iter().rev().collect::<String>())
    }
}

impl MessageArgument {
    /// Returns `None` if the word names no message.
    pub(super) fn parse(word: &str) -> Option<Self> {
        let name = word.strip_prefix('^')?;
        if name.is_empty() {
            return Some(Self::Last);
        }
        if name.bytes().all(|byte| byte.is_ascii_digit()) {
            return name.parse().ok().map(Self::Index);
        }
        let number = name.bytes().try_fold(0_usize, |number, byte| {
            let letter = byte.is_ascii_alphabetic().then(|| byte.to_ascii_lowercase() - b'a')?;
            number.checked_mul(LETTERS)?.checked_add(usize::from(letter) + 1)
        })?;
        Some(Self::Label(Label(number - 1)))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn labels_are_short_and_differ_from_indices_and_smileys() {
        assert_eq!([0, 25, 26, 701, 702].map(|n| Label(n).to_string()), ["^a", "^z", "^aa", "^zz", "^aaa"]);
        assert_eq!(MessageArgument::parse("^12"), Some(MessageArgument::Index(12)));
        assert_eq!(MessageArgument::parse("^"), Some(MessageArgument::Last));
        for word in ["a", "^^", "^_^", "^a1", "^+1", "^é"] {
            assert_eq!(MessageArgument::parse(word), None, "{word}");
        }
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(128))]

        #[test]
        fn a_label_is_read_as_it_is_written(number in 0..usize::MAX, word in "\\^([a-z]{1,20}|.{0,8})") {
            let label = Label(number);
            prop_assert_eq!(MessageArgument::parse(&label.to_string()), Some(MessageArgument::Label(label)));
            if let Some(MessageArgument::Label(label)) = MessageArgument::parse(&word) {
                prop_assert_eq!(label.to_string(), word.to_lowercase());
            }
        }
    }
}
