//! Tests what a servidor decides about a request from the state of the chat.

mod ended_access;
mod expectations;
mod extras;
mod guests;
mod holders;
mod invitations;
mod keywords;
mod links;
mod mailed_invitations;
mod media;
mod mentions;
mod permissions;
mod places;
mod read_tokens;
mod refused_sign_on;
mod second_factor;
mod sections;
mod servidor;
mod setup;
mod steps;
mod suspensions;
mod takeout;
mod targets;
mod tokens;
mod versions;
