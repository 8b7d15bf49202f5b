//! Tests the checkers with runs of a chat that is obviously correct, and with the same runs after they were corrupted.

mod bad_histories;
mod corruption;
mod files;
mod honest;
mod properties;
