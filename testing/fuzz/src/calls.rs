//! Calls in a [`MemoryChat`].

use papo_chat::CallAction;
use papo_protocol::log::{Index, MessageExtras, Payload, RequestId};
use papo_protocol::{CallRoom, Operation, Refusal};
use serde_json::{Value, json};

use crate::MemoryChat;
use crate::samples::name;

impl MemoryChat {
    /// Sends a message that starts a call. The keys have its `channel` or its `dst`.
    pub fn start_call(&mut self, author: &str, mut keys: Value) -> Result<Index, Refusal> {
        keys["message"] = "Chamada".into();
        let service = if keys["dst"].is_null() { "publish" } else { "message" };
        let message = Operation::read(service, keys).expect("its keys").expect("an operation");
        let message = self.authorize(author, message)?.operation().expect("it is one").clone();
        let extras = MessageExtras { call: true, ..MessageExtras::default() };
        let payload = Payload::message(message, extras);
        let call =
            self.append(Some(&name(author)), self.state.accounts.has_account(&name(author)), None, payload)?;
        self.live.announce(&self.state, self.accepted.last().expect("the start is there"));
        Ok(call)
    }

    /// Judges a poll as a coordinator does, and returns what LiveKit must do.
    pub fn supervise_calls(&mut self, rooms: Option<&[CallRoom]>) -> Vec<CallAction> {
        let mut actions =
            self.live.calls.supervise_calls(&mut self.live.signals, &self.state, self.now, self.time, rooms);
        actions.retain(|action| {
            let CallAction::Log(operation) = action else { return true };
            let id = RequestId::Operator(format!("{:016x}", self.state.last_applied()));
            self.append(None, false, Some(id), operation.clone().into()).expect("the call is running");
            false
        });
        actions
    }

    /// Starts a call, and hangs up before anybody answers.
    pub fn call_in_vain(&mut self, author: &str, keys: Value) -> Result<Index, Refusal> {
        // A coordinator that has not polled for long forgets what it knows at its next poll.
        self.supervise_calls(Some(&[]));
        let call = self.start_call(author, keys)?;
        self.ask(author, "leave_call", json!({"call": call}))?;
        self.supervise_calls(Some(&[]));
        Ok(call)
    }
}
