//! Decides which publications are forwarded: each message of the log once, in the log's order.
//!
//! The filter only remembers the last message, so it costs little and never grows. The price is that a message is dropped if
//! it arrives after a later one from another servidor. Our clients notice this by `previous`, and fetch the message.
//!
//! Times in a log never decrease. So an old index with a newer time is of another history: older disks were put back, or a new log
//! has begun. The filter continues from there.
//!
//! Publishers are trusted: anybody with the services' keys may publish.

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Epoch, Index};
use papo_protocol::wire::publication::Publication;
use papo_protocol::wire::stamp::{BadStamp, Stamp};
use papo_protocol::wire::topic::Topic;
use papo_transport::Frames;
use strum::{IntoStaticStr, VariantArray};
use thiserror::Error;

use crate::key::{for_keyless, key};

/// No log grows by this much between two publications, or before the first: at a thousand messages a second it takes 34 years.
const ABSURD: u64 = 1 << 40;

/// The filter: the highest index and epoch forwarded so far.
#[derive(Clone, Debug, Default)]
pub struct FanOut {
    index: Mark,
    epoch: Mark,
    /// Whether the last publication under a public topic needed a pass.
    is_closed: bool,
}

/// A publication to forward.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Forward {
    /// Its kind.
    pub kind: Kind,
    /// The frames for subscribers: the topic's key, which the socket replaces by each subscriber's own spelling, and the payload.
    pub frames: Frames,
    /// The key under which subscribers without a key of the system get it too, if they do.
    pub keyless: Option<Vec<u8>>,
}

/// The kind of a publication, as shown in the metrics.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "snake_case")]
pub enum Kind {
    /// A message of the log.
    Message,
    /// A new coordinator is announced.
    Announcement,
    /// The last index of a topic, repeated regularly.
    Tip,
}

/// Why a publication is not forwarded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Error, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "snake_case")]
pub enum Dropped {
    /// This message, or a later one, was already forwarded.
    #[error("not later than what was forwarded")]
    Stale,
    /// An announcement that was already forwarded. The coordinator repeats it for new proxies.
    #[error("announced already")]
    Repeated,
    /// The frames are not topic, payload, stamp and perhaps a pass.
    #[error("not three or four frames")]
    Frames,
    /// The stamp is invalid, or from a later release.
    #[error("not a stamp of this release")]
    Stamp,
    /// The topic is not for subscribers.
    #[error("not a topic for subscribers")]
    Topic,
    /// The index or epoch is impossibly high. Accepting it would block everything after it.
    #[error("an index or epoch absurdly far ahead")]
    Absurd,
}

impl FanOut {
    /// Creates a filter that has forwarded nothing yet.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Decides on a publication, and returns what to forward.
    ///
    /// # Errors
    /// The reason, if it is not forwarded.
    pub fn take(&mut self, mut frames: Frames) -> Result<Forward, Dropped> {
        let (name, payload, stamp, pass) = match &frames[..] {
            [name, payload, stamp] => (name, payload, stamp, None),
            [name, payload, stamp, pass] => (name, payload, stamp, Some(pass)),
            _ => return Err(Dropped::Frames),
        };
        let topic = Topic::parse(name).ok_or(Dropped::Topic)?;
        let stamp = Stamp::decode(stamp).map_err(|_: BadStamp| Dropped::Stamp)?;
        let kind = match stamp {
            Stamp::Unordered => Kind::Tip,
            Stamp::Index(index) => {
                self.index.advance(index, name, payload)?;
                Kind::Message
            }
            Stamp::Epoch(epoch) => {
                let is_same = epoch == self.epoch();
                self.epoch
                    .advance(epoch, name, payload)
                    .map_err(|why| if is_same { Dropped::Repeated } else { why })?;
                Kind::Announcement
            }
        };
        let key = key(&topic);
        if is_public(&topic) {
            self.is_closed = pass.is_some();
        }
        let keyless = match pass {
            None => Some(for_keyless(&key)),
            Some(pass) if pass.is_empty() => None,
            // The key of a topic ends with its secret.
            Some(pass) => Some(for_keyless(&[&key[..], pass].concat())),
        };
        frames.truncate(2);
        frames[0] = key;
        Ok(Forward { kind, frames, keyless })
    }

