//! Tests the rules of the chat, and one replica, output by output. The tests play its disk, its clients and the other voters.

mod alone;
mod chat;
mod founding;
mod honesty;
mod indexes;
mod leadership;
mod order;
mod snapshots;
mod state_machine;
