//! Tests what a servidor decides about a request from the state of the chat.

mod targets;
mod versions;
