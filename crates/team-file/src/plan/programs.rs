//! Bots, webhooks and their tokens.

use papo_protocol::log::Name;
use papo_protocol::operation::{CreateBot, CreateHook, CreateToken, Declare, RevokeToken, SetHookSettings};
use papo_protocol::query::{HookInfo, NameUser};
use papo_protocol::wire::names;
use papo_protocol::{BaseLanguage, Operation};

use super::survey::PresentChannel;
use super::{Phase, Planner};
use crate::Remark;
use crate::team::{At, Webhook};
use crate::tokens::Token;

/// What `papo tokens` shows for the token of a bot.
const LABEL: &str = "papo apply";

impl Planner<'_> {
    pub(super) fn bots(&mut self) {
        let (team, survey) = (self.team, self.survey);
        for bot in &team.bots {
            let (line, name) = (bot.name.line, &bot.name.value);
            let (shown, present) = (&name.display, &survey.names[&name.display]);
            let declare = Declare { bot: Some(name.clone().into()), ..Declare::default() };
            if present.holder != NameUser::Bot {
                self.require_free(line, shown, present.holder);
                self.new_bots.insert(name.key.clone());
                self.step(
                    Phase::Create,
                    line,
                    format!("create the bot {shown}"),
                    CreateBot { name: name.clone().into() },
                );
                self.step(Phase::Create, line, "", declare);
            } else if !present.is_adopted && !self.consents.adopt {
                let text =
                    format!("the bot {shown} was not made by this file, and others may have its tokens");
                self.refuse(line, format!("{text}. --adopt takes it over"));
            } else if !survey.chat.bots.contains(&present.name) {
                self.step(Phase::Create, line, format!("adopt the bot {shown}"), declare);
            }
            if present.deactivated {
                let text =
                    format!("the bot {shown} is deactivated. Run `papo reactivate`, and give it a new token");
                self.plan.obstacles.push(Remark::new(line, text));
            } else if let Some(token) = &bot.token {
                let create = CreateToken::new(LABEL.into(), Some(name.clone().into()));
                self.token(token, name, None, format!("give the bot {shown} its token"), create.into());
            }
        }
    }

    pub(super) fn webhooks(&mut self) {
        let (team, survey) = (self.team, self.survey);
        for hook in &team.webhooks {
            let (channel, present) = (&team.channels[hook.channel], survey.channels[hook.channel].as_ref());
            let (line, name) = (hook.name.line, &hook.name.value);
            // Webhooks may share a name.
            let holder = survey.names[&name.display].holder;
            if holder != NameUser::Hook {
                self.require_free(line, &name.display, holder);
            }
            let is_new = !survey.tokens.contains_key(&hook.token.id);
            if is_new && present.is_some_and(|present| !self.is_writable(channel, &present.settings, line)) {
                continue;
            }
            let text = format!("create the webhook {} for {}", name.display, channel.shown());
            let create = CreateHook::new(channel.reference(), name.clone().into());
            let place = present.map_or(&channel.name.value.display, |present| &present.settings.name);
            if self.token(&hook.token, name, Some(place), text, create.into()) {
                self.hook_settings(hook, present);
            }
        }
    }

    /// Makes this the program's token instead of the one that the file had before. Returns whether it will be valid.
    fn token(
        &mut self,
        token: &Token,
        program: &Name,
        channel: Option<&String>,
        text: String,
        create: Operation,
    ) -> bool {
        let (survey, line, shown) = (self.survey, token.line, &program.display);
        let declare = Declare { token: Some(token.id), ..Declare::default() };
        match survey.tokens.get(&token.id) {
            None if survey.revoked.contains(&token.id) => {
                let text = format!("the token of {shown} was revoked, and stays so. Give it a new one");
                self.plan.obstacles.push(Remark::new(line, text));
                return false;
            }
            None => {
                self.step(Phase::Tokens, line, text, create).token = Some(token.secret.clone());
                self.step(Phase::Tokens, line, "", declare);
            }
            Some(valid) if names::key(&valid.user) != program.key || valid.channel.as_ref() != channel => {
                let place = valid.channel.as_ref().map_or(String::new(), |channel| format!(" in #{channel}"));
                self.refuse(
                    line,
                    format!("this is the token of {}{place}. Give {shown} a new one", valid.user),
                );
            }
            Some(valid) if !valid.declared => {
                self.step(Phase::Tokens, line, format!("adopt the token of {shown}"), declare);
            }
            Some(_) => {}
        }
        let of_file = survey.declared_tokens.get(&program.key).into_iter().flatten();
        for &id in of_file.filter(|id| **id != token.id) {
            self.step(
                Phase::Tokens,
                line,
                format!("revoke the earlier token {id} of {shown}"),
                RevokeToken { id },
            );
        }
        true
    }

    fn hook_settings(&mut self, hook: &Webhook, channel: Option<&PresentChannel>) {
        let unset = HookInfo {
            notify: Vec::new(),
            expect_every: None,
            language: BaseLanguage::English,
            silent: false,
        };
        let present = self
            .survey
            .tokens
            .get(&hook.token.id)
            .and_then(|token| token.settings.as_ref())
            .unwrap_or(&unset);
        let mut wanted = present.clone();
        if let Some(named) = &hook.notify {
            wanted.notify.clear();
            for name in named {
                let name = self.notified(name, channel).filter(|name| !wanted.notify.contains(name));
                wanted.notify.extend(name);
            }
        }
        wanted.expect_every =
            hook.expect_every.as_ref().map_or(present.expect_every, |seconds| seconds.value);
        wanted.language = hook.language.unwrap_or(present.language);
        if wanted != *present {
            let HookInfo { notify, expect_every, language, .. } = wanted;
            let notify = notify.iter().map(|name| name.as_str().into()).collect();
            let change = SetHookSettings {
                id: hook.token.id,
                notify,
                expect_every,
                language: Some(language),
                channel: None,
            };
            let text = format!("change the settings of the webhook {}", hook.name.value.display);
            self.step(Phase::Tokens, hook.name.line, text, change);
        }
    }

    /// A mention notifies nobody outside its channel. Whoever enters in this run is added by the next plan.
    fn notified(
        &mut self,
        At { line, value: text }: &At<String>,
        channel: Option<&PresentChannel>,
    ) -> Option<String> {
        let found = &self.survey.names[text];
        let mut handles =
            self.team.channels.iter().filter_map(|channel| channel.handle.as_ref()?.value.as_ref());
        let key = names::key(text);
        if let Some(handle) =
            handles.find(|handle| handle.key == key).filter(|_| found.holder != NameUser::Handle)
        {
            return Some(handle.display.clone());
        }
        if found.holder == NameUser::Handle
            || channel.is_some_and(|channel| channel.needed.contains(&found.name))
        {
            return Some(found.name.clone());
        }
        self.note(
            *line,
            format!("{text} is not notified, as long as that is no handle and no member of the channel"),
        );
        None
    }
}
