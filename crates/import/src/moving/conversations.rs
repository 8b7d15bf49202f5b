//! Gives each conversation of the export a place, which nobody can read who could not read it there.

use std::collections::HashSet;

use papo_import_formats::records::{Account, Destination};
use papo_import_formats::{Audience, Conversation, Role};
use papo_protocol::Operation;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, Name, NameKind, NameRef};
use papo_protocol::operation::{
    ArchiveChannel, CreateChannel, CreateGroup, ImportMark, Join, Leave, SetDefaultChannel, SetSubject,
};
use papo_protocol::wire::limits::MESSAGE_BYTES;
use papo_protocol::wire::names;
use papo_service::Failure;
use papo_service::stage::Stage;

use super::Run;
use super::people::{People, Resident};
use super::report::Kind;
use super::writer::{act, act_at, mark};
use crate::here::{Channel, Link, Membership, Timeline, is_deleted, pair};
use crate::id::Id;
use crate::names::Names;

/// How many channels are made before they get their members.
const MADE_TOGETHER: usize = 64;

pub(super) struct Place {
    pub(super) destination: Destination,
    /// Earlier messages of the conversation are in another place, if there are any.
    pub(super) since: Index,
    /// Older messages that the chat lacks were in that other place, which was deleted with their ids.
    pub(super) deleted_before: WallTime,
    pub(super) timeline: Timeline,
    /// The age at which its messages are erased.
    pub(super) retention_days: Option<u32>,
    /// Who archives it after its messages, if that is to be done.
    archiver: Option<Box<Name>>,
    takes_subject: bool,
}

/// A conversation with the accounts of its people.
struct Source<'a> {
    conversation: &'a Conversation,
    /// Each once. The first is best fit to own it.
    members: Vec<&'a Resident>,
    /// In whose name it is made. That is the first member, if it has any.
    founder: &'a Name,
    /// Whether that one has owned it.
    has_its_owner: bool,
}

/// A conversation with the channel that it goes to.
struct Target<'a> {
    source: Source<'a>,
    id: Id,
    link: Link,
    /// See [`Place::deleted_before`].
    deleted_before: WallTime,
}

fn is_pair(conversation: &Conversation) -> bool {
    conversation.audience == Audience::Direct && conversation.members.len() <= 2
}

