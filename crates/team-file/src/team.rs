//! What a file says, once everything is checked that does not depend on the chat.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::accounts::address;
use papo_protocol::log::{Name, NameKind, Text};
use papo_protocol::operation::{SetHandle, SetHookSettings, SetRetention, SetTeamName, TieGroup};
use papo_protocol::wire::check::{self, Origin};
use papo_protocol::wire::names;
use papo_protocol::wire::text::check_message;
use papo_protocol::{
    BaseLanguage, GroupId, GroupSource, HOOK_PREFIX, Operation, RegistrationRule, TOKEN_PREFIX,
    check_group_name,
};
use serde_saphyr::Spanned;

use crate::Remark;
use crate::syntax::{self, Limit, Word, line};
use crate::tokens::{ReadToken, Token};

/// A value and its line.
#[derive(Clone, Debug)]
pub(crate) struct At<T> {
    pub(crate) line: u64,
    pub(crate) value: T,
}

/// `None` leaves the chat's value alone, and `Some` with `None` removes it.
pub(crate) type Setting<T> = Option<At<Option<T>>>;

/// A file without mistakes of its own.
#[derive(Debug)]
pub struct Team {
    pub(crate) name: Setting<String>,
    pub(crate) registration: Option<At<RegistrationRule>>,
    pub(crate) retention_days: Setting<u32>,
    pub(crate) groups: Vec<Group>,
    pub(crate) channels: Vec<Channel>,
    pub(crate) bots: Vec<Bot>,
    pub(crate) webhooks: Vec<Webhook>,
}

#[derive(Debug)]
pub(crate) struct Group {
    pub(crate) name: At<String>,
    /// Names or e-mail addresses, like all people in the file.
    pub(crate) members: Vec<At<String>>,
}

#[derive(Debug)]
pub(crate) struct Channel {
    pub(crate) name: At<Name>,
    pub(crate) subject: Setting<String>,
    pub(crate) private: Option<At<bool>>,
    pub(crate) default: Option<At<bool>>,
    pub(crate) handle: Setting<Name>,
    pub(crate) owner: Option<At<String>>,
    /// With its owner, and the bots that name the channel.
    pub(crate) members: Vec<At<String>>,
    pub(crate) ties: Vec<At<(GroupSource, String)>>,
    pub(crate) retention_days: Setting<u32>,
}

#[derive(Debug)]
pub(crate) struct Bot {
    pub(crate) name: At<Name>,
    pub(crate) token: Option<Token>,
}

#[derive(Debug)]
pub(crate) struct Webhook {
    pub(crate) name: At<Name>,
    /// Its position among the channels.
    pub(crate) channel: usize,
    pub(crate) token: Token,
    pub(crate) notify: Option<Vec<At<String>>>,
    pub(crate) expect_every: Setting<u32>,
    pub(crate) language: Option<BaseLanguage>,
}

impl Team {
    /// Reads a file, and with `read_token` the tokens that it points to.
    ///
    /// # Errors
    /// Its mistakes, in the order of their lines.
    pub fn read(text: &str, read_token: ReadToken<'_>) -> Result<Self, Vec<Remark>> {
        let file = syntax::parse(text).map_err(|mistake| vec![mistake])?;
        let mut reader = Reader::default();
        let groups = file.groups.unwrap_or_default().0.into_iter();
        let groups = groups.filter_map(|(name, members)| reader.group(&name, members)).collect();
        let channels = file.channels.unwrap_or_default().0.into_iter();
        let mut channels: Vec<_> =
            channels.filter_map(|(name, keys)| reader.channel(&name, keys.unwrap_or_default())).collect();
        let bots = file.bots.unwrap_or_default().0.into_iter();
        let bots = bots.filter_map(|(name, keys)| {
            reader.bot(&name, keys.unwrap_or_default(), &mut channels, read_token)
        });
        let bots = bots.collect();
        let webhooks = file.webhooks.unwrap_or_default().0.into_iter();
        let webhooks =
            webhooks.filter_map(|(name, keys)| reader.webhook(&name, keys.unwrap_or_default(), read_token));
        let webhooks = webhooks.collect();
        let team = Self {
            name: file.name.and_then(|name| reader.team_name(&name)),
            registration: file.registration.map(|rule| at(&rule, rule.value)),
            retention_days: reader.limit(file.retention_days, SetRetention::MAX_DAYS),
            groups,
            channels,
            bots,
            webhooks,
        };
        reader.mistakes.sort();
        if reader.mistakes.is_empty() { Ok(team) } else { Err(reader.mistakes) }
    }
}

