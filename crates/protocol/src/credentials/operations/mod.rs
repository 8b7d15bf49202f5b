//! The operations of this subject.

pub(crate) mod device_listed;
pub(crate) mod device_note;
pub(crate) mod device_used;
pub(crate) mod disable_second_factor;
pub(crate) mod drop_password;
pub(crate) mod enable_second_factor;
pub(crate) mod end_device;
pub(crate) mod logout;
pub(crate) mod password;
pub(crate) mod password_rules;
pub(crate) mod require_second_factor;
pub(crate) mod subscribe;
pub(crate) mod test_push;
pub(crate) mod unsubscribe;
pub(crate) mod use_code;
