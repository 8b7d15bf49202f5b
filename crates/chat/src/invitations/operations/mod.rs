pub(crate) mod accept_invitation;
pub(crate) mod invitation_link;
pub(crate) mod invitation_note;
pub(crate) mod revoke_invitation;