impl Run<'_> {
    /// Returns the places in the order of the export; `None` for what was deleted here.
    pub(super) fn import_conversations(&mut self, people: &People) -> Result<Vec<Option<Place>>, Failure> {
        let all = &self.job.export.contents.conversations;
        let mut names = Names::beside(NameKind::Channel, self.here.channels.keys());
        let mut stage = Stage::new("making channels", "conversations").with_total(all.len() as u64);
        names
            .keep_for_later(NameKind::Channel, all.iter().map(|it| &it.name).filter(|name| !name.is_empty()));
        let links = all.iter().flat_map(|it| self.ids_of(it)).filter_map(|id| self.here.moved.links.get(&id));
        let newest = links.map(|link| self.here.moved.timeline_of(&link.name).newest_imported).max();
        // An older export knows neither who has come nor who has gone.
        let is_current = self.job.export.contents.newest.unwrap_or_default() >= newest.unwrap_or_default();
        let mut places = Vec::with_capacity(all.len());
        for conversations in all.chunks(MADE_TOGETHER) {
            let mut targets = Vec::new();
            for conversation in conversations {
                let source = Source::new(conversation, people).filter(|_| !is_pair(conversation));
                targets.push(source.map(|source| self.target_for(source, &mut names)).transpose()?.flatten());
            }
            // If somebody has just taken a name, nobody must be put into their channel.
            self.writer.flush()?;
            for (conversation, target) in conversations.iter().zip(targets) {
                stage.advance();
                let place = if is_pair(conversation) {
                    self.pair_for(conversation, people)
                } else {
                    target.map(|target| self.channel_for(target, is_current)).transpose()?
                };
                if place.is_none() {
                    let what = "conversations whose channel or whose people were deleted here";
                    self.report.notes.left_out.add(what, &conversation.name);
                }
                places.push(place);
            }
        }
        self.set_subjects(people, &places)?;
        self.writer.flush().map(|()| places)
    }

    /// A subject may link to any channel, so all must have their places.
    fn set_subjects(&mut self, people: &People, places: &[Option<Place>]) -> Result<(), Failure> {
        for (conversation, place) in self.job.export.contents.conversations.iter().zip(places) {
            if let Some(subject) = &conversation.subject
                && let Some(place) = place.as_ref().filter(|place| place.takes_subject)
                && let Destination::Channel { name, .. } = &place.destination
                && let Some(source) = Source::new(conversation, people)
            {
                let subject = Some(papo_markup::shorten(subject, MESSAGE_BYTES).into());
                let mut subject = SetSubject { channel: name.clone().into(), subject }.into();
                self.redirect_links(&mut subject, places, || format!("#{}", name.display))?;
                self.writer.step(act_at(source.created(), Some(source.founder), subject))?;
            }
        }
        Ok(())
    }

    pub(super) fn archive_channels(&mut self, places: &[Option<Place>]) -> Result<(), Failure> {
        for place in places.iter().flatten() {
            if let (Some(author), Destination::Channel { name, .. }) = (&place.archiver, &place.destination) {
                self.writer.step(act(Some(author), ArchiveChannel { channel: name.clone().into() }))?;
            }
        }
        self.writer.flush()
    }

    fn pair_for(&mut self, conversation: &Conversation, people: &People) -> Option<Place> {
        let one = people[*conversation.members.first()?].as_ref()?;
        let other = people[*conversation.members.last()?].as_ref()?;
        let (since, one, other) = (one.since.max(other.since), &one.account.name, &other.account.name);
        let timeline =
            self.here.moved.timelines.get(&pair(&one.key, &other.key)).copied().unwrap_or_default();
        // Two people have their conversation as soon as both exist.
        let is_begun_now = conversation.messages > 0 && timeline.last_imported == 0;
        self.report.count(Kind::PrivateConversations, if is_begun_now { Index::MAX } else { since });
        let destination = Destination::Pair(one.clone(), other.clone());
        Some(Place {
            destination,
            since,
            deleted_before: WallTime::UNIX_EPOCH,
            timeline,
            retention_days: self.retention(0),
            archiver: None,
            takes_subject: false,
        })
    }

    fn retention(&self, of_channel: u32) -> Option<u32> {
        [of_channel, self.here.retention_days].into_iter().filter(|days| *days > 0).min()
    }

    /// Returns `None` if the channel was deleted here. A new one exists after the next flush.
    fn target_for<'a>(
        &mut self,
        source: Source<'a>,
        names: &mut Names,
    ) -> Result<Option<Target<'a>>, Failure> {
        let (id, deleted_before) = self.id_of_channel(source.conversation);
        let link = match self.here.moved.links.get(&id) {
            Some(link) => link.clone(),
            None if self.here.moved.marks.contains_key(&id) => return Ok(None),
            None => self.open_channel(id, &source, names)?,
        };
        Ok(Some(Target { source, id, link, deleted_before }))
    }

    fn channel_for(&mut self, target: Target<'_>, is_current: bool) -> Result<Place, Failure> {
        let Target { source, id, link, deleted_before } = target;
        let conversation = source.conversation;
        let Link { name, since, is_made } = link.clone();
        let channel = self.here.channels[&name.key].clone();
        if self.here.moved.marks.get(&id).is_none_or(|index| *index == since) {
            if conversation.is_default
                && !conversation.is_archived
                && channel.is_public
                && channel.is_default.is_none()
            {
                let default = SetDefaultChannel { channel: name.clone().into(), remove: false };
                self.writer.step(act(Some(source.founder), default))?;
            }
            self.writer.step(act(None, mark(id)))?;
        }
        let timeline = self.here.moved.timeline_of(&name);
        let has_news = timeline.last_imported > 0 && conversation.newest > Some(timeline.newest_imported);
        let is_empty = timeline.last_imported == 0 && !timeline.has_own_messages;
        let members = self.seat_members(&source, &link, &channel, is_current || is_empty || has_news)?;
        let is_unused = is_made && channel.is_archived.is_none() && !timeline.has_own_messages;
        if conversation.is_archived && !is_unused && channel.is_archived != Some(true) {
            self.report.warnings.list("channels that are archived there, but in use here", &name.display);
        }
        self.tell_of_channel(conversation, &channel, if is_made { since } else { 0 });
        if conversation.audience == Audience::Direct && since > self.here.last {
            // Nothing asks for a new group again, and there may be too many of them for the memory.
            self.here.channels.remove(&name.key);
        }
        Ok(Place {
            since,
            deleted_before,
            timeline,
            retention_days: self.retention(channel.retention_days),
            archiver: (conversation.is_archived && is_unused && !channel.is_group)
                .then(|| Box::new(source.founder.clone())),
            takes_subject: !channel.has_had_subject,
            destination: Destination::Channel { name, is_private: !channel.is_public, members },
        })
    }

    /// No channel can become private here, and no group a channel. One that has done so there gets a second id.
    pub(super) fn ids_of(&self, conversation: &Conversation) -> [Id; 2] {
        ["conversation", "closed conversation"].map(|kind| self.job.id(kind, &conversation.key))
    }

    /// Returns the id that is in force, and [`Place::deleted_before`].
    fn id_of_channel(&mut self, conversation: &Conversation) -> (Id, WallTime) {
        let ([first, second], nothing) = (self.ids_of(conversation), WallTime::UNIX_EPOCH);
        let contents = &self.job.export.contents;
        let is_open_to_a_team = || {
            let mut open = contents.teams.iter().flat_map(|team| &team.channels);
            open.any(|id| contents.conversations[*id].key == conversation.key)
        };
        let would_expose = |link: &&Link| {
            let channel = &self.here.channels[&link.name.key];
            let has_news =
                conversation.newest > Some(self.here.moved.timeline_of(&link.name).newest_imported);
            // An operator has opened what was here, and not what people have written in private since.
            channel.is_public && (!channel.was_made_public || has_news && !is_open_to_a_team())
        };
        let public = self.here.moved.links.get(&first).filter(would_expose);
        if let Some(link) = public.filter(|_| conversation.audience != Audience::Public) {
            let what = "channels that have become private there: they go on in a private channel, and what \
                        was imported before stays public";
            self.report.warnings.list(what, &link.name.display);
            return (second, nothing);
        }
        if let Some(link) = self.here.moved.links.get(&first) {
            if self.here.channels[&link.name.key].is_group && conversation.audience != Audience::Direct {
                let what = "groups that have become channels there, and go on in a new one";
                self.report.notes.changed.list(what, &conversation.name);
                return (second, nothing);
            }
            return (if self.here.moved.marks.contains_key(&second) { second } else { first }, nothing);
        }
        let reached = self
            .here
            .moved
            .links
            .get(&second)
            .map(|it| self.here.moved.timeline_of(&it.name).newest_imported);
        reached.filter(|time| *time > nothing).map_or((first, nothing), |time| (second, time))
    }

    /// Finds or makes the channel of a conversation that was never imported.
    fn open_channel(&mut self, id: Id, source: &Source<'_>, names: &mut Names) -> Result<Link, Failure> {
        let Source { conversation, members, founder, .. } = source;
        let (since, key) = (self.here.last + 1, names::key(&conversation.name));
        let is_public = conversation.audience == Audience::Public;
        let has_guests = members.iter().any(|it| it.is_active && it.account.role == Role::Guest);
        let namesake = self.here.channels.get(&key).filter(|it| self.here.may_merge_into(it));
        if let Some(channel) = namesake.filter(|_| is_public && !conversation.is_archived && !has_guests) {
            let name = Name { display: channel.name.clone(), key: key.clone() };
            self.here.channels.entry(key).or_default().is_linked = true;
            self.writer.step(act(None, ImportMark { channel: Some(name.clone().into()), ..mark(id) }))?;
            return Ok(Link { name, since, is_made: false });
        }
        let is_direct = conversation.audience == Audience::Direct;
        let random = CreateGroup::drawn_name(uuid::Uuid::new_v4().as_u128());
        let name = names.take(NameKind::Channel, if is_direct { &random } else { &conversation.name });
        let channel = self.here.channels.entry(name.key.clone()).or_default();
        (channel.name, channel.is_public, channel.is_linked) = (name.display.clone(), is_public, true);
        channel.is_group = is_direct && CreateGroup::SIZE.contains(&members.len());
        channel.members.extend((!is_public).then(|| (founder.key.clone(), Membership::Imported)));
        let operation: Operation = if channel.is_group {
            channel
                .members
                .extend(members.iter().map(|it| (it.account.name.key.clone(), Membership::Imported)));
            let users = members[1..].iter().map(|it| it.account.name.clone().into()).collect();
            CreateGroup { users, channel: Some(name.clone().into()) }.into()
        } else {
            CreateChannel { channel: name.clone().into(), private: !is_public }.into()
        };
        // The administrators look after a public channel whose owner is unknown or gone.
        let author = Some(*founder).filter(|_| !is_public || source.has_its_owner);
        self.writer.make(id, act_at(source.created(), author, operation))?;
        Ok(Link { name, since, is_made: true })
    }

    /// Adds and removes the members that nobody here has decided about. Returns the keys of those of the export who are in it.
    fn seat_members(
        &mut self,
        source: &Source<'_>,
        Link { name, is_made, .. }: &Link,
        channel: &Channel,
        is_current: bool,
    ) -> Result<HashSet<String>, Failure> {
        let (mut seated, named) = (HashSet::new(), || NameRef::from(name.clone()));
        let has_own_messages = self.here.moved.timeline_of(name).has_own_messages;
        for Account { name: member, role } in source.members.iter().map(|it| &it.account) {
            let example = || format!("{} in #{}", member.display, name.display);
            match channel.members.get(&member.key) {
                None if *role == Role::Guest && !is_made => {
                    let what = "memberships of guests in a channel that this chat had before";
                    self.report.notes.left_out.list(what, &example());
                    continue;
                }
                None if is_current && !channel.is_group => {
                    if has_own_messages && (!channel.is_public || *role == Role::Guest) {
                        self.report
                            .warnings
                            .list("new members who can also read what was written here", &example());
                    }
                    self.writer.step(act_at(
                        WallTime::UNIX_EPOCH,
                        Some(member),
                        Join { channel: named() },
                    ))?;
                }
                None if channel.is_group => {
                    self.report.notes.left_out.list("new members of a group, which cannot grow", &example());
                    continue;
                }
                Some(Membership::Imported | Membership::Granted) => {}
                None | Some(Membership::Ended) => {
                    let what = "memberships that have ended here, or in a newer export";
                    self.report.notes.left_out.add(what, &example());
                    continue;
                }
            }
            seated.insert(member.key.clone());
        }
        for (key, membership) in channel.members.iter().filter(|(key, _)| !seated.contains(*key)) {
            let Some(user) = self.here.users.get(key).filter(|user| !is_deleted(&user.name)) else {
                continue;
            };
            if channel.is_public && user.is_guest != Some(true) || *membership == Membership::Ended {
                continue;
            }
            let example = format!("{} in #{}", user.name, name.display);
            if *membership == Membership::Imported && is_current {
                let leaver = Name { display: user.name.clone(), key: key.clone() };
                self.writer.step(act(Some(&leaver), Leave { channel: named() }))?;
                if !source.members.is_empty() {
                    self.report
                        .notes
                        .changed
                        .add("memberships that end here, because they have ended there", &example);
                }
            } else {
                self.report
                    .warnings
                    .list("members whom this export does not list, and who can read what arrives", &example);
            }
        }
        Ok(seated)
    }

    /// Warns of each conversation that gets no message, with the cause.
    pub(super) fn tell_of_empty(&mut self, places: &[Option<Place>]) {
        for (id, conversation) in self.job.export.contents.conversations.iter().enumerate() {
            let Some(place) = places[id].as_ref().filter(|_| !self.report.has_messages[id]) else { continue };
            let has_history = place.timeline.last_imported > 0;
            let why = if conversation.messages > 0 {
                "the chat refuses their messages, or their authors were deleted here".to_owned()
            } else if has_history && conversation.emptiness.is_harmless() {
                continue;
            } else {
                conversation.emptiness.to_string()
            };
            let outcome =
                if has_history || place.timeline.has_own_messages { "get no messages" } else { "stay empty" };
            let label = place.destination.label();
            if conversation.audience == Audience::Direct {
                // The name of a group is random.
                let is_pair = matches!(place.destination, Destination::Pair(..));
                let what = format!("private conversations that {outcome}, because {why}");
                self.report.warnings.add(&what, if is_pair { &label } else { &conversation.key });
            } else {
                self.report.warnings.list(&format!("channels that {outcome}, because {why}"), &label);
            }
        }
    }

    fn tell_of_channel(&mut self, conversation: &Conversation, channel: &Channel, made_at: Index) {
        let (changed, name) = (&mut self.report.notes.changed, &channel.name);
        if conversation.audience == Audience::Direct {
            if !channel.is_group {
                changed.list("private conversations that are private channels here, for their size", name);
            }
            return self.report.count(Kind::PrivateConversations, made_at);
        }
        if conversation.members.is_empty() && !channel.is_public {
            self.report.warnings.list("private channels without members, which nobody can read", name);
        }
        if conversation.audience == Audience::Public && !channel.is_public {
            let what = "public channels that an earlier import has made private (`papo make-public CHANNEL` opens one)";
            self.report.warnings.list(what, name);
        } else if conversation.audience == Audience::Private && channel.was_made_public {
            self.report
                .warnings
                .list("channels that were made public here, so everybody reads what arrives", name);
        }
        if made_at == 0 {
            changed.list("channels that share the public channel of their name here", name);
        } else if *name != conversation.name {
            changed.list("channels with another name here", &format!("{} → {name}", conversation.name));
        }
        self.report.count(Kind::Channels, made_at);
    }
}

impl<'a> Source<'a> {
    /// `None` if no account is left at all.
    fn new(conversation: &'a Conversation, people: &'a People) -> Option<Self> {
        let owner = conversation.owner.and_then(|owner| people[owner].as_ref());
        let is_owner = |it: &Resident| owner.is_some_and(|owner| owner.account.name == it.account.name);
        let (mut seen, all) = (HashSet::new(), conversation.members.iter().flat_map(|it| &people[*it]));
        let mut members: Vec<_> = all.filter(|it| seen.insert(&it.account.name.key)).collect();
        members.sort_by_key(|it| (!it.is_active, it.account.role != Role::Member, !is_owner(it)));
        let anybody = || people.iter().flatten().min_by_key(|it| (!it.is_made, it.is_active));
        let founder = &members.first().copied().or(owner).or_else(anybody)?.account.name;
        let has_its_owner = members.first().is_some_and(|it| is_owner(it));
        Some(Self { conversation, members, founder, has_its_owner })
    }

    fn created(&self) -> WallTime {
        self.conversation.created.unwrap_or_else(papo_service::wall_time)
    }
}
