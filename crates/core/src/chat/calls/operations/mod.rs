pub(in crate::chat) mod call_answer;
pub(in crate::chat) mod end_call;
