pub(crate) mod add_preview;
pub(crate) mod remove_preview;
