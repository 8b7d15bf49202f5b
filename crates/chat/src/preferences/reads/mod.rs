pub(crate) mod local_time;
pub(crate) mod preferences;
pub(crate) mod sidebar;
