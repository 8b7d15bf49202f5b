//! The sockets that connect without libzmq's thread, against our listening sockets and against libzmq's.

use std::net::SocketAddr;
use std::time::Duration;

use papo_transport::{Keys, Kind, Net, SecretKey, SendError, SocketId, SocketOptions, ZmqContext, ZmqNet};

use crate::support::{dial, eventually, frames, listen, new_net, open, receive, send, turn};

fn service(secret: &SecretKey) -> ZmqContext {
    ZmqContext::with_keys(Keys::listening(secret.clone(), Vec::new(), Vec::new(), Vec::new(), Vec::new()))
        .unwrap()
}

fn keyed() -> ZmqNet {
    ZmqNet::inline(&service(&SecretKey::generate().unwrap())).unwrap()
}

fn plain() -> ZmqNet {
    ZmqNet::inline(&ZmqContext::new()).unwrap()
}

fn listen_again(net: &mut ZmqNet, kind: Kind, address: SocketAddr) -> SocketId {
    let socket = open(net, kind);
    eventually("the port", || net.bind(socket, address).ok());
    socket
}

/// Returns a dealer that is connected to a router of another net, and that router.
fn across(here: &mut ZmqNet, there: &mut ZmqNet, options: &SocketOptions) -> (SocketId, SocketId) {
    let (router, address) = listen(there, Kind::Router);
    let dealer = here.open(Kind::Dealer, options).unwrap();
    here.connect(dealer, address).unwrap();
    eventually("a connection", || {
        turn(there);
        turn(here);
        here.send(dealer, frames(&["hello"])).ok()
    });
    (dealer, router)
}

#[test]
fn messages_of_all_sizes_go_there_and_back() {
    for mut net in [plain(), keyed()] {
        let (router, address) = listen(&mut net, Kind::Router);
        let dealer = dial(&mut net, Kind::Dealer, address);
        for length in [0, 1, 222, 223, 256, 70_000, 1 << 20] {
            let message = vec![vec![7; length], Vec::new(), b"end".to_vec()];
            send(&mut net, dealer, &message);
            let asked = receive(&mut net, router);
            net.send(router, asked).unwrap();
            assert_eq!(receive(&mut net, dealer), message);
        }
    }
}

/// Like a service of an earlier release, libzmq knows only the cipher of RFC 26.
#[test]
fn libzmq_understands_the_handshake_and_the_encrypted_messages() {
    let secret = SecretKey::generate().unwrap();
    let router = zmq::Context::new().socket(zmq::ROUTER).unwrap();
    router.set_curve_server(true).unwrap();
    router.set_curve_secretkey(&zmq::z85_decode(&secret.reveal()).unwrap()).unwrap();
    router.set_rcvtimeo(20_000).unwrap();
    router.bind("tcp://127.0.0.1:*").unwrap();
    let address = router.get_last_endpoint().unwrap().unwrap()["tcp://".len()..].parse().unwrap();
    let mut net = ZmqNet::inline(&service(&secret)).unwrap();
    let dealer = dial(&mut net, Kind::Dealer, address);
    for length in [0, 300, 5000] {
        let message = vec![vec![7; length], b"end".to_vec()];
        send(&mut net, dealer, &message);
        net.flush(dealer);
        router.send_multipart(router.recv_multipart(0).unwrap(), 0).unwrap();
        assert_eq!(receive(&mut net, dealer), message);
    }
}

#[test]
fn a_dealer_reconnects_and_delivers_nothing_late() {
    let mut net = keyed();
    let (router, address) = listen(&mut net, Kind::Router);
    let dealer = dial(&mut net, Kind::Dealer, address);
    send(&mut net, dealer, &frames(&["before"]));
    net.close(router);
    eventually("the dealer to notice", || {
        turn(&mut net);
        (net.send(dealer, frames(&["meanwhile"])) == Err(SendError::Full)).then_some(())
    });
    let router = listen_again(&mut net, Kind::Router, address);
    send(&mut net, dealer, &frames(&["after"]));
    assert_eq!(receive(&mut net, router)[1..], frames(&["after"]));
}

#[test]
fn a_dealer_that_is_not_read_becomes_full_and_loses_nothing() {
    let (mut here, mut there) = (plain(), new_net());
    let (dealer, router) =
        across(&mut here, &mut there, &SocketOptions { send_queue: 10, ..SocketOptions::default() });
    let mut waiting = 1;
    while here.send(dealer, vec![vec![0; 100_000]]).is_ok() {
        here.flush(dealer);
        waiting += 1;
        assert!(waiting < 10_000, "never full");
    }
    eventually("all messages", || {
        turn(&mut here);
        turn(&mut there);
        waiting -= std::iter::from_fn(|| there.receive(router)).count();
        (waiting == 0).then_some(())
    });
}

#[test]
fn the_last_message_of_a_net_arrives() {
    let (mut here, mut there) = (plain(), new_net());
    let (_, router) = across(&mut here, &mut there, &SocketOptions::default());
    drop(here);
    assert_eq!(receive(&mut there, router)[1..], frames(&["hello"]));
}

