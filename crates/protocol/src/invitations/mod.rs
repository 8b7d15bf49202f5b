//! Who may come in: invitation links, invitations for one name or one address, and the setup link.

pub(crate) mod codes;
pub mod issuers;
pub(crate) mod mailed;
pub(crate) mod operations;
pub(crate) mod reads;
pub mod setup_links;
