//! A simple model of a proxy: it forwards each index once, in order, and remembers what it forwarded.

use papo_protocol::Delivery;
use papo_protocol::log::Index;

#[derive(Debug, Default)]
pub struct Proxy {
    last: Index,
    pub forwarded: Vec<Index>,
    /// The number of publications whose index was not higher than the one before.
    pub repeated: usize,
}

impl Proxy {
    /// Takes a publication, and returns whether it is forwarded.
    pub fn take(&mut self, delivery: &Delivery) -> bool {
        let index = delivery.record.index;
        let grows = index > self.last;
        if grows {
            self.last = index;
            self.forwarded.push(index);
        } else {
            self.repeated += 1;
        }
        grows
    }
}
