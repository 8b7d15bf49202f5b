//! Asks the chat for the parts of an export.

use std::io;

use papo_import::Chat;
use papo_protocol::Refusal;
use papo_protocol::clock::timestamp;
use papo_protocol::log::{Index, NameRef};
use papo_protocol::query::{QueryReply, Takeout, TakeoutFormat, TakeoutMessage, TakeoutPage, TakeoutPart};
use papo_protocol::wire::names;
use papo_protocol::wire::reply::{Answer, Reason, Reply};
use papo_protocol::wire::request::{Body, Request};
use papo_service::Failure;
use papo_service::stage::Stage;

use crate::model::{Contents, Limits};
use crate::restrictions::Restrictions;

pub(crate) struct Source<'a> {
    pub(crate) chat: &'a mut dyn Chat,
    /// The end of the log when the export began.
    pub(crate) upto: Index,
    query: Takeout,
}

impl<'a> Source<'a> {
    /// Has the export audited. The contents have neither people nor conversations yet.
    pub(crate) fn start(
        chat: &'a mut dyn Chat,
        format: TakeoutFormat,
        mut limits: Limits,
    ) -> Result<(Self, Contents), Failure> {
        let query = query(format, &limits)?;
        let request_id = Some(uuid::Uuid::new_v4().to_string());
        let reply = chat.reply(Request { request_id, ..Request::new(Body::read(query.clone())) })?;
        if let Err(refused) = &reply.answer {
            // People type the sign that is shown before a name, but a name may also begin with it.
            let had_sign = match refused.reason {
                Reason::Refused(Refusal::NoSuchChannel) => strip(&mut limits.channel, '#'),
                Reason::Refused(Refusal::NoSuchUser) => strip(&mut limits.user, '@'),
                _ => false,
            };
            if had_sign {
                return Self::start(chat, format, limits);
            }
            return Err(Failure::failed(
                explain(refused.reason, &limits).unwrap_or_else(|| refused.to_string()),
            ));
        }
        let (upto, time) = (reply.index, reply.time);
        let start = page(reply)?;
        let restrictions = Restrictions::of_chat(&start);
        let TakeoutPage { team, team_name, .. } = start;
        let contents =
            Contents { team_key: team, team_name, time, limits, restrictions, ..Contents::default() };
        Ok((Self { chat, upto, query }, contents))
    }

    /// Reads all pages of a list.
    pub(crate) fn list<T>(
        &mut self,
        part: TakeoutPart,
        items: fn(TakeoutPage) -> Vec<T>,
    ) -> Result<Vec<T>, Failure> {
        let mut all = Vec::new();
        let mut next = Some(0);
        while let Some(after) = next {
            let page = page(self.chat.reply(self.request(part, after, self.upto))?)?;
            next = page.next;
            all.extend(items(page));
        }
        Ok(all)
    }

    /// Reads several stretches of the log at once, so the messages come in no order.
    pub(crate) fn each_message(
        &mut self,
        mut take: impl FnMut(TakeoutMessage) -> io::Result<()>,
    ) -> Result<(), Failure> {
        let count = self.chat.in_flight() as u64;
        let border = |number| self.upto * number / count;
        let mut stretches: Vec<_> = (0..count).map(|number| border(number)..border(number + 1)).collect();
        let mut stage = Stage::new("reading", "entries");
        while !stretches.is_empty() {
            let requests = stretches
                .iter()
                .map(|rest| self.request(TakeoutPart::Messages, rest.start, rest.end))
                .collect();
            for (rest, reply) in stretches.iter_mut().zip(self.chat.replies(requests)) {
                let page = page(reply?)?;
                rest.start = page.next.unwrap_or(rest.end);
                page.messages.into_iter().try_for_each(&mut take)?;
            }
            stretches.retain(|rest| !rest.is_empty());
            let left: u64 = stretches.iter().map(|rest| rest.end - rest.start).sum();
            stage.reached(self.upto - left, Some(self.upto));
        }
        Ok(())
    }

    fn request(&self, part: TakeoutPart, after: Index, upto: Index) -> Request {
        let mut query = self.query.clone();
        query.part = part;
        query.after = after;
        query.upto = upto;
        Request { seen: self.upto, ..Request::new(Body::read(query)) }
    }
}

fn query(format: TakeoutFormat, limits: &Limits) -> Result<Takeout, Failure> {
    let name = |typed: &str| {
        names::refer(typed).map(NameRef::from).map_err(|_| Failure::usage(format!("{typed:?} is not a name")))
    };
    let mut query = Takeout::default();
    query.export.format = format;
    query.export.person = limits.user.as_deref().map(name).transpose()?;
    query.export.channel = limits.channel.as_deref().map(name).transpose()?;
    query.export.since = limits.since.map(timestamp::format);
    query.export.until = limits.until.map(timestamp::format);
    query.export.private = limits.private;
    Ok(query)
}

/// Returns whether the name began with the sign.
fn strip(name: &mut Option<String>, sign: char) -> bool {
    name.as_mut().filter(|name| name.starts_with(sign)).map(|name| name.remove(0)).is_some()
}

fn explain(reason: Reason, limits: &Limits) -> Option<String> {
    Some(match reason {
        Reason::Refused(Refusal::NoSuchUser) => {
            format!("there is no account {}; `papo people` lists them", limits.user.as_ref()?)
        }
        Reason::Refused(Refusal::NoSuchChannel) if limits.private => {
            format!("there is no channel {}", limits.channel.as_ref()?)
        }
        Reason::Refused(Refusal::NoSuchChannel) => {
            format!("there is no public channel {}; a private one needs --private", limits.channel.as_ref()?)
        }
        Reason::Unavailable => "the chat cannot write the export into its audit trail: see `papo status`. \
            A backup, or --from-disk on a stopped servidor, needs no write"
            .to_owned(),
        _ => return None,
    })
}

fn page(reply: Reply) -> Result<TakeoutPage, Failure> {
    match reply.answer {
        Ok(Answer::Read(QueryReply::Takeout(page))) => Ok(*page),
        Ok(_) => Err(Failure::failed("unexpected answer: not a page of an export")),
        Err(refused) => Err(Failure::failed(refused.to_string())),
    }
}
