use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::{Duration, Instant};

use papo_transport::{Kind, Net};

use crate::support::{dial, eventually, frames, listen, meet, new_net, receive, send, turn};

/// Runs a test whose waits have no timeout, so that only what is tested can end them. Fails instead of hanging if one never ends.
fn ends(test: impl FnOnce() + Send + 'static) {
    let (running, ended) = mpsc::channel::<()>();
    let thread = thread::spawn(move || {
        let _running = running;
        test();
    });
    assert_eq!(
        ended.recv_timeout(Duration::from_secs(300)),
        Err(RecvTimeoutError::Disconnected),
        "a wait never ends"
    );
    thread.join().unwrap();
}

#[test]
fn a_wait_ends_no_earlier_than_its_timeout_with_nothing_ready() {
    let mut net = new_net();
    let (router, _) = listen(&mut net, Kind::Router);
    let mut ready = vec![router];
    for timeout in [Duration::ZERO, Duration::from_micros(300), Duration::from_millis(30)] {
        let start = Instant::now();
        net.wait(Some(timeout), &mut ready);
        assert!(start.elapsed() >= timeout);
        assert!(ready.is_empty(), "cleared first");
    }
}

#[test]
fn a_wake_from_another_thread_ends_the_wait() {
    ends(|| {
        let mut net = new_net();
        listen(&mut net, Kind::Router);
        let waker = net.waker();
        thread::scope(|scope| {
            let waiting = scope.spawn(move || {
                let mut ready = Vec::new();
                net.wait(None, &mut ready);
                assert!(ready.is_empty());
            });
            waker.wake();
            waiting.join().unwrap();
        });
    });
}

#[test]
fn a_wake_before_a_wait_ends_that_wait() {
    ends(|| {
        let mut net = new_net();
        net.waker().wake();
        net.wait(None, &mut Vec::new());
    });
}

#[test]
fn many_wakes_end_one_wait_and_none_is_lost() {
    ends(|| {
        let mut net = new_net();
        let waker = net.waker();
        for _ in 0..1000 {
            waker.wake();
        }
        net.wait(None, &mut Vec::new());
        let start = Instant::now();
        net.wait(Some(Duration::from_millis(20)), &mut Vec::new());
        assert!(start.elapsed() >= Duration::from_millis(20), "all of them were one");

        // From here on, something is put into a channel before every wake. After each wait all of it must be there.
        let (sender, receiver) = mpsc::channel();
        thread::scope(|scope| {
            for _ in 0..2 {
                let (sender, waker) = (sender.clone(), waker.clone());
                scope.spawn(move || {
                    for _ in 0..5_000 {
                        sender.send(()).unwrap();
                        waker.wake();
                    }
                });
            }
            let mut taken = 0;
            while taken < 10_000 {
                net.wait(None, &mut Vec::new());
                taken += receiver.try_iter().count();
            }
        });
    });
}

#[test]
fn a_waker_outlives_its_net() {
    let waker = new_net().waker();
    waker.wake();
    waker.wake();
}

#[test]
fn a_socket_stays_ready_until_it_is_read_empty() {
    ends(|| {
        let mut net = new_net();
        let (router, address) = listen(&mut net, Kind::Router);
        let dealer = dial(&mut net, Kind::Dealer, address);
        for _ in 0..3 {
            send(&mut net, dealer, &frames(&["x"]));
        }
        let mut ready = Vec::new();
        for _ in 0..3 {
            eventually("it is ready", || {
                net.wait(None, &mut ready);
                ready.contains(&router).then_some(())
            });
            assert!(net.receive(router).is_some());
        }
        assert_eq!(net.receive(router), None);
        net.wait(Some(Duration::ZERO), &mut ready);
        assert!(ready.is_empty());
    });
}

#[test]
fn every_ready_socket_is_reported() {
    ends(|| {
        let mut net = new_net();
        let pairs = [(); 3].map(|()| {
            let (router, address) = listen(&mut net, Kind::Router);
            (router, dial(&mut net, Kind::Dealer, address))
        });
        for (_, dealer) in pairs {
            send(&mut net, dealer, &frames(&["x"]));
        }
        let mut ready = Vec::new();
        eventually("all three are ready", || {
            net.wait(None, &mut ready);
            pairs.iter().all(|(router, _)| ready.contains(router)).then_some(())
        });
        let mut once = ready.clone();
        once.sort();
        once.dedup();
        assert_eq!(once.len(), ready.len(), "each once");
    });
}

#[test]
fn a_message_from_another_thread_ends_the_wait() {
    ends(|| {
        let mut here = new_net();
        let (router, address) = listen(&mut here, Kind::Router);
        thread::scope(|scope| {
            scope.spawn(move || {
                let mut there = new_net();
                let dealer = dial(&mut there, Kind::Dealer, address);
                send(&mut there, dealer, &frames(&["x"]));
                receive(&mut there, dealer);
            });
            let mut ready = Vec::new();
            here.wait(None, &mut ready);
            assert_eq!(ready, [router]);
            let message = here.receive(router).expect("ready means readable");
            here.send(router, message).unwrap();
            turn(&mut here);
        });
    });
}

/// When a message is sent, the library may also process messages that have arrived. The next wait must not sleep although these are there.
#[test]
fn messages_that_arrive_during_sends_are_reported() {
    ends(|| {
        let mut here = new_net();
        let (router, address) = listen(&mut here, Kind::Router);
        thread::scope(|scope| {
            scope.spawn(move || {
                let mut there = new_net();
                let dealer = dial(&mut there, Kind::Dealer, address);
                send(&mut there, dealer, &frames(&["hello"]));
                loop {
                    let message = receive(&mut there, dealer);
                    if message == frames(&["end"]) {
                        return;
                    }
                    send(&mut there, dealer, &message);
                }
            });
            let peer = receive(&mut here, router).swap_remove(0);
            let (mut sent, mut received, mut ready) = (0, 0, Vec::new());
            while received < 3_000 {
                while sent < 3_000 && sent - received < 20 {
                    send(&mut here, router, &vec![peer.clone(), b"echo".to_vec()]);
                    sent += 1;
                }
                here.wait(None, &mut ready);
                // One at a time, so that sends and receives interleave.
                received += u32::from(here.receive(router).is_some());
            }
            send(&mut here, router, &vec![peer, b"end".to_vec()]);
            turn(&mut here);
        });
    });
}

/// Polling does not report the rest of a message that was read in part.
#[test]
fn a_wait_ends_when_a_long_message_has_arrived() {
    ends(|| {
        let (mut here, mut there) = (new_net(), new_net());
        let (router, address) = listen(&mut here, Kind::Router);
        let (dealer, _) = meet((&mut here, router), &mut there, address);
        let long = vec![7; 512 * 1024];
        for _ in 0..10 {
            there.send(dealer, vec![long.clone()]).unwrap();
            let mut ready = Vec::new();
            here.wait(None, &mut ready);
            assert_eq!(ready, [router]);
            assert_eq!(here.receive(router).unwrap()[1], long);
        }
    });
}
