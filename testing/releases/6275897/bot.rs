//! A bot that was written against `papo-client` of release 6275897. Never change it: if it does not compile or work, correct the library.

use std::collections::VecDeque;
use std::error::Error;
use std::time::Duration;

use papo_client::operation::{
    CreateChannel, DeleteMessage, EditMessage, Extensions, Join, LevelChoice, Pin, React, SendMessage,
    SendToChannel, SetNotifyLevel, SetSubject,
};
use papo_client::query::{MarkRead, Messages, Preferences, QueryReply, Search, Typing, Unread};
use papo_client::{
    Answer, Answered, Ask, ChannelInfo, Client, ClientSettings, ConversationName, Event, Events, Failure,
    Features, Handle, HistoryPage, MessageList, NotifyLevel, Operation, PageRange, Reason, Record, Refusal,
    RequestId, RequestOutcome, Rights, Saved, Secret, Service, SessionId, SessionOptions, Shown, Signal,
    Timing, json, mentioned, posted_message, transfer,
};
use papo_transport::ZmqContext;
use papo_wire::request::Request;

pub const NAME: &str = "ajudante";
pub const CHANNEL: &str = "oficina";
const PATIENCE: Duration = Duration::from_secs(60);

type Result<T> = std::result::Result<T, Box<dyn Error + Send + Sync>>;

/// Answers commands until `!quit`, and returns the state from which a later run resumes.
pub fn run(broker: &str, proxy: &str, state: Option<&str>) -> Result<String> {
    let settings = ClientSettings {
        brokers: vec![broker.parse()?],
        proxies: vec![proxy.parse()?],
        refresh: Duration::from_secs(5),
    };
    let (handle, events) = Client::start(&ZmqContext::new(), &settings)?;
    let timing = Timing { deadline: PATIENCE, ..Timing::default() };
    let session = handle.open(SessionOptions { timing, progress: true, from_now: false });
    let saved: Option<Saved> = state.map(serde_json::from_str).transpose()?;
    let mut bot = Bot { handle, events, session, backlog: VecDeque::new(), saved: Saved::default() };

    let password = saved.is_none().then(|| Secret::from("senha do ajudante".to_owned()));
    bot.ask(Ask::Login { user: NAME.to_owned(), saved, password, invitation: None, register: true })?;
    if state.is_none() {
        bot.ask(CreateChannel { channel: CHANNEL.into(), private: false })?;
        bot.ask(Join { channel: CHANNEL.into() })?;
        bot.ask(SetNotifyLevel { channel: Some(CHANNEL.into()), with: None, level: LevelChoice::All })?;
        bot.ask(SetSubject { channel: CHANNEL.into(), subject: Some("Commands begin with !".into()) })?;
    }
    bot.serve()?;
    bot.handle.close(session);
    bot.handle.stop();
    Ok(serde_json::to_string(&bot.saved)?)
}

struct Bot {
    handle: Handle,
    events: Events,
    session: SessionId,
    /// Events that arrived while an answer was awaited.
    backlog: VecDeque<Event>,
    saved: Saved,
}

impl Bot {
    fn serve(&mut self) -> Result<()> {
        let mut quit = None;
        loop {
            let event = match self.backlog.pop_front() {
                Some(event) => event,
                None => self.events.next_within(PATIENCE)?.1,
            };
            match event {
                Event::Message(Shown { record, own: None, .. }) if record.text() == Some("!quit") => {
                    quit = Some(record.index);
                }
                Event::Message(shown) if shown.record.from != NAME => self.obey(&shown)?,
                Event::Signal(Signal::Typing { user, .. }) => println!("{user} is typing"),
                Event::SessionRejected(failure) => return Err(failure.to_string().into()),
                Event::Progress(saved) => self.saved = saved,
                _ => {}
            }
            // The state must cover `!quit`, or the next run would obey it again.
            if quit.is_some_and(|index| self.saved.channels.get(CHANNEL).is_some_and(|shown| *shown >= index))
            {
                return Ok(());
            }
        }
    }

    fn obey(&mut self, shown: &Shown) -> Result<()> {
        let record: &Record = &shown.record;
        let is_message = matches!(record.operation, Operation::SendToChannel(_) | Operation::SendMessage(_));
        let Some(command) = record.text().filter(|_| is_message).and_then(|text| text.strip_prefix('!'))
        else {
            return Ok(());
        };
        let (command, argument) = command.split_once(' ').unwrap_or((command, ""));
        let mut extensions = Extensions::reply(record.thread().unwrap_or(record.index));
        let text = match command {
            "ping" if shown.missed => "late pong".to_owned(),
            "ping" => "pong".to_owned(),
            "json" => json::message(shown)["text"].to_string(),
            "link" => posted_message(record).ok_or("it is no message")?.link,
            "mark" => self.mark(record)?,
            "shout" => self.shout(record, &mut extensions)?,
            _ => self.look_up(command, argument, record)?,
        };
        let operation: Operation = match &shown.to {
            ConversationName::Channel(channel) => {
                SendToChannel { channel: channel.as_str().into(), message: text.into(), extensions }.into()
            }
            ConversationName::User(_) => {
                SendMessage { dst: record.from.as_str().into(), message: text.into(), extensions }.into()
            }
        };
        // Under this id, a second run would not answer twice.
        let id = RequestId::from(format!("answer-{}", record.index).as_str());
        self.handle.ask_as(self.session, id.clone(), Ask::Do(operation), Some(PATIENCE));
        stored(self.wait_for(&id)?.outcome).map(drop)
    }

