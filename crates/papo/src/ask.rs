//! Sends requests to a running system, through a broker or directly to a servidor.
//!
//! If there is no answer, or a temporary failure, the request is sent again to the next address with the same request
//! id. So it takes effect once.

use std::fmt::Display;
use std::net::{SocketAddr, ToSocketAddrs};
use std::time::{Duration, Instant};
use std::{io, slice, thread};

use papo_import::Chat;
use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::wire::reply::{Answer, Reply};
use papo_protocol::wire::request::Request;
use papo_protocol::wire::series;
use papo_service::{Failure, LocalChat};
use papo_transport::{HostPort, Kind, Net, SocketId, SocketOptions, ZmqContext, ZmqNet};

/// How long to wait for a broker. It answers every request within five seconds, if only with an error.
const SILENCE: Duration = Duration::from_secs(6);
/// The pause before the retry of a request that failed temporarily.
const PAUSE: Duration = Duration::from_millis(200);

const KEY_REQUIRED: &str = "an operator's key is needed, because the chat or the backup has passwords or private channels, \
    or the mode is strict. Add --keys with operators.yaml, or the --data of `papo local`";

#[derive(clap::Args)]
pub(crate) struct Brokers {
    /// Client addresses of the brokers [default: 127.0.0.1:5557]
    #[arg(long, value_name = "HOST:PORT,...", value_delimiter = ',')]
    broker: Vec<HostPort>,
    #[command(flatten)]
    pub(crate) local: LocalChat,
}

impl Brokers {
    /// The brokers that were given, or else the one on this machine.
    pub(crate) fn addresses(&self) -> Vec<HostPort> {
        self.local.brokers(&self.broker)
    }
}

/// Resolves the hosts to addresses, without duplicates.
pub(crate) fn resolve(targets: &[HostPort]) -> Result<Vec<SocketAddr>, Failure> {
    let mut addresses = Vec::new();
    for target in targets {
        for address in lookup(target).map_err(|error| Failure::failed(format!("{target}: {error}")))? {
            if !addresses.contains(&address) {
                addresses.push(address);
            }
        }
    }
    Ok(addresses)
}

fn lookup(target: &HostPort) -> io::Result<Vec<SocketAddr>> {
    match target.numeric() {
        Some(address) => Ok(vec![address]),
        None => Ok((target.host().as_str(), target.port()).to_socket_addrs()?.collect()),
    }
}

/// Sends one request at a time, over one connection.
pub(crate) struct Client {
    net: ZmqNet,
    /// The targets as text, for error messages.
    targets: String,
    /// The first one is in use.
    addresses: Vec<SocketAddr>,
    socket: Option<SocketId>,
    limit: Duration,
    /// A hint for the error message when nothing answers.
    hint: &'static str,
    has_keys: bool,
}

/// What else may be wrong when nothing answers: strangers get no answer.
pub(crate) fn hint(context: &ZmqContext) -> &'static str {
    if context.has_keys() {
        " (is the chat running, and are these its keys? Give --keys, or the --ports and --data of `papo local`)"
    } else {
        " (without --keys only brokers answer, and those not always. Give the --ports and --data of `papo local`; \
         if systemd runs it, use sudo)"
    }
}

impl Client {
    /// Creates a client for `targets`. It moves to the next one when there is no answer, and gives a request up after `limit`.
    pub(crate) fn new(context: &ZmqContext, targets: &[HostPort], limit: Duration) -> Result<Self, Failure> {
        let names: Vec<String> = targets.iter().map(ToString::to_string).collect();
        let (targets, addresses) = (names.join(", "), resolve(targets)?);
        Ok(Self {
            net: ZmqNet::new(context)?,
            targets,
            addresses,
            socket: None,
            limit,
            hint: hint(context),
            has_keys: context.has_keys(),
        })
    }

    /// Sends a request and returns the answer. A refusal is an error.
    pub(crate) fn ask(&mut self, request: &Request) -> Result<Answer, Failure> {
        self.reply(request)?.answer.map_err(|refused| self.failed(&refused))
    }

    /// Sends a request and returns the reply, which may be a refusal. A missing key is an error, so that an import stops there.
    pub(crate) fn reply(&mut self, request: &Request) -> Result<Reply, Failure> {
        ask_together(slice::from_mut(self), slice::from_ref(request)).remove(0)
    }

