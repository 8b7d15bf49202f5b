pub(crate) mod handles;
