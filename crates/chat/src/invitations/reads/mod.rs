pub(crate) mod invitations;
pub(crate) mod named_invitations;
pub(crate) mod setup_link;
