//! The promises of the chat while its processes are killed and frozen, and lose their disks.

mod accounts;
mod all_faults;
mod announcements;
mod api;
mod api_events;
mod bad_input;
mod bad_installation;
mod benchmark;
mod clocks;
mod conversations;
mod deaths;
mod deleting;
mod disks;
mod full_disks;
mod gateway_http;
mod gateways;
mod growth;
mod hooks;
mod judged;
mod majority;
mod metrics;
mod names;

mod partitions;
mod peace;
mod private;
mod probes;
mod push;
mod release_2ec15c8;
mod restarts;
mod restoring;
mod retries;
mod single_sign_on;
mod stalls;
mod strangers;
mod upgrade_story;