    /// The reply to what was sent, or `None` if nothing has come until then.
    fn await_reply(&mut self, until: Instant) -> Result<Option<Reply>, Failure> {
        let Some(answer) = self.receive(until) else { return Ok(None) };
        let reply = Reply::decode(&answer).map_err(|error| self.failed(&error))?;
        if reply.answer.as_ref().is_err_and(|refused| refused.is_key_required()) {
            return Err(self.failed(&KEY_REQUIRED));
        }
        Ok(Some(reply))
    }

    fn failed(&self, why: &dyn Display) -> Failure {
        Failure::failed(format!("{}: {why}", self.targets))
    }

    /// Sends a payload and returns the response, or `None` after `limit`. In that case the next request goes to the next address.
    pub(crate) fn exchange(&mut self, payload: Vec<u8>, limit: Duration) -> Result<Option<Vec<u8>>, Failure> {
        self.send(payload)?;
        Ok(self.receive(Instant::now() + limit))
    }

    fn send(&mut self, payload: Vec<u8>) -> Result<(), Failure> {
        let socket = self.connected()?;
        Ok(self.net.send(socket, vec![payload])?)
    }

    fn receive(&mut self, until: Instant) -> Option<Vec<u8>> {
        let socket = self.socket?;
        loop {
            // Also after the time is up: the answer may have come while this process was paused.
            if let Some(frames) = self.net.receive(socket) {
                return Some(frames.concat());
            }
            let Some(left) = until.checked_duration_since(Instant::now()) else { break };
            self.net.wait(Some(left), &mut Vec::new());
        }
        self.move_on();
        None
    }

    /// For a caller that asks several addresses, and can doubt the keys only if none of them answers.
    pub(crate) const fn without_hint(mut self) -> Self {
        self.hint = "";
        self
    }

    /// Sends the next request to the next address.
    pub(crate) fn move_on(&mut self) {
        if let Some(socket) = self.socket.take() {
            self.net.close_after(socket, Duration::ZERO);
        }
        self.addresses.rotate_left(1);
    }

    fn connected(&mut self) -> Result<SocketId, Failure> {
        if let Some(socket) = self.socket {
            return Ok(socket);
        }
        let socket = self.net.open(Kind::Request, &SocketOptions::default())?;
        self.net.connect(socket, self.addresses[0])?;
        self.socket = Some(socket);
        Ok(socket)
    }
}

/// Sends each request with its client, all at once, and repeats those that get no answer or fail temporarily.
fn ask_together(clients: &mut [Client], requests: &[Request]) -> Vec<Result<Reply, Failure>> {
    let began = Instant::now();
    let mut results: Vec<Option<Result<Reply, Failure>>> = requests.iter().map(|_| None).collect();
    assert!(requests.len() <= clients.len(), "each request has a client");
    while results.iter().any(Option::is_none) {
        for ((client, request), result) in clients.iter_mut().zip(requests).zip(&mut results) {
            if result.is_none() {
                *result = client.send(request.encode()).err().map(Err);
            }
        }
        let (silent_at, mut is_turned_away) = (Instant::now() + SILENCE, false);
        for (client, result) in clients.iter_mut().zip(&mut results).filter(|(_, result)| result.is_none()) {
            let deadline = began + client.limit;
            let may_change = |reply: &Reply| match &reply.answer {
                // A short outage must not end a backup of hours. The last attempt needs time to name the bucket again.
                Err(it) if it.reason == Refusal::BucketFailed.into() => Instant::now() + SILENCE < deadline,
                answer => answer.as_ref().is_err_and(|it| it.reason.is_worth_a_retry()),
            };
            *result = match client.await_reply(silent_at.min(deadline)).transpose() {
                Some(Ok(reply)) if may_change(&reply) && Instant::now() + PAUSE < deadline => {
                    is_turned_away = true;
                    None
                }
                None if Instant::now() >= deadline => Some(Err(
                    client.failed(&format_args!("no answer within {:?}{}", client.limit, client.hint))
                )),
                result => result,
            };
        }
        if is_turned_away {
            thread::sleep(PAUSE);
        }
    }
    results.into_iter().flatten().collect()
}

/// One connection for each request that may be in flight.
pub(crate) struct Clients(Vec<Client>);