fn at<T, U>(place: &Spanned<U>, value: T) -> At<T> {
    At { line: line(place), value }
}

/// Goes on after a mistake, so that one run reports all.
#[derive(Default)]
struct Reader {
    mistakes: Vec<Remark>,
    /// The line on which each name first stands. Bots, webhooks and handles share their names, as they do in the chat.
    names: BTreeMap<(NameKind, String), u64>,
    /// The positions of the channels, by the keys of their names.
    channels: BTreeMap<String, usize>,
    groups: BTreeSet<GroupId>,
    tokens: BTreeMap<u64, u64>,
}

impl Reader {
    fn note<T, U>(&mut self, place: &Spanned<U>, result: Result<T, impl ToString>) -> Option<At<T>> {
        result
            .map(|value| at(place, value))
            .map_err(|why| self.mistakes.push(Remark::new(line(place), why.to_string())))
            .ok()
    }

    fn refuse<U>(&mut self, place: &Spanned<U>, why: impl Into<String>) {
        self.mistakes.push(Remark::new(line(place), why));
    }

    /// Applies the rules that a servidor applies to a request.
    fn checked(&mut self, place: &Word, operation: impl Into<Operation>) -> Option<Operation> {
        let mut operation = operation.into();
        self.note(place, check::operation(&mut operation, Origin::Here)).map(|_| operation)
    }

    fn new_name(&mut self, kind: NameKind, word: &Word) -> Option<At<Name>> {
        let name = self.note(word, names::parse(kind, bare(kind, word)))?;
        if let Some(first) = self.names.insert((kind, name.value.key.clone()), name.line) {
            self.refuse(word, format!("the name {} stands on line {first} already", name.value.display));
        }
        Some(name)
    }

    fn limit(&mut self, limit: Option<Spanned<Limit>>, most: u32) -> Setting<u32> {
        let limit = limit?;
        let is_valid = limit.value.0.is_none_or(|number| number <= most);
        self.note(&limit, is_valid.then_some(limit.value.0).ok_or(format!("this can be {most} at most")))
    }

    fn team_name(&mut self, word: &Word) -> Setting<String> {
        let Operation::SetTeamName(SetTeamName { name }) =
            self.checked(word, SetTeamName::new(Some(word.value.as_str().into())))?
        else {
            return None;
        };
        Some(at(word, name.as_ref().and_then(Text::as_str).map(str::to_owned)))
    }

    fn person(&mut self, word: &Word) -> Option<At<String>> {
        let text = bare(NameKind::User, word);
        let name = || names::refer(text).map(|name| name.display);
        self.note(word, address::parse(text).or_else(|_| name()))
    }

    fn people(&mut self, words: Option<Vec<Word>>) -> Vec<At<String>> {
        words.into_iter().flatten().filter_map(|word| self.person(&word)).collect()
    }

    fn group_name(&mut self, word: &Word) -> Option<At<String>> {
        let checked =
            check_group_name("group", &word.value).map_err(|bad| format!("this must be {}", bad.english));
        self.note(word, checked.map(|()| word.value.clone()))
    }

    fn group(&mut self, word: &Word, members: Option<Vec<Word>>) -> Option<Group> {
        let name = self.group_name(word)?;
        if !self.groups.insert(GroupId::of_file(&name.value)) {
            self.refuse(word, format!("another group has the name {} already", name.value));
        }
        Some(Group { name, members: self.people(members) })
    }

