//! Makes up a company: its people, guests and bots, and their channels.

use std::collections::BTreeSet;
use std::ops::Range;

use fastrand::Rng;

use crate::words::zipf;

/// The number of the channel that everybody but the guests is in.
pub(super) const EVERYBODY: usize = 0;
/// People join the channels of their division. A larger company has more divisions, so each page has the same to do.
pub(super) const DIVISION: usize = 1000;
const PEOPLE_PER_CHANNEL: usize = 5;
/// How often a person draws a channel to join, by Zipf's law. Some draws are the same.
const JOINS: usize = 20;
/// A person talks in private with this many neighbours on each side.
const NEIGHBOURS: usize = 3;
const JOINS_OF_A_GUEST: usize = 3;
const PEOPLE_PER_BOT: usize = 200;
const PEOPLE_PER_PROJECT: usize = 100;
/// This person has no page open.
pub(super) const ADMINISTRATOR: usize = 3;

/// A channel or the other person, by number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Conversation {
    Channel(usize),
    Private(usize),
}

/// The people and channels, by number.
pub(super) struct Staff {
    /// The members of each channel, ascending.
    pub(super) members: Vec<Vec<usize>>,
    /// The channels of each person.
    channels: Vec<Vec<usize>>,
    /// The channel of each bot.
    pub(super) bots: Vec<usize>,
}

/// Whether this person has a page open.
pub(super) const fn is_online(person: usize) -> bool {
    person % 10 < 3
}

pub(super) const fn is_guest(person: usize) -> bool {
    person % 33 == 2
}

/// Whether this person reloads their page at the end of the play.
pub(super) const fn reloads(person: usize) -> bool {
    person < 100 && is_online(person) && !is_guest(person)
}

/// Whether the directory may take this person away. Nobody writes to them in private, because that could be refused.
pub(super) const fn may_leave(person: usize) -> bool {
    person % 10 == 6
}

pub(super) const fn is_private(channel: usize) -> bool {
    channel % 4 == 3
}

/// The name of a channel whose work has ended. Nobody opens it, so it can be deleted at any time.
pub(super) fn project(number: usize) -> String {
    format!("projeto-{number}")
}

impl Staff {
    pub(super) fn new(accounts: usize) -> Self {
        let (mut random, count) = (Rng::with_seed(1), accounts / PEOPLE_PER_CHANNEL);
        let bots = (1..count).step_by(PEOPLE_PER_BOT / PEOPLE_PER_CHANNEL).collect();
        let mut staff = Self { members: vec![Vec::new(); count], channels: Vec::new(), bots };
        let per_division = DIVISION / PEOPLE_PER_CHANNEL;
        for person in 0..accounts {
            let first = (1 + person / DIVISION * per_division).min(count - 1);
            let drawn = (0..JOINS).map(|_| first + zipf(&mut random, per_division.min(count - first)));
            let joined: BTreeSet<_> = if is_guest(person) {
                drawn.take(JOINS_OF_A_GUEST).collect()
            } else {
                drawn.chain([EVERYBODY]).collect()
            };
            joined.iter().for_each(|channel| staff.members[*channel].push(person));
            staff.channels.push(joined.into_iter().collect());
        }
        staff
    }

    pub(super) const fn accounts(&self) -> usize {
        self.channels.len()
    }

    pub(super) fn partners(&self, person: usize) -> Vec<usize> {
        let all = self.accounts();
        (1..=NEIGHBOURS)
            .flat_map(|distance| [(person + distance) % all, (person + all - distance) % all])
            .filter(|other| !is_guest(person) && !is_guest(*other) && !may_leave(*other))
            .collect()
    }

    /// Draws one of a person's conversations. Three in ten are private.
    pub(super) fn conversation(&self, person: usize, random: &mut Rng) -> Conversation {
        if random.u8(..10) < 3
            && let Some(partner) = random.choice(self.partners(person))
        {
            Conversation::Private(partner)
        } else {
            Conversation::Channel(self.channels[person][random.usize(..self.channels[person].len())])
        }
    }

    /// The number of open pages and bots that get a message to this conversation, with that of its author.
    pub(super) fn screens(&self, conversation: Conversation) -> usize {
        match conversation {
            Conversation::Channel(channel) => {
                self.members[channel].iter().filter(|it| is_online(**it)).count()
                    + usize::from(self.bots.contains(&channel))
            }
            Conversation::Private(other) => 1 + usize::from(is_online(other)),
        }
    }

    /// The channels of a person, and then their private conversations.
    pub(super) fn conversations(&self, person: usize) -> impl Iterator<Item = Conversation> {
        let channels = self.channels[person].iter().copied().map(Conversation::Channel);
        channels.chain(self.partners(person).into_iter().map(Conversation::Private))
    }

    /// The members of each [project].
    pub(super) fn projects(&self) -> impl ExactSizeIterator<Item = Range<usize>> {
        (0..self.accounts()).step_by(PEOPLE_PER_PROJECT).map(|first| first..self.accounts().min(first + 10))
    }

    /// The people whom this person's page has shown by now: their partners, and whoever writes in their channels.
    pub(super) fn met_by(&self, person: usize) -> BTreeSet<usize> {
        let channels = self.channels[person].iter().filter(|channel| **channel != EVERYBODY);
        let members = channels.flat_map(|channel| &self.members[*channel]).copied();
        members.filter(|member| is_online(*member)).chain(self.partners(person)).chain([person]).collect()
    }

    pub(super) fn owner(&self, channel: usize) -> usize {
        self.members[channel].iter().copied().find(|member| !is_guest(*member)).unwrap_or(ADMINISTRATOR)
    }

    /// The length of the list of people on this person's page.
    pub(super) fn seen_by(&self, person: usize) -> usize {
        if !is_guest(person) {
            return self.accounts();
        }
        self.channels[person]
            .iter()
            .flat_map(|channel| &self.members[*channel])
            .collect::<BTreeSet<_>>()
            .len()
    }
}