impl FromIterator<Client> for Clients {
    fn from_iter<I: IntoIterator<Item = Client>>(clients: I) -> Self {
        Self(Vec::from_iter(clients))
    }
}

impl Chat for Clients {
    fn has_keys(&self) -> bool {
        self.0.iter().all(|client| client.has_keys)
    }

    fn in_flight(&self) -> usize {
        self.0.len()
    }

    fn replies(&mut self, requests: Vec<Request>) -> Vec<Result<Reply, Failure>> {
        let replies = ask_together(&mut self.0, &requests);
        // Brokers limit the rate of each connection, so all take their turn.
        self.0.rotate_left(requests.len());
        replies
    }

    fn series(&mut self, requests: &[Request]) -> Result<Vec<Index>, Failure> {
        self.0.rotate_left(1);
        let (client, others) = self.0.split_first_mut().expect("there is a client");
        let address = client.addresses[0];
        let reply = client.exchange(series::encode(requests), SILENCE.min(client.limit))?;
        if reply.is_none() {
            // Otherwise each of them would wait for the silent broker in turn.
            others.iter_mut().filter(|other| other.addresses[0] == address).for_each(Client::move_on);
        }
        Ok(reply.as_deref().map(series::decode_reply).unwrap_or_default())
    }
}

#[cfg(test)]
mod tests {
    //! Requests to a fake broker that may not answer.

    use std::sync::mpsc;

    use papo_protocol::clock::{Lamport, WallTime};
    use papo_protocol::query::Users;
    use papo_protocol::wire::Service;
    use papo_protocol::wire::reply::{Failure as Refused, Reason};
    use papo_protocol::wire::request::Body;

    use super::*;

    /// What a client gets from a broker that gives these answers, one after the other.
    fn told(answers: Vec<Option<Vec<u8>>>, limit: Duration) -> Result<Reply, Failure> {
        let mut net = ZmqNet::new(&ZmqContext::new()).expect("a net");
        let socket = net.open(Kind::Router, &SocketOptions::default()).expect("a socket");
        let address = net.bind(socket, "127.0.0.1:0".parse().expect("an address")).expect("a port");
        let (waker, (done, asked)) = (net.waker(), mpsc::channel::<()>());
        thread::scope(|scope| {
            scope.spawn(move || {
                let mut answers = answers.into_iter();
                while asked.try_recv() == Err(mpsc::TryRecvError::Empty) {
                    net.wait(None, &mut Vec::new());
                    while let Some(mut frames) = net.receive(socket) {
                        if let Some(answer) = answers.next().expect("it is not asked again") {
                            *frames.last_mut().expect("a body") = answer;
                            net.send(socket, frames).expect("the asker is there");
                        }
                    }
                }
            });
            let mut client = Client::new(&ZmqContext::new(), &[address.into()], limit).expect("a client");
            let told = client.reply(&Request::new(Body::read(Users {})));
            drop(done);
            waker.wake();
            told
        })
    }

    fn reply(answer: Result<Answer, Reason>) -> Option<Vec<u8>> {
        let answer = answer.map_err(|reason| Refused::new(Service::USERS, reason));
        Some(Reply { time: WallTime::UNIX_EPOCH, clock: Lamport::new(0), index: 0, answer }.encode())
    }

    #[test]
    fn temporary_failures_are_retried_and_refusals_are_final() {
        const PATIENCE: Duration = Duration::from_secs(30);
        let later = || reply(Err(Reason::NotOrdered));
        let answers = vec![later(), later(), reply(Ok(Answer::Users(Vec::new())))];
        assert!(told(answers, PATIENCE).expect("a reply").answer.is_ok());
        let refused = told(vec![reply(Err(Reason::BadRequest))], PATIENCE).expect("a reply").answer;
        assert_eq!(refused.expect_err("a refusal").reason, Reason::BadRequest);
    }

    #[test]
    fn timeouts_and_invalid_answers_are_failures() {
        let silence = told(vec![None], Duration::from_millis(50)).expect_err("nobody answers");
        assert!(silence.to_string().contains("no answer within 50ms"), "{silence}");
        let nonsense = told(vec![Some(b"HTTP/1.1 400".to_vec())], Duration::from_secs(30));
        assert!(nonsense.is_err());
    }
}
