//! What the chat promises, first as scripts that read like a session, then as properties of any session.

mod accounts;
mod chains;
mod convergence;
mod deleting;
mod desired_members;
mod erasing;
mod fingerprints;
mod forgetting;
mod name_resolver;
mod names;
mod once;
mod operations;
mod private;
mod script;
mod sessions;
mod speech;
mod subject;
pub(super) mod support;