#[test]
fn a_closed_dealer_sends_more_than_the_system_takes_at_once() {
    let (mut here, mut there) = (plain(), new_net());
    let (dealer, router) = across(&mut here, &mut there, &SocketOptions::default());
    here.flush(dealer);
    // Input that it never receives.
    let hello = receive(&mut there, router);
    there.send(router, hello).unwrap();
    there.flush(router);
    for number in 0..20 {
        here.send(dealer, vec![vec![number; 1 << 20]]).unwrap();
    }
    here.close_after(dealer, Duration::from_secs(3600));
    let ending = std::thread::spawn(|| drop(here));
    for number in 0..20 {
        assert_eq!(receive(&mut there, router)[1][0], number);
    }
    eventually("the end of the net", || {
        turn(&mut there);
        ending.is_finished().then_some(())
    });
}

#[test]
fn a_subscriber_repeats_all_its_topics_to_a_new_proxy() {
    let mut net = keyed();
    let (proxy, address) = listen(&mut net, Kind::ProxyOut);
    let subscriber = dial(&mut net, Kind::Subscribe, address);
    net.subscribe(subscriber, b"!cancelled");
    assert_eq!(receive(&mut net, proxy), frames(&["\x01!cancelled"]));
    net.subscribe(proxy, b"!cancelled");
    net.unsubscribe(subscriber, b"!cancelled");
    assert_eq!(receive(&mut net, proxy), frames(&["\0!cancelled"]));
    // More than its queue holds.
    let topics = 1000..4000;
    for topic in topics.clone() {
        net.subscribe(subscriber, topic.to_string().as_bytes());
    }
    let serve = |net: &mut ZmqNet, proxy| {
        for topic in topics.clone() {
            assert_eq!(receive(net, proxy), frames(&[&format!("\x01{topic}")]));
        }
        net.subscribe(proxy, b"3999");
        net.send(proxy, frames(&["3999", "news"])).unwrap();
        assert_eq!(receive(net, subscriber), frames(&["3999", "news"]));
    };
    serve(&mut net, proxy);
    net.close(proxy);
    let proxy = listen_again(&mut net, Kind::ProxyOut, address);
    serve(&mut net, proxy);
    net.disconnect(subscriber, address);
    assert_eq!(receive(&mut net, proxy), frames(&["\x003999"]));
}

#[test]
fn a_publisher_keeps_one_queue_of_messages_for_a_proxy_that_is_away() {
    let mut net = keyed();
    let (proxy, address) = listen(&mut net, Kind::ProxyIn);
    let publisher =
        net.open(Kind::Publish, &SocketOptions { send_queue: 2, ..SocketOptions::default() }).unwrap();
    net.connect(publisher, address).unwrap();
    eventually("a publication", || {
        net.send(publisher, frames(&["probe"])).unwrap();
        turn(&mut net);
        net.receive(proxy)
    });
    net.close(proxy);
    // Its next attempt shows that it has noticed the end.
    let wrong = listen_again(&mut net, Kind::Router, address);
    eventually("another attempt", || {
        turn(&mut net);
        (net.audience(wrong).garbage > 0).then_some(())
    });
    net.close(wrong);
    for text in ["one", "two", "too many"] {
        net.send(publisher, frames(&[text])).unwrap();
    }
    let proxy = listen_again(&mut net, Kind::ProxyIn, address);
    assert_eq!([(); 2].map(|()| receive(&mut net, proxy)), [frames(&["one"]), frames(&["two"])]);
    net.send(publisher, frames(&["three"])).unwrap();
    assert_eq!(receive(&mut net, proxy), frames(&["three"]));
}

#[test]
fn a_proxy_misses_nothing_during_its_handshake_or_beside_a_frozen_one() {
    let (mut net, mut frozen) = (plain(), plain());
    let ((proxy, address), (other, other_address)) =
        (listen(&mut net, Kind::ProxyIn), listen(&mut frozen, Kind::ProxyIn));
    let publisher = dial(&mut net, Kind::Publish, address);
    net.connect(publisher, other_address).unwrap();
    net.send(publisher, frames(&["early"])).unwrap();
    assert_eq!(receive(&mut net, proxy), frames(&["early"]));
    eventually("the other connection", || {
        turn(&mut net);
        turn(&mut frozen);
        frozen.receive(other)
    });
    // Each burst is more than the kernel takes at once, and less than what is kept for one peer.
    for _ in 0..4 {
        (0..7).for_each(|number| net.send(publisher, vec![vec![number; 1 << 20]]).unwrap());
        (0..7).for_each(|number| assert_eq!(receive(&mut net, proxy)[0][0], number));
    }
}

#[test]
fn nothing_is_sent_until_the_peer_has_the_right_keys() {
    let context = service(&SecretKey::generate().unwrap());
    for (mut wrong, says_so) in [(plain(), false), (keyed(), true)] {
        let mut net = ZmqNet::inline(&context).unwrap();
        let (router, address) = listen(&mut wrong, Kind::Router);
        let dealer = dial(&mut net, Kind::Dealer, address);
        eventually("two attempts", || {
            turn(&mut net);
            turn(&mut wrong);
            assert_eq!(net.send(dealer, frames(&["secret"])), Err(SendError::Full));
            (wrong.audience(router).garbage >= 2).then_some(())
        });
        assert_eq!(context.refusals().of_our_keys(Duration::MAX).contains(&address.to_string()), says_so);
        drop(wrong);
        let router = listen_again(&mut net, Kind::Router, address);
        send(&mut net, dealer, &frames(&["at last"]));
        assert_eq!(receive(&mut net, router)[1..], frames(&["at last"]));
    }
}
