//! Sockets with keys: our listening sockets against libzmq's connecting ones.

use std::time::Duration;

use papo_transport::{
    Admits, BindError, Frames, Keys, Kind, Net, SecretKey, SendError, SocketId, SocketOptions, ZmqContext,
    ZmqNet, is_trusted, is_unlimited,
};

use crate::support::{anywhere, eventually, frames, new_net, open, receive, turn};

/// The secret keys of all parties.
struct System {
    services: SecretKey,
    operators: SecretKey,
    clients: SecretKey,
    gateways: SecretKey,
}

impl System {
    fn new() -> Self {
        let [services, operators, clients, gateways] =
            std::array::from_fn(|_| SecretKey::generate().unwrap());
        Self { services, operators, clients, gateways }
    }

    fn service(&self) -> ZmqNet {
        self.service_after(Vec::new())
    }

    /// The keys of a service that still accepts older keys.
    fn service_after(&self, older: Vec<SecretKey>) -> ZmqNet {
        with(self.service_keys(older))
    }

    fn service_keys(&self, older: Vec<SecretKey>) -> Keys {
        let [operators, clients, gateways] =
            [&self.operators, &self.clients, &self.gateways].map(|secret| vec![secret.public()]);
        Keys::listening(self.services.clone(), older, operators, clients, gateways)
    }

    fn operator(&self) -> ZmqNet {
        with(Keys::connecting(self.operators.clone(), self.services.public()))
    }

    fn client(&self) -> ZmqNet {
        with(Keys::connecting(self.clients.clone(), self.services.public()))
    }

    fn gateway(&self) -> ZmqNet {
        with(Keys::connecting(self.gateways.clone(), self.services.public()))
    }
}

fn with(keys: Keys) -> ZmqNet {
    ZmqNet::new(&ZmqContext::with_keys(keys).unwrap()).unwrap()
}

fn open_for(net: &mut ZmqNet, kind: Kind, admits: Admits) -> SocketId {
    net.open(kind, &SocketOptions { admits, ..SocketOptions::default() }).unwrap()
}

/// Sends from a dealer until a message has arrived. Returns `None` if an honest dealer got through first.
fn arrives(router: (&mut ZmqNet, SocketId), stranger: &mut ZmqNet, honest: &mut ZmqNet) -> Option<Frames> {
    let (here, socket) = router;
    let address = here.bind(socket, anywhere()).unwrap();
    let suspect = open(stranger, Kind::Dealer);
    stranger.connect(suspect, address).unwrap();
    for _ in 0..50 {
        // Long enough for a handshake on this host; the honest one below is the measure.
        turn(stranger);
        turn(here);
        assert_eq!(stranger.send(suspect, frames(&["let me in"])), Err(SendError::Full), "never connected");
    }
    let known = open(honest, Kind::Dealer);
    honest.connect(known, address).unwrap();
    eventually("the honest one", || {
        turn(here);
        turn(honest);
        let _ = stranger.send(suspect, frames(&["let me in"]));
        honest.send(known, frames(&["honest"])).ok()
    });
    let first = receive(here, socket);
    (first[1] != b"honest").then_some(first)
}

/// Sends one request, and waits for the answer. Returns the id of the connection.
fn talk(service: &mut ZmqNet, router: SocketId, other: &mut ZmqNet) -> Vec<u8> {
    let address = service.bind(router, anywhere()).unwrap();
    let request = open(other, Kind::Request);
    other.connect(request, address).unwrap();
    other.send(request, frames(&["?"])).unwrap();
    let question = receive(service, router);
    assert_eq!(question[3], b"?");
    let id = question[0].clone();
    service.send(router, question).unwrap();
    turn(service);
    assert_eq!(receive(other, request), frames(&["?"]));
    id
}

#[test]
fn each_credential_is_accepted_by_its_services() {
    let system = System::new();
    for (admits, mut other) in [
        (Admits::Services, system.service()),
        (Admits::Operators, system.operator()),
        (Admits::Clients, system.operator()),
        (Admits::Clients, system.client()),
        (Admits::Clients, system.gateway()),
        (Admits::Anybody, system.client()),
        (Admits::Anybody, new_net()),
    ] {
        let mut service = system.service();
        let router = open_for(&mut service, Kind::Router, admits);
        talk(&mut service, router, &mut other);
    }
}