    /// Returns whether subscribers without a key need a pass for public topics, as far as the proxy has heard.
    pub fn is_closed(&self) -> bool {
        self.is_closed
    }

    /// Returns the index that was forwarded last, 0 for none.
    pub fn index(&self) -> Index {
        self.index.number
    }

    /// Returns whether any message or announcement has arrived, which shows that the coordinator is connected.
    pub fn has_been_found(&self) -> bool {
        self.index() > 0 || self.epoch() > 0
    }

    /// Returns the epoch that was announced last, 0 for none.
    pub fn epoch(&self) -> Epoch {
        self.epoch.number
    }
}

/// The last message or announcement that was forwarded.
#[derive(Clone, Debug, Default)]
struct Mark {
    /// Its index or epoch.
    number: u64,
    /// Kept encoded, because its time is needed only when a number repeats.
    topic: Vec<u8>,
    payload: Vec<u8>,
    /// The other topics on which it was forwarded: a renamed channel has one for each name.
    aliases: Vec<Vec<u8>>,
}

impl Mark {
    fn advance(&mut self, to: u64, topic: &[u8], payload: &[u8]) -> Result<(), Dropped> {
        if to == self.number && topic != self.topic && !self.aliases.iter().any(|alias| alias == topic) {
            let time = time_of(topic, payload);
            if time.is_some() && time == time_of(&self.topic, &self.payload) {
                self.aliases.push(topic.to_vec());
                return Ok(());
            }
        }
        if to <= self.number {
            let times = time_of(topic, payload).zip(time_of(&self.topic, &self.payload));
            if times.is_none_or(|(new, last)| new <= last) {
                return Err(Dropped::Stale);
            }
        } else if to - self.number > ABSURD {
            return Err(Dropped::Absurd);
        }
        self.number = to;
        self.aliases.clear();
        topic.clone_into(&mut self.topic);
        payload.clone_into(&mut self.payload);
        Ok(())
    }
}

/// Whether it is the topic of a conversation, without a secret.
pub(crate) fn is_public(topic: &Topic) -> bool {
    matches!(topic, Topic::Messages(of) | Topic::Tips(of) if of.secret.is_none())
}

