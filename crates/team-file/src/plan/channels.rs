//! Channels and their settings.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::log::NameRef;
use papo_protocol::operation::{
    CreateChannel, Declare, DeclaredKey, MakePublic, SetDefaultChannel, SetHandle, SetSubject,
    TransferChannel,
};
use papo_protocol::query::{ChannelSettings, NameUser};
use papo_protocol::wire::names;

use super::settings::present_keys;
use super::survey::PresentChannel;
use super::{Phase, Planner};
use crate::team::{At, Channel};

impl Channel {
    pub(super) fn reference(&self) -> NameRef {
        self.name.value.clone().into()
    }

    pub(super) fn shown(&self) -> String {
        format!("#{}", self.name.value.display)
    }
}

impl Planner<'_> {
    pub(super) fn channels(&mut self) {
        let (team, survey) = (self.team, self.survey);
        let present = || {
            team.channels
                .iter()
                .zip(&survey.channels)
                .filter_map(|(it, present)| Some((it, &present.as_ref()?.settings)))
        };
        let mut lines = BTreeMap::new();
        for (channel, settings) in present() {
            if let Some(first) = lines.insert(&settings.name, channel.name.line) {
                self.refuse(
                    channel.name.line,
                    format!("this is the channel of line {first}, under an earlier name"),
                );
            }
        }
        let freed = present().filter(|(channel, settings)| changes_handle(channel, settings));
        let freed: BTreeSet<_> =
            freed.filter_map(|(_, settings)| settings.handle.as_deref().map(names::key)).collect();
        for (channel, present) in team.channels.iter().zip(&survey.channels) {
            let private = channel.private.as_ref().is_some_and(|private| private.value);
            let new = ChannelSettings { private, is_adopted: true, ..ChannelSettings::default() };
            let settings = present.as_ref().map_or(&new, |present| &present.settings);
            if present.is_none() {
                let text = format!(
                    "create the {} channel {}",
                    if private { "private" } else { "public" },
                    channel.shown()
                );
                self.step(
                    Phase::Create,
                    channel.name.line,
                    text,
                    CreateChannel { channel: channel.reference(), private },
                );
            }
            self.adopt(channel, settings, present.is_none());
            self.visibility(channel, settings);
            self.channel_settings(channel, settings);
            self.handle(channel, settings, &freed);
            self.owner(channel, present.as_ref());
        }
    }

    fn adopt(&mut self, channel: &Channel, present: &ChannelSettings, is_new: bool) {
        let (line, shown) = (channel.name.line, channel.shown());
        if present.group {
            return self.refuse(line, format!("{shown} is a private conversation"));
        }
        if !present.is_adopted && !self.consents.adopt {
            let maker =
                present.owner.as_ref().map_or(String::new(), |owner| format!(", and {owner} owns it"));
            let text = format!(
                "{shown} was not made by this file{maker}. --adopt takes it over, with its members and its history"
            );
            return self.refuse(line, text);
        }
        let keys = present_keys([
            (DeclaredKey::Subject, channel.subject.is_some()),
            (DeclaredKey::Default, channel.default.is_some()),
            (DeclaredKey::Handle, channel.handle.is_some()),
            (DeclaredKey::Owner, channel.owner.is_some()),
            (DeclaredKey::Retention, channel.retention_days.is_some()),
            (DeclaredKey::Members, !channel.members.is_empty() || !channel.ties.is_empty()),
        ]);
        let text = match &present.declared {
            Some(declared) if *declared == keys => return,
            Some(_) => format!("note which settings of {shown} the file has"),
            None if is_new => String::new(),
            None => format!("adopt {shown}"),
        };
        self.step(
            Phase::Create,
            line,
            text,
            Declare { channel: Some(channel.reference()), keys, ..Declare::default() },
        );
    }

    fn visibility(&mut self, channel: &Channel, present: &ChannelSettings) {
        let Some(At { line, value: private }) =
            channel.private.clone().filter(|it| it.value != present.private)
        else {
            return;
        };
        let shown = channel.shown();
        if private {
            return self
                .refuse(line, format!("{shown} is public, and cannot become private. Choose another name"));
        }
        if !self.consents.make_public {
            let text = format!(
                "this lets everybody read the whole history of the private channel {shown}, for good"
            );
            self.refuse(line, format!("{text}. --make-public allows it"));
        }
        self.step(
            Phase::Irreversible,
            line,
            format!("make {shown} public"),
            MakePublic::new(channel.reference()),
        );
    }

    fn channel_settings(&mut self, channel: &Channel, present: &ChannelSettings) {
        let (shown, chat) = (channel.shown(), &self.survey.chat);
        if let Some(days) =
            channel.retention_days.as_ref().filter(|days| days.value != present.retention_days)
        {
            let in_force = present.retention_days.into_iter().chain(chat.retention_days).min();
            self.retention(
                Some(channel.reference()),
                days,
                in_force,
                present.has_history && chat.has_messages,
            );
        }
        if let Some(At { line, value }) = channel.subject.as_ref().filter(|it| it.value != present.subject)
            && self.is_writable(channel, present, *line)
        {
            let text = match value {
                Some(subject) => format!("set the subject of {shown} to {subject:?}"),
                None => format!("remove the subject of {shown}"),
            };
            let change =
                SetSubject { channel: channel.reference(), subject: value.as_deref().map(Into::into) };
            self.step(Phase::Settings, *line, text, change);
        }
        if let Some(At { line, value }) = channel.default.clone().filter(|it| it.value != present.default)
            && (!value || self.is_writable(channel, present, line))
        {
            if present.private && channel.private.as_ref().is_none_or(|private| private.value) {
                self.refuse(line, format!("{shown} is private, and so cannot be a default channel"));
            }
            let text = format!("{} new accounts join {shown}", if value { "let" } else { "no longer let" });
            let phase = if present.private { Phase::Irreversible } else { Phase::Settings };
            self.step(phase, line, text, SetDefaultChannel { channel: channel.reference(), remove: !value });
        }
    }

    pub(super) fn is_writable(&mut self, channel: &Channel, present: &ChannelSettings, line: u64) -> bool {
        if present.archived {
            self.note(line, format!("this waits until {} leaves the archive", channel.shown()));
        }
        !present.archived
    }

    /// `freed` has the keys of the handles that channels of the file give up.
    fn handle(&mut self, channel: &Channel, present: &ChannelSettings, freed: &BTreeSet<String>) {
        let Some(At { line, value }) = channel.handle.as_ref().filter(|_| changes_handle(channel, present))
        else {
            return;
        };
        let shown = channel.shown();
        if let Some(before) = &present.handle {
            let text = format!("take the handle @{before} from {shown}");
            self.step(Phase::FreeHandles, *line, text, SetHandle::new(channel.reference(), None));
        }
        let Some(handle) = value else { return };
        let (name, holder) = (&handle.display, &self.survey.names[&handle.display]);
        if holder.calls_a_person {
            self.refuse(*line, format!("@{name} mentions a person with that first name or display name"));
        } else if !freed.contains(&handle.key) {
            self.require_free(*line, name, holder.holder);
        }
        let change = SetHandle::new(channel.reference(), Some(handle.clone().into()));
        self.step(Phase::Settings, *line, format!("give {shown} the handle @{name}"), change);
    }

    pub(super) fn require_free(&mut self, line: u64, name: &str, holder: NameUser) {
        let holder = match holder {
            NameUser::Nobody => return,
            NameUser::Reserved | NameUser::Person | NameUser::Guest => "a person",
            NameUser::Bot => "a bot",
            NameUser::Hook => "a webhook",
            NameUser::Handle => "the handle of another channel",
        };
        self.refuse(line, format!("the name {name} is taken by {holder}"));
    }

    fn owner(&mut self, channel: &Channel, present: Option<&PresentChannel>) {
        let Some(named) = &channel.owner else { return };
        let before = present.and_then(|present| present.settings.owner.as_ref());
        let Some(owner) = self.account(named).filter(|owner| Some(&owner.name) != before) else {
            return;
        };
        if self.survey.names[&named.value].deactivated {
            return self.note(named.line, format!("{} is deactivated, and cannot own a channel", owner.name));
        }
        if present.is_some_and(|it| it.listed.contains(&owner.name) && !it.needed.contains(&owner.name)) {
            let text =
                format!("{} has left {} or was removed, and cannot own it", owner.name, channel.shown());
            return self.note(named.line, text);
        }
        let transfer = TransferChannel { channel: channel.reference(), user: owner.name.as_str().into() };
        self.step(
            Phase::HandOver,
            named.line,
            format!("hand {} over to {}", channel.shown(), owner.name),
            transfer,
        );
    }
}

fn changes_handle(channel: &Channel, present: &ChannelSettings) -> bool {
    let wanted = channel.handle.as_ref().map(|handle| handle.value.as_ref().map(|name| name.key.clone()));
    wanted.is_some_and(|wanted| wanted != present.handle.as_deref().map(names::key))
}
