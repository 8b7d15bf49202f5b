pub(crate) mod channels;
pub(crate) mod directory;
pub(crate) mod find_channels;
