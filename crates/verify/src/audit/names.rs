//! Decides when two names are the same. This repeats the rule on purpose: with the function of the system under test, the checker
//! could not detect an error in it.

use unicode_normalization::UnicodeNormalization;

/// Returns a key that is equal for names that look alike: NFKC, case folding, and NFKC again.
pub(crate) fn key(name: &str) -> String {
    let normal: String = name.nfkc().collect();
    caseless::default_case_fold_str(&normal).nfkc().collect()
}

#[cfg(test)]
mod tests {
    use super::key;

    #[test]
    fn names_that_look_alike_have_one_key() {
        assert_eq!(key("Ana"), key("ANA"));
        assert_eq!(key("caf\u{e9}"), key("cafe\u{301}"));
        assert_eq!(key("\u{fb01}m"), key("fim"));
        assert_ne!(key("ana"), key("anna"));
    }
}
