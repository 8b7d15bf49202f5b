//! Tests the disk of a servidor: what it keeps, whatever happens to the process or to the files.

mod chunks;
mod crash;
mod damage;
mod damaged_views;
mod disk;
mod erase;
mod folder;
mod golden;
mod lists;
mod log;
mod rewrite;
mod salvage;
mod search;
mod support;
mod versions;
mod views;
