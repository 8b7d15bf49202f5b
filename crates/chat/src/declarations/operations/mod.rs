//! Each of these operations also has a line in [the list](crate::operation).

mod declare;
