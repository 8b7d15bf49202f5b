//! What a page of a large chat looks at. There, most signals concern something else, and sending each at once would cost more than the
//! messages do.

use papo_client::{Event, Signal};

/// The user of a page, and the channel that it shows.
#[derive(Debug)]
pub(crate) struct Focus {
    pub(crate) user: Box<str>,
    pub(crate) channel: Option<Box<str>>,
}

/// When a page needs an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Need {
    Now,
    /// With the next event that it needs now, or at the next tick of its connection.
    Later,
    Never,
}

impl Focus {
    pub(super) fn need(&self, event: &Event) -> Need {
        match event {
            Event::Signal(Signal::Typing { channel: Some(channel), .. })
                if self.channel.as_deref() != Some(channel) =>
            {
                Need::Never
            }
            // The page would wait up to a minute before it fetches that person.
            Event::Signal(Signal::Person { user }) if *user != *self.user => Need::Later,
            Event::Progress(_) => Need::Later,
            _ => Need::Now,
        }
    }
}
