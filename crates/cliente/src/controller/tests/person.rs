//! A user, and the lines that they see.

use papo_client::query::ChannelDirectory;
use serde_json::{Value, json};

use super::*;
use crate::output::{OutputFormat, Paint, Text};

impl Harness {
    /// `ana` has logged in at a terminal or from a script, and nothing else is answered yet.
    pub(super) fn arriving(interactive: bool) -> Self {
        let mut harness = Self::new(Options::default());
        harness.controller.set_interactive(interactive);
        harness.enter("login ana");
        harness.welcome("token");
        harness.tell(Event::Following { channel: "geral".to_owned(), after: 0 });
        harness
    }

    /// `ana` is in `geral`.
    pub(super) fn in_geral(interactive: bool) -> Self {
        let mut harness = Self::arriving(interactive);
        harness.learn(ChannelDirectory::default());
        harness.tell(Event::CaughtUp { upto: 9, missed: 0 });
        harness.wait(0);
        harness.answer_all("unread", &Answer::Read(QueryReply::Unread(Box::default())));
        harness.enter("entrar geral");
        harness.controller.prompt();
        harness.controller.notices();
        harness.notes.asked.borrow_mut().clear();
        harness
    }

    pub(super) fn learn(&mut self, directory: ChannelDirectory) {
        self.answer_all("people", &Answer::Read(QueryReply::People(Box::default())));
        self.answer_all("preferences", &Answer::Read(QueryReply::Preferences(Box::default())));
        let directory = Answer::Read(QueryReply::Directory(directory.into()));
        // Titles are asked for again if a channel was followed meanwhile.
        while self.controller.pending.values().any(|pending| matches!(pending, Pending::Titles)) {
            self.answer_all("directory", &directory);
        }
    }

    /// Delivers a record of a channel, or one that is private to `ana`.
    pub(super) fn deliver(&mut self, index: u64, from: &str, operation: impl Into<Operation>) {
        let record = Record { operation: operation.into(), ..record(index, from, "") };
        let to = record.conversation().expect("it is in one");
        self.tell(Event::Message(Shown { record: record.into(), to, missed: false, own: None }));
    }

    pub(super) fn say(&mut self, index: u64, from: &str, channel: &str, text: &str) {
        self.deliver(index, from, SendToChannel::new(channel.into(), text.into()));
    }

    pub(super) fn wait(&mut self, seconds: u64) {
        self.controller.tick(self.controller.now + Duration::from_secs(seconds));
    }

    /// The keys of the queries for a service so far.
    pub(super) fn queries(&self, service: &str) -> Vec<Value> {
        let keys = |(_, ask): &(RequestId, Ask)| match ask {
            Ask::Read(query) if ask.service().as_str() == service => Some(json!(query)),
            _ => None,
        };
        self.notes.asked.borrow().iter().filter_map(keys).collect()
    }

    /// The new lines of text, without their times.
    pub(super) fn lines(&mut self) -> Vec<String> {
        let (paint, zone) = (Paint::new(false, |_| None), jiff::tz::TimeZone::UTC);
        let text =
            self.print(&OutputFormat::Text(Text { paint, zone, terminal: self.controller.interactive }));
        text.iter().flat_map(|text| text.lines()).map(|line| line.replace("01/01/1970 00:00 ", "")).collect()
    }

    pub(super) fn print(&mut self, format: &OutputFormat) -> Vec<String> {
        let notices = self.controller.notices();
        let tell = |notice| format.tell(notice, self.controller.user(), self.controller.known());
        notices.iter().filter_map(tell).collect()
    }
}
