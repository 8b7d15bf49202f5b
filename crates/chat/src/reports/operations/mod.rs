pub(crate) mod hook_key;
pub(crate) mod hook_settings;
pub(crate) mod report;
