//! Passes messages, finished jobs and address changes to the core and to the other parts of the servidor.

use papo_chat::repair;
use papo_chat::replica::{Input, Message};
use papo_protocol::wire::archive::LogRequest;
use papo_protocol::wire::envelope::ToServidor;
use papo_protocol::wire::files::FilesRequest;
use papo_service::LogLine;
use papo_transport::{Change, Frames, HostPort, Net, SocketId};

use super::Server;
use super::mending::without_bytes;
use crate::bucket::Bucket;
use crate::bugs::decoding;
use crate::codec;
use crate::old_peers::Verdict;
use crate::registration::RegistrationReply;
use crate::requests::{Job, JobDone};

/// The most messages read from one socket before the next one gets its turn.
const FROM_ONE: usize = 512;

impl<N: Net> Server<N> {
    /// Handles the messages of sockets that are ready. The next [`Net::wait`] returns at once if some have more, and then all
    /// others get their turn, too: a flood of requests must not drown the heartbeats.
    pub(super) fn take_messages(&mut self, ready: &mut Vec<SocketId>) {
        for socket in ready.drain(..) {
            for _ in 0..FROM_ONE {
                let Some(frames) = self.net.receive(socket) else { break };
                self.probes.note_progress();
                self.take(socket, frames);
            }
        }
    }

    fn take(&mut self, socket: SocketId, frames: Frames) {
        if socket == self.links.subscriber {
            self.take_peer_message(frames.get(1..).unwrap_or_default());
        } else if socket == self.links.router {
            self.take_routed(frames);
        } else if socket == self.registration.socket {
            self.take_told(&frames);
        } else if socket == self.links.publisher {
            self.links.subscribed(&mut self.net, &frames);
        } else if self.brokers.owns(socket) {
            self.take_dispatch(socket, frames);
        } else if let Some(reply) = frames.last() {
            // The other sockets are DEALERs to servidores, which reply on them only when they are asked for their status.
            self.requests.workers.surveys.hear_status(reply);
        }
    }

    /// Handles a message on the ROUTER: one from another servidor, or a request from a REQ socket, which puts an empty frame
    /// before its payload.
    fn take_routed(&mut self, mut frames: Frames) {
        let Some(empty) = frames.iter().skip(1).position(Vec::is_empty) else {
            return self.take_peer_message(frames.get(1..).unwrap_or_default());
        };
        let body = frames.split_off(empty + 2);
        if let Some(request) = body.first().and_then(|payload| decoding(|| LogRequest::decode(payload))?) {
            return self.send_log_page(frames, request);
        }
        if let Some(request) = body.first().and_then(|payload| decoding(|| FilesRequest::decode(payload))?) {
            return self.send_files_report(frames, &request);
        }
        let answer = self.requests.asked_directly(self.clocks.now(), &mut self.replica, frames, &body);
        self.send_answer(answer);
    }

    /// Counts and logs an unreadable message from a servidor or broker. There is no reply, since they do not wait for one.
    fn cannot_read(&mut self, what: &dyn std::fmt::Display) {
        self.metrics.bad_messages.inc();
        self.unreadable.happened("unreadable", what);
    }

    /// Writes the log lines that rate limiting has held back.
    pub(super) fn log_overdue(&mut self) {
        self.requests.log_overdue();
        self.unreadable.log_overdue();
    }

    /// Another chat, or a restored copy of this one, has other chunks and messages at the same indices.
    fn hears(&self, sender: &codec::Sender) -> bool {
        !self.replica.voter_history().is_foreign(self.replica.me(), &sender.id, sender.cluster)
            && !self.links.cut.severs(&sender.id.name)
    }

    fn take_peer_message(&mut self, frames: &[Vec<u8>]) {
        if let Some((sender, message)) = codec::decode_mending(frames) {
            if self.hears(&sender) {
                self.mend(repair::Input::Received { from: sender.id.name, message });
            }
            return;
        }
        if let Some((sender, copies)) = codec::decode_markers(frames) {
            if self.hears(&sender) {
                self.requests.hold_markers(copies);
            }
            return;
        }
        if let Some((sender, room)) = codec::decode_room(frames) {
            if self.hears(&sender) {
                self.rooms.peers.hear(&sender.id.name, room);
            }
            return;
        }
        let received = match codec::decode(frames) {
            Ok(received) => received,
            Err(error) => return self.cannot_read(&error),
        };
        let sender = received.sender;
        if self.links.cut.severs(&sender.id.name) {
            return;
        }
        let ours = !self.replica.voter_history().is_foreign(self.replica.me(), &sender.id, sender.cluster);
        if ours && sender.id.name != self.replica.me().name {
            let in_force = self.replica.chat().cluster.cluster_version();
            match self.peer_versions.judge(&sender.id, &received.message, in_force) {
                Verdict::Take => {}
                Verdict::AwaitGreeting => return,
                Verdict::TooOld => return self.notices.tell_too_old(&sender.id.name),
            }
            let incarnation = match &received.message {
                Message::Hello(hello) => Some(hello.incarnation),
                _ => None,
            };
            let (net, resolver) = (&mut self.net, &mut self.resolver);
            let news = self.links.heard(net, resolver, &sender.id.name, sender.address, incarnation);
            if news {
                self.remember_peers();
            }
        }
        let input = Input::Received { from: sender.id, cluster: sender.cluster, message: received.message };
        self.replica.handle(self.clocks.now(), input);
    }