/// When a message was written, or a coordinator began.
fn time_of(topic: &[u8], payload: &[u8]) -> Option<WallTime> {
    match Publication::decode(topic, payload).ok()? {
        Publication::Happened { record, .. } => Some(record.time),
        // An operation of a later release.
        Publication::Tip(tip) => Some(tip.time),
        Publication::Coordinator(announcement) => announcement.since,
        Publication::Signal(..) => None,
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use papo_protocol::clock::Lamport;
    use papo_protocol::wire::publication::Announcement;
    use papo_protocol::{ConversationName, ConversationTopic, Delivery, Record};
    use proptest::collection::vec;
    use proptest::prelude::*;

    use super::*;

    fn key_of(topic: &[u8]) -> Vec<u8> {
        key(&Topic::parse(topic).expect("a topic"))
    }

    fn published(topic: &str, stamp: Stamp) -> Frames {
        vec![topic.as_bytes().to_vec(), b"payload".to_vec(), stamp.encode()]
    }

    fn taken(fan_out: &mut FanOut, stamp: Stamp) -> Result<Kind, Dropped> {
        fan_out.take(published("geral", stamp)).map(|forward| forward.kind)
    }

    #[test]
    fn the_stamp_is_removed() {
        let forward = FanOut::new().take(published("geral", Stamp::Index(1))).expect("forwarded");
        assert_eq!(forward.frames, [key_of(b"geral"), b"payload".to_vec()]);
    }

    #[test]
    fn messages_repeated_by_a_new_coordinator_are_dropped() {
        let mut fan_out = FanOut::new();
        let outcomes = [5, 6, 7, 6, 7, 8].map(|index| taken(&mut fan_out, Stamp::Index(index)).is_ok());
        assert_eq!(outcomes, [true, true, true, false, false, true]);
    }

    #[test]
    fn an_announcement_of_an_overruled_coordinator_is_dropped() {
        let mut fan_out = FanOut::new();
        assert_eq!(taken(&mut fan_out, Stamp::Epoch(3)), Ok(Kind::Announcement));
        assert_eq!(taken(&mut fan_out, Stamp::Epoch(3)), Err(Dropped::Repeated));
        assert_eq!(taken(&mut fan_out, Stamp::Epoch(2)), Err(Dropped::Stale));
        assert_eq!(taken(&mut fan_out, Stamp::Index(1)), Ok(Kind::Message), "indices are counted apart");
    }

    #[test]
    fn an_old_number_is_forwarded_only_with_a_newer_time() {
        let mut fan_out = FanOut::new();
        let outcomes = [(5, 50), (5, 50), (4, 40), (5, 60), (3, 70), (3, 70)].map(|(epoch, second)| {
            let time = WallTime::UNIX_EPOCH.plus(Duration::from_secs(second));
            let (coordinator, clock) = ("servidor-1".to_owned(), Lamport::default());
            let announcement = Announcement { coordinator, epoch, since: Some(time), time, clock };
            let (topic, payload) = Publication::Coordinator(announcement).encode();
            fan_out.take(vec![topic, payload, Stamp::Epoch(epoch).encode()]).is_ok()
        });
        assert_eq!(outcomes, [true, false, false, true, true, false]);
    }

    #[test]
    fn a_message_of_a_renamed_channel_is_forwarded_once_under_each_name() {
        let mut fan_out = FanOut::new();
        let mut forwarded = |index: u64, names: &[&str]| -> Vec<bool> {
            let topic =
                |name: &&str| ConversationTopic::public(ConversationName::Channel((*name).to_owned()));
            let record = Record {
                index,
                time: WallTime::UNIX_EPOCH.plus(Duration::from_secs(index)),
                clock: Lamport::new(index),
                from: "ana".to_owned(),
                operation: papo_fuzz::samples::operation("publish", "geral", "", "oi"),
                request_id: None,
            };
            let aliases = names.iter().map(topic).collect();
            let delivery = Delivery { record, topic: topic(&"geral"), previous: 0, copy: None, aliases };
            let take = |(publication, stamp): (Publication, Stamp)| {
                let (topic, payload) = publication.encode();
                fan_out.take(vec![topic, payload, stamp.encode()]).is_ok()
            };
            Publication::all_of(delivery).into_iter().map(take).collect()
        };
        assert_eq!(forwarded(5, &["sala"]), [true, true]);
        assert_eq!(
            forwarded(5, &["sala", "copa"]),
            [false, false, true],
            "a successor adds what was missing"
        );
        assert_eq!(forwarded(6, &["sala", "copa"]), [true; 3]);
        assert_eq!(forwarded(5, &["sala", "hall"]), [false; 3]);
    }

    #[test]
    fn subscribers_without_a_key_get_a_closed_chat_only_through_the_pass() {
        let keyless = |topic: &str, pass: Option<&str>| {
            let mut frames = published(topic, Stamp::Unordered);
            frames.extend(pass.map(Vec::from));
            let forward = FanOut::new().take(frames).expect("forwarded");
            assert_eq!(forward.frames, [key_of(topic.as_bytes()), b"payload".to_vec()]);
            forward.keyless
        };
        let subscribed = |topic: &str| Some(for_keyless(&key_of(topic.as_bytes())));
        assert_eq!(keyless("geral", None), subscribed("geral"));
        assert_eq!(keyless("geral", Some("1f")), subscribed("channel:geral:1f"));
        assert_eq!(keyless("tip:user:ana", Some("1f")), subscribed("tip:user:ana:1f"));
        assert_eq!(keyless("geral", Some("")), None);
    }

    #[test]
    fn tips_are_always_forwarded() {
        let mut fan_out = FanOut::new();
        for _ in 0..3 {
            assert_eq!(taken(&mut fan_out, Stamp::Unordered), Ok(Kind::Tip));
        }
    }

    #[test]
    fn an_absurd_index_does_not_block_later_messages() {
        let mut fan_out = FanOut::new();
        for absurd in [u64::MAX, 1 << 53, (1 << 40) + 1] {
            assert_eq!(taken(&mut fan_out, Stamp::Index(absurd)), Err(Dropped::Absurd));
            assert_eq!(taken(&mut fan_out, Stamp::Epoch(absurd)), Err(Dropped::Absurd));
        }
        assert_eq!(taken(&mut fan_out, Stamp::Index(7)), Ok(Kind::Message));
        assert_eq!(taken(&mut fan_out, Stamp::Index(7 + (1 << 40))), Ok(Kind::Message));
    }

    #[test]
    fn invalid_publications_are_dropped_with_their_reason() {
        let mut fan_out = FanOut::new();
        let stamp = Stamp::Index(1).encode();
        let two = vec![b"geral".to_vec(), b"payload".to_vec()];
        let five = vec![b"geral".to_vec(), b"payload".to_vec(), stamp, vec![], vec![]];
        for frames in [vec![], two, five] {
            assert_eq!(fan_out.take(frames), Err(Dropped::Frames));
        }
        let unstamped = vec![b"geral".to_vec(), b"payload".to_vec(), b"stamp".to_vec()];
        assert_eq!(fan_out.take(unstamped), Err(Dropped::Stamp));
        for topic in ["", "replication", "replication:1"] {
            assert_eq!(fan_out.take(published(topic, Stamp::Unordered)), Err(Dropped::Topic));
        }
        assert_eq!((fan_out.index(), fan_out.epoch()), (0, 0));
    }

    proptest! {
        #[test]
        fn forwarded_indices_and_epochs_only_grow(
            stamps in vec((0..3u8, prop_oneof![0..50u64, any::<u64>()]), 0..200),
        ) {
            let mut fan_out = FanOut::new();
            let (mut index, mut epoch) = (0, 0);
            for (kind, number) in stamps {
                let stamp = match kind {
                    0 => Stamp::Index(number),
                    1 => Stamp::Epoch(number),
                    _ => Stamp::Unordered,
                };
                match (stamp, taken(&mut fan_out, stamp)) {
                    (Stamp::Index(new), Ok(_)) => {
                        prop_assert!(new > index);
                        index = new;
                    }
                    (Stamp::Epoch(new), Ok(_)) => {
                        prop_assert!(new > epoch);
                        epoch = new;
                    }
                    (Stamp::Unordered, outcome) => prop_assert_eq!(outcome, Ok(Kind::Tip)),
                    (_, Err(_)) => {}
                }
                prop_assert_eq!((fan_out.index(), fan_out.epoch()), (index, epoch));
            }
        }

        /// Topic and payload are forwarded unchanged, and a corrupted stamp never raises the highest index unless it is forwarded.
        #[test]
        fn corrupted_publications_are_dropped_or_forwarded_as_they_are(
            number in 0..100_u64,
            at in 0..3_usize,
            corruptions in papo_fuzz::corruptions(),
        ) {
            let mut frames = published("geral", Stamp::Index(number));
            frames[at] = papo_fuzz::corrupted(&frames[at], &Stamp::Epoch(number).encode(), &corruptions);
            let mut fan_out = FanOut::new();
            if let Ok(forward) = fan_out.take(frames.clone()) {
                prop_assert_eq!(&forward.frames[..], &[key_of(&frames[0]), frames[1].clone()]);
            } else {
                prop_assert_eq!((fan_out.index(), fan_out.epoch()), (0, 0));
            }
        }

        #[test]
        fn no_frames_cause_a_panic(frames in vec(vec(any::<u8>(), 0..12), 0..5)) {
            let _ = FanOut::new().take(frames);
        }
    }
}
