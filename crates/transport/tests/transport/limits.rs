use std::time::{Duration, Instant};

use papo_transport::{Kind, Net, SendError, SocketOptions};

use crate::support::{dial, eventually, frames, listen, listen_with, meet, new_net, receive, send, turn};

#[test]
fn a_frame_over_the_limit_disconnects_a_peer_until_it_reconnects() {
    let (mut here, mut there) = (new_net(), new_net());
    let options = SocketOptions { max_message: 1000, ..SocketOptions::default() };
    let (router, address) = listen_with(&mut here, Kind::Router, &options);
    let (dealer, before) = meet((&mut here, router), &mut there, address);
    send(&mut there, dealer, &vec![vec![0; 1001]]);
    let after = eventually("the peer to come back", || {
        // Messages sent before the connection breaks are lost with it.
        let _ = there.send(dealer, frames(&["hello again"]));
        turn(&mut there);
        turn(&mut here);
        here.receive(router)
    });
    assert_eq!(after[1..], frames(&["hello again"]));
    assert_ne!(after[0], before, "a new connection is a new peer");
    assert_eq!(here.send(router, vec![before, vec![1]]), Err(SendError::Unroutable));
}

#[test]
fn a_frame_of_exactly_the_limit_arrives() {
    let mut net = new_net();
    let options = SocketOptions { max_message: 1000, ..SocketOptions::default() };
    let (router, address) = listen_with(&mut net, Kind::Router, &options);
    let dealer = dial(&mut net, Kind::Dealer, address);
    // The limit applies to each frame, not to the whole message.
    send(&mut net, dealer, &vec![vec![0; 1000], vec![1; 1000]]);
    assert_eq!(receive(&mut net, router)[1..], [vec![0; 1000], vec![1; 1000]]);
    // A connecting side has no limit, because a link that refused a frame would never reconnect.
    let peer = {
        send(&mut net, dealer, &frames(&["who"]));
        receive(&mut net, router).swap_remove(0)
    };
    net.send(router, vec![peer, vec![2; 100_000]]).unwrap();
    assert_eq!(receive(&mut net, dealer), [vec![2; 100_000]]);
}

#[test]
fn a_dealer_without_readers_becomes_full() {
    let (mut here, mut there) = (new_net(), new_net());
    let small = SocketOptions { send_queue: 10, receive_queue: 10, ..SocketOptions::default() };
    let (router, address) = listen_with(&mut here, Kind::Router, &small);
    let (dealer, _) = meet((&mut here, router), &mut there, address);
    let mut sent = 0;
    // The system's buffers also hold some.
    while there.send(dealer, vec![vec![0; 100_000]]) == Ok(()) {
        sent += 1;
        assert!(sent < 10_000, "never full");
    }
    for _ in 0..sent {
        assert_eq!(receive(&mut here, router)[1].len(), 100_000);
    }
    send(&mut there, dealer, &frames(&["room again"]));
    assert_eq!(receive(&mut here, router)[1], b"room again");
}

#[test]
fn a_router_is_full_per_peer() {
    let (mut here, mut there) = (new_net(), new_net());
    let small = SocketOptions { send_queue: 10, receive_queue: 10, ..SocketOptions::default() };
    let (router, address) = listen_with(&mut here, Kind::Router, &small);
    let [stuck, reader] = [(); 2].map(|()| meet((&mut here, router), &mut there, address));
    let mut sent = 0;
    let full = loop {
        match here.send(router, vec![stuck.1.clone(), vec![0; 100_000]]) {
            Ok(()) => sent += 1,
            Err(error) => break error,
        }
        assert!(sent < 10_000, "never full");
    };
    assert_eq!(full, SendError::Full);
    here.send(router, vec![reader.1.clone(), b"for the other".to_vec()]).unwrap();
    turn(&mut here);
    assert_eq!(receive(&mut there, reader.0), frames(&["for the other"]));
}

/// libzmq checks for disconnected peers at every hundredth frame, and aborts the process if a peer disconnected in the
/// middle of its message.
#[test]
fn a_peer_that_disconnects_with_a_backlog_does_not_affect_others() {
    let (mut here, mut there, mut elsewhere) = (new_net(), new_net(), new_net());
    let (router, address) = listen(&mut here, Kind::Router);
    let (dealer, id) = meet((&mut here, router), &mut there, address);
    for _ in 0..100 {
        here.send(router, [vec![id.clone()], frames(&["1", "2", "3", "4"])].concat()).unwrap();
    }
    turn(&mut here);
    receive(&mut there, dealer);
    drop(here);
    // One thread reads for all sockets of a net. Once it has served a newer connection, it has noticed the end of the older one.
    let (router, address) = listen(&mut elsewhere, Kind::Router);
    meet((&mut elsewhere, router), &mut there, address);
    while there.receive(dealer).is_some() {}
}

#[test]
fn a_paused_peer_is_not_read_for_a_while() {
    let (mut here, mut there) = (new_net(), new_net());
    let (router, address) = listen(&mut here, Kind::Router);
    let [hasty, patient] = [(); 2].map(|()| meet((&mut here, router), &mut there, address));
    eventually("this test to be faster than the pause", || {
        let paused = Instant::now();
        here.pause(router, &hasty.1);
        send(&mut there, hasty.0, &frames(&["too fast"]));
        turn(&mut there);
        send(&mut there, patient.0, &frames(&["in peace"]));
        let heard = [(); 2].map(|()| receive(&mut here, router).swap_remove(1));
        let in_order = heard == [b"in peace", b"too fast"];
        assert!(in_order || paused.elapsed() > Duration::from_millis(200), "{heard:?}");
        in_order.then_some(())
    });
}