    fn channel(&mut self, word: &Word, keys: syntax::Channel) -> Option<Channel> {
        let name = self.new_name(NameKind::Channel, word)?;
        self.channels.insert(name.value.key.clone(), self.channels.len());
        if let (Some(Spanned { value: true, .. }), Some(default @ Spanned { value: true, .. })) =
            (&keys.private, &keys.default)
        {
            self.refuse(default, "a private channel cannot be a default one");
        }
        let mut ties = Vec::new();
        let sources = [GroupSource::File, GroupSource::Sso, GroupSource::Scim];
        for (source, words) in sources.into_iter().zip([keys.groups, keys.sso_groups, keys.scim_groups]) {
            for word in words.iter().flatten() {
                if source == GroupSource::File && !self.groups.contains(&GroupId::of_file(&word.value)) {
                    let advice = "Those of a provider go into `sso_groups` or `scim_groups`";
                    self.refuse(word, format!("this file has no group {:?}. {advice}", word.value));
                }
                ties.extend(self.group_name(word).map(|name| at(word, (source, name.value))));
            }
        }
        if ties.len() > TieGroup::MAX_TIES {
            self.refuse(word, format!("a channel can have {} groups", TieGroup::MAX_TIES));
        }
        let owner = keys.owner.and_then(|owner| self.person(&owner));
        Some(Channel {
            name,
            subject: keys.subject.and_then(|subject| self.subject(&subject)),
            private: keys.private.map(|private| at(&private, private.value)),
            default: keys.default.map(|default| at(&default, default.value)),
            handle: keys.handle.and_then(|handle| self.handle(&handle)),
            members: self.people(keys.members).into_iter().chain(owner.clone()).collect(),
            owner,
            ties,
            retention_days: self.limit(keys.retention_days, SetRetention::MAX_DAYS),
        })
    }

    fn subject(&mut self, word: &Word) -> Setting<String> {
        let text = Some(word.value.trim()).filter(|text| !text.is_empty());
        self.note(
            word,
            text.map(check_message).transpose().map_err(|why| why.to_string().replace("message", "subject")),
        )
    }

    fn handle(&mut self, word: &Word) -> Setting<Name> {
        if word.value.is_empty() {
            return Some(at(word, None));
        }
        self.checked(word, SetHandle::new("any".into(), Some(word.value.as_str().into())))?;
        self.new_name(NameKind::User, word).map(|name| at(word, Some(name.value)))
    }

    /// Programs go only into channels of the file, so that each channel is made or adopted in one place.
    fn named_channel(&mut self, word: &Word) -> Option<usize> {
        let name = bare(NameKind::Channel, word);
        let position = self.channels.get(&names::key(name)).copied();
        self.note(word, position.ok_or(format!("add the channel {name:?} to `channels`"))).map(|it| it.value)
    }

    fn token(&mut self, keys: &Spanned<syntax::Token>, prefix: &str, read: ReadToken<'_>) -> Option<Token> {
        let token = Token::read(keys, prefix, read).map_err(|mistake| self.mistakes.push(mistake)).ok()?;
        if let Some(first) = self.tokens.insert(token.id, token.line) {
            self.refuse(keys, format!("line {first} has the same token. Each program needs its own"));
        }
        Some(token)
    }

    fn bot(
        &mut self,
        word: &Word,
        keys: syntax::Bot,
        channels: &mut [Channel],
        read: ReadToken<'_>,
    ) -> Option<Bot> {
        let name = self.new_name(NameKind::User, word)?;
        for word in keys.channels.iter().flatten() {
            if let Some(channel) = self.named_channel(word).and_then(|position| channels.get_mut(position)) {
                channel.members.push(at(word, name.value.display.clone()));
            }
        }
        Some(Bot { name, token: keys.token.and_then(|token| self.token(&token, TOKEN_PREFIX, read)) })
    }

    fn webhook(&mut self, word: &Word, keys: syntax::Webhook, read: ReadToken<'_>) -> Option<Webhook> {
        let name = self.new_name(NameKind::User, word)?;
        let Some((channel, token)) = keys.channel.zip(keys.token) else {
            self.refuse(word, "a webhook needs a `channel` and a `token`. Write the channel without #, which begins a comment");
            return None;
        };
        if keys.notify.as_ref().is_some_and(|names| names.len() > SetHookSettings::MAX_NOTIFIED) {
            self.refuse(word, format!("`notify` can have {} names", SetHookSettings::MAX_NOTIFIED));
        }
        let (channel, token) = (self.named_channel(&channel), self.token(&token, HOOK_PREFIX, read));
        let notify = keys.notify.map(|names| self.people(Some(names)));
        let expect_every = self.limit(keys.expect_every, SetHookSettings::MAX_PAUSE);
        Some(Webhook {
            name,
            channel: channel?,
            token: token?,
            notify,
            expect_every,
            language: keys.language,
        })
    }
}

/// A name without the sign that the chat shows before it.
fn bare(kind: NameKind, word: &Word) -> &str {
    let sign = if kind == NameKind::Channel { '#' } else { '@' };
    word.value.strip_prefix(sign).unwrap_or(&word.value)
}
