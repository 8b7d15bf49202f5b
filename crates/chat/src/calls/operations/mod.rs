pub(crate) mod call_answer;
pub(crate) mod end_call;
