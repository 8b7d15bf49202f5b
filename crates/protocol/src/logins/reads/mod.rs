pub(crate) mod admission_rules;
pub(crate) mod refused_logins;
