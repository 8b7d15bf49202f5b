pub(crate) mod calls;
pub(crate) mod join_call;
pub(crate) mod leave_call;
