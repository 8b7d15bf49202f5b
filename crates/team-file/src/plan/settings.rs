//! The settings of the whole chat, and what the file no longer names.

use std::collections::BTreeSet;

use papo_protocol::RegistrationRule;
use papo_protocol::log::NameRef;
use papo_protocol::operation::{Declare, DeclaredKey, DeclaredKeys, SetAdmission, SetRetention, SetTeamName};
use papo_protocol::wire::names;

use super::{Phase, Planner};
use crate::team::At;

/// Those of the keys that the file has.
pub(super) fn present_keys<const N: usize>(keys: [(DeclaredKey, bool); N]) -> DeclaredKeys {
    keys.into_iter().filter_map(|(key, is_present)| is_present.then_some(key)).collect()
}

impl Planner<'_> {
    pub(super) fn settings(&mut self) {
        let (team, present, admission) = (self.team, &self.survey.chat, &self.survey.admission);
        if let Some(At { line, value }) =
            team.registration.clone().filter(|rule| rule.value != admission.registration)
        {
            let [rule, before]: [&str; 2] = [value.into(), admission.registration.into()];
            if admission.registration_fixed && admission.registration != RegistrationRule::Closed {
                self.refuse(
                    line,
                    format!("the servidores run with `--registration {before}`, which overrules this"),
                );
            }
            let change = SetAdmission { registration: Some(value), ..SetAdmission::default() };
            self.step(
                Phase::Registration,
                line,
                format!("change who may register from {before} to {rule}"),
                change,
            );
        }
        if let Some(At { line, value }) = team.name.as_ref().filter(|name| name.value != present.name) {
            let text = value
                .as_ref()
                .map_or("remove the team's name".to_owned(), |name| format!("name the team “{name}”"));
            self.step(Phase::Settings, *line, text, SetTeamName::new(value.as_deref().map(Into::into)));
        }
        if let Some(days) = team.retention_days.as_ref().filter(|days| days.value != present.retention_days) {
            self.retention(None, days, present.retention_days, present.has_messages);
        }
        let keys = present_keys([
            (DeclaredKey::Name, team.name.is_some()),
            (DeclaredKey::Registration, team.registration.is_some()),
            (DeclaredKey::Retention, team.retention_days.is_some()),
        ]);
        if keys != present.declared {
            self.step(
                Phase::Settings,
                1,
                "note which settings of the chat the file has",
                Declare { keys, ..Declare::default() },
            );
        }
    }

    /// `in_force` is the age at which the messages are erased so far.
    pub(super) fn retention(
        &mut self,
        channel: Option<NameRef>,
        days: &At<Option<u32>>,
        in_force: Option<u32>,
        has_messages: bool,
    ) {
        let place =
            channel.as_ref().map_or("the whole chat".to_owned(), |channel| format!("#{}", channel.display()));
        let Some(age) = days.value else {
            let text = format!("turn off the retention of {place}");
            self.step(Phase::Settings, days.line, text, SetRetention::new(channel, 0));
            return;
        };
        let erases = has_messages && in_force.is_none_or(|before| age < before);
        if erases && !self.consents.shorten_retention {
            let text =
                format!("this erases the messages of {place} that are older than {age} days, for good");
            self.refuse(days.line, format!("{text}. --shorten-retention allows it"));
        }
        // A new channel gets its age before anything happens in it, or the run after a failure would need the flag.
        let phase = if erases { Phase::Irreversible } else { Phase::Create };
        self.step(
            phase,
            days.line,
            format!("erase the messages of {place} after {age} days"),
            SetRetention::new(channel, age),
        );
    }

    /// They stay as they are. Only the page stops saying that the file manages them.
    pub(super) fn release_the_rest(&mut self) {
        let (team, survey) = (self.team, self.survey);
        let mut release = |what: String, item: Declare| {
            let text = format!("leave {what} alone from now on");
            self.step(Phase::Tokens, 1, text, Declare { remove: true, ..item });
        };
        let channels: BTreeSet<_> =
            survey.channels.iter().flatten().map(|channel| &channel.settings.name).collect();
        for name in survey.chat.channels.iter().filter(|name| !channels.contains(name)) {
            release(
                format!("#{name} and its members"),
                Declare { channel: Some(name.as_str().into()), ..Declare::default() },
            );
        }
        let bots: BTreeSet<_> = team.bots.iter().map(|bot| &bot.name.value.key).collect();
        for name in survey.chat.bots.iter().filter(|name| !bots.contains(&names::key(name))) {
            release(
                format!("the bot {name}"),
                Declare { bot: Some(name.as_str().into()), ..Declare::default() },
            );
        }
        let with_token = team.bots.iter().filter(|bot| bot.token.is_some()).map(|bot| &bot.name);
        let programs: BTreeSet<_> = with_token
            .chain(team.webhooks.iter().map(|hook| &hook.name))
            .map(|name| &name.value.key)
            .collect();
        for token in survey
            .tokens
            .values()
            .filter(|token| token.declared && !programs.contains(&names::key(&token.user)))
        {
            let what = format!("the token {} of {}, which stays valid,", token.id, token.user);
            release(what, Declare { token: Some(token.id), ..Declare::default() });
        }
    }
}
