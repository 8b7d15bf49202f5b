//! Which hosts and addresses are on the internet.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};

/// IANA's special-purpose ranges, multicast, and the one cloud metadata address that lies outside them (Azure's).
const SPECIAL_V4: [(Ipv4Addr, u32); 15] = [
    (Ipv4Addr::new(0, 0, 0, 0), 8),
    (Ipv4Addr::new(10, 0, 0, 0), 8),
    (Ipv4Addr::new(100, 64, 0, 0), 10),
    (Ipv4Addr::new(127, 0, 0, 0), 8),
    (Ipv4Addr::new(168, 63, 129, 16), 32),
    (Ipv4Addr::new(169, 254, 0, 0), 16),
    (Ipv4Addr::new(172, 16, 0, 0), 12),
    (Ipv4Addr::new(192, 0, 0, 0), 24),
    (Ipv4Addr::new(192, 0, 2, 0), 24),
    (Ipv4Addr::new(192, 88, 99, 0), 24),
    (Ipv4Addr::new(192, 168, 0, 0), 16),
    (Ipv4Addr::new(198, 18, 0, 0), 15),
    (Ipv4Addr::new(198, 51, 100, 0), 24),
    (Ipv4Addr::new(203, 0, 113, 0), 24),
    (Ipv4Addr::new(224, 0, 0, 0), 3),
];

/// Top-level domains that exist only inside a network, or nowhere: Edge on Android subscribes at `permanently-removed.invalid`.
const PRIVATE_DOMAINS: [&str; 11] = [
    "arpa",
    "corp",
    "home",
    "internal",
    "intranet",
    "invalid",
    "lan",
    "local",
    "localdomain",
    "localhost",
    "svc",
];

/// Whether a host is a public address, or a name that may have one. It must be in lower case, and an IPv6 address in brackets.
pub fn may_be_public(host: &str) -> bool {
    if let Ok(address) = format!("{host}:0").parse::<SocketAddr>() {
        return is_public(address.ip());
    }
    let name = host.strip_suffix('.').unwrap_or(host);
    let is_label = |label: &str| {
        !label.is_empty() && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
    };
    // Resolvers read `127.1` and `0x7f.0.0.0x1` as addresses. No top-level domain starts with a digit.
    let is_public_domain =
        |top: &str| top.starts_with(|c: char| c.is_ascii_alphabetic()) && !PRIVATE_DOMAINS.contains(&top);
    name.split('.').all(is_label) && name.rsplit_once('.').is_some_and(|(_, top)| is_public_domain(top))
}

/// Whether an address is on the internet.
pub fn is_public(address: IpAddr) -> bool {
    match address {
        IpAddr::V4(address) => is_public_v4(address),
        IpAddr::V6(address) => is_public_v6(address),
    }
}

fn is_public_v4(address: Ipv4Addr) -> bool {
    !SPECIAL_V4.iter().any(|(network, bits)| (address.to_bits() ^ network.to_bits()) >> (32 - bits) == 0)
}

fn is_public_v6(address: Ipv6Addr) -> bool {
    match address.segments() {
        // IPv4-mapped, and NAT64, through which a network without IPv4 reaches the internet.
        [0, 0, 0, 0, 0, 0xffff, ..] | [0x64, 0xff9b, 0, 0, 0, 0, ..] => {
            is_public_v4(Ipv4Addr::from_bits(address.to_bits() as u32))
        }
        // Protocol assignments such as Teredo, documentation, 6to4, and ISATAP tunnels.
        [0x2001, 0..0x200 | 0xdb8, ..]
        | [0x3fff, 0..0x1000, ..]
        | [0x2002, ..]
        | [_, _, _, _, 0 | 0x200, 0x5efe, ..] => false,
        [first, ..] => (0x2000..0x4000).contains(&first),
    }
}