#[test]
fn only_a_key_exempts_from_rate_limits_and_a_gateway_is_not_trusted() {
    let system = System::new();
    for (mut other, trusted, unlimited) in [
        (new_net(), false, false),
        (system.client(), false, false),
        (system.gateway(), false, true),
        (system.operator(), true, true),
    ] {
        let mut service = system.service();
        let router = open_for(&mut service, Kind::Router, Admits::Anybody);
        let id = talk(&mut service, router, &mut other);
        assert_eq!((is_trusted(&id), is_unlimited(&id)), (trusted, unlimited));
    }
}

#[test]
fn peers_with_unknown_keys_are_ignored() {
    let (system, other) = (System::new(), System::new());
    // A stranger who knows the services' public key, as every client does, and has a key of their own.
    let guesser = Keys::connecting(SecretKey::generate().unwrap(), system.services.public());
    for (admits, mut stranger) in [
        (Admits::Services, new_net()),
        (Admits::Services, system.client()),
        (Admits::Services, system.operator()),
        (Admits::Operators, system.client()),
        (Admits::Clients, new_net()),
        (Admits::Clients, other.client()),
        (Admits::Clients, other.service()),
        (Admits::Clients, with(guesser)),
    ] {
        let mut service = system.service();
        let router = open_for(&mut service, Kind::Router, admits);
        let heard = arrives((&mut service, router), &mut stranger, &mut system.service());
        assert_eq!(heard, None, "{admits:?}");
    }
}

#[test]
fn both_sides_learn_of_refused_keys_and_connect_once_the_service_has_the_right_ones() {
    let right = System::new();
    // The first fails at HELLO, the second at INITIATE.
    for wrong in [System::new(), System { services: right.services.clone(), ..System::new() }] {
        for kind in [Kind::Dealer, Kind::Request, Kind::Publish, Kind::Subscribe] {
            let listening = match kind {
                Kind::Publish => Kind::ProxyIn,
                Kind::Subscribe => Kind::ProxyOut,
                _ => Kind::Router,
            };
            let keys = [
                wrong.service_keys(Vec::new()),
                Keys::connecting(right.clients.clone(), right.services.public()),
            ];
            let [refusing, refused] = keys.map(|keys| ZmqContext::with_keys(keys).unwrap());
            let [mut service, mut client] = [&refusing, &refused].map(|it| ZmqNet::new(it).unwrap());
            let socket = open_for(&mut service, listening, Admits::Clients);
            let address = service.bind(socket, anywhere()).unwrap();
            let link = open(&mut client, kind);
            client.subscribe(link, b"geral");
            client.connect(link, address).unwrap();
            let by = eventually("the refusal", || {
                turn(&mut service);
                turn(&mut client);
                refused.refusals().of_our_keys(Duration::MAX).pop()
            });
            assert_eq!(by, address.to_string());
            assert_eq!(refusing.refusals().of_their_keys(Duration::MAX), ["127.0.0.1"]);

            drop(service);
            let mut service = right.service();
            let socket = open_for(&mut service, listening, Admits::Clients);
            eventually("the port is free", || service.bind(socket, address).ok());
            let heard = eventually(&format!("a message from a {kind:?}"), || {
                if kind != Kind::Subscribe {
                    let _ = client.send(link, frames(&["geral"]));
                }
                turn(&mut client);
                turn(&mut service);
                service.receive(socket)
            });
            assert!(heard.last().unwrap().ends_with(b"geral"), "{heard:?}");
        }
    }
}

#[test]
fn a_refusal_that_comes_after_its_socket_was_closed_stalls_no_other() {
    let (system, mut client) = (System::new(), System::new().client());
    let mut service = system.service();
    let router = open(&mut service, Kind::Router);
    let address = service.bind(router, anywhere()).unwrap();
    for refusals in 1..=2 {
        let request = open(&mut client, Kind::Request);
        client.connect(request, address).unwrap();
        client.send(request, frames(&["?"])).unwrap();
        client.close_after(request, Duration::from_secs(60));
        eventually("another refusal", || {
            turn(&mut service);
            (service.audience(router).garbage >= refusals).then_some(())
        });
    }
}

