use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::NameKind;
use papo_protocol::operation::TieGroup;
use papo_protocol::{GroupSource, Refusal};

use crate::consequences::{Act, Consequences, Context};
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};
use crate::user_groups::filling::{self, Notice};
use crate::user_groups::{Roster, Tie};
use crate::{ChatState, channels};

impl Rule for TieGroup {
    fn use_state(&mut self, chat: &ChatState) {
        let channel = self.channel.name().and_then(|name| channels::id_of(chat, NameKind::Channel, name));
        let name = self.group.as_str().unwrap_or_default();
        self.id = chat.user_groups.find_for(channel.unwrap_or(0), self.source, name);
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = channels::require_manager(chat, context, &self.channel)?;
        let is_declared = context.author == OPERATOR;
        context.require(self.remove || is_declared || channels::may_tie(chat, context.author, channel))?;
        let groups = &mut chat.user_groups;
        let Some(group) = self.id.filter(|id| id.source() == GroupSource::Sso || groups.names.has(*id))
        else {
            // The chat may have deleted a group that a backup still has.
            return if context.is_restored { Ok(()) } else { Err(Refusal::NoSuchGroup) };
        };
        let people: Vec<_> = groups.people.with(Roster::Group(group)).collect();
        if self.remove {
            groups.untie(channel, group);
        } else if let Some(tie) = groups.ties.get_mut(&(channel, group)) {
            tie.is_declared |= is_declared;
        } else if groups.tied.of(channel).count() >= Self::MAX_TIES && !context.is_restored {
            return Err(Refusal::TooManyGroups);
        } else {
            let name = ErasableText::new(context.index, &self.group);
            groups.tied.insert(channel, group);
            groups.ties.insert((channel, group), Tie { name, is_declared });
            for user in &people {
                groups.left.remove(&(channel, *user));
            }
        }
        filling::fill(chat, channel, people, Notice::Quiet);
        Ok(())
    }
}

impl Consequences for TieGroup {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        self.remove.then(|| format!("a user group was untied from #{}", context.channel(&self.channel)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(if self.remove { AuditAction::UntieGroup } else { AuditAction::TieGroup }))
    }
}
