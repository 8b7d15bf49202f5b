//! Makes a handle of each of Slack's user groups. A handle mentions the members of a channel, so each group gets a channel too.
//!
//! Its people are on the list of that channel. So the program that has kept the group current in Slack can replace them.

use std::collections::HashMap;

use papo_import_formats::{Format, Role, UserGroup};
use papo_protocol::Operation;
use papo_protocol::log::{Name, NameKind, NameRef};
use papo_protocol::operation::{CreateChannel, SetGroupMember, SetHandle, SetSubject};
use papo_protocol::wire::check::{self, Origin};
use papo_protocol::wire::limits::MESSAGE_BYTES;
use papo_protocol::wire::names;
use papo_service::Failure;

use super::Run;
use super::people::{People, Resident};
use super::report::Kind;
use super::writer::{act, mark};
use crate::names::Names;

impl Run<'_> {
    pub(super) fn import_user_groups(&mut self, people: &People) -> Result<(), Failure> {
        let keys = self.job.export.contents.people.iter().map(|person| person.key.as_str());
        let residents: HashMap<_, _> =
            keys.zip(people).filter_map(|(key, it)| Some((key, it.as_ref()?))).collect();
        let mut channel_names = Names::beside(NameKind::Channel, self.here.channels.keys());
        let mut room =
            SetHandle::MAX_HANDLES.saturating_sub(self.here.users.values().filter(|it| it.is_handle).count());
        for group in self.listed_groups() {
            let id = self.job.id("user group", &group.key);
            let is_free = self.here.user(&group.handle).is_none();
            let channel =
                match (self.here.moved.links.get(&id).cloned(), self.here.moved.marks.get(&id).copied()) {
                    (Some(link), Some(index)) if index != link.since => {
                        self.report.count(Kind::UserGroups, link.since);
                        continue;
                    }
                    // An import has stopped here.
                    (Some(link), _) => link.name,
                    (None, Some(_)) => {
                        self.report
                            .notes
                            .left_out
                            .add("user groups whose channel was deleted here", &group.handle);
                        continue;
                    }
                    (None, None) if !self.may_bring(&group, is_free, room) => continue,
                    (None, None) => {
                        let is_taken = self.here.channel(&group.handle).is_some();
                        let wanted =
                            if is_taken { format!("{}-group", group.handle) } else { group.handle.clone() };
                        let name = channel_names.take(NameKind::Channel, &wanted);
                        self.writer.make(
                            id,
                            act(None, CreateChannel { channel: name.clone().into(), private: false }),
                        )?;
                        // If somebody has just taken the name, nobody must be put into their channel.
                        self.writer.flush()?;
                        name
                    }
                };
            if is_free {
                let handle = SetHandle::new(channel.clone().into(), Some(group.handle.as_str().into()));
                self.writer.step(act(None, handle))?;
                self.here.users.entry(names::key(&group.handle)).or_default().is_handle = true;
                room = room.saturating_sub(1);
            }
            let members = group.members.iter().filter_map(|key| residents.get(key.as_str()).copied());
            self.fill_group(&group, &channel, members)?;
            self.writer.step(act(None, mark(id)))?;
            let example = format!("@{} → #{}", group.handle, channel.display);
            self.report.notes.changed.list("user groups, each now the handle of a public channel", &example);
            self.report.count(Kind::UserGroups, self.here.last + 1);
        }
        self.writer.flush()
    }

    fn listed_groups(&mut self) -> Vec<UserGroup> {
        let contents = &self.job.export.contents;
        // Only Slack's own export lacks the list of emoji.
        let is_of_slack = contents.format == Format::Slack && !contents.lists_emoji;
        let fetched = match (&contents.user_groups, &self.job.slack) {
            (Some(listed), _) => return listed.clone(),
            (None, _) if !is_of_slack => return Vec::new(),
            (None, Some(slack)) => slack.user_groups().map_err(|why| why.to_string()),
            (None, None) => Err("a run with a token fetches it".to_owned()),
        };
        let what = "list of user groups, which Slack does not export";
        fetched.map_err(|why| self.report.notes.left_out.add(what, &why)).unwrap_or_default()
    }

    /// `room` is the number of handles that the chat can still take.
    fn may_bring(&mut self, group: &UserGroup, is_free: bool, room: usize) -> bool {
        let mut handle: Operation = SetHandle::new("any".into(), Some(group.handle.as_str().into())).into();
        let what = if check::operation(&mut handle, Origin::Here).is_err() || !is_free {
            "user groups whose handle is not valid or is taken here"
        } else if room == 0 {
            "user groups beyond the 1,000 handles of a chat"
        } else {
            return self.is_offered("group_member", "user groups");
        };
        self.report.notes.left_out.list(what, &group.handle);
        false
    }

    fn fill_group<'a>(
        &mut self,
        group: &UserGroup,
        channel: &Name,
        members: impl Iterator<Item = &'a Resident>,
    ) -> Result<(), Failure> {
        let channel = || NameRef::from(channel.clone());
        if let Some(subject) = &group.subject {
            let subject = Some(papo_markup::shorten(subject, MESSAGE_BYTES).into());
            self.writer.step(act(None, SetSubject { channel: channel(), subject }))?;
        }
        for Resident { account, .. } in members {
            if account.role == Role::Guest {
                let example = format!("{} in @{}", account.name.display, group.handle);
                self.report.notes.left_out.list("guests in user groups", &example);
                continue;
            }
            // The operator's list would be that of `papo apply`.
            let user = account.name.clone().into();
            let entry = SetGroupMember { user, group: None, channel: Some(channel()), remove: false };
            self.writer.step(act(Some(&account.name), entry))?;
        }
        Ok(())
    }
}