#[test]
fn services_accept_the_previous_keys() {
    let before = System::new();
    let after = System { services: SecretKey::generate().unwrap(), ..System::new() };
    let after = System { clients: before.clients.clone(), ..after };
    let mut service = after.service_after(vec![before.services.clone()]);
    for mut client in [before.client(), after.client()] {
        let router = open_for(&mut service, Kind::Router, Admits::Clients);
        talk(&mut service, router, &mut client);
    }
}

#[test]
fn a_proxy_accepts_publications_only_from_services() {
    let system = System::new();
    let mut proxy = system.service();
    let input = open(&mut proxy, Kind::ProxyIn);
    let address = proxy.bind(input, anywhere()).unwrap();
    let (mut client, mut service) = (system.client(), system.service());
    let [forger, servidor] = [&mut client, &mut service].map(|net| {
        let publish = open(net, Kind::Publish);
        net.connect(publish, address).unwrap();
        publish
    });
    let heard = eventually("a publication", || {
        let _ = client.send(forger, frames(&["geral", "forged"]));
        let _ = service.send(servidor, frames(&["geral", "said"]));
        turn(&mut proxy);
        proxy.receive(input)
    });
    assert_eq!(heard, frames(&["geral", "said"]));
}

#[test]
fn only_subscribers_with_keys_of_the_system_are_served() {
    let (system, other) = (System::new(), System::new());
    let mut service = system.service();
    let proxy = open_for(&mut service, Kind::ProxyOut, Admits::Clients);
    let address = service.bind(proxy, anywhere()).unwrap();
    let mut strangers = [new_net(), other.client()];
    for stranger in &mut strangers {
        let subscriber = open(stranger, Kind::Subscribe);
        stranger.connect(subscriber, address).unwrap();
        stranger.subscribe(subscriber, b"stranger");
    }
    let mut client = system.client();
    let subscriber = open(&mut client, Kind::Subscribe);
    client.connect(subscriber, address).unwrap();
    client.subscribe(subscriber, b"geral");
    client.subscribe(subscriber, b"user:ana");
    for topic in ["geral", "user:ana"] {
        let asked = eventually("a subscription", || {
            turn(&mut service);
            strangers.iter_mut().for_each(turn);
            service.receive(proxy)
        });
        assert_eq!(asked, frames(&[&format!("\x01{topic}")]));
        service.subscribe(proxy, topic.as_bytes());
    }
    // Short and long frames, and more than one round of counters.
    for length in [0, 1, 254, 300, 100_000] {
        let message = vec![b"user:ana".to_vec(), vec![7; length], b"end".to_vec()];
        service.send(proxy, message.clone()).unwrap();
        turn(&mut service);
        assert_eq!(receive(&mut client, subscriber), message);
    }
    client.unsubscribe(subscriber, b"geral");
    let cancelled = eventually("a cancellation", || {
        turn(&mut client);
        turn(&mut service);
        service.receive(proxy)
    });
    assert_eq!(cancelled, frames(&["\0geral"]));
}

#[test]
fn a_subscriber_with_keys_is_never_served_unencrypted() {
    let system = System::new();
    let mut service = new_net();
    let proxy = open(&mut service, Kind::ProxyOut);
    let address = service.bind(proxy, anywhere()).unwrap();
    let (mut keyed, mut plain) = (system.client(), new_net());
    for (net, topic) in [(&mut keyed, b"keyed"), (&mut plain, b"plain")] {
        let subscriber = open(net, Kind::Subscribe);
        net.connect(subscriber, address).unwrap();
        net.subscribe(subscriber, topic);
    }
    let asked = eventually("a subscription", || {
        turn(&mut keyed);
        turn(&mut plain);
        turn(&mut service);
        service.receive(proxy)
    });
    assert_eq!(asked, frames(&["\x01plain"]));
}

#[test]
fn only_services_can_listen_and_never_unprotected_by_accident() {
    let system = System::new();
    let mut client = system.client();
    for kind in [Kind::Router, Kind::ProxyOut] {
        let socket = open(&mut client, kind);
        assert!(matches!(client.bind(socket, anywhere()), Err(BindError::NoSecretKey(_))));
    }
    let mut service = system.service();
    let reply = open(&mut service, Kind::Reply);
    assert!(matches!(service.bind(reply, anywhere()), Err(BindError::OnlyInTheClear(_))));
}
