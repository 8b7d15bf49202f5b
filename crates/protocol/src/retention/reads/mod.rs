pub(crate) mod retention_policy;
