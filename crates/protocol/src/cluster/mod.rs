pub(super) mod fork;
pub(super) mod version;
