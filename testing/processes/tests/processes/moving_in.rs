//! A team moves in from Slack or Mattermost.

mod arrival;
mod chat;
pub(crate) mod export;
mod faults;
mod fetching;
mod later_runs;
mod links;
mod mattermost;
mod profiles;
mod stand_in;
mod teams;
mod used_chat;
mod user_groups;