    fn remember_peers(&mut self) {
        let peers: Vec<(String, String)> =
            self.links.addresses().map(|(name, address)| (name.to_owned(), address.to_owned())).collect();
        self.requests.about.addresses = peers.iter().cloned().collect();
        self.writer.remember_peers(peers);
    }

    fn take_dispatch(&mut self, socket: SocketId, frames: Frames) {
        self.brokers.heard(socket);
        match ToServidor::decode(frames) {
            Ok(ToServidor::Dispatch { dispatch, payload }) => {
                self.asked_through.insert(socket);
                let now = self.clocks.now();
                let answer = self.requests.dispatched(now, &mut self.replica, socket, dispatch, &payload);
                self.send_answer(answer);
            }
            Ok(ToServidor::Welcome { .. }) => self
                .requests
                .about
                .gateways
                .hear_broker(self.clocks.now().instant, self.replica.coordinates()),
            Err(error) => self.cannot_read(&format!("from a broker: {error}")),
        }
    }

    fn take_told(&mut self, frames: &[Vec<u8>]) {
        match self.registration.answered(frames) {
            Some(RegistrationReply::Rank(rank)) => self.replica.handle(self.clocks.now(), Input::Rank(rank)),
            Some(RegistrationReply::List(list)) => {
                for listed in list {
                    match listed.address.parse::<HostPort>() {
                        Ok(address) => self.links.add_seed(&mut self.resolver, &address),
                        Err(error) => tracing::debug!(servidor = listed.name, %error, "has no valid address"),
                    }
                }
            }
            None => {}
        }
    }

    /// Handles the results of other threads.
    pub(super) fn take_done(&mut self) {
        while let Ok(done) = self.done.try_recv() {
            let answer = self.requests.job_done(self.clocks.now(), &mut self.replica, done);
            self.send_answer(answer);
        }
        while let Some((purpose, result)) = self.bucket.as_ref().and_then(Bucket::finished) {
            let answer = self.requests.bucket_done(self.clocks.now(), &mut self.replica, purpose, result);
            self.send_answer(answer);
        }
        while let Ok(page) = self.log_pages.try_recv() {
            self.send_answer(Some(page));
        }
        // Reading on after a hole applies entries as fast as a catch-up does.
        while !(self.replica.has_hole() && self.indexing.is_behind())
            && let Ok(input) = self.log_reads.try_recv()
        {
            if let Input::LogRead { entries, .. } = &input {
                self.suspect(without_bytes(entries.iter().map(AsRef::as_ref)));
            }
            self.replica.handle(self.clocks.now(), input);
        }
    }

    /// Gives waiting jobs to other threads, as many as these may have at a time.
    pub(super) fn start_jobs(&mut self) {
        if let Some(bucket) = &self.bucket {
            self.requests.storage.take_bucket_jobs().into_iter().for_each(|job| bucket.run(job));
        }
        let now = self.clocks.now();
        let (indexing, hasher, done, net) = (&mut self.indexing, &self.hasher, &self.done_from, &self.net);
        let start = |job| match job {
            Job::Hash(hashing) => hasher.give(hashing),
            Job::Read(lookup) => {
                let (done, waker) = (done.clone(), net.waker());
                lookup.run(indexing.views_for_request(), move |found| {
                    // The receiver outlives the views.
                    if done.send(JobDone::Read(found)).is_ok() {
                        waker.wake();
                    }
                });
            }
        };
        for answer in self.requests.start_jobs(now, &self.replica, start) {
            self.send_answer(Some(answer));
        }
    }

    /// Handles changes of the addresses that names resolve to.
    pub(super) fn take_changes(&mut self) {
        for change in self.resolver.changes() {
            self.follow(&change);
        }
    }

    /// Passes an address change to the part that watches the name. Each `resolved` returns whether the change concerned it.
    fn follow(&mut self, change: &Change) {
        let net = &mut self.net;
        if self.brokers.resolved(net, change) {
            return;
        }
        if self.proxies.resolved(net, change) {
            return;
        }
        if self.registration.resolved(net, change) {
            return;
        }
        if !self.links.resolved(net, change) {
            // The name was dropped while it was being resolved.
            tracing::debug!(?change, "nobody watches that name any more");
        }
    }
}

pub(super) fn log_unreadable(LogLine { count, what, .. }: LogLine) {
    tracing::warn!(count, error = what, "messages cannot be read");
}
