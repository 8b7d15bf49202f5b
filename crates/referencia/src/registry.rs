//! The known servidores: their names, ranks, addresses and heartbeats. Pure: requests and the time go in, replies come out.
//!
//! A rank is permanent. The first request for a name gets the next free rank, from 1; later ones get the same. Nothing is
//! stored, because the servidores' log has the ranks. A servidor with a rank in its log reports it in its request, so a
//! restarted referencia learns it again. A rank from the log takes precedence over one given here. After a restart, a new
//! servidor may get the rank of a member that has not asked yet; then the rank of the new servidor changes. No two names have
//! the same rank at any time.
//!
//! Not done: the rank of a servidor that is gone for good stays taken while this process runs. Services are not told apart:
//! anybody with the services' keys may register a name, up to [`MOST_NAMES`].

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use papo_protocol::wire::referencia::{Listed, ReferenciaReply, ReferenciaRequest};

/// The most names that are remembered: more than any cluster has. Beyond it, new names only replace silent ones whose rank was
/// given here.
pub const MOST_NAMES: usize = 1024;
/// The highest rank that is accepted.
pub const HIGHEST_RANK: u64 = 65_535;
/// The longest address, in bytes.
const ADDRESS_BYTES: usize = 300;

/// All known servidores.
#[derive(Debug)]
pub struct Registry {
    expiry: Duration,
    known: BTreeMap<String, KnownServidor>,
}

#[derive(Debug)]
struct KnownServidor {
    rank: u64,
    claim: Claim,
    address: String,
    last_heard: Instant,
    /// Whether its silence was already reported.
    silent: bool,
}

/// Why a name has its rank.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Claim {
    /// The referencia gave it the next free rank.
    Given,
    /// The servidor has it in its log.
    Held,
}

impl Registry {
    /// Creates an empty registry. Servidores that are silent for `expiry` are no longer listed.
    pub fn new(expiry: Duration) -> Self {
        Self { expiry, known: BTreeMap::new() }
    }

    /// Returns the reply to a request that arrived at `now`.
    pub fn answer(&mut self, request: ReferenciaRequest, now: Instant) -> ReferenciaReply {
        match request {
            ReferenciaRequest::Rank { user, p2p_address, rank } => {
                match self.register(&user, p2p_address, rank, now) {
                    Ok(rank) => ReferenciaReply::Rank(rank),
                    Err(why) => refusal("rank", false, why),
                }
            }
            ReferenciaRequest::Heartbeat { user } => match self.known.get_mut(&user) {
                Some(known) => {
                    known.heard(now);
                    ReferenciaReply::Heartbeat
                }
                None => refusal("heartbeat", true, "Servidor desconhecido. Peça o rank de novo."),
            },
            ReferenciaRequest::List => ReferenciaReply::List(self.list(now)),
        }
    }

    /// Returns the names that have fallen silent since the last call.
    pub fn newly_silent(&mut self, now: Instant) -> Vec<String> {
        let expiry = self.expiry;
        let fell_silent = |known: &KnownServidor| !known.silent && !known.is_live(now, expiry);
        let silent = self.known.iter_mut().filter(|(_, known)| fell_silent(known));
        silent
            .map(|(name, known)| {
                known.silent = true;
                name.clone()
            })
            .collect()
    }

    /// Returns how many servidores are listed, and how many are known.
    pub fn count(&self, now: Instant) -> (usize, usize) {
        (self.known.values().filter(|known| known.is_live(now, self.expiry)).count(), self.known.len())
    }

    fn register(
        &mut self,
        name: &str,
        address: String,
        held: Option<u64>,
        now: Instant,
    ) -> Result<u64, &'static str> {
        if name.chars().any(char::is_control) {
            return Err("Nome inválido.");
        }
        if address.is_empty() || address.len() > ADDRESS_BYTES || address.chars().any(char::is_control) {
            return Err("Endereço inválido.");
        }
        if held.is_some_and(|rank| rank == 0 || rank > HIGHEST_RANK) {
            return Err("Rank inválido.");
        }
        if !self.known.contains_key(name) {
            self.make_room(now)?;
        }
        let (rank, claim) = match held {
            Some(rank) => (self.adopt(name, rank)?, Claim::Held),
            None => match self.known.get(name) {
                Some(known) => (known.rank, known.claim),
                None => (self.next_rank(), Claim::Given),
            },
        };
        let known = KnownServidor { rank, claim, address, last_heard: now, silent: false };
        self.known.insert(name.to_owned(), known);
        Ok(rank)
    }

    /// Frees `rank` for `name`. Fails if another servidor has it in its log as well.
    fn adopt(&mut self, name: &str, rank: u64) -> Result<u64, &'static str> {
        let other = self.known.iter().find(|(other, known)| known.rank == rank && *other != name);
        let Some((other, known)) = other else { return Ok(rank) };
        if known.claim == Claim::Held {
            return Err("Rank de outro servidor.");
        }
        let (other, next) = (other.clone(), self.next_rank());
        if let Some(known) = self.known.get_mut(&other) {
            known.rank = next;
        }
        Ok(rank)
    }

    /// Returns one more than the highest rank, so that after a restart the ranks of members that have not asked again yet stay
    /// free. At the maximum, returns the lowest free rank.
    fn next_rank(&self) -> u64 {
        let highest = self.known.values().map(|known| known.rank).max().unwrap_or(0);
        if highest < HIGHEST_RANK {
            return highest + 1;
        }
        let free = (1..=HIGHEST_RANK).find(|rank| self.known.values().all(|known| known.rank != *rank));
        free.expect("there are more ranks than names")
    }

    fn make_room(&mut self, now: Instant) -> Result<(), &'static str> {
        if self.known.len() < MOST_NAMES {
            return Ok(());
        }
        let expiry = self.expiry;
        let dispensable =
            self.known.iter().filter(|(_, known)| known.claim == Claim::Given && !known.is_live(now, expiry));
        let longest_silent =
            dispensable.min_by_key(|(_, known)| known.last_heard).map(|(name, _)| name.clone());
        match longest_silent.and_then(|name| self.known.remove(&name)) {
            Some(_) => Ok(()),
            None => Err("Servidores demais."),
        }
    }

    fn list(&self, now: Instant) -> Vec<Listed> {
        let live = self.known.iter().filter(|(_, known)| known.is_live(now, self.expiry));
        let mut list: Vec<Listed> = live
            .map(|(name, known)| Listed {
                name: name.clone(),
                rank: known.rank,
                address: known.address.clone(),
            })
            .collect();
        list.sort_by_key(|listed| listed.rank);
        list
    }
}

impl KnownServidor {
    fn heard(&mut self, now: Instant) {
        self.last_heard = now;
        self.silent = false;
    }

    fn is_live(&self, now: Instant, expiry: Duration) -> bool {
        now.saturating_duration_since(self.last_heard) < expiry
    }
}

fn refusal(service: &str, unknown_servidor: bool, why: &str) -> ReferenciaReply {
    ReferenciaReply::Refused { service: service.to_owned(), unknown_servidor, description: why.to_owned() }
}

#[cfg(test)]
mod tests;
