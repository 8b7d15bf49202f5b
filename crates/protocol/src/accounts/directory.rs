//! People as a company's directory knows them: their lasting ids, their addresses, and what SCIM has stored.

/// The keys of the texts in a person's entry.
pub const KEYS: [&str; 3] = ["user_name", "external_id", "attributes"];

/// The result is equal for the same user name.
pub fn fold_user_name(name: &str) -> String {
    caseless::default_case_fold_str(name)
}
