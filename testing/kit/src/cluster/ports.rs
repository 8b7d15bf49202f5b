//! Free ports that stay free.

use std::net::{Ipv4Addr, TcpListener, UdpSocket};
use std::ops::Range;
use std::sync::Mutex;

/// Below the range that the kernel uses for outgoing connections, which starts at 32768 on Linux. A service that is killed and
/// started again therefore finds its port free, unless another program has taken that port.
const ALL: Range<u16> = 20_000..32_000;
/// The number of ports that a process reserves at a time.
const BLOCK: u16 = 120;

/// What is left of the block that this process reserved last.
static LEFT: Mutex<Range<u16>> = Mutex::new(ALL.start..ALL.start);

/// Reserves a block from `first` on. It belongs to the process that has its first port for UDP, which nothing else uses.
fn reserve(first: u16) -> Option<Range<u16>> {
    let mut blocks = (first..ALL.end).step_by(BLOCK.into());
    // The sockets stay open until this process ends.
    let is_free = |first: &u16| UdpSocket::bind((Ipv4Addr::LOCALHOST, *first)).map(std::mem::forget).is_ok();
    blocks.find(is_free).map(|first| first..first + BLOCK)
}

/// Returns a port of 127.0.0.1 that is free. No process gets it again from here while this one runs.
///
/// # Panics
/// If no port is free.
pub fn free_port() -> u16 {
    free_ports(1)
}

/// Returns the first of `count` consecutive free ports, like [`free_port`].
///
/// # Panics
/// If there are not enough consecutive free ports.
pub fn free_ports(count: u16) -> u16 {
    let mut left = LEFT.lock().expect("there were enough ports so far");
    loop {
        while left.len() < count.into() {
            *left = reserve(left.end).unwrap_or_else(|| panic!("no {count} ports in a row are free"));
        }
        let first = left.start;
        left.start += count;
        if (first..first + count).all(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok()) {
            return first;
        }
    }
}
