//! Tests what a servidor decides about a request from the state of the chat.

mod links;
mod media;
mod mentions;
mod targets;
mod tokens;
mod versions;
