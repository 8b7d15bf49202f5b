//! Tests the disk of a servidor: what it keeps, whatever happens to the process or to the files.

mod chunks;
mod crash;
mod damage;
mod disk;
mod erase;
mod folder;
mod golden;
mod lists;
mod log;
mod rewrite;
mod search;
mod support;
mod versions;
mod views;
