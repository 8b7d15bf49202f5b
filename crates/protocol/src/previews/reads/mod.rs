pub(crate) mod previews;
