//! The real archiver and restore, with a chat and a place in memory, and a clock that the test moves.

mod clocks;
mod damage;
mod erasure;
mod golden;
mod harness;
mod heads;
mod histories;
mod keys;
mod kills;
mod lost_files;
mod random_faults;
mod storage;
