pub(super) mod desired_members;
pub(super) mod fork;
