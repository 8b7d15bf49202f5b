pub(super) mod identities;
pub(super) mod invitation_links;
pub(super) mod invitations;
pub(super) mod operations;
pub(super) mod reads;
pub(super) mod second_factor;
pub(super) mod totp;
