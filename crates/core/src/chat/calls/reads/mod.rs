pub(in crate::chat) mod calls;
pub(in crate::chat) mod join_call;
pub(in crate::chat) mod leave_call;