    /// Reacts to the message and pins it. Posts a draft which it edits, and one which it deletes.
    fn mark(&mut self, record: &Record) -> Result<String> {
        self.ask(Ask::read(Typing { channel: Some(CHANNEL.into()), with: None, thread: None }))?;
        self.ask(React::new(record.index, "🎉", false))?;
        self.ask(Pin::new(record.index, false))?;
        let draft = || SendToChannel::new(CHANNEL.into(), "draft".into());
        let (edited, deleted) = (self.answered(draft())?.index, self.answered(draft())?.index);
        self.ask(EditMessage::new(edited, "final".into()))?;
        self.ask(DeleteMessage::new(deleted))?;
        self.ask(Ask::read(MarkRead {
            channel: Some(CHANNEL.into()),
            with: None,
            thread: None,
            upto: deleted,
        }))?;
        Ok("marked".to_owned())
    }

    /// Attaches the file of the message in upper case.
    fn shout(&mut self, record: &Record, extensions: &mut Extensions) -> Result<String> {
        let file = record.files().next().ok_or("it has no file")?;
        let mut call = |body| {
            let request =
                Request { session: Some(self.saved.token.clone()), seen: record.index, ..Request::new(body) };
            transfer::call_until(&self.handle, request, || false)
        };
        let mut bytes = Vec::new();
        transfer::download(&mut call, file.id, file.size, false, &mut bytes)?;
        bytes.make_ascii_uppercase();
        let copy = transfer::upload(&mut call, &file.name.to_uppercase(), file.size, bytes.as_slice())?;
        extensions.files.push(copy.into());
        Ok(format!("{} bytes", transfer::describe(&mut call, copy, false)?.received))
    }

    fn look_up(&mut self, command: &str, argument: &str, record: &Record) -> Result<String> {
        let mut list =
            MessageList::new(NAME, Messages { channel: Some(CHANNEL.into()), ..Messages::default() });
        let ask = match command {
            "who" => Ask::Users,
            "channels" => Ask::Channels,
            "about" => Ask::About { channel: argument.to_owned() },
            "features" => Ask::Features,
            "history" => Ask::History {
                of: ConversationName::Channel(CHANNEL.to_owned()),
                page: PageRange::Before(record.index),
                limit: 200,
            },
            "pins" => Ask::read(list.first_page()),
            "search" => Ask::read(Search {
                query: argument.to_owned(),
                before: Some(record.index),
                ..Search::default()
            }),
            "unread" => Ask::read(Unread {}),
            "level" => Ask::read(Preferences {}),
            _ => json::ask(&format!(r#"{{"service": "{command}"}}"#))?.1,
        };
        let Answered { service, index, outcome, .. } = self.answered(ask)?;
        if let Some(Failure { reason: Reason::Refused(Refusal::NoSuchChannel), .. }) = outcome.failure() {
            return Ok(if service == Service::ABOUT { "no such channel" } else { "refused" }.to_owned());
        }
        Ok(match stored(outcome)? {
            Answer::Users(users) => mentioned(argument, users.iter().map(String::as_str)).unwrap_or_default(),
            Answer::Channels(channels) => channels.join(" "),
            Answer::About(about) => {
                let ChannelInfo { subject, owner, users, .. } = *about;
                format!(
                    "{} ({}): {}",
                    subject.unwrap_or_default(),
                    owner.unwrap_or_default(),
                    users.join(" ")
                )
            }
            Answer::Features(Features { services, .. }) => {
                services.iter().any(|it| it == argument).to_string()
            }
            Answer::History(HistoryPage { messages, .. }) => {
                messages.iter().find_map(|it| it.record.text()).unwrap_or_default().to_owned()
            }
            Answer::Read(QueryReply::Messages(page)) => {
                let Rights { others, .. } = page.may.clone();
                list.add_page(index, *page);
                let pins: Vec<_> =
                    list.messages().filter(|it| it.pinned).filter_map(|it| it.message.clone()).collect();
                format!("{}; may pin: {}", pins.join(" "), others.iter().any(|it| it == "pin"))
            }
            Answer::Read(QueryReply::Search(page)) => {
                page.messages.iter().map(|hit| hit.message.user.as_str()).collect::<Vec<_>>().join(" ")
            }
            Answer::Read(QueryReply::Unread(counts)) => {
                let here = counts.conversations.iter().find(|it| it.channel.as_deref() == Some(CHANNEL));
                here.map_or(0, |it| it.unread).to_string()
            }
            Answer::Read(QueryReply::Preferences(chosen)) => {
                let hears_all = chosen.conversations.iter().any(|it| it.level == NotifyLevel::All);
                if hears_all { "all" } else { "some" }.to_owned()
            }
            _ => service.as_str().to_owned(),
        })
    }

    fn ask(&mut self, ask: impl Into<Ask>) -> Result<Answer> {
        stored(self.answered(ask)?.outcome)
    }

    fn answered(&mut self, ask: impl Into<Ask>) -> Result<Answered> {
        let id = self.handle.ask(self.session, ask);
        self.wait_for(&id)
    }

    fn wait_for(&mut self, id: &RequestId) -> Result<Answered> {
        loop {
            match self.events.next().ok_or("the client has ended")? {
                (_, Event::Answered(answered)) if answered.request == *id => return Ok(answered),
                (_, event) => self.backlog.push_back(event),
            }
        }
    }
}

fn stored(outcome: RequestOutcome) -> Result<Answer> {
    match outcome {
        RequestOutcome::Stored(answer) => Ok(answer),
        RequestOutcome::Refused(failure)
        | RequestOutcome::Unknown(failure)
        | RequestOutcome::Failed(failure) => Err(failure.to_string().into()),
    }
}
