//! The refused logins of single sign-on that wait for an administrator.

/// The keys of the texts that describe a person.
pub const KEYS: [&str; 3] = ["email", "user_name", "display_name"];
