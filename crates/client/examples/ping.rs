//! A bot that answers `!ping` in a channel, also if that was written while the bot was away.
//!
//! The crate's documentation explains it. The process test `rust_guide` runs it, and compares it with the guide.

use std::collections::VecDeque;
use std::error::Error;
use std::path::PathBuf;
use std::{env, fs, io};

use papo_client::operation::{Extensions, Join, SendToChannel};
use papo_client::query::{Messages, QueryReply};
use papo_client::{
    Answer, Ask, Client, ClientSettings, Event, Events, Handle, Operation, Record, RequestId, RequestOutcome,
    Saved, SessionId, SessionOptions,
};
use papo_service::keys;
use papo_transport::ZmqContext;

type Result<T> = std::result::Result<T, Box<dyn Error + Send + Sync>>;

pub(crate) struct Settings {
    pub(crate) broker: String,
    pub(crate) proxy: String,
    pub(crate) keys: Option<PathBuf>,
    pub(crate) token: String,
    pub(crate) channel: String,
    /// The file in which the bot notes how far it has read.
    pub(crate) state: PathBuf,
}

fn main() -> Result<()> {
    run(&Settings {
        broker: env::var("PAPO_BROKER").unwrap_or_else(|_| "127.0.0.1:5557".to_owned()),
        proxy: env::var("PAPO_PROXY").unwrap_or_else(|_| "127.0.0.1:5556".to_owned()),
        keys: env::var_os("PAPO_KEYS").map(PathBuf::from),
        token: env::var("PAPO_TOKEN").map_err(|_| "set PAPO_TOKEN to what `papo bot NAME` prints")?,
        channel: env::args().nth(1).ok_or("name a channel as the first argument")?,
        state: "ping.state".into(),
    })
}

/// Runs the bot until the chat rejects its token.
pub(crate) fn run(settings: &Settings) -> Result<()> {
    let mut bot = Bot::connect(settings)?;
    bot.log_in(settings)?;
    bot.ask(Join { channel: settings.channel.as_str().into() })?;
    bot.print_latest(&settings.channel)?;
    loop {
        match bot.next_event()? {
            Event::Message(shown) => bot.answer(&shown.record),
            Event::Progress(saved) => save(settings, saved)?,
            Event::SessionRejected(failure) => return Err(failure.english.into()),
            _ => {}
        }
    }
}

struct Bot {
    handle: Handle,
    events: Events,
    session: SessionId,
    /// The events that arrived while the bot waited for an answer.
    backlog: VecDeque<Event>,
}

impl Bot {
    fn connect(settings: &Settings) -> Result<Self> {
        let context = match &settings.keys {
            Some(file) => ZmqContext::with_keys(keys::read(file).map_err(|error| error.to_string())?)?,
            None => ZmqContext::new(),
        };
        let addresses = ClientSettings::new(&[settings.broker.parse()?], &[settings.proxy.parse()?]);
        let (handle, events) = Client::start(&context, &addresses)?;
        let session = handle.open(SessionOptions { progress: true, from_now: true, ..Default::default() });
        Ok(Self { handle, events, session, backlog: VecDeque::new() })
    }

    fn log_in(&mut self, settings: &Settings) -> Result<()> {
        let saved = Some(Saved { token: settings.token.clone(), ..load(settings)? });
        let user = String::new();
        self.ask(Ask::Login { user, saved, password: None, invitation: None, register: false })?;
        Ok(())
    }

    fn print_latest(&mut self, channel: &str) -> Result<()> {
        let query = Messages { channel: Some(channel.into()), ..Messages::default() };
        let Answer::Read(QueryReply::Messages(page)) = self.ask(Ask::read(query))? else {
            return Err("the answer is not a page of messages".into());
        };
        for message in page.messages {
            println!("{}: {}", message.user, message.message.unwrap_or_default());
        }
        Ok(())
    }

    fn answer(&mut self, record: &Record) {
        let (Operation::SendToChannel(ping), Some("!ping")) = (&record.operation, record.text()) else {
            return;
        };
        let mut pong = SendToChannel::new(ping.channel.clone(), "pong".into());
        pong.extensions = Extensions::reply(record.thread().unwrap_or(record.index));
        let id = RequestId::from(format!("pong-{}", record.index).as_str());
        if let Err(refusal) = self.ask_as(&id, &pong.into()) {
            eprintln!("cannot answer {}: {refusal}", record.from);
        }
    }

    fn ask(&mut self, ask: impl Into<Ask>) -> Result<Answer> {
        self.ask_as(&RequestId::random(), &ask.into())
    }

    /// Repeats a request until the chat has decided it.
    fn ask_as(&mut self, id: &RequestId, ask: &Ask) -> Result<Answer> {
        loop {
            self.handle.ask_as(self.session, id.clone(), ask.clone(), None);
            match self.wait_for(id)? {
                RequestOutcome::Stored(answer) => return Ok(answer),
                RequestOutcome::Refused(failure) => return Err(failure.english.into()),
                RequestOutcome::Unknown(failure) | RequestOutcome::Failed(failure) => {
                    eprintln!("trying again: {}", failure.english);
                }
            }
        }
    }

    fn wait_for(&mut self, id: &RequestId) -> Result<RequestOutcome> {
        loop {
            match self.receive()? {
                Event::Answered(answered) if answered.request == *id => return Ok(answered.outcome),
                event => self.backlog.push_back(event),
            }
        }
    }

    fn next_event(&mut self) -> Result<Event> {
        self.backlog.pop_front().map_or_else(|| self.receive(), Ok)
    }

    fn receive(&self) -> Result<Event> {
        let (_session, event) = self.events.next().ok_or("the client has stopped")?;
        Ok(event)
    }
}

fn load(settings: &Settings) -> Result<Saved> {
    match fs::read(&settings.state) {
        Ok(json) => Ok(serde_json::from_slice(&json)?),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Saved::default()),
        Err(error) => Err(error.into()),
    }
}

fn save(settings: &Settings, mut saved: Saved) -> Result<()> {
    // The token is a secret, and the next run is given it anyway.
    saved.token.clear();
    // A bot that is killed here must not leave half a file.
    let draft = settings.state.with_extension("new");
    fs::write(&draft, serde_json::to_vec(&saved)?)?;
    Ok(fs::rename(draft, &settings.state)?)
}
