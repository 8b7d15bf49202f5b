//! Carries out the outputs of the core.

use std::sync::Arc;

use papo_chat::replica::{FETCH_BYTES, Input, Message, Notice, Output, StepDownReason};
use papo_protocol::log::{DiskWrite, ErasableData};
use papo_protocol::wire::envelope::ToBroker;
use papo_protocol::wire::publication::Tip;
use papo_store::ReadError;
use papo_transport::{Net, SocketId};

use super::mending::without_bytes;
use super::{Server, contradiction};
use crate::codec;
use crate::proxies::Passes;
use crate::requests::Outgoing;

impl<N: Net> Server<N> {
    /// Carries out all outputs that the core has now.
    pub(super) fn handle_outputs(&mut self) {
        let now = self.clocks.now();
        self.header.refresh(&self.replica);
        while let Some(output) = self.replica.poll_output(now) {
            self.handle_output(output);
        }
    }

    /// Starts the servidor's own writes, and publishes signals.
    pub(super) fn keep_up(&mut self) {
        for answer in self.requests.keep_up(self.clocks.now(), &mut self.replica) {
            self.send_answer(Some(answer));
        }
        self.handle_outputs();
        if let Some(copies) = self.requests.take_marker_copies(self.clocks.now(), &self.replica) {
            let frames = codec::encode_markers(&self.header.sender, &copies);
            for (peer, _) in self.links.addresses() {
                // What is lost here is repeated in a few seconds.
                self.links.send_frames(&mut self.net, peer, frames.clone());
            }
        }
        for peer in self.requests.workers.surveys.take_peers_to_ask() {
            self.links.ask_status(&mut self.net, &peer);
        }
        let passes = Passes { chat: self.replica.chat(), flag: self.requests.registration() };
        for (topic, signal) in self.requests.take_signals() {
            self.proxies.signal(&mut self.net, passes, topic, signal);
        }
        for topic in self.requests.about.gateways.take_echoes() {
            self.handle_output(Output::PublishLastIndex { topic, index: 0 });
        }
        for (topic, index) in self.requests.take_notices() {
            self.handle_output(Output::PublishLastIndex { topic, index });
        }
    }

    fn handle_output(&mut self, output: Output) {
        match output {
            Output::Send { to, message } => {
                // These say what is published, and a successor would not publish that again.
                if matches!(
                    message,
                    Message::Heartbeat(_) | Message::VoteGranted(_) | Message::VoteWithTime { .. }
                ) {
                    self.proxies.flush(&mut self.net);
                }
                if !self.links.send(&mut self.net, &to, &self.header.bytes, &message) {
                    self.metrics.unsent.inc();
                }
            }
            Output::SendHello(hello) => {
                self.header.refresh(&self.replica);
                self.links.greet(&mut self.net, &self.header.sender, &Message::Hello(hello));
            }
            Output::Broadcast(message) => self.links.broadcast(&mut self.net, &self.header.bytes, &message),
            Output::Persist { id, write } => {
                self.probes.wrote(id);
                self.snapshots.wrote(id);
                if matches!(write, DiskWrite::Erase(_)) {
                    self.snapshots.erased();
                    self.rewrites.note_erasure();
                }
                if let DiskWrite::Erase(ErasableData::Text(text)) = write {
                    self.indexing.announce_erasure(text, self.replica.chat().last_applied());
                }
                if let DiskWrite::Append { entries, .. } = &write {
                    self.suspect(without_bytes(entries.iter().map(AsRef::as_ref)));
                }
                self.writer.submit(id, write);
            }
            Output::ReadLog { read, from, count } => self.read_log(read, from, count),
            Output::ExamineLog { read, range } => self.examine_log(read, range),
            Output::Answer { token, answer } => {
                let now = self.clocks.now();
                let answer = self.requests.decided(now, &mut self.replica, token, answer);
                self.send_answer(answer);
            }
            Output::UpdateViews { updates, applied } => {
                self.requests.announce(&self.replica, &updates);
                self.indexing.add(updates, applied);
            }
            Output::Publish(mut delivery) => {
                self.requests.link(&mut delivery.record);
                self.metrics.published.inc();
                let passes = Passes { chat: self.replica.chat(), flag: self.requests.registration() };
                self.proxies.publish(&mut self.net, passes, *delivery);
            }
            Output::PublishLastIndex { topic, index } => {
                let (time, clock) = self.requests.stamps(self.clocks.now(), &self.replica);
                let passes = Passes { chat: self.replica.chat(), flag: self.requests.registration() };
                self.proxies.tip(&mut self.net, passes, Tip { of: topic, index, time, clock });
            }
            Output::Announce { epoch } => {
                let (time, clock) = self.requests.stamps(self.clocks.now(), &self.replica);
                self.proxies.announce(&mut self.net, &self.replica.me().name, epoch, time, clock);
            }
            Output::Availability(availability) => self.available(availability),
            Output::Notice(notice) => {
                if notice == Notice::SteppedDown(StepDownReason::NoMajority) {
                    self.proxies.reconnect(&mut self.net);
                }
                if let Notice::HistoryDiffers(coordinator, index) = &notice {
                    self.contradiction = Some(contradiction(&coordinator.name, *index));
                }
                self.requests.about.elections.note(self.clocks.now(), &self.replica, &notice);
                self.notices.tell(&notice, &self.metrics);
                self.take_repair_notice(&notice);
            }
        }
    }

    fn read_log(&self, read: u64, from: u64, count: usize) {
        let (done, waker) = (self.log_reads_from.clone(), self.net.waker());
        self.reader.read(from, count, FETCH_BYTES, move |entries| {
            if let Err(ReadError::DamagedEntry { index, .. }) = entries {
                // The store's own report may arrive after the result.
                drop(done.send(Input::Damaged(index..=index)));
            }
            // After an error the result is empty: the entries are requested again, and the store reports the fault.
            let entries = entries.unwrap_or_default().into_iter().map(Arc::new).collect();
            if done.send(Input::LogRead { read, entries }).is_ok() {
                waker.wake();
            }
        });
    }

    pub(super) fn send_answer(&mut self, answer: Option<Outgoing<SocketId>>) {
        let sent = match answer {
            None => return,
            Some(Outgoing::Broker { broker, message }) => self.send_to_broker(broker, message),
            Some(Outgoing::Direct { mut envelope, payload }) => {
                envelope.push(payload);
                self.net.send(self.links.router, envelope)
            }
        };
        self.probes.note_progress();
        if let Err(error) = sent {
            // The broker is gone or does not read. The client asks again, under the same id.
            tracing::debug!(%error, "an answer was not sent");
        }
    }

    fn send_to_broker(
        &mut self,
        socket: SocketId,
        message: ToBroker,
    ) -> Result<(), papo_transport::SendError> {
        self.net.send(socket, message.encode())
    }
}
